/**
 * Merges the messages of all conversations, newest first. A new device that receives them in this order becomes usable
 * early.
 */

import type { MessageStore } from '../../messaging/store/message-store.js'
import { iteratePartitionDescending } from '../../messaging/store/row-pages.js'
import type { HistoryRow } from '../../messaging/store/rows/history-rows.js'
import { historyRowsInMemoryMax } from '../limits.js'

const pageRowsMax = 200

interface ConversationCursor {
  readonly row: HistoryRow
  readonly rest: AsyncGenerator<HistoryRow, void, undefined>
}

const positionOf = ({ row }: ConversationCursor) => row.place ?? 0

/**
 * Yields the messages of the conversations, newest first.
 * @param before Only messages at lower positions are yielded.
 */
export async function* iterateMessagesNewestFirst(
  memory: Pick<MessageStore, 'page'>,
  conversations: readonly string[],
  before: number,
): AsyncGenerator<HistoryRow, void, undefined> {
  const pageRows = Math.min(
    pageRowsMax,
    Math.ceil(historyRowsInMemoryMax / (conversations.length + 1)),
  )
  /** The next message of each conversation, sorted so that the newest is last. */
  const heads: ConversationCursor[] = []
  const add = async (rest: ConversationCursor['rest']) => {
    const { value: row } = await rest.next()
    if (row === undefined) return
    const head = { row, rest }
    let [from, to] = [0, heads.length]
    while (from < to) {
      const middle = (from + to) >> 1
      const one = heads[middle]
      if (one !== undefined && positionOf(one) < positionOf(head)) from = middle + 1
      else to = middle
    }
    heads.splice(from, 0, head)
  }
  for (const key of conversations)
    await add(iteratePartitionDescending(memory, 'history', key, pageRows, before))
  for (let head = heads.pop(); head !== undefined; head = heads.pop()) {
    yield head.row
    await add(head.rest)
  }
}
