import {
  createPrivateKey,
  createPublicKey,
  diffieHellman,
  generateKeyPairSync,
  type JsonWebKeyInput,
  type KeyObject,
} from 'node:crypto'

/**
 * X25519 on node:crypto. Raw keys are imported as JWK because OpenSSL's DER decoders cost twelve times as
 * much, and a forward hop imports two keys.
 */

/**
 * A placeholder for the public key, which a private JWK must contain. Before Node.js 24, JWK is the only fast way to
 * import a private key, and OpenSSL derives the public key itself and ignores this field. Node.js 26 compares the two.
 */
const unusedPublicHalf = Buffer.alloc(32, 9).toString('base64url')

/**
 * Imports an X25519 private key.
 * @param raw 32 bytes. They are clamped on use, as always in X25519.
 */
export const importPrivateKey = supportsRawKeys() ? importRawPrivateKey : importPrivateKeyViaJwk

function importRawPrivateKey(raw: Uint8Array): KeyObject {
  const key = { key: Buffer.from(raw), format: 'raw-private', asymmetricKeyType: 'x25519' }
  // The cast is needed because the type definitions are those of the oldest supported Node.js.
  return createPrivateKey(key as unknown as JsonWebKeyInput)
}

function importPrivateKeyViaJwk(raw: Uint8Array): KeyObject {
  const d = base64url(raw)
  return createPrivateKey({
    key: { kty: 'OKP', crv: 'X25519', x: unusedPublicHalf, d },
    format: 'jwk',
  })
}

function supportsRawKeys(): boolean {
  try {
    importRawPrivateKey(new Uint8Array(32))
    return true
  } catch {
    return false
  }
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
