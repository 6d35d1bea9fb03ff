/** Locates the history rows that hold our own message updates: edits, reactions and deletions. */
import { messageKeyOf } from '../runtime/messenger-deps.js'
import type { HistoryRow } from './rows/history-rows.js'

export function updatesPartitionOf(conversation: string): string {
  return `${conversation}/amendments`
}

/** Returns the key of the message that an edit or a reaction belongs to, or undefined for any other row. */
export function updatedMessageKeyOf({ conversation, amends }: HistoryRow): string | undefined {
  if (amends?.what !== 'edit' && amends?.what !== 'reaction') return undefined
  return messageKeyOf(conversation, amends.writer, amends.id)
}
