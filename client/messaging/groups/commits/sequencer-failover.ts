/**
 * Handles a sequencer that is no longer available. A home node orders a group's commits for as long as the creator
 * lists it. If the creator has left that node, all members switch to the same one of the creator's other home nodes. If
 * the node is gone but still listed, or the creator's name is retired, a member moves the group to one of its own home nodes
 * (`sequencer-moves.ts`). A direct conversation, or a group with an older client, continues in a new MLS group instead.
 */

import { ClientError } from '../../../core/errors.js'
import { isNodeUnresponsive } from '../../../core/requests/failures.js'
import { mustAddWithoutSlot } from '../../legacy/absent-recreator.js'
import { leavesThatRepeatCommits, shouldAvoidRenewal } from '../../legacy/missed-leaf-updates.js'
import { sequencerGoneReason } from '../../legacy/recreation-reasons.js'
import { dayMs } from '../../mail/timings.js'
import { hasKey } from '../../membership/group-states.js'
import {
  isLeafUpdateChange,
  ownTurnIndex,
  pendingChangesOf,
} from '../../membership/pending-changes.js'
import {
  isAnyHomeNodeOnline,
  isKnownUnregistered,
  type MessengerDeps,
  newRequestDeadline,
} from '../../runtime/messenger-deps.js'
import { lookUpIfRegistered, stepWithLookups } from '../../runtime/step-with-lookups.js'
import { goneForDevicesMs, recreateTurnMs } from '../../runtime/timings.js'
import { logReads } from '../../store/group-records.js'
import type { GroupChangeRow, GroupRow } from '../../store/rows/group-rows.js'
import type { WaitingRow } from '../../store/rows/queue-rows.js'
import { continueInNewMlsGroup } from '../recreate-group.js'
import { isMissingCommits } from '../resync/missed-commits.js'
import { isUnconfirmedAfterAbsence, needsMemberHelp } from '../resync/resync-state.js'
import { isNotHome } from './ask-sequencer.js'
import { dropPendingChangesAndCommits, hasHeldCommit, mustDeferNextCommit } from './commit-order.js'
import { waitForTurnToMove } from './move-turns.js'
import { canMove, moveSequencer } from './sequencer-moves.js'
import { bypassSequencer, readdOwnDeviceWithoutSlot } from './unordered-commits.js'

/** Since when the sequencer has not answered, by the nodes' clocks. */
export interface Silence {
  /** The time to act on. It is set only if one of our own home nodes answers, because otherwise we may be the one that is offline. */
  readonly sinceMs: number | undefined
  /** The time to store. It outlasts our own outages, or a laptop that sleeps every night would never count a whole day. */
  readonly storedMs: number | undefined
}

/**
 * Returns the silence of the sequencer after an attempt that has failed.
 * @param beforeMs The time that was stored after the previous attempt.
 */
export function silenceAfter(
  deps: MessengerDeps,
  error: unknown,
  beforeMs: number | undefined,
): Silence {
  const isSilent = isNodeUnresponsive(error) && isAnyHomeNodeOnline(deps)
  const sinceMs = isSilent ? (beforeMs ?? deps.timeMs()) : undefined
  const isUnanswered =
    error instanceof ClientError && ['timeout', 'unreachable'].includes(error.code)
  return { sinceMs, storedMs: sinceMs ?? (isUnanswered ? beforeMs : undefined) }
}

/** Returns since when the sequencer has not answered our reads of its log, if the last one was recent. */
export function logSilentSinceMs(
  { transactions, clock }: MessengerDeps,
  { key, epoch }: GroupRow,
): number | undefined {
  const read = logReads.find(transactions, key)
  return read?.epoch === epoch && clock.nowMs() - read.atMs < dayMs ? read.silentSinceMs : undefined
}

/**
 * Whether the sequencer has been silent for long enough to count as gone. Nodes are often off for hours and then
 * return.
 */
export function isSequencerGone(
  { timings, earliestTimeMs }: MessengerDeps,
  sinceMs: number | undefined,
): sinceMs is number {
  return sinceMs !== undefined && earliestTimeMs() - sinceMs > timings.goneMs
}

