/** What has come of our ballot, and what is to be done for it next. Pure. */
import type { Manifest } from '../../../proto/members/manifest.js'
import type { PollFile } from '../../../proto/polls/poll-file.js'
import {
  commonRefusal,
  isDrawn,
  isRefused,
  oddityOf,
  refusedDraw,
} from '../../core/polls/draw-ticket.js'
import type { RandomBytes } from '../../core/ports.js'
import type { PollRow, VoteRow } from '../../messaging/store/message-store.js'
import type { NoBallotCode, OwnBallot, OwnBallotState } from './polls.js'

const hourMs = 3_600_000
/** Members see who draws: a vote that followed at once would be his. */
const apartMs = 5 * 60_000
const spreadMsMax = 12 * hourMs

/**
 * When a ballot leaves: at a random time, well before the end.
 * @param drawnAtMs when its ticket was complete
 */
export function leavingTimeMs(
  { drawnAtMs, endsAtMs }: { readonly drawnAtMs: number; readonly endsAtMs: number },
  nowMs: number,
  random: RandomBytes,
): number {
  const leftMs = Math.max(0, endsAtMs - nowMs)
  const fromMs = Math.max(nowMs, Math.min(drawnAtMs + apartMs, nowMs + leftMs / 3))
  return drawnTimeMs(fromMs, Math.min(spreadMsMax, (endsAtMs - fromMs) / 3), random)
}

function drawnTimeMs(fromMs: number, spreadMs: number, random: RandomBytes): number {
  const [drawn = 0] = new Uint32Array(random(4).slice().buffer)
  return Math.round(fromMs + (Math.max(0, spreadMs) * drawn) / 2 ** 32)
}

/** So long waits a ballot whose time has passed while nothing ran, */
const missedMsMax = 30 * 60_000
/** but only this part of what is left, */
const missedParts = 100
/** and each time a fourth of it: somebody may look in for a minute a day, and has voted all the same. */
const missedShares = 4
/** Members that a quorum does without can wait. */
const furtherMsMax = 3 * hourMs

/**
 * Gives a new time to a ballot whose own has passed while nothing ran.
 * @returns undefined: its time is to come, or it waits for nothing
 */
export function putOff(
  { row: { vote, endsAtMs }, manifest }: PollFacts,
  nowMs: number,
  random: RandomBytes,
): VoteRow | undefined {
  const leftMs = endsAtMs - nowMs
  if (vote === undefined || vote.leavesAtMs > nowMs || leftMs <= 0) return undefined
  // Whoever wanted that knows what it tells. Once it has left, each further time would tell more.
  if (vote.isNow && vote.ballot === undefined) return undefined
  if (vote.receipts.length >= manifest.quorum) {
    const spreadMs = Math.min(furtherMsMax, leftMs / 3)
    return { ...vote, leavesAtMs: drawnTimeMs(nowMs, spreadMs, random) }
  }
  const { missed = 0 } = vote
  const spreadMs = Math.min(missedMsMax, leftMs / missedParts) / missedShares ** missed
  return { ...vote, leavesAtMs: drawnTimeMs(nowMs, spreadMs, random), missed: missed + 1 }
}

export interface PollFacts {
  readonly row: PollRow
  readonly file: PollFile
  readonly manifest: Manifest
}

export function ownBallotOf({ row, file, manifest }: PollFacts, nowMs: number): OwnBallot {
  const state = stateOf({ row, file, manifest }, nowMs)
  const warning = row.draw && oddityOf(row.draw, file, manifest)
  return warning === undefined ? state : { ...state, warning }
}

function stateOf(facts: PollFacts, nowMs: number): OwnBallotState {
  const { row, manifest } = facts
  const { draw, vote, obstacle, endsAtMs } = row
  const isOver = nowMs >= endsAtMs
  if (vote !== undefined) {
    const { choice, leavesAtMs, receipts } = vote
    const holders = receipts.length
    if (holders >= manifest.quorum) return { state: 'cast', choice, holders }
    if (isOver && vote.ballot === undefined) {
      return { state: 'refused', code: 'too-late', reason: tooLate }
    }
    if (vote.ballot !== undefined || isOver) return { state: 'leaving', choice, holders }
    if (!isHopeless(facts)) return { state: 'waiting', choice, leavesAtMs }
  }
  if (draw !== undefined && isDrawn(draw, manifest)) return { state: 'drawn' }
  if (!isHopeless(facts)) return { state: 'none' }
  if (obstacle !== undefined) return { state: 'refused', code: 'other-device', reason: obstacle }
  const refusals = draw ?? { refusals: [] }
  const code = told.find((one) => one === commonRefusal(refusals)?.code) ?? 'refused'
  return { state: 'refused', code, reason: refusedDraw(refusals).message }
}

/** Codes of refusals that mean something to a voter. */
const told = ['has-ballot', 'too-young', 'poll-over'] as const satisfies readonly NoBallotCode[]

/** Whether there will be no ballot until something changes. One that is here is good, whatever has changed since. */
function isHopeless({ row: { draw, obstacle }, file, manifest }: PollFacts): boolean {
  if (draw !== undefined && isDrawn(draw, manifest)) return false
  return obstacle !== undefined || (draw !== undefined && isRefused(draw, file, manifest))
}

const tooLate =
  'Your vote was not sent before the poll ended: Rookery was not running, or no member could be reached.'

export interface Step {
  readonly kind: 'draw' | 'cast'
  /** False: it only reaches members that a quorum does without. */
  readonly isNeeded: boolean
  readonly atMs: number
}

/** Undefined: there is nothing to do until the user does something. */
export function nextStep(facts: PollFacts, nowMs: number): Step | undefined {
  const { row, file, manifest } = facts
  const { draw, vote, obstacle, endsAtMs } = row
  if (nowMs >= endsAtMs || isHopeless(facts)) return undefined
  if (draw === undefined || !isDrawn(draw, manifest)) {
    return { kind: 'draw', isNeeded: true, atMs: nowMs }
  }
  const cast = vote && castStep(facts, vote)
  // What is drawn after it was made is of no use to a ballot.
  if (vote !== undefined && (vote.ballot !== undefined || vote.leavesAtMs <= nowMs)) return cast
  // The more have signed it, the less it says whose signatures a ballot has.
  const isSignedByAll = draw.answers.length + draw.refusals.length >= file.members.length
  if (isSignedByAll || obstacle !== undefined) return cast
  return { kind: 'draw', isNeeded: false, atMs: nowMs }
}

/** A member that never signs for a ballot would otherwise see, as often as it likes, at which times its voter is here. */
const furtherRoundsMax = 3

function castStep(
  { manifest }: PollFacts,
  { leavesAtMs: atMs, receipts: { length }, further = 0 }: VoteRow,
): Step | undefined {
  const isNeeded = length < manifest.quorum
  const isDone = length >= manifest.members.length || (!isNeeded && further >= furtherRoundsMax)
  return isDone ? undefined : { kind: 'cast', isNeeded, atMs }
}
