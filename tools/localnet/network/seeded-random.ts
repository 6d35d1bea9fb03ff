import { createHash } from 'node:crypto'

/** Returns a uniformly distributed number in [0, 1). */
export type Random = () => number

/**
 * Creates a xoshiro128** generator, seeded with a hash of `seed`. The same seed gives the same losses and delays in the
 * same order. Do not use it for secrets.
 */
export function seededRandom(seed: string): Random {
  const digest = createHash('sha256').update(seed).digest()
  let [a = 0, b = 0, c = 0, d = 0] = [0, 4, 8, 12].map((at) => digest.readInt32LE(at))
  return () => {
    const product = Math.imul(rotateLeft(Math.imul(b, 5), 7), 9) >>> 0
    const shifted = b << 9
    c ^= a
    d ^= b
    b ^= c
    a ^= d
    c ^= shifted
    d = rotateLeft(d, 11)
    return product / 2 ** 32
  }
}

/** Returns a sample of the exponential distribution with the given mean. */
export function sampleExponential(random: Random, mean: number): number {
  return -mean * Math.log(1 - random())
}

function rotateLeft(value: number, by: number): number {
  return (value << by) | (value >>> (32 - by))
}
