/** The IndexedDB database of a home in a browser. Writes are durable when they resolve. */
import { recordWriteOutcome } from './storage-quota.js'

/**
 * A row of the key-value store `facts`, which holds settings, manifests, nodes, pending registrations and the data for
 * checking the passphrase.
 */
export interface KeyValueRow {
  readonly name: string
  readonly content: unknown
}

export interface CertificateRow {
  readonly name: string
  readonly sequence: number
  readonly content: Uint8Array
}

/**
 * An encrypted row of the message store. `space` is the blinded name of its table. Only rows in an ordered partition
 * have `shelf` (the blinded partition) and `place` (the position in it).
 */
export interface MessageRow {
  readonly space: string
  readonly key: string
  readonly shelf?: string
  readonly place?: number
  readonly sealed: Uint8Array
}

export const stores = ['facts', 'certificates', 'keys', 'messages', 'texts'] as const
type Store = (typeof stores)[number]
/**
 * The schema version. It is raised when older clients must no longer open the database. Before version 2 they would
 * misread message rows, and before version 3 they would leave deleted texts in the store `texts` (text-index.ts).
 */
const version = 3

/**
 * Opens a database, and creates it if it does not exist.
 * @param facts The initial rows of a new database, which is created atomically with them.
 */
export async function openPageDatabase(
  factory: IDBFactory,
  name: string,
  facts: readonly KeyValueRow[] = [],
): Promise<PageDatabase> {
  return new PageDatabase(factory, await openConnection(factory, name, facts))
}

/**
 * Opens a connection, and upgrades the schema if needed.
 * @param facts The initial rows of a new database. If undefined, the call fails instead of creating one.
 */
async function openConnection(
  factory: IDBFactory,
  name: string,
  facts: readonly KeyValueRow[] | undefined,
): Promise<IDBDatabase> {
  const request = factory.open(name, version)
  let problem: unknown
  request.onupgradeneeded = ({ oldVersion }) => {
    const { transaction } = request
    if (transaction === null) return
    transaction.onabort = () => {
      problem ??= transaction.error
    }
    if (facts === undefined) return transaction.abort()
    try {
      if (oldVersion === 0) createObjectStores(request.result, facts)
      if (oldVersion < 3) {
        request.result.createObjectStore('texts', { keyPath: ['space', 'shelf', 'first', 'last'] })
      }
    } catch (error) {
      problem = error
      transaction.abort()
    }
  }
  try {
    return await awaitRequestResult(request)
  } catch (error) {
    // The request's own error says only that it was aborted, so prefer the recorded cause.
    throw problem ?? error
  }
}

function createObjectStores(database: IDBDatabase, facts: readonly KeyValueRow[]): void {
  const first = database.createObjectStore('facts', { keyPath: 'name' })
  database.createObjectStore('certificates', { keyPath: 'name' })
  database.createObjectStore('keys', { autoIncrement: true })
  const messages = database.createObjectStore('messages', { keyPath: ['space', 'key'] })
  messages.createIndex('places', ['space', 'shelf', 'place'])
  for (const fact of facts) first.put(copySharedBuffers(fact))
}

/**
 * A database connection that reopens itself on the next use, because browsers close the databases of background pages.
 */
export class PageDatabase {
  readonly name: string
  readonly #factory: IDBFactory
  #connection: IDBDatabase
  #connecting: Promise<void> | undefined
  #isClosed = false

  constructor(factory: IDBFactory, connection: IDBDatabase) {
    this.name = connection.name
    this.#factory = factory
    this.#connection = connection
  }

  /**
   * Runs `work` with the connection, and once more with a new connection if the first was lost.
   * @param work Must start its transaction at once, and the transaction must not wait for anything else.
   */
  async withConnectionRetry<Result>(
    work: (connection: IDBDatabase) => Promise<Result>,
  ): Promise<Result> {
    await this.#connecting
    const used = this.#connection
    try {
      return await work(used)
    } catch (error) {
      if (this.#isClosed || !isConnectionLost(error)) throw error
    }
    // A concurrent call may already have reconnected.
    if (used === this.#connection) {
      this.#connecting ??= this.#reconnect().finally(() => {
        this.#connecting = undefined
      })
      await this.#connecting
    }
    return work(this.#connection)
  }

