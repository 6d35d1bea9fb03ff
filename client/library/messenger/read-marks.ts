/** Which messages of a conversation were shown or dealt with, so that each is new once. */

import { messageOf } from '../../messaging/conversations/history.js'
import { newsPlaceAfter } from '../../messaging/conversations/unread-messages.js'
import type { Message } from '../../messaging/events.js'
import type { MessageMemory, NewsRow } from '../../messaging/store/message-store.js'
import { rowsOf } from '../../messaging/store/row-pages.js'

const pageRowsMax = 200

export interface ShownMarks {
  /** Messages of others that were not shown, oldest first. @param limit so many of them at most @param after this place */
  unshown(conversation: string, limit?: number, after?: number): Promise<readonly Message[]>
  /** How many there are. */
  count(conversation: string): Promise<number>
  /** Notes that these were shown. */
  add(messages: readonly Pick<Message, 'key' | 'direction'>[]): Promise<void>
}

/**
 * What it reads grows with what is new, not with what was said.
 * @param onShown is told the keys of messages before they are marked
 */
export function shownMarks(
  memory: MessageMemory,
  onShown: (keys: readonly string[]) => Promise<void> = async () => {},
): ShownMarks {
  async function newsOf(
    conversation: string,
    limit: number,
    after?: number,
  ): Promise<readonly NewsRow[]> {
    const found: NewsRow[] = []
    const start = after === undefined ? undefined : newsPlaceAfter(after)
    const pageRows = Math.min(limit, pageRowsMax)
    for await (const row of rowsOf(memory, 'news', conversation, pageRows, start)) {
      found.push(row)
      if (found.length >= limit) break
    }
    return found
  }

  return {
    async unshown(conversation, limit = Number.POSITIVE_INFINITY, after) {
      const rows = await newsOf(conversation, limit, after)
      const found = await Promise.all(rows.map(({ key }) => memory.get('history', key)))
      return found.flatMap((row) => (row === undefined ? [] : [messageOf(row)]))
    },
    count: async (conversation) => (await newsOf(conversation, Number.POSITIVE_INFINITY)).length,
    async add(messages) {
      const news = messages.filter(({ direction }) => direction === 'in')
      if (news.length === 0) return
      await onShown(news.map(({ key }) => key))
      await memory.commit(news.map(({ key }) => ({ table: 'news', remove: key })))
    },
  }
}
