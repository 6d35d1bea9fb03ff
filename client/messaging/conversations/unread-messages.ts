/**
 * Tracks the received messages that have not been shown yet. Each has a row in the table `unread`, stored in the same
 * transaction as the message, so unread messages are found without scanning the history.
 */

import type { MessageStore, RowChange } from '../store/message-store.js'
import type { HistoryRow, UnreadRow } from '../store/rows/history-rows.js'

/**
 * History positions are subtracted from this one. Partitions are read from the highest position, so the oldest message
 * is read first.
 */
const positionMax = Number.MAX_SAFE_INTEGER - 1

export function unreadRowOf({ key, conversation, place = 0 }: HistoryRow): UnreadRow {
  return { key, shelf: conversation, place: positionMax - place }
}

/**
 * Returns the position from which to read the unread messages that follow a given message.
 * @param place The position of that message in its history.
 */
export function unreadPositionAfter(place: number): number {
  return positionMax - place
}

const completeKey = 'complete'

/**
 * Writes the marker that the table is complete, which means that every message without a row has been shown. Data
 * directories of older clients lack it.
 */
export const unreadIndexCompleteMarker: RowChange = { table: 'news', put: { key: completeKey } }

export async function isUnreadIndexComplete(memory: Pick<MessageStore, 'get'>): Promise<boolean> {
  return (await memory.get('news', completeKey)) !== undefined
}
