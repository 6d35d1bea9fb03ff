/**
 * The scenario of a poll, as plain data generated from a seed. As in `scenario.ts`, any list entry can be removed for
 * shrinking.
 */
import { faultsTolerated } from '../../../proto/decisions/quorum.js'
import { createRandomStream, type RandomStream } from '../random-streams.js'

/**
 * The lies of a Byzantine member. In addition, every liar acknowledges and signs whatever the colluding voters request.
 */
export const pollLies = [
  'refuses-names',
  'signs-wrongly',
  'drops-ballots',
  'hides-ballots',
  'signs-two-lists',
  'copies-tickets',
] as const

export type PollLie = (typeof pollLies)[number]

export interface PollMemberPlan {
  /** The member's lies, or undefined if it is honest. */
  readonly lies: readonly PollLie[] | undefined
  /** How much later than the true end of the poll this member closes it, because its clock is wrong. */
  readonly clockOffsetMs: number
}

export interface VoterPlan {
  readonly name: string
  readonly choice: number
  readonly drawsAtMs: number
  readonly castsAtMs: number
  /** The members that this voter cannot reach. */
  readonly lost: readonly number[]
}

/** The ways in which colluding voters, helped by the liars, cast a ticket. */
export const tricks = ['plain', 'twice', 'to-one', 'to-liars', 'late'] as const

export type Trick = (typeof tricks)[number]

export interface ColluderPlan {
  readonly name: string
  readonly trick: Trick
  /**
   * The times at which the colluder requests tickets. It asks repeatedly, in case a member has forgotten its
   * acknowledgement.
   */
  readonly drawsAtMs: readonly number[]
  readonly castsAtMs: number
}

export interface PollScenario {
  readonly seed: number
  readonly members: readonly PollMemberPlan[]
  readonly voters: readonly VoterPlan[]
  readonly friends: readonly ColluderPlan[]
  /** Crashes, in which a member loses whatever is not on its disk. */
  readonly crashes: readonly { readonly atMs: number; readonly member: number }[]
}

export const choices = 3
/** The true time at which the poll ends. */
export const endMs = 1_000
/** The largest clock error, and the longest time that a ballot takes to reach a member. */
export const slackMs = 50

const sizes = [1, 3, 4, 4, 4, 4, 5, 7, 7, 10]

export function makePollScenario(seed: number, memberCount?: number): PollScenario {
  const chance = createRandomStream(seed, 'poll')
  const count = memberCount ?? chance.pick(sizes)
  const all = Array.from({ length: count }, (_, i) => i)
  const most = faultsTolerated(count)
  const liars = new Set(chance.some(all, chance.happens(0.7) ? most : chance.below(most + 1)))
  const members = all.map((member) => ({
    lies: liars.has(member) ? chance.some(pollLies, 1 + chance.below(3)) : undefined,
    clockOffsetMs: Math.floor(chance.between(-slackMs, slackMs)),
  }))
  return {
    seed,
    members,
    voters: Array.from({ length: 1 + chance.below(5) }, (_, i) => planVoter(chance, i, all)),
    friends: Array.from({ length: chance.below(4) }, (_, i) => planColluder(chance, i)),
    crashes: Array.from({ length: chance.below(4) }, () => {
      return { atMs: chance.between(0, endMs), member: chance.pick(all) }
    }),
  }
}

function planVoter(chance: RandomStream, i: number, members: readonly number[]): VoterPlan {
  const drawsAtMs = chance.between(0, 500)
  return {
    name: `voter ${i}`,
    choice: chance.below(choices),
    drawsAtMs,
    // Some ballots arrive at the last moment, so that members with different clocks hold different ballots.
    castsAtMs: chance.happens(0.2)
      ? chance.between(endMs - slackMs, endMs + slackMs)
      : chance.between(drawsAtMs, endMs - slackMs),
    lost: chance.happens(0.5) ? [] : chance.some(members, 1 + chance.below(2)),
  }
}

function planColluder(chance: RandomStream, i: number): ColluderPlan {
  const drawsAtMs = Array.from({ length: 1 + chance.below(3) }, () => chance.between(0, 500))
  return {
    name: `friend ${i}`,
    trick: chance.pick(tricks),
    drawsAtMs: drawsAtMs.toSorted((a, b) => a - b),
    castsAtMs: chance.between(500, endMs - slackMs),
  }
}
