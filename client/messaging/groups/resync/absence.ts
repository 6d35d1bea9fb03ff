/**
 * How long we were away. Home nodes forget who had a place in a group's order, and the changes that waited for us, when
 * these messages expire. Whoever was away for longer cannot know whether a group has gone on without it: its own next
 * change would take a place that is long taken, and begin a branch that nobody follows. So groups are in doubt then
 * (`doubts.ts`).
 */
import { bytesToHex } from '../../../../proto/basics/bytes.js'
import type { MessengerParts } from '../../runtime/messenger-parts.js'
import { groupsLeftSince } from '../left-notes.js'
import { livingGroups } from '../pending-changes.js'
import { putDoubt } from './doubts.js'

/** Of the row that stands for every home node before such rows were kept. */
export const anyHome = ''
/** Whoever reads his mailbox every two minutes need not write that down each time. */
const notedMs = 3_600_000
/** Clocks of nodes differ by less. */
const backMs = 86_400_000

/** Older clients did not record when they read the mailbox, so the arrival of the newest message stands in for that. */
export async function rememberLastRead(parts: MessengerParts): Promise<void> {
  const { transactions, timeMs } = parts
  if (transactions.list('homes').length > 0) return
  const arrivals = [0]
  for (const { key } of transactions.list('conversations')) {
    const [newest] = await transactions.page(key, Number.MAX_SAFE_INTEGER, 1)
    arrivals.push(newest?.arrivedAtMs ?? 0)
  }
  const newestMs = Math.max(...arrivals)
  const readAtMs = newestMs === 0 ? timeMs() : newestMs
  await transactions.step(async (transaction) => {
    transaction.put('homes', { key: anyHome, readAtMs })
  })
}

/** How long ago something last happened, by one clock. What is in the future was written when that clock was wrong. */
function sinceLast(atMs: number, timesMs: readonly number[]): number {
  return atMs - Math.max(0, ...timesMs.filter((timeMs) => timeMs <= atMs + backMs))
}

/**
 * A home node has given us all that it kept. We were away only if its clock and ours both say so: each may be wrong.
 * @param atMs by its clock
 */
export async function noteRead(
  parts: MessengerParts,
  node: Uint8Array,
  atMs: number,
): Promise<void> {
  const notedAgoMs = atMs - (parts.transactions.find('homes', bytesToHex(node))?.readAtMs ?? 0)
  if (notedAgoMs >= 0 && notedAgoMs < notedMs) return
  await parts.transactions.step(async (transaction) => {
    // At any of them: whoever was away finds all of them unread.
    const reads = transaction.list('homes')
    const readAtOwnMs = parts.clock.nowMs()
    transaction.put('homes', { key: bytesToHex(node), readAtMs: atMs, readAtOwnMs })
    if (reads.length === 0) return
    const byNodes = reads.map((read) => read.readAtMs)
    const byUs = reads.map((read) => read.readAtOwnMs ?? read.readAtMs)
    const awayMs = Math.min(sinceLast(atMs, byNodes), sinceLast(readAtOwnMs, byUs))
    if (awayMs <= parts.timings.awayMs) return
    const sinceMs = Math.min(atMs, parts.timeMs())
    // A leave note that was written during the absence may be unreadable for the others.
    const groups = [...livingGroups(transaction), ...groupsLeftSince(transaction, sinceMs - awayMs)]
    for (const group of groups)
      putDoubt(parts, transaction, group.key, sinceMs, { isAfterAbsence: true })
  })
}

/**
 * Whether our mailbox was read in this run, so that groups are as current as they can be. Where no home node answers, it
 * counts that we were not away for long.
 */
export function isUpToDate({ homes, transactions, timeMs, timings }: MessengerParts): boolean {
  const present = homes()
  if (present.some(({ readAtMs }) => readAtMs !== undefined)) return true
  if (present.some(({ state }) => state === 'live' || state === 'connecting')) return false
  const readAtMs = transactions.list('homes').map((home) => home.readAtMs)
  return timeMs() - Math.max(...readAtMs, 0) <= timings.awayMs
}
