/**
 * Signatures in nymCHAT's format: ECDSA on P-256 with SHA-256 over the UTF-8 of a text, encoded as ASN.1 DER in hex.
 * Everywhere else in Rookery a signature is r || s. See docs/protocol/nymchat.md, "Frames".
 */
import { p256 } from '@noble/curves/nist.js'
import { bytesToHex, hexToBytes } from '../basics/bytes.js'
import { RefusedError } from '../errors.js'
import type { SignatureVerifier, Signer } from '../signatures/signatures.js'
import type { JsonValue } from './json.js'
import { tryEncodeUtf8 } from './text.js'

/**
 * Matches the hex of a DER SEQUENCE { INTEGER, INTEGER }, from the smallest possible one to one with two 33-byte
 * numbers.
 */
const derPattern = /^(?:[0-9a-fA-F]{2}){8,72}$/

/**
 * Converts a signature to DER in lower-case hex.
 * @param signature r || s, 64 bytes, with both numbers in [1, n-1].
 */
export function hexOfSignature(signature: Uint8Array): string {
  return bytesToHex(p256.Signature.fromBytes(signature, 'compact').toBytes('der'))
}

/**
 * Converts DER in hex to r || s, 64 bytes. It accepts low and high s, and hex digits in either case. It refuses
 * trailing data, padded numbers and raw r || s.
 * @throws RefusedError `bad-signature` if the text is not a well-formed signature.
 */
export function signatureOfHex(text: JsonValue | undefined): Uint8Array {
  if (typeof text === 'string' && derPattern.test(text)) {
    try {
      return p256.Signature.fromBytes(hexToBytes(text), 'der').toBytes('compact')
    } catch {
      // Every parsing failure leads to the same error below.
    }
  }
  throw new RefusedError('bad-signature', 'This is no signature: DER in hex is expected.')
}

/** Normalizes a signature to low s. The signatures (r, s) and (r, n - s) are equivalent. */
export function normalizeToLowS(signature: Uint8Array): Uint8Array {
  const one = p256.Signature.fromBytes(signature, 'compact')
  if (!one.hasHighS()) return signature
  return new p256.Signature(one.r, p256.Point.Fn.ORDER - one.s).toBytes('compact')
}

/** Whether a text is signed with a key. A malformed text or signature gives false. */
export function isSignedText(
  signatures: Pick<SignatureVerifier, 'verifyP256'>,
  key: Uint8Array,
  text: string,
  signature: JsonValue | undefined,
): boolean {
  const message = tryEncodeUtf8(text)
  if (message === undefined) return false
  let rs: Uint8Array
  try {
    rs = signatureOfHex(signature)
  } catch (error) {
    if (error instanceof RefusedError) return false
    throw error
  }
  return signatures.verifyP256(key, message, rs)
}

/**
 * Signs a text and returns the signature as DER in hex.
 * @throws RangeError if the text has a lone surrogate.
 */
export function signTextAsDerHex(signer: Signer, text: string): string {
  const message = tryEncodeUtf8(text)
  if (message === undefined)
    throw new RangeError('A text with a lone surrogate has no bytes to sign')
  return hexOfSignature(signer.sign(message))
}
