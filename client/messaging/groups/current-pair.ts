/**
 * Checks whether a direct message would reach all the devices that it should, even if our mailbox has not been read for
 * a while.
 */

import { callDeadline, type MessengerParts, pairKey } from '../runtime/messenger-parts.js'
import { hasKey, leavesOf, writingGroup } from './group-states.js'

/**
 * Whether the direct conversation with `peer` contains exactly the devices that both registrations list. Looks up the
 * peer's registration.
 * @throws ClientError `unknown-name`, or an error of the lookup
 */
export async function isPairCurrent(parts: MessengerParts, peer: string): Promise<boolean> {
  const { transactions, nameCache, name } = parts
  const conversation = transactions.find('conversations', pairKey(peer))
  // The first message creates the conversation with the current devices.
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
