/** Tells whether the mailboxes may still bring a commit or a Welcome, so that other work on a group should wait. */
import { isBackAfterAbsence } from '../../membership/own-absence.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { firstReadsWaitMs, loginAfterOpeningMs, logReadIntervalMs } from '../../runtime/timings.js'
import type { WorkQueue } from '../../runtime/work-queues.js'
import type { WaitingRow } from '../../store/rows/queue-rows.js'
import type { RowReader } from '../../store/transactions.js'
import { resyncStateOf } from './resync-state.js'

/**
 * Whether our group states are as current as they can be, because the mailbox was read in this run. If no home node
 * answers, it is enough that the last read was recent.
 */
export function isUpToDate(deps: MessengerDeps): boolean {
  const { homes, transactions, timeMs, timings } = deps
  if (isBeforeFirstRead(deps)) return false
  if (homes().some(({ readAtMs }) => readAtMs !== undefined)) return true
  const readAtMs = transactions.list('homeNodes').map((home) => home.readAtMs)
  return timeMs() - Math.max(...readAtMs, 0) <= timings.awayMs
}

/** Whether a home node is about to be read for the first time in this run, or since a long absence. */
function isBeforeFirstRead(deps: MessengerDeps): boolean {
  const present = deps.homes()
  return (
    present.some(({ state }) => state === 'live' || state === 'connecting') &&
    (present.every(({ readAtMs }) => readAtMs === undefined) || isAbsenceUnrecorded(deps))
  )
}

/** Whether a long absence has yet to start its resyncs, because the device has just woken up or is still storing its first read. */
function isAbsenceUnrecorded(deps: MessengerDeps): boolean {
  const { transactions, clock, timings } = deps
  return (
    isBackAfterAbsence(deps, transactions) &&
    transactions
      .list('homeNodes')
      .every(({ readAtMs, readAtOwnMs = readAtMs }) => clock.nowMs() - readAtOwnMs > timings.awayMs)
  )
}

/** Whether this run has just begun, and may be about to read a mailbox for the first time. */
export function isStartingUp({ homes, clock, openedAtMs, timings }: MessengerDeps): boolean {
  const ageMs = clock.elapsedMs() - openedAtMs
  const present = homes()
  if (present.length === 0) return ageMs < loginAfterOpeningMs
  return (
    ageMs < timings.callTimeoutMs &&
    present.some(
      ({ state, readAtMs }) =>
        readAtMs === undefined && (state === 'live' || state === 'connecting'),
    )
  )
}

/** Postpones a search for a commit or Welcome until the mailboxes are read and their Welcomes handled, within limits. */
export function dueAfterFetch(deps: MessengerDeps, dueAtMs: number): number {
  const soonMs = deps.clock.nowMs() + deps.timings.repeatFromMs
  const isFetching = deps
    .homes()
    .some(({ state, readAtMs }) => state === 'live' && readAtMs === undefined)
  const hasWelcome = deps.transactions
    .list('waiting')
    .some((row) => row.group === '' && isAboutToBeRead(row))
  const mustWait =
    !isUpToDate(deps) || hasWelcome || (isFetching && soonMs < dueAtMs + logReadIntervalMs)
  return mustWait ? Math.max(dueAtMs, soonMs) : dueAtMs
}

/**
 * Postpones receipts, gap requests and answers while a group's commits are being fetched. The members could not decrypt what
 * we encrypt for an old epoch, and would note a lost message.
 * @param queues Their names begin with the key of a conversation.
 */
export function dueAfterCatchingUp(deps: MessengerDeps, queues: readonly WorkQueue[]): WorkQueue[] {
  const { clock, timings } = deps
  const nowMs = clock.nowMs()
  return queues.map(({ queue, dueAtMs }) => ({
    queue,
    dueAtMs:
      dueAtMs <= nowMs && isCatchingUp(deps, queue.split('/')[0] ?? '')
        ? nowMs + timings.repeatFromMs
        : dueAtMs,
  }))
}

/**
 * Postpones gap requests and answers until this run has read its mailboxes. These may hold answers or a later request, and a
 * day's bytes would be spent on contents that have arrived. A program that logs in only briefly cannot wait for that.
 */
export function dueAfterFirstReads(deps: MessengerDeps, queues: WorkQueue[]): WorkQueue[] {
  const { clock, timings } = deps
  if (timings.loginPatienceMs > 0 || !(isStartingUp(deps) || isBeforeFirstRead(deps))) return queues
  const soonMs = clock.nowMs() + timings.repeatFromMs
  return queues.map(({ queue, dueAtMs }) => ({ queue, dueAtMs: Math.max(dueAtMs, soonMs) }))
}

/** Whether the commits of a group are being fetched. */
export function isCatchingUp(deps: MessengerDeps, key: string): boolean {
  const { transactions, clock } = deps
  const mayLogIn = clock.elapsedMs() - deps.openedAtMs < loginAfterOpeningMs
  return (
    transactions.find('groups', key) !== undefined &&
    ((mayLogIn ? !isUpToDate(deps) : isBeforeFirstRead(deps)) ||
      resyncStateOf(transactions, key) === 'reading-log' ||
      hasMessagesAboutToBeRead(transactions, key))
  )
}

/** Whether a message of a group waits only for its turn, its first lookup, or the sequencer's first answer. */
export function hasMessagesAboutToBeRead(reading: RowReader, key: string): boolean {
  return reading
    .list('waiting')
    .some(
      (row) => row.group === key && (isAboutToBeRead(row) || isAboutToBeConfirmed(reading, row)),
    )
}

/** Whether a message waits only for its turn, or for its first lookup. */
export function isAboutToBeRead({ dueAtMs, why, attempts }: WaitingRow): boolean {
  return dueAtMs === 0 || (why === 'uncertified' && attempts === 0)
}

/** Whether a message waits for the sequencer's first answer about a commit. */
function isAboutToBeConfirmed(reading: RowReader, { group, why }: WaitingRow): boolean {
  const commit = why === 'unproven' ? reading.find('unconfirmedCommits', group) : undefined
  return commit?.attempts === 0 && (!commit.isOwn || commit.dueAtMs === 0)
}

/**
 * Whether the waiting messages of a group could overtake their sender's removal. That may be behind a deferred commit, or in a
 * mailbox that this run is about to read.
 */
export function mayOvertakeRemoval(deps: MessengerDeps, key: string): boolean {
  const { transactions, clock, openedAtMs } = deps
  if (transactions.find('conversations', key)?.kind !== 'group') return false
  if (clock.elapsedMs() - openedAtMs < firstReadsWaitMs && isStartingUp(deps)) return true
  return (
    transactions.find('unconfirmedCommits', key) !== undefined &&
    transactions
      .list('waiting')
      .some((row) => row.group === key && isAboutToBeConfirmed(transactions, row))
  )
}
