/**
 * The page store: a key-value store in IndexedDB for data outside the home databases, such as their secrets and the
 * settings. A write is durable when it resolves. Its object store is named `facts`.
 */

import { type KeyValueStore, openKeyValueStore } from '../../../library/browser-storage.js'

/** The name of the first database. Its successors have a number appended, and the highest number is the current one. */
const firstDatabaseName = 'rookery-page'
/** An IndexedDB version so high that no version of the page can open a database that has it. */
const blockedVersion = 1_000

/** Runs `work` under the lock that all tabs share. Moving the values to a new database takes the lock exclusively. */
async function withStoreLock<Result>(
  mode: 'shared' | 'exclusive',
  work: () => Promise<Result>,
): Promise<Result> {
  // Without Web Locks no home can be opened either, so there is nothing to protect.
  if (navigator.locks === undefined) return work()
  return navigator.locks.request(firstDatabaseName, { mode }, work)
}

const databaseNameOf = (number: number) =>
  number === 1 ? firstDatabaseName : `${firstDatabaseName}-${number}`

/** Returns the numbers of the existing databases in ascending order. The last one is current. */
async function listDatabaseNumbers(): Promise<readonly number[]> {
  const all = await indexedDB.databases()
  const numbers = all.flatMap(({ name = '', version }) => {
    if (name === firstDatabaseName) return version === blockedVersion ? [] : [1]
    return name.startsWith(`${firstDatabaseName}-`)
      ? [Number(name.slice(firstDatabaseName.length + 1))]
      : []
  })
  return numbers.sort((a, b) => a - b)
}

async function currentDatabaseNumber(): Promise<number> {
  return (await listDatabaseNumbers()).at(-1) ?? ((await isFirstDatabaseBlocked()) ? 2 : 1)
}

async function isFirstDatabaseBlocked(): Promise<boolean> {
  const all = await indexedDB.databases()
  return all.some(({ name, version }) => name === firstDatabaseName && version === blockedVersion)
}

/** Runs `work` on the current database and closes it at once, so that it never blocks another tab from deleting it. */
async function withCurrentDatabase<Result>(
  work: (store: KeyValueStore) => Promise<Result>,
): Promise<Result> {
  const store = await openKeyValueStore(databaseNameOf(await currentDatabaseNumber()))
  try {
    return await work(store)
  } finally {
    store.close()
  }
}

export async function loadPageValue<Content>(name: string): Promise<Content | undefined> {
  return (await withStoreLock('shared', () => withCurrentDatabase((store) => store.get(name)))) as
    | Content
    | undefined
}

/** Returns all rows whose name starts with `prefix`. */
export async function pageValuesWithPrefix(
  prefix: string,
): Promise<readonly { readonly name: string; readonly content: unknown }[]> {
  const values = await withStoreLock('shared', () =>
    withCurrentDatabase((store) => store.entries(prefix)),
  )
  return [...values].map(([name, content]) => ({ name, content }))
}

export function savePageValue(name: string, content: unknown): Promise<void> {
  return updatePageValues({ [name]: content }, [])
}

export function deletePageValue(name: string): Promise<void> {
  return updatePageValues({}, [name])
}

/**
 * Writes and deletes several values in one transaction.
 * @param saved The values to write, by name.
 */
export function updatePageValues(
  saved: Readonly<Record<string, unknown>>,
  deleted: readonly string[],
): Promise<void> {
  return withStoreLock('shared', () => withCurrentDatabase((store) => store.update(saved, deleted)))
}

/**
 * Applies `change` atomically and writes the result to a new database, because browsers keep overwritten data on disk
 * as long as its database exists. `removeOldPageStores` deletes the old database.
 */
export async function moveToNewPageStore(
  change: (values: Map<string, unknown>) => void,
): Promise<void> {
  await withStoreLock('exclusive', async () => {
    const values = await withCurrentDatabase((store) => store.entries())
    change(values)
    const moved = await openKeyValueStore(
      databaseNameOf((await currentDatabaseNumber()) + 1),
      values,
    )
    moved.close()
  })
}

/**
 * The key of a marker that is set when old databases are deleted. It makes the next visit repeat the cleanup once, when
 * the browser has finished its own deferred work.
 */
const movedMarkerKey = 'moved'

/** Deletes the databases that `moveToNewPageStore` has replaced. Does nothing if no cleanup is due. */
export async function removeOldPageStores(): Promise<void> {
  await withStoreLock('exclusive', async () => {
    const former = (await listDatabaseNumbers()).slice(0, -1)
    const isRepeat = former.length === 0
    if (isRepeat && (await withCurrentDatabase((store) => store.get(movedMarkerKey))) === undefined)
      return
    // Once this write is on disk, so is everything that was written before it.
    await withCurrentDatabase((store) =>
      isRepeat ? store.update({}, [movedMarkerKey]) : store.update({ [movedMarkerKey]: true }),
    )
    for (const number of former) {
      // A tab still has the database open. The deletion completes when that tab closes.
      if (!(await tryDeleteDatabase(databaseNameOf(number)))) return
    }
    if (!(await isFirstDatabaseBlocked())) await blockFirstDatabase()
    await eraseDeletedDataFromDisk()
  })
}

/**
 * Makes Chromium erase deleted data from disk. It only marks such data, and erases it when it next compacts its files,
 * which deleting a database triggers. In experiments, two deletions were enough for all data that was searched for
 * afterwards.
 */
async function eraseDeletedDataFromDisk(): Promise<void> {
  for (let times = 0; times < compactionRounds; times++) {
    const database = await openKeyValueStore(scratchDatabaseName, new Map([['x', true]]))
    database.close()
    await tryDeleteDatabase(scratchDatabaseName)
  }
}

const scratchDatabaseName = 'rookery rinsing'
const compactionRounds = 5

/** Deletes a database. Returns false if a tab with an older version of the page has it open. */
function tryDeleteDatabase(name: string): Promise<boolean> {
  const request = indexedDB.deleteDatabase(name)
  return new Promise((resolve, reject) => {
    request.onblocked = () => resolve(false)
    request.onsuccess = () => resolve(true)
    request.onerror = () => reject(request.error)
  })
}

/**
 * Recreates the first database with a version that no page can open. Otherwise an older version of the page would find
 * it empty and conclude that the browser had deleted everything.
 */
function blockFirstDatabase(): Promise<void> {
  const request = indexedDB.open(firstDatabaseName, blockedVersion)
  return new Promise((resolve, reject) => {
    request.onerror = () => reject(request.error)
    request.onsuccess = () => {
      request.result.close()
      resolve()
    }
  })
}
