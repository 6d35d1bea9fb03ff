/**
 * Tests locking the page's storage with a passphrase. Whatever interrupts it, exactly one complete copy of the data
 * remains afterwards.
 */
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { IDBFactory as BrowserDatabases } from 'fake-indexeddb'
import t, { type Test } from 'tap'
import 'fake-indexeddb/auto'
import '../library/page-locks.js'
import { listHomes } from '../../client/library/browser.js'
import type { HomeStorage } from '../../client/library/homes/storage-location.js'
import {
  createPageHomeAtomically,
  homeDatabaseName,
  openPageHome,
} from '../../client/library/page/home.js'
import { tables } from '../../client/library/page/message-store.js'
import { loadCurrentHomeName } from '../../client/web/page/account/current-home.js'
import { EncryptedLocalStorage } from '../../client/web/page/account/encrypted-local-storage.js'
import { cleanUpHomes } from '../../client/web/page/account/home-cleanup.js'
import {
  type HomeCredentials,
  lockWithPassphrase,
} from '../../client/web/page/account/home-lock.js'
import { replaceCurrentHome } from '../../client/web/page/account/home-restore.js'
import {
  decryptHomeSecret,
  encryptHomeSecret,
  isPassphraseProtected,
  loadOrCreateSecret,
  savePlainSecret,
  secretScryptCost,
  wasSecretStoredPlain,
} from '../../client/web/page/account/home-secret.js'
import {
  loadPageValue,
  pageValuesWithPrefix,
  savePageValue,
} from '../../client/web/page/account/page-store.js'
import { populateHome } from '../client/populated-home.js'
import { readPageStorage, writeDatabases } from '../support/page-storage.js'
import { repositoryFile } from '../support/vectors.js'
import { emptyStorage, interruptAfter } from './page-interruption.js'

const federation = '0123456789abcdef'
const passphrase = 'otter lantern mosaic'
const seal = (secret: string) => encryptHomeSecret(secret, passphrase, secretScryptCost)

function newBrowser(): void {
  globalThis.indexedDB = new BrowserDatabases()
  Object.defineProperty(globalThis, 'localStorage', { value: emptyStorage(), configurable: true })
}

async function open({ home, secret }: HomeCredentials): Promise<HomeStorage> {
  return openPageHome({ name: home, passphrase: secret, scryptCost: secretScryptCost })
}

/** Finds the current storage and its secret, as the page does when it starts. */
async function openedHere(id = federation, typed = passphrase): Promise<HomeCredentials> {
  const home = await loadCurrentHomeName(id)
  const secret = (await isPassphraseProtected(home))
    ? await decryptHomeSecret(home, typed)
    : await loadOrCreateSecret(home)
  return { home, secret }
}

/** Returns the decrypted content of a storage, which is the same whichever secret it is sealed with. */
async function contentOf(place: HomeStorage): Promise<unknown> {
  const entries = await place.keys.list()
  const rows: unknown[] = []
  for (const { name, publicKey } of entries) {
    const memory = await place.messages(name, publicKey)
    for (const table of tables) {
      const all = await memory.all(table)
      rows.push(all.toSorted((a, b) => (a.key < b.key ? -1 : 1)))
      // Also read the rows through the index of partition and position.
      const shelves = new Set(all.flatMap((row) => row.shelf ?? []))
      for (const shelf of [...shelves].sort()) {
        rows.push(await memory.page(table, shelf, Number.MAX_SAFE_INTEGER, 1_000))
      }
    }
  }
  const keys = await Promise.all(entries.map(({ publicKey }) => place.keys.privateKey(publicKey)))
  const nymchat = await place.nymchatArchive.accounts()
  const texts: unknown[] = []
  for (const account of nymchat) {
    for await (const text of place.nymchatArchive.texts(account)) texts.push(text)
  }
  const { memory } = place
  const [manifests, nodes] = [await memory.loadManifests(), await memory.loadNodes()]
  const certificates = [await memory.loadCertificate('alice'), await memory.loadCertificate('bob')]
  const drafts = [await memory.loadDraft('alice')]
  const settings = ['invite', 'mixnet', 'shown abc'].map(place.setting)
  return { entries, keys, rows, nymchat, texts, manifests, nodes, certificates, drafts, settings }
}

