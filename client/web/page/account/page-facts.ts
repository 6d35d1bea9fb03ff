/**
 * The page store: a key-value store in IndexedDB for data outside the home databases, such as their secrets and the
 * settings. A write is durable when it resolves. Its object store is named `facts`.
 */

import {
  type FactRow,
  openPageDatabase,
  type PageDatabase,
  read,
  write,
} from '../../../library/page/database.js'
import { factIn } from '../../../library/page/home-database.js'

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
async function use<Result>(work: (database: PageDatabase) => Promise<Result>): Promise<Result> {
  const database = await openPageDatabase(indexedDB, nameOf(await lastNumber()))
  try {
    return await work(database)
  } finally {
    database.close()
  }
}

const allFacts = (database: PageDatabase) =>
  read<FactRow[]>(database, 'facts', (store) => store.getAll())

export async function loadFact<Content>(name: string): Promise<Content | undefined> {
  const row = await together('shared', () =>
    use((database) => read<FactRow | undefined>(database, 'facts', (store) => store.get(name))),
  )
  return row?.content as Content | undefined
}

/** Returns all rows whose name starts with `prefix`. */
export async function factsNamed(begin: string): Promise<readonly FactRow[]> {
  const range = IDBKeyRange.bound(begin, `${begin}\uffff`)
  return together('shared', () =>
    use((database) => read<FactRow[]>(database, 'facts', (store) => store.getAll(range))),
  )
}

export async function saveFact(name: string, content: unknown): Promise<void> {
  await together('shared', () =>
    use((database) => write(database, 'facts', (store) => store.put({ name, content }))),
  )
}

export async function forgetFact(name: string): Promise<void> {
  await together('shared', () =>
    use((database) => write(database, 'facts', (store) => store.delete(name))),
  )
}

/**
 * Writes and deletes several values in one transaction.
 * @param saved The values to write, by name.
 */
export async function changeFacts(
  saved: Readonly<Record<string, unknown>>,
  forgotten: readonly string[],
): Promise<void> {
  await together('shared', () =>
    use((database) =>
      write(database, 'facts', (store) => {
        for (const [name, content] of Object.entries(saved)) store.put({ name, content })
        for (const name of forgotten) store.delete(name)
      }),
    ),
  )
}

/**
 * Applies `change` atomically and writes the result to a new database, because browsers keep overwritten data on disk
 * as long as its database exists. `removeOldPageStores` deletes the old database.
 */
export async function moveFacts(change: (facts: Map<string, unknown>) => void): Promise<void> {
  await together('exclusive', async () => {
    const facts = new Map((await use(allFacts)).map(({ name, content }) => [name, content]))
    change(facts)
    const rows = [...facts].map(([name, content]) => ({ name, content }))
    const moved = await openPageDatabase(indexedDB, nameOf((await lastNumber()) + 1), rows)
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
    if (isAgain && (await use((database) => factIn(database, areMoved))) === undefined) return
    // Once this write is on disk, so is everything that was written before it.
    await use((database) =>
      write(database, 'facts', (store) => {
        if (isAgain) store.delete(areMoved)
        else store.put({ name: areMoved, content: true })
      }),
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
    const database = await openPageDatabase(indexedDB, rinsedName, [{ name: 'x', content: true }])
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
