/** Tells whether the mailboxes may still bring a commit or a Welcome, so that other work on a group should wait. */
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { logReadIntervalMs } from '../../runtime/timings.js'
import type { WaitingRow } from '../../store/rows/queue-rows.js'

/**
 * Whether our group states are as current as they can be, because the mailbox was read in this run. If no home node
 * answers, it is enough that the last read was recent.
 */
export function isUpToDate({ homes, transactions, timeMs, timings }: MessengerDeps): boolean {
  const present = homes()
  if (present.some(({ readAtMs }) => readAtMs !== undefined)) return true
  if (present.some(({ state }) => state === 'live' || state === 'connecting')) return false
  const readAtMs = transactions.list('homes').map((home) => home.readAtMs)
  return timeMs() - Math.max(...readAtMs, 0) <= timings.awayMs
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

/** Whether a message waits only for its turn, or for its first lookup. */
export function isAboutToBeRead({ dueAtMs, why, attempts }: WaitingRow): boolean {
  return dueAtMs === 0 || (why === 'uncertified' && attempts === 0)
}
