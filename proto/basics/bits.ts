/** Bit sets packed into bytes. Index 0 is the lowest bit of the first byte. */

/**
 * Returns a bit set in which the given indices are set.
 * @param count The total number of bits.
 */
export function packIndicesIntoBitSet(indices: Iterable<number>, count: number): Uint8Array {
  const bits = new Uint8Array(Math.ceil(count / 8))
  for (const index of indices) bits[index >> 3] = (bits[index >> 3] ?? 0) | (1 << (index & 7))
  return bits
}

export function hasBit(bits: Uint8Array, index: number): boolean {
  return (((bits[index >> 3] ?? 0) >> (index & 7)) & 1) === 1
}
