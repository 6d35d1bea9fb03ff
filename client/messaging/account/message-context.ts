/** Defines the context of an incoming message, and decides whether the message is stored or withheld. */
import type { SenderRight } from '../membership/sender-rights.js'
import type { Member } from '../mls/group.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { type ReceiptTarget, scheduleReceipt, withholdMessage } from '../send/receipts.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { countAgainstQuota } from './requests-and-blocking.js'

/** The group, conversation, sender and arrival time of an incoming message. */
export interface MessageContext {
  readonly group: GroupRow
  readonly conversation: ConversationRow
  readonly sender: Member
  readonly senderRights: readonly SenderRight[]
  /** The epoch in which the message was encrypted. */
  readonly epoch: number
  /** Whether the sender runs an older client, which relies on quick receipts. */
  readonly isByEarlierVersion: boolean
  /** The sorted names that can decrypt the message. */
  readonly audience: readonly string[]
  readonly arrivedAtMs: number
  /** True if the message arrived shortly after the sender's device was removed (`../receive/authority.ts`). */
  readonly isAfterRemoval?: boolean
  /** For such a message, the time at which it would normally have arrived, if that can be trusted. */
  readonly datedAtMs?: number
  /** True if another of our devices has passed the message on, so that only that device vouches for its author. */
  readonly isBrought?: boolean
  /** True if that device has marked the message, because its author's key had changed. */
  readonly isDoubtful?: boolean
}

export function receiptTargetOf(
  conversation: string,
  { sender, isByEarlierVersion }: Pick<MessageContext, 'sender' | 'isByEarlierVersion'>,
  id: Uint8Array,
): ReceiptTarget {
  return { conversation, sender: sender.name, id, isUrgent: isByEarlierVersion }
}

/** Whether a block keeps a name's contents out of a conversation. It does so only in a direct chat. */
export function isBlockedIn(
  reading: RowReader,
  conversation: ConversationRow | undefined,
  name: string,
): boolean {
  return conversation?.kind === 'pair' && reading.find('contacts', name)?.isBlocked === true
}

/**
 * Returns the conversation with one more message counted, or undefined if the message must be withheld because its
 * sender is blocked or over the quota.
 */
export function countMessageUnlessWithheld(
  reading: RowReader,
  conversation: ConversationRow,
  sender: string,
  text: { readonly length: number },
): ConversationRow | undefined {
  if (isBlockedIn(reading, conversation, sender)) return undefined
  if (conversation.standing !== 'request') return conversation
  return countAgainstQuota(reading, conversation, sender, text)
}

/**
 * Returns whether a message update is accepted, and schedules its receipt. It is withheld wherever a message would be.
 */
export function acceptOrWithholdUpdate(
  deps: MessengerDeps,
  transaction: Transaction,
  context: MessageContext,
  id: Uint8Array,
  text: string,
): boolean {
  const { conversation, sender } = context
  if (sender.name === deps.name) return true
  if (conversation.standing === 'left') return false
  const kept = countMessageUnlessWithheld(transaction, conversation, sender.name, text)
  const target = receiptTargetOf(conversation.key, context, id)
  if (kept === undefined) {
    withholdMessage(deps, transaction, target)
    return false
  }
  if (kept !== conversation) transaction.put('conversations', kept)
  scheduleReceipt(deps, transaction, target)
  return true
}
