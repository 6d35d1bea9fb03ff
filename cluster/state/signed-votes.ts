import { hexToBytes } from '../../proto/basics/bytes.js'
import type { ProvenVote } from '../../proto/decisions/votes.js'
import type { Hex, KnownVote, UnsignedVote } from '../rules/slot.js'

/** Converts a vote from the rules' representation back to its signed form, with its proof. */
export function toProvenVote(
  vote: KnownVote,
  slot: Uint8Array,
  epoch: number,
  federationId: Uint8Array,
): ProvenVote {
  return { vote: toVoteContent(vote, slot, epoch, federationId), proof: vote.proof }
}

/** Returns the content of a vote that is signed. */
export function toVoteContent(
  { round, phase, value }: UnsignedVote,
  slot: Uint8Array,
  epoch: number,
  federationId: Uint8Array,
): ProvenVote['vote'] {
  return { federationId, epoch, slot, round, phase, value: optionalHexToBytes(value) }
}

function optionalHexToBytes(value: Hex | undefined): Uint8Array | undefined {
  return value === undefined ? undefined : hexToBytes(value)
}
