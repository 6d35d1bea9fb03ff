/** Tests the hints and sentences that a newcomer gets from commands about people and groups. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { matches } from '../support/matches.js'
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

t.test('--yes answers the question of import', async (t) => {
  const file = join(homes.folder, 'backup')
  await ann('export', file)
  const imported = await homes.of('new')('import', file, '--yes', '--json')
  matches(t, imported.json(), { names: [{ isReplaced: true }] })
})
