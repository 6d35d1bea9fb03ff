/**
 * Whether a text to a name reaches all devices that it is for, also when our own mailbox has not been read for a while: those
 * that the registrations list are the ones in the conversation.
 */

import { callDeadline, type MessengerParts, pairKey } from '../runtime/messenger-parts.js'
import { hasKey, leavesOf, writingGroup } from './group-states.js'

/** Asks nodes for the name. @throws ClientError `unknown-name`, and those of asking nodes */
export async function isPairCurrent(parts: MessengerParts, peer: string): Promise<boolean> {
  const { transactions, nameCache, name } = parts
  const conversation = transactions.find('conversations', pairKey(peer))
  // The first text makes it, with the devices that are there.
  if (conversation === undefined) return true
  await nameCache.ask(peer, callDeadline(parts))
  const group = writingGroup(transactions, conversation)
  if (group === undefined) return false
  return [peer, name].every((one) => {
    const leaves = leavesOf(group, one)
    const listed = transactions.find('contacts', one)?.devices ?? leaves
    return listed.length === leaves.length && listed.every((key) => hasKey(leaves, key))
  })
}
