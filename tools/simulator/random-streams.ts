/** Seeded randomness. Every random choice in a world comes from its seed, through independent streams. */
import { type Random, sampleExponential, seededRandom } from '../localnet/network/seeded-random.js'

export interface RandomStream {
  happens(probability: number): boolean
  /** Returns an integer in [0, count). */
  below(count: number): number
  between(from: number, to: number): number
  /** Returns an exponentially distributed number with the given mean. */
  exponential(mean: number): number
  /**
   * Returns a random item.
   * @throws RangeError if `items` is empty
   */
  pick<Item>(items: readonly Item[]): Item
  /** Returns up to `count` of the items, in random order. */
  some<Item>(items: readonly Item[], count: number): Item[]
}

/**
 * Creates a random stream.
 * @param name The stream's name. Draws from one stream do not affect the others, so a scenario still behaves similarly
 *   after shrinking has removed part of it.
 */
export function createRandomStream(seed: number, name: string): RandomStream {
  return randomStreamFrom(seededRandom(`${name} ${seed}`))
}

function randomStreamFrom(random: Random): RandomStream {
  const below = (count: number) => Math.floor(random() * count)
  return {
    happens: (probability) => random() < probability,
    below,
    between: (from, to) => from + random() * (to - from),
    exponential: (mean) => sampleExponential(random, mean),
    pick(items) {
      const item = items[below(items.length)]
      if (item === undefined) throw new RangeError('Nothing to choose from')
      return item
    },
    some(items, count) {
      const left = [...items]
      const chosen = []
      while (chosen.length < count && left.length > 0) {
        chosen.push(...left.splice(below(left.length), 1))
      }
      return chosen
    },
  }
}
