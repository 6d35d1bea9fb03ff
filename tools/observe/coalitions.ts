/** Evaluates the timing attacks for each single node and each coalition of three nodes. All functions are pure. */
import { type Conclusions, conclude } from './joins.js'
import { type Guess, guess, type Play, plays, slowPlay, soonPlay, together } from './timing.js'
import type { Done, VillageSeen } from './village.js'
import type { Habit } from './villagers.js'

export interface PlayFindings {
  readonly play: string
  /** The score of the best single node. `three` is the score of the best three nodes together. */
  readonly one: Guess
  readonly three: Guess
}

export interface VillageFindings extends Done {
  readonly habit: Habit
  /**
   * The number of contact pairs that all nodes together can identify from linkable identifiers alone, without timing.
   */
  readonly named: number
  readonly plays: readonly PlayFindings[]
}

export function findingsOf(habit: Habit, village: VillageSeen): VillageFindings {
  const { names, truth, done, nodes } = village
  const best = (play: Play, size: number) =>
    some(nodes, size)
      .map((few) => guess(play, together(few), names, truth))
      .reduce((a, b) => (b.right > a.right ? b : a))
  const known: Conclusions = conclude(nodes.flatMap(({ facts }) => facts))
  return {
    ...done,
    habit,
    named: known.named.size,
    plays: plays.map((play) => ({ play: play.name, one: best(play, 1), three: best(play, 3) })),
  }
}

/**
 * The largest share of contact pairs that three nodes may guess. Activity within seconds of a message is caused by the
 * clients, and reveals little more than chance. Receipts and copies for other devices follow after ten minutes on
 * average, which reveals more: 4 to 12 of 20 pairs in a model without real clients. `minutesAttackShareMax` covers that
 * case.
 */
export const shareInSeconds = 0.5
const shareInMinutes = 0.75
/**
 * The largest share of group pairs that three nodes may guess. The envelopes of a group message are sent within ten
 * seconds, which eventually reveals all members. After 15 minutes the same model gives 16 to 19 of 30 pairs, and all 30
 * if the envelopes are sent at once.
 */
const shareOfGroups = 0.8

/**
 * Returns the attacks with which three nodes guess more pairs than allowed.
 * @param share Overrides `secondsAttackShareMax`.
 */
export function tooMany(
  { habit, plays }: Pick<VillageFindings, 'habit' | 'plays'>,
  share = shareInSeconds,
): PlayFindings[] {
  const shareOf = (play: string) => {
    if (habit === 'groups') return play === soonPlay ? shareOfGroups : 1
    return play === slowPlay ? shareInMinutes : share
  }
  return plays.filter(({ play, three }) => three.right > shareOf(play) * three.pairs)
}

/** Returns all combinations of `size` items. */
export function some<Item>(all: readonly Item[], size: number): Item[][] {
  if (size === 0) return [[]]
  return all.flatMap((one, i) => some(all.slice(i + 1), size - 1).map((rest) => [one, ...rest]))
}
