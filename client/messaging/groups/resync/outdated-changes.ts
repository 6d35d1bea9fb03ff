/**
 * Reviews what this device knows about members when a Welcome replaces its state, and so skips commits. Those may have removed
 * any name, and added it again, unless one of its leaves is unchanged. The user's own changes stay.
 */

import { putConversationAndEmit } from '../../conversations/conversation-view.js'
import { hasKey, loadMlsState, memberDevicesOf } from '../../membership/group-states.js'
import {
  dropPendingAdditions,
  dropPendingChanges,
  isRemovalQueued,
} from '../../membership/pending-changes.js'
import { hasPermission } from '../../membership/permissions.js'
import { clearRemovalsOfMembers } from '../../membership/removed-senders.js'
import {
  describeGroup,
  type Member,
  type MlsGroupHandle,
  unchangedMembers,
} from '../../mls/group.js'
import { isOnLaterBranch } from '../../mls/sequencer-move.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { unprovenDepartures } from '../../store/group-records.js'
import type { AnnouncedRemoval, GroupRow } from '../../store/rows/group-rows.js'
import type { Transaction } from '../../store/transactions.js'
import { doubtMembers, isDepartureAlreadyShown } from '../departures.js'
import { isUnconfirmedAfterAbsence } from './resync-state.js'

/** Call it before the state `joined` is saved in place of `known`. */
export async function dropOutdatedChanges(
  deps: MessengerDeps,
  transaction: Transaction,
  known: GroupRow,
  joined: MlsGroupHandle,
): Promise<void> {
  const { key, removals = [] } = known
  const welcome = describeGroup(joined)
  const unchanged = unchangedMembers(await loadMlsState(deps, transaction, key), joined)
  const mayBeBack = (name: string): boolean => !unchanged.some((member) => member.name === name)
  const isNew = ({ name, deviceKey }: Member): boolean =>
    !hasKey(memberDevicesOf(known, name), deviceKey)
  dropPendingChanges(transaction, key, ({ want, name, deviceKey }) =>
    deviceKey === undefined
      ? want === 'remove' &&
        mayBeBack(name) &&
        isDepartureAlreadyShown(transaction, known, name) &&
        !removals.some((one) => one.name === name && one.by === deps.name)
      : want === 'add' && memberDevicesOf(welcome, name).length === 0,
  )
  // `repeatChangesOfLostBranch` handles the announcements of another branch.
  const isStillToBeMade = ({ name, by }: AnnouncedRemoval): boolean =>
    memberDevicesOf(welcome, by).length > 0 &&
    hasPermission(welcome, by, 'manage') &&
    ((by === deps.name && isRemovalQueued(transaction, key, name)) ||
      !(mayBeBack(name) || mayBeBack(by) || isOnLaterBranch(welcome.epoch, known.epoch)))
  transaction.put('groups', {
    ...(transaction.find('groups', key) ?? known),
    removals: removals.filter(isStillToBeMade),
    kept: [],
  })
  clearRemovalsOfMembers(transaction, {
    key,
    members: welcome.members.filter((member) => mayBeBack(member.name) || isNew(member)),
  })
  for (const { name } of welcome.members.filter(isNew))
    unprovenDepartures.remove(transaction, key, name)
  doubtMembers(transaction, key, known.awaited)
  if (isUnconfirmedAfterAbsence(transaction, key))
    withdrawAutomaticAdmissions(deps, transaction, known)
}

/** Leaves the join requests that the link's rule had approved to the user. Their senders may have joined and been removed. */
function withdrawAutomaticAdmissions(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, conversation }: GroupRow,
): void {
  const row = transaction.find('conversations', conversation)
  if (!row?.door?.knocks.length) return
  const knocks = row.door.knocks.map((knock) => {
    const { admitted = 'by-hand', ...waiting } = knock
    if (admitted === 'by-hand') return knock
    dropPendingAdditions(transaction, key, knock.name)
    return waiting
  })
  putConversationAndEmit(deps, transaction, { ...row, door: { ...row.door, knocks } })
}
