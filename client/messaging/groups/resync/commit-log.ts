/**
 * Catches up from the sequencer's log of commits, after a long absence or when messages of a later epoch wait. Only a
 * member in an epoch knows the id of its slot, so each commit costs one request.
 */

import { retryDelayMs } from '../../../../proto/basics/exponential-delay.js'
import { distrustLaterAdmins } from '../../membership/admin-deletions.js'
import { hasKey, loadMlsState } from '../../membership/group-states.js'
import { absentSinceMs } from '../../membership/own-absence.js'
import {
  isAdmin,
  isCommitAllowed,
  isConditionalCommit,
  wasCommitAllowed,
} from '../../membership/permissions.js'
import { removedAtMs } from '../../membership/removed-senders.js'
import { decryptAndVerifyMessage } from '../../mls/messages.js'
import type { Device } from '../../mls/roles.js'
import { commitSlotsMax } from '../../runtime/limits.js'
import {
  clampDueTime,
  type MessengerDeps,
  newRequestDeadline,
  rethrowIfFault,
} from '../../runtime/messenger-deps.js'
import { stepWithLookups } from '../../runtime/step-with-lookups.js'
import { logReadIntervalMs, overtakingMs } from '../../runtime/timings.js'
import { earliestPerQueue, type WorkQueue } from '../../runtime/work-queues.js'
import { type LogVerdict, lastSlots, logCopyReads, logReads } from '../../store/group-records.js'
import type { GroupRow } from '../../store/rows/group-rows.js'
import type { WaitingRow } from '../../store/rows/queue-rows.js'
import type { RowReader, Transaction } from '../../store/transactions.js'
import { resumeAbandonedCommit } from '../commits/abandoned-commits.js'
import { retryWaitingMessages } from '../commits/after-commit.js'
import { askSequencer } from '../commits/ask-sequencer.js'
import { hasUnconfirmedCommit, openWinningCommit } from '../commits/commit-order.js'
import { nextSlot, readSlot, readSlotAtNode } from '../commits/commit-slots.js'
import { applyCommit } from '../commits/incoming-commits.js'
import { isLogLost, silenceAfter } from '../commits/sequencer-failover.js'
import {
  firstSlotOf,
  knownStandbyNodesOf,
  mayFollowCopy,
  offerCommitCopies,
  receiveCommitCopy,
} from './commit-copies.js'
import { dueAfterFetch, isAboutToBeRead } from './fetch-progress.js'
import { isMissingCommits } from './missed-commits.js'
import { isCommitInMailbox, releaseEarlierMessages } from './missed-removals.js'
import { isReadingLogAfterAbsence, resyncStateOf } from './resync-state.js'
import { resyncIfRestored, seekCommitsWithoutLog } from './stale-groups.js'

export function commitLogDueTimes(deps: MessengerDeps): WorkQueue[] {
  const { transactions, clock } = deps
  const resyncs = transactions
    .list('resyncs')
    .filter(({ key }) => resyncStateOf(transactions, key) === 'reading-log')
    .map(({ key, sinceMs }) => ({
      queue: key,
      dueAtMs: clock.nowMs() - Math.abs(deps.timeMs() - sinceMs),
    }))
  const retries = transactions
    .list('resyncs')
    .flatMap(({ key }) => retryOfFailedRead(deps, key) ?? [])
  const early = transactions.list('waiting').flatMap((row) => readForMessage(deps, row) ?? [])
  // The mailboxes go first: they may hold the commits, with the times at which removals took effect.
  return earliestPerQueue([...resyncs, ...retries, ...early])
    .filter(({ queue }) => !isBusy(transactions, queue))
    .map(({ queue, dueAtMs }) => ({ queue, dueAtMs: dueAfterFetch(deps, dueAtMs) }))
}

/** Returns the read that a waiting message calls for. Its epoch may be forged, so fruitless reads keep a distance. */
function readForMessage(deps: MessengerDeps, row: WaitingRow): WorkQueue | undefined {
  const { transactions, timings } = deps
  const epoch = transactions.find('groups', row.group)?.epoch
  if (row.why !== 'future-epoch' || epoch === undefined || row.epoch <= epoch) return undefined
  const read = logReads.find(transactions, row.group)
  const fetchedAtMs = clampDueTime(deps, row.untilMs - timings.waitingMs, 0)
  if (read?.epoch !== epoch) {
    // A message that has waited in the mailbox causes a read at once, so that a short visit shows it.
    const waitedMs = Math.abs(deps.timeMs() - row.arrivedAtMs)
    return {
      queue: row.group,
      dueAtMs: Math.max(fetchedAtMs, deps.clock.nowMs() + overtakingMs - waitedMs),
    }
  }
  if (fetchedAtMs <= read.atMs) return retryOfFailedRead(deps, row.group)
  return { queue: row.group, dueAtMs: read.atMs + logReadIntervalMs }
}

