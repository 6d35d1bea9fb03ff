/** Plays a poll, counts it as any participant would, and checks the promises of docs/protocol/polls.md. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { quorumOf } from '../../../proto/decisions/quorum.js'
import { type Ballot, ballotId } from '../../../proto/polls/ballot.js'
import {
  type Count,
  type CountRules,
  countBallots,
  countRules,
  type HeldBallots,
} from '../../../proto/polls/counting.js'
import { chanceOf } from '../chance.js'
import type { PollFault } from './poll-faults.js'
import { startFriends } from './poll-friends.js'
import { createMember } from './poll-member.js'
import { choices, endMs, type PollScenario, slackMs } from './poll-scenario.js'
import { idOf, type PollStage, setStage } from './poll-stage.js'
import { startVoter, type Voter } from './poll-voters.js'

export type PollPromise = 'one vote' | 'counted' | 'closed' | 'kept' | 'same numbers'

export interface PollEnding {
  readonly scenario: PollScenario
  readonly broken: { readonly promise: PollPromise; readonly sentence: string } | undefined
  readonly counted: number
  /** The number of ballots that did not count, because they were late or double. */
  readonly others: number
}

export interface PlayPollOptions {
  readonly planted?: PollFault | undefined
  readonly trace?: ((line: string) => void) | undefined
}

export function playPoll(
  scenario: PollScenario,
  { planted, trace = () => {} }: PlayPollOptions = {},
): PollEnding {
  const stage = setStage(scenario, planted, trace)
  const { members, time } = stage
  for (const place of scenario.members.keys()) members.push(createMember(stage, place))
  const voters = scenario.voters.map((plan) => startVoter(stage, plan))
  startFriends(stage)
  for (const { atMs, member } of scenario.crashes) {
    time.after(atMs, () => {
      stage.trace(() => `member ${member} crashes`)
      members[member]?.crash()
    })
  }
  time.runUntil(endMs + 3 * slackMs)
  const files = publish(stage)
  const count = countAll(stage, files)
  const broken = brokenIn(stage, voters, files, count)
  stage.trace(() => `${count.votes} votes, ${count.double} double, ${count.late} late`)
  if (broken !== undefined) stage.trace(() => `BROKEN ${broken.promise}: ${broken.sentence}`)
  return { scenario, broken, counted: count.counted.size, others: count.double + count.late }
}

/** The ballots and lists that members publish after the poll has ended. */
interface Files {
  readonly ballots: readonly Ballot[]
  readonly lists: readonly HeldBallots[]
}

function publish({ members, isBallot }: PollStage): Files {
  const all = members.flatMap((one, member) => one.lists().map((list) => ({ member, list })))
  const ballots = new Map(all.flatMap(({ list }) => list.map((one) => [idOf(one), one] as const)))
  return {
    ballots: [...ballots.values()].filter(isBallot),
    lists: all.map(({ member, list }) => ({ member, ids: list.map(ballotId) })),
  }
}

function countAll({ scenario, planted }: PollStage, { ballots, lists }: Files): Count {
  const members = scenario.members.length
  const counted =
    planted === 'last-list-counts'
      ? [...new Map(lists.map((one) => [one.member, one])).values()]
      : lists
  return countBallots(choices, members, ballots, counted, rulesWith(planted))
}

function rulesWith(planted: PollFault | undefined): CountRules {
  if (planted === 'one-holder-is-enough') return { ...countRules, isHeldBy: (few) => few > 0 }
  if (planted === 'key-votes-twice') return { ...countRules, countsDouble: true }
  if (planted !== 'quorum-has-to-hold') return countRules
  return { ...countRules, isHeldBy: (holders, members) => holders >= quorumOf(members) }
}

// ---------------------------------------------------------------- promises

function brokenIn(
  stage: PollStage,
  voters: readonly Voter[],
  files: Files,
  count: Count,
): PollEnding['broken'] {
  const { quorum, inTime, scenario } = stage
  const honest = voters.flatMap(({ ballot, holders }) => {
    return ballot === undefined ? [] : [{ id: idOf(ballot), ballot, holders }]
  })
  const lost = honest.find(({ id, holders }) => holders >= quorum && !count.counted.has(id))
  if (lost !== undefined) {
    const sentence = `${lost.holders} members took ballot ${lost.id.slice(0, 6)}, and it does not count.`
    return { promise: 'counted', sentence }
  }
  const late = [...count.counted].find((id) => !inTime.has(id))
  if (late !== undefined) {
    const sentence = `Ballot ${late.slice(0, 6)} counts, which no honest member had at the end.`
    return { promise: 'closed', sentence }
  }
  const theirs = new Set(honest.map(({ id }) => id))
  const ofFriends = files.ballots.filter((one) => {
    return count.counted.has(idOf(one)) && !theirs.has(idOf(one))
  })
  const keys = new Set(ofFriends.map(({ ticket }) => bytesToHex(ticket.key)))
  if (keys.size < ofFriends.length || ofFriends.length > scenario.friends.length) {
    const sentence = `${scenario.friends.length} names have ${ofFriends.length} votes, by ${keys.size} keys.`
    return { promise: 'one vote', sentence }
  }
  return recount(stage, theirs, files, count)
}

/**
 * Counts again as another participant who receives the same lists one by one in a different order. No honest ballot may
 * stop counting on the way, and the final numbers must be the same.
 */
function recount(
  stage: PollStage,
  honest: ReadonlySet<string>,
  { ballots, lists }: Files,
  count: Count,
): PollEnding['broken'] {
  const chance = chanceOf(stage.scenario.seed, 'recount')
  const shuffled = chance.some(lists, lists.length)
  const others = chance.some(ballots, ballots.length)
  let before: Count | undefined
  for (const i of shuffled.keys()) {
    const next = countAll(stage, { ballots: others, lists: shuffled.slice(0, i + 1) })
    const gone = [...(before?.counted ?? [])].find((id) => honest.has(id) && !next.counted.has(id))
    if (gone !== undefined) {
      const sentence = `With ${i + 1} lists, ballot ${gone.slice(0, 6)} does not count any more.`
      return { promise: 'kept', sentence }
    }
    before = next
  }
  const isSame = String(before?.votes) === String(count.votes) && before?.late === count.late
  if (isSame && before?.double === count.double) return undefined
  return { promise: 'same numbers', sentence: `${count.votes} votes are ${before?.votes} votes.` }
}
