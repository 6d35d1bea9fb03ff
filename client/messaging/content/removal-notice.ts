/**
 * A member's answer to a rejoin request from a name that is no longer in the group. The requester does not know that
 * yet, because the commit that removed it has expired in its mailbox.
 */
import { decodeCanonical, encode, expectLength } from '../../../proto/codec.js'
import { RefusedError } from '../../../proto/errors.js'
import {
  groupIdBytes,
  messageIdBytes,
  ownerKeyBytes,
  rejoinClaimBytesMax,
  rejoinRequestBytesMax,
  signatureBytes,
} from '../../../proto/limits.js'
import { domainSeparatedBytes } from '../../../proto/signatures/domains.js'
import type { SignatureVerifier, Signer } from '../../../proto/signatures/signatures.js'
import * as wire from '../../../proto/wire.js'

export interface RemovalNotice {
  /** The id of the rejoin request that this notice answers: 16 bytes. */
  readonly request: Uint8Array
  /** The id of the group: 32 bytes. */
  readonly groupId: Uint8Array
  /** The device key of the answering member: SEC1 compressed, 33 bytes. */
  readonly deviceKey: Uint8Array
  /** Set if it is the sender's name that is no longer in the group. */
  readonly isOwn?: true
  /** Set if the requester's name has left the group, and no commit has removed its devices yet. */
  readonly hasLeft?: true
  /** With `isOwn`, the id of the group that has replaced this one: 32 bytes. */
  readonly successorId?: Uint8Array
}

export function encodeRemovalNotice(
  federationId: Uint8Array,
  signer: Signer,
  { deviceKey: device, ...fields }: RemovalNotice,
): Uint8Array {
  const claim = encode(wire.RemovalClaim, { ...fields, device })
  return encode(wire.RemovalNotice, {
    claim,
    signature: signer.sign(domainSeparatedBytes('removal', federationId, claim)),
  })
}

/**
 * Decodes a removal notice and verifies the device's signature. The caller must check that the device is a member.
 * @throws RefusedError `malformed`, `oversized` or `bad-signature`
 */
export function decodeRemovalNotice(
  federationId: Uint8Array,
  signatures: SignatureVerifier,
  bytes: Uint8Array,
): RemovalNotice {
  const what = 'Notice of a removal'
  const notice = decodeCanonical(wire.RemovalNotice, bytes, rejoinRequestBytesMax, what)
  const signed = notice.claim ?? new Uint8Array()
  const claim = decodeCanonical(wire.RemovalClaim, signed, rejoinClaimBytesMax, what)
  const deviceKey = expectLength(claim.device ?? new Uint8Array(), ownerKeyBytes, 'Device')
  const given = notice.signature ?? new Uint8Array()
  const signature = expectLength(given, signatureBytes, 'Signature of a device')
  if (
    !signatures.verifyP256(
      deviceKey,
      domainSeparatedBytes('removal', federationId, signed),
      signature,
    )
  ) {
    throw new RefusedError('bad-signature', `${what}: not signed by its device.`)
  }
  return {
    request: expectLength(claim.request ?? new Uint8Array(), messageIdBytes, 'Request'),
    groupId: expectLength(claim.groupId ?? new Uint8Array(), groupIdBytes, 'Group'),
    deviceKey,
    ...(claim.isOwn && { isOwn: true }),
    ...(claim.hasLeft && { hasLeft: true }),
    ...(claim.successorId?.length && {
      successorId: expectLength(claim.successorId, groupIdBytes, 'Successor'),
    }),
  }
}
