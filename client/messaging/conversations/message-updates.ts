/**
 * Stores our own message updates: reactions, edits and deletions. Each is a hidden history row with its own id and
 * delivery states, so it is sent, confirmed and resent like a message. The row's `amends` field names the message that
 * it updates.
 */
import { messageIdBytes } from '../../../proto/limits.js'
import type { AttachedFile } from '../content/attached-file.js'
import type { MessageLifetime } from '../content/message-lifetime.js'
import { type Presentation, presentationOf } from '../content/message-presentation.js'
import { type MessengerDeps, messageKeyOf } from '../runtime/messenger-deps.js'
import type { Delivery, HistoryRow, UpdateTarget } from '../store/rows/history-rows.js'
import type { Transaction } from '../store/transactions.js'
import { updatesPartitionOf } from '../store/update-rows.js'
import { putWithExpiry } from './message-expiry.js'
import { positionFromTimestamps } from './message-positions.js'

export interface MessageUpdate extends Presentation {
  readonly conversation: string
  /** The recipients. */
  readonly names: readonly string[]
  readonly amends: UpdateTarget
  readonly text: string
  readonly replyTo?: Uint8Array | undefined
  readonly file?: AttachedFile | undefined
  readonly atMs: number
  /** The lifetime of the updated message. The update expires together with that message. */
  readonly lifetime?: MessageLifetime | undefined
  readonly endsAtMs?: number | undefined
}

export function putMessageUpdate(
  deps: MessengerDeps,
  transaction: Transaction,
  update: MessageUpdate,
): HistoryRow {
  const { conversation, names, amends, text, replyTo, file, atMs, lifetime, endsAtMs } = update
  const id = deps.random(messageIdBytes)
  const waiting: Delivery = { state: 'waiting' }
  const row: HistoryRow = {
    key: messageKeyOf(conversation, deps.name, id),
    shelf: updatesPartitionOf(conversation),
    place: positionFromTimestamps(atMs, deps.timeMs(), transaction.nextNumber()),
    kind: 'text',
    direction: 'out',
    conversation,
    sender: deps.name,
    id,
    text,
    sentAtMs: atMs,
    arrivedAtMs: deps.timeMs(),
    deliveries: Object.fromEntries(names.map((name) => [name, waiting])),
    amends,
    ...(replyTo && { replyTo }),
    ...(file && { file }),
    ...(lifetime && { lifetime }),
    ...presentationOf(update),
  }
  if (endsAtMs === undefined) transaction.put('history', row)
  else putWithExpiry(transaction, row, endsAtMs)
  return row
}

/**
 * Removes the delivery states of these names from a row, because their clients do not support it and it is not sent to
 * them.
 */
export async function removeDeliveryStates(
  transaction: Transaction,
  key: string,
  names: readonly string[],
): Promise<void> {
  const row = await transaction.get('history', key)
  if (row?.deliveries === undefined) return
  const rest = Object.entries(row.deliveries).filter(([name]) => !names.includes(name))
  transaction.put('history', { ...row, deliveries: Object.fromEntries(rest) })
}
