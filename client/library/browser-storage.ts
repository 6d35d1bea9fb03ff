/** The entry `rookery/browser/storage`: durable storage for a web client's own settings. It is small enough for a service worker. */
import {
  type KeyValueRow,
  openPageDatabase,
  runReadRequest,
  runWriteTransaction,
} from './page/database.js'

export { isQuotaExceeded, onStorageFullChange } from './page/storage-quota.js'

/** Unencrypted values in an IndexedDB database. The store reconnects if the browser closes the database of a background tab. */
export interface KeyValueStore {
  /** Returns the value of a key, or undefined if there is none. */
  get(key: string): Promise<unknown>
  /** Returns all entries, or those whose key starts with a prefix. */
  entries(prefix?: string): Promise<Map<string, unknown>>
  /** Saves and deletes entries in one transaction, and resolves when it is on the disk. */
  update(saved: Readonly<Record<string, unknown>>, deleted?: readonly string[]): Promise<void>
  close(): void
}

/**
 * Opens the IndexedDB database of this name as a store.
 * @param initial is the content of a database that does not exist yet, which is created with all of it or not at all
 */
export async function openKeyValueStore(
  database: string,
  initial: ReadonlyMap<string, unknown> = new Map(),
): Promise<KeyValueStore> {
  const initialRows = [...initial].map(([name, content]) => ({ name, content }))
  const opened = await openPageDatabase(indexedDB, database, initialRows)
  return {
    async get(key) {
      return (
        await runReadRequest<KeyValueRow | undefined>(opened, 'facts', (store) => store.get(key))
      )?.content
    },
    async entries(prefix) {
      const range = prefix === undefined ? undefined : IDBKeyRange.bound(prefix, `${prefix}\uffff`)
      const rows = await runReadRequest<KeyValueRow[]>(opened, 'facts', (store) =>
        store.getAll(range),
      )
      return new Map(rows.map(({ name, content }) => [name, content]))
    },
    update: (saved, deleted = []) =>
      runWriteTransaction(opened, 'facts', (store) => {
        for (const [name, content] of Object.entries(saved)) store.put({ name, content })
        for (const name of deleted) store.delete(name)
      }),
    close: () => opened.close(),
  }
}
