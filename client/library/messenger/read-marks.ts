/** Tracks which incoming messages are unread. The table `news` has one row for each unread message. */

import { messageFromRow } from '../../messaging/conversations/history.js'
import { unreadPositionAfter } from '../../messaging/conversations/unread-messages.js'
import type { Message } from '../../messaging/events.js'
import type { MessageStore } from '../../messaging/store/message-store.js'
import { iteratePartitionDescending } from '../../messaging/store/row-pages.js'
import type { UnreadRow } from '../../messaging/store/rows/history-rows.js'

const pageRowsMax = 200

export interface ReadMarks {
  /**
   * Returns the unread incoming messages of a conversation, oldest first.
   * @param limit The maximum number to return.
   * @param after Only messages after this position are returned.
   */
  listUnread(conversation: string, limit?: number, after?: number): Promise<readonly Message[]>
  /** Returns the number of unread messages in a conversation. */
  count(conversation: string): Promise<number>
  /** Marks messages as read. */
  add(messages: readonly Pick<Message, 'key' | 'direction'>[]): Promise<void>
}

/**
 * Creates the read marks of a message store. The cost of each call grows with the number of unread messages, not with
 * the length of the history.
 * @param onRead Called with the keys of messages before they are marked as read.
 */
export function createReadMarks(
  memory: MessageStore,
  onRead: (keys: readonly string[]) => Promise<void> = async () => {},
): ReadMarks {
  async function unreadRowsOf(
    conversation: string,
    limit: number,
    after?: number,
  ): Promise<readonly UnreadRow[]> {
    const found: UnreadRow[] = []
    const start = after === undefined ? undefined : unreadPositionAfter(after)
    const pageRows = Math.min(limit, pageRowsMax)
    for await (const row of iteratePartitionDescending(
      memory,
      'news',
      conversation,
      pageRows,
      start,
    )) {
      found.push(row)
      if (found.length >= limit) break
    }
    return found
  }

  return {
    async listUnread(conversation, limit = Number.POSITIVE_INFINITY, after) {
      const rows = await unreadRowsOf(conversation, limit, after)
      const found = await Promise.all(rows.map(({ key }) => memory.get('history', key)))
      return found.flatMap((row) => (row === undefined ? [] : [messageFromRow(row)]))
    },
    count: async (conversation) =>
      (await unreadRowsOf(conversation, Number.POSITIVE_INFINITY)).length,
    async add(messages) {
      const incoming = messages.filter(({ direction }) => direction === 'in')
      if (incoming.length === 0) return
      await onRead(incoming.map(({ key }) => key))
      await memory.commit(incoming.map(({ key }) => ({ table: 'news', remove: key })))
    },
  }
}
