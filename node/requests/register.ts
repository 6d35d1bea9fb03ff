/**
 * Handles Register, with which an owner submits a registration of its name. See docs/protocol/requests.md, "Names".
 *
 * Limits: `issuedAtAgeMs` and `issuedAtAheadMs` bound the registration's time. At most `deciding.slotsMax` are decided
 * at once.
 *
 * Refusals: `wrong-federation`, `bad-challenge`, `superseded`, `old-epoch`, `unknown-epoch`, `stale`,
 * `insufficient-work`, `invalid-name`, `invalid-registration`, `not-owner`, `bad-signature`, `quarantined`,
 * `not-ready`, `busy`. If names are by invitation, also `not-invited`, and `invalid-registration` without a voucher.
 */
import {
  expectLiveEpoch,
  expectValidRegistration,
  isFormerOwner,
} from '../../cluster/rules/validity.js'
import {
  expectCurrentMemberVoucher,
  expectVoucherDay,
  notInvitedError,
  voucherDays,
  vouchingManifestAt,
} from '../../cluster/rules/voucher-validity.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { expectSameFederation, manifestAtEpoch } from '../../proto/members/manifest.js'
import { type Voucher, verifyVoucherSignature } from '../../proto/members/voucher.js'
import type { Certificate } from '../../proto/names/certificate.js'
import type { Registration } from '../../proto/names/registration.js'
import { registerSigningBytes } from '../../proto/requests/requests.js'
import type { SignatureVerifier, Verified } from '../../proto/signatures/signatures.js'
import type { NodeSettings } from '../settings.js'
import type { BodyOf, Handler, HandlerDeps, RequestContext } from './context.js'

/**
 * Checks a registration, cheap checks first and signatures last, and submits it. One whose slot is already certified is
 * answered without these checks, at any age: the certificate is public, and the owner may have lost the first response.
 */
export const answerRegister: Handler<'register'> = async (deps, request, body) => {
  const { registration } = body
  expectSameFederation(registration.federationId, deps.federation.chain, 'registration')
  deps.challenges.open(body.challenge, request.senderTag, 'register', request.nowMs)
  const newest = deps.names.newest(registration.name)?.certificate
  if (newest !== undefined && newest.registration.sequence >= registration.sequence) {
    const decided = deps.names.certificateAt(registration.name, registration.sequence)
    if (decided !== undefined)
      return { kind: 'register', ...certifiedOrTakenOutcome(registration, decided) }
  }
  assertSlotUndecided(registration, newest?.registration)
  const isNext = newest?.registration.sequence === registration.sequence - 1
  const superseded = isNext ? newest?.registration : undefined
  const voucher = verifyVoucherIfRequired(deps, request, body, superseded)
  const claim = verifyClaim(deps, request, body, superseded)
  return { kind: 'register', ...(await deps.undecided.decide(claim, request.senderTag, voucher)) }
}

/** The reason given to older clients, which know nothing about invitations but display a node's error message. */
const invitationNeededReason =
  'You need an invitation to register a name in this federation. Ask a member of the community, and use Rookery 0.2 or later.'

/**
 * Verifies and returns the voucher of a claim by a new owner, if names are by invitation. Returns undefined if none is
 * needed.
 * @throws RefusedError `not-invited`, `bad-signature`, or `invalid-registration` if the voucher is missing
 */
function verifyVoucherIfRequired(
  { federation, signatures }: HandlerDeps,
  { nowMs }: RequestContext,
  { registration, voucher }: BodyOf<'register'>,
  superseded: Registration | undefined,
): Voucher | undefined {
  const { action, epoch, id } = registration
  if (federation.current.policy.isByInvitation !== true || action !== 'claim') return undefined
  if (superseded !== undefined && isFormerOwner(registration, superseded)) return undefined
  if (voucher === undefined) throw new RefusedError('invalid-registration', invitationNeededReason)
  if (!equalBytes(voucher.registrationId, id))
    throw notInvitedError('The invitation was confirmed for another registration.')
  expectSameFederation(voucher.federationId, federation.chain, 'voucher')
  expectCurrentMemberVoucher(vouchingManifestAt(federation.chain, epoch), voucher, nowMs)
  expectVoucherDay(voucher, nowMs, voucherDays - 1)
  return verifyVoucherSignature(voucher, signatures)
}

/**
 * Refuses a registration whose slot is already decided, by a certificate that this node does not have.
 * @throws RefusedError `superseded`
 */
function assertSlotUndecided({ sequence }: Registration, newest: Registration | undefined): void {
  if (newest === undefined || newest.sequence < sequence) return
  throw new RefusedError(
    'superseded',
    `Registration ${sequence} of this name is decided: registration ${newest.sequence} follows it.`,
  )
}

/**
 * Returns the outcome for a registration whose slot is decided: `certified` if it won, and `taken` if another one did.
 */
export function certifiedOrTakenOutcome(
  registration: Registration,
  { certificate }: { readonly certificate: Certificate },
) {
  const same = equalBytes(certificate.registration.id, registration.id)
  return { outcome: same ? ('certified' as const) : ('taken' as const), certificate }
}

/** Runs all of this node's checks on a registration whose slot is undecided. */
function verifyClaim(
  { federation, settings, signatures }: HandlerDeps,
  { nowMs }: RequestContext,
  { registration, challenge, signature }: BodyOf<'register'>,
  superseded: Registration | undefined,
): Verified<Registration> {
  expectLiveEpoch(registration, federation.current.epoch)
  const manifest = manifestAtEpoch(federation.chain, registration.epoch)
  assertFreshRegistration(registration.issuedAtMs, settings, nowMs)
  const claim = expectValidRegistration(registration, manifest, superseded, signatures)
  const nodeKey = federation.nodeKey.publicKey
  const message = registerSigningBytes(federation.id, nodeKey, challenge, registration.id)
  assertChallengeSigned(registration.ownerKey, message, signature, signatures)
  return claim
}

/**
 * Checks that the owner key has signed the challenge.
 * @throws RefusedError `bad-signature`
 */
function assertChallengeSigned(
  ownerKey: Uint8Array,
  message: Uint8Array,
  signature: Uint8Array,
  signatures: SignatureVerifier,
): void {
  if (signatures.verifyP256(ownerKey, message, signature)) return
  throw new RefusedError('bad-signature', "The challenge is not signed by the claim's owner key.")
}

/**
 * Checks that a registration's time is neither too old nor too far ahead.
 * @throws RefusedError `stale`
 */
export function assertFreshRegistration(
  issuedAtMs: number,
  { issuedAtAgeMs, issuedAtAheadMs }: Pick<NodeSettings, 'issuedAtAgeMs' | 'issuedAtAheadMs'>,
  nowMs: number,
): void {
  const ageMs = nowMs - issuedAtMs
  if (ageMs > issuedAtAgeMs) {
    throw new RefusedError(
      'stale',
      `The registration was signed ${Math.round(ageMs / 1_000)} seconds ago.`,
    )
  }
  if (ageMs < -issuedAtAheadMs) {
    throw new RefusedError(
      'stale',
      `The registration was signed ${Math.round(-ageMs / 1_000)} seconds in the future: ` +
        'a clock is wrong.',
    )
  }
}
