/**
 * Certifies a base again in the epoch of its recovery. Every new member precommits it in round 0, in full batches that
 * are numbered from 1. See docs/protocol/recovery.md, "New certificates".
 */
import { type Vote, verifyBatchAndExtractVotes } from '../../proto/decisions/votes.js'
import { catchRefusal, RefusedError } from '../../proto/errors.js'
import { batchVotesMax } from '../../proto/limits.js'
import type { ManifestChain } from '../../proto/members/manifest.js'
import type { RecoveredManifest } from '../../proto/members/recovery.js'
import {
  type Certificate,
  openCertificate,
  precommitVoteOf,
} from '../../proto/names/certificate.js'
import type { Registration } from '../../proto/names/registration.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import { type BaseEntry, BaseHasher, describeRegistration, RecoveryError } from './base.js'

export interface BaseBatch {
  readonly number: number
  readonly registrations: readonly Registration[]
  readonly votes: readonly Vote[]
}

/** Returns the number of batches that certify the base. A member's later batches must have higher numbers. */
export function baseBatchCountOf({ recovery }: RecoveredManifest): number {
  return Math.ceil(recovery.baseCount / batchVotesMax)
}

/**
 * Splits a base into batches of precommits.
 * @throws RecoveryError after the last batch, unless the base is the one that the record names
 */
export function* batchesOfBase(
  base: Iterable<BaseEntry>,
  { manifest: { epoch }, recovery }: RecoveredManifest,
  label: string,
): Generator<BaseBatch> {
  const hasher = new BaseHasher()
  const toBatch = (registrations: readonly Registration[]): BaseBatch => ({
    number: Math.ceil(hasher.count / batchVotesMax),
    registrations,
    votes: registrations.map((registration) =>
      precommitVoteOf({ registration, epoch, round: 0, precommits: [] }),
    ),
  })
  let pending: Registration[] = []
  for (const { registration } of base) {
    hasher.add(registration)
    if (pending.push(registration) < batchVotesMax) continue
    yield toBatch(pending)
    pending = []
  }
  if (pending.length > 0) yield toBatch(pending)
  hasher.assertMatches(recovery, label)
}

/** One new member's signatures of all batches of a base. */
export interface BasePrecommits {
  readonly label: string
  /** The member's index in the new manifest. */
  readonly member: number
  readonly signatures: readonly Uint8Array[]
}

/**
 * Assembles the new certificates from the precommits of the first q of these members.
 * @param precommits Of different members.
 * @throws RecoveryError if there are too few, or a signature is invalid
 */
export function* assembleCertificates(
  batches: Iterable<BaseBatch>,
  { manifest }: RecoveredManifest,
  precommits: readonly BasePrecommits[],
  signatures: SignatureVerifier,
): Generator<Certificate> {
  const { federationId, epoch, quorum, members } = manifest
  const signers = precommits.toSorted((a, b) => a.member - b.member).slice(0, quorum)
  if (signers.length < quorum) {
    throw new RecoveryError(
      `Only ${signers.length} of the ${members.length} new members have approved, and ${quorum} are needed.`,
    )
  }
  for (const { number, registrations, votes } of batches) {
    const proven = signers.map(({ label, member, signatures: all }) => {
      const signature = all[number - 1] ?? new Uint8Array()
      const batch = { federationId, epoch, number, member, votes, signature }
      const votingKey = members[member]?.votingKey ?? new Uint8Array()
      try {
        return verifyBatchAndExtractVotes(batch, votingKey, signatures)
      } catch (cause) {
        if (!(cause instanceof RefusedError)) throw cause
        throw new RecoveryError(`${label} does not sign the registrations of the plan.`, { cause })
      }
    })
    for (const [i, registration] of registrations.entries()) {
      const proofs = proven.flatMap((ofMember) => ofMember[i]?.proof ?? [])
      yield { registration, epoch, round: 0, precommits: proofs }
    }
  }
}

/**
 * Yields the verified certificates of the base, and skips those that the recovered federation has decided since.
 * @param chain A chain that contains `entry` as its newest recovery.
 * @throws RecoveryError if one is invalid, and after the last one unless they are the whole base
 */
export function* verifyReissuedBase(
  source: { readonly label: string; readonly certificates: Iterable<Certificate> },
  chain: ManifestChain,
  entry: RecoveredManifest,
  signatures: SignatureVerifier,
): Generator<Certificate> {
  const hasher = new BaseHasher()
  const batchCount = baseBatchCountOf(entry)
  for (const certificate of source.certificates) {
    const { registration, epoch, precommits } = certificate
    if (epoch !== entry.manifest.epoch) continue
    if (precommits.some(({ batchNumber }) => batchNumber > batchCount)) continue
    const refusal = catchRefusal(() => openCertificate(certificate, chain, signatures))
    if (refusal !== undefined) {
      const what = describeRegistration(registration)
      throw new RecoveryError(
        `${source.label} has an invalid proof for ${what}: ${refusal.message}`,
      )
    }
    hasher.add(registration)
    yield certificate
  }
  hasher.assertMatches(entry.recovery, source.label)
}
