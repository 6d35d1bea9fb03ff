/** Evaluates the timing attacks for each single node and each coalition of three nodes. All functions are pure. */
import { inferContactPairs, type LinkedNames } from './link-names.js'
import type { ActivityCounts, SimulationResult } from './messaging-simulation.js'
import type { UsagePattern } from './simulated-users.js'
import {
  type AttackScore,
  mergeTimingData,
  runTimingAttack,
  shortObservationAttack,
  type TimingAttack,
  timingAttacks,
  wideWindowAttack,
} from './timing-attacks.js'

export interface AttackFindings {
  readonly play: string
  /** The score of the best single node. `three` is the score of the best three nodes together. */
  readonly one: AttackScore
  readonly three: AttackScore
}

export interface TimingFindings extends ActivityCounts {
  readonly habit: UsagePattern
  /**
   * The number of contact pairs that all nodes together can identify from linkable identifiers alone, without timing.
   */
  readonly named: number
  readonly plays: readonly AttackFindings[]
}

export function evaluateTimingAttacks(
  habit: UsagePattern,
  observations: SimulationResult,
): TimingFindings {
  const { names, truth, done, nodes } = observations
  const best = (play: TimingAttack, size: number) =>
    combinations(nodes, size)
      .map((coalition) => runTimingAttack(play, mergeTimingData(coalition), names, truth))
      .reduce((a, b) => (b.right > a.right ? b : a))
  const known: LinkedNames = inferContactPairs(nodes.flatMap(({ facts }) => facts))
  return {
    ...done,
    habit,
    named: known.named.size,
    plays: timingAttacks.map((play) => ({
      play: play.name,
      one: best(play, 1),
      three: best(play, 3),
    })),
  }
}

/**
 * The largest share of contact pairs that three nodes may guess. Activity within seconds of a message is caused by the
 * clients, and reveals little more than chance. Receipts and copies for other devices follow after ten minutes on
 * average, which reveals more: 4 to 12 of 20 pairs in a model without real clients. `minutesAttackShareMax` covers that
 * case.
 */
export const secondsAttackShareMax = 0.5
const minutesAttackShareMax = 0.75
/**
 * The largest share of group pairs that three nodes may guess. The envelopes of a group message are sent within ten
 * seconds, which eventually reveals all members. After 15 minutes the same model gives 16 to 19 of 30 pairs, and all 30
 * if the envelopes are sent at once.
 */
const groupShareMax = 0.8

/**
 * Returns the attacks with which three nodes guess more pairs than allowed.
 * @param share Overrides `secondsAttackShareMax`.
 */
export function attacksOverLimit(
  { habit, plays }: Pick<TimingFindings, 'habit' | 'plays'>,
  share = secondsAttackShareMax,
): AttackFindings[] {
  const shareOf = (play: string) => {
    if (habit === 'groups') return play === shortObservationAttack ? groupShareMax : 1
    return play === wideWindowAttack ? minutesAttackShareMax : share
  }
  return plays.filter(({ play, three }) => three.right > shareOf(play) * three.pairs)
}

/** Returns all combinations of `size` items. */
export function combinations<Item>(all: readonly Item[], size: number): Item[][] {
  if (size === 0) return [[]]
  return all.flatMap((one, i) =>
    combinations(all.slice(i + 1), size - 1).map((rest) => [one, ...rest]),
  )
}
