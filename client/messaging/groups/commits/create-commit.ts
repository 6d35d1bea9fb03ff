/** Creates our commit for some pending changes of a group, and stores it until `post-commit.ts` has found it a slot. */

import { equalBytes } from '../../../../proto/basics/bytes.js'
import { groupDevicesMax } from '../../../../proto/limits.js'
import { ClientError } from '../../../core/errors.js'
import { pinOwnerKeyIfNewContact } from '../../contacts/contacts.js'
import { doesChangeTargetLeaf, matchesDevice } from '../../membership/change-targets.js'
import { hasKey, loadMlsState } from '../../membership/group-states.js'
import { founderOf } from '../../membership/membership.js'
import { giveUpChange, isLeafUpdateChange } from '../../membership/pending-changes.js'
import { isCommitAllowed } from '../../membership/permissions.js'
import { describeDuplicateKey, type MembershipChange } from '../../mls/committing.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { creationTimes } from '../../store/group-records.js'
import type { GroupChangeRow, GroupRow, LeafRow } from '../../store/rows/group-rows.js'
import type { Transaction } from '../../store/transactions.js'
import { isOnlyUnlisted } from '../departures.js'
import type { AddableDevice } from '../new-group.js'
import { reviewRequestedRenewals } from '../resync/rejoin-requests.js'
import {
  filterAllowedChanges,
  isRoleChange,
  isRoleChangeDone,
  roleClaimForNextCommit,
} from '../roles/role-changes.js'
import { createSealedCommit, hasUnconfirmedCommit, mustDeferOwnCommit } from './commit-order.js'
import { moveSequencer } from './sequencer-moves.js'
import { endBypass } from './unordered-commits.js'

/**
 * Creates and stores a commit for the changes. Changes that the group already reflects are dropped, and may leave
 * nothing to commit.
 */
