/**
 * Moves a group whose state may be stale through the states of `resync-state.ts`. Each such group has a row in the table
 * `resyncs`. The sequencer's log comes first (`commit-log.ts`). Then members are asked by a rejoin request outside MLS,
 * because both sides may no longer share any keys. A direct conversation that nobody repairs is recreated.
 */

import { equalBytes } from '../../../../proto/basics/bytes.js'
import { hasKeyChanged } from '../../contacts/contacts.js'
import { isNotesToSelf } from '../../conversations/conversation-view.js'
import { hasReceipt } from '../../conversations/delivery-states.js'
import { noteUnreadableMessage } from '../../conversations/gap-notes.js'
import { doubtLifetime } from '../../conversations/unconfirmed-lifetime.js'
import { mayBeForkedByOlderClient } from '../../legacy/direct-forks.js'
import type { MemberMessage } from '../../legacy/implicit-confirmation.js'
import { confirmsStateImplicitly } from '../../legacy/implicit-confirmation.js'
import { awaitsLeafUpdates } from '../../legacy/missed-leaf-updates.js'
import { seemsReplaced } from '../../legacy/missed-successors.js'
import { probeWithEmptyCommit } from '../../legacy/probes.js'
import { loadMlsState } from '../../membership/group-states.js'
import {
  dropPendingAdditions,
  dropPendingChanges,
  dropRequestedRenewal,
  failedClaimsOf,
  joinedUnreplacedGroups,
  pendingChangesOf,
  repeatFailedClaimsSoon,
} from '../../membership/pending-changes.js'
import { isOnLaterBranch } from '../../mls/sequencer-move.js'
import { decryptTriesMax } from '../../runtime/limits.js'
import {
  clampDueTime,
  longestRetryDelayMs,
  type MessengerDeps,
  rethrowIfFault,
  retryAtMs,
} from '../../runtime/messenger-deps.js'
import {
  falseAlarmPauseMs,
  forkCheckIntervalMs,
  jitteredBackoffMs,
  overtakingMs,
  waitingDeviceDoubtMs,
} from '../../runtime/timings.js'
import type { WorkQueue } from '../../runtime/work-queues.js'
import { recordMissedMembers } from '../../send/missed-members.js'
import { behindSinceMs } from '../../send/outdated-messages.js'
import { encryptAndQueueMessage } from '../../send/outgoing-messages.js'
import { restartDirectConversation } from '../../send/resend.js'
import { forkChecks, logReads, unansweredAbsences } from '../../store/group-records.js'
import type { GroupRow, ResyncRow } from '../../store/rows/group-rows.js'
import type { Transaction } from '../../store/transactions.js'
import { updatesPartitionOf } from '../../store/update-rows.js'
import { abandonPendingCommit } from '../commits/abandoned-commits.js'
import { dropPendingChangesAndCommits } from '../commits/commit-order.js'
import { isForgottenOwnCommit } from '../commits/made-commits.js'
import { canMove, repairsForks } from '../commits/sequencer-moves.js'
import { confirmDoubtedMembers, doubtMembers } from '../departures.js'
import { groupsLeftSince } from '../leave-notes.js'
import { continueInNewMlsGroup } from '../recreate-group.js'
import { resendOutdatedSettings } from '../shared-settings.js'
import { askMembersIfStateIsCurrent, leavesSupportingRejoin } from './ask-members.js'
import { isDeviceWaiting, isLaterStateLost } from './early-ends.js'
import { dueAfterFetch } from './fetch-progress.js'
import { applyReportedDepartures } from './former-members.js'
import { isMissingCommits, lastSkippedCommitAtMs, recordFalseAlarm } from './missed-commits.js'
import { dropRestoredChanges } from './restored-changes.js'
import { isStateCurrent, logVerdictOf, needsMemberHelp, resyncStateOf } from './resync-state.js'

/**
 * Marks the state of a group as possibly stale, which starts a resync.
 * @param sinceMs When the resync starts, by the nodes' clocks.
 */
