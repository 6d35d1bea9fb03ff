/**
 * Timing attacks on polls: nodes match ballots to voters by when tickets are issued and ballots arrive. All functions
 * are pure.
 */
import { combinations } from './coalitions.js'
import { inferContactPairs } from './link-names.js'
import type { NodeObservations, ObservedBallot, UserEvent } from './observations.js'
import type { AttackScore } from './timing-attacks.js'

export interface VotingResult {
  /** The true choice of each name. */
  readonly truth: ReadonlyMap<string, number>
  readonly nodes: readonly NodeObservations[]
}

export interface VoteAttackFindings {
  readonly play: string
  /** The score of the best three nodes together: the names whose choice they guess. */
  readonly three: AttackScore
}

export interface VoteFindings {
  /** The number of ballots that the nodes can link to a name from identifiers alone, without timing. */
  readonly named: number
  readonly plays: readonly VoteAttackFindings[]
}

/**
 * The largest share of votes that three nodes may guess. With ten choices, chance gives one in ten. Among 20 voters,
 * chance gives more than eight correct guesses in one run of two thousand.
 */
export const voteShareMax = 0.4

type VoteAttack = (
  draws: readonly UserEvent[],
  ballots: readonly ObservedBallot[],
) => Map<string, number>

/** The attacks by name. Each returns a guessed choice for each voter. */
const voteAttacks: Readonly<Record<string, VoteAttack>> = {
  'who draws first votes first': (draws, ballots) =>
    new Map(draws.flatMap(({ name }, i) => voteGuessIfBallotSeen(name, ballots[i]))),
  'a ballot is of who drew last': (draws, ballots) => {
    const left = [...draws]
    return new Map(
      ballots.flatMap((ballot) => {
        const at = left.findLastIndex(({ atMs }) => atMs <= ballot.atMs)
        const [drawn] = left.splice(at, at === -1 ? 0 : 1)
        return drawn === undefined ? [] : voteGuessIfBallotSeen(drawn.name, ballot)
      }),
    )
  },
}

function voteGuessIfBallotSeen(
  name: string,
  ballot: ObservedBallot | undefined,
): [string, number][] {
  return ballot === undefined ? [] : [[name, ballot.choice]]
}

export function evaluateVoteAttacks({ truth, nodes }: VotingResult): VoteFindings {
  const best = (attack: VoteAttack) =>
    combinations(nodes, 3)
      .map((coalition) => runAndScoreVoteAttack(attack, coalition, truth))
      .reduce((a, b) => (b.right > a.right ? b : a))
  return {
    named: inferContactPairs(nodes.flatMap(({ facts }) => facts)).named.size,
    plays: Object.entries(voteAttacks).map(([play, attack]) => ({ play, three: best(attack) })),
  }
}

function runAndScoreVoteAttack(
  attack: VoteAttack,
  nodes: readonly NodeObservations[],
  truth: ReadonlyMap<string, number>,
): AttackScore {
  const draws = new Map<string, UserEvent>()
  const ballots = new Map<string, ObservedBallot>()
  for (const node of nodes) {
    for (const one of node.draws) keepEarliestByKey(draws, one.name, one)
    for (const [key, one] of node.ballots) keepEarliestByKey(ballots, key, one)
  }
  const guessed = attack(sortByTime(draws), sortByTime(ballots))
  const right = [...guessed].filter(([name, choice]) => truth.get(name) === choice).length
  const counts = new Map<number, number>()
  for (const choice of truth.values()) counts.set(choice, (counts.get(choice) ?? 0) + 1)
  const squares = [...counts.values()].reduce((sum, count) => sum + count ** 2, 0)
  const chance = squares / truth.size
  return { pairs: truth.size, right, wrong: guessed.size - right, chance }
}

function keepEarliestByKey<Seen extends { readonly atMs: number }>(
  all: Map<string, Seen>,
  key: string,
  one: Seen,
): void {
  if (one.atMs < (all.get(key)?.atMs ?? Number.POSITIVE_INFINITY)) all.set(key, one)
}

function sortByTime<Seen extends { readonly atMs: number }>(
  all: ReadonlyMap<string, Seen>,
): Seen[] {
  return [...all.values()].sort((a, b) => a.atMs - b.atMs)
}

/** Returns the attacks with which three nodes guess more votes than allowed. */
export function voteAttacksOverLimit({ plays }: Pick<VoteFindings, 'plays'>): VoteAttackFindings[] {
  return plays.filter(({ three }) => three.right > voteShareMax * three.pairs)
}
