/**
 * Fast stand-ins for signatures, with the sizes of the real ones. Any code could compute them from the public key. They
 * are still unforgeable in a world, because only `Signer`s create them and each actor holds only its own.
 */

import { asciiBytes, concatBytes, equalBytes } from '../../proto/basics/bytes.js'
import { nodeKeyBytes, ownerKeyBytes, signatureBytes } from '../../proto/limits.js'
import { sha256 } from '../../proto/signatures/sha256.js'
import type { SignatureVerifier, Signer } from '../../proto/signatures/signatures.js'

/** Domain separators that distinguish a node's signature from an owner's, in case their keys have bytes in common. */
const kindOfNode = 0x6e6f6465
const kindOfOwner = 0x6f776e72

export const simulatedSignatures: SignatureVerifier = {
  verifyEd25519: (publicKey, message, signature) =>
    publicKey.length === nodeKeyBytes &&
    isValidFakeSignature(kindOfNode, publicKey, message, signature),
  verifyP256: (publicKey, message, signature) =>
    publicKey.length === ownerKeyBytes &&
    isValidFakeSignature(kindOfOwner, publicKey, message, signature),
}

/**
 * Returns a stand-in for an Ed25519 key.
 * @param label The same label always gives the same key.
 */
export function fakeEd25519Signer(label: string): Signer {
  return fakeSignerOf(kindOfNode, sha256(asciiBytes(label)))
}

/** Returns a stand-in for a P-256 key. */
export function fakeP256Signer(label: string): Signer {
  return fakeSignerOf(kindOfOwner, concatBytes(Uint8Array.of(2), sha256(asciiBytes(label))))
}

function fakeSignerOf(kind: number, publicKey: Uint8Array): Signer {
  return { publicKey, sign: (message) => fakeSignatureOf(kind, publicKey, message) }
}

function isValidFakeSignature(
  kind: number,
  publicKey: Uint8Array,
  message: Uint8Array,
  signature: Uint8Array,
): boolean {
  return equalBytes(signature, fakeSignatureOf(kind, publicKey, message))
}

function fakeSignatureOf(kind: number, publicKey: Uint8Array, message: Uint8Array): Uint8Array {
  const signature = new Uint8Array(signatureBytes)
  let [low, high] = fastHash64(kind, publicKey, message)
  for (let at = 0; at < signatureBytes; at += 8) {
    for (let i = 0; i < 4; i++) {
      signature[at + i] = low >>> (8 * i)
      signature[at + 4 + i] = high >>> (8 * i)
    }
    low = mixBits32(low, at / 4)
    high = mixBits32(high, at / 4)
  }
  return signature
}

/** Returns a fast, non-cryptographic 64-bit hash. */
function fastHash64(kind: number, publicKey: Uint8Array, message: Uint8Array): [number, number] {
  let low = kind
  let high = ~kind
  for (let i = publicKey.length - 8; i < publicKey.length; i++) {
    low = Math.imul(low ^ (publicKey[i] ?? 0), 0x85ebca6b)
    high = Math.imul(high ^ low ^ (low >>> 15), 0xc2b2ae35)
  }
  for (let i = 0; i < message.length; i++) {
    low = Math.imul(low ^ (message[i] ?? 0), 0x01000193)
    high = Math.imul((high ^ low) + (low >>> 13), 0x27d4eb2f)
  }
  return [mixBits32(low, message.length), mixBits32(high, low)]
}

function mixBits32(value: number, salt: number): number {
  let word = Math.imul(value ^ (value >>> 16) ^ salt, 0x7feb352d)
  word = Math.imul(word ^ (word >>> 15), 0x846ca68b)
  return (word ^ (word >>> 16)) >>> 0
}
