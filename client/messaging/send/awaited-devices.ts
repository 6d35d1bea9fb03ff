/**
 * Holds back group messages for a member who has replaced all devices, as `recover` does. No listed device could decrypt them
 * until a commit adds one, which may have to wait for an admin. The messages are encrypted again after that commit
 * (`resendToRejoined`, `resendToNewDevices`).
 */
import { explain } from '../../../proto/reasons.js'
import { hasKeyChanged } from '../contacts/contacts.js'
import { recordDeliveryReport } from '../conversations/history.js'
import { hasOnlyUnlistedDevices, possibleMembersWithoutDevice } from '../membership/membership.js'
import { hasOutboxExpired, type MessengerDeps } from '../runtime/messenger-deps.js'
import type { OutboxRow } from '../store/rows/queue-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { recordUndeliverable, wasFetched } from './resend.js'
import { nextUnreachableRetry } from './unreachable-names.js'

/** Whether the recipient of a group message has a trusted key, but no listed device in the group. */
export function awaitsNewDevice(reading: RowReader, row: OutboxRow): boolean {
  const group = reading.find('groups', row.group)
  const contact = reading.find('contacts', row.recipient)
  if (group === undefined || group.conversation.startsWith('@')) return false
  if (contact === undefined || hasKeyChanged(contact)) return false
  return (
    possibleMembersWithoutDevice(group).includes(contact.key) ||
    hasOnlyUnlistedDevices(group, contact)
  )
}

/** Postpones an envelope for which `awaitsNewDevice` holds, or gives it up when it has waited for too long. */
export async function waitForNewDevice(
  deps: MessengerDeps,
  transaction: Transaction,
  row: OutboxRow,
): Promise<void> {
  const { key, text = '', recipient } = row
  const reason = explain({ code: 'recipient-awaits-device', name: recipient })
  if (hasOutboxExpired(deps, row.madeAtMs)) {
    transaction.remove('outbox', key)
    return recordUndeliverable(deps, transaction, row, { state: 'expired', ...reason })
  }
  // The new device may have fetched an earlier envelope, which it could not open. That overrides the home node's report.
  const reporter = (await wasFetched(transaction, row)) ? 'recipient' : 'node'
  await recordDeliveryReport(
    transaction,
    text,
    recipient,
    { state: 'waiting', ...reason },
    reporter,
  )
  // The envelope gets a queue of its own, so that the Welcome is not held up behind it.
  transaction.put('outbox', { ...row, lane: key, ...nextUnreachableRetry(deps, row) })
}