export function startResync(
  deps: MessengerDeps,
  transaction: Transaction,
  group: string,
  sinceMs: number,
  cause: Pick<ResyncRow, 'isAfterAbsence' | 'isAfterGap'> = {},
): void {
  // An old pending commit would claim a slot that may have been taken long ago.
  if (cause.isAfterAbsence || cause.isAfterGap)
    abandonPendingCommit(deps, transaction, group, { keepsWelcome: true })
  logReads.remove(transaction, group)
  const known = transaction.find('groups', group)
  if (known && cause.isAfterAbsence) doubtLifetime(transaction, known)
  for (const name of known?.awaited ?? []) dropPendingAdditions(transaction, group, name)
  doubtMembers(transaction, group, known?.awaited)
  const dueAtMs = deps.clock.nowMs()
  const row = { key: group, sinceMs, asked: [], isForgotten: false, attempts: 0, dueAtMs }
  transaction.put('resyncs', { ...row, ...cause })
}

/** Turns to other sources for overdue commits, once a read of the log has not supplied them. */
export function seekCommitsWithoutLog(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): void {
  const verdict = logVerdictOf(transaction, key)
  if (verdict === undefined || transaction.find('groups', key)?.isSuperseded) return
  if (needsMemberHelp(transaction, key)) return
  // A sequencer that the group has left may never answer again.
  const epoch = transaction.find('groups', key)?.epoch ?? 0
  const hasMissedMove = transaction
    .list('waiting')
    .some((row) => row.group === key && isOnLaterBranch(row.epoch, epoch))
  if (hasMissedMove || verdict === 'current' || verdict === 'incomplete')
    markStateStale(deps, transaction, key)
  else if (verdict === 'unsupported') probeWithEmptyCommit(deps, transaction, key)
  // The sequencer may have refused our claim before these messages were read. Another refusal shows that the log is lost.
  else if (failedClaimsOf(transaction, key).some((claim) => claim.silentSinceMs === undefined))
    repeatFailedClaimsSoon(deps, transaction, key)
}

/**
 * Marks our group state as stale beyond what the sequencer can repair, so that a member has to help. Either the next
 * slot is free although the group has moved on, or it is taken by a commit that we cannot get.
 */
export function markStateStale(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  cause: Partial<
    Pick<
      ResyncRow,
      'isAfterAbsence' | 'hasLostOwnCommit' | 'renewedBy' | 'renewedEpoch' | 'dueAtMs'
    >
  > = {},
): void {
  const before = transaction.find('resyncs', key)
  const read = logReads.find(transaction, key)
  if (before === undefined) startResync(deps, transaction, key, deps.timeMs())
  transaction.remove('pendingCommits', key)
  // Another read of the log would not help.
  if (read !== undefined) logReads.put(transaction, key, read)
  dropPendingChanges(transaction, key, ({ want }) => want === 'refresh')
  const resync = transaction.find('resyncs', key)
  if (resync === undefined) return
  const dueAtMs = deps.clock.nowMs()
  const forgottenEpoch = transaction.find('groups', key)?.epoch
  transaction.put('resyncs', {
    ...resync,
    isForgotten: true,
    forgottenEpoch,
    attempts: 0,
    dueAtMs,
    ...cause,
  })
}

/** Stops our changes until a member answers, also if we had stopped waiting for an answer after our absence. */
export function askAboutAbsence(deps: MessengerDeps, transaction: Transaction, key: string): void {
  if (transaction.find('groups', key))
    markStateStale(deps, transaction, key, { isAfterAbsence: true })
}

/**
 * Postpones the next resync check after a missed commit has arrived, so that the commits after it have time to arrive
 * too.
 */
export function postponeResync(deps: MessengerDeps, transaction: Transaction, key: string): void {
  const resync = transaction.find('resyncs', key)
  if (resync === undefined || !(resync.isForgotten || resync.asked.length > 0)) return
  transaction.put('resyncs', { ...resync, dueAtMs: deps.clock.nowMs() + deps.timings.turnMs })
}

