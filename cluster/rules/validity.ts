/**
 * Decides which registrations may be certified. See docs/protocol/names.md, "What members check".
 *
 * valid(v) depends only on v, the manifest of the epoch that v names, and the certified registration that v supersedes,
 * so every member always gets the same result. Checks of time and current policy can change their result, so they are
 * separate functions and apply only before a first vote.
 */
import { equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import type { Manifest } from '../../proto/members/manifest.js'
import { expectNameFitsGrammar } from '../../proto/names/names.js'
import { leadingZeroBitsOfWork } from '../../proto/names/proof-of-work.js'
import {
  isRotationBy,
  type Registration,
  verifyOwnerSignature,
} from '../../proto/names/registration.js'
import type { SignatureVerifier, Verified } from '../../proto/signatures/signatures.js'

/** The retry delay when a predecessor is missing. One that exists is fetched in less time. */
const missingRetryMs = 2_000

/** The fields of the manifest, of the epoch that a claim names, on which validity depends. */
export type NamedEpoch = Pick<Manifest, 'federationId' | 'epoch' | 'policy'>

/**
 * Checks valid(v), with the cheap rules first and the signatures last.
 * @param claim A registration whose shape `readRegistration` has checked.
 * @param manifest The manifest of the epoch that the claim names.
 * @param superseded The preceding certified registration of the same name. Undefined at sequence 0, and while this node
 *   does not have it.
 * @throws RefusedError `wrong-federation`, `insufficient-work`, `invalid-name`, `invalid-registration`, `not-owner` or
 *   `bad-signature`; `not-ready` while the predecessor is missing, which is temporary because it is then fetched.
 */
export function expectValidRegistration(
  claim: Registration,
  manifest: NamedEpoch,
  superseded: Registration | undefined,
  signatures: SignatureVerifier,
): Verified<Registration> {
  expectNamedEpoch(claim, manifest)
  expectProofOfWork(claim, manifest)
  expectNameGrammar(claim, manifest)
  expectValidSuccessor(claim, superseded)
  const verified = verifyOwnerSignature(claim, signatures)
  expectOldOwnerSignature(claim, superseded, signatures)
  return verified
}

/**
 * Refuses a claim for another federation. Passing the manifest of the wrong epoch is a bug in the caller, and throws a
 * RangeError.
 */
function expectNamedEpoch(claim: Registration, manifest: NamedEpoch): void {
  if (!equalBytes(claim.federationId, manifest.federationId)) {
    throw new RefusedError('wrong-federation', 'The registration is for another federation.')
  }
  if (claim.epoch !== manifest.epoch) {
    throw new RangeError(`A claim of epoch ${claim.epoch} against manifest ${manifest.epoch}`)
  }
}

/**
 * Checks the claim's proof of work against the policy.
 * @throws RefusedError `insufficient-work`
 */
export function expectProofOfWork(claim: Registration, { policy }: NamedEpoch): void {
  const bits = leadingZeroBitsOfWork(claim, claim.admissionCounter)
  if (bits >= policy.admissionBits) return
  throw new RefusedError(
    'insufficient-work',
    `The registration needs ${policy.admissionBits} bits of proof of work, and has ${bits}.`,
  )
}

/** Checks the name grammar for a name's first claim only, so that a later policy cannot take a name from its owner. */
function expectNameGrammar(claim: Registration, { policy }: NamedEpoch): void {
  if (claim.sequence === 0) expectNameFitsGrammar(claim.name, policy.names)
}

/**
 * Checks that a claim may follow the registration that it supersedes.
 * @throws RefusedError `not-ready`, `invalid-registration` or `not-owner`
 */
export function expectValidSuccessor(
  claim: Registration,
  superseded: Registration | undefined,
): void {
  if (claim.sequence === 0) {
    if (superseded !== undefined) throw new RangeError('Sequence 0 supersedes nothing')
    return
  }
  if (superseded === undefined) {
    throw new RefusedError(
      'not-ready',
      `Registration ${claim.sequence - 1} of this name, which comes before it, is not known here.`,
      missingRetryMs,
    )
  }
  if (!isPredecessor(superseded, claim)) {
    throw invalidRegistrationError(
      'A later registration supersedes the one right before it, of the same name.',
    )
  }
  if (superseded.action === 'retire') {
    if (claim.action !== 'claim')
      throw invalidRegistrationError('The name is retired. It can only be registered again.')
    return
  }
  if (claim.action === 'claim')
    throw invalidRegistrationError('The name is taken. Only its owner can change it.')
  const sameOwner = equalBytes(claim.ownerKey, superseded.ownerKey)
  if (claim.action === 'rotate') {
    if (sameOwner) throw invalidRegistrationError('A rotation must use a new owner key.')
    return
  }
  if (!sameOwner) {
    throw new RefusedError('not-owner', 'The name belongs to another owner key.')
  }
}

/**
 * Checks that a certified registration follows from its predecessor. The votes of a quorum do not show that, because the
 * voting keys may be stolen, and because they do not cover the old owner's signature.
 * @throws RefusedError as `expectValidSuccessor` does, or `bad-signature`
 */
export function expectSuccession(
  registration: Registration,
  predecessor: Registration | undefined,
  signatures: SignatureVerifier,
): void {
  expectValidSuccessor(registration, predecessor)
  expectOldOwnerSignature(registration, predecessor, signatures)
}

function isPredecessor(superseded: Registration, claim: Registration): boolean {
  return (
    superseded.name === claim.name &&
    superseded.sequence === claim.sequence - 1 &&
    claim.previous !== undefined &&
    equalBytes(superseded.id, claim.previous)
  )
}

function expectOldOwnerSignature(
  claim: Registration,
  superseded: Registration | undefined,
  signatures: SignatureVerifier,
): void {
  if (claim.action !== 'rotate' || superseded === undefined) return
  if (isRotationBy(claim, superseded.ownerKey, signatures)) return
  throw new RefusedError('bad-signature', 'The rotation is not signed by the old owner key.')
}

function invalidRegistrationError(reason: string): RefusedError {
  return new RefusedError('invalid-registration', reason)
}

// ---------------------------------------------------------------- checks of time and current policy

/**
 * Checks that a claim names the current or the previous epoch.
 * @throws RefusedError `old-epoch`, or `unknown-epoch` for an epoch that this node does not know yet.
 */
export function expectLiveEpoch(claim: Pick<Registration, 'epoch'>, currentEpoch: number): void {
  if (claim.epoch > currentEpoch) {
    throw new RefusedError(
      'unknown-epoch',
      `The registration is for epoch ${claim.epoch}, but this node is still in epoch ${currentEpoch}.`,
    )
  }
  if (claim.epoch < currentEpoch - 1) {
    throw new RefusedError(
      'old-epoch',
      `The registration is for epoch ${claim.epoch}, but this is epoch ${currentEpoch}.`,
    )
  }
}

/**
 * Whether a claim returns a retired name to its last owner, to whom the quarantine does not apply. Members of older
 * versions apply it to that owner too (docs/protocol/names.md, "Retired names").
 */
export function isFormerOwner(
  claim: Pick<Registration, 'ownerKey'>,
  retirement: Pick<Registration, 'ownerKey'>,
): boolean {
  return equalBytes(claim.ownerKey, retirement.ownerKey)
}

/**
 * Checks that the quarantine of a retired name is over, by this member's own clock.
 * @param retiredAtMs When this node first stored the certificate of the RETIRE.
 * @throws RefusedError `quarantined`, with the remaining time.
 */
export function expectQuarantineOver(
  retiredAtMs: number,
  quarantineMs: number,
  nowMs: number,
): void {
  const leftMs = retiredAtMs + quarantineMs - nowMs
  if (leftMs <= 0) return
  throw new RefusedError(
    'quarantined',
    `The name was retired. It can be registered again in ${Math.ceil(leftMs / 1_000)} seconds.`,
    leftMs,
  )
}