const noted = [
  ['@bob', undefined, 'half a thought'],
  ['answer @bob', undefined, '{"id":"00"}'],
  ['@nobody-knows', undefined, 'never looked up'],
  ['unsent texts', 1_700_000_000_000, '{"text":"one"}'],
  ['unsent texts', 1_700_000_000_001, '{"text":"two"}'],
] as const

/** Creates a used storage, with messages, unsent input and the record of a backup. */
async function livedIn(): Promise<HomeCredentials> {
  newBrowser()
  const opened = await openedHere()
  const place = await open(opened)
  await populateHome(place)
  const nymchat = { server: 'a.b@c', name: 'al' }
  await place.nymchatArchive.putAccount({
    ...nymchat,
    privateKey: new Uint8Array(32).fill(7),
    registeredAtMs: 1,
    contacts: [],
  } as never)
  await place.nymchatArchive.addTexts(nymchat, [{ text: 'hi' } as never, { text: 'ho' } as never])
  const notes = new EncryptedLocalStorage(await place.keys.vault())
  for (const [name, number, text] of noted) notes.tryWrite(name, text, number)
  await place.close()
  await savePageValue(`backup ${opened.home}`, 5)
  return opened
}

async function isWhole(t: Test, content: unknown, when: string): Promise<HomeCredentials> {
  const opened = await openedHere()
  const place = await open(opened)
  t.strictSame(await contentOf(place), content, `all is there ${when}`)
  const notes = new EncryptedLocalStorage(await place.keys.vault())
  for (const [name, number, text] of noted) t.equal(notes.read(name, number), text)
  await place.close()
  t.equal(await loadPageValue(`backup ${opened.home}`), 5)
  await cleanUpHomes()
  const names = (await indexedDB.databases()).map(({ name = '' }) => name)
  const homes = names.filter((name) => name.startsWith('rookery-home-'))
  t.strictSame(homes, [homeDatabaseName(opened.home)], `no other home is left ${when}`)
  // One extra item holds the list of names.
  t.equal(Object.keys(localStorage).length, noted.length + 1, `nor anything noted ${when}`)
  return opened
}

for (const kind of ['closed', 'full'] as const) {
  const sentence = { closed: 'a page that is closed', full: 'a disk that is full' }[kind]
  t.test(`locking survives ${sentence} at any step`, async (t) => {
    let lockedSteps = 0
    for (let steps = 0; ; steps++) {
      const former = await livedIn()
      const place = await open(former)
      const content = await contentOf(place)
      await place.close()
      const interruption = interruptAfter(steps, kind)
      const locked = await lockWithPassphrase(federation, former, seal).catch(
        (error: Error) => error,
      )
      interruption.end()
      const opened = await isWhole(t, content, `after ${steps} steps`)
      const isNew = opened.home !== former.home
      t.equal(
        (await isPassphraseProtected(opened.home)) ?? false,
        isNew,
        'only the new one is locked',
      )
      if (isNew) lockedSteps += 1
      if (locked instanceof Error && kind === 'full') {
        t.equal(locked.name, 'QuotaExceededError', 'it says why')
        t.notOk(isNew, 'and has changed nothing')
      }
      if (!interruption.hasCome) {
        t.strictSame(locked, opened)
        t.ok(steps > 20, `${steps} steps, ${lockedSteps} of them with a lock`)
        return
      }
    }
  })
}

/** Creates a second storage, as restoring a backup does. */
async function makeOther({ home: name, secret: passphrase }: HomeCredentials): Promise<void> {
  const options = { name, passphrase, scryptCost: secretScryptCost }
  await createPageHomeAtomically(options, async (place) => place.saveSettings({ from: 'backup' }))
}

const storedSecrets = async () =>
  (await pageValuesWithPrefix('secret ')).map(({ name }) => name.slice('secret '.length))

