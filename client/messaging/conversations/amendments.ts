/**
 * Our amendments of texts: reactions, edits, deletions. Each is a row of the history that no page of a conversation shows, with
 * an id and deliveries of its own. So it is sent, confirmed, and said again as texts are.
 */
import { messageIdBytes } from '../../../proto/limits.js'
import type { AttachedFile } from '../content/attached-file.js'
import type { TextLifetime } from '../content/text-lifetime.js'
import { type MessengerParts, textKey } from '../runtime/messenger-parts.js'
import { amendmentsShelf } from '../store/amendment-shelf.js'
import type { AmendedText, Delivery, HistoryRow } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { putEnding } from './endings.js'
import { placeOf } from './history.js'

export interface Amendment {
  readonly conversation: string
  /** Whom it is for. */
  readonly names: readonly string[]
  readonly amends: AmendedText
  readonly text: string
  readonly replyTo?: Uint8Array | undefined
  readonly file?: AttachedFile | undefined
  readonly atMs: number
  /** As of the text: it goes with it. */
  readonly lifetime?: TextLifetime | undefined
  readonly endsAtMs?: number | undefined
}

export function putAmendment(
  parts: MessengerParts,
  transaction: Transaction,
  amendment: Amendment,
): HistoryRow {
  const { conversation, names, amends, text, replyTo, file, atMs, lifetime, endsAtMs } = amendment
  const id = parts.random(messageIdBytes)
  const waiting: Delivery = { state: 'waiting' }
  const row: HistoryRow = {
    key: textKey(conversation, parts.name, id),
    shelf: amendmentsShelf(conversation),
    place: placeOf(atMs, parts.timeMs(), transaction.nextNumber()),
    kind: 'text',
    direction: 'out',
    conversation,
    sender: parts.name,
    id,
    text,
    sentAtMs: atMs,
    arrivedAtMs: parts.timeMs(),
    deliveries: Object.fromEntries(names.map((name) => [name, waiting])),
    amends,
    ...(replyTo && { replyTo }),
    ...(file && { file }),
    ...(lifetime && { lifetime }),
  }
  if (endsAtMs === undefined) transaction.put('history', row)
  else putEnding(transaction, row, endsAtMs)
  return row
}

/** Programs of these names get nothing of it. */
export async function dropDeliveries(
  transaction: Transaction,
  key: string,
  names: readonly string[],
): Promise<void> {
  const row = await transaction.get('history', key)
  if (row?.deliveries === undefined) return
  const rest = Object.entries(row.deliveries).filter(([name]) => !names.includes(name))
  transaction.put('history', { ...row, deliveries: Object.fromEntries(rest) })
}
