/** The messages of all conversations together, the newest first: a device that gets them in this order is soon of use. */
import type { HistoryRow, MessageMemory } from '../../messaging/store/message-store.js'
import { rowsOf } from '../../messaging/store/row-pages.js'

/** So many are in memory at a time, or one of each conversation. */
const rowsAtOnce = 10_000
const pageRowsMax = 200

interface Head {
  readonly row: HistoryRow
  readonly rest: AsyncGenerator<HistoryRow, void, undefined>
}

const placeOf = ({ row }: Head) => row.place ?? 0

/** @param before only what stands lower */
export async function* newestFirst(
  memory: Pick<MessageMemory, 'page'>,
  conversations: readonly string[],
  before: number,
): AsyncGenerator<HistoryRow, void, undefined> {
  const pageRows = Math.min(pageRowsMax, Math.ceil(rowsAtOnce / (conversations.length + 1)))
  /** The newest one last. */
  const heads: Head[] = []
  const add = async (rest: Head['rest']) => {
    const { value: row } = await rest.next()
    if (row === undefined) return
    const head = { row, rest }
    let [from, to] = [0, heads.length]
    while (from < to) {
      const middle = (from + to) >> 1
      const one = heads[middle]
      if (one !== undefined && placeOf(one) < placeOf(head)) from = middle + 1
      else to = middle
    }
    heads.splice(from, 0, head)
  }
  for (const key of conversations) await add(rowsOf(memory, 'history', key, pageRows, before))
  for (let head = heads.pop(); head !== undefined; head = heads.pop()) {
    yield head.row
    await add(head.rest)
  }
}
