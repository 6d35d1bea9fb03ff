/**
 * Tests the search index in browser storage. It saves reading every message row, and must never contain a text that the
 * rows no longer have.
 */
import t, { type Test } from 'tap'
import 'fake-indexeddb/auto'
import {
  openPageDatabase,
  runReadRequest,
  runWriteTransaction,
} from '../../client/library/page/database.js'
import { createPageMessageStore } from '../../client/library/page/message-store.js'
import { createPageVault, type PageVault } from '../../client/library/page/vault.js'
import type { RowChange } from '../../client/messaging/store/message-store.js'
import type { HistoryRow } from '../../client/messaging/store/rows/history-rows.js'
import { readTextPage } from '../../client/messaging/store/text-pages.js'
import { createRandomStream } from '../../tools/simulator/random-streams.js'

interface StoredBlock {
  readonly space: string
  readonly shelf: string
  readonly first: number
  readonly last: number
  readonly sealed: Uint8Array
}

function put(key: string, place: number, text = key, conversation = '@bob'): RowChange {
  const row: HistoryRow = {
    key,
    shelf: conversation,
    place,
    conversation,
    text,
    id: Uint8Array.of(1),
    kind: 'text',
    direction: 'in',
    sender: 'bob',
    sentAtMs: 1,
    arrivedAtMs: 2,
  }
  return { table: 'history', put: row }
}

const many = (count: number, first = 0) =>
  Array.from({ length: count }, (_, i) => put(`text ${first + i}`, first + i))

async function openHome(t: Test) {
  const database = await openPageDatabase(indexedDB, t.name)
  t.teardown(() => database.close())
  const vault = createPageVault(new Uint8Array(32).fill(7))
  const watched = { opened: 0, beforeSealing: async () => {} }
  const watching: PageVault = {
    ...vault,
    unsealEach(all) {
      watched.opened += all.length
      return vault.unsealEach(all)
    },
    async sealLong(content, label) {
      await watched.beforeSealing()
      return vault.sealLong(content, label)
    },
  }
  const memory = createPageMessageStore(database, watching, 'alice')
  const blocks = () => runReadRequest<StoredBlock[]>(database, 'texts', (store) => store.getAll())
  return {
    database,
    memory,
    watched,
    blocks,
    async texts(conversation = '@bob'): Promise<string[]> {
      const all: string[] = []
      for (let before = Number.MAX_SAFE_INTEGER; before > 0;) {
        const page = await readTextPage(memory, conversation, before)
        all.push(...page.texts.map(({ text }) => text))
        before = page.from
      }
      return all
    },
    /** Decrypts the stored index and returns its texts, as an attacker with the storage key could. */
    async onDisk(): Promise<string[]> {
      return (await blocks()).flatMap(({ space, shelf, first, last, sealed }) => {
        const content = vault.unseal(
          sealed,
          `rookery texts and file names ${space} ${shelf} ${first} ${last}`,
        )
        const texts: { text: string }[] = JSON.parse(new TextDecoder().decode(content))
        return texts.map(({ text }) => text)
      })
    },
  }
}

t.test('the second search decrypts index blocks instead of rows', async (t) => {
  const { memory, watched, texts, blocks } = await openHome(t)
  await memory.commit(many(1_051))
  const first = await texts()
  t.equal(first.length, 1_051)
  watched.opened = 0
  t.strictSame(await texts(), first)
  t.equal(watched.opened, 3)
  for (const { sealed } of await blocks()) t.notMatch(Buffer.from(sealed).toString(), 'text')

  await memory.commit([put('text 1040', 1_040, 'edited')])
  watched.opened = 0
  t.strictSame(await texts(), first.with(10, 'edited'))
  t.equal(watched.opened, 50 + 2, 'only the rows of one block are read again')
})

t.test('searching after every few messages does not fragment the index', async (t) => {
  const { memory, texts, blocks } = await openHome(t)
  for (let count = 0; count < 400; count += 10) {
    await memory.commit(many(10, count))
    await texts()
  }
  t.equal((await texts()).length, 400)
  t.ok((await blocks()).length <= 4)
})

