/**
 * Requests the delayed message copies from our other devices, so that the device in use shows what the user wrote
 * elsewhere.
 */

import { hasKey, openGroup, writingGroup } from '../groups/group-states.js'
import { knowsTextStates } from '../mls/versions.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import type { GroupRow } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { queueContent } from './outgoing-messages.js'

/** Asks our other devices to send their waiting copies at once. Older clients do not delay copies. */
export async function askForCopies(parts: MessengerParts, transaction: Transaction): Promise<void> {
  const group = await sharedGroup(parts, transaction)
  if (group === undefined) return
  const content = { kind: 'text-state', state: 'wanted', ids: [] } as const
  await queueContent(parts, transaction, group, content, {
    names: [parts.name],
    isExpendable: true,
  })
}

/** The number of shared groups that are checked for the capabilities of our other devices. */
const groupsAskedMax = 3

/** Returns a group that contains other devices of ours, all of which support the request, if there is one. */
async function sharedGroup(
  parts: MessengerParts,
  transaction: Transaction,
): Promise<GroupRow | undefined> {
  const { name, engine } = parts
  const shared = transaction.list('conversations').flatMap((conversation) => {
    const group =
      conversation.standing === 'open' ? writingGroup(transaction, conversation) : undefined
    const others = (group?.members ?? []).filter(
      (leaf) => leaf.name === name && !hasKey([engine.deviceKey], leaf.deviceKey),
    )
    return group && others.length > 0 ? [{ group, others }] : []
  })
  for (const { group, others } of shared.slice(-groupsAskedMax)) {
    const opened = await openGroup(parts, transaction, group.key)
    if (others.every(({ leafIndex }) => knowsTextStates(opened, leafIndex))) return group
  }
  return undefined
}
