/**
 * Encrypts fragments between Nym clients. The first 32 bytes tell the recipient the key: they are an ephemeral public
 * key, or the hash of a reply block's key.
 */
import { createCipheriv, type KeyObject, randomBytes } from 'node:crypto'
import { createBLAKE3 } from 'hash-wasm'
import { encryptionKeyPair, sharedSecret } from '../../client/mixnet/wire/sphinx/keys.js'

export const keyHintBytes = 32
const zeroIv = Buffer.alloc(16)
const hasher = await createBLAKE3()
const hashBlockBytes = 64

/** @throws if the public key has low order */
export function encryptForRecipient(publicKey: Uint8Array, fragment: Uint8Array): Buffer {
  const { privateKey, rawPublicKey } = encryptionKeyPair(randomBytes(32))
  return Buffer.concat([
    rawPublicKey,
    applyStream(deriveKey(sharedSecret(privateKey, publicKey)), fragment),
  ])
}

/** Returns undefined if the sender's ephemeral key is invalid. */
export function decryptAsRecipient(
  privateKey: KeyObject,
  encrypted: Uint8Array,
): Buffer | undefined {
  const secret = trySharedSecret(privateKey, encrypted.subarray(0, keyHintBytes))
  return secret && applyStream(deriveKey(secret), encrypted.subarray(keyHintBytes))
}

export function encryptReply(replyKey: Uint8Array, fragment: Uint8Array): Buffer {
  return Buffer.concat([hashReplyKey(replyKey), applyStream(replyKey, fragment)])
}

export function decryptReply(replyKey: Uint8Array, encrypted: Uint8Array): Buffer {
  return applyStream(replyKey, encrypted.subarray(keyHintBytes))
}

export function hashReplyKey(replyKey: Uint8Array): Uint8Array {
  return hasher.init().update(replyKey).digest('binary')
}

const testKey = encryptionKeyPair(randomBytes(32)).privateKey

/** Whether X25519 accepts a public key. OpenSSL throws for those of low order. */
export function isUsablePublicKey(publicKey: Uint8Array): boolean {
  return trySharedSecret(testKey, publicKey) !== undefined
}

function trySharedSecret(privateKey: KeyObject, publicKey: Uint8Array): Buffer | undefined {
  try {
    return sharedSecret(privateKey, publicKey)
  } catch {
    return undefined
  }
}

function applyStream(key: Uint8Array, bytes: Uint8Array): Buffer {
  return createCipheriv('aes-128-ctr', key, zeroIv).update(bytes)
}

/** HKDF (RFC 5869) with BLAKE3, without salt and info. node:crypto lacks this hash. */
function deriveKey(secret: Uint8Array): Uint8Array {
  return hmac(hmac(new Uint8Array(), secret), Uint8Array.of(1)).subarray(0, 16)
}

function hmac(key: Uint8Array, bytes: Uint8Array): Uint8Array {
  const hash = (pad: number, data: Uint8Array): Uint8Array => {
    const block = new Uint8Array(hashBlockBytes).fill(pad)
    for (let i = 0; i < key.length; i++) block[i] = pad ^ (key[i] ?? 0)
    return hasher.init().update(block).update(data).digest('binary')
  }
  return hash(0x5c, hash(0x36, bytes))
}
