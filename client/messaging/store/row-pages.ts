/** Reads a whole partition of a table, page by page. */
import type { MessageStore, Table, Tables } from './message-store.js'
import type { Row } from './rows/row.js'

const pageRowsMax = 200

/**
 * Yields the rows of a partition by descending position, and reads them on demand. It skips none where several share a
 * position.
 * @param pageRows The number of rows that are read at a time.
 * @param start Only rows with a lower position are yielded.
 */
export function iteratePartitionDescending<T extends Table>(
  store: Pick<MessageStore, 'page'>,
  table: T,
  partition: string,
  pageRows = pageRowsMax,
  start = Number.MAX_SAFE_INTEGER,
): AsyncGenerator<Tables[T], void, undefined> {
  return iterateDescending(
    (before, limit) => store.page(table, partition, before, limit),
    pageRows,
    start,
  )
}

/** Like `iteratePartitionDescending`, for any source of pages. */
export async function* iterateDescending<One extends Row>(
  readPage: (before: number, limit: number) => Promise<readonly One[]>,
  pageRows = pageRowsMax,
  start = Number.MAX_SAFE_INTEGER,
): AsyncGenerator<One, void, undefined> {
  let before = start
  /** The keys of the rows already yielded at the position where the last page ended. */
  let yieldedKeys = new Set<string>()
  let limit = pageRows
  for (;;) {
    const page = await readPage(before, limit)
    const added = page.filter(({ key }) => !yieldedKeys.has(key))
    yield* added
    if (page.length < limit) return
    // More rows share one position than fit into a page, so the page must grow.
    if (added.length === 0) limit *= 2
    const position = page.at(-1)?.place ?? 0
    yieldedKeys = new Set(page.filter((row) => row.place === position).map(({ key }) => key))
    before = position + 1
  }
}