/**
 * Gives the conversation a new sequencer if its own is gone for good. The creator's registration decides whether
 * the node is still a home node, not the node's own refusal.
 * @param error The error with which posting a commit failed.
 * @param sinceMs Since when the sequencer has been silent.
 * @returns Whether the change can now be made without that node. If not, the caller retries it later.
 */
export async function replaceSequencerIfGone(
  deps: MessengerDeps,
  group: GroupRow,
  error: unknown,
  sinceMs: number | undefined,
): Promise<boolean> {
  const { key, conversation } = group
  const { transactions } = deps
  const row = transactions.find('conversations', conversation)
  const isPair = row?.kind === 'pair'
  const hasSuccessor = transactions.find('conversations', row?.successor ?? '') !== undefined
  try {
    const hasEnded =
      row?.continuedIn !== undefined || (isPair && (await isCreatorRetired(deps, group, error)))
    if (hasEnded && isPair && (await readdOwnDeviceWithoutSlot(deps, key))) return true
    const keepsMlsGroup =
      !hasEnded && !hasSuccessor && (canMove(group) || (await mustAddWithoutSlot(deps, group)))
    const isGone =
      hasEnded ||
      (isPair
        ? await mustRecreateDirect(deps, group, error, sinceMs)
        : await mustRecreateGroup(deps, group, error, sinceMs, keepsMlsGroup))
    if (!isGone) return false
    if (keepsMlsGroup) {
      await waitForTurnToMove(deps, group)
      return await stepWithLookups(deps, async (transaction) => {
        if (!hasCurrentMemberList(deps, group)) return false
        return (
          (await moveSequencer(deps, transaction, group)) ||
          bypassSequencer(deps, transaction, group)
        )
      })
    }
    // Another device may have recreated the group already. Then only the old group's pending changes remain to be
    // dropped.
    if (transactions.find('groups', key)?.isSuperseded === false && !hasSuccessor && !hasEnded)
      await continueInNewMlsGroup(deps, conversation, isPair ? '' : sequencerGoneReason)
  } catch (failure) {
    if (failure instanceof ClientError) return false
    throw failure
  }
  await deps.transactions.step(async (transaction) =>
    dropPendingChangesAndCommits(transaction, key),
  )
  return true
}

/**
 * Whether we have missed commits of a group that its sequencer will not show. Only the members can help then.
 */
export function needsCommitsFromMembers(
  deps: MessengerDeps,
  group: GroupRow,
  error: unknown,
  sinceMs: number | undefined,
): boolean {
  const { transactions } = deps
  const { key, conversation } = group
  if (needsMemberHelp(transactions, key)) return false
  // Our own removal is applied only once the sequencer or a member has confirmed it.
  if (hasHeldCommit(transactions, key) && canMove(group))
    return isNotHome(error) || isUnknownName(error) || hasWaitedForNode(deps, sinceMs)
  if (conversation.startsWith('@') && !isUnconfirmedAfterAbsence(transactions, key)) return false
  return isLogLost(deps, group, error, sinceMs) && isMissingCommits(deps, transactions, key)
}

/** Whether the sequencer refuses for good, or has been silent for a day. A returning device waits no longer than a new one. */
export function isLogLost(
  deps: MessengerDeps,
  group: GroupRow,
  error: unknown,
  sinceMs: number | undefined,
): boolean {
  if (isNotHome(error) || isUnknownName(error) || isSequencerGone(deps, sinceMs)) return true
  return isReturning(deps, group) && hasWaitedForNode(deps, sinceMs)
}

function hasWaitedForNode({ earliestTimeMs }: MessengerDeps, sinceMs = Infinity): boolean {
  return earliestTimeMs() - sinceMs > goneForDevicesMs
}

/** Whether this device is back after a long absence, and should not wait for the sequencer. */
function isReturning({ transactions }: MessengerDeps, group: GroupRow): boolean {
  if (!isUnconfirmedAfterAbsence(transactions, group.key)) return false
  // A device that has given up on the log before does not wait for another day.
  return (
    transactions.find('resyncs', group.key)?.forgottenEpoch !== undefined ||
    !shouldAvoidRenewal(transactions, group) ||
    leavesThatRepeatCommits(transactions, group).length > 0
  )
}

