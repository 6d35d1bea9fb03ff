/**
 * Takes over the undelivered messages of one of our devices that is no longer listed. That device resends nothing, and
 * recipients refuse its Welcomes, so those messages would never arrive. Our remaining devices resend them from their
 * copies.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { hasReceipt } from '../conversations/delivery-states.js'
import type { RecipientInfo } from '../mail/mail.js'
import { isLaterRegistration } from '../mail/registration-order.js'
import { activeGroupOf, hasKey } from '../membership/group-states.js'
import { isDeliverableTo } from '../membership/removed-senders.js'
import { historyPageMax, takenOverMessagesMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { resendAgeMsMax } from '../runtime/timings.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Delivery, HistoryRow } from '../store/rows/history-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { queueForLaterEncryption } from './drafts.js'
import { outboxKeyOf } from './outgoing-envelopes.js'
import { encryptAndQueueMessage } from './outgoing-messages.js'
import { restartDirectConversation } from './resend.js'

/**
 * Returns our devices that a newer registration no longer lists. Returns none if this device is unlisted too, or if the
 * owner key has changed: then the devices were lost, and a thief may have written their messages.
 */
function unlistedOwnDevices(
  { name, engine, transactions }: MessengerDeps,
  addressee: RecipientInfo,
): readonly Uint8Array[] {
  const known = name === addressee.name ? transactions.find('contacts', name) : undefined
  const isNewer = known !== undefined && isLaterRegistration(addressee, known)
  if (!isNewer || !equalBytes(known.ownerKey, addressee.ownerKey)) return []
  if (!hasKey(addressee.devices, engine.deviceKey)) return []
  return known.devices.filter((key) => !hasKey(addressee.devices, key))
}

/**
 * Resends the unconfirmed messages of our devices that a registration unlists. Call it before the registration is
 * stored, so that it runs again after a crash in between.
 */
export async function takeOverMessages(
  deps: MessengerDeps,
  addressee: RecipientInfo,
): Promise<void> {
  const gone = unlistedOwnDevices(deps, addressee)
  if (gone.length === 0) return
  await deps.transactions.step(async (transaction) => {
    for (const conversation of transaction.list('conversations')) {
      const peer = transaction.find('contacts', conversation.key.slice(1))
      if (conversation.standing !== 'open' || peer?.isBlocked) continue
      const group = activeGroupOf(transaction, conversation)
      if (group && isOrphanedDirectGroup(group, gone))
        await restartDirectConversation(deps, transaction, group)
      for (const row of await unconfirmedFromOtherDevices(deps, transaction, conversation)) {
        await resendOtherDevicesMessage(deps, transaction, conversation, row)
      }
    }
  })
}

/**
 * Whether an unlisted device created this direct conversation and the peer has never written in it. The peer refuses a
 * Welcome from such a device.
 */
function isOrphanedDirectGroup(
  { conversation, members, isConfirmed }: GroupRow,
  gone: readonly Uint8Array[],
): boolean {
  const creatorLeaf = members.find(({ leafIndex }) => leafIndex === 0)
  return (
    conversation.startsWith('@') &&
    !isConfirmed &&
    !!creatorLeaf &&
    hasKey(gone, creatorLeaf.deviceKey)
  )
}

/** Returns the recent messages of our other devices that may not have arrived, oldest first. */
async function unconfirmedFromOtherDevices(
  deps: MessengerDeps,
  transaction: Transaction,
  { key }: ConversationRow,
): Promise<readonly HistoryRow[]> {
  const sinceMs = deps.earliestTimeMs() - resendAgeMsMax
  const found: HistoryRow[] = []
  for (let before = Number.MAX_SAFE_INTEGER, isMore = true; isMore;) {
    const page = await transaction.readHistoryPage(key, before, historyPageMax)
    found.push(
      ...page.filter(
        (row) => row.sentAtMs >= sinceMs && recipientsPossiblyLacking(transaction, row).length > 0,
      ),
    )
    const last = page.at(-1)
    before = last?.place ?? 0
    isMore = page.length === historyPageMax && (last?.arrivedAtMs ?? 0) >= sinceMs
    isMore &&= found.length < takenOverMessagesMax
  }
  return found.slice(0, takenOverMessagesMax).reverse()
}

/**
 * Returns the recipients that may lack a message of another of our devices. Messages written on this device are
 * skipped, because they are in the outbox or in a final state.
 */
function recipientsPossiblyLacking(
  reading: RowReader,
  { key, isDeleted, isBrought = false, deliveries = {} }: HistoryRow,
): string[] {
  if (isDeleted || reading.find('drafts', key) !== undefined) return []
  return Object.entries(deliveries).flatMap(([name, delivery]) => {
    const isInOutbox = reading.find('outbox', outboxKeyOf(key, name)) !== undefined
    return deliveryNeedsResend(delivery, isBrought) && !isInOutbox ? [name] : []
  })
}

/**
 * Whether a delivery still needs a resend. A transferred message carries the state that it had on the other device, so
 * more states count for it.
 */
function deliveryNeedsResend(delivery: Delivery, isBrought: boolean): boolean {
  const { state, reason } = delivery
  if (state === 'delivered') return isBrought && !hasReceipt(delivery)
  return (
    ['waiting', 'sent', 'queued', 'stored'].includes(state) && (isBrought || reason === undefined)
  )
}

async function resendOtherDevicesMessage(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: ConversationRow,
  row: HistoryRow,
): Promise<void> {
  if (conversation.kind === 'pair') return queueForLaterEncryption(deps, transaction, row, 1)
  const group = activeGroupOf(transaction, conversation)
  if (group === undefined) return
  const names = recipientsPossiblyLacking(transaction, row).filter((name) =>
    isDeliverableTo(transaction, group, name),
  )
  if (names.length > 0) await encryptAndQueueMessage(deps, transaction, group, row, names, 1)
}
