/**
 * The request that a device sends to members of a group after a long absence. It travels outside MLS, which keeps the
 * keys of only a few epochs. A member with the same group state confirms that state, and a member with a different one
 * adds the device again.
 */
import {
  decodeCanonical,
  encode,
  expectLength,
  expectSafeInteger,
  expectTimestampMs,
} from '../../../proto/codec.js'
import { RefusedError } from '../../../proto/errors.js'
import {
  epochAuthenticatorBytes,
  groupDevicesMax,
  groupIdBytes,
  messageIdBytes,
  nameLengthLimit,
  ownerKeyBytes,
  rejoinClaimBytesMax,
  rejoinRequestBytesMax,
  signatureBytes,
} from '../../../proto/limits.js'
import { expectNormalName } from '../../../proto/names/names.js'
import { domainSeparatedBytes } from '../../../proto/signatures/domains.js'
import type { SignatureVerifier, Signer } from '../../../proto/signatures/signatures.js'
import * as wire from '../../../proto/wire.js'

export interface RejoinClaim {
  /** The id of the request: 16 random bytes. A receipt for this id confirms that the state below is current. */
  readonly id: Uint8Array
  /** The id of the group: 32 bytes. */
  readonly groupId: Uint8Array
  /** The newest epoch that the device knows. */
  readonly epoch: number
  /** The authenticator of that epoch, 32 bytes. It distinguishes two branches of a group. */
  readonly epochAuthenticator: Uint8Array
  readonly name: string
  /** The key of the requesting device: SEC1 compressed, 33 bytes. */
  readonly deviceKey: Uint8Array
  /** The time of sending by the nodes' clocks, in ms since 1970. */
  readonly sentAtMs: number
  /** Set if the device knows the group's successor. Only devices with the capability 0xF534 can read such a request. */
  readonly isReplaced?: true
}

export interface RejoinRequest extends RejoinClaim {
  /** The number of members that were asked before this recipient, and may have handled the request already. */
  readonly turn: number
}

export function encodeRejoinRequest(
  federationId: Uint8Array,
  signer: Signer,
  { turn, deviceKey: device, ...claimed }: RejoinRequest,
): Uint8Array {
  const claim = encode(wire.RejoinClaim, { ...claimed, device })
  const signature = signer.sign(domainSeparatedBytes('rejoin', federationId, claim))
  return encode(wire.RejoinRequest, { claim, signature, ...(turn > 0 && { turn }) })
}

/**
 * Decodes a rejoin request and verifies the device's signature. The caller must check the time, and that the name lists
 * the device.
 * @throws RefusedError `malformed`, `oversized` or `bad-signature`
 */
export function decodeRejoinRequest(
  federationId: Uint8Array,
  signatures: SignatureVerifier,
  bytes: Uint8Array,
): RejoinRequest {
  const what = 'Request to be added again'
  const request = decodeCanonical(wire.RejoinRequest, bytes, rejoinRequestBytesMax, what)
  const signed = request.claim ?? new Uint8Array()
  const claim = decodeCanonical(wire.RejoinClaim, signed, rejoinClaimBytesMax, what)
  const deviceKey = expectLength(claim.device ?? new Uint8Array(), ownerKeyBytes, 'Device')
  const signature = expectLength(
    request.signature ?? new Uint8Array(),
    signatureBytes,
    'Signature of a device',
  )
  const message = domainSeparatedBytes('rejoin', federationId, signed)
  if (!signatures.verifyP256(deviceKey, message, signature)) {
    throw new RefusedError('bad-signature', `${what}: not signed by its device.`)
  }
  const name = claim.name ?? ''
  if (name.length > nameLengthLimit) throw new RefusedError('malformed', `${what}: of nobody.`)
  expectNormalName(name)
  const turn = request.turn ?? 0
  if (turn >= groupDevicesMax) throw new RefusedError('malformed', `${what}: of no such turn.`)
  return {
    id: expectLength(claim.id ?? new Uint8Array(), messageIdBytes, 'Id'),
    groupId: expectLength(claim.groupId ?? new Uint8Array(), groupIdBytes, 'Group'),
    epoch: expectSafeInteger(claim.epoch, 'Epoch'),
    epochAuthenticator: expectLength(
      claim.epochAuthenticator ?? new Uint8Array(),
      epochAuthenticatorBytes,
      'Epoch authenticator',
    ),
    name,
    deviceKey,
    sentAtMs: expectTimestampMs(claim.sentAtMs, 'Sent at'),
    ...(claim.isReplaced && { isReplaced: true }),
    turn,
  }
}