t.test(
  'a message that is removed while its block is being built is not written to disk',
  async (t) => {
    const { memory, watched, texts, onDisk } = await openHome(t)
    for (const change of [{ table: 'history', remove: 'secret' } as const, put('secret', 1, '')]) {
      await memory.commit([put('secret', 1), put('other', 2)])
      watched.beforeSealing = () => memory.commit([change])
      await texts()
      t.strictSame(await onDisk(), [])
      watched.beforeSealing = async () => {}
      t.strictSame(await texts(), ['other'])
    }
  },
)

t.test('on a full disk, the index is dropped to make room for a message', async (t) => {
  const { memory, texts, blocks } = await openHome(t)
  await memory.commit(many(2))
  await texts()
  const { put: save, clear } = IDBObjectStore.prototype
  t.teardown(() => Object.assign(IDBObjectStore.prototype, { put: save, clear }))
  let isFull = true
  IDBObjectStore.prototype.put = function (...given) {
    if (isFull) throw new DOMException('No room.', 'QuotaExceededError')
    return save.apply(this, given)
  }
  IDBObjectStore.prototype.clear = function () {
    isFull = false
    return clear.apply(this)
  }
  await memory.commit([put('new', 9)])
  t.strictSame(await blocks(), [])
  isFull = true
  await t.rejects(memory.commit([put('newer', 10)]), { name: 'NothingSavedError' })
  t.strictSame(await texts(), ['new', 'text 1', 'text 0'])
})

t.test('rebuilds a damaged block', async (t) => {
  const { database, memory, texts, blocks, onDisk } = await openHome(t)
  await memory.commit(many(2))
  await texts()
  const [block] = await blocks()
  await runWriteTransaction(database, 'texts', (store) =>
    store.put({ ...block, sealed: new Uint8Array(40) }),
  )
  t.strictSame(await texts(), ['text 1', 'text 0'])
  t.strictSame(await onDisk(), ['text 1', 'text 0'])
})

t.test('after random changes, the index contains only texts that the rows contain', async (t) => {
  const { memory, texts, onDisk } = await openHome(t)
  const chance = createRandomStream(1, 'texts')
  const below = (count: number) => chance.pick(Array.from({ length: count }, (_, i) => i))
  const chats = ['@bob', '#club']
  await memory.commit(many(400))
  let written = 0
  const change = (): RowChange => {
    const key = `text ${below(450)}`
    if (chance.happens(0.03)) return { table: 'history', shelf: '@bob', removeBelow: below(80) }
    if (chance.happens(0.3)) return { table: 'history', remove: key }
    return put(key, below(500), `version ${written++}`, chance.pick(chats))
  }
  for (let step = 0; step < 40; step++) {
    await memory.commit(Array.from({ length: 1 + below(3) }, change))
    const rows = await memory.all('history')
    const there = new Set(rows.map(({ text }) => text))
    t.strictSame(
      (await onDisk()).filter((text) => !there.has(text)),
      [],
    )
    const chat = chance.pick(chats)
    const wanted = rows.filter(({ shelf }) => shelf === chat).map(({ text }) => text)
    // Run two searches concurrently.
    for (const found of await Promise.all([texts(chat), texts(chat)])) {
      t.strictSame(found.sort(), wanted.sort())
    }
  }
})

t.test('a database of the previous version keeps its rows and gets an index', async (t) => {
  const former = await openHome(t)
  await former.memory.commit(many(3))
  const rows = await runReadRequest<unknown[]>(former.database, 'messages', (store) =>
    store.getAll(),
  )
  await t.test('upgrades from version 2', async (t) => {
    await new Promise<void>((resolve) => {
      const request = indexedDB.open(t.name, 2)
      request.onupgradeneeded = () => {
        const store = request.result.createObjectStore('messages', { keyPath: ['space', 'key'] })
        store.createIndex('places', ['space', 'shelf', 'place'])
        for (const row of rows) store.put(row)
      }
      request.onsuccess = () => resolve(request.result.close())
    })
    const { texts, onDisk } = await openHome(t)
    t.strictSame(await texts(), ['text 2', 'text 1', 'text 0'])
    t.equal((await onDisk()).length, 3)
  })
})
