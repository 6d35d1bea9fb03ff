/**
 * Builds proof files with exactly one fault. Everything else is signed again, so a verifier that omits the check for
 * that fault accepts the file.
 */
import { encodeCheckpoint } from '../../../proto/checkpoints/checkpoint.js'
import type { ExpectedFederation, ProofFile } from '../../../proto/checkpoints/proof-file.js'
import { signBatch, type Vote, type VoteProof } from '../../../proto/decisions/votes.js'
import { encodeCertifiedManifest } from '../../../proto/members/manifest.js'
import { type Certificate, encodeCertificate } from '../../../proto/names/certificate.js'
import type { Registration } from '../../../proto/names/registration.js'
import {
  certify,
  claimName,
  labelBytes,
  type TestFederation,
  type TestMember,
  testFederation,
  testMember,
} from '../../support/federation.js'
import { sampleCheckpoint } from '../checkpoint-samples.js'
import type { ProofFileCase } from '../proof-file-cases.js'

export type Row = [
  why: string,
  file: ProofFile,
  result: ProofFileCase['result'],
  expected?: Partial<ExpectedFederation>,
]

export const four: TestFederation = testFederation(4, undefined, 'four')
export const claim: Registration = claimName(four, 'alice')
export const certified: Certificate = certify(four, claim)
export const otherId: Uint8Array = labelBytes('another id')

/** Returns the keys of a member. From index 4 on, they belong to no member. */
export function memberAt(index: number): TestMember {
  return four.members[index] ?? testMember(`four ${index}`)
}

/**
 * Returns a file about alice, whose checkpoint contains the certificate. The chain is not verified.
 * @param earlier Further registrations in the checkpoint.
 */
export function fileOf(
  federation: TestFederation,
  certificate?: Certificate,
  earlier: readonly Registration[] = [],
): ProofFile {
  const registrations = certificate ? [...earlier, certificate.registration] : []
  const { checkpoint, prove } = sampleCheckpoint(federation, registrations)
  return {
    name: 'alice',
    manifests: federation.chain.map(encodeCertifiedManifest),
    certificate: certificate && encodeCertificate(certificate),
    order: undefined,
    checkpoint: encodeCheckpoint(checkpoint),
    nameProof: prove('alice', certificate?.registration.sequence),
  }
}

export function withFlippedBit(bytes: Uint8Array): Uint8Array {
  return bytes.map((byte, i) => (i === bytes.length - 9 ? byte ^ 1 : byte))
}

/** Damages the last signature, which a verifier that stops early does not reach. */
export function withWrongSignature<Signed extends { readonly signature: Uint8Array }>(
  list: readonly Signed[],
): Signed[] {
  return list.map((one, i) =>
    i === list.length - 1 ? { ...one, signature: withFlippedBit(one.signature) } : one,
  )
}

/** Appends field 100 with the value 1. */
export function withUnknownField(message: Uint8Array | undefined): Uint8Array {
  return Uint8Array.of(...(message ?? []), 0xa0, 0x06, 1)
}

/** Returns proofs of a vote, by default with the voting keys of epoch 0. */
export function votesFor(
  vote: Vote,
  voters: readonly number[] = [0, 1, 2],
  keyOf = (member: TestMember) => member.voting(0),
): VoteProof[] {
  return voters.flatMap((voter) => signBatch([vote], voter, 1, keyOf(memberAt(voter))).proofs)
}

/** Returns a row for each way in which the precommits of a certificate or a manifest can fail to prove `vote`. */
export function wrongVoteRows(
  subject: string,
  vote: Vote,
  fileWith: (precommits: VoteProof[]) => ProofFile,
): Row[] {
  const invalid = /vote of member \d is not valid/
  const unsorted = /Votes are not by rising member/
  const changed = (change: Partial<Vote>) => votesFor({ ...vote, ...change })
  const valid = votesFor(vote)
  const rows: [string, VoteProof[], RegExp][] = [
    ['a wrong signature on a vote', withWrongSignature(valid), invalid],
    ['one vote fewer than a quorum', valid.slice(1), /2 votes instead of 3/],
    ['too many votes', votesFor(vote, [0, 1, 2, 3]), /4 votes instead of 3/],
    ['a duplicate vote', votesFor(vote, [0, 1, 1]), unsorted],
    ['unsorted votes', valid.toReversed(), unsorted],
    ['a vote of no member', votesFor(vote, [0, 1, 4]), invalid],
    ['votes by node keys', votesFor(vote, undefined, ({ node }) => node), invalid],
    ['votes by the next voting keys', votesFor(vote, undefined, (one) => one.voting(1)), invalid],
    ['prevotes', changed({ phase: 'prevote' }), invalid],
    ['votes for another value', changed({ value: otherId }), invalid],
    ['votes in another slot', changed({ slot: otherId }), invalid],
    ['votes of another round', changed({ round: 1 }), invalid],
    ['votes that name the next epoch', changed({ epoch: 1 }), invalid],
    ['votes for another federation', changed({ federationId: otherId }), invalid],
    ['paths that are too long', valid.map((one) => ({ ...one, path: [otherId] })), invalid],
    ['votes outside their batches', valid.map((one) => ({ ...one, leafIndex: 1 })), /leaf 1 of 1/],
  ]
  return rows.map(([why, votes, result]) => [`${subject} with ${why}`, fileWith(votes), result])
}