/** Ends the resync of a group whose state is current, and resumes its pending changes. */
export function finishResync(deps: MessengerDeps, transaction: Transaction, key: string): void {
  if (needsMemberHelp(transaction, key)) recordFalseAlarm(deps, transaction, key)
  if (resyncStateOf(transaction, key) === 'confirmed') confirmDoubtedMembers(deps, transaction, key)
  transaction.remove('resyncs', key)
  unansweredAbsences.remove(transaction, key)
  const nowMs = deps.clock.nowMs()
  for (const change of pendingChangesOf(transaction, key)) {
    if (change.dueAtMs > nowMs) transaction.put('pendingChanges', { ...change, dueAtMs: nowMs })
  }
}

/**
 * Gives up the waiting messages of epochs that this device never had, and adds a `messages-lost` note.
 * @param epoch The first epoch that can be decrypted.
 */
async function dropWaitingMessages(
  deps: MessengerDeps,
  transaction: Transaction,
  group: string,
  conversation: string,
  epoch = Number.POSITIVE_INFINITY,
): Promise<void> {
  const lost = transaction.list('waiting').filter((row) => row.group === group && row.epoch < epoch)
  for (const row of lost) transaction.remove('waiting', row.key)
  if (lost[0]) await noteUnreadableMessage(deps, transaction, conversation, lost[0].arrivedAtMs)
}

/**
 * Completes a resync after a member has added this device again. Messages that wait for the keys of missed epochs are
 * lost. Our own messages since the absence were probably unreadable, so they are resent. A recipient that has one
 * already recognizes its id.
 */
export async function completeRejoin(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  stale: GroupRow = group,
): Promise<void> {
  const { conversation, key, epoch } = group
  const sinceMs = behindSinceMs(transaction, key, deps.timeMs())
  const joinedAtMs = Math.max(sinceMs, lastSkippedCommitAtMs(transaction, group))
  await recordMissedMembers(deps, transaction, stale, group, joinedAtMs)
  // We have judged the rejoin requests of others by the state that was stale.
  for (const member of group.members) dropRequestedRenewal(transaction, key, member)
  await resendOutdatedSettings(deps, transaction, key, sinceMs)
  finishResync(deps, transaction, key)
  await dropWaitingMessages(deps, transaction, key, conversation, epoch)
  const newest = await Promise.all(
    [updatesPartitionOf(conversation), conversation].map((shelf) =>
      transaction.readNewestHistory(shelf),
    ),
  )
  const own = newest.flat().filter(({ deliveries, sentAtMs }) => deliveries && sentAtMs >= sinceMs)
  for (const row of own.reverse()) {
    const names = Object.entries(row.deliveries ?? {})
      .filter(([, delivery]) => !hasReceipt(delivery))
      .map(([name]) => name)
      .filter((name) => group.members.some((leaf) => leaf.name === name))
    const current = transaction.find('groups', key)
    if (current !== undefined && names.length > 0)
      await encryptAndQueueMessage(deps, transaction, current, row, names)
  }
}

/** Ends a resync if this message confirms our state, as the receipt for a rejoin request does. */
export function checkResyncConfirmation(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  message: MemberMessage,
): void {
  const ids = message.content.kind === 'receipt' ? message.content.ids : []
  for (const { key, asked, hasLostOwnCommit } of transaction.list('resyncs')) {
    // A member who is behind as well can confirm a state that our own commit has ended.
    if (!hasLostOwnCommit && asked.some((id) => ids.some((one) => equalBytes(one, id))))
      finishResync(deps, transaction, key)
  }
  if (confirmsStateImplicitly(deps, transaction, group, message))
    finishResync(deps, transaction, group.key)
}