export async function createPendingCommit(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  wanted: readonly GroupChangeRow[],
  gathered: readonly AddableDevice[],
): Promise<void> {
  const row = transaction.find('groups', key)
  if (row === undefined || transaction.find('pendingCommits', key) !== undefined) return
  if (mustDeferOwnCommit(transaction, key)) return
  const isForked = await reviewRequestedRenewals(deps, transaction, row, wanted)
  // A Welcome ends a fork only if its branch ranks higher. The move needs a slot, because we may just be behind.
  if (isForked && (await moveSequencer(deps, transaction, row, { needsSlot: true }))) return
  // Changes may have been dropped while the key packages were fetched, and our role may have changed.
  const queued = wanted.filter((change) => transaction.find('pendingChanges', change.key))
  const changes = filterAllowedChanges(deps, transaction, row, queued)
  // A commit may also have removed a device meanwhile. Its renewal must not bring it back.
  const isMember = ({ name, deviceKey }: AddableDevice): boolean =>
    row.members.some((leaf) => matchesDevice(leaf, name, deviceKey))
  const addable = gathered.filter((one) =>
    changes.some(
      (change) =>
        doesChangeTargetLeaf('add', change, one) ||
        (doesChangeTargetLeaf('renew', change, one) && isMember(one)),
    ),
  )
  // A device that is re-added has its old leaf removed in the same commit.
  const isRenewed = (leaf: LeafRow) =>
    changes.some((change) => doesChangeTargetLeaf('renew', change, leaf)) &&
    addable.some((one) => equalBytes(one.deviceKey, leaf.deviceKey))
  const remove = row.members
    .filter((leaf) => leaf.leafIndex !== row.ownLeaf)
    .filter(
      (leaf) =>
        isRenewed(leaf) || changes.some((change) => doesChangeTargetLeaf('remove', change, leaf)),
    )
  const removed = remove.map(({ leafIndex }) => leafIndex)
  const staying = row.members.filter((leaf) => !isRenewed(leaf))
  const keys = staying.map(({ deviceKey }) => deviceKey)
  const isFirst = ({ deviceKey }: AddableDevice, i: number) =>
    addable.findIndex((one) => equalBytes(one.deviceKey, deviceKey)) === i
  const group = await loadMlsState(deps, transaction, key)
  const added = addable.filter((one, i) => {
    if (hasKey(keys, one.deviceKey) || !isFirst(one, i)) return false
    const fault = describeDuplicateKey(group, one.package, removed)
    if (fault !== undefined) giveUpChangesFor(deps, transaction, changes, one, fault)
    return fault === undefined
  })
  const isIdle = (change: GroupChangeRow) =>
    isRoleChange(change)
      ? isRoleChangeDone(row, deps.name, change)
      : needsNoCommit(change, added, remove)
  for (const change of changes.filter(isIdle)) transaction.remove('pendingChanges', change.key)
  if (added.length === 0 && hasUnconfirmedCommit(transaction, key))
    return endBypass(transaction, key)
  if (changes.every(isIdle)) return
  const claim = roleClaimForNextCommit(row, deps.name, changes)
  if (
    !isCommitAllowed(deps, transaction, row, { sender: deps.name, added, removed: remove, claim })
  ) {
    throw new ClientError('invalid-input', 'The group would have no admin.')
  }
  if (staying.length + added.length > groupDevicesMax) {
    // The devices that a member lists must not make the other changes fail with them.
    const others = changes.filter(
      ({ want, deviceKey }) => want !== 'add' || deviceKey === undefined,
    )
    if (others.length > 0 && others.length < changes.length)
      return createPendingCommit(deps, transaction, key, others, gathered)
    throw new ClientError('invalid-input', {
      code: 'group-too-large',
      limit: String(groupDevicesMax),
    })
  }
  const unlisted = remove
    .filter((leaf) => isOnlyUnlisted(transaction, row, leaf))
    .map(({ leafIndex }) => leafIndex)
  const ended = changes.filter(({ want }) => want === 'end-membership').map(({ name }) => name)
  const remaining = [...row.members.filter((leaf) => !remove.includes(leaf)), ...added]
  const lacksPeer =
    row.conversation.startsWith('@') && remaining.every(({ name }) => name === deps.name)
  const contents: MembershipChange = {
    ...(added.length > 0 && { add: added.map((one) => one.package) }),
    ...(remove.length > 0 && { remove: removed, unlisted }),
    claim,
    ended,
    founder: founderOf(transaction, row),
    createdAtMs: creationTimes.find(transaction, key)?.atMs,
    ...(lacksPeer && { absentPeer: row.conversation.slice(1) }),
  }
  const pending = await createSealedCommit(deps, transaction, row, group, contents)
  for (const { name } of added) pinOwnerKeyIfNewContact(deps, transaction, name)
  transaction.put('pendingCommits', {
    ...pending,
    added: added.map(({ name, deviceKey }) => ({ name, deviceKey })),
    ...(unlisted.length > 0 && { unlisted }),
    ...(ended.length > 0 && { ended }),
    ...(hasUnconfirmedCommit(transaction, key) && { isUnordered: true }),
    dueAtMs: deps.clock.nowMs(),
  })
}

/** Gives up the changes that add one device. The other devices are still added. */
function giveUpChangesFor(
  deps: MessengerDeps,
  transaction: Transaction,
  changes: readonly GroupChangeRow[],
  one: AddableDevice,
  reason: string,
): void {
  for (const change of changes) {
    if (doesChangeTargetLeaf('add', change, one)) giveUpChange(deps, transaction, change, reason)
  }
}

/** Whether the change contributes nothing to the commit. */
function needsNoCommit(
  change: GroupChangeRow,
  added: readonly AddableDevice[],
  removed: GroupRow['members'],
): boolean {
  if (isLeafUpdateChange(change)) return false
  const leaves = change.want === 'remove' ? removed : added
  return !leaves.some((leaf) => matchesDevice(leaf, change.name, change.deviceKey))
}
