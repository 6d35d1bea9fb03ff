/** Tests the hints and sentences that a newcomer gets from commands about people and groups. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { matches } from '../support/matches.js'
import { smallJpeg } from '../support/small-jpeg.js'
import { homesInMemory } from './homes-in-memory.js'

const homes = await homesInMemory(t)
const [ann, bob] = [await homes.join('ann'), await homes.join('bob')]
await ann('register', 'ann')
await bob('register', 'bob')
await bob('login')

t.test('a path is sent as text, with a hint at --file', async (t) => {
  const path = join(homes.folder, 'photo.jpg')
  writeFileSync(path, 'x')
  matches(t, await ann('send', 'bob', path, '--yes'), {
    exitCode: 0,
    stderr: /use --file .*photo\.jpg/,
  })
  t.notMatch((await ann('send', 'bob', '.', 'x'.repeat(5_000))).stderr, /--file/)
  t.match((await bob('inbox')).stdout, /photo\.jpg$/m)
})

t.test('the title of a group gets a hint at --group', async (t) => {
  matches(t, await ann('group', 'create', 'Books', 'bob', '--yes'), { exitCode: 0 })
  for (const typed of ['send Books hi', 'inbox books', 'save Books', 'conversations mute Books']) {
    t.match((await ann(...typed.split(' '))).stderr, /use --group Books/, typed)
  }
  t.notMatch((await ann('send', '@books', 'hi')).stderr, /--group/)
  matches(t, await ann('send', 'Book Club', 'hi'), { exitCode: 2, stderr: /use --group/ })
  const link = await ann('group', 'link', 'Books', '--for', 'anybody', '--for', 'known', '--json')
  matches(t, link.json(), { entry: 'known' })
})

t.test('a command that changes nothing does not claim a change', async (t) => {
  t.match((await ann('group', 'invite', 'Books', 'bob')).stdout, /^Already in the group: bob\.$/m)
  t.match((await ann('group', 'accept', 'Books')).stdout, /nothing to accept/)
  t.equal((await ann('contacts', 'unblock', 'bob')).stdout, "'bob' was not blocked.\n")
  await ann('group', 'remove', 'Books', 'bob')
  await bob('login')
  const { stdout } = await bob('group', 'leave', 'Books')
  t.match(stdout, /already been removed/)
  t.notMatch(stdout, /members +you/)
})

t.test("a message to one's own name goes to the notes", async (t) => {
  for (const text of ['Milk', 'Bread'])
    matches(t, await ann('send', 'ann', text), { exitCode: 0, stderr: /notes to self/ })
  t.match((await ann('inbox', 'ann', '--all')).stdout, /Notes to self.*Milk.*Bread/s)
  t.equal(
    (await ann('group', 'list', '--json')).json().groups.filter(({ isNotes }) => isNotes).length,
    1,
  )
  t.match((await ann('group', 'invite', 'Notes to self', 'bob')).stderr, /cannot be shared/)
})

t.test('a group gets a picture', async (t) => {
  const file = join(homes.folder, 'choir.jpg')
  writeFileSync(file, smallJpeg())
  await ann('group', 'create', 'Choir', 'bob')
  const { picture } = (await ann('group', 'picture', 'Choir', file, '--json')).json()
  t.match(picture, /^[0-9a-f]{64}$/)
  await bob('login')
  matches(t, await bob('group', 'accept', 'Choir', '--json').then((ran) => ran.json()), {
    standing: 'open',
  })
  t.match((await bob('inbox', '--group', 'Choir')).stdout, /ann changed the group's picture/)
  t.equal((await bob('group', 'show', 'Choir', '--json')).json().picture, picture)
  matches(t, await ann('group', 'picture', 'Choir'), { exitCode: 2, stderr: /a file or --remove/ })
  const removed = (await ann('group', 'picture', 'Choir', '--remove', '--json')).json()
  t.strictSame([removed.ok, removed.picture], [true, undefined])
})

t.test('only the user sees the names of her devices', async (t) => {
  t.match((await ann('devices', 'list')).stdout, /Terminal \(\w+\), in use since \d{4}-/)
  await ann('devices', 'rename', '1', 'Old', 'laptop')
  matches(t, (await ann('devices', 'list', '--json')).json(), {
    devices: [{ label: 'Old laptop' }],
  })
  t.notMatch((await bob('devices', 'list', 'ann')).stdout, /laptop/)
  matches(t, await ann('devices', 'rename', '2', 'Phone'), { exitCode: 2 })
})

t.test('--yes answers the question of import', async (t) => {
  const file = join(homes.folder, 'backup')
  await ann('export', file)
  const imported = await homes.of('new')('import', file, '--yes', '--json')
  matches(t, imported.json(), { names: [{ isReplaced: true }] })
})
