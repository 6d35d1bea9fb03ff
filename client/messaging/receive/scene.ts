/** Defines the context of an incoming message, and decides whether the message is stored or withheld. */
import type { Member } from '../mls/group.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import type { ConversationRow, GroupRow } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'
import { type Come, hold, owe } from './receipts.js'
import { withText } from './strangers.js'

/** The group, conversation, sender and arrival time of an incoming message. */
export interface Scene {
  readonly group: GroupRow
  readonly conversation: ConversationRow
  readonly sender: Member
  /** Whether the sender runs an older client, which relies on quick receipts. */
  readonly isByEarlierVersion: boolean
  /** The sorted names that can decrypt the message. */
  readonly audience: readonly string[]
  readonly arrivedAtMs: number
  /** True if the message arrived shortly after the sender's device was removed (`authority.ts`). */
  readonly isAfterRemoval?: boolean
}

export function comeOf(
  conversation: string,
  { sender, isByEarlierVersion }: Pick<Scene, 'sender' | 'isByEarlierVersion'>,
  id: Uint8Array,
): Come {
  return { conversation, sender: sender.name, id, isByEarlierVersion }
}

/**
 * Returns the conversation with one more message counted, or undefined if the message must be withheld because its
 * sender is blocked or over the quota.
 */
export function keeping(
  reading: Reading,
  conversation: ConversationRow,
  sender: string,
  text: { readonly length: number },
): ConversationRow | undefined {
  const isBlocked = reading.find('contacts', sender)?.isBlocked
  if (isBlocked && conversation.kind === 'pair') return undefined
  if (conversation.standing !== 'request') return conversation
  return withText(reading, conversation, sender, text)
}

/**
 * Returns whether a message update is accepted, and schedules its receipt. It is withheld wherever a message would be.
 */
export function admit(
  parts: MessengerParts,
  transaction: Transaction,
  scene: Scene,
  id: Uint8Array,
  text: string,
): boolean {
  const { conversation, sender } = scene
  if (sender.name === parts.name) return true
  if (conversation.standing === 'left') return false
  const kept = keeping(transaction, conversation, sender.name, text)
  const come = comeOf(conversation.key, scene, id)
  if (kept === undefined) {
    hold(parts, transaction, come)
    return false
  }
  if (kept !== conversation) transaction.put('conversations', kept)
  owe(parts, transaction, come)
  return true
}
