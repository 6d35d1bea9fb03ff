/** Tests that a restored data directory shows its history offline, before the name lists the new device. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { openRookery, restoreHome } from '../../client/library/index.js'
import { scryptCost } from '../support/cheap-home.js'
import { repositoryFile } from '../support/vectors.js'

t.test('the history is readable right after a restore', async (t) => {
  const home = join(t.testdir(), 'home')
  const backup = readFileSync(repositoryFile('test/fixtures/backup-cc96a1a.rookery'))
  const given = { home, passphrase: 'horse', scryptCost }
  const { messages } = await restoreHome(given, backup, 'correct horse battery')
  const rookery = await openRookery({ home, passphrase: 'horse', offline: true })
  t.teardown(() => rookery.close())
  const conversations = await rookery.conversations()
  const shown = await Promise.all(conversations.map(({ key }) => rookery.history(key)))
  t.ok(messages > 0, `${messages} messages`)
  t.equal(shown.flat().length, messages)
  const [said] = shown.flat().filter(({ direction }) => direction === 'in')
  if (said === undefined) throw new Error('The backup has no incoming message.')
  t.equal(await rookery.unread(said.conversation), 1)
  await rookery.markRead([said])
  t.equal(await rookery.unread(said.conversation), 0)
  const contacts = (await rookery.contacts.list()).map(({ name, state }) => `${name} ${state}`)
  t.strictSame(contacts.sort(), ['bob known', 'carol known'])
  t.strictSame(
    await rookery.groups.list(),
    conversations.filter(({ kind }) => kind === 'group'),
  )
  await t.rejects(rookery.send('bob', 'x'), { code: 'not-owner', message: /replaceDevices\(\)/ })
})
