/** Handles the reports of recipients about our messages, and those of our other devices. */

import type { MessageContext } from '../account/message-context.js'
import { handleReadReceipt } from '../account/read-state.js'
import type { TextStateContent } from '../content/content.js'
import { storeEarlyReceipt } from '../conversations/early-receipts.js'
import { startOwnExpiry } from '../conversations/message-expiry.js'
import { otherGroupsOfChat } from '../legacy/successor-chain.js'
import { memberDevicesOf } from '../membership/group-states.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { messageKeyOf } from '../runtime/messenger-deps.js'
import { confirmDelivery } from '../send/confirm-delivery.js'
import { makeOwnCopiesDueWithin } from '../send/own-copies.js'
import {
  recordProfileConfirmed,
  resendProfileToOwnDevice,
  resendRequestedProfile,
} from '../send/send-profile.js'
import {
  handleResendRequest,
  handleWithheldOrRefused,
  resendWithheldBefore,
} from '../send/withheld-messages.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'

/**
 * Marks our messages as delivered to the sender of a receipt. Only the recipient itself can confirm a delivery for
 * certain.
 */
export async function handleReceipt(
  deps: MessengerDeps,
  transaction: Transaction,
  { group, conversation, sender, arrivedAtMs }: MessageContext,
  ids: readonly Uint8Array[],
): Promise<void> {
  const texts = recordProfileConfirmed(deps, transaction, sender, ids)
  if (sender.name === deps.name)
    return handleReadReceipt(deps, transaction, conversation, texts, arrivedAtMs)
  // A device that could join only the successor of a group has got the earlier messages there.
  for (const key of otherGroupsOfChat(transaction, conversation.key))
    for (const id of texts)
      await confirmDelivery(deps, transaction, messageKeyOf(key, deps.name, id), sender.name)
  const keys = texts.map((id) => messageKeyOf(conversation.key, deps.name, id))
  for (const key of keys) {
    if (await mayArriveAsCopy(deps, transaction, group, key)) {
      storeEarlyReceipt(transaction, key, sender.name, 'delivered')
      continue
    }
    await confirmDelivery(deps, transaction, key, sender.name)
  }
  await resendWithheldBefore(deps, transaction, conversation.key, sender.name, keys)
}

/** Whether a message of ours is not stored here, but may still arrive as a copy from another of our devices. */
async function mayArriveAsCopy(
  { name }: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  text: string,
): Promise<boolean> {
  if (memberDevicesOf(group, name).length < 2) return false
  return (await transaction.get('history', text)) === undefined
}

/** Handles a report that our messages are withheld or refused, or a request to resend them. */
export async function handleTextState(
  deps: MessengerDeps,
  transaction: Transaction,
  { group, conversation, sender }: MessageContext,
  content: TextStateContent,
): Promise<void> {
  const { name } = sender
  const { state, ids } = content
  if (name === deps.name) {
    if (state !== 'wanted') return
    // Another of our devices has become active, and asks for the copies that wait for it.
    await resendProfileToOwnDevice(deps, transaction, group)
    return makeOwnCopiesDueWithin(deps, transaction, 0)
  }
  if (state === 'wanted') {
    await handleResendRequest(deps, transaction, conversation.key, name, ids)
    return resendRequestedProfile(deps, transaction, group, sender, ids)
  }
  for (const id of ids) {
    const key = messageKeyOf(conversation.key, deps.name, id)
    if (await mayArriveAsCopy(deps, transaction, group, key)) {
      storeEarlyReceipt(transaction, key, name, state)
      continue
    }
    const wasApplied = await handleWithheldOrRefused(
      transaction,
      conversation.key,
      key,
      name,
      state,
    )
    if (wasApplied) await startOwnExpiry(deps, transaction, key)
  }
}
