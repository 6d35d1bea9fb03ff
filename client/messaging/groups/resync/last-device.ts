/** Detects that no device is left in a group that could answer our resync. */

import { bytesToHex } from '../../../../proto/basics/bytes.js'
import type { GroupRow, LeafRow } from '../../store/rows/group-rows.js'
import type { Transaction } from '../../store/transactions.js'
import { canMove } from '../commits/sequencer-moves.js'
import { resyncStateOf } from './resync-state.js'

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
