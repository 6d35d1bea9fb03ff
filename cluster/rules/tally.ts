/** Counts the votes of one slot in one epoch. See docs/protocol/deciding.md, "8. Count double votes". */
import type { Phase, VoteProof } from '../../proto/decisions/votes.js'
import type { Hex, KnownVote, Polka } from './slot.js'

/**
 * Counts the members that cast exactly this vote. No member is listed twice with one value, but a member that votes for
 * two values counts for both (rule 8, Count double votes).
 */
export function countVotesFor(
  votes: readonly KnownVote[],
  round: number,
  phase: Phase,
  value: Hex | undefined,
): number {
  let count = 0
  for (const vote of votes) {
    if (vote.round === round && vote.phase === phase && vote.value === value) count += 1
  }
  return count
}

/**
 * Counts the members that voted for any value in a round and phase. A member that votes for two values counts once
 * (rule 8).
 */
export function countDistinctVoters(
  votes: readonly KnownVote[],
  round: number,
  phase: Phase,
  members: number,
): number {
  const seen = new Uint8Array(members)
  let count = 0
  for (const vote of votes) {
    if (vote.round !== round || vote.phase !== phase || seen[vote.member] !== 0) continue
    seen[vote.member] = 1
    count += 1
  }
  return count
}

/**
 * Returns the proofs of the first q matching votes in ascending member order, as a certificate or a lock carries them.
 */
export function quorumProofsFor(
  votes: readonly KnownVote[],
  round: number,
  phase: Phase,
  value: Hex,
  quorum: number,
): readonly VoteProof[] {
  return votes
    .filter((vote) => vote.round === round && vote.phase === phase && vote.value === value)
    .map(({ proof }) => proof)
    .sort((a, b) => a.member - b.member)
    .slice(0, quorum)
}

/** Returns the polka of the highest round in which q members prevoted one value, if any. */
export function highestRoundPolka(
  votes: readonly KnownVote[],
  quorum: number,
  epoch: number,
): Polka | undefined {
  const found = highestRoundWithQuorum(votes, 'prevote', quorum)
  if (found === undefined) return undefined
  const { value, round } = found
  return { value, epoch, round, prevotes: quorumProofsFor(votes, round, 'prevote', value, quorum) }
}

/** Returns the value and precommits of the highest round in which q members precommitted one value, if any. */
export function highestPrecommitQuorum(
  votes: readonly KnownVote[],
  quorum: number,
): { value: Hex; round: number; precommits: readonly VoteProof[] } | undefined {
  const found = highestRoundWithQuorum(votes, 'precommit', quorum)
  if (found === undefined) return undefined
  const { value, round } = found
  return { value, round, precommits: quorumProofsFor(votes, round, 'precommit', value, quorum) }
}

function highestRoundWithQuorum(
  votes: readonly KnownVote[],
  phase: Phase,
  quorum: number,
): { value: Hex; round: number } | undefined {
  let best: { value: Hex; round: number } | undefined
  for (const { round, phase: itsPhase, value } of votes) {
    if (itsPhase !== phase || value === undefined) continue
    if (best !== undefined && round <= best.round) continue
    if (countVotesFor(votes, round, phase, value) >= quorum) best = { value, round }
  }
  return best
}

/**
 * Returns the votes to keep: for each member, those of the current and the previous round and of its newest later
 * round. The prevotes of round 0 are kept too, because proposers choose by them. See docs/protocol/deciding.md,
 * "Bounds".
 */
export function selectVotesToKeep(
  votes: readonly KnownVote[],
  round: number,
): readonly KnownVote[] {
  const newest = new Map<number, number>()
  let tooMany = false
  for (const vote of votes) {
    if (vote.round < round - 1) tooMany ||= !(vote.round === 0 && vote.phase === 'prevote')
    if (vote.round <= round) continue
    const before = newest.get(vote.member)
    if (before !== undefined && before !== vote.round) tooMany = true
    if (before === undefined || before < vote.round) newest.set(vote.member, vote.round)
  }
  if (!tooMany) return votes
  return votes.filter((vote) => {
    if (vote.round > round) return newest.get(vote.member) === vote.round
    if (vote.round >= round - 1) return true
    return vote.round === 0 && vote.phase === 'prevote'
  })
}
