/**
 * Timing attacks on polls: nodes match ballots to voters by when tickets are issued and ballots arrive. All functions
 * are pure.
 */
import { some } from './coalitions.js'
import type { Seen, SeenBallot, Sighting } from './facts.js'
import { conclude } from './joins.js'
import type { Guess } from './timing.js'

export interface VotesSeen {
  /** The true choice of each name. */
  readonly truth: ReadonlyMap<string, number>
  readonly nodes: readonly Seen[]
}

export interface VotePlay {
  readonly play: string
  /** The score of the best three nodes together: the names whose choice they guess. */
  readonly three: Guess
}

export interface VoteFindings {
  /** The number of ballots that the nodes can link to a name from identifiers alone, without timing. */
  readonly named: number
  readonly plays: readonly VotePlay[]
}

/**
 * The largest share of votes that three nodes may guess. With ten choices, chance gives one in ten. Among 20 voters,
 * chance gives more than eight correct guesses in one run of two thousand.
 */
export const shareOfVotes = 0.4

type Plan = (draws: readonly Sighting[], ballots: readonly SeenBallot[]) => Map<string, number>

/** The attacks by name. Each returns a guessed choice for each voter. */
const plans: Readonly<Record<string, Plan>> = {
  'who draws first votes first': (draws, ballots) =>
    new Map(draws.flatMap(({ name }, i) => pairOf(name, ballots[i]))),
  'a ballot is of who drew last': (draws, ballots) => {
    const left = [...draws]
    return new Map(
      ballots.flatMap((ballot) => {
        const at = left.findLastIndex(({ atMs }) => atMs <= ballot.atMs)
        const [drawn] = left.splice(at, at === -1 ? 0 : 1)
        return drawn === undefined ? [] : pairOf(drawn.name, ballot)
      }),
    )
  },
}

function pairOf(name: string, ballot: SeenBallot | undefined): [string, number][] {
  return ballot === undefined ? [] : [[name, ballot.choice]]
}

export function voteFindings({ truth, nodes }: VotesSeen): VoteFindings {
  const best = (plan: Plan) =>
    some(nodes, 3)
      .map((few) => guessVotes(plan, few, truth))
      .reduce((a, b) => (b.right > a.right ? b : a))
  return {
    named: conclude(nodes.flatMap(({ facts }) => facts)).named.size,
    plays: Object.entries(plans).map(([play, plan]) => ({ play, three: best(plan) })),
  }
}

function guessVotes(plan: Plan, nodes: readonly Seen[], truth: ReadonlyMap<string, number>): Guess {
  const draws = new Map<string, Sighting>()
  const ballots = new Map<string, SeenBallot>()
  for (const node of nodes) {
    for (const one of node.draws) keepFirst(draws, one.name, one)
    for (const [key, one] of node.ballots) keepFirst(ballots, key, one)
  }
  const guessed = plan(inOrder(draws), inOrder(ballots))
  const right = [...guessed].filter(([name, choice]) => truth.get(name) === choice).length
  const counts = new Map<number, number>()
  for (const choice of truth.values()) counts.set(choice, (counts.get(choice) ?? 0) + 1)
  const squares = [...counts.values()].reduce((sum, count) => sum + count ** 2, 0)
  const chance = squares / truth.size
  return { pairs: truth.size, right, wrong: guessed.size - right, chance }
}

function keepFirst<Seen extends { readonly atMs: number }>(
  all: Map<string, Seen>,
  key: string,
  one: Seen,
): void {
  if (one.atMs < (all.get(key)?.atMs ?? Number.POSITIVE_INFINITY)) all.set(key, one)
}

function inOrder<Seen extends { readonly atMs: number }>(all: ReadonlyMap<string, Seen>): Seen[] {
  return [...all.values()].sort((a, b) => a.atMs - b.atMs)
}

/** Returns the attacks with which three nodes guess more votes than allowed. */
export function tooManyVotes({ plays }: Pick<VoteFindings, 'plays'>): VotePlay[] {
  return plays.filter(({ three }) => three.right > shareOfVotes * three.pairs)
}
