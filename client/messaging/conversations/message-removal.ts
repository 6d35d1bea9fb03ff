/** Removes messages together with every row that belongs to them. All kinds of deletion and expiry go through this file. */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { historyPageMax, messageVersionsMax } from '../runtime/limits.js'
import { type MessengerDeps, messageKeyOf } from '../runtime/messenger-deps.js'
import type { Delivery, HistoryRow } from '../store/rows/history-rows.js'
import type { Transaction } from '../store/transactions.js'
import { updatedMessageKeyOf, updatesPartitionOf } from '../store/update-rows.js'
import { findOwnJournalRows } from '../streams/journal.js'
import { clearJournal, dismissGapNote } from '../streams/streams.js'
import { hasReceipt } from './delivery-states.js'
import { positionsPerMs } from './message-positions.js'

const allPositions = Number.MAX_SAFE_INTEGER

/** Removes the rows that have this key. Envelopes that are encrypted already are still sent. */
export function removeRowsWithMessageKey(transaction: Transaction, key: string): void {
  for (const table of ['history', 'unread', 'expiries', 'drafts'] as const) {
    transaction.remove(table, key)
  }
}

/**
 * Removes the files of some messages of one conversation, and our edits of and reactions to them. Our request to delete a message
 * stays, because it has no content and may still have to be sent.
 * @returns the keys of the removed edits and reactions
 */
export async function removeFilesAndOwnUpdates(
  { name }: MessengerDeps,
  transaction: Transaction,
  messages: readonly HistoryRow[],
): Promise<string[]> {
  const keys = new Set<string>()
  for (const { key, conversation, sender, file, versions = [] } of messages) {
    if (file !== undefined) removeFile(transaction, key)
    if (sender !== name) continue
    for (const { id } of versions) keys.add(messageKeyOf(conversation, sender, id))
    keys.delete(key)
  }
  // A message lists only its latest edits, and does not name the rows of our reactions.
  const searched = messages.filter(({ sender, versions = [], reactions = {} }) => {
    return (
      Object.hasOwn(reactions, name) || (sender === name && versions.length >= messageVersionsMax)
    )
  })
  const targets = new Set(searched.map(({ key }) => key))
  for (const row of searched[0]
    ? await readUpdateRows(transaction, searched[0].conversation)
    : []) {
    if (targets.has(updatedMessageKeyOf(row) ?? '')) keys.add(row.key)
  }
  for (const key of keys) removeRowsWithMessageKey(transaction, key)
  return [...keys]
}

/** Erases a message that was deleted for everyone, and stops sending it. The caller then stores its tombstone. */
export async function eraseDeletedMessage(
  deps: MessengerDeps,
  transaction: Transaction,
  row: HistoryRow,
): Promise<void> {
  const keys = new Set([row.key, ...(await removeFilesAndOwnUpdates(deps, transaction, [row]))])
  transaction.remove('unread', row.key)
  dropDraftsAndOutboxRows(transaction, (key) => keys.has(key))
}

/** Removes some messages of one conversation without leaving tombstones, and stops sending them. */
export async function removeMessages(
  deps: MessengerDeps,
  transaction: Transaction,
  rows: readonly HistoryRow[],
): Promise<void> {
  const keys = new Set(await removeFilesAndOwnUpdates(deps, transaction, rows))
  for (const row of rows) {
    keys.add(row.key)
    removeRowsWithMessageKey(transaction, row.key)
    dismissGapNote(transaction, row.conversation, (note) => note === row.key)
    emitRemoved(transaction, row)
  }
  dropDraftsAndOutboxRows(transaction, (key) => keys.has(key))
}

export interface ClearHistoryOptions {
  /** The messages and notes to remove, as far as the caller has read them. */
  readonly gone: readonly HistoryRow[]
  /** The rows to keep, because they are newer than a deletion on another device. */
  readonly staying: readonly HistoryRow[]
  /** All rows before this position are removed without being read. */
  readonly below: number
  /** If any rows are kept, our deletion requests and lifetime changes after this time are kept too. */
  readonly untilMs: number
}

/** Removes the history of a conversation except for `staying`, and stops sending it. Our deletions for everybody are still delivered. */
export async function clearHistory(
  transaction: Transaction,
  conversation: string,
  { gone, staying, below, untilMs }: ClearHistoryOptions,
): Promise<void> {
  const kept = new Set(staying.map(({ key }) => key))
  const isGone = (key: string) => key.startsWith(`${conversation}/`) && !kept.has(key)
  for (const { key } of await transaction.readFileRows()) {
    // A file without a message is about to be sent.
    if (isGone(key) && (await transaction.get('history', key))) removeFile(transaction, key)
  }
  for (const { key } of gone) removeRowsWithMessageKey(transaction, key)
  transaction.removeBelowPosition('history', conversation, below)
  const updates = await readUpdateRows(transaction, conversation)
  const deletions = updates.filter(isPendingDeletion)
  // A user who deletes a group leaves it, and answers no request there. So only the envelopes of those deletions stay.
  const supplied = conversation.startsWith('@') ? deletions : []
  for (const { key } of supplied) kept.add(key)
  for (const row of updates) {
    const target = updatedMessageKeyOf(row)
    const isLater = staying.length > 0 && (row.place ?? 0) >= Math.floor(untilMs) * positionsPerMs
    if (target === undefined ? isLater : kept.has(target)) kept.add(row.key)
    if (!kept.has(row.key)) transaction.remove('history', row.key)
  }
  if (staying.length === 0)
    clearJournal(transaction, conversation, await findOwnJournalRows(transaction, supplied))
  for (const table of ['unread', 'expiries'] as const) {
    const rows = await Promise.all([...kept].map((key) => transaction.get(table, key)))
    transaction.removeBelowPosition(table, conversation, allPositions)
    for (const row of rows) if (row !== undefined) transaction.put(table, row)
  }
  dismissGapNote(transaction, conversation, isGone)
  for (const { key } of deletions) kept.add(key)
  dropDraftsAndOutboxRows(transaction, isGone)
}

/** Whether a row is a deletion for everybody that a recipient lacks and can still get. */
function isPendingDeletion({ amends, deliveries = {} }: HistoryRow): boolean {
  const isLacking = (one: Delivery): boolean => !hasReceipt(one) && one.state !== 'failed'
  return amends?.what === 'deletion' && Object.values(deliveries).some(isLacking)
}

export function emitRemoved(transaction: Transaction, { key, id, conversation }: HistoryRow): void {
  transaction.emitAfterCommit({ kind: 'message-removed', conversation, key, id: bytesToHex(id) })
}

function removeFile(transaction: Transaction, message: string): void {
  transaction.remove('files', message)
  transaction.removeBelowPosition('chunks', message, allPositions)
}

function dropDraftsAndOutboxRows(
  transaction: Transaction,
  isGone: (message: string) => boolean,
): void {
  for (const { key } of transaction.list('drafts')) {
    if (isGone(key)) transaction.remove('drafts', key)
  }
  for (const { key, text = '' } of transaction.list('outbox')) {
    if (isGone(text)) transaction.remove('outbox', key)
  }
}

async function readUpdateRows(
  transaction: Transaction,
  conversation: string,
): Promise<HistoryRow[]> {
  const rows: HistoryRow[] = []
  for (;;) {
    const before = rows.at(-1)?.place ?? allPositions
    // A page is short if this transaction has removed some of its rows, so only an empty one ends the search.
    const page = await transaction.readHistoryPage(
      updatesPartitionOf(conversation),
      before,
      historyPageMax,
    )
    if (page.length === 0) return rows
    rows.push(...page)
  }
}
