/** What is known of something that was said, and whether it is kept. */
import type { Member } from '../mls/group.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import type { ConversationRow, GroupRow } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'
import { type Come, hold, owe } from './receipts.js'
import { withText } from './strangers.js'

/** Where and when something was said. */
export interface Scene {
  readonly group: GroupRow
  readonly conversation: ConversationRow
  readonly sender: Member
  /** The sender's program. */
  readonly isByEarlierVersion: boolean
  /** Names that can read it, in order. */
  readonly audience: readonly string[]
  readonly arrivedAtMs: number
  /** The sender's device has just been removed (`authority.ts`). */
  readonly isAfterRemoval?: boolean
}

export function comeOf(
  conversation: string,
  { sender, isByEarlierVersion }: Pick<Scene, 'sender' | 'isByEarlierVersion'>,
  id: Uint8Array,
): Come {
  return { conversation, sender: sender.name, id, isByEarlierVersion }
}

/** The conversation with one text more. @returns undefined: the text is held */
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
 * Whether an amendment of a text is taken. Whoever sent it learns what became of it, as of a text: it is held where a text
 * would be.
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