function retryOfFailedRead(
  { transactions, timings }: MessengerDeps,
  key: string,
): WorkQueue | undefined {
  const read = logReads.find(transactions, key)
  if (!read?.failures || read.epoch !== transactions.find('groups', key)?.epoch) return undefined
  const longestMs = read.verdict === 'unavailable' ? logReadIntervalMs : timings.checkMaxMs
  const delays = { firstMs: overtakingMs, longestMs }
  return { queue: key, dueAtMs: read.atMs + retryDelayMs(read.failures - 1, delays) }
}

/** Whether other work on the group comes first. A message may justify the next commit, as a leave note does a takeover. */
function isBusy(reading: RowReader, key: string): boolean {
  return (
    reading.find('pendingCommits', key) !== undefined ||
    hasUnconfirmedCommit(reading, key) ||
    resyncStateOf(reading, key) === 'awaiting-welcome' ||
    reading.list('waiting').some((row) => row.group === key && isAboutToBeRead(row))
  )
}

/** Applies the next commit of a group from the log, or records why there is none. */
export async function runCommitLogRead(deps: MessengerDeps, key: string): Promise<void> {
  const group = deps.transactions.find('groups', key)
  if (group === undefined) return
  const atMs = deps.clock.nowMs()
  // The sequencer has just failed, so it would cost a timeout for each further commit.
  const copy = logCopyReads.find(deps.transactions, key)
  if (copy?.epoch === group.epoch && (await readFromCopies(deps, group, [copy.node]))) return
  let failures = 0
  let sinceMs: number | undefined
  const verdict = await readNextCommit(deps, group).catch((error: unknown) => {
    if (!deps.signal.aborted) rethrowIfFault(error)
    const last = logReads.find(deps.transactions, key)
    const earlier = last?.epoch === group.epoch ? last : undefined
    failures = 1 + (earlier?.failures ?? 0)
    const silence = silenceAfter(deps, error, earlier?.silentSinceMs)
    sinceMs = silence.storedMs
    return isLogLost(deps, group, error, silence.sinceMs)
      ? ('incomplete' as const)
      : ('unavailable' as const)
  })
  if (verdict === undefined || deps.signal.aborted) return
  const isResyncing = deps.transactions.find('resyncs', key) !== undefined
  const standby = isResyncing ? await otherNodesToRead(deps, group, verdict, failures) : []
  if (await readFromCopies(deps, group, standby)) return
  await deps.transactions.step(async (transaction) => {
    if (transaction.find('groups', key)?.epoch !== group.epoch) return
    // A Welcome may wait for this read. It must be handled before a member answers our rejoin request.
    const hasLeft = transaction.find('conversations', group.conversation)?.standing === 'left'
    if (hasLeft || isReadingLogAfterAbsence(transaction, key)) retryWaitingMessages(transaction, '')
    logReads.put(transaction, key, {
      epoch: group.epoch,
      verdict,
      failures,
      silentSinceMs: sinceMs,
      atMs,
    })
    if (isMissingCommits(deps, transaction, key)) seekCommitsWithoutLog(deps, transaction, key)
  })
  if (sinceMs !== undefined) await receiveCommitCopy(deps, group)
}

/**
 * Returns the nodes that may have the commit that the sequencer has not supplied. Only a group without an older client has copies.
 * But if the sequencer has answered, another home node may have replaced it at the time of that commit.
 */
async function otherNodesToRead(
  deps: MessengerDeps,
  group: GroupRow,
  verdict: LogVerdict,
  failures: number,
): Promise<Uint8Array[]> {
  const mayHaveBeenReplaced = verdict === 'incomplete' && failures === 0
  if (!mayHaveBeenReplaced && (!group.upkeep || verdict === 'current')) return []
  if (mayHaveBeenReplaced)
    await deps.nameCache
      .lookUpAndNotify(group.creator, newRequestDeadline(deps))
      .catch((error: unknown) => {
        if (!deps.signal.aborted) rethrowIfFault(error)
      })
  return knownStandbyNodesOf(deps, group)
}

