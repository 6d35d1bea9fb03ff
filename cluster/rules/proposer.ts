/** Selects the proposer of a round. See docs/protocol/deciding.md, "5. Propose and answer". */

/** Returns the proposer's member index: (slot hash + round) mod n, with the hash read as a big-endian number. */
export function proposerIndexOf(slot: Uint8Array, round: number, members: number): number {
  let remainder = 0
  for (const byte of slot) remainder = (remainder * 256 + byte) % members
  return (remainder + round) % members
}
