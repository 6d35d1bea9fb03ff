/**
 * Posts our pending commit. The sequencer either gives it the slot or returns the commit that holds it. The transaction
 * that applies our commit also queues it for all members. After a crash in between, the same commit is posted again and
 * gets the same answer.
 */

import { equalBytes } from '../../../../proto/basics/bytes.js'
import { matchesDevice } from '../../membership/change-targets.js'
import { loadMlsState, memberDevicesOf, saveMlsStateAndRow } from '../../membership/group-states.js'
import { commitEndOfMembership } from '../../membership/kept-names.js'
import { founderOf } from '../../membership/membership.js'
import { isOnlyLeafUpdatePending, pendingChangesOf } from '../../membership/pending-changes.js'
import { decodeGroup, describeGroup, wipeGroupSecrets } from '../../mls/group.js'
import { isOnLaterBranch } from '../../mls/sequencer-move.js'
import { commitTriesMax } from '../../runtime/limits.js'
import {
  errorMessageOf,
  isAnyHomeNodeOnline,
  isRetryable,
  type MessengerDeps,
  retryAtMs,
} from '../../runtime/messenger-deps.js'
import { stepWithLookups } from '../../runtime/step-with-lookups.js'
import { dropObsoleteWelcomes } from '../../send/invitations.js'
import { queueRedundantCopy, sealAndQueueEnvelopes } from '../../send/outgoing-envelopes.js'
import { unansweredAbsences } from '../../store/group-records.js'
import type {
  GroupChangeRow,
  GroupRow,
  LeafRow,
  PendingCommitRow,
} from '../../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../../store/transactions.js'
import { deviceKeysByName } from '../new-group.js'
import { receiveCommitCopy } from '../resync/commit-copies.js'
import { isMissingCommits } from '../resync/missed-commits.js'
import { isUnconfirmedAfterAbsence } from '../resync/resync-state.js'
import { askAboutAbsence, markStateStale } from '../resync/stale-groups.js'
import { isRoleChange, isRoleChangeDone } from '../roles/role-changes.js'
import { resumeAbandonedCommit, wasAbandoned } from './abandoned-commits.js'
import { closeEpoch, runStepsAfterCommit } from './after-commit.js'
import { replacementOf } from './ask-sequencer.js'
import {
  appendUnconfirmedCommit,
  commitSlotOf,
  isSlotForgotten,
  ownUnconfirmedCommitOf,
} from './commit-order.js'
import { claimSlot, type Slot } from './commit-slots.js'
import { handleCommitConflict } from './incoming-commits.js'
import { nextLeafUpdate } from './leaf-updates.js'
import {
  isSequencerGone,
  logSilentSinceMs,
  needsCommitsFromMembers,
  replaceSequencerIfGone,
  silenceAfter,
} from './sequencer-failover.js'
import { scheduleMoveRecord } from './sequencer-moves.js'
import { claimStandbySlot, nextClaimAtMs } from './unordered-commits.js'

export async function postPendingCommit(
  deps: MessengerDeps,
  pending: PendingCommitRow,
): Promise<void> {
  const row = deps.transactions.find('groups', pending.key)
  if (row === undefined) return
  if (pending.isUnordered && !(await claimStandbySlot(deps, row, pending))) return
  if (pending.isMove || pending.isUnordered)
    return deps.transactions.step((transaction) => applyOwnCommit(deps, transaction, pending))
  const markStale = async (transaction: Transaction) => markStateStale(deps, transaction, row.key)
  let ordered: Slot
  try {
    ordered = await claimSlot(deps, row, pending)
  } catch (error) {
    if (deps.signal.aborted) return
    const { sinceMs, storedMs } = silenceAfter(
      deps,
      error,
      pending.silentSinceMs ?? logSilentSinceMs(deps, row),
    )
    if ((await replaceSequencerIfGone(deps, row, error, sinceMs)) || deps.signal.aborted) return
    if (isSlotForgotten(error) || needsCommitsFromMembers(deps, row, error, sinceMs))
      return deps.transactions.step(markStale)
    const silent = { ...pending, silentSinceMs: storedMs }
    await postponePendingCommit(deps, silent, isRetryable(error), errorMessageOf(error))
    // The log is not read while our commit is pending.
    if (storedMs !== undefined) await receiveCommitCopy(deps, row)
    return
  }
  if (ordered.isDisputed) {
    await deps.transactions.step(async (transaction) =>
      isUnconfirmedAfterAbsence(transaction, row.key)
        ? askAboutAbsence(deps, transaction, row.key)
        : markStale(transaction),
    )
  } else if (ordered.outcome === 'stored' || equalBytes(ordered.messageId, pending.messageId)) {
    // The slot may be free only because the members moved on so long ago that the sequencer has forgotten it. Then no
    // member would follow our commit.
    // A move outranks the later epochs that we have heard of. An abandoned commit got its slot before our absence.
    const isSuspect =
      !ordered.isLater &&
      !wasAbandoned(deps.transactions, pending) &&
      isMissingCommits(deps, deps.transactions, row.key) &&
      !startsBranch(deps, pending)
    await deps.transactions.step(async (transaction) => {
      // A resync or a successor may have withdrawn the commit while the answer was on its way.
      if (!transaction.find('pendingCommits', row.key))
        await resumeAbandonedCommit(deps, transaction, row.key, pending.commit)
      if (!isSuspect || isSafeToApply(transaction, row.key))
        await applyOwnCommit(deps, transaction, pending)
      if (isSuspect) await markStale(transaction)
    })
  } else {
    const { envelope } = ordered
    try {
      await stepWithLookups(deps, (transaction) =>
        handleCommitConflict(deps, transaction, pending, envelope),
      )
    } catch (error) {
      if (deps.signal.aborted) return
      const answered = { ...pending, silentSinceMs: undefined }
      await postponePendingCommit(deps, answered, isRetryable(error), errorMessageOf(error))
    }
  }
}

