/** Consensus votes, and the batches in which they are signed. See docs/protocol/deciding.md, "Votes and batches". */
import { equalBytes } from '../basics/bytes.js'
import {
  decodeCanonical,
  encode,
  expectLength,
  expectMerklePath,
  expectPresent,
  expectSafeInteger,
} from '../codec.js'
import { RefusedError } from '../errors.js'
import {
  batchPathLengthMax,
  batchVotesMax,
  hashBytes,
  signatureBytes,
  voteBatchBytesMax,
  voteBytesMax,
} from '../limits.js'
import { domainSeparatedBytes } from '../signatures/domains.js'
import type { SignatureVerifier, Signer, Verified } from '../signatures/signatures.js'
import { markAsVerified } from '../signatures/signatures.js'
import * as wire from '../wire.js'
import { leafHash, merkleRoot, merkleRootAndPaths, rootFromPath } from './merkle.js'

export type Phase = 'prevote' | 'precommit'

export interface Vote {
  readonly federationId: Uint8Array
  readonly epoch: number
  readonly slot: Uint8Array
  readonly round: number
  readonly phase: Phase
  /** The id of a registration or manifest. Undefined for a nil vote. */
  readonly value: Uint8Array | undefined
}

/** The Merkle path and batch signature that prove a single vote. */
export interface VoteProof {
  /** The voter's index in the epoch's manifest. */
  readonly member: number
  readonly batchNumber: number
  readonly leafCount: number
  readonly leafIndex: number
  readonly path: readonly Uint8Array[]
  readonly signature: Uint8Array
}

/** A vote with its proof, which can be verified without the rest of its batch. */
export interface ProvenVote {
  readonly vote: Vote
  readonly proof: VoteProof
}

export interface VoteBatch {
  readonly federationId: Uint8Array
  readonly epoch: number
  readonly number: number
  readonly member: number
  readonly votes: readonly Vote[]
  readonly signature: Uint8Array
}

/** Caches the encoding of each vote, which is needed several times for signing, sending, storing and hashing. */
const encodings = new WeakMap<Vote, Uint8Array>()

/** Encodes a vote. The returned bytes are cached and must not be modified. */
export function encodeVote(vote: Vote): Uint8Array {
  const known = encodings.get(vote)
  if (known !== undefined) return known
  const bytes = encode(wire.Vote, {
    federationId: vote.federationId,
    epoch: vote.epoch,
    slot: vote.slot,
    round: vote.round,
    phase: vote.phase === 'prevote' ? wire.Phase.PREVOTE : wire.Phase.PRECOMMIT,
    value: vote.value ?? new Uint8Array(),
  })
  encodings.set(vote, bytes)
  return bytes
}

/**
 * Decodes a vote.
 * @throws RefusedError `malformed`, `oversized`
 */
export function decodeVote(bytes: Uint8Array): Vote {
  const message = decodeCanonical(wire.Vote, bytes, voteBytesMax, 'Vote')
  if (message.phase !== wire.Phase.PREVOTE && message.phase !== wire.Phase.PRECOMMIT) {
    throw new RefusedError('malformed', `Vote: unknown phase ${message.phase}.`)
  }
  const vote: Vote = {
    federationId: expectLength(message.federationId, hashBytes, 'Federation id'),
    epoch: message.epoch,
    slot: expectLength(message.slot, hashBytes, 'Slot'),
    round: message.round,
    phase: message.phase === wire.Phase.PREVOTE ? 'prevote' : 'precommit',
    value: message.value.length === 0 ? undefined : expectLength(message.value, hashBytes, 'Value'),
  }
  encodings.set(vote, bytes)
  return vote
}

interface BatchHeader {
  readonly federationId: Uint8Array
  readonly epoch: number
  readonly number: number
  readonly leafCount: number
  readonly root: Uint8Array
}

/** Returns the bytes that the voting key signs for a whole batch. */
function batchSigningBytes(header: BatchHeader): Uint8Array {
  return domainSeparatedBytes('vote-batch', encode(wire.VoteBatchHeader, header))
}

