/** Tests the page's IndexedDB database, which browsers may close in the background or delete. */
import { forceCloseDatabase } from 'fake-indexeddb'
import t from 'tap'
import 'fake-indexeddb/auto'
import {
  type KeyValueRow,
  openPageDatabase,
  runReadRequest,
  runWriteTransaction,
} from '../../client/library/page/database.js'
import { isQuotaExceeded, onStorageFullChange } from '../../client/library/page/storage-quota.js'

const connections: IDBDatabase[] = []

/** Force-closes all connections, as a browser does to a page in the background. */
function cutOff(): void {
  for (const one of connections.splice(0)) forceCloseDatabase(one as never)
}

async function opened(name: string) {
  const factory = Object.create(indexedDB, {
    open: {
      value: (...asked: Parameters<IDBFactory['open']>) => {
        const request = indexedDB.open(...asked)
        request.addEventListener('success', () => connections.push(request.result))
        return request
      },
    },
  })
  const database = await openPageDatabase(factory, name)
  const put = (fact: string) =>
    runWriteTransaction(database, 'facts', (store) => store.put({ name: fact, content: true }))
  const names = async () => {
    const all = await runReadRequest<KeyValueRow[]>(database, 'facts', (store) => store.getAll())
    return all.map((one) => one.name)
  }
  return { database, put, names }
}

t.test('reopens a database that the browser has closed, once for all callers', async (t) => {
  const { database, put, names } = await opened('closed')
  await put('a')
  cutOff()
  await Promise.all([put('b'), put('c'), put('d')])
  t.equal(connections.length, 1)
  cutOff()
  t.strictSame(await names(), ['a', 'b', 'c', 'd'])
  database.close()
  await t.rejects(put('e'), { name: 'InvalidStateError' }, 'its own end is one')
})

t.test('retries transactions that were running when the browser closed the database', async (t) => {
  const { database, put, names } = await opened('under way')
  await put('a')
  const { transaction } = IDBDatabase.prototype
  t.teardown(() => {
    IDBDatabase.prototype.transaction = transaction
  })
  let isCut = 0
  IDBDatabase.prototype.transaction = function begin(...asked) {
    const begun = transaction.apply(this, asked)
    // Abort the first two transactions as soon as they begin.
    if (isCut++ < 2) queueMicrotask(() => begun.abort())
    return begun
  }
  const writing = put('b')
  const reading = names()
  await writing
  t.strictSame(await reading, ['a', 'b'], 'the read still follows the write')
  t.strictSame(await names(), ['a', 'b'])
  database.close()
  const removing = indexedDB.deleteDatabase('under way')
  const removed = await new Promise((resolve) => {
    removing.onsuccess = () => resolve('removed')
    removing.onblocked = () => resolve('blocked by a connection that was left open')
  })
  t.equal(removed, 'removed')
})

t.test('reports when the disk is full, and when it has space again', async (t) => {
  const { database, put } = await opened('full')
  const told: boolean[] = []
  onStorageFullChange((isFull) => told.push(isFull))
  const { put: keep } = IDBObjectStore.prototype
  t.teardown(() => {
    IDBObjectStore.prototype.put = keep
  })
  IDBObjectStore.prototype.put = () => {
    throw new DOMException('There is no space left.', 'QuotaExceededError')
  }
  const refused = await put('a').catch((error: unknown) => error)
  await put('b').catch(() => {})
  await runWriteTransaction(database, 'facts', (store) => store.delete('c'))
  t.strictSame(told, [true], 'also after something was deleted')
  t.ok(isQuotaExceeded(new Error('A message could not be saved.', { cause: refused })))
  t.notOk(isQuotaExceeded(new Error('Something else.')))
  IDBObjectStore.prototype.put = keep
  await put('c')
  t.strictSame(told, [true, false])
  database.close()
})

t.test('does not recreate a database that the browser has deleted', async (t) => {
  const { put, names } = await opened('removed')
  await put('keys')
  cutOff()
  indexedDB.deleteDatabase('removed')
  await t.rejects(put('more'))
  await t.rejects(names())
  const left = await indexedDB.databases()
  t.notOk(left.some(({ name }) => name === 'removed'))
})

t.test('stores only the bytes of a typed array, not the rest of its buffer', async (t) => {
  const { database } = await opened('alone')
  const shared = new TextEncoder().encode('a certificate, and a text')
  const meant = shared.subarray(0, 13)
  const content = { list: [meant], isDone: true, none: undefined }
  await runWriteTransaction(database, 'facts', (store) => store.put({ name: 'a', content }))
  const made = await openPageDatabase(indexedDB, 'alone from the start', [{ name: 'a', content }])
  for (const one of [database, made]) {
    const row = await runReadRequest<{ content: typeof content }>(one, 'facts', (store) =>
      store.get('a'),
    )
    t.strictSame(row.content, content)
    t.strictSame(
      row.content.list.map(({ buffer }) => buffer.byteLength),
      [13],
    )
    one.close()
  }
})
