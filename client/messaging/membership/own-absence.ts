/** Tells whether this device is returning from a long absence. `../groups/resync/absence.ts` records absences. */
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { HomeNodeRow } from '../store/rows/queue-rows.js'
import type { RowReader } from '../store/transactions.js'

/** Whether this device is reading its mailbox after a long absence, which is recorded only once it has finished. */
export function isBackAfterAbsence(
  { timeMs, timings }: MessengerDeps,
  reading: RowReader,
): boolean {
  return reading.list('homeNodes').every(({ readAtMs }) => timeMs() - readAtMs > timings.awayMs)
}

/** Whether a recorded absence has ended so recently that this device may still be catching up. */
export function hasRecentlyReturned(deps: MessengerDeps, reading: RowReader): boolean {
  return recentReturns(deps, reading).length > 0
}

/** Returns when the long absence began from which this device is returning, or Infinity if there is none. */
export function absentSinceMs(deps: MessengerDeps, reading: RowReader): number {
  const rows = reading.list('homeNodes')
  if (rows.length > 0 && isBackAfterAbsence(deps, reading))
    return Math.max(...rows.map(({ readAtMs }) => readAtMs))
  return Math.min(...recentReturns(deps, reading).map((row) => row.absentSinceMs ?? Infinity))
}

/** Returns the time before which this device may have missed messages, because it was not listed, was away, or was restored. */
export function mayHaveMissedBeforeMs(deps: MessengerDeps, reading: RowReader): number {
  if (isBackAfterAbsence(deps, reading)) return deps.timeMs()
  return Math.max(reading.find('contacts', deps.name)?.firstSeenMs ?? 0, lastReturnAtMs(reading))
}

/** Returns when this device last came back from a long absence or a restore, or 0 if it never has. */
export function lastReturnAtMs(reading: RowReader): number {
  const times = reading
    .list('homeNodes')
    .flatMap(({ returnedAtMs = 0, resyncedAtMs = 0 }) => [returnedAtMs, resyncedAtMs])
  return Math.max(0, ...times)
}

/** Whether a gap in a mailbox has suggested, around this time, that the device was restored from a copy. */
export function wasRestoredAround(
  { timings }: MessengerDeps,
  reading: RowReader,
  atMs: number,
): boolean {
  return reading
    .list('homeNodes')
    .some(({ resyncedAtMs = 0 }) => Math.abs(atMs - resyncedAtMs) < timings.awayMs)
}

function recentReturns({ timeMs, timings }: MessengerDeps, reading: RowReader): HomeNodeRow[] {
  return reading
    .list('homeNodes')
    .filter(({ returnedAtMs = 0 }) => timeMs() - returnedAtMs < timings.awayMs)
}
