/** Plays a poll, counts it as any participant would, and checks the promises of docs/protocol/polls.md. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { quorumSizeOf } from '../../../proto/decisions/quorum.js'
import { type Ballot, ballotId } from '../../../proto/polls/ballot.js'
import {
  type BallotCount,
  type BallotList,
  type CountRules,
  countBallots,
  countRules,
} from '../../../proto/polls/counting.js'
import { createRandomStream } from '../random-streams.js'
import { startColluders } from './poll-colluders.js'
import type { PollFault } from './poll-faults.js'
import { createMember } from './poll-member.js'
import { choices, endMs, type PollScenario, slackMs } from './poll-scenario.js'
import { startVoter, type VoterOutcome } from './poll-voters.js'
import { createPollWorld, idOf, type PollWorld } from './poll-world.js'

export type PollPromise = 'one vote' | 'counted' | 'closed' | 'kept' | 'same numbers'

export interface PollResult {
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

export function runPollScenario(
  scenario: PollScenario,
  { planted, trace = () => {} }: PlayPollOptions = {},
): PollResult {
  const world = createPollWorld(scenario, planted, trace)
  const { members, time } = world
  for (const memberIndex of scenario.members.keys()) members.push(createMember(world, memberIndex))
  const voters = scenario.voters.map((plan) => startVoter(world, plan))
  startColluders(world)
  for (const { atMs, member } of scenario.crashes) {
    time.after(atMs, () => {
      world.trace(() => `member ${member} crashes`)
      members[member]?.crash()
    })
  }
  time.runUntil(endMs + 3 * slackMs)
  const published = collectPublishedBallots(world)
  const count = countPublishedBallots(world, published)
  const broken = findBrokenPromise(world, voters, published, count)
  world.trace(() => `${count.votes} votes, ${count.double} double, ${count.late} late`)
  if (broken !== undefined) world.trace(() => `BROKEN ${broken.promise}: ${broken.sentence}`)
  return { scenario, broken, counted: count.counted.size, others: count.double + count.late }
}

/** The ballots and lists that members publish after the poll has ended. */
interface PublishedBallots {
  readonly ballots: readonly Ballot[]
  readonly lists: readonly BallotList[]
}

function collectPublishedBallots({ members, isBallot }: PollWorld): PublishedBallots {
  const all = members.flatMap((one, member) => one.lists().map((list) => ({ member, list })))
  const ballots = new Map(all.flatMap(({ list }) => list.map((one) => [idOf(one), one] as const)))
  return {
    ballots: [...ballots.values()].filter(isBallot),
    lists: all.map(({ member, list }) => ({ member, ids: list.map(ballotId) })),
  }
}

function countPublishedBallots(
  { scenario, planted }: PollWorld,
  { ballots, lists }: PublishedBallots,
): BallotCount {
  const members = scenario.members.length
  const counted =
    planted === 'last-list-counts'
      ? [...new Map(lists.map((one) => [one.member, one])).values()]
      : lists
  return countBallots(choices, members, ballots, counted, countRulesWithPlantedFault(planted))
}

function countRulesWithPlantedFault(planted: PollFault | undefined): CountRules {
  if (planted === 'one-holder-is-enough') return { ...countRules, isHeldBy: (few) => few > 0 }
  if (planted === 'key-votes-twice') return { ...countRules, countsDouble: true }
  if (planted !== 'quorum-has-to-hold') return countRules
  return { ...countRules, isHeldBy: (holders, members) => holders >= quorumSizeOf(members) }
}

// ---------------------------------------------------------------- promises

function findBrokenPromise(
  world: PollWorld,
  voters: readonly VoterOutcome[],
  published: PublishedBallots,
  count: BallotCount,
): PollResult['broken'] {
  const { quorum, inTime, scenario } = world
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
  const honestIds = new Set(honest.map(({ id }) => id))
  const colluderBallots = published.ballots.filter((one) => {
    return count.counted.has(idOf(one)) && !honestIds.has(idOf(one))
  })
  const keys = new Set(colluderBallots.map(({ ticket }) => bytesToHex(ticket.key)))
  if (keys.size < colluderBallots.length || colluderBallots.length > scenario.friends.length) {
    const sentence = `${scenario.friends.length} names have ${colluderBallots.length} votes, by ${keys.size} keys.`
    return { promise: 'one vote', sentence }
  }
  return checkRecountInOtherOrder(world, honestIds, published, count)
}

/**
 * Counts again as another participant who receives the same lists one by one in a different order. No honest ballot may
 * stop counting on the way, and the final numbers must be the same.
 */
function checkRecountInOtherOrder(
  world: PollWorld,
  honest: ReadonlySet<string>,
  { ballots, lists }: PublishedBallots,
  count: BallotCount,
): PollResult['broken'] {
  const chance = createRandomStream(world.scenario.seed, 'recount')
  const shuffled = chance.some(lists, lists.length)
  const others = chance.some(ballots, ballots.length)
  let before: BallotCount | undefined
  for (const i of shuffled.keys()) {
    const next = countPublishedBallots(world, { ballots: others, lists: shuffled.slice(0, i + 1) })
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
