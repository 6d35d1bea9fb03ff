/**
 * A join request, which the holder of a group's link sends to a member, and the refusal that the member returns if the
 * link is no longer valid. Both travel outside MLS, because the two share no group yet. `Knock` is the wire name of a
 * join request.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { decodeCanonical, encode, expectLength, expectTimestampMs } from '../../../proto/codec.js'
import { RefusedError } from '../../../proto/errors.js'
import {
  joinRequestBytesMax,
  joinRequestClaimBytesMax,
  linkSecretBytes,
  messageIdBytes,
  nameLengthLimit,
  ownerKeyBytes,
  signatureBytes,
} from '../../../proto/limits.js'
import { expectNormalName } from '../../../proto/names/names.js'
import { type Domain, domainSeparatedBytes } from '../../../proto/signatures/domains.js'
import { sha256OfParts } from '../../../proto/signatures/sha256.js'
import type { SignatureVerifier, Signer } from '../../../proto/signatures/signatures.js'
import * as wire from '../../../proto/wire.js'
import { expectMessageId, malformedError } from './read-fields.js'

export interface JoinRequest {
  /** The id of the request: 16 random bytes. */
  readonly id: Uint8Array
  /** The `hashLinkSecret` of the link's secret. */
  readonly link: Uint8Array
  readonly name: string
  /** The key of the requesting device: SEC1 compressed, 33 bytes. */
  readonly deviceKey: Uint8Array
  /** The time of sending by the nodes' clocks, in ms since 1970. */
  readonly sentAtMs: number
}

/** `withdrawn`: the link no longer admits anyone. `not-in-group`: the member who was asked has left the group. */
export type JoinRefusalReason = 'withdrawn' | 'not-in-group'

export interface JoinRefusal {
  /** The id of the refused join request. */
  readonly knock: Uint8Array
  readonly reason: JoinRefusalReason
  /** The device key of the refusing member. */
  readonly deviceKey: Uint8Array
}

const reasons = [undefined, 'withdrawn', 'not-in-group'] as const
const proofDomain = new TextEncoder().encode('rookery knock\n')

/** Returns a hash that proves to members that the requester has the link, without revealing its secret. */
export function hashLinkSecret(secret: Uint8Array): Uint8Array {
  return sha256OfParts(proofDomain, secret).slice(0, linkSecretBytes)
}

export function provesLinkSecret({ link }: Pick<JoinRequest, 'link'>, secret: Uint8Array): boolean {
  return equalBytes(link, hashLinkSecret(secret))
}

interface SigningContext {
  readonly domain: Domain
  readonly federationId: Uint8Array
}

export function encodeJoinRequest(
  federationId: Uint8Array,
  signer: Signer,
  knock: JoinRequest,
): Uint8Array {
  const { deviceKey: device, ...others } = knock
  const claim = encode(wire.KnockClaim, { ...others, device })
  const signature = signer.sign(domainSeparatedBytes('knock', federationId, claim))
  return encode(wire.Knock, { claim, signature })
}

/**
 * Decodes a join request and verifies the device's signature. The caller must check the time, and that the name lists
 * the device.
 * @throws RefusedError `malformed`, `oversized` or `bad-signature`
 */
export function decodeJoinRequest(
  federationId: Uint8Array,
  signatures: SignatureVerifier,
  bytes: Uint8Array,
): JoinRequest {
  const what = 'Request to come into a group'
  const knock = decodeCanonical(wire.Knock, bytes, joinRequestBytesMax, what)
  const signed = knock.claim ?? new Uint8Array()
  const claim = decodeCanonical(wire.KnockClaim, signed, joinRequestClaimBytesMax, what)
  const signingContext = { domain: 'knock', federationId } as const
  const deviceKey = expectSigningDeviceKey(
    signingContext,
    signatures,
    signed,
    claim.device,
    knock.signature,
  )
  const name = claim.name ?? ''
  if (name.length > nameLengthLimit) throw malformedError(`${what}: of nobody.`)
  return {
    id: expectMessageId(claim.id, what),
    link: expectLength(claim.link ?? new Uint8Array(), linkSecretBytes, 'Link'),
    name: expectNormalName(name),
    deviceKey,
    sentAtMs: expectTimestampMs(claim.sentAtMs, 'Sent at'),
  }
}

export function encodeJoinRefusal(
  federationId: Uint8Array,
  signer: Signer,
  { knock, reason, deviceKey: device }: JoinRefusal,
): Uint8Array {
  const claim = encode(wire.KnockRefusalClaim, { knock, reason: reasons.indexOf(reason), device })
  const signature = signer.sign(domainSeparatedBytes('knock-refusal', federationId, claim))
  return encode(wire.KnockRefusal, { claim, signature })
}

/**
 * Decodes a refusal and verifies the device's signature. The caller must check that the request was sent to this
 * device.
 * @throws RefusedError `malformed`, `oversized` or `bad-signature`
 */
export function decodeJoinRefusal(
  federationId: Uint8Array,
  signatures: SignatureVerifier,
  bytes: Uint8Array,
): JoinRefusal {
  const what = 'Answer to who asks to come into a group'
  const refusal = decodeCanonical(wire.KnockRefusal, bytes, joinRequestBytesMax, what)
  const signed = refusal.claim ?? new Uint8Array()
  const claim = decodeCanonical(wire.KnockRefusalClaim, signed, joinRequestClaimBytesMax, what)
  const signingContext = { domain: 'knock-refusal', federationId } as const
  const deviceKey = expectSigningDeviceKey(
    signingContext,
    signatures,
    signed,
    claim.device,
    refusal.signature,
  )
  const reason = reasons[claim.reason ?? 0]
  if (reason === undefined) throw malformedError(`${what}: for no known reason.`)
  return {
    knock: expectLength(claim.knock ?? new Uint8Array(), messageIdBytes, what),
    reason,
    deviceKey,
  }
}

/** Verifies a device's signature over a claim, and returns the device key. */
function expectSigningDeviceKey(
  { domain, federationId }: SigningContext,
  signatures: SignatureVerifier,
  signed: Uint8Array,
  device: Uint8Array | null | undefined,
  given: Uint8Array | null | undefined,
): Uint8Array {
  const deviceKey = expectLength(device ?? new Uint8Array(), ownerKeyBytes, 'Device')
  const signature = expectLength(given ?? new Uint8Array(), signatureBytes, 'Signature of a device')
  if (
    signatures.verifyP256(deviceKey, domainSeparatedBytes(domain, federationId, signed), signature)
  ) {
    return deviceKey
  }
  throw new RefusedError('bad-signature', 'It is not signed by its device.')
}
