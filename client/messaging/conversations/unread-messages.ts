/**
 * Which messages of others were not shown yet. Each has a row of its own, durable together with the message: what is
 * new is found without reading what is not.
 */
import type { Change, HistoryRow, MessageMemory, NewsRow } from '../store/message-store.js'

/** The oldest has the highest place, since shelves are read from there. */
const placesMax = Number.MAX_SAFE_INTEGER - 1

export function newsRowOf({ key, conversation, place = 0 }: HistoryRow): NewsRow {
  return { key, shelf: conversation, place: placesMax - place }
}

/** Where the shelf goes on after a message. @param place in its history */
export function newsPlaceAfter(place: number): number {
  return placesMax - place
}

const completeKey = 'complete'

/** Says that every message that is not in the table was shown. Homes of earlier versions have no such row. */
export const completeNews: Change = { table: 'news', put: { key: completeKey } }

export async function areNewsComplete(memory: Pick<MessageMemory, 'get'>): Promise<boolean> {
  return (await memory.get('news', completeKey)) !== undefined
}