/**
 * Signs 1 to `batchVotesMax` votes as one batch. All must have the same federation and epoch.
 * @returns The batch, and for each vote the proof with which it can be verified alone.
 */
export function signBatch(
  votes: readonly Vote[],
  member: number,
  number: number,
  signer: Signer,
): { batch: VoteBatch; proofs: VoteProof[] } {
  const [first] = votes
  if (first === undefined || votes.length > batchVotesMax) {
    throw new RangeError(`A batch has 1 to ${batchVotesMax} votes, not ${votes.length}`)
  }
  const { federationId, epoch } = first
  if (votes.some((vote) => !belongsToBatch(vote, { federationId, epoch }))) {
    throw new RangeError('Votes of two epochs or federations')
  }
  const leaves = votes.map((vote) => leafHash('vote-leaf', encodeVote(vote)))
  const leafCount = leaves.length
  const { root, paths } = merkleRootAndPaths(leaves)
  const signature = signer.sign(batchSigningBytes({ federationId, epoch, number, leafCount, root }))
  const proofs = paths.map((path, leafIndex) => ({
    member,
    batchNumber: number,
    leafCount,
    leafIndex,
    path,
    signature,
  }))
  return { batch: { federationId, epoch, number, member, votes, signature }, proofs }
}

export function encodeBatch(batch: VoteBatch): Uint8Array {
  return encode(wire.VoteBatch, {
    federationId: batch.federationId,
    epoch: batch.epoch,
    number: batch.number,
    member: batch.member,
    votes: batch.votes.map(encodeVote),
    signature: batch.signature,
  })
}

/**
 * Decodes a gossiped batch, without verifying it.
 * @throws RefusedError `malformed`, `oversized`
 */
export function decodeBatch(bytes: Uint8Array): VoteBatch {
  const message = decodeCanonical(wire.VoteBatch, bytes, voteBatchBytesMax, 'Vote batch')
  if (message.votes.length < 1 || message.votes.length > batchVotesMax) {
    throw new RefusedError('malformed', `Vote batch: ${message.votes.length} votes.`)
  }
  return {
    federationId: expectLength(message.federationId, hashBytes, 'Federation id'),
    epoch: message.epoch,
    number: expectSafeInteger(message.number, 'Batch number'),
    member: message.member,
    votes: message.votes.map(decodeVote),
    signature: expectLength(message.signature, signatureBytes, 'Batch signature'),
  }
}

/**
 * Verifies the signature of a batch. Each vote must still be judged on its own, so get the votes from `provenVotesOf`.
 * @throws RefusedError `bad-signature`
 */
export function verifyBatch(
  batch: VoteBatch,
  votingKey: Uint8Array,
  signatures: SignatureVerifier,
): Verified<VoteBatch> {
  expectValidBatchSignature(batch, merkleRoot(voteLeafHashesOf(batch)), votingKey, signatures)
  return markAsVerified(batch)
}

/**
 * Returns the votes of a verified batch, each with its proof. A vote whose epoch or federation differs from the batch's
 * is left out, and the other votes still count.
 */
export function provenVotesOf(batch: Verified<VoteBatch>): ProvenVote[] {
  return pairVotesWithProofs(batch, merkleRootAndPaths(voteLeafHashesOf(batch)).paths)
}

/**
 * Combines `verifyBatch` and `provenVotesOf`, building the Merkle tree only once.
 * @throws RefusedError `bad-signature`
 */
export function verifyBatchAndExtractVotes(
  batch: VoteBatch,
  votingKey: Uint8Array,
  signatures: SignatureVerifier,
): ProvenVote[] {
  const { root, paths } = merkleRootAndPaths(voteLeafHashesOf(batch))
  expectValidBatchSignature(batch, root, votingKey, signatures)
  return pairVotesWithProofs(batch, paths)
}

