/** Bit sets packed into bytes. Index 0 is the lowest bit of the first byte. */

/**
 * Returns a bit set in which the given indices are set.
 * @param count The total number of bits.
 */
export function bitsOf(places: Iterable<number>, count: number): Uint8Array {
  const bits = new Uint8Array(Math.ceil(count / 8))
  for (const place of places) bits[place >> 3] = (bits[place >> 3] ?? 0) | (1 << (place & 7))
  return bits
}

export function hasBit(bits: Uint8Array, place: number): boolean {
  return (((bits[place >> 3] ?? 0) >> (place & 7)) & 1) === 1
}
