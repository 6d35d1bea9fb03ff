/**
 * Counts ballots. The count is a pure function: the same ballots and lists always give the same result, and a further
 * list never makes a ballot late. See docs/protocol/polls.md, "Counting".
 */
import { bytesToHex } from '../basics/bytes.js'
import { faultsTolerated } from '../decisions/quorum.js'
import { type Ballot, ballotId } from './ballot.js'

/** The list of ballots that one member held when the poll ended. Its signature has been verified. */
export interface BallotList {
  /** The member's index in the manifest. */
  readonly member: number
  readonly ids: readonly Uint8Array[]
}

export interface BallotCount {
  /** The number of votes for each choice. */
  readonly votes: readonly number[]
  /** The ids of the counted ballots, in hex. */
  readonly counted: ReadonlySet<string>
  /** The number of ballots that were discarded because their key voted for several choices. */
  readonly double: number
  /** The number of ballots that were discarded because too few members held them when the poll ended. */
  readonly late: number
}

export interface CountRules {
  readonly isHeldBy: (holders: number, members: number) => boolean
  readonly countsDouble: boolean
}

/**
 * The standard rules. A ballot counts only if more than f members held it, so one of them is honest and dishonest
 * members cannot add a ballot after the end. Double votes do not count.
 */
export const countRules: CountRules = {
  isHeldBy: (holders, members) => holders > faultsTolerated(members),
  countsDouble: false,
}

/**
 * Counts the ballots of a poll.
 * @param ballots Ballots that have passed `isValidBallot`.
 * @param members The number of members in the poll's epoch.
 */
export function countBallots(
  choices: number,
  members: number,
  ballots: readonly Ballot[],
  lists: readonly BallotList[],
  rules: CountRules = countRules,
): BallotCount {
  const holders = new Map<string, Set<number>>()
  for (const { member, ids } of lists) {
    for (const id of ids) {
      const key = bytesToHex(id)
      const holdersOfId = holders.get(key) ?? new Set()
      holders.set(key, holdersOfId.add(member))
    }
  }
  const inTime = new Map<string, Ballot>()
  const late = new Set<string>()
  for (const ballot of ballots) {
    const id = bytesToHex(ballotId(ballot))
    if (rules.isHeldBy(holders.get(id)?.size ?? 0, members)) inTime.set(id, ballot)
    else late.add(id)
  }
  const choicesOf = new Map<string, number>()
  for (const { ticket } of inTime.values()) {
    const key = bytesToHex(ticket.key)
    choicesOf.set(key, (choicesOf.get(key) ?? 0) + 1)
  }
  const votes = Array.from({ length: choices }, () => 0)
  const counted = new Set<string>()
  for (const [id, { ticket, choice }] of inTime) {
    if (!rules.countsDouble && choicesOf.get(bytesToHex(ticket.key)) !== 1) continue
    votes[choice] = (votes[choice] ?? 0) + 1
    counted.add(id)
  }
  return { votes, counted, double: inTime.size - counted.size, late: late.size }
}
