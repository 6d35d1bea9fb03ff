/**
 * A device of ours is no longer listed. Whom its texts have not reached would not read them any more: nobody says them again, and
 * nobody follows its invitations. So our other devices, which have copies, say them.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { hasKey, writingGroup } from '../groups/group-states.js'
import type { Addressee } from '../mail/mail.js'
import { historyPageMax } from '../runtime/limits.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import type { ConversationRow, Delivery, GroupRow, HistoryRow } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'
import { putDraft } from './drafts.js'
import { letterKey } from './letters.js'
import { queueText } from './outgoing-messages.js'
import { beginAnew, saidAgeMsMax } from './repeats.js'

/** Of a conversation, the last ones: somebody in it may have been away for weeks, and finds most of them in her mailbox. */
const textsMax = 200

/**
 * Our devices that a newer registration leaves out; none when this one is left out, too, or when the owner key is another one: then
 * they are lost, and a thief may have written.
 */
function goneOf(
  { name, engine, transactions }: MessengerParts,
  addressee: Addressee,
): readonly Uint8Array[] {
  const known = name === addressee.name ? transactions.find('contacts', name) : undefined
  const isNewer = known !== undefined && known.sequence < addressee.sequence
  if (!isNewer || !equalBytes(known.ownerKey, addressee.ownerKey)) return []
  if (!hasKey(addressee.devices, engine.deviceKey)) return []
  return known.devices.filter((key) => !hasKey(addressee.devices, key))
}

/** Before the registration is followed: whatever ends the program in between, it is done the next time. */
export async function takeOverTexts(parts: MessengerParts, addressee: Addressee): Promise<void> {
  const gone = goneOf(parts, addressee)
  if (gone.length === 0) return
  await parts.transactions.step(async (transaction) => {
    for (const conversation of transaction.list('conversations')) {
      const peer = transaction.find('contacts', conversation.key.slice(1))
      if (conversation.standing !== 'open' || peer?.isBlocked) continue
      const group = writingGroup(transaction, conversation)
      if (group && isUnheardOf(group, gone)) await beginAnew(parts, transaction, group)
      for (const row of await unconfirmedCopies(parts, transaction, conversation)) {
        await requeue(parts, transaction, conversation, row)
      }
    }
  })
}

/** Whether a device that is gone has made this pair, and the other side was never heard there: it does not take such a Welcome. */
function isUnheardOf(
  { conversation, members, isConfirmed }: GroupRow,
  gone: readonly Uint8Array[],
): boolean {
  const maker = members.find(({ leafIndex }) => leafIndex === 0)
  return conversation.startsWith('@') && !isConfirmed && !!maker && hasKey(gone, maker.deviceKey)
}

/** The oldest first. */
async function unconfirmedCopies(
  parts: MessengerParts,
  transaction: Transaction,
  { key }: ConversationRow,
): Promise<readonly HistoryRow[]> {
  const sinceMs = parts.earliestTimeMs() - saidAgeMsMax
  const found: HistoryRow[] = []
  for (let before = Number.MAX_SAFE_INTEGER, isMore = true; isMore; ) {
    const page = await transaction.page(key, before, historyPageMax)
    found.push(
      ...page.filter((row) => row.sentAtMs >= sinceMs && missingOf(transaction, row).length > 0),
    )
    const last = page.at(-1)
    before = last?.place ?? 0
    isMore = page.length === historyPageMax && (last?.arrivedAtMs ?? 0) >= sinceMs
    isMore &&= found.length < textsMax
  }
  return found.slice(0, textsMax).reverse()
}

/** Who may not have a text of another device of ours. What was written here has letters or an end. */
function missingOf(
  reading: Reading,
  { key, isDeleted, isBrought = false, deliveries = {} }: HistoryRow,
): string[] {
  if (isDeleted || reading.find('drafts', key) !== undefined) return []
  return Object.entries(deliveries).flatMap(([name, delivery]) => {
    const isLeaving = reading.find('outbox', letterKey(key, name)) !== undefined
    return isOpen(delivery, isBrought) && !isLeaving ? [name] : []
  })
}

/** Whether something has to become of it. With an old text came how far it was. */
function isOpen({ state, reason }: Delivery, isBrought: boolean): boolean {
  if (state === 'delivered') return isBrought && reason !== undefined
  return (
    ['waiting', 'sent', 'queued', 'stored'].includes(state) && (isBrought || reason === undefined)
  )
}

async function requeue(
  parts: MessengerParts,
  transaction: Transaction,
  conversation: ConversationRow,
  row: HistoryRow,
): Promise<void> {
  if (conversation.kind === 'pair') return putDraft(parts, transaction, row, 1)
  const group = writingGroup(transaction, conversation)
  const names = missingOf(transaction, row).filter((name) =>
    group?.members.some((member) => member.name === name),
  )
  if (group !== undefined && names.length > 0)
    await queueText(parts, transaction, group, row, names, 1)
}
