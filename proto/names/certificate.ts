/**
 * Certificates: registrations that a quorum of members has precommitted. They can be verified offline. See
 * docs/protocol/names.md, "Certificates".
 */

import { asPlainUint8Array } from '../basics/bytes.js'
import { decodeCanonical, encode, expectPresent } from '../codec.js'
import { proofToWire, readProof, type Vote, type VoteProof } from '../decisions/votes.js'
import { RefusedError } from '../errors.js'
import { certificateBytesMax, membersMax } from '../limits.js'
import {
  expectQuorumOfVoteProofs,
  expectSameFederation,
  type ManifestChain,
  votingManifestAt,
} from '../members/manifest.js'
import { markAsVerified, type SignatureVerifier, type Verified } from '../signatures/signatures.js'
import * as wire from '../wire.js'
import {
  type Registration,
  readRegistration,
  registrationToWire,
  verifyOwnerSignature,
} from './registration.js'

/** A registration of a name, with the votes of the members that decided it. It can be verified offline. */
export interface Certificate {
  readonly registration: Registration
  /** The epoch of the precommits, which may be later than the epoch that the registration names. */
  readonly epoch: number
  readonly round: number
  readonly precommits: readonly VoteProof[]
}

export function certificateToWire(certificate: Certificate): wire.Certificate.$Properties {
  return {
    registration: registrationToWire(certificate.registration),
    epoch: certificate.epoch,
    round: certificate.round,
    precommits: certificate.precommits.map(proofToWire),
  }
}

export function encodeCertificate(certificate: Certificate): Uint8Array {
  return encode(wire.Certificate, certificateToWire(certificate))
}

/**
 * Decodes a certificate, without verifying it.
 * @throws RefusedError `malformed`, `oversized`, `invalid-name`, `invalid-registration`
 */
export function decodeCertificate(bytes: Uint8Array): Certificate {
  return readCertificate(
    decodeCanonical(wire.Certificate, bytes, certificateBytesMax, 'Certificate'),
  )
}

/**
 * Decodes bytes that `decodeCertificate` has already accepted in this process, skipping the check for canonical
 * encoding.
 * @throws RefusedError as `decodeCertificate` does.
 */
export function decodeTrustedCertificate(bytes: Uint8Array): Certificate {
  return readCertificate(wire.Certificate.decode(asPlainUint8Array(bytes)))
}

/**
 * Converts a certificate from its wire form, without verifying it.
 * @throws RefusedError as `decodeCertificate` does.
 */
export function readCertificate(
  certificate: wire.Certificate.$Properties | null | undefined,
): Certificate {
  const { registration, epoch, round, precommits } = expectPresent(certificate, 'Certificate')
  if ((precommits?.length ?? 0) > membersMax) {
    throw new RefusedError('malformed', 'Certificate: too many precommits.')
  }
  return {
    registration: readRegistration(registration),
    epoch: epoch ?? 0,
    round: round ?? 0,
    precommits: (precommits ?? []).map(readProof),
  }
}

/** Returns the vote that every precommit of this certificate must prove. */
export function precommitVoteOf({ registration, epoch, round }: Certificate): Vote {
  return {
    federationId: registration.federationId,
    epoch,
    slot: registration.slot,
    round,
    phase: 'precommit',
    value: registration.id,
  }
}

/**
 * Verifies a certificate offline: its federation, the owner's signature, and exactly a quorum of precommits from one
 * epoch and round. It does not check that the certificate is the newest for its name.
 * @throws RefusedError `wrong-federation`, `unknown-epoch` (fetch newer manifests and try again), `bad-signature`,
 *   `malformed`, `old-epoch` (the certificate is from before a recovery)
 */
export function openCertificate(
  certificate: Certificate,
  chain: ManifestChain,
  signatures: SignatureVerifier,
): Verified<Certificate> {
  expectValidPrecommitQuorum(certificate, chain, signatures)
  verifyOwnerSignature(certificate.registration, signatures)
  return markAsVerified(certificate)
}

/**
 * Makes all checks of `openCertificate` except the owner's signature, for a registration that is already verified.
 * @throws RefusedError as `openCertificate` does.
 */
export function expectValidPrecommitQuorum(
  certificate: Certificate,
  chain: ManifestChain,
  signatures: SignatureVerifier,
): void {
  const { registration, epoch, precommits } = certificate
  expectSameFederation(registration.federationId, chain, 'certificate')
  if (registration.epoch > epoch) {
    throw new RefusedError(
      'malformed',
      'The certificate is older than the epoch that its claim names.',
    )
  }
  expectQuorumOfVoteProofs(
    precommitVoteOf(certificate),
    precommits,
    votingManifestAt(chain, epoch),
    signatures,
  )
}
