import type { RandomBytes } from './ports.js'

/** Returns one of 256 evenly spaced numbers from `min` to `max`, which is fine enough to vary a delay. */
export function randomBetween(min: number, max: number, random: RandomBytes): number {
  const [byte = 0] = random(1)
  return min + ((max - min) * byte) / 255
}
