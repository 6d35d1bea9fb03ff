/** Tests the commands with a paper key, in their own process and through the process that has the home open. */
import { join } from 'node:path'
import t from 'tap'
import { CarrierError } from '../../client/library/helpers.js'
import { matches } from '../support/matches.js'
import { commandsOf } from './commands-in-process.js'
import { fourMembers } from './four-members.js'

const sheetIn = (stdout: string) => stdout.split('\n').slice(0, 8).join('\n')
const typingBack =
  (present = '') =>
  (stdout: string) =>
    `${present}\n${stdout}`
const paper = ['--paper', '--print']
const confirmed = { exitCode: 0, stdout: /is on paper only/ }
const place = await fourMembers(t)

t.test(
  'nothing is signed before the words are typed back, or promised before the certificate',
  async (t) => {
    const { run, pipe, losing } = commandsOf(t, place, 'ann')
    await run('register', 'ann')
    matches(t, await run('words', '--paper'), { exitCode: 2, stdout: '', stderr: /--print/ })
    const stored = (await run('words', '--print')).stdout
    for (const typed of ['', stored, (stdout: string) => stdout.replace(/\w+\s*$/, '')]) {
      const refused = await pipe(typed, 'words', ...paper)
      matches(t, refused, { exitCode: 2, stderr: /not typed back/ })
      t.notOk(refused.asked.some(({ kind }) => kind === 'register'))
    }
    t.match((await run('whoami', '--json')).stdout, /"ownerKeyLocation":"device"/)

    losing(({ kind }) => {
      if (kind === 'register') throw new CarrierError('closed', 'the line was cut')
      return false
    })
    const lost = await pipe(typingBack(), 'words', ...paper)
    matches(t, lost, { exitCode: 5, stderr: /Keep all your sheets, old and new/ })
    t.notMatch(lost.stdout + lost.stderr, /on paper only|no longer/)
    t.match((await run('whoami')).stdout, /not confirmed: keep all sheets/)
    losing(() => false)
    const done = await pipe(typingBack(), 'words', ...paper)
    matches(t, done, confirmed)
    t.notMatch(done.stderr, /Warning/)
    t.match((await run('whoami')).stdout, /\(on paper only\)/)
  },
)

for (const name of ['alone', 'served']) {
  t.test(`each change asks for the words: ${name}`, async (t) => {
    const [desk, phone] = [commandsOf(t, place, name), commandsOf(t, place, 'phone')]
    await desk.run('register', name)
    const stop = name === 'served' ? await desk.stay('login', '--stay') : undefined
    let sheet = sheetIn((await desk.pipe(typingBack(), 'words', ...paper)).stdout)
    matches(t, await desk.run('words', '--print'), { exitCode: 4, stderr: /on paper only/ })
    const { code } = JSON.parse((await phone.run('devices', 'request', name, '--json')).stdout)
    const { homes } = JSON.parse((await desk.run('home', '--json')).stdout)
    const changes = [
      ['devices', 'add', code],
      ['devices', 'remove', code],
      ['home', 'remove', homes[0].node],
      ['home', 'add'],
      ['retire', name],
      ['register', name],
    ]
    for (const change of changes) {
      matches(t, await desk.run(...change), { exitCode: 4, stderr: /needs its 24 words/ })
      matches(t, await desk.pipe(sheet, ...change), { exitCode: 0 })
    }
    matches(t, await desk.pipe(typingBack(), 'devices', 'lost', '--print'), { exitCode: 4 })
    const lost = await desk.pipe(typingBack(sheet), 'devices', 'lost', '--print')
    matches(t, lost, confirmed)
    sheet = sheetIn(lost.stdout)
    await stop?.()

    const folder = t.testdir()
    await desk.run('export', join(folder, 'backup'))
    const restore = [
      'import',
      join(folder, 'backup'),
      '--replace-device',
      '--home',
      join(folder, 'home'),
    ]
    matches(t, await desk.pipe(sheet, ...restore), { exitCode: 0, stdout: /This device was added/ })
    const recovered = await phone.pipe(typingBack(sheet), 'recover', ...paper)
    matches(t, recovered, confirmed)
    sheet = recovered.stdout.split('\n').slice(0, 6).join('\n')
    matches(t, await phone.pipe(sheet, 'rotate', name, '--no-paper'), { exitCode: 0 })
    matches(t, await phone.run('words', '--print'), { exitCode: 0 })
  })
}