/**
 * Whether to apply our commit although the group seems to be in a later epoch. Unless this device was away, the
 * messages that suggest so are probably forged, and the members will follow the commit. If they do not, an empty commit
 * has at least not shown the user a change that never happened.
 */
function isSafeToApply(reading: RowReader, key: string): boolean {
  return !reading.find('resyncs', key)?.isAfterAbsence && isOnlyLeafUpdatePending(reading, key)
}

/** Applies our commit after it has won its slot or needs none, and sends it to the other members. */
async function applyOwnCommit(
  deps: MessengerDeps,
  transaction: Transaction,
  posted: PendingCommitRow,
): Promise<void> {
  const before = transaction.find('groups', posted.key)
  const pending = transaction.find('pendingCommits', posted.key)
  if (before === undefined || !pending || !equalBytes(pending.messageId, posted.messageId)) return
  const current = await loadMlsState(deps, transaction, pending.key)
  const next = decodeGroup(deps.engine, pending.next)
  transaction.remove('pendingCommits', pending.key)
  const { added } = pending
  const isRemoving = describeGroup(next).members.length < before.members.length + added.length
  const isLeafUpdate = !isRemoving && added.length === 0
  // After a move, the new sequencer knows nothing of the commit's slot.
  if (isOnLaterBranch(describeGroup(next).epoch, before.epoch))
    transaction.remove('unconfirmedCommits', pending.key)
  else
    transaction.put(
      'unconfirmedCommits',
      appendUnconfirmedCommit(transaction.find('unconfirmedCommits', pending.key), {
        ...(await ownUnconfirmedCommitOf(deps, transaction, before, pending)),
        isLeafUpdate,
      }),
    )
  if (pending.isMove) scheduleMoveRecord(deps, transaction, before, pending)
  // A commit that only adds members keeps our leaf.
  const schedule = (isRemoving || added.length === 0) && { leafUpdate: nextLeafUpdate(deps) }
  const isResumed = wasAbandoned(transaction, pending)
  await closeEpoch(deps, transaction, before.key, next)
  const after = saveMlsStateAndRow(transaction, next, { ...before, encrypted: 0, ...schedule })
  unansweredAbsences.remove(transaction, before.key)
  wipeGroupSecrets(current)
  const changes = pendingChangesOf(transaction, after.key)
  for (const change of changes) {
    // An abandoned commit may come from a restored copy, whose original has used the keys of the new epoch.
    if (change.want === 'refresh' && isResumed) continue
    const isDone = isRoleChange(change)
      ? (after.roles === undefined && founderOf(transaction, after) !== deps.name) ||
        isRoleChangeDone(after, deps.name, change)
      : isChangeFulfilled(change, after, pending.added)
    if (isDone) transaction.remove('pendingChanges', change.key)
  }
  // The commit may still list a name without a device that the user has removed since.
  for (const name of after.roles?.seniority ?? [])
    if (memberDevicesOf(before, name).length === 0)
      commitEndOfMembership(deps, transaction, after.key, name)
  await queueCommitAndWelcome(deps, transaction, before, pending, changes)
  const { unlisted = [], ended = [] } = pending
  await runStepsAfterCommit(deps, transaction, {
    before,
    after,
    origin: before,
    committer: deps.engine,
    arrivedAtMs: deps.timeMs(),
    effectiveAtMs: deps.timeMs(),
    added,
    departure: { unlisted, marked: unlisted, ended, mayReturn: true },
    message: pending.commit,
    isLeafUpdate,
  })
}

