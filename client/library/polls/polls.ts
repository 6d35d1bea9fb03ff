/** Part of the interface of a Rookery: votes among all who have a name, where nobody learns who voted what. */
import type { CallOptions } from '../../core/connect.js'
import type { BallotWarning } from '../../core/polls/draw-ticket.js'

export type { BallotWarning }

/** What has come of our own ballot. */
export type OwnBallot = OwnBallotState & {
  /** A member treats us in another way than others do, and may be marking whose ballot is whose. Know it before you vote. */
  readonly warning?: BallotWarning
}

/** Why there is no ballot for us, or why ours has not left. */
export type NoBallotCode =
  /** The device votes that the name lists first, and this is another one. */
  | 'other-device'
  /** The name got its ballot in another home. */
  | 'has-ballot'
  /** The name is younger than the poll wants. */
  | 'too-young'
  /** The poll ended before there was one. */
  | 'poll-over'
  /** We have chosen, and the poll ended before that could leave. */
  | 'too-late'
  /** What `reason` says. */
  | 'refused'

/** How far our own ballot is. */
export type OwnBallotState =
  /** There is none yet. Members are being asked, unless the poll is over. */
  | { readonly state: 'none' }
  /** Members know that we have taken one, and nothing else. */
  | { readonly state: 'drawn' }
  /** Our choice is kept here, and leaves later, so that members cannot tell by the time whose it is. */
  | { readonly state: 'waiting'; readonly choice: number; readonly leavesAtMs: number }
  /** So many members have signed that they hold it; `cast` once they are a quorum. */
  | { readonly state: 'leaving' | 'cast'; readonly choice: number; readonly holders: number }
  /** There is none for us, or it has not left before the end. The reason is a sentence for people, and says where to vote if that is elsewhere. */
  | { readonly state: 'refused'; readonly code: NoBallotCode; readonly reason: string }

/** A poll that was opened here has changed: mostly `own`. */
export interface PollEvent {
  readonly kind: 'poll-changed'
  readonly poll: Poll
}

/** A question to everybody in the federation, as it stands here. */
export interface Poll {
  /** `rookery-poll:…`: whoever has it can read the poll. */
  readonly link: string
  readonly question: string
  readonly choices: readonly string[]
  /** A name. */
  readonly organiser: string
  /** Votes are taken until then. */
  readonly endsAtMs: number
  readonly isOver: boolean
  /** Names younger than that get no ballot. */
  readonly ageDays: number
  readonly own: OwnBallot
}

/** Until when a new poll is open, and for whom. */
export interface PollWishes extends CallOptions {
  /** The last day on which votes are taken, in UTC: any moment of it. A week from now when absent. */
  readonly lastDayMs?: number
  /** 7 when absent. */
  readonly ageDays?: number
}

/** The minimum age to check before a poll is created. */
export interface AgeCheckOptions extends CallOptions {
  /** 7 when absent, as for a new poll. */
  readonly ageDays?: number
}

/** A minimum age that excludes the creator of a poll, and in a new community everybody. */
export interface AgeWarning {
  /** `maybe-too-young`: the name was changed recently, and its registration does not tell when it was claimed. */
  readonly code: 'too-young' | 'maybe-too-young'
  /** The start of the last day, in UTC, on which a voter's name may have been registered. */
  readonly lastDayMs: number
  /** The warning in English. */
  readonly sentence: string
}

/** When a ballot leaves. */
export interface VoteOptions extends CallOptions {
  /** The ballot leaves at once. Members can guess then whose it is, if few others vote just now. */
  readonly isNow?: boolean
}

/** How a poll has ended. */
export interface PollCount {
  readonly question: string
  readonly choices: readonly string[]
  /** By choice. */
  readonly votes: readonly number[]
  /** Ballots by one key for several choices, which do not count. */
  readonly double: number
  /** Ballots that too few members held when the poll ended, which do not count. */
  readonly late: number
  /** Members whose ballots were counted, of how many. More never take a ballot away. */
  readonly members: { readonly counted: number; readonly all: number }
  /** Undefined: we have not voted here. */
  readonly isOwnCounted: boolean | undefined
  /** Of the federation whose members have signed all this. */
  readonly federationId: string
}

/** How a poll has ended, and what shows it. */
export interface CountedPoll {
  readonly count: PollCount
  /** Everything that somebody needs to count again, offline: `countPollFile` and `rookery poll count` read it. */
  readonly file: string
}

/** Votes among all who have a name. A `link` may stand in the address of a page, or among other words. */
export interface Polls {
  /**
   * Checks the minimum age for a poll that would begin today. Call it before `create`: a name can create only two polls a month.
   * @returns a warning, or undefined if the active name is old enough to vote
   * @throws ClientError `no-name`, `unknown-name`, and the errors of a lookup
   */
  checkAge(options?: AgeCheckOptions): Promise<AgeWarning | undefined>
  /**
   * Opens a poll for everybody in the federation whose name is old enough. Members can read the question. Ask the same again when it
   * fails: it goes on where it was.
   * @throws ClientError `invalid-input`, `no-name`, `refused` (two polls a month), `no-quorum` (too few members know polls, or answer)
   */
  create(question: string, choices: readonly string[], options?: PollWishes): Promise<Poll>
  /**
   * Reads a poll, and asks for our ballot in the background if we may have one: `poll-changed` events tell what came of it.
   * @throws ClientError `invalid-input`, `unknown-name` (no member knows it), `no-quorum` (no member knows polls)
   */
  open(link: string, options?: CallOptions): Promise<Poll>
  /** Those that were opened here, the newest first. Asks nobody. */
  list(): Promise<readonly Poll[]>
  /**
   * Votes, once and for good. Resolves when the choice is kept here; it leaves later, while this program or another one with this home
   * runs. `poll-changed` events tell. With `isNow` it resolves when members have been asked to take it.
   * @param choice from 0
   * @throws ClientError `invalid-input`, `refused` (it is over, there is no ballot for us, or we have voted), `no-name`
   */
  vote(link: string, choice: number, options?: VoteOptions): Promise<Poll>
  /** Counts a poll that is over. @throws ClientError `refused` (it is not over), `no-quorum` */
  count(link: string, options?: CallOptions): Promise<CountedPoll>
}
