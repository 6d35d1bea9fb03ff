/**
 * The page's storage code reads what the chat page of a release has stored in Chromium. test/fixtures/make-pages.ts wrote that
 * data. It is loaded into fake-indexeddb here; stored-data.slow.test.ts opens it in a real browser.
 */
import { text } from 'node:stream/consumers'
import { isDeepStrictEqual } from 'node:util'
import t, { type Test } from 'tap'
import { openInPlace } from '../../client/library/homes/open-in-place.js'
import type { Rookery } from '../../client/library/index.js'
import { openPageHome } from '../../client/library/page/home.js'
import { loadCurrentHomeName } from '../../client/web/page/account/current-home.js'
import { Draft } from '../../client/web/page/account/drafts.js'
import { EncryptedLocalStorage } from '../../client/web/page/account/encrypted-local-storage.js'
import {
  decryptHomeSecret,
  isPassphraseProtected,
} from '../../client/web/page/account/home-secret.js'
import { loadPageValue } from '../../client/web/page/account/page-store.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { readDatabases, readPageStorage, writeDatabases } from '../support/page-storage.js'
import { useFakeBrowser } from './fake-browser.js'
import { longChat, newerVersions, type StoredData, unpack } from './stored-data.js'
import { textsIn } from './texts.js'

/**
 * Fills a fake browser with the storage of a user.
 * @returns The name under which the user's data is stored there.
 */
async function loadBrowser(t: Test, data: StoredData, name: string): Promise<string> {
  useFakeBrowser(t)
  const storage = readPageStorage(data.path(`page-${name}.json.gz`))
  await writeDatabases(storage.databases)
  for (const [key, value] of Object.entries(storage.localStorage)) localStorage.setItem(key, value)
  const { federationId } = parseInvite(data.text('invite.txt'))
  return loadCurrentHomeName(bytesToHex(federationId).slice(0, 16))
}

/** Opens a user's stored data as the page does while it is offline. */
async function openOffline(t: Test, home: string, passphrase = '') {
  const secret = await decryptHomeSecret(home, passphrase)
  const place = await openPageHome({ name: home, passphrase: secret })
  const invite = parseInvite(place.setting('invite') ?? '')
  const rookery = await openInPlace({ place, invite, ways: undefined, options: {}, settings: {} })
  t.teardown(() => rookery.close())
  return { rookery, notes: new EncryptedLocalStorage(await place.keys.vault()) }
}

async function searchIndexRows(): Promise<unknown[]> {
  const stores = (await readDatabases()).flatMap((database) => database.stores)
  return stores.filter(({ name }) => name === 'texts').flatMap(({ rows }) => rows)
}

/**
 * Reads a conversation through the search index.
 * @returns Its message texts, oldest first.
 */
async function indexedTexts(rookery: Rookery, conversation: string): Promise<string[]> {
  const all: { readonly place: number; readonly text: string }[] = []
  for (let before = Number.MAX_SAFE_INTEGER; before > 0;) {
    const page = await rookery.texts(conversation, { before })
    all.push(...page.texts)
    before = page.from
  }
  return all.sort((a, b) => a.place - b.place).map((one) => one.text)
}

/** Checks the direct chat and the group that paula and karl share. */
async function checkSharedChats(t: Test, rookery: Rookery, contact: string): Promise<void> {
  const chat = `@${contact}`
  t.strictSame(await textsIn(rookery, chat), ['Hello Karl, grüße ✓', 'Hello Paula.', 'My notes'])
  const [, answer, attachment] = await rookery.history(chat)
  t.strictSame(
    answer?.edited?.earlier.map((one) => one.text),
    ['Hello Paula'],
    'an edit',
  )
  t.equal(attachment?.file?.name, 'notes.txt')
  const content = await text(rookery.fileOf(attachment?.key ?? ''))
  t.equal(content, 'Bring a map.\n'.repeat(100), 'the content of a file')

  const groups = await rookery.groups.list()
  t.strictSame(
    groups.map(({ title, members }) => ({ title, members: members.toSorted() })),
    [{ title: 'Lake house', members: ['carol', contact] }],
  )
  t.strictSame(await textsIn(rookery, groups[0]?.key ?? ''), ['Who has the keys?', 'I have them.'])
}

for (const version of newerVersions) {
  t.test(`reads browser storage of ${version} without a passphrase`, async (t) => {
    const home = await loadBrowser(t, unpack(t, version), 'paula')
    const storedIndex = await searchIndexRows()
    t.equal(await isPassphraseProtected(home), false)
    const { rookery, notes } = await openOffline(t, home)
    t.equal(rookery.name, 'paula')
    await checkSharedChats(t, rookery, 'karl')
    const [, answer] = await rookery.history('@karl')
    t.strictSame(answer?.reactions, [{ name: 'paula', emoji: '👍' }], 'a reaction')
    const longHistory = await textsIn(rookery, '@carol')
    t.strictSame(longHistory.toSorted(), longChat(version))
    t.strictSame(await textsIn(rookery, '@dave'), ['You do not know me.'])

    const contacts = (await rookery.contacts.list()).map(({ name, state }) => `${name}: ${state}`)
    t.strictSame(contacts.sort(), ['carol: known', 'dave: known', 'karl: known'])
    const pinned = (await rookery.conversations()).filter(({ isPinned }) => isPinned)
    t.strictSame(
      pinned.map(({ title }) => title),
      ['Lake house'],
    )
    t.equal(new Draft(notes, '@karl').text.value, 'Half a thought')
    t.strictSame(await loadPageValue('settings'), {
      notifications: 'off',
      isDirect: false,
      language: 'en',
    })

    t.ok(storedIndex.length > 0, 'the browser has a search index')
    t.strictSame(await indexedTexts(rookery, '@carol'), longHistory)
    const rebuiltIndex = await searchIndexRows()
    // `t.strictNotSame` would spend many seconds on a diff that it never shows.
    t.equal(
      !isDeepStrictEqual(rebuiltIndex, storedIndex),
      version === 'f24a687',
      'only an index without file names is rebuilt',
    )
    t.strictSame(await indexedTexts(rookery, '@carol'), longHistory)
    // A block that cannot be read is rebuilt silently, and would then be encrypted with a new nonce.
    t.strictSame(await searchIndexRows(), rebuiltIndex, 'it is rebuilt only once')
    const { texts } = await rookery.texts('@karl')
    t.strictSame(
      texts.flatMap(({ fileName }) => fileName ?? []),
      ['notes.txt'],
    )
  })

  t.test(`reads browser storage of ${version} with a passphrase`, async (t) => {
    const data = unpack(t, version)
    const home = await loadBrowser(t, data, 'karl')
    t.equal(await isPassphraseProtected(home), true)
    const { rookery } = await openOffline(t, home, data.text('pass.txt'))
    t.equal(rookery.name, 'karl')
    await checkSharedChats(t, rookery, 'paula')
    t.equal((await rookery.profiles.own()).displayName, 'Karl Lake')
    t.strictSame(await indexedTexts(rookery, '@paula'), await textsIn(rookery, '@paula'))
  })
}