function isChangeFulfilled(
  { want, name, deviceKey }: GroupChangeRow,
  { members }: GroupRow,
  added: PendingCommitRow['added'],
): boolean {
  if (want === 'refresh') return true
  // `updateKeptNames` drops this change, whoever has committed it.
  if (want === 'end-membership') return false
  if (want === 'renew') return added.some((one) => matchesDevice(one, name, deviceKey))
  const isIn = members.some((leaf) => matchesDevice(leaf, name, deviceKey))
  return want === 'add' ? isIn : !isIn
}

/**
 * Queues the commit for all previous members except the creator, who gets it from the sequencer, and the Welcome for
 * the new members. If the group's own sequencer has not stored the commit, absent members may not find it in any log. So
 * all mailboxes get it, and keep it as long as a Welcome.
 */
async function queueCommitAndWelcome(
  deps: MessengerDeps,
  transaction: Transaction,
  before: GroupRow,
  pending: PendingCommitRow,
  changes: readonly GroupChangeRow[],
): Promise<void> {
  const { commit: message, welcome, added } = pending
  const { conversation, key: group, creator } = before
  const invitedAtMs = dropObsoleteWelcomes(transaction, group, added)
  // A re-added device gets the Welcome instead. If it has not asked for that, it looks for the commit, which only a slot puts
  // into the log.
  const needsCommit = (leaf: LeafRow): boolean =>
    !added.some((one) => equalBytes(one.deviceKey, leaf.deviceKey)) ||
    (pending.isUnordered === true &&
      !changes.some(
        ({ request, name, deviceKey }) => request && matchesDevice(leaf, name, deviceKey),
      ))
  const recipients = deviceKeysByName(before.members.filter(needsCommit))
  const isForCreator = recipients
    .get(creator)
    ?.some((key) => !equalBytes(key, deps.engine.deviceKey))
  const hasSlot = !pending.isMove && !pending.isUnordered
  const replacement = replacementOf(deps, before)
  const isLasting = !hasSlot || replacement !== undefined
  const isGroup = !conversation.startsWith('@')
  // An older client gets the commits of a direct conversation again with later messages.
  const needsSpare = isGroup || before.upkeep !== undefined
  const slot = before.upkeep && commitSlotOf(pending)
  if ((isForCreator || slot) && hasSlot && needsSpare) {
    queueRedundantCopy(
      deps,
      transaction,
      { ...pending, recipient: creator, group, ...(slot && { slot }) },
      replacement ?? before.sequencer,
    )
  }
  if (!isLasting) recipients.delete(creator)
  const change = { conversation, group, needsSpare }
  await sealAndQueueEnvelopes(deps, transaction, { ...change, message, recipients, isLasting })
  if (welcome === undefined) return
  const outgoing = { ...change, message: welcome, recipients: deviceKeysByName(added) }
  await sealAndQueueEnvelopes(deps, transaction, {
    ...outgoing,
    needsSpare: isGroup,
    isInvitation: true,
    invitedAtMs,
  })
}

async function postponePendingCommit(
  deps: MessengerDeps,
  pending: PendingCommitRow,
  isWorthRepeating: boolean,
  reason: string,
): Promise<void> {
  await deps.transactions.step(async (transaction) => {
    const current = transaction.find('pendingCommits', pending.key)
    if (current === undefined || !equalBytes(current.messageId, pending.messageId)) return
    // While only a leaf update waits, the warning is held back until a change that the user asked for waits too.
    const isQuiet = isOnlyLeafUpdatePending(transaction, pending.key)
    const tried = current.attempts + 1
    const attempts = isQuiet ? Math.min(tried, commitTriesMax - 1) : tried
    // A sequencer that has refused permanently is still asked now and then, because it may have been wrong.
    const dueAtMs = isWorthRepeating
      ? retryAtMs(deps, attempts)
      : nextClaimAtMs(deps, transaction, pending.key)
    const { silentSinceMs: sinceMs } = pending
    transaction.put('pendingCommits', { ...current, attempts, dueAtMs, silentSinceMs: sinceMs })
    if (isQuiet || (isWorthRepeating && attempts !== commitTriesMax)) return
    const conversation = transaction.find('groups', pending.key)?.conversation
    transaction.emitAfterCommit({
      kind: 'warning',
      code: 'group-stuck',
      sentence:
        isAnyHomeNodeOnline(deps) && isSequencerGone(deps, sinceMs)
          ? 'The home node that confirms changes of this group has been offline for more than a day. If it does not come back, create a new group.'
          : `The home node that confirms changes of this group did not accept them: ${reason}`,
      ...(conversation !== undefined && { conversation }),
    })
  })
}

function startsBranch({ engine }: MessengerDeps, { next, epoch }: PendingCommitRow): boolean {
  return isOnLaterBranch(describeGroup(decodeGroup(engine, next)).epoch, epoch)
}
