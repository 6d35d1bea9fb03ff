/**
 * Signatures for worlds: the shapes of the real ones at a fraction of their cost. They are not secret
 * (anyone could compute them) and still unforgeable, because in a world only `Signer`s make them, and each
 * actor holds its own.
 */

import { asciiBytes, concatBytes, equalBytes } from '../../proto/basics/bytes.js'
import { nodeKeyBytes, ownerKeyBytes, signatureBytes } from '../../proto/limits.js'
import { sha256 } from '../../proto/signatures/sha256.js'
import type { Signatures, Signer } from '../../proto/signatures/signatures.js'

/** Tells a statement by an owner from one by a node, should both keys begin alike. */
const kindOfNode = 0x6e6f6465
const kindOfOwner = 0x6f776e72

export const simulatedSignatures: Signatures = {
  verifyEd25519: (publicKey, message, signature) =>
    publicKey.length === nodeKeyBytes && matches(kindOfNode, publicKey, message, signature),
  verifyP256: (publicKey, message, signature) =>
    publicKey.length === ownerKeyBytes && matches(kindOfOwner, publicKey, message, signature),
}

/** Stands for an Ed25519 key. @param label gives the same key every time */
export function nodeSigner(label: string): Signer {
  return signerOf(kindOfNode, sha256(asciiBytes(label)))
}

/** Stands for a P-256 key. */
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

/** 64 bits of a quick hash, not a cryptographic one. */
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
