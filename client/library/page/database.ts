/** The database of a page's home: one IndexedDB, whose transactions are durable when they resolve. */
import { noteSaving } from './disk-room.js'

/** What is known under a name: settings, manifests, nodes, drafts, and how the passphrase is checked. */
export interface FactRow {
  readonly name: string
  readonly content: unknown
}

export interface CertificateRow {
  readonly name: string
  readonly sequence: number
  readonly content: Uint8Array
}

/** A sealed row of messages; `shelf` and `place` are there when it has them. */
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
 * Earlier versions must not open it any more. 2: they would misread rows of messages. 3: they would leave deleted texts in the
 * store `texts` (text-index.ts).
 */
const version = 3

/** @param facts of a new one: it is made with them, or not at all */
export async function openPageDatabase(
  factory: IDBFactory,
  name: string,
  facts: readonly FactRow[] = [],
): Promise<PageDatabase> {
  return new PageDatabase(factory, await connected(factory, name, facts))
}

/** @param facts undefined: it fails where there is no such database */
async function connected(
  factory: IDBFactory,
  name: string,
  facts: readonly FactRow[] | undefined,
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
      if (oldVersion === 0) makeStores(request.result, facts)
      if (oldVersion < 3) {
        request.result.createObjectStore('texts', { keyPath: ['space', 'shelf', 'first', 'last'] })
      }
    } catch (error) {
      problem = error
      transaction.abort()
    }
  }
  try {
    return await settled(request)
  } catch (error) {
    // The request itself tells only that it was cut off.
    throw problem ?? error
  }
}

function makeStores(database: IDBDatabase, facts: readonly FactRow[]): void {
  const first = database.createObjectStore('facts', { keyPath: 'name' })
  database.createObjectStore('certificates', { keyPath: 'name' })
  database.createObjectStore('keys', { autoIncrement: true })
  const messages = database.createObjectStore('messages', { keyPath: ['space', 'key'] })
  messages.createIndex('places', ['space', 'shelf', 'place'])
  for (const fact of facts) first.put(alone(fact))
}

/** Browsers close databases of pages in the background. Whoever needs this one next has it opened again. */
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

  /** @param work begins a transaction at once, which may not wait for anything else */
  async use<Result>(work: (connection: IDBDatabase) => Promise<Result>): Promise<Result> {
    await this.#connecting
    const used = this.#connection
    try {
      return await work(used)
    } catch (error) {
      if (this.#isClosed || !isLost(error)) throw error
    }
    // Others may have noticed it, too.
    if (used === this.#connection) {
      this.#connecting ??= this.#connect().finally(() => {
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

  async #connect(): Promise<void> {
    // It may be open still, as when the browser has only ended a transaction. Then nobody could remove the database.
    this.#connection.close()
    // What the browser has removed is not made anew: its keys would be others.
    this.#connection = await connected(this.#factory, this.name, undefined)
    if (this.#isClosed) this.#connection.close()
  }
}

/** Also of a transaction that was under way, which has changed nothing then. WebKit has a word of its own for it. */
function isLost(error: unknown): boolean {
  const names = ['InvalidStateError', 'AbortError', 'UnknownError']
  return error instanceof Error && names.includes(error.name)
}

export type WritableStore = Pick<IDBObjectStore, 'add' | 'delete' | 'get' | 'index' | 'put'>

/**
 * Resolves when all that `change` asked for is on the disk; when it rejects, nothing was changed.
 * @param names `change` gets the first store; the others are in the same transaction
 */
export async function write(
  database: PageDatabase,
  names: Store | [Store, ...Store[]],
  change: (store: WritableStore, transaction: IDBTransaction) => void,
): Promise<void> {
  const store = typeof names === 'string' ? names : names[0]
  let hasAdded = false
  const added = () => {
    hasAdded = true
  }
  const writing = database.use<void>((connection) => {
    const transaction = connection.transaction(names, 'readwrite', { durability: 'strict' })
    return new Promise((resolve, reject) => {
      completed(transaction).then(resolve, reject)
      try {
        change(savingAlone(transaction.objectStore(store), added), transaction)
      } catch (error) {
        transaction.abort()
        reject(error)
      }
    })
  })
  await writing.then(
    // What only deletes something finds no room.
    () => hasAdded && noteSaving(),
    (error: unknown) => {
      noteSaving(error)
      throw error
    },
  )
}

function savingAlone(store: IDBObjectStore, added: () => void): WritableStore {
  return {
    add(row) {
      added()
      return store.add(alone(row))
    },
    put(row) {
      added()
      return store.put(alone(row))
    },
    delete: (key) => store.delete(key),
    get: (key) => store.get(key),
    index: (name) => store.index(name),
  }
}

/**
 * A row whose bytes are no part of a larger memory. Browsers save that as a whole, and the encoder of messages shares its own
 * between them: a text would lie in the open beside a certificate.
 */
function alone<Value>(value: Value): Value
function alone(value: unknown): unknown {
  if (value instanceof Uint8Array) {
    return value.byteLength === value.buffer.byteLength ? value : new Uint8Array(value)
  }
  if (Array.isArray(value)) return value.map(alone)
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, alone(part)]))
}

export function completed(transaction: IDBTransaction): Promise<void> {
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve()
    transaction.onabort = () => reject(transaction.error ?? cutOff())
  })
}

/** Where a browser gives no reason. */
function cutOff(): DOMException {
  return new DOMException('The browser has ended the transaction.', 'AbortError')
}

export function read<Row>(
  database: PageDatabase,
  store: Store,
  ask: (store: IDBObjectStore) => IDBRequest<Row>,
): Promise<Row> {
  return database.use((connection) =>
    settled(ask(connection.transaction(store).objectStore(store))),
  )
}

function settled<Result>(request: IDBRequest<Result>): Promise<Result> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result)
    request.onerror = () => reject(request.error)
  })
}
