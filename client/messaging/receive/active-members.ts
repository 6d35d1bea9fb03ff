import type { MessageContext } from '../account/message-context.js'
import { activeGroupOf, memberNamesOf } from '../membership/group-states.js'
import { syncGroupsWithRegistration } from '../membership/pending-changes.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { draftsOf } from '../send/drafts.js'
import { stopTrackingDeviceWelcome } from '../send/invitations.js'
import { unprovenDepartures } from '../store/group-records.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'

/** Records that a device has joined the group and writes in it, and returns the group's row. */
export function recordMemberActive(
  deps: MessengerDeps,
  transaction: Transaction,
  { group, sender }: Pick<MessageContext, 'group' | 'sender'>,
): GroupRow {
  stopTrackingDeviceWelcome(transaction, group.key, sender)
  if (unprovenDepartures.find(transaction, group.key, sender.name)?.isReported)
    unprovenDepartures.remove(transaction, group.key, sender.name)
  const isSuperseded = group.isSuperseded && !lacksReplacement(transaction, group)
  if (sender.name === deps.name || (group.isConfirmed && isSuperseded === group.isSuperseded))
    return group
  const { inviter: _, ...confirmed } = { ...group, isConfirmed: true, isSuperseded }
  transaction.put('groups', confirmed)
  // The devices of a superseded group were not kept up to date.
  for (const name of isSuperseded === group.isSuperseded ? [] : memberNamesOf(group)) {
    const contact = transaction.find('contacts', name)
    if (contact) syncGroupsWithRegistration(deps, transaction, contact)
  }
  return confirmed
}

/**
 * Whether we have given up the MLS group of a direct conversation, and no message has called for a new one. If the peer writes
 * in it, it has to serve again, because receipts and gap answers create no group.
 */
function lacksReplacement(reading: RowReader, { key, conversation }: GroupRow): boolean {
  const row = reading.find('conversations', conversation)
  return (
    row?.kind === 'pair' &&
    row.groups.includes(key) &&
    !activeGroupOf(reading, row) &&
    draftsOf(reading, conversation).length === 0
  )
}
