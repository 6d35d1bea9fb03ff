/** Tests that backups are interchangeable between browser storage and data directories on disk. */
import { createReadStream, existsSync, openAsBlob, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import t, { type Test } from 'tap'
import 'fake-indexeddb/auto'
import './page-locks.js'
import { restoreHome as restoreInPage } from '../../client/library/browser.js'
import { streamBackupParts, streamEncryptedBackup } from '../../client/library/homes/backup.js'
import {
  createInMemoryStorage,
  type HomeStorage,
} from '../../client/library/homes/storage-location.js'
import { restoreHome } from '../../client/library/index.js'
import { openPageDatabase, runWriteTransaction } from '../../client/library/page/database.js'
import { homeDatabaseName, openPageHome } from '../../client/library/page/home.js'
import { type BackupPart, encodeBackup } from '../../client/store/backup-content.js'
import { sealBackupWith } from '../../client/store/backup-format.js'
import { openHome } from '../../client/store/home.js'
import { formatInvite } from '../../proto/invites/invite.js'
import { populateHome } from '../client/populated-home.js'
import { rookery } from '../client/rookery.js'
import { filled } from '../client/small-federation.js'
import { scryptCost } from '../support/cheap-home.js'
import { matches } from '../support/matches.js'

const passphrase = 'horse'

async function all<Value>(values: AsyncIterable<Value>): Promise<Value[]> {
  const found: Value[] = []
  for await (const one of values) found.push(one)
  return found
}

/** Creates a backup file like `rookery.backup`, but with a cheap key derivation. */
async function fileOf(home: HomeStorage, backupPassphrase = 'battery'): Promise<Uint8Array> {
  const content = encodeBackup(streamBackupParts(home))
  return Buffer.concat(
    await all(sealBackupWith(home.cipher, content, backupPassphrase, scryptCost)),
  )
}

async function pageHome(t: Test, name: string): Promise<HomeStorage> {
  const place = await openPageHome({ name, passphrase, scryptCost })
  t.teardown(() => place.close())
  return place
}

function homeOnDisk(t: Test, folder: string) {
  const home = openHome({ folder, create: true, passphrase: async () => passphrase, scryptCost })
  t.teardown(() => home.close())
  return home
}

/**
 * Returns the content of a backup without the details that differ after a restore: the time, the device and the order
 * of rows.
 */
async function contentOf(home: HomeStorage): Promise<BackupPart[]> {
  const [first, ...said] = await all(streamBackupParts(home))
  if (first === undefined || !('facts' in first)) throw new Error('no facts')
  const accounts = first.facts.accounts.map((account) => {
    const conversations = account.conversations.toSorted((a, b) => (a.key < b.key ? -1 : 1))
    const profiles = (account.profiles ?? []).toSorted((a, b) => (a.name < b.name ? -1 : 1))
    return { ...account, conversations, profiles }
  })
  return [{ facts: { ...first.facts, accounts, madeAtMs: 0, formerDevices: [] } }, ...said]
}

const databases = async () => (await indexedDB.databases()).map(({ name }) => name)

t.test('the command line imports a backup made in a page', async (t) => {
  const folder = t.testdir({ passphrase: 'battery' })
  const place = await pageHome(t, 'alice')
  const { device, history } = await populateHome(place)
  const address = `${'1'.repeat(31)}2.${'1'.repeat(31)}2@${'1'.repeat(31)}2`
  await place.saveSettings({
    invite: formatInvite({ federationId: filled(1), addresses: [address] }),
  })
  const file = join(folder, 'backup')
  writeFileSync(file, await fileOf(place))
  const env = {
    ROOKERY_HOME: join(folder, 'home'),
    ROOKERY_PASSPHRASE_FILE: join(folder, 'passphrase'),
  }
  const imported = await rookery(['import', file, '--json'], env)
  matches(t, imported, { exitCode: 0 })
  matches(t, imported.json(), { ok: true, messages: 3, names: [{ name: 'alice', isOwned: true }] })

  const home = openHome({
    folder: join(folder, 'home'),
    create: false,
    passphrase: async () => 'battery',
  })
  t.teardown(() => home.close())
  const made = (await home.keys.list()).find(({ purpose }) => purpose === 'device')
  t.notSame(made?.publicKey, device.publicKey)
  const messages = await home.messages('alice', made?.publicKey ?? filled(0))
  t.strictSame((await messages.all('history')).length, history.length)
  t.strictSame(
    (await messages.page('news', '@bob', Number.MAX_SAFE_INTEGER, 10)).map(({ key }) => key),
    [history[2]?.key],
  )
  matches(t, await messages.all('contacts'), [{ key: 'bob', pinnedKey: filled(2, 33) }])
  matches(
    t,
    (await messages.all('conversations')).find(({ kind }) => kind === 'group'),
    { title: 'Friends', standing: 'removed', isAwaited: true },
  )
})

t.test(
  'a round trip from disk to a page and back loses nothing, including nymCHAT accounts',
  async (t) => {
    const folder = t.testdir()
    const lived = homeOnDisk(t, join(folder, 'lived'))
    const { owner, device } = await populateHome(lived)
    const accounts = await lived.nymchat('server@gateway')
    accounts.save({ ...accounts.create('ada'), isRegistered: true, serverKeys: [filled(9, 33)] })
    const memory = accounts.memory('ada')
    await memory.contacts.pin('bob', filled(2, 33))
    memory.addAll(
      Array.from({ length: 450 }, (_, i) => ({
        ...({
          peer: 'carol',
          direction: 'out',
          text: `hello ${i}`,
          atMs: 1,
          isDirect: false,
        } as const),
        ...({ isVerified: true, isShown: true, outcome: 'accepted' } as const),
      })),
    )

    const options = { home: 'from disk', passphrase: 'cow', scryptCost }
    const restored = await restoreInPage(
      options,
      new Blob([new Uint8Array(await fileOf(lived))]),
      'battery',
    )
    matches(t, restored, {
      messages: 3,
      devices: [{ name: 'alice', isOwned: true, former: [device.publicKey] }],
      nymchatNames: [{ name: 'ada', server: 'server@gateway' }],
    })
    const place = await openPageHome({ name: 'from disk', passphrase: 'cow' })
    t.teardown(() => place.close())
    t.strictSame((await place.keys.signer(owner.publicKey))?.publicKey, owner.publicKey)
    t.equal(await place.keys.signer(device.publicKey), undefined)
    t.equal(place.setting('invite'), 'rookery:x')
    const there = await contentOf(place)
    t.equal(there.length, 1 + 3 + 450)

    const back = { home: join(folder, 'back'), passphrase, scryptCost }
    matches(t, await restoreHome(back, await fileOf(place), 'battery'), { messages: 3 })
    const home = homeOnDisk(t, back.home)
    t.strictSame(await contentOf(home), there)
    t.strictSame((await home.nymchat('server@gateway')).memory('ada').texts(), memory.texts())
    t.strictSame((await home.nymchat('server@gateway')).list(), accounts.list())
  },
)

t.test('a failed restore leaves nothing behind', async (t) => {
  const folder = t.testdir()
  const lived = createInMemoryStorage()
  const { device } = await populateHome(lived)
  const messages = await lived.messages('alice', device.publicKey)
  const [row] = await messages.all('history')
  if (row === undefined) throw new Error('no row')
  const long = 'x'.repeat(16_000)
  await messages.commit(
    Array.from({ length: 100 }, (_, i) => {
      return { table: 'history', put: { ...row, key: `long ${i}`, place: 100 + i, text: long } }
    }),
  )
  const file = await fileOf(lived)
  t.ok(file.length > 1_048_576, 'it has several pieces')
  const before = await databases()
  const wrong: [what: string, file: Uint8Array, passphrase: string, error: object][] = [
    ['passphrase', file, 'wrong', { code: 'passphrase', message: /This file cannot be opened/ }],
    [
      'file',
      Buffer.from('a photo'),
      'battery',
      { code: 'backup', message: /is not a Rookery backup/ },
    ],
    ['empty', new Uint8Array(), 'battery', { code: 'backup', message: /is not a Rookery backup/ }],
    ['cut off', file.subarray(0, 70), 'battery', { code: 'backup', message: /is incomplete/ }],
    [
      'half',
      file.subarray(0, 1_048_700),
      'battery',
      { code: 'backup', message: /damaged or incomplete/ },
    ],
  ]
  const home = join(folder, 'home')
  for (const [what, bytes, backupPassphrase, error] of wrong) {
    const expected = { name: 'HomeError', ...error }
    const inPage = { home: 'new', passphrase, scryptCost }
    await t.rejects(
      restoreInPage(inPage, new Blob([new Uint8Array(bytes)]), backupPassphrase),
      expected,
      what,
    )
    await t.rejects(restoreHome({ ...inPage, home }, bytes, backupPassphrase), expected, what)
    t.strictSame(await databases(), before, what)
    t.notOk(existsSync(home), what)
  }
  const unreadable = createReadStream(join(folder, 'nothing'))
  await t.rejects(restoreHome({ home, passphrase }, unreadable, 'battery'), {
    name: 'HomeError',
    code: 'backup',
    message: /cannot be read: ENOENT/,
  })
  await t.rejects(restoreInPage({ home: 'new', passphrase: '', scryptCost }, file, 'battery'), {
    name: 'HomeError',
    code: 'passphrase',
    message: /empty/,
  })
  t.strictSame(await databases(), before)
})

t.test('a restore does not overwrite existing data', async (t) => {
  const folder = t.testdir()
  const lived = createInMemoryStorage()
  await populateHome(lived)
  const path = join(folder, 'backup')
  writeFileSync(path, await fileOf(lived))
  const options = { home: 'mine', passphrase, scryptCost }
  await restoreInPage(options, await openAsBlob(path), 'battery')
  const exists = {
    name: 'HomeError',
    code: 'exists',
    message: /'mine' already exists in this browser/,
  }
  await t.rejects(restoreInPage(options, await openAsBlob(path), 'battery'), exists)
  const place = await openPageHome({ name: 'mine', passphrase })
  await t.rejects(restoreInPage(options, await openAsBlob(path), 'battery'), { code: 'locked' })
  t.equal((await place.keys.list()).length, 2)
  await place.close()

  const onDisk = { home: join(folder, 'home'), passphrase, scryptCost }
  await restoreHome(onDisk, createReadStream(path), 'battery')
  await t.rejects(restoreHome(onDisk, createReadStream(path), 'battery'), { code: 'exists' })
  t.equal((await homeOnDisk(t, onDisk.home).keys.list()).length, 2)
})

t.test('treats half-restored or empty browser storage as absent', async (t) => {
  const half = await pageHome(t, 'half')
  await populateHome(half)
  await half.close()
  const database = await openPageDatabase(indexedDB, homeDatabaseName('half'))
  await runWriteTransaction(database, 'facts', (store) =>
    store.put({ name: 'unfinished', content: true }),
  )
  database.close()
  const opened = await openPageHome({ name: 'half', passphrase: 'another', scryptCost })
  t.strictSame(await opened.keys.list(), [])
  t.equal(opened.setting('invite'), undefined)
  await opened.close()

  const lived = createInMemoryStorage()
  await populateHome(lived)
  const options = { home: 'half', passphrase, scryptCost }
  matches(t, await restoreInPage(options, await fileOf(lived), 'battery'), { messages: 3 })
  t.equal((await (await pageHome(t, 'half')).keys.list()).length, 2)
})

t.test('refuses to create a backup without a passphrase', async (t) => {
  await t.rejects(streamEncryptedBackup(createInMemoryStorage(), '').next(), { code: 'passphrase' })
})
