/**
 * Identifies a consensus round. Rounds are ordered by epoch, then by number. See docs/protocol/deciding.md, "Rounds and
 * steps".
 */
export interface RoundId {
  readonly epoch: number
  readonly round: number
}

/** Compares two rounds. The result is negative if `a` is earlier than `b`. */
export function compareRounds(a: RoundId, b: RoundId): number {
  return a.epoch - b.epoch || a.round - b.round
}
