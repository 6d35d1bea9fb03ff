/**
 * Fast stand-ins for signatures, with the sizes of the real ones. Any code could compute them from the public key. They
 * are still unforgeable in a world, because only `Signer`s create them and each actor holds only its own.
 */

import { asciiBytes, concatBytes, equalBytes } from '../../proto/basics/bytes.js'
import { nodeKeyBytes, ownerKeyBytes, signatureBytes } from '../../proto/limits.js'
import { sha256 } from '../../proto/signatures/sha256.js'
import type { Signatures, Signer } from '../../proto/signatures/signatures.js'

/** Domain separators that distinguish a node's signature from an owner's, in case their keys have bytes in common. */
const kindOfNode = 0x6e6f6465
const kindOfOwner = 0x6f776e72

export const simulatedSignatures: Signatures = {
  verifyEd25519: (publicKey, message, signature) =>
    publicKey.length === nodeKeyBytes && matches(kindOfNode, publicKey, message, signature),
  verifyP256: (publicKey, message, signature) =>
    publicKey.length === ownerKeyBytes && matches(kindOfOwner, publicKey, message, signature),
}

/**
 * Returns a stand-in for an Ed25519 key.
 * @param label The same label always gives the same key.
 */
export function nodeSigner(label: string): Signer {
  return signerOf(kindOfNode, sha256(asciiBytes(label)))
}

/** Returns a stand-in for a P-256 key. */
export function ownerSigner(label: string): Signer {
  return signerOf(kindOfOwner, concatBytes(Uint8Array.of(2), sha256(asciiBytes(label))))
}

function signerOf(kind: number, publicKey: Uint8Array): Signer {
  return { publicKey, sign: (message) => signatureOf(kind, publicKey, message) }
}

function matches(
  kind: number,
  publicKey: Uint8Array,
  message: Uint8Array,
  signature: Uint8Array,
): boolean {
  return equalBytes(signature, signatureOf(kind, publicKey, message))
}

function signatureOf(kind: number, publicKey: Uint8Array, message: Uint8Array): Uint8Array {
  const signature = new Uint8Array(signatureBytes)
  let [low, high] = tagOf(kind, publicKey, message)
  for (let at = 0; at < signatureBytes; at += 8) {
    for (let i = 0; i < 4; i++) {
      signature[at + i] = low >>> (8 * i)
      signature[at + 4 + i] = high >>> (8 * i)
    }
    low = mixed(low, at / 4)
    high = mixed(high, at / 4)
  }
  return signature
}

/** Returns a fast, non-cryptographic 64-bit hash. */
function tagOf(kind: number, publicKey: Uint8Array, message: Uint8Array): [number, number] {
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
  return [mixed(low, message.length), mixed(high, low)]
}

function mixed(value: number, salt: number): number {
  let word = Math.imul(value ^ (value >>> 16) ^ salt, 0x7feb352d)
  word = Math.imul(word ^ (word >>> 15), 0x846ca68b)
  return (word ^ (word >>> 16)) >>> 0
}
