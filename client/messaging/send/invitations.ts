/**
 * Tracks Welcomes after they were sent. Home nodes keep a Welcome for 400 days where they can, and otherwise for 14.
 * If it expires unfetched, one commit removes the device and adds it again with a fresh key package.
 * A member who returns after months is therefore in the group without having to ask.
 */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { describeReason } from '../../../proto/reasons.js'
import { hasKeyChanged } from '../contacts/contacts.js'
import { hasReceipt } from '../conversations/delivery-states.js'
import { mayLackWelcome } from '../membership/device-upkeep.js'
import { hasKey, loadMlsState, memberDevicesOf, peekMlsState } from '../membership/group-states.js'
import {
  joinedUnreplacedGroups,
  ownTurnIndex,
  queueGroupChange,
} from '../membership/pending-changes.js'
import { hasPermission } from '../membership/permissions.js'
import { awaitsFirstUpdate, type Member } from '../mls/group.js'
import { supportsMessageStates } from '../mls/leaf-capabilities.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { addedDevices, removedDevices } from '../store/group-records.js'
import type { GroupRow, LeafRow } from '../store/rows/group-rows.js'
import type { OutboxRow } from '../store/rows/queue-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { findByDevice, streamsRowOf } from '../streams/streams.js'
import { failAsUnreadable } from './resend.js'

/**
 * Re-invites the devices whose Welcome has expired unfetched. The old row stays in the outbox until a new Welcome
 * replaces it.
 */
export async function reinviteAfterExpiredWelcome(
  deps: MessengerDeps,
  transaction: Transaction,
  row: OutboxRow,
): Promise<void> {
  const { clock, earliestTimeMs, timings } = deps
  const { recipient: name, invitedAtMs = row.madeAtMs } = row
  const group = joinedUnreplacedGroups(transaction).find(({ key }) => key === row.group)
  const lost = group === undefined ? [] : devicesWaitingForWelcome(group, row)
  if (group === undefined || lost.length === 0) return transaction.remove('outbox', row.key)
  if (earliestTimeMs() - invitedAtMs > timings.invitedMs) {
    return removeUninvitableDevices(deps, transaction, group, row)
  }
  const dueAtMs = clock.nowMs() + timings.inviteAgainMs
  transaction.put('outbox', { ...row, stage: 'unfetched', envelope: new Uint8Array(), dueAtMs })
  const contact = transaction.find('contacts', name)
  // After a key change the name may belong to a different person, so the user has to accept the key first.
  if (contact !== undefined && hasKeyChanged(contact)) return
  for (const deviceKey of lost)
    queueGroupChange(deps, transaction, group.key, { want: 'renew', name, deviceKey })
}

/** Returns the invited devices that are still in the group. One that has updated its leaf has joined, whatever the nodes report. */
function devicesWaitingForWelcome(
  group: GroupRow,
  { recipient, invited = [] }: OutboxRow,
): Uint8Array[] {
  const leaves = memberDevicesOf(group, recipient)
  return invited.filter(
    (key) => hasKey(leaves, key) && (!group.upkeep || mayLackWelcome(group, key)),
  )
}

/** Removes devices that cannot be invited from the group. Warns the user if that leaves the name without a device. */
export async function removeUninvitableDevices(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  row: OutboxRow,
): Promise<void> {
  const { key, recipient: name } = row
  transaction.remove('outbox', key)
  const leaves = memberDevicesOf(group, name)
  const lost = devicesWaitingForWelcome(group, row)
  for (const deviceKey of lost) {
    queueGroupChange(deps, transaction, group.key, { want: 'remove', name, deviceKey })
  }
  if (lost.length === 0 || lost.length < leaves.length) return
  for (const outboxRow of transaction.list('outbox')) {
    const isUnread = outboxRow.group === group.key && outboxRow.recipient === name
    if (isUnread) await failAsUnreadable(transaction, outboxRow)
  }
  const sentence = hasPermission(group, deps.name, 'manage')
    ? describeReason({ code: 'group-invitation-expired', name })
    : describeReason({ code: 'group-invitation-expired-needs-admin', name })
  transaction.emitAfterCommit({
    kind: 'warning',
    code: 'not-changed',
    sentence,
    conversation: group.conversation,
  })
}

/**
 * Re-invites a member who fetched a message long ago and has not confirmed it. A member who has never sent or confirmed
 * a message in this group has probably never joined it: the Welcome expired, and the inviter is no longer there to
 * repeat it. The same applies to a member who has been silent since adding a device: a lost device may have invited the
 * new one, which then refused the Welcome or never received it.
 */
