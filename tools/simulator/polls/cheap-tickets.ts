/**
 * Fast stand-ins for blind signatures: the same sums as in proto/polls/blind-signatures.ts, with small numbers instead
 * of curve points. They could be forged by division, but no simulated actor does that. No actor inspects what it signs
 * either, so nothing is blinded.
 */
import { sha256 } from '@noble/hashes/sha2.js'
import { blsKeyBytes, blsSignatureBytes } from '../../../proto/limits.js'
import type { CheckSigners } from '../../../proto/polls/poll-checks.js'

const order = 2n ** 61n - 1n

/** Returns the "point" that members sign for this message. */
export function hashToFakePoint(message: Uint8Array): Uint8Array {
  return encodeNumber(decodeNumber(sha256(message).subarray(0, 8)) % order, blsSignatureBytes)
}

/**
 * Returns a key that serves as both the public and the secret key.
 * @param secret A number from 1 up.
 */
export function fakeKeyFromSecret(secret: number): Uint8Array {
  return encodeNumber(BigInt(secret), blsKeyBytes)
}

export function signPoint(key: Uint8Array, point: Uint8Array): Uint8Array {
  return encodeNumber((decodeNumber(key) * decodeNumber(point)) % order, blsSignatureBytes)
}

export function aggregateSignatures(answers: readonly Uint8Array[]): Uint8Array {
  return encodeNumber(sumModuloOrder(answers), blsSignatureBytes)
}

export const isSignedCheaply: CheckSigners = (keys, message, signature) => {
  return (
    (sumModuloOrder(keys) * decodeNumber(hashToFakePoint(message))) % order ===
    decodeNumber(signature)
  )
}

function sumModuloOrder(all: readonly Uint8Array[]): bigint {
  return all.reduce((sum, one) => (sum + decodeNumber(one)) % order, 0n)
}

/** Decodes a number, which is stored in the last eight bytes. */
function decodeNumber(bytes: Uint8Array): bigint {
  return new DataView(bytes.buffer, bytes.byteOffset).getBigUint64(bytes.length - 8)
}

function encodeNumber(value: bigint, length: number): Uint8Array {
  const bytes = new Uint8Array(length)
  new DataView(bytes.buffer).setBigUint64(length - 8, value)
  return bytes
}