export function resyncDueTimes(deps: MessengerDeps): WorkQueue[] {
  const delayMsMax = longestRetryDelayMs(deps.timings)
  return deps.transactions
    .list('resyncs')
    .filter(({ key }) => resyncStateOf(deps.transactions, key) !== 'reading-log')
    .map(({ key, dueAtMs }) => {
      return { queue: key, dueAtMs: dueAfterFetch(deps, clampDueTime(deps, dueAtMs, delayMsMax)) }
    })
}

export async function runResync(deps: MessengerDeps, key: string): Promise<void> {
  const { transactions, signal } = deps
  const pair = await transactions.step((transaction) => advanceResync(deps, transaction, key))
  if (pair === undefined) return
  try {
    await continueInNewMlsGroup(deps, pair, '')
    await transactions.step(async (transaction) => {
      transaction.remove('resyncs', key)
      dropPendingChangesAndCommits(transaction, key)
      const old = transaction.find('groups', key)
      if (old !== undefined) await restartDirectConversation(deps, transaction, old)
      await dropWaitingMessages(deps, transaction, key, pair)
    })
  } catch (error) {
    // The resync is retried when its row is due again.
    if (!signal.aborted) rethrowIfFault(error)
  }
}

/**
 * Performs the next step of a group's resync.
 * @returns The key of a direct conversation that must be recreated, if any.
 */
async function advanceResync(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): Promise<string | undefined> {
  const { timings, timeMs, clock } = deps
  const resync = transaction.find('resyncs', key)
  // A group that we have left is still resynced for as long as the outbox keeps an envelope, so that the members can
  // decrypt our leave note.
  const left = groupsLeftSince(transaction, timeMs() - timings.outboxMs)
  const group = [...joinedUnreplacedGroups(transaction), ...left].find((one) => one.key === key)
  if (resync === undefined) return undefined
  if (group === undefined) {
    transaction.remove('resyncs', key)
    dropPendingChangesAndCommits(transaction, key)
    return undefined
  }
  if (resync.isForgotten && (resync.forgottenEpoch ?? group.epoch) < group.epoch) {
    transaction.put('resyncs', { ...resync, isForgotten: false, attempts: 0 })
    return undefined
  }
  const attempts = resync.attempts + 1
  const backoffMs = jitteredBackoffMs(attempts, timings.catchUpMs, timings.checkMaxMs, deps.random)
  // A start time in the future came from a wrong clock.
  const sinceMs = Math.min(resync.sinceMs, timeMs())
  // One attempt follows each limit: that for a waiting device, and the day after which more answers count (`isResyncUnanswered`).
  const untilLimitsMs = [waitingDeviceDoubtMs, timings.doubtMs / 2]
    .map((limitMs) => sinceMs + limitMs + overtakingMs - timeMs())
    .filter((untilMs) => untilMs > overtakingMs)
  const delayMs = Math.min(backoffMs, ...untilLimitsMs)
  const next: ResyncRow = { ...resync, sinceMs, attempts, dueAtMs: clock.nowMs() + delayMs }
  transaction.put('resyncs', next)
  switch (resyncStateOf(transaction, key)) {
    case 'stale':
    case 'awaiting-welcome': {
      const isPair = transaction.find('conversations', group.conversation)?.kind === 'pair'
      const mayGetUpdates =
        isPair &&
        awaitsLeafUpdates(deps, transaction, group, next) &&
        (await leavesSupportingRejoin(deps, transaction, group)).length > 0
      // No new group can include a retired name, or one whose new key is not accepted. This device then has to be added again.
      const peer = transaction.find('contacts', group.conversation.slice(1))
      const canRecreate = isPair && !(peer && (peer.retiredAtMs || hasKeyChanged(peer)))
      if (canRecreate && !mayGetUpdates) return group.conversation
      if (timeMs() - sinceMs > timings.doubtMs && isLaterStateLost(transaction, group)) {
        await applyReportedDepartures(deps, transaction, group)
        await dropWaitingMessages(deps, transaction, key, group.conversation)
        finishResync(deps, transaction, key)
        unansweredAbsences.put(transaction, key, { atMs: timeMs() })
      } else await askMembersIfStateIsCurrent(deps, transaction, group, next)
      return undefined
    }
    case 'confirmed':
    case 'asking-members':
      await awaitMemberAnswer(deps, transaction, group, next)
      return undefined
    case 'in-sync':
    case 'reading-log':
      return undefined
  }
}

