/**
 * The current build reads the data directories, name stores and backups that released versions have written. Nothing
 * here needs a network; stored-data.slow.test.ts starts the stored clusters.
 */
import { createReadStream, readFileSync } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import t, { type Test } from 'tap'
import { openRookery, type Rookery, restoreHome } from '../../client/library/index.js'
import { readDecidedRegistrations } from '../../tools/chaos/decided.js'
import { currentVersion } from './earlier-version.js'
import { runNodeCommand } from './node-command.js'
import { newerVersions, type StoredData, storedVersions, unpack } from './stored-data.js'
import { textsIn } from './texts.js'

const cheapScrypt = { costLog2: 4, blockSize: 8, parallelism: 1 }

/**
 * The message texts in alice's backup, by contact name or group title. The backup was made before the last direct
 * message.
 */
const backedUpChats = {
  cc96a1a: { '@bob': ['Hello Bob, grüße ✓', 'Hello Alice'], Walks: ['To the lake?'] },
  '2cf1d87': { '@bob': ['Hello Bob, grüße ✓', 'Hello Alice.'], Lake: ['To the lake?'] },
  f24a687: { '@bob': ['Hello Bob, grüße ✓', 'Hello Alice.', 'The list'], Lake: ['To the lake?'] },
  cc07c4f: { '@bob': ['Hello Bob, grüße ✓', 'Hello Alice.', 'The list'], Lake: ['To the lake?'] },
}

async function openOffline(t: Test, data: StoredData, home: string, name: string) {
  const passphrase = data.text('pass.txt')
  const rookery = await openRookery({ home: data.path(home), name, passphrase, offline: true })
  t.teardown(() => rookery.close())
  return rookery
}

async function chatsOf(rookery: Rookery): Promise<Record<string, string[]>> {
  const chats: Record<string, string[]> = {}
  for (const { key, title } of await rookery.conversations()) {
    chats[title || key] = await textsIn(rookery, key)
  }
  return chats
}

/** Checks the kinds of data that f24a687 was the first release to store in a data directory. */
async function checkNewerContent(t: Test, data: StoredData, alice: Rookery): Promise<void> {
  const conversations = await alice.conversations()
  const pinned = conversations.filter(({ isPinned }) => isPinned).map(({ key }) => key)
  t.strictSame(pinned, ['@bob'], 'a pinned chat')
  const group = conversations.find(({ title }) => title === 'Lake')
  t.equal(await alice.groups.link(group?.key ?? ''), data.text('group-link.txt'), 'a join link')
  t.equal((await alice.profiles.own()).displayName, 'Alice Lake', 'a display name')
  const phrase = data.text('words.txt').match(/[a-z]+/g)
  t.strictSame((await alice.words()).split(' '), phrase?.slice(-24), 'the recovery phrase')

  const message = (await alice.history('@bob')).find(({ file }) => file !== undefined)
  t.equal(message?.file?.name, 'list.txt')
  const content = await buffer(alice.fileOf(message?.key ?? ''))
  t.ok(content.equals(readFileSync(data.path('list.txt'))), 'the content of a file')

  const carol = await openOffline(t, data, 'home-carol', 'carol')
  const blocked = (await carol.contacts.list()).filter(({ isBlocked }) => isBlocked)
  t.strictSame(
    blocked.map(({ name }) => name),
    ['alice'],
    'a blocked contact',
  )
}

for (const version of storedVersions) {
  t.test(`reads the data of ${version}`, async (t) => {
    const data = unpack(t, version)
    const chats = backedUpChats[version]

    await t.test('opens a data directory', async (t) => {
      const alice = await openOffline(t, data, 'home-alice', 'alice')
      const direct = [...chats['@bob'], 'This one waits for you.']
      t.strictSame(await chatsOf(alice), { ...chats, '@bob': direct })
      if (newerVersions.includes(version)) await checkNewerContent(t, data, alice)
    })

    await t.test('restores the backup of a data directory', async (t) => {
      const passphrase = data.text('pass.txt')
      const { devices } = await restoreHome(
        { home: data.path('home-new'), passphrase, scryptCost: cheapScrypt },
        createReadStream(data.path('backup-alice.rookery')),
        passphrase,
      )
      t.strictSame(
        devices.map(({ name, isOwned }) => ({ name, isOwned })),
        [{ name: 'alice', isOwned: true }],
      )
      t.strictSame(await chatsOf(await openOffline(t, data, 'home-new', 'alice')), chats)
    })

    await t.test('verifies the certificates of every node', async (t) => {
      for (const node of ['node-1', 'node-2', 'node-3', 'node-4', 'mirror-1']) {
        const args = ['verify', '--json', '--data', data.path('fed', node)]
        const { exitCode, stdout, stderr } = await runNodeCommand(currentVersion, args)
        t.equal(exitCode, 0, `${node} is verified`, { stderr })
        t.equal(JSON.parse(stdout).faultsCount, 0, `${node} has no faults`)
      }
    })

    if (version === 'cc96a1a') return
    await t.test('restores the backup of a node', async (t) => {
      const { exitCode, stderr } = await runNodeCommand(currentVersion, [
        ...['restore', data.path('backup-node-2.rookery'), '--data', data.path('restored')],
        ...['--passphrase-file', data.path('pass.txt')],
      ])
      t.equal(exitCode, 0, 'it is restored', { stderr })
      const names = new Set(readDecidedRegistrations(data.path('restored')).map(({ name }) => name))
      const missing = ['alice', 'bob', 'carol', 'dave', 'gone'].filter((name) => !names.has(name))
      t.strictSame(missing, [])
    })
  })
}
