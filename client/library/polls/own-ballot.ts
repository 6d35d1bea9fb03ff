/**
 * Pure functions that derive the state of the user's ballot and its next step. To `draw` is to obtain the blindly
 * signed ticket, and to `cast` is to send the ballot.
 */
import type { Manifest } from '../../../proto/members/manifest.js'
import type { PollFile } from '../../../proto/polls/poll-file.js'
import {
  isTicketRefused,
  isTicketSigned,
  mostFrequentRefusal,
  ticketRefusedError,
  unequalTreatmentWarningOf,
} from '../../core/polls/obtain-ticket.js'
import type { RandomBytes } from '../../core/ports.js'
import type { PollRow, VoteRow } from '../../messaging/store/rows/poll-rows.js'
import {
  ballotExtraRoundDelayMsMax,
  ballotExtraRoundsMax,
  ballotOverdueDelayMsMax,
  ballotSpreadMsMax,
  ticketToVoteMsMin,
} from '../limits.js'
import type { NoBallotCode, OwnBallot, OwnBallotState } from './polls.js'

/**
 * Picks the time at which a ballot is sent: at random, and well before the poll ends.
 * @param drawnAtMs The time at which its ticket was complete.
 */
export function pickSendTimeMs(
  { drawnAtMs, endsAtMs }: { readonly drawnAtMs: number; readonly endsAtMs: number },
  nowMs: number,
  random: RandomBytes,
): number {
  const leftMs = Math.max(0, endsAtMs - nowMs)
  const fromMs = Math.max(nowMs, Math.min(drawnAtMs + ticketToVoteMsMin, nowMs + leftMs / 3))
  return randomTimeMs(fromMs, Math.min(ballotSpreadMsMax, (endsAtMs - fromMs) / 3), random)
}

function randomTimeMs(fromMs: number, spreadMs: number, random: RandomBytes): number {
  const [randomValue = 0] = new Uint32Array(random(4).slice().buffer)
  return Math.round(fromMs + (Math.max(0, spreadMs) * randomValue) / 2 ** 32)
}

/** The new delay of an overdue ballot is at most the poll's remaining time divided by this. */
const remainingTimeDivisor = 100
/**
 * Each further missed send time divides the delay by this, so that a user who is online for only a minute a day still
 * gets to vote.
 */
const missedDelayDivisor = 4

/**
 * Picks a new send time for a ballot whose time passed while no program was running.
 * @returns The updated vote, or undefined if it is not overdue or needs no new time.
 */
export function postponeOverdueVote(
  { row: { vote, endsAtMs }, manifest }: PollState,
  nowMs: number,
  random: RandomBytes,
): VoteRow | undefined {
  const leftMs = endsAtMs - nowMs
  if (vote === undefined || vote.leavesAtMs > nowMs || leftMs <= 0) return undefined
  // A user who asked to send at once has accepted what the timing reveals. That covers only the first attempt: each
  // later one would reveal more.
  if (vote.isNow && vote.ballot === undefined) return undefined
  if (vote.receipts.length >= manifest.quorum) {
    const spreadMs = Math.min(ballotExtraRoundDelayMsMax, leftMs / 3)
    return { ...vote, leavesAtMs: randomTimeMs(nowMs, spreadMs, random) }
  }
  const { missed = 0 } = vote
  const spreadMs =
    Math.min(ballotOverdueDelayMsMax, leftMs / remainingTimeDivisor) / missedDelayDivisor ** missed
  return { ...vote, leavesAtMs: randomTimeMs(nowMs, spreadMs, random), missed: missed + 1 }
}

export interface PollState {
  readonly row: PollRow
  readonly file: PollFile
  readonly manifest: Manifest
}

export function ownBallotStateWithWarning(
  { row, file, manifest }: PollState,
  nowMs: number,
): OwnBallot {
  const state = ownBallotStateOf({ row, file, manifest }, nowMs)
  const warning = row.draw && unequalTreatmentWarningOf(row.draw, file, manifest)
  return warning === undefined ? state : { ...state, warning }
}

