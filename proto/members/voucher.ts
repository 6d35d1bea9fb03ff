/**
 * Vouchers. Where names are by invitation, a member signs one to allow a particular registration as the first claim of
 * its name. See docs/protocol/names.md, "Vouchers".
 */

import { decodeCanonical, encode, expectLength } from '../codec.js'
import { RefusedError } from '../errors.js'
import {
  hashBytes,
  nodeKeyBytes,
  signatureBytes,
  signedVoucherBytesMax,
  voucherBytesMax,
  vouchersPerDayMax,
} from '../limits.js'
import { domainSeparatedBytes } from '../signatures/domains.js'
import { verifyNodeSignature } from '../signatures/node-signature.js'
import type { SignatureVerifier, Signer, Verified } from '../signatures/signatures.js'
import * as wire from '../wire.js'

export interface VoucherContent {
  readonly federationId: Uint8Array
  /** The node key of the member that issued the voucher. */
  readonly nodeKey: Uint8Array
  /** The day of issue, in UTC days since 1970 (see `dayOf`). */
  readonly day: number
  /** A serial number from 1 to `vouchersPerDayMax`. A member uses each number for only one registration per day. */
  readonly number: number
  readonly registrationId: Uint8Array
}

export interface Voucher extends VoucherContent {
  readonly bytes: Uint8Array
  readonly signature: Uint8Array
}

export function signVoucher(content: VoucherContent, signer: Signer): Voucher {
  const { federationId, nodeKey, day, number, registrationId } = content
  const bytes = encode(wire.Voucher, { federationId, nodeKey, day, number, registrationId })
  const signature = signer.sign(domainSeparatedBytes('voucher', bytes))
  return { federationId, nodeKey, day, number, registrationId, bytes, signature }
}

export function encodeVoucher({ bytes, signature }: Voucher): Uint8Array {
  return encode(wire.SignedVoucher, { voucher: bytes, signature })
}

/**
 * Decodes a signed voucher, without verifying it.
 * @throws RefusedError `malformed`, `oversized`
 */
export function decodeVoucher(encoded: Uint8Array): Voucher {
  const signed = decodeCanonical(
    wire.SignedVoucher,
    encoded,
    signedVoucherBytesMax,
    'Signed voucher',
  )
  const { voucher: bytes, signature } = signed
  const one = decodeCanonical(wire.Voucher, bytes, voucherBytesMax, 'Voucher')
  if (one.number < 1 || one.number > vouchersPerDayMax) {
    throw new RefusedError('malformed', `A voucher has a number from 1 to ${vouchersPerDayMax}.`)
  }
  return {
    bytes,
    signature: expectLength(signature, signatureBytes, 'Signature of a voucher'),
    federationId: expectLength(one.federationId, hashBytes, 'Federation id'),
    nodeKey: expectLength(one.nodeKey, nodeKeyBytes, 'Node key'),
    day: one.day,
    number: one.number,
    registrationId: expectLength(one.registrationId, hashBytes, 'Registration id'),
  }
}

/**
 * Verifies the signature against the node key in the voucher. It does not check the federation, the day, or that the
 * signer is a member.
 * @throws RefusedError `bad-signature`
 */
export function verifyVoucherSignature(
  one: Voucher,
  signatures: SignatureVerifier,
): Verified<Voucher> {
  return verifyNodeSignature(
    one,
    'voucher',
    signatures,
    'The voucher is not signed by the node that it names.',
  )
}
