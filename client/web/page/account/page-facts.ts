/** What the page remembers beside its homes: the secrets that open them, and settings. All are durable when saved. */

import { type KeyValueStore, openKeyValueStore } from '../../../library/browser-storage.js'

/** Of the first database. Later ones have a number behind it: the highest is the one that counts. */
const firstName = 'rookery-page'
/** No version of the page opens a database of such a version. */
const shutVersion = 1_000

/** Tabs share the facts. While these move to another database, nobody else has them. */
async function together<Result>(
  mode: 'shared' | 'exclusive',
  work: () => Promise<Result>,
): Promise<Result> {
  // Where there are no locks there is no home, either.
  if (navigator.locks === undefined) return work()
  return navigator.locks.request(firstName, { mode }, work)
}

const nameOf = (number: number) => (number === 1 ? firstName : `${firstName}-${number}`)

/** Numbers of the databases that are there, rising: the last one counts. */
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

/** It is closed again at once: whoever removes it waits for nobody. */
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

/** All whose name begins so. */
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

/** All or none. @param saved by name */
export function changeFacts(
  saved: Readonly<Record<string, unknown>>,
  forgotten: readonly string[],
): Promise<void> {
  return together('shared', () => use((store) => store.update(saved, forgotten)))
}

/**
 * Changes facts in one step, all or none, and moves them into a new database: browsers keep what was overwritten for as long
 * as its database is there. `removeFormerFacts` removes the former one.
 */
export async function moveFacts(change: (facts: Map<string, unknown>) => void): Promise<void> {
  await together('exclusive', async () => {
    const facts = await use((store) => store.entries())
    change(facts)
    const moved = await openKeyValueStore(nameOf((await lastNumber()) + 1), facts)
    moved.close()
  })
}

/** Until they were removed in an earlier visit: what the browser still had to do then is done. */
const areMoved = 'moved'

/** Does nothing when there are none. */
export async function removeFormerFacts(): Promise<void> {
  await together('exclusive', async () => {
    const former = (await databaseNumbers()).slice(0, -1)
    const isAgain = former.length === 0
    if (isAgain && (await use((store) => store.get(areMoved))) === undefined) return
    // When this is on the disk, so is everything that was written before it.
    await use((store) =>
      isAgain ? store.update({}, [areMoved]) : store.update({ [areMoved]: true }),
    )
    for (const number of former) {
      // It goes when its tab does.
      if (!(await isRemoved(nameOf(number)))) return
    }
    if (!(await isFirstShut())) await shutFirst()
    await rinse()
  })
}

/**
 * Chromium marks what was removed, and erases it when it next merges its files. That it does when a database goes: twice were
 * enough for each that was looked for afterwards.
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

/** @returns false while a tab with an earlier version of the page has it open */
function isRemoved(name: string): Promise<boolean> {
  const request = indexedDB.deleteDatabase(name)
  return new Promise((resolve, reject) => {
    request.onblocked = () => resolve(false)
    request.onsuccess = () => resolve(true)
    request.onerror = () => reject(request.error)
  })
}

/** Earlier versions of the page would take an empty database for a browser that has forgotten everything. */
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
