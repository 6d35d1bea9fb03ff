/** Whole shelves of a memory, read page by page. */
import type { MessageMemory, Table, Tables } from './message-store.js'

const pageRowsMax = 200

/**
 * The rows of a shelf by falling place, as they are asked for. None is left out where several share a place.
 * @param pageRows how many are read at a time @param start only those with a lower place
 */
export async function* rowsOf<T extends Table>(
  memory: Pick<MessageMemory, 'page'>,
  table: T,
  shelf: string,
  pageRows = pageRowsMax,
  start = Number.MAX_SAFE_INTEGER,
): AsyncGenerator<Tables[T], void, undefined> {
  let before = start
  /** Of the place at which the last page ended. */
  let known = new Set<string>()
  let limit = pageRows
  for (;;) {
    const page = await memory.page(table, shelf, before, limit)
    const added = page.filter(({ key }) => !known.has(key))
    yield* added
    if (page.length < limit) return
    // More rows than that share a place.
    if (added.length === 0) limit *= 2
    const place = page.at(-1)?.place ?? 0
    known = new Set(page.filter((row) => row.place === place).map(({ key }) => key))
    before = place + 1
  }
}
