/**
 * Tests sending, showing and saving files by command, and invalid input, both in the process that has the data
 * directory open and through another one.
 */
import { randomBytes } from 'node:crypto'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { devNull } from 'node:os'
import { join } from 'node:path'
import sharp from 'sharp'
import t from 'tap'
import { fileSizeMax } from '../../client/messaging/files/encrypted-chunks.js'
import { containing, matches } from '../support/matches.js'
import { smallJpeg } from '../support/small-jpeg.js'
import { repositoryFile } from '../support/vectors.js'
import { type CommandResult, commandsOf } from './commands-in-process.js'
import { fourMembers } from './four-members.js'

const jsonOf = ({ stdout }: CommandResult) => JSON.parse(stdout)

t.test('sends files to a name and to a group', async (t) => {
  const place = await fourMembers(t)
  const [ann, ben] = [commandsOf(t, place, 'ann'), commandsOf(t, place, 'ben')]
  matches(t, await ann.run('register', 'ann'), { exitCode: 0 })
  matches(t, await ben.run('register', 'ben'), { exitCode: 0 })
  const folder = t.testdir({ 'tea.txt': 'Green tea', 'way.txt': 'Over the bridge', saved: {} })
  const at = (name: string) => join(folder, name)
  const picture = Buffer.concat([Buffer.from('\xff\xd8\xff', 'latin1'), randomBytes(90_000)])
  writeFileSync(at('lake.jpg'), picture)

  const stops = [await ann.stay('login', '--stay'), await ben.stay('serve')]

  await t.test('a picture is shown, and saved by its number', async (t) => {
    const sent = await ann.run('send', 'ben', '--file', at('lake.jpg'), 'The', 'lake')
    matches(t, sent, { exitCode: 0, stdout: 'stored\n' })
    const shown = await ben.run('inbox')
    const line = /\[picture lake\.jpg, 88 kB, ([0-9a-f]{6})\] The lake/
    const [, number = ''] = line.exec(shown.stdout) ?? []
    matches(t, shown.stderr, containing(`rookery save ann ${number}`))
    const saved = await ben.run('save', 'ann', number, '--to', at('saved'), '--json')
    const [{ path }] = jsonOf(saved).files
    t.ok(picture.equals(readFileSync(path)))
  })

  await t.test('several pictures form an album', async (t) => {
    const two = ['--file', at('lake.jpg'), '--file', at('lake.jpg')]
    const { messages } = jsonOf(await ann.run('send', 'ben', ...two, '--json'))
    const { id } = messages[0].album
    matches(
      t,
      messages,
      [0, 1].map((index) => ({ album: { id, index, count: 2 } })),
    )
    t.match((await ben.run('inbox')).stdout, /lake\.jpg, 1 of 2, .*lake\.jpg, 2 of 2, /s)
  })

  await t.test("a photo's location is removed unless the user asks to keep it", async (t) => {
    const photo = readFileSync(repositoryFile('test/fixtures/photos/lake.webp'))
    writeFileSync(at('photo.webp'), photo)
    const got = async (...options: string[]) => {
      const words = ['send', 'ben', '--file', at('photo.webp'), ...options]
      matches(t, await ann.run(...words), { exitCode: 0 })
      await ben.run('login')
      const saved = await ben.run('save', 'ann', '--to', at('saved'))
      return readFileSync(saved.stdout.trim())
    }
    t.notMatch((await got()).toString('latin1'), 'GPSLatitude')
    t.ok(photo.equals(await got('--keep-details')))
    writeFileSync(at('broken.webp'), photo.subarray(0, -1))
    const broken = await ann.run('send', 'ben', '--file', at('broken.webp'))
    matches(t, broken, { exitCode: 2, stderr: /cannot remove its location.*--keep-details/ })
  })

  await t.test(
    'a large picture is scaled down unless the user asks for the original',
    async (t) => {
      const raw = { width: 2_000, height: 100, channels: 3 } as const
      const large = await sharp(randomBytes(600_000), { raw }).png().toBuffer()
      writeFileSync(at('noise.png'), large)
      const sent = async (...options: string[]) =>
        jsonOf(await ann.run('send', 'ben', '--file', at('noise.png'), '--json', ...options)).file
      const small = await sent()
      matches(t, small, { name: 'noise.jpg', type: 'image/jpeg', width: 2_000, height: 100 })
      t.ok(small.size <= 300_000 && small.preview.length > 0)
      const whole = { name: 'noise.png', size: large.length, width: 2_000, preview: small.preview }
      matches(t, await sent('--original'), whole)
    },
  )

  await t.test(
    'a photo above the file limit is scaled down, or the user is told why not',
    async (t) => {
      const send = (...words: string[]) => ann.run('send', 'ben', '--json', '--file', ...words)
      writeFileSync(at('heavy.jpg'), Buffer.concat([smallJpeg(9, 2_000)], fileSizeMax + 1))
      matches(t, jsonOf(await send(at('heavy.jpg'))).file, { name: 'heavy.jpg', width: 1_600 })
      matches(t, await send(at('heavy.jpg'), '--original'), { exitCode: 2, stdout: /is 10 MB/ })
      const huge = smallJpeg(9, 15_000, 14_001).subarray(0, 1_000)
      writeFileSync(at('huge.jpg'), huge)
      const warning = /huge\.jpg was sent at full size.*210 megapixels/
      matches(t, await send(at('huge.jpg')), { exitCode: 0, stdout: warning, stderr: warning })
      writeFileSync(at('huge.jpg'), Buffer.concat([huge], fileSizeMax + 1))
      matches(t, await send(at('huge.jpg')), { exitCode: 2, stdout: /210 megapixels/ })
    },
  )

  await t.test('sends several files at once, and saves the newest', async (t) => {
    const several = ['--file', at('tea.txt'), '--file', at('way.txt')]
    const two = await ann.run('send', 'ben', 'Two of them', ...several, '--json')
    matches(t, jsonOf(two), {
      ok: true,
      messages: [
        { text: 'Two of them', state: /stored|delivered/, file: { name: 'tea.txt', size: 9 } },
        { text: '', file: { name: 'way.txt', type: 'text/plain' } },
      ],
    })
    matches(t, await ben.run('login'), { exitCode: 0 })
    matches(t, await ben.run('save', 'ann', '--to', at('saved')), { stdout: /way\.txt\n$/ })
    const named = await ben.run('save', 'ann', 'TEA.txt', 'way.txt', '--to', at('saved'))
    t.match(named.stdout, /saved\/tea\.txt\n.*saved\/way \(2\)\.txt\n$/)
    t.equal(readFileSync(at('saved/tea.txt'), 'utf8'), 'Green tea')
    matches(t, await ben.run('inbox', '--json'), { stdout: /"name":"tea.txt"/ })
  })

  await t.test('sends and saves a file in a group', async (t) => {
    matches(t, await ann.run('group', 'create', 'Walks', 'ben'), { exitCode: 0 })
    const sent = await ann.run('send', '--group', 'Walks', '--file', at('way.txt'))
    matches(t, sent, { exitCode: 0 })
    const shown = await ben.run('inbox', '--group', 'Walks')
    matches(t, shown, { stdout: /\[file way\.txt/, stderr: /rookery save --group [0-9a-f]{8} / })
    const saved = await ben.run('save', '--group', 'Walks', '--to', at('group.txt'))
    t.equal(saved.stdout, `${at('group.txt')}\n`)
  })

  await t.test('no file is overwritten without --force', async (t) => {
    const before = readFileSync(at('tea.txt'), 'utf8')
    const onto = ['save', 'ann', 'way.txt', '--to', at('tea.txt')]
    matches(t, await ben.run(...onto), {
      exitCode: 2,
      stderr: /already exists\. To overwrite it, add --force/,
    })
    t.equal(readFileSync(at('tea.txt'), 'utf8'), before)
    matches(t, await ben.run(...onto, '--force'), { exitCode: 0, stdout: `${at('tea.txt')}\n` })
    t.equal(readFileSync(at('tea.txt'), 'utf8'), 'Over the bridge')
    matches(t, await ben.run('save', 'ann', '--to', at('none/')), {
      exitCode: 2,
      stderr: /does not exist/,
    })
    matches(t, await ben.run('save', 'ann', 'gone.txt'), {
      exitCode: 3,
      stderr: /No file 'gone.txt'/,
    })
    matches(t, await ann.run('save', 'ben'), { exitCode: 3, stderr: /There are no files/ })
    matches(t, await ann.run('save'), { exitCode: 2, stderr: /Missing name/ })
    t.notOk(readdirSync(folder).some((name) => name.endsWith('.part')))
  })

  await t.test('a path that cannot be sent is rejected before any request', async (t) => {
    writeFileSync(at('large.bin'), Buffer.alloc(fileSizeMax + 1))
    mkdirSync(at('folder'))
    const refused: [words: string[], stderr: RegExp][] = [
      [['--file', at('none.txt')], /none\.txt cannot be read: it is not there/],
      [['--file', at('folder')], /is a folder\. To send it, create a ZIP file/],
      [['--file', devNull], /is not a regular file/],
      [['--file', at('large.bin')], /too large: 10\.1 MB, the limit is 10 MB/],
      [['--file', at('tea.txt'), at('way.txt')], /write --file before each/],
      [['--file', at('tea.txt'), 'x'.repeat(15_001)], /the limit with a file is 15,000/],
    ]
    for (const [words, stderr] of refused) {
      matches(t, await ann.run('send', 'ben', ...words), {
        exitCode: 2,
        stderr,
        asked: { length: 0 },
      })
    }
  })

  await t.test('handles unusual file names and content', async (t) => {
    const strange = 'a\u001b[31m\nb\u202egpj.txt'
    writeFileSync(at(strange), '')
    matches(t, await ann.run('send', 'ben', '--file', at(strange)), { exitCode: 0 })
    const { stdout } = await ben.run('inbox')
    t.match(stdout, /\[file a_\[31m_bgpj\.txt, 0 kB, /)
    const saved = await ben.run('save', 'ann', '--to', at('saved'))
    t.equal(saved.stdout, `${at('saved')}/a_[31m_bgpj.txt\n`)
    t.equal(readFileSync(saved.stdout.trim(), 'utf8'), '')
  })

  for (const stop of stops) matches(t, await stop(), { exitCode: 0 })
  await t.test('works when each command opens the data directory itself', async (t) => {
    const sent = await ann.run('send', 'ben', '--file', at('way.txt'))
    matches(t, sent, { exitCode: 0, stdout: 'stored\n' })
  })
})

t.test('a file waits while nodes are unreachable, and login sends it', async (t) => {
  const place = await fourMembers(t)
  const [ann, ben] = [commandsOf(t, place, 'ann'), commandsOf(t, place, 'ben')]
  matches(t, await ann.run('register', 'ann'), { exitCode: 0 })
  matches(t, await ben.run('register', 'ben'), { exitCode: 0 })
  const path = join(t.testdir({ 'tea.txt': 'Green tea' }), 'tea.txt')
  matches(t, await ann.run('send', 'ben', 'hello'), { exitCode: 0 })
  ann.losing(() => true)
  const waiting = await ann.run('send', 'ben', '--file', path, '--timeout', '3')
  matches(t, waiting, { exitCode: 7, stdout: /^waiting/, stderr: /will be sent later/ })
  ann.losing(() => false)
  matches(t, await ann.run('login'), { exitCode: 0 })
  matches(t, await ben.run('inbox'), { stdout: /\[file tea\.txt/ })
  const saved = await ben.run('save', 'ann', '--to', `${path}.copy`)
  t.equal(readFileSync(saved.stdout.trim(), 'utf8'), 'Green tea')
})
