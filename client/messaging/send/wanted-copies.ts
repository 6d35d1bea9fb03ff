/** Whoever looks at a device wants to see there what was written on the others. */

import { hasKey, openGroup, writingGroup } from '../groups/group-states.js'
import { knowsTextStates } from '../mls/versions.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import type { GroupRow } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { queueContent } from './outgoing-messages.js'

/** Has our other devices send at once what they have kept back. Earlier versions keep nothing. */
export async function askForCopies(parts: MessengerParts, transaction: Transaction): Promise<void> {
  const group = await sharedGroup(parts, transaction)
  if (group === undefined) return
  const content = { kind: 'text-state', state: 'wanted', ids: [] } as const
  await queueContent(parts, transaction, group, content, {
    names: [parts.name],
    isExpendable: true,
  })
}

/** Groups that are looked at to learn what the program of another device can do. */
const groupsAskedMax = 3

/** One that other devices of ours are in, if their programs understand this. */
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