function ownBallotStateOf(facts: PollState, nowMs: number): OwnBallotState {
  const { row, manifest } = facts
  const { draw, vote, obstacle, endsAtMs } = row
  const isOver = nowMs >= endsAtMs
  if (vote !== undefined) {
    const { choice, leavesAtMs, receipts } = vote
    const holders = receipts.length
    if (holders >= manifest.quorum) return { state: 'cast', choice, holders }
    if (isOver && vote.ballot === undefined) {
      return { state: 'refused', code: 'too-late', reason: tooLateMessage }
    }
    if (vote.ballot !== undefined || isOver) return { state: 'leaving', choice, holders }
    if (!isTicketUnobtainable(facts)) return { state: 'waiting', choice, leavesAtMs }
  }
  if (draw !== undefined && isTicketSigned(draw, manifest)) return { state: 'drawn' }
  if (!isTicketUnobtainable(facts)) return { state: 'none' }
  if (obstacle !== undefined) return { state: 'refused', code: 'other-device', reason: obstacle }
  const refusals = draw ?? { refusals: [] }
  const code =
    voterRefusalCodes.find((one) => one === mostFrequentRefusal(refusals)?.code) ?? 'refused'
  return { state: 'refused', code, reason: ticketRefusedError(refusals).message }
}

/** The refusal codes that are meaningful to a voter, and so are passed on. */
const voterRefusalCodes = [
  'has-ballot',
  'too-young',
  'poll-over',
] as const satisfies readonly NoBallotCode[]

/**
 * Whether the user cannot get a ticket until something changes. A complete ticket stays valid, whatever has changed
 * since.
 */
function isTicketUnobtainable({ row: { draw, obstacle }, file, manifest }: PollState): boolean {
  if (draw !== undefined && isTicketSigned(draw, manifest)) return false
  return obstacle !== undefined || (draw !== undefined && isTicketRefused(draw, file, manifest))
}

const tooLateMessage =
  'Your vote was not sent before the poll ended: Rookery was not running, or no member could be reached.'

export interface BallotStep {
  readonly kind: 'draw' | 'cast'
  /** Whether the step is needed for a quorum. False if it only reaches further members. */
  readonly isNeeded: boolean
  readonly atMs: number
}

/** Returns the next step for a ballot, or undefined if there is nothing to do until the user acts. */
export function nextBallotStep(facts: PollState, nowMs: number): BallotStep | undefined {
  const { row, file, manifest } = facts
  const { draw, vote, obstacle, endsAtMs } = row
  if (nowMs >= endsAtMs || isTicketUnobtainable(facts)) return undefined
  if (draw === undefined || !isTicketSigned(draw, manifest)) {
    return { kind: 'draw', isNeeded: true, atMs: nowMs }
  }
  const cast = vote && nextCastStepOf(facts, vote)
  // Once the ballot is built or due, further signatures of the ticket are of no use.
  if (vote !== undefined && (vote.ballot !== undefined || vote.leavesAtMs <= nowMs)) return cast
  // Otherwise keep collecting signatures. The more members have signed, the less the ballot's set of signers reveals.
  const isSignedByAll = draw.answers.length + draw.refusals.length >= file.members.length
  if (isSignedByAll || obstacle !== undefined) return cast
  return { kind: 'draw', isNeeded: false, atMs: nowMs }
}

function nextCastStepOf(
  { manifest }: PollState,
  { leavesAtMs: atMs, receipts: { length }, further = 0 }: VoteRow,
): BallotStep | undefined {
  const isNeeded = length < manifest.quorum
  const isDone = length >= manifest.members.length || (!isNeeded && further >= ballotExtraRoundsMax)
  return isDone ? undefined : { kind: 'cast', isNeeded, atMs }
}
