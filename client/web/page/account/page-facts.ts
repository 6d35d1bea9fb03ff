/**
 * The page store: a key-value store in IndexedDB for data outside the home databases, such as their secrets and the
 * settings. A write is durable when it resolves. Its object store is named `facts`.
 */

import { type KeyValueStore, openKeyValueStore } from '../../../library/browser-storage.js'

/** The name of the first database. Its successors have a number appended, and the highest number is the current one. */
const firstName = 'rookery-page'
/** An IndexedDB version so high that no version of the page can open a database that has it. */
const shutVersion = 1_000

/** Runs `work` under the lock that all tabs share. Moving the values to a new database takes the lock exclusively. */
async function together<Result>(
  mode: 'shared' | 'exclusive',
  work: () => Promise<Result>,
): Promise<Result> {
  // Without Web Locks no home can be opened either, so there is nothing to protect.
  if (navigator.locks === undefined) return work()
  return navigator.locks.request(firstName, { mode }, work)
}

const nameOf = (number: number) => (number === 1 ? firstName : `${firstName}-${number}`)

/** Returns the numbers of the existing databases in ascending order. The last one is current. */
async function databaseNumbers(): Promise<readonly number[]> {
  const all = await indexedDB.databases()
  const numbers = all.flatMap(({ name = '', version }) => {
    if (name === firstName) return version === shutVersion ? [] : [1]
    return name.startsWith(`${firstName}-`) ? [Number(name.slice(firstName.length + 1))] : []
  })
  return numbers.sort((a, b) => a - b)
}

async function lastNumber(): Promise<number> {
  return (await databaseNumbers()).at(-1) ?? ((await isFirstShut()) ? 2 : 1)
}

async function isFirstShut(): Promise<boolean> {
  const all = await indexedDB.databases()
  return all.some(({ name, version }) => name === firstName && version === shutVersion)
}

/** Runs `work` on the current database and closes it at once, so that it never blocks another tab from deleting it. */
async function use<Result>(work: (store: KeyValueStore) => Promise<Result>): Promise<Result> {
  const store = await openKeyValueStore(nameOf(await lastNumber()))
  try {
    return await work(store)
  } finally {
    store.close()
  }
}

export async function loadFact<Content>(name: string): Promise<Content | undefined> {
  return (await together('shared', () => use((store) => store.get(name)))) as Content | undefined
}

/** Returns all rows whose name starts with `prefix`. */
export async function factsNamed(
  begin: string,
): Promise<readonly { readonly name: string; readonly content: unknown }[]> {
  const facts = await together('shared', () => use((store) => store.entries(begin)))
  return [...facts].map(([name, content]) => ({ name, content }))
}

export function saveFact(name: string, content: unknown): Promise<void> {
  return changeFacts({ [name]: content }, [])
}

export function forgetFact(name: string): Promise<void> {
  return changeFacts({}, [name])
}

/**
 * Writes and deletes several values in one transaction.
 * @param saved The values to write, by name.
 */
export function changeFacts(
  saved: Readonly<Record<string, unknown>>,
  forgotten: readonly string[],
): Promise<void> {
  return together('shared', () => use((store) => store.update(saved, forgotten)))
}

/**
 * Applies `change` atomically and writes the result to a new database, because browsers keep overwritten data on disk
 * as long as its database exists. `removeOldPageStores` deletes the old database.
 */
export async function moveFacts(change: (facts: Map<string, unknown>) => void): Promise<void> {
  await together('exclusive', async () => {
    const facts = await use((store) => store.entries())
    change(facts)
    const moved = await openKeyValueStore(nameOf((await lastNumber()) + 1), facts)
    moved.close()
  })
}

/**
 * The key of a marker that is set when old databases are deleted. It makes the next visit repeat the cleanup once, when
 * the browser has finished its own deferred work.
 */
const areMoved = 'moved'

/** Deletes the databases that `moveToNewPageStore` has replaced. Does nothing if no cleanup is due. */
export async function removeFormerFacts(): Promise<void> {
  await together('exclusive', async () => {
    const former = (await databaseNumbers()).slice(0, -1)
    const isAgain = former.length === 0
    if (isAgain && (await use((store) => store.get(areMoved))) === undefined) return
    // Once this write is on disk, so is everything that was written before it.
    await use((store) =>
      isAgain ? store.update({}, [areMoved]) : store.update({ [areMoved]: true }),
    )
    for (const number of former) {
      // A tab still has the database open. The deletion completes when that tab closes.
      if (!(await isRemoved(nameOf(number)))) return
    }
    if (!(await isFirstShut())) await shutFirst()
    await rinse()
  })
}

/**
 * Makes Chromium erase deleted data from disk. It only marks such data, and erases it when it next compacts its files,
 * which deleting a database triggers. In experiments, two deletions were enough for all data that was searched for
 * afterwards.
 */
async function rinse(): Promise<void> {
  for (let times = 0; times < rinsesCount; times++) {
    const database = await openKeyValueStore(rinsedName, new Map([['x', true]]))
    database.close()
    await isRemoved(rinsedName)
  }
}

const rinsedName = 'rookery rinsing'
const rinsesCount = 5

/** Deletes a database. Returns false if a tab with an older version of the page has it open. */
function isRemoved(name: string): Promise<boolean> {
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
function shutFirst(): Promise<void> {
  const request = indexedDB.open(firstName, shutVersion)
  return new Promise((resolve, reject) => {
    request.onerror = () => reject(request.error)
    request.onsuccess = () => {
      request.result.close()
      resolve()
    }
  })
}