async function mustRecreateDirect(
  deps: MessengerDeps,
  group: GroupRow,
  error: unknown,
  sinceMs: number | undefined,
): Promise<boolean> {
  const isRefused = isNotHome(error)
  if (!(isRefused || isNodeUnresponsive(error))) return false
  const { goneMs, catchUpMs } = deps.timings
  // A new MLS group costs the users nothing, so a device that cannot read this one does not wait for a day.
  const newcomer = pendingChangesOf(deps.transactions, group.key).find((change) =>
    ['add', 'renew'].includes(change.want),
  )
  const turnMs = newcomer
    ? (ownTurnIndex(group, newcomer.name, []) + 1) * catchUpMs - goneMs
    : ownTurnIndex(group, '', []) * recreateTurnMs
  const { homeNodes } = await deps.nameCache.lookUpAndNotify(
    group.creator,
    newRequestDeadline(deps),
    {
      isFresh: isRefused,
    },
  )
  return (
    (!hasKey(homeNodes, group.sequencer) && !deps.nameCache.isUnconfirmed(group.creator)) ||
    isSequencerGone(deps, sinceMs === undefined ? undefined : sinceMs + turnMs)
  )
}

async function mustRecreateGroup(
  deps: MessengerDeps,
  group: GroupRow,
  error: unknown,
  sinceMs: number | undefined,
  keepsMlsGroup: boolean,
): Promise<boolean> {
  const { transactions, timings, nameCache } = deps
  if (!hasCurrentMemberList(deps, group)) return false
  if (isNotHome(error) || isUnknownName(error)) {
    try {
      const { homeNodes } = await nameCache.lookUpAndNotify(
        group.creator,
        newRequestDeadline(deps),
        {
          isFresh: true,
        },
      )
      return !hasKey(homeNodes, group.sequencer) && !nameCache.isUnconfirmed(group.creator)
    } catch (failure) {
      // A mirror's refusal to answer is not an absence.
      if (failure instanceof ClientError && failure.code === 'unknown-name') return true
      throw failure
    }
  }
  const timeouts = pendingChangesOf(transactions, group.key).map((change) =>
    sequencerTimeoutMs(deps, group, change, keepsMlsGroup),
  )
  return (
    sinceMs !== undefined &&
    deps.earliestTimeMs() - sinceMs > Math.min(timings.goneForRenewalsMs, ...timeouts)
  )
}

/** Returns how long a pending change waits for a silent sequencer. */
function sequencerTimeoutMs(
  { timings }: MessengerDeps,
  group: GroupRow,
  { want, name, deviceKey, request }: GroupChangeRow,
  keepsMlsGroup: boolean,
): number {
  // A member's device cannot read the group meanwhile. All members want to add it, so they take turns.
  if ((group.upkeep || keepsMlsGroup) && deviceKey && (want === 'add' || request))
    return Math.min(
      timings.goneMs,
      goneForDevicesMs + ownTurnIndex(group, name, []) * timings.catchUpMs,
    )
  return isLeafUpdateChange({ want }) || (want === 'renew' && !request)
    ? timings.goneForRenewalsMs
    : timings.goneMs
}

export function isUnknownName(error: unknown): boolean {
  return (
    error instanceof ClientError &&
    [error.code, error.details.refusal?.code].includes('unknown-name')
  )
}

/**
 * Whether this device knows the membership well enough to replace the sequencer. One that has missed a commit would bring
 * removed members back, and one that is being removed must not decide.
 */
function hasCurrentMemberList(
  { transactions }: MessengerDeps,
  { key, conversation }: GroupRow,
): boolean {
  // Messages of a rival commit must not stop the move that ends the fork.
  const isOfRival = ({ why }: WaitingRow): boolean =>
    why === 'unproven' && !mustDeferNextCommit(transactions, key)
  return (
    transactions.find('conversations', conversation)?.standing === 'open' &&
    transactions.find('resyncs', key) === undefined &&
    !transactions.list('waiting').some((row) => row.group === key && !isOfRival(row)) &&
    !hasHeldCommit(transactions, key)
  )
}

/** Whether a lookup confirms the sequencer's refusal that the creator's name is retired. */
async function isCreatorRetired(
  deps: MessengerDeps,
  { creator }: GroupRow,
  error: unknown,
): Promise<boolean> {
  if (!isUnknownName(error)) return false
  await lookUpIfRegistered(deps, creator, newRequestDeadline(deps), { isFresh: true })
  return isKnownUnregistered(deps, creator)
}
