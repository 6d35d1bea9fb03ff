/**
 * Checks whether a direct message would reach all the devices that it should, even if our mailbox has not been read for
 * a while.
 */

import { activeGroupOf, hasKey, memberDevicesOf } from '../membership/group-states.js'
import {
  directConversationKey,
  type MessengerDeps,
  newRequestDeadline,
} from '../runtime/messenger-deps.js'

/**
 * Whether the direct conversation with `peer` contains exactly the devices that both registrations list. Looks up the
 * peer's registration.
 * @throws ClientError `unknown-name`, or an error of the lookup
 */
export async function hasCurrentDevices(deps: MessengerDeps, peer: string): Promise<boolean> {
  const { transactions, nameCache, name } = deps
  const conversation = transactions.find('conversations', directConversationKey(peer))
  // The first message creates the conversation with the current devices.
  if (conversation === undefined) return true
  await nameCache.lookUpAndNotify(peer, newRequestDeadline(deps))
  const group = activeGroupOf(transactions, conversation)
  if (group === undefined) return false
  return [peer, name].every((one) => {
    const leaves = memberDevicesOf(group, one)
    const listed = transactions.find('contacts', one)?.devices ?? leaves
    return listed.length === leaves.length && listed.every((key) => hasKey(leaves, key))
  })
}