/** Asks members about a state that is not known to be stale, until one answers or the resync times out. */
async function awaitMemberAnswer(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  resync: ResyncRow,
): Promise<void> {
  const { key, attempts, sinceMs } = resync
  if (resync.asked.length === 0 && seemsReplaced(transaction, group))
    return askMembersIfStateIsCurrent(deps, transaction, group, resync)
  if (isMissingCommits(deps, transaction, key)) return seekCommitsWithoutLog(deps, transaction, key)
  // A restore can erase our own departure, which the log lacks until an admin has committed it.
  const mayHaveLeft = group.roles !== undefined && group.upkeep !== undefined
  if (resync.isAfterGap && isStateCurrent(transaction, key) && !mayHaveLeft)
    return finishResync(deps, transaction, key)
  // Waiting messages are read first. They may show that commits are missing, and would be unreadable once a member
  // re-adds this device.
  if (attempts <= decryptTriesMax && transaction.list('waiting').some((row) => row.group === key))
    return transaction.put('resyncs', { ...resync, dueAtMs: retryAtMs(deps, attempts) })
  // A fork is repaired by a move, or by recreating a direct conversation.
  const timeoutMs =
    isDeviceWaiting(transaction, group) && (canMove(group) || group.conversation.startsWith('@'))
      ? Math.min(waitingDeviceDoubtMs, deps.timings.doubtMs)
      : deps.timings.doubtMs
  const hasNobodyToAsk = group.members.length === 1 && isNotesToSelf(transaction, key, deps.name)
  if (deps.timeMs() - sinceMs <= timeoutMs && !hasNobodyToAsk)
    return askMembersIfStateIsCurrent(deps, transaction, group, resync)
  // No member has answered and nothing shows that commits are missing, so our changes wait no longer.
  finishResync(deps, transaction, key)
  if (resync.isAfterAbsence)
    unansweredAbsences.put(transaction, key, { atMs: deps.timeMs(), asked: resync.asked })
}

/**
 * Starts a resync as after an absence if the commit in our epoch's slot is our own. This device was then restored from an
 * older copy, and anything may have changed since. No member can fake that, because the commit is signed.
 */
export async function resyncIfRestored(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  commit: Uint8Array | undefined,
): Promise<void> {
  if (commit === undefined) return
  const state = await loadMlsState(deps, transaction, key)
  if (!(await isForgottenOwnCommit(deps, transaction, key, state, commit))) return
  if (!transaction.find('resyncs', key)?.hasLostOwnCommit)
    dropRestoredChanges(deps, transaction, key)
  markStateStale(deps, transaction, key, { isAfterAbsence: true, hasLostOwnCommit: true })
}

/**
 * Starts a resync after a message that does not fit the keys of its epoch. Its sender may be on a fork, as after a sequencer
 * was restored from a backup. Anybody can forge such a message, so this happens once a day in an epoch.
 */
export function resyncAfterUndecryptable(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
): void {
  const { key, epoch } = group
  if (mayBeForkedByOlderClient(deps, transaction, group)) {
    markStateStale(deps, transaction, key)
    return
  }
  const read = logReads.find(transaction, key)
  const isRecent =
    read?.epoch === epoch && Math.abs(deps.clock.nowMs() - read.atMs) < falseAlarmPauseMs
  const checkedAgoMs = Math.abs(deps.timeMs() - (forkChecks.find(transaction, key)?.atMs ?? 0))
  if (
    !repairsForks(group) ||
    isRecent ||
    checkedAgoMs < forkCheckIntervalMs ||
    transaction.find('resyncs', key)
  )
    return
  forkChecks.put(transaction, key, { atMs: deps.timeMs() })
  startResync(deps, transaction, key, deps.timeMs())
}