export async function reinviteSilentMember(
  deps: MessengerDeps,
  transaction: Transaction,
  { group: key, recipient: name }: OutboxRow,
): Promise<void> {
  const row = joinedUnreplacedGroups(transaction).find((one) => one.key === key)
  if (row === undefined || row.conversation.startsWith('@')) return
  const sinceMs = transaction.find('contacts', name)?.devicesSinceMs
  if (await hasHeardFrom(transaction, row.conversation, name, sinceMs)) return
  const group = await loadMlsState(deps, transaction, key)
  const delayMs = ownTurnIndex(row, '', memberDevicesOf(row, name)) * deps.timings.turnMs
  const { readers } = streamsRowOf(transaction, row.conversation)
  for (const leaf of row.members) {
    // Older clients are skipped, because they cannot report that they were in the group all along.
    if (leaf.name !== name || !supportsMessageStates(group, leaf.leafIndex)) continue
    const { deviceKey } = leaf
    // The messages that this device has confirmed may have disappeared from the history.
    if (findByDevice(readers, deviceKey)?.reportedEpoch === row.epoch) continue
    queueGroupChange(deps, transaction, key, { want: 'renew', name, deviceKey, delayMs })
  }
}

/**
 * Whether the recipient of a message shows no sign of having joined the group. Its receipt is then awaited only briefly
 * before `reinviteSilentMember`.
 */
export async function mayHaveMissedWelcome(
  deps: MessengerDeps,
  transaction: Transaction,
  { group: key, recipient, timesAgain }: OutboxRow,
): Promise<boolean> {
  const group = transaction.find('groups', key)
  if (group === undefined || group.conversation.startsWith('@') || timesAgain) return false
  const leaves = group.members.filter(({ name }) => name === recipient)
  const state = await peekMlsState(deps, transaction, key)
  if (leaves.length === 0 || !leaves.every(({ leafIndex }) => awaitsFirstUpdate(state, leafIndex)))
    return false
  // A recent Welcome was fetched along with the message. Devices that we did not see added are counted from our own start.
  const [oldest] = (await transaction.readNewestHistory(group.conversation)).slice(-1)
  const addedAtMs = ({ deviceKey }: LeafRow): number =>
    addedDevices.find(transaction, key, bytesToHex(deviceKey))?.atMs ?? oldest?.arrivedAtMs ?? 0
  const lastAddedMs = Math.max(...leaves.map(addedAtMs))
  if (
    deps.timeMs() - lastAddedMs < deps.timings.awayMs &&
    !mayHaveLostInviter(transaction, group, lastAddedMs)
  )
    return false
  return (
    recipient !== group.creator && !(await hasHeardFrom(transaction, group.conversation, recipient))
  )
}

/** Whether a device that was in the group at that time may be unlisted now, so that its Welcomes are refused. */
function mayHaveLostInviter(
  reading: RowReader,
  { key, members }: GroupRow,
  sinceMs: number,
): boolean {
  const isUnlisted = ({ name, deviceKey }: LeafRow): boolean => {
    const contact = reading.find('contacts', name)
    return (
      contact !== undefined &&
      (contact.retiredAtMs !== undefined || !hasKey(contact.devices, deviceKey))
    )
  }
  return (
    members.some(isUnlisted) ||
    removedDevices.list(reading).some(({ group, atMs }) => group === key && atMs > sinceMs)
  )
}

/** Whether a name has recently sent or confirmed a message in a conversation. */
export async function hasHeardFrom(
  transaction: Transaction,
  conversation: string,
  name: string,
  sinceMs = 0,
): Promise<boolean> {
  const newest = await transaction.readNewestHistory(conversation)
  return newest.some(({ kind, sender, deliveries, arrivedAtMs, isAfterRemoval }) => {
    if (arrivedAtMs < sinceMs || isAfterRemoval) return false
    const delivery = deliveries?.[name]
    const isConfirmed = delivery !== undefined && hasReceipt(delivery)
    return isConfirmed || (kind === 'text' && sender === name)
  })
}

/**
 * Stops tracking the Welcome of a device that has sent a message in the group. It has evidently joined, whatever the
 * nodes report.
 */
export function stopTrackingDeviceWelcome(
  transaction: Transaction,
  group: string,
  { name, deviceKey }: Member,
): void {
  for (const { key, group: of, recipient, invited = [] } of transaction.list('outbox')) {
    const matches = of === group && recipient === name
    if (matches && hasKey(invited, deviceKey)) transaction.remove('outbox', key)
  }
}

/**
 * Drops the earlier Welcomes of the devices that a commit has added, because they are obsolete.
 * @returns For each name with an expired Welcome, the time of its first invitation.
 */
export function dropObsoleteWelcomes(
  transaction: Transaction,
  group: string,
  added: readonly Pick<Member, 'deviceKey'>[],
): ReadonlyMap<string, number> {
  const invitedAtMs = new Map<string, number>()
  for (const row of transaction.list('outbox')) {
    if (row.group !== group || row.invited === undefined) continue
    const rest = row.invited.filter(
      (key) => !added.some(({ deviceKey }) => equalBytes(deviceKey, key)),
    )
    if (rest.length === row.invited.length) continue
    if (row.stage === 'unfetched') invitedAtMs.set(row.recipient, row.invitedAtMs ?? row.madeAtMs)
    if (rest.length === 0) transaction.remove('outbox', row.key)
    else transaction.put('outbox', { ...row, invited: rest })
  }
  return invitedAtMs
}