t.test(
  'a restore survives a page that is closed at any step, and locking works afterwards',
  async (t) => {
    for (let steps = 0; ; steps++) {
      const former = await livedIn()
      const interruption = interruptAfter(steps, 'closed')
      const restoring = replaceCurrentHome(federation, { make: makeOther, leave: async () => {} })
      await restoring.catch(() => {})
      interruption.end()
      const now = await openedHere()
      const place = await open(now)
      const isNew = now.home !== former.home
      t.equal(place.setting('from'), isNew ? 'backup' : undefined, `after ${steps} steps`)
      await place.close()
      await cleanUpHomes()
      t.strictSame(await listHomes(), [now.home], 'one home is left')
      t.strictSame(await storedSecrets(), [now.home], 'and what opens it')
      const locked = await lockWithPassphrase(federation, now, seal)
      t.strictSame(await listHomes(), [locked.home])
      t.strictSame(await storedSecrets(), [locked.home])
      if (!interruption.hasCome) {
        t.ok(isNew && steps > 8, `${steps} steps`)
        return
      }
    }
  },
)

t.test('locking removes the leftovers of a restore by an older version', async (t) => {
  const former = await livedIn()
  const stray = {
    home: `chat-${federation}-abc`,
    secret: await loadOrCreateSecret(`chat-${federation}-abc`),
  }
  await makeOther(stray)
  const other = {
    home: 'chat-fedcba9876543210',
    secret: await loadOrCreateSecret('chat-fedcba9876543210'),
  }
  await makeOther(other)
  const locked = await lockWithPassphrase(federation, former, seal)
  const left = [other.home, locked.home].sort()
  t.strictSame([...(await listHomes())].sort(), left, 'that of another federation stays')
  t.strictSame((await storedSecrets()).sort(), left)
})

t.test('locking changes nothing while another tab has the storage open', async (t) => {
  const former = await livedIn()
  const other = await open(former)
  const content = await contentOf(other)
  await t.rejects(lockWithPassphrase(federation, former, seal), { code: 'locked' })
  await other.close()
  t.strictSame(await isWhole(t, content, 'afterwards'), former)
})

t.test('removing and setting the lock again creates a new secret', async (t) => {
  const first = await lockWithPassphrase(federation, await livedIn(), seal)
  t.equal(await wasSecretStoredPlain(first.home), false)
  await savePlainSecret(first.home, first.secret)
  t.strictSame(await openedHere(), first)
  const second = await lockWithPassphrase(federation, first, seal)
  t.not(second.secret, first.secret)
  t.strictSame(await openedHere(), second)
  await t.rejects(openedHere(federation, 'another'), { code: 'passphrase' })
  const names = (await indexedDB.databases()).map(({ name }) => name)
  t.notOk(names.includes('rookery-page-2'), 'the former secret goes with its database')
})

t.test('locks the data that the page of 2cf1d87 stored', async (t) => {
  const folder = t.testdir()
  const archive = repositoryFile('test/fixtures/data-2cf1d87.tar.gz').pathname
  const files = ['page-karl.json.gz', 'page-paula.json.gz', 'pass.txt']
  execFileSync('tar', ['xzf', archive, '-C', folder, ...files])
  const typed = execFileSync('cat', [join(folder, 'pass.txt')], { encoding: 'utf8' }).trim()
  for (const name of ['karl', 'paula']) {
    newBrowser()
    const { databases, localStorage: items } = readPageStorage(join(folder, `page-${name}.json.gz`))
    await writeDatabases(databases)
    for (const [key, value] of Object.entries(items)) localStorage.setItem(key, value)
    const home = databases.find((one) => one.name.startsWith('rookery-home-chat-'))?.name ?? ''
    const id = home.slice('rookery-home-chat-'.length)
    const former = await openedHere(id, typed)
    t.equal(await wasSecretStoredPlain(former.home), name === 'karl')
    const before = await open(former)
    const content = await contentOf(before)
    await before.close()
    await lockWithPassphrase(id, former, seal)
    const locked = await openedHere(id)
    t.not(locked.home, former.home)
    const after = await open(locked)
    t.strictSame(await contentOf(after), content, `everything of ${name}`)
    await after.close()
  }
})
