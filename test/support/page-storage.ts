/**
 * Represents a page's browser storage (IndexedDB and localStorage) as a value. It can be read from one browser and
 * written to another, or to fake-indexeddb. It is saved as gzipped JSON, with bytes encoded as in
 * client/store/bytes-json.ts.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { gunzipSync, gzipSync } from 'node:zlib'
import type { BrowserContext, Page } from 'playwright-core'
import { decodeBytesJson, encodeBytesJson } from '../../client/store/bytes-json.js'

export interface StoredDatabase {
  readonly name: string
  readonly version: number
  readonly stores: readonly {
    readonly name: string
    readonly keyPath: string | string[] | null
    readonly autoIncrement: boolean
    readonly indexes: readonly { readonly name: string; readonly keyPath: string | string[] }[]
    readonly rows: readonly (readonly [key: IDBValidKey, value: unknown])[]
  }[]
}

export interface PageStorage {
  readonly databases: readonly StoredDatabase[]
  readonly localStorage: Readonly<Record<string, string>>
}

/** Reads all IndexedDB databases. It uses nothing else in this file, so that a page can run it. */
export async function readDatabases(): Promise<StoredDatabase[]> {
  const settled = <T>(request: IDBRequest<T>) =>
    new Promise<T>((resolve, reject) => {
      request.onsuccess = () => resolve(request.result)
      request.onerror = () => reject(request.error)
    })
  const databases: StoredDatabase[] = []
  for (const { name = '', version = 1 } of await indexedDB.databases()) {
    const database = await settled(indexedDB.open(name))
    const stores: StoredDatabase['stores'][number][] = []
    for (const storeName of database.objectStoreNames) {
      const store = database.transaction(storeName).objectStore(storeName)
      const { keyPath, autoIncrement } = store
      const indexes = [...store.indexNames].map((one) => {
        return { name: one, keyPath: store.index(one).keyPath }
      })
      const [keys, values] = await Promise.all([
        settled(store.getAllKeys()),
        settled(store.getAll()),
      ])
      const rows = keys.map((key, i) => [key, values[i]] as const)
      stores.push({ name: storeName, keyPath, autoIncrement, indexes, rows })
    }
    database.close()
    databases.push({ name, version, stores })
  }
  return databases
}

/**
 * Creates the given databases, none of which may exist yet. It uses nothing else in this file, so that a page can run
 * it.
 */
export async function writeDatabases(databases: readonly StoredDatabase[]): Promise<void> {
  for (const { name, version, stores } of databases) {
    await new Promise<void>((resolve, reject) => {
      const request = indexedDB.open(name, version)
      request.onerror = () => reject(request.error)
      request.onsuccess = () => {
        request.result.close()
        resolve()
      }
      request.onupgradeneeded = () => {
        for (const { name: storeName, keyPath, autoIncrement, indexes, rows } of stores) {
          const store = request.result.createObjectStore(storeName, { keyPath, autoIncrement })
          for (const index of indexes) store.createIndex(index.name, index.keyPath)
          for (const [key, value] of rows) {
            if (keyPath === null) store.put(value, key)
            else store.put(value)
          }
        }
      }
    })
  }
}

/** A file of the chat site that runs no script, so the storage does not change while it is open. */
const stillFile = 'icon.svg'

/** Opens a tab that has access to the storage of the chat page at `url`, without running that page. */
async function stillPage(context: BrowserContext, url: string): Promise<Page> {
  const page = await context.newPage()
  await page.goto(new URL(stillFile, url).href)
  return page
}

/**
 * Reads the storage of the chat page at `url`.
 * @param context A browser context in which no chat page is open any more.
 */
export async function storageOf(context: BrowserContext, url: string): Promise<PageStorage> {
  const page = await stillPage(context, url)
  const databases = await page.evaluate(readDatabases)
  const entries = await page.evaluate(() => Object.entries(localStorage))
  await page.close()
  return { databases, localStorage: Object.fromEntries(entries) }
}

/**
 * Fills the storage of the chat page at `url`.
 * @param context A browser context that has never opened the chat page.
 */
export async function fillStorage(
  context: BrowserContext,
  url: string,
  { databases, localStorage }: PageStorage,
): Promise<void> {
  const page = await stillPage(context, url)
  // The casts are needed because the exact type is too deep for the compiler.
  await page.evaluate(writeDatabases as (content: unknown) => Promise<void>, databases as unknown)
  await page.evaluate((entries) => {
    for (const [key, value] of entries) globalThis.localStorage.setItem(key, value)
  }, Object.entries(localStorage))
  await page.close()
}

export function writePageStorage(path: string, storage: PageStorage): void {
  writeFileSync(path, gzipSync(encodeBytesJson(storage), { level: 9 }))
}

export function readPageStorage(path: string): PageStorage {
  return decodeBytesJson(gunzipSync(readFileSync(path))) as PageStorage
}