/** @returns Undefined if the group has changed, through this read or meanwhile. */
async function readNextCommit(
  deps: MessengerDeps,
  group: GroupRow,
): Promise<LogVerdict | undefined> {
  const first = await firstSlotOf(deps, group)
  if (first === undefined) return undefined
  for (let slot = first, count = 0; count < commitSlotsMax; slot = nextSlot(slot), count++) {
    const { node, content } = await askSequencer(
      deps,
      group,
      async (asked) => ({
        node: asked,
        content: await readSlotAtNode(deps, group, slot, asked),
      }),
      (answer) => typeof answer.content !== 'string',
    )
    if (content === 'unsupported') return content
    if (content === 'evicted') return 'incomplete'
    if (content === 'free') {
      // A slot is also free at a node that has lost or forgotten the group. Such a node lacks our last commit too.
      const last = lastSlots.find(deps.transactions, group.key)
      // A replacement may have only a copy of our last commit, and lack that of the next.
      if (group.upkeep && !hasKey([group.sequencer, last?.replacement ?? group.sequencer], node))
        return 'incomplete'
      const isKnown =
        last?.epoch === group.epoch &&
        (await readSlotAtNode(deps, group, last.order, node)) !== 'free'
      // A restored device that knows no earlier slot was in sync some days ago, like any device that commits.
      const resync = deps.transactions.find('resyncs', group.key)
      const isRecent = resync?.isAfterGap && !resync.isAfterAbsence && group.epoch === 1
      return isKnown || isRecent ? 'current' : 'incomplete'
    }
    const apply = (options: { readonly isLastSlot: boolean }) =>
      stepWithLookups(deps, (transaction) =>
        applyFromLog(deps, transaction, group, content.envelope, options),
      )
    let outcome = await apply({ isLastSlot: false })
    // The log has no times of arrival. A conditional commit may have been premature, and then the members have used the next slot.
    if (outcome === 'conditional' && (await readSlot(deps, group, nextSlot(slot))) === 'free')
      outcome = await apply({ isLastSlot: true })
    if (outcome === 'conditional') return 'incomplete'
    if (outcome !== 'forbidden') return outcome
  }
  return 'incomplete'
}

/**
 * Applies the next commit from a copy of the log, without a later confirmation. That is done only during a resync, in which a
 * member checks the resulting state. A copy never confirms a state.
 * @returns Whether the group has changed.
 */
function readFromCopies(
  deps: MessengerDeps,
  group: GroupRow,
  nodes: readonly Uint8Array[],
): Promise<boolean> {
  return offerCommitCopies(deps, group, nodes, async (transaction, envelope, copyAt) => {
    const options = { isLastSlot: true, copyAt }
    return (await applyFromLog(deps, transaction, group, envelope, options)) === undefined
  })
}

/** @throws LookupNeeded */
async function applyFromLog(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, epoch }: GroupRow,
  envelope: Uint8Array,
  { isLastSlot, copyAt }: { readonly isLastSlot: boolean; readonly copyAt?: Uint8Array },
): Promise<'forbidden' | 'conditional' | 'incomplete' | undefined> {
  const row = transaction.find('groups', key)
  if (row?.epoch !== epoch || isBusy(transaction, key)) return undefined
  const state = await loadMlsState(deps, transaction, key)
  const message = await openWinningCommit(deps, state, row.creator, envelope)
  if (message && (await resumeAbandonedCommit(deps, transaction, key, message))) return undefined
  const received = message && (await decryptAndVerifyMessage(deps.engine, state, message))
  if (received?.kind === 'own') await resyncIfRestored(deps, transaction, key, message)
  if (received?.kind !== 'commit' || (copyAt && !mayFollowCopy(deps, row, received)))
    return 'incomplete'
  const { summary, madeAtMs = 0 } = received
  const isAllowed =
    isCommitAllowed(deps, transaction, row, summary) ||
    (!copyAt &&
      removedAtMs(transaction, row, received.committer) === undefined &&
      madeAtMs > absentSinceMs(deps, transaction) &&
      wasCommitAllowed(deps, transaction, row, received))
  const isConditional = isConditionalCommit(deps, row, summary)
  if (!isAllowed && !isConditional) return 'forbidden'
  const goesFirst = isAllowed && !row.upkeep && !isCommitInMailbox(transaction, message, received)
  // A waiting leave note may justify the commit, whatever its time.
  if (
    !goesFirst &&
    releaseEarlierMessages(deps, transaction, key, isAllowed ? received.madeAtMs : undefined)
  )
    return undefined
  // The note or registration that justified a commit may be gone, and passing over the commit would then split the group.
  if (isConditional && !(isAllowed && isLastSlot)) return 'conditional'
  // An admin's device that we cannot verify may be forged, and may then promote anybody.
  const isUnverified = ({ name, deviceKey }: Device): boolean =>
    isAdmin(row, name) && !deps.nameCache.isDeviceKnown(name, deviceKey)
  if (isConditional && summary.added.some(isUnverified))
    distrustLaterAdmins(transaction, key, row, deps.timeMs())
  const { replacement } = lastSlots.find(transaction, key) ?? {}
  await applyCommit(deps, transaction, row, received, { message, isFromLog: true })
  const last = lastSlots.find(transaction, key)
  const after = transaction.find('groups', key)
  if (copyAt && after) {
    lastSlots.remove(transaction, key)
    logCopyReads.put(transaction, key, { atMs: deps.timeMs(), epoch: after.epoch, node: copyAt })
  } else if (last) lastSlots.put(transaction, key, { ...last, replacement })
  return undefined
}
