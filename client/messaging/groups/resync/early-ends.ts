/** Decides when a resync stops waiting for an answer early: a device waits for us, or none is left that could answer. */

import { bytesToHex } from '../../../../proto/basics/bytes.js'
import { isUnlistedByContact } from '../../membership/group-states.js'
import { isKeptByCommits } from '../../membership/kept-names.js'
import { pendingChangesOf } from '../../membership/pending-changes.js'
import { removedAtMs } from '../../membership/removed-senders.js'
import type { GroupRow, LeafRow } from '../../store/rows/group-rows.js'
import type { Transaction } from '../../store/transactions.js'
import { canMove } from '../commits/sequencer-moves.js'
import { resyncStateOf } from './resync-state.js'

/** Whether a member's new device waits to be added, or one without a state has asked for that. */
export function isDeviceWaiting(transaction: Transaction, group: GroupRow): boolean {
  // The new device of a recovered name is queued only once its membership is confirmed.
  if (group.doubted?.some((name) => isKeptByCommits(group, name))) return true
  return pendingChangesOf(transaction, group.key).some(({ want, name, deviceKey, request }) => {
    if (deviceKey === undefined) return false
    if (request === undefined) return want === 'add'
    const isOut = removedAtMs(transaction, group, { name, deviceKey }) !== undefined
    return !isOut && !isUnlistedByContact(transaction, name, deviceKey)
  })
}

/** Whether all other devices that we know in a group are unlisted or have left. Their replacements then probably wait for us to add them. */
function isLastListedDevice(transaction: Transaction, group: GroupRow): boolean {
  const { departed = [] } = transaction.find('resyncs', group.key) ?? {}
  const isGone = ({ name, deviceKey }: LeafRow): boolean =>
    departed.includes(name) ||
    transaction.find('contacts', name)?.earliestRemovalMs?.[bytesToHex(deviceKey)] !== undefined
  return (
    canMove(group) &&
    group.members.every((leaf) => leaf.leafIndex === group.ownLeaf || isGone(leaf))
  )
}

/** Whether no device seems to be left that has the commits which we lack, so that the group has to continue from our state. */
export function isLaterStateLost(transaction: Transaction, group: GroupRow): boolean {
  if (resyncStateOf(transaction, group.key) !== 'stale' || !isLastListedDevice(transaction, group))
    return false
  const removalTimes = group.members.map(({ name, deviceKey }) => {
    const contact = transaction.find('contacts', name)
    return contact?.unlistedAtMs?.[bytesToHex(deviceKey)] ?? contact?.retiredAtMs ?? 0
  })
  const lastMs = Math.max(...removalTimes)
  return !transaction
    .list('waiting')
    .some((row) => row.group === group.key && row.arrivedAtMs > lastMs)
}