  close(): void {
    this.#isClosed = true
    this.#connection.close()
  }

  async #reconnect(): Promise<void> {
    // The old connection may still be open, as when the browser has only aborted a transaction. It would then block the
    // removal of the database.
    this.#connection.close()
    // A database that the browser has removed is not created again, because it would have different keys.
    this.#connection = await openConnection(this.#factory, this.name, undefined)
    if (this.#isClosed) this.#connection.close()
  }
}

/**
 * Whether an error shows that the connection was lost. A transaction that was running has then changed nothing. WebKit
 * reports this as `UnknownError`.
 */
function isConnectionLost(error: unknown): boolean {
  const names = ['InvalidStateError', 'AbortError', 'UnknownError']
  return error instanceof Error && names.includes(error.name)
}

export type WritableStore = Pick<IDBObjectStore, 'add' | 'delete' | 'get' | 'index' | 'put'>

/**
 * Runs a write transaction, and resolves when all its changes are on disk. If it rejects, nothing was changed.
 * @param names The stores of the transaction. `change` receives the first one.
 */
export async function runWriteTransaction(
  database: PageDatabase,
  names: Store | [Store, ...Store[]],
  change: (store: WritableStore, transaction: IDBTransaction) => void,
): Promise<void> {
  const store = typeof names === 'string' ? names : names[0]
  let hasAdded = false
  const onAdd = () => {
    hasAdded = true
  }
  const writing = database.withConnectionRetry<void>((connection) => {
    const transaction = connection.transaction(names, 'readwrite', { durability: 'strict' })
    return new Promise((resolve, reject) => {
      waitForTransactionCommit(transaction).then(resolve, reject)
      try {
        change(withOwnBuffers(transaction.objectStore(store), onAdd), transaction)
      } catch (error) {
        transaction.abort()
        reject(error)
      }
    })
  })
  await writing.then(
    // A write that only deletes does not show that the disk has free space.
    () => hasAdded && recordWriteOutcome(),
    (error: unknown) => {
      recordWriteOutcome(error)
      throw error
    },
  )
}

function withOwnBuffers(store: IDBObjectStore, onAdd: () => void): WritableStore {
  return {
    add(row) {
      onAdd()
      return store.add(copySharedBuffers(row))
    },
    put(row) {
      onAdd()
      return store.put(copySharedBuffers(row))
    },
    delete: (key) => store.delete(key),
    get: (key) => store.get(key),
    index: (name) => store.index(name),
  }
}

/**
 * Copies every byte array in a row that is a view of a larger buffer. Browsers store the whole underlying buffer, and
 * the message encoder shares its buffer between messages, so a plaintext could otherwise end up on disk beside a
 * certificate.
 */
function copySharedBuffers<Value>(value: Value): Value
function copySharedBuffers(value: unknown): unknown {
  if (value instanceof Uint8Array) {
    return value.byteLength === value.buffer.byteLength ? value : new Uint8Array(value)
  }
  if (Array.isArray(value)) return value.map(copySharedBuffers)
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, part]) => [key, copySharedBuffers(part)]),
  )
}

export function waitForTransactionCommit(transaction: IDBTransaction): Promise<void> {
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve()
    transaction.onabort = () => reject(transaction.error ?? transactionAbortedError())
  })
}

/** Creates the error for a transaction that the browser has aborted without giving a reason. */
function transactionAbortedError(): DOMException {
  return new DOMException('The browser has ended the transaction.', 'AbortError')
}

export function runReadRequest<Row>(
  database: PageDatabase,
  store: Store,
  query: (store: IDBObjectStore) => IDBRequest<Row>,
): Promise<Row> {
  return database.withConnectionRetry((connection) =>
    awaitRequestResult(query(connection.transaction(store).objectStore(store))),
  )
}

function awaitRequestResult<Result>(request: IDBRequest<Result>): Promise<Result> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result)
    request.onerror = () => reject(request.error)
  })
}
