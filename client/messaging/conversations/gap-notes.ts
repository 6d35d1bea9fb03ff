/** Writes the notes that mark missing messages in a conversation. One note stands for a whole gap. */
import { concatBytes } from '../../../proto/basics/bytes.js'
import { messageIdBytes } from '../../../proto/limits.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import { type MessengerDeps, messageKeyOf } from '../runtime/messenger-deps.js'
import type { Transaction } from '../store/transactions.js'
import { addSystemMessage, positionFromTimestamps } from './history.js'

export interface Gap {
  readonly conversation: string
  /** The author of the missing messages, or our own name if the author is unknown. */
  readonly sender: string
  /** Distinguishes the gap from others of the same conversation and sender. */
  readonly label: string
}

const dayMs = 86_400_000

/**
 * Adds the note for a gap at the time `atMs`, unless the gap has one.
 * @returns The history key of the new note, with which the caller can remove it once the gap is filled.
 */
export async function addGapNote(
  deps: MessengerDeps,
  transaction: Transaction,
  { conversation, sender, label }: Gap,
  atMs: number,
): Promise<string | undefined> {
  // The id includes the device, because each device has its own gaps.
  const hash = sha256(concatBytes(deps.engine.deviceKey, new TextEncoder().encode(label)))
  const id = hash.slice(0, messageIdBytes)
  const key = messageKeyOf(conversation, sender, id)
  if (transaction.find('conversations', conversation) === undefined) return undefined
  if ((await transaction.get('history', key)) !== undefined) return undefined
  addSystemMessage(deps, transaction, { conversation, note: 'messages-lost', sender, id, atMs })
  return key
}

/**
 * Marks the place of a message that this device will never decrypt. Its author is unknown, and anyone who knows the
 * group's id can forge it. So the losses of one day share a note, and so do losses with no message between them.
 * @returns Whether a note was added.
 */
export async function noteUnreadableMessage(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
  arrivedAtMs: number,
): Promise<boolean> {
  const before = positionFromTimestamps(arrivedAtMs + 1, arrivedAtMs + 1, 0)
  const [previous] = await transaction.readHistoryPage(conversation, before, 1)
  if (previous?.note === 'messages-lost' && previous.sender === deps.name) return false
  const label = `unreadable ${Math.floor(deps.timeMs() / dayMs)}`
  const gap = { conversation, sender: deps.name, label }
  return (await addGapNote(deps, transaction, gap, arrivedAtMs)) !== undefined
}
