import {
  createPrivateKey,
  createPublicKey,
  diffieHellman,
  generateKeyPairSync,
  type KeyObject,
} from 'node:crypto'

/**
 * X25519 on node:crypto. Keys are not imported as DER, because OpenSSL's decoders for that cost twelve times as
 * much, and a forward hop imports two keys.
 */

/**
 * Imports an X25519 private key.
 * @param raw 32 bytes. They are clamped on use, as always in X25519.
 */
export function importPrivateKey(raw: Uint8Array): KeyObject {
  const key = Buffer.from(raw)
  return createPrivateKey({ key, format: 'raw-private', asymmetricKeyType: 'x25519' })
}

/**
 * Imports an X25519 public key.
 * @param raw 32 bytes. The top bit is ignored, as RFC 7748 specifies.
 */
export function importPublicKey(raw: Uint8Array): KeyObject {
  return createPublicKey({ key: { kty: 'OKP', crv: 'X25519', x: base64url(raw) }, format: 'jwk' })
}

/**
 * Performs one X25519 multiplication.
 * @returns 32 bytes
 * @throws if the result is zero, which happens only for a low-order point
 */
export function sharedSecret(privateKey: KeyObject, rawPublicKey: Uint8Array): Buffer {
  return sharedSecretWithImportedKey(privateKey, importPublicKey(rawPublicKey))
}

/** Like {@link sharedSecret}, but takes an imported public key, for keys that are used more than once. */
export function sharedSecretWithImportedKey(privateKey: KeyObject, publicKey: KeyObject): Buffer {
  return diffieHellman({ privateKey, publicKey })
}

export interface EncryptionKeyPair {
  readonly privateKey: KeyObject
  /** The raw keys, 32 bytes each. */
  readonly rawPrivateKey: Buffer
  readonly rawPublicKey: Buffer
}

export function generateEncryptionKeyPair(): EncryptionKeyPair {
  const { privateKey } = generateKeyPairSync('x25519')
  const jwk = privateKey.export({ format: 'jwk' })
  return encryptionKeyPair(Buffer.from(jwk.d ?? '', 'base64url'))
}

/** Derives the key pair from a raw 32-byte private key. */
export function encryptionKeyPair(rawPrivateKey: Buffer): EncryptionKeyPair {
  const privateKey = importPrivateKey(rawPrivateKey)
  return { privateKey, rawPrivateKey, rawPublicKey: multiplyBasePoint(privateKey) }
}

/** Returns the raw public key, which OpenSSL has computed when it imported the private one. */
export function multiplyBasePoint(privateKey: KeyObject): Buffer {
  return Buffer.from(privateKey.export({ format: 'jwk' }).x ?? '', 'base64url')
}

function base64url(raw: Uint8Array): string {
  return Buffer.from(raw.buffer, raw.byteOffset, raw.byteLength).toString('base64url')
}
