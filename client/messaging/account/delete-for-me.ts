/** Deletes single messages on all devices of the user. The other members keep them. */

import { equalBytes } from '../../../proto/basics/bytes.js'
import {
  type DeletedMessage,
  type LocalDeletionContent,
  locallyDeletedMax,
} from '../content/own-device-content.js'
import {
  deletedMessageOf,
  isRememberedAsDeleted,
  rememberDeletedForMe,
  sameEventMs,
} from '../conversations/deleted-for-me.js'
import { positionsPerMs } from '../conversations/message-positions.js'
import { removeMessages } from '../conversations/message-removal.js'
import { findMessageKey } from '../legacy/message-keys.js'
import { keyAndSuccessorsOf } from '../legacy/successor-chain.js'
import { historyPageMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { sendToOwnDevices } from '../send/sync-own-devices.js'
import type { HistoryRow } from '../store/rows/history-rows.js'
import type { Transaction } from '../store/transactions.js'

/**
 * How far apart two devices may date one system message. A device dates many of them when it learns of the event, which
 * can be as late as nodes keep envelopes.
 */
const lateNoteMs = 14 * 86_400_000

/**
 * Deletes messages and system messages, and tells our other devices. A message that has not left yet is not sent. A key
 * that names no stored message is ignored, since the message may just have expired.
 */
export function deleteForMe(deps: MessengerDeps, keys: readonly string[]): Promise<void> {
  return deps.transactions.step(async (transaction) => {
    const byConversation = new Map<string, HistoryRow[]>()
    for (const key of new Set(keys)) {
      const row = await transaction.get('history', key)
      if (row === undefined || row.amends !== undefined) continue
      const chat =
        row.kind === 'text' ? keyAndSuccessorsOf(transaction, row.conversation) : [row.conversation]
      for (const conversation of chat) {
        const rows = byConversation.get(conversation) ?? []
        rows.push(row)
        byConversation.set(conversation, rows)
      }
    }
    for (const [conversation, rows] of byConversation) {
      await removeMessages(
        deps,
        transaction,
        rows.filter((row) => row.conversation === conversation),
      )
      const all = rows.map(deletedMessageOf)
      for (const one of all) rememberDeletedForMe(transaction, conversation, one)
      for (let from = 0; from < all.length; from += locallyDeletedMax) {
        const messages = all.slice(from, from + locallyDeletedMax)
        const content = { kind: 'local-deletion', conversation, messages } as const
        await sendToOwnDevices(deps, transaction, content)
      }
    }
  })
}

/** Deletes the messages that the user has deleted on another device, including those that have yet to arrive here. */
export async function handleLocalDeletion(
  deps: MessengerDeps,
  transaction: Transaction,
  { conversation, messages }: LocalDeletionContent,
): Promise<void> {
  const rows = await findDeletedNotes(transaction, conversation, messages)
  for (const message of messages) {
    rememberDeletedForMe(transaction, conversation, message)
    if (message.noteAtMs !== 0) continue
    const key = await findMessageKey(transaction, conversation, message.writer, message.id)
    const row = await transaction.get('history', key)
    if (row !== undefined && row.amends === undefined) rows.set(row.key, row)
  }
  for (const row of rows.values())
    rememberDeletedForMe(transaction, row.conversation, deletedMessageOf(row))
  await removeMessages(deps, transaction, [...rows.values()])
}

/** Returns, by key, the system messages that record the same events as those that another device has deleted. */
async function findDeletedNotes(
  transaction: Transaction,
  conversation: string,
  messages: readonly DeletedMessage[],
): Promise<Map<string, HistoryRow>> {
  const found = new Map<string, HistoryRow>()
  const wanted = messages.filter(({ noteAtMs }) => noteAtMs !== 0)
  if (wanted.length === 0) return found
  const times = wanted.map(({ noteAtMs }) => noteAtMs)
  const [fromMs, untilMs] = [Math.min(...times) - lateNoteMs, Math.max(...times) + lateNoteMs]
  const notes = (await notesBetween(transaction, conversation, fromMs, untilMs)).map((row) => ({
    row,
    event: deletedMessageOf(row),
  }))
  for (const message of wanted) {
    const distanceOf = ({ sentAtMs }: HistoryRow) => Math.abs(sentAtMs - message.noteAtMs)
    const [nearest] = notes
      .filter(({ event }) => event.writer === message.writer && equalBytes(event.id, message.id))
      .flatMap(({ row }) => (found.has(row.key) ? [] : [row]))
      .sort((a, b) => distanceOf(a) - distanceOf(b))
    if (nearest === undefined) continue
    // A distant one is another event if this device has deleted the right one already. A warning may well be a new one.
    const mayBeLate =
      nearest.note !== 'messages-lost' &&
      nearest.note !== 'key-changed' &&
      !(await isRememberedAsDeleted(transaction, conversation, message))
    if (distanceOf(nearest) < (mayBeLate ? lateNoteMs : sameEventMs))
      found.set(nearest.key, nearest)
  }
  return found
}

async function notesBetween(
  transaction: Transaction,
  conversation: string,
  fromMs: number,
  untilMs: number,
): Promise<HistoryRow[]> {
  const notes: HistoryRow[] = []
  let before = Math.min(untilMs * positionsPerMs, Number.MAX_SAFE_INTEGER)
  while (before > Math.max(0, fromMs) * positionsPerMs) {
    const page = await transaction.readHistoryPage(conversation, before, historyPageMax)
    notes.push(...page.filter(({ kind }) => kind === 'note'))
    before = page.at(-1)?.place ?? 0
  }
  return notes
}
