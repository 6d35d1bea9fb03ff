/** Quorum arithmetic. See docs/protocol/README.md, "Quorum". */

/** Returns f, the number of Byzantine members that n members tolerate: floor((n-1)/3). */
export function faultsTolerated(members: number): number {
  return Math.floor((members - 1) / 3)
}

/** Returns q, the size of a quorum: floor((n+f)/2)+1. Any two quorums then share an honest member. */
export function quorumSizeOf(members: number): number {
  return Math.floor((members + faultsTolerated(members)) / 2) + 1
}

/**
 * Returns how many members must vouch for something that a closed epoch has signed: more than can be faulty. One is not
 * enough even where none may be faulty, because a founder's backup has a member's node key beside the old voting key.
 */
export function witnessesNeeded(members: number): number {
  return Math.max(faultsTolerated(members) + 1, Math.min(2, members))
}