function voteLeafHashesOf({ votes }: VoteBatch): Uint8Array[] {
  return votes.map((vote) => leafHash('vote-leaf', encodeVote(vote)))
}

function expectValidBatchSignature(
  { federationId, epoch, number, votes, signature }: VoteBatch,
  root: Uint8Array,
  votingKey: Uint8Array,
  signatures: SignatureVerifier,
): void {
  const leafCount = votes.length
  const message = batchSigningBytes({ federationId, epoch, number, leafCount, root })
  if (signatures.verifyEd25519(votingKey, message, signature)) return
  throw new RefusedError('bad-signature', 'The vote batch is not signed by its member.')
}

function pairVotesWithProofs(
  batch: VoteBatch,
  paths: readonly (readonly Uint8Array[])[],
): ProvenVote[] {
  const { member, number, votes, signature } = batch
  return votes.flatMap((vote, leafIndex) => {
    if (!belongsToBatch(vote, batch)) return []
    const path = paths[leafIndex] ?? []
    const leafCount = votes.length
    return [{ vote, proof: { member, batchNumber: number, leafCount, leafIndex, path, signature } }]
  })
}

function belongsToBatch(vote: Vote, { federationId, epoch }: Pick<Vote, 'federationId' | 'epoch'>) {
  return vote.epoch === epoch && equalBytes(vote.federationId, federationId)
}

/** Whether this proof shows that the holder of `votingKey` cast exactly this vote. */
export function isValidVoteProof(
  vote: Vote,
  proof: VoteProof,
  votingKey: Uint8Array,
  signatures: SignatureVerifier,
): boolean {
  if (proof.leafCount > batchVotesMax) return false
  const leaf = leafHash('vote-leaf', encodeVote(vote))
  const root = rootFromPath(leaf, proof.leafIndex, proof.leafCount, proof.path)
  if (root === undefined) return false
  const message = batchSigningBytes({
    federationId: vote.federationId,
    epoch: vote.epoch,
    number: proof.batchNumber,
    leafCount: proof.leafCount,
    root,
  })
  return signatures.verifyEd25519(votingKey, message, proof.signature)
}

export function proofToWire(proof: VoteProof): wire.VoteProof.$Properties {
  return {
    member: proof.member,
    batchNumber: proof.batchNumber,
    leafCount: proof.leafCount,
    leafIndex: proof.leafIndex,
    path: [...proof.path],
    signature: proof.signature,
  }
}

/**
 * Converts a vote proof from its wire form, without verifying it.
 * @throws RefusedError `malformed`
 */
export function readProof(message: wire.VoteProof.$Properties): VoteProof {
  const leafCount = message.leafCount ?? 0
  const leafIndex = message.leafIndex ?? 0
  if (leafCount < 1 || leafCount > batchVotesMax || leafIndex >= leafCount) {
    throw new RefusedError('malformed', `Vote proof: leaf ${leafIndex} of ${leafCount}.`)
  }
  return {
    member: message.member ?? 0,
    batchNumber: expectSafeInteger(message.batchNumber, 'Batch number'),
    leafCount,
    leafIndex,
    path: expectMerklePath(message.path, batchPathLengthMax, 'Vote proof'),
    signature: expectLength(
      message.signature ?? new Uint8Array(),
      signatureBytes,
      'Batch signature',
    ),
  }
}

export function provenVoteToWire({ vote, proof }: ProvenVote): wire.ProvenVote.$Properties {
  return { vote: encodeVote(vote), proof: proofToWire(proof) }
}

/**
 * Converts a vote and its proof from their wire form, without verifying them.
 * @throws RefusedError `malformed`, `oversized`
 */
export function readProvenVote(
  message: wire.ProvenVote.$Properties | null | undefined,
): ProvenVote {
  const { vote, proof } = expectPresent(message, 'Proven vote')
  return {
    vote: decodeVote(vote ?? new Uint8Array()),
    proof: readProof(expectPresent(proof, 'Vote proof')),
  }
}
