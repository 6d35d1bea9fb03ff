/**
 * The public interface of `rookery.polls`: secret votes among all names of a federation. docs/votes.md explains them.
 */
import type { CallOptions } from '../../core/connect.js'
import type { BallotWarning } from '../../core/polls/obtain-ticket.js'

export type { BallotWarning }

/** The state of the user's own ballot in a poll. */
export type OwnBallot = OwnBallotState & {
  /**
   * Present if a member of the federation treats the user differently from how other members do, and so may be trying
   * to recognise the user's ballot. Show it before the user votes.
   */
  readonly warning?: BallotWarning
}

/** The reason why the user has no ballot, or why the ballot was not sent. */
export type NoBallotCode =
  /** Only the first device that the name lists can vote, and this is another device. */
  | 'other-device'
  /** The name has already obtained its ballot in another home. */
  | 'has-ballot'
  /** The name is younger than the poll's minimum age. */
  | 'too-young'
  /** The poll ended before a ballot was obtained. */
  | 'poll-over'
  /** The user has voted, but the poll ended before the vote could be sent. */
  | 'too-late'
  /** The ballot was refused for another cause, which `reason` describes. */
  | 'refused'

/** The progress of the user's own ballot. */
export type OwnBallotState =
  /**
   * The user has no ballot yet. This device is requesting one from the federation's members, unless the poll is over.
   */
  | { readonly state: 'none' }
  /** The user has a ballot, and has not voted. The members know only that the user has obtained one. */
  | { readonly state: 'drawn' }
  /**
   * The choice is saved on this device. It is sent at `leavesAtMs`, so that members cannot identify the voter by the
   * timing.
   */
  | { readonly state: 'waiting'; readonly choice: number; readonly leavesAtMs: number }
  /**
   * The vote is being sent, and `holders` members have signed receipts for it. The state is `cast` once they form a
   * quorum.
   */
  | { readonly state: 'leaving' | 'cast'; readonly choice: number; readonly holders: number }
  /**
   * The user gets no ballot, or it was not sent before the poll ended. `reason` is a message for the user. If the user
   * must vote on another device, it says so.
   */
  | { readonly state: 'refused'; readonly code: NoBallotCode; readonly reason: string }

/** The event that reports a change in a poll that was opened in this home, usually in its `own` ballot. */
export interface PollEvent {
  readonly kind: 'poll-changed'
  readonly poll: Poll
}

/** A poll, as this device knows it: a question to everyone in the federation. */
export interface Poll {
  /** The poll's link, `rookery-poll:…`. Anyone who has it can read the poll. */
  readonly link: string
  readonly question: string
  readonly choices: readonly string[]
  /** The registered name of the poll's creator. */
  readonly organiser: string
  /** The time until which votes are accepted, in milliseconds since 1970. */
  readonly endsAtMs: number
  readonly isOver: boolean
  /** The minimum age of a voter's name, in days. Younger names get no ballot. */
  readonly ageDays: number
  readonly own: OwnBallot
}

/** Options of `polls.create`. */
export interface PollWishes extends CallOptions {
  /**
   * Any time within the last day (UTC) on which votes are accepted, in milliseconds since 1970. Defaults to a week from
   * now.
   */
  readonly lastDayMs?: number
  /** The minimum age of a voter's name, in days. Defaults to 7. */
  readonly ageDays?: number
}

/** Options of `polls.checkAge`. */
export interface AgeCheckOptions extends CallOptions {
  /** The minimum age to check, in days. Defaults to 7, as for a new poll. */
  readonly ageDays?: number
}

/** A warning that the minimum age excludes the creator of a poll, and in a new community everyone. */
export interface AgeWarning {
  /**
   * `too-young` if the creator's name is too new. `maybe-too-young` if its registration was changed recently, and so
   * does not show when the name was first claimed.
   */
  readonly code: 'too-young' | 'maybe-too-young'
  /** The start of the last day, in UTC, on which a voter's name may have been registered. */
  readonly lastDayMs: number
  /** The warning in English. */
  readonly sentence: string
}

/** Options of `polls.vote`. */
export interface VoteOptions extends CallOptions {
  /**
   * Sends the vote at once instead of at a random later time. Members can then guess whose vote it is, if few others
   * vote at that time.
   */
  readonly isNow?: boolean
}

/** The result of a poll. */
export interface PollCount {
  readonly question: string
  readonly choices: readonly string[]
  /** The number of votes for each choice, in the order of `choices`. */
  readonly votes: readonly number[]
  /** The number of ballots that do not count because their key voted for several choices. */
  readonly double: number
  /** The number of ballots that do not count because too few members held them when the poll ended. */
  readonly late: number
  /**
   * How many members' ballot lists were counted, and how many members there are. Further lists only add ballots, unless
   * they reveal a double vote.
   */
  readonly members: { readonly counted: number; readonly all: number }
  /** Whether the user's own vote was counted. Undefined if the user has not voted in this home. */
  readonly isOwnCounted: boolean | undefined
  /** The id of the federation whose members have signed the result. */
  readonly federationId: string
}

/** The result of a poll, with the evidence for it. */
export interface CountedPoll {
  readonly count: PollCount
  /**
   * The text of the result file, which has everything needed to recount offline with `countPollFile` or
   * `rookery poll count`.
   */
  readonly file: string
}

/** Secret votes among all names of the federation. A `link` parameter may be part of a URL or of a longer text. */
export interface Polls {
  /**
   * Checks the minimum age for a poll that would begin today. Call it before `create`: a name can create only two polls a month.
   * @returns a warning, or undefined if the active name is old enough to vote
   * @throws ClientError `no-name`, `unknown-name`, and the errors of a lookup
   */
  checkAge(options?: AgeCheckOptions): Promise<AgeWarning | undefined>
  /**
   * Creates a poll for every name in the federation that is old enough. The federation's members can read the question.
   * If the call fails, repeat it with the same arguments, and it resumes where it stopped.
   * @throws ClientError `invalid-input`, `no-name`, `refused` (a name can create only two polls a month), `no-quorum`
   *   (too few members support polls or answer)
   */
  create(question: string, choices: readonly string[], options?: PollWishes): Promise<Poll>
  /**
   * Reads a poll. If the user may vote, it also requests a ballot in the background, and `poll-changed` events report
   * the outcome.
   * @throws ClientError `invalid-input`, `unknown-name` (no member knows the poll), `no-quorum` (no member supports
   *   polls)
   */
  open(link: string, options?: CallOptions): Promise<Poll>
  /** Returns the polls that were opened in this home, newest first. Makes no network request. */
  list(): Promise<readonly Poll[]>
  /**
   * Votes for the choice with this index, counted from 0. A vote cannot be changed. The call resolves when the choice
   * is saved on this device. The vote is sent later, while this or another program has the home open, and
   * `poll-changed` events report the progress. With `isNow`, the call resolves after the vote was sent to the members.
   * @throws ClientError `invalid-input`, `refused` (the poll is over, or the user gets no ballot or has already voted),
   *   `no-name`
   */
  vote(link: string, choice: number, options?: VoteOptions): Promise<Poll>
  /**
   * Collects and counts the ballots of a poll that is over.
   * @throws ClientError `refused` (the poll is not over), `no-quorum`
   */
  count(link: string, options?: CallOptions): Promise<CountedPoll>
}
