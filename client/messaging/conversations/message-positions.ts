/**
 * Chooses the position of a message in the history. Callers page by positions, so they never change. Each choice therefore leaves
 * room for the messages that its author wrote in between and that are still on their way.
 */
import { historyPageMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { reorderingMs } from '../runtime/timings.js'
import type { HistoryRow } from '../store/rows/history-rows.js'
import type { Transaction } from '../store/transactions.js'
import { streamsRowOf, updateStreamsRow } from '../streams/streams.js'

/** A message's position (`place`) is a time in microseconds. */
export const positionsPerMs = 1_000

/**
 * The limit on how long before its arrival a message was written, and on how long ago it arrived. No mailbox keeps a
 * message this long.
 */
export const ageMaxMs = 30 * 86_400_000

/** The latest time, in the year 2255, that positions can encode. Later ones would not be exact integers. */
const positionTimeMsMax = 9_000_000_000_000

/** The most that a sender's clock may be ahead. Beyond that, our next message is dated by the arrival time instead. */
export const clockAheadMsMax = 86_400_000

/** Messages that are older than a Welcome by more than this were sent again. They arrive in any order, and need their own times. */
const welcomeTransitMsMax = 120_000

/** The age up to which late messages keep their distances. In positions, that is less than a week. */
const orderedAgeMsMax = 400 * 86_400_000

/** The room for each millisecond between messages that do not stand at their dates. An author's devices may write at once. */
const roomPerMs = 16

/** The most rows that are searched for one that the author had seen. */
const seenRowsMax = 200

/** The most rows that are searched for the author's other messages. One that is months late can be far from them. */
const neighbourRowsMax = 5_000

interface PlacedMessage {
  readonly conversation: string
  readonly sender: string
  readonly sentAtMs: number
  readonly arrivedAtMs: number
  readonly isWrittenHere?: boolean
}

type DatedPosition = Pick<HistoryRow, 'place' | 'sentAtMs'>

/** The rows between which a message belongs. */
interface Neighbours {
  readonly earlier?: DatedPosition | undefined
  readonly later?: DatedPosition | undefined
}

/**
 * Returns the history position that a message's times give it. It is sorted by the sender's clock, but never after its
 * arrival, and at most 30 days before it, where the user would not see it. `number` keeps messages of the same
 * millisecond in their order of arrival.
 */
export function positionFromTimestamps(
  sentAtMs: number,
  arrivedAtMs: number,
  number: number,
): number {
  const timeMs = Math.max(0, arrivedAtMs - ageMaxMs, Math.min(sentAtMs, arrivedAtMs))
  return (
    Math.floor(Math.min(timeMs, positionTimeMsMax)) * positionsPerMs + (number % positionsPerMs)
  )
}

/** Returns the position of a new message: the one that its times give it, but in its author's order. */
export async function chooseMessagePosition(
  deps: MessengerDeps,
  transaction: Transaction,
  message: PlacedMessage,
): Promise<number> {
  const { conversation, sentAtMs, isWrittenHere } = message
  const nowMs = deps.timeMs()
  const { lastDisplaced = 0 } = streamsRowOf(transaction, conversation)
  const byTimes = positionByTimes(transaction, message)
  // If the date is ahead of the arrival, an earlier message that was supplied after an absence stands at its own date.
  const byDate = positionFromTimestamps(sentAtMs, Math.min(sentAtMs, nowMs), positionsPerMs - 1)
  const from = Math.max(byTimes, lastDisplaced, sentAtMs > message.arrivedAtMs ? byDate : 0)
  let neighbours = isWrittenHere ? {} : await findNeighbours(transaction, message, byTimes, from)
  let wanted = positionBetween(message, byTimes, neighbours, nowMs)
  // The room after the earlier message may reach past a later one that the search has not met.
  if (wanted > from) {
    neighbours = await findNeighbours(transaction, message, byTimes, wanted)
    wanted = positionBetween(message, byTimes, neighbours, nowMs)
  }
  const place = await positionAfterSeenRows(transaction, message, wanted, neighbours, nowMs)
  const isDisplaced =
    sentAtMs < nowMs - ageMaxMs && place > (sentAtMs + welcomeTransitMsMax) * positionsPerMs
  if (isDisplaced && place > lastDisplaced && place < nowMs * positionsPerMs)
    updateStreamsRow(transaction, conversation, { lastDisplaced: place })
  return place
}

function positionByTimes(
  transaction: Transaction,
  { conversation, sentAtMs, arrivedAtMs }: PlacedMessage,
): number {
  // A missed message gets the same position whether it is resent or requested, and however long our absence was.
  const { absence } = streamsRowOf(transaction, conversation)
  const dueAtMs =
    absence && sentAtMs <= absence.untilMs && arrivedAtMs < absence.untilMs + ageMaxMs
      ? Math.min(arrivedAtMs, Math.max(sentAtMs, absence.sinceMs))
      : arrivedAtMs
  const excessAgeMs = dueAtMs - ageMaxMs - sentAtMs
  const number = transaction.nextNumber()
  // Very late messages stand so close together that a number would move them past each other.
  const place = positionFromTimestamps(sentAtMs, dueAtMs, excessAgeMs > 0 ? 0 : number)
  return Math.max(0, place - roomFor(excessAgeMs))
}

/**
 * Returns the author's previous and next message, as far as they stand at or below `from`. If the author's clock is ahead, they are
 * sorted by their arrival, which can precede the date of a message that they have overtaken.
 */
async function findNeighbours(
  transaction: Transaction,
  { conversation, sender, sentAtMs, arrivedAtMs }: PlacedMessage,
  byTimes: number,
  from: number,
): Promise<Neighbours> {
  // Only for a late message is it worth reading past the earlier rows of other authors. One that was supplied after an
  // absence is late too, although it has its date as its time of arrival.
  const isPrompt = arrivedAtMs > sentAtMs && arrivedAtMs < sentAtMs + reorderingMs
  let later: HistoryRow | undefined
  for (let before = from + 1, read = 0; read < neighbourRowsMax;) {
    const rows = Math.min(read + 1, historyPageMax)
    read += rows
    const page = await transaction.readHistoryPage(conversation, before, rows)
    for (const row of page) {
      before = row.place ?? 0
      const isByAuthor = row.sender === sender && row.kind === 'text'
      if (isByAuthor && row.sentAtMs <= sentAtMs) return { earlier: row, later }
      const isLater = isDatedAfter(row, sentAtMs)
      if (isLater && row.sender === sender) later = row
      if (!isLater && before <= byTimes && (isPrompt || isByAuthor)) return { later }
    }
    if (
      page.length < rows ||
      before < Math.min(byTimes, (sentAtMs - clockAheadMsMax) * positionsPerMs)
    )
      break
  }
  return { later }
}

/** Returns the first free position from `wanted` on that follows every recent row that the author had seen. */
async function positionAfterSeenRows(
  transaction: Transaction,
  message: PlacedMessage,
  wanted: number,
  neighbours: Neighbours,
  nowMs: number,
): Promise<number> {
  const { conversation, sender, sentAtMs, isWrittenHere } = message
  const ceiling = neighbours.later?.place ?? Infinity
  const isBelow = (row: HistoryRow): boolean =>
    (row.place ?? 0) < wanted ||
    ((row.place ?? 0) < ceiling && wasSeenByAuthor(row, message, nowMs))
  const above: HistoryRow[] = []
  let last: HistoryRow | undefined
  for (let rows = 1; rows > 0; rows = Math.min(4 * rows, seenRowsMax - above.length)) {
    const before = above.at(-1)?.place ?? Number.MAX_SAFE_INTEGER
    const page = await transaction.readHistoryPage(conversation, before, rows)
    last = page.find(isBelow)
    above.push(...page.slice(0, last && page.indexOf(last)))
    if (last !== undefined || page.length < rows) break
  }
  const { place: lastPlace = -1, sentAtMs: lastSentAtMs = 0 } = last ?? {}
  let place = Math.max(wanted, lastPlace + 1)
  if (lastPlace >= (nowMs + 60_000) * positionsPerMs) {
    // After a row from a wrong clock, times no longer space the rows.
    const room = Math.min(2 ** 24, (above.at(-1)?.place ?? Infinity) - lastPlace)
    place = Math.max(wanted, lastPlace + 1 + Math.floor(room / 16))
  } else if (last && lastPlace >= wanted && !isWrittenHere) {
    const transitMs = isJoinNote(last) ? welcomeTransitMsMax : 0
    const earlier = { place: lastPlace, sentAtMs: lastSentAtMs - transitMs }
    const later = above.findLast((row) => row.sender === sender && isDatedAfter(row, sentAtMs))
    place = positionBetween(message, wanted, { earlier, later }, nowMs)
  }
  // No two rows may share a position.
  while (above.length > 0) {
    const [row] = await transaction.readHistoryPage(conversation, place + 1, 1)
    if (row?.place !== place) break
    place += 1
  }
  return place
}

function wasSeenByAuthor(
  row: HistoryRow,
  { sender, sentAtMs, isWrittenHere }: PlacedMessage,
  nowMs: number,
): boolean {
  // A row that is dated too far back stands later than its date, and must not pull another author's messages along.
  const isEarlier =
    row.sentAtMs < sentAtMs && (row.sender === sender || row.sentAtMs >= row.arrivedAtMs - ageMaxMs)
  const isLaterOfAuthor =
    row.kind === 'text' && row.sender === sender && row.sentAtMs > sentAtMs && row.sentAtMs <= nowMs
  // A join note precedes the messages that were written while the Welcome was on its way. A row dated in the future got its
  // position from a wrong clock, and also precedes this message.
  return (
    isWrittenHere ||
    isEarlier ||
    (isJoinNote(row) && row.sentAtMs < sentAtMs + welcomeTransitMsMax) ||
    ((row.place ?? 0) >= (nowMs + 1) * positionsPerMs && !isLaterOfAuthor)
  )
}

/** Returns the position nearest to `wanted` that leaves room towards both neighbours, or else divides the room that is left. */
function positionBetween(
  { sentAtMs, arrivedAtMs }: PlacedMessage,
  wanted: number,
  { earlier, later }: Neighbours,
  nowMs: number,
): number {
  const { place: end = Infinity, sentAtMs: endMs = sentAtMs } = later ?? {}
  const highest = end - roomFor(endMs - sentAtMs)
  if (earlier === undefined) return Math.max(0, Math.min(wanted, highest))
  const { place: start = 0, sentAtMs: startMs } = earlier
  // No date may move a message into the future. If both dates are ahead, only their difference can give room.
  const latestMs = arrivedAtMs + (startMs > arrivedAtMs ? clockAheadMsMax : 0)
  const room = Math.min(
    roomFor(Math.min(sentAtMs, latestMs) - startMs),
    nowMs * positionsPerMs - start,
  )
  const lowest = start + Math.max(1, Math.floor(room))
  if (lowest <= highest) return Math.min(Math.max(wanted, lowest), highest)
  // Square roots leave room within a burst, even if the other neighbour is months away.
  const before = Math.sqrt(Math.max(0, sentAtMs - startMs))
  const share = before / (before + Math.sqrt(endMs - sentAtMs))
  return start + Math.max(1, Math.floor(share * (end - start)))
}

function roomFor(durationMs: number): number {
  return Math.ceil(Math.min(Math.max(0, durationMs), orderedAgeMsMax) * roomPerMs)
}

/** Whether the row has a later date that can be believed. */
function isDatedAfter(row: HistoryRow, timeMs: number): boolean {
  return row.sentAtMs > timeMs && row.sentAtMs <= row.arrivedAtMs + clockAheadMsMax
}

function isJoinNote({ note }: HistoryRow): boolean {
  return note === 'joined' || note === 'unknown-members'
}
