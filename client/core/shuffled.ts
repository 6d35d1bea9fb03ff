import type { RandomBytes } from './ports.js'

/** Returns a copy of the list in random order. */
export function shuffled<T>(items: readonly T[], random: RandomBytes): readonly T[] {
  const keyed = items.map((one) => {
    const [high = 0, low = 0] = random(2)
    return { one, place: high * 256 + low }
  })
  return keyed.sort((a, b) => a.place - b.place).map(({ one }) => one)
}
