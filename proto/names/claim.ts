/**
 * Claims: the candidates for a slot, either a name's registration or the next manifest. See docs/protocol/deciding.md.
 */
import { decodeCanonical, encode, expectPresent } from '../codec.js'
import { RefusedError } from '../errors.js'
import { claimBytesMax } from '../limits.js'
import {
  type ApprovedManifest,
  approvedManifestToWire,
  expectSameFederation,
  type ManifestChain,
  manifestSlotId,
  readApprovedManifest,
  verifyApprovedManifest,
} from '../members/manifest.js'
import { markAsVerified, type SignatureVerifier, type Verified } from '../signatures/signatures.js'
import * as wire from '../wire.js'
import {
  type Registration,
  readRegistration,
  registrationToWire,
  verifyOwnerSignature,
} from './registration.js'

export type Claim =
  | { readonly kind: 'registration'; readonly registration: Registration }
  | ({ readonly kind: 'manifest' } & ApprovedManifest)

export function slotIdOfClaim(claim: Claim): Uint8Array {
  if (claim.kind === 'registration') return claim.registration.slot
  return manifestSlotId(claim.manifest.federationId, claim.manifest.epoch)
}

/** Returns the claim's id, which votes for the claim carry as their value. */
export function claimId(claim: Claim): Uint8Array {
  return claim.kind === 'registration' ? claim.registration.id : claim.manifest.id
}

export function claimToWire(claim: Claim): wire.Claim.$Properties {
  if (claim.kind === 'registration') return { registration: registrationToWire(claim.registration) }
  return { manifest: approvedManifestToWire(claim) }
}

export function encodeClaim(claim: Claim): Uint8Array {
  return encode(wire.Claim, claimToWire(claim))
}

/**
 * Decodes a claim, without verifying it.
 * @throws RefusedError `malformed`, `oversized`, `invalid-name`, `invalid-registration`
 */
export function decodeClaim(bytes: Uint8Array): Claim {
  return readClaim(decodeCanonical(wire.Claim, bytes, claimBytesMax, 'Claim'))
}

/**
 * Converts a claim from its wire form, without verifying it.
 * @throws RefusedError as `decodeClaim` does.
 */
export function readClaim(message: wire.Claim.$Properties | null | undefined): Claim {
  const { registration, manifest } = expectPresent(message, 'Claim')
  if (registration) return { kind: 'registration', registration: readRegistration(registration) }
  const approved = readApprovedManifest(manifest)
  if (approved.manifest.epoch > 0) return { kind: 'manifest', ...approved }
  throw new RefusedError('malformed', 'A genesis is claimed by nobody.')
}

/**
 * Verifies the signatures in a claim: the owner's for a registration, or a quorum of approvals for a manifest, which
 * must also follow its predecessor. Proof of work, grammar, timing and earlier registrations are checked in
 * cluster/rules.
 * @throws RefusedError `wrong-federation`, `unknown-epoch`, `bad-signature`, `malformed`
 */
export function verifyClaimSignatures(
  claim: Claim,
  chain: ManifestChain,
  signatures: SignatureVerifier,
): Verified<Claim> {
  if (claim.kind === 'registration') {
    expectSameFederation(claim.registration.federationId, chain, 'registration')
    verifyOwnerSignature(claim.registration, signatures)
  } else {
    verifyApprovedManifest(claim, chain, signatures)
  }
  return markAsVerified(claim)
}
