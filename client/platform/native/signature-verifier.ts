/**
 * Implements the `Signatures` port with node:crypto. It is ten to thirty times as fast as the portable implementation,
 * and agrees with it on every unusual key and signature (test/proto/signatures.test.ts runs both).
 *
 * OpenSSL omits some checks that proto/signatures/signatures.ts requires, so they are done here first. Its Ed25519
 * accepts keys whose y is p or more, x = 0 with the sign bit set, and, depending on the version, keys and R of small
 * order. It does the rest as required: s < L, R compared as bytes, and no cofactor.
 */
import { createPublicKey, ECDH, KeyObject, verify, webcrypto } from 'node:crypto'
import { RecentEntries } from '../../../proto/basics/recent-entries.js'
import { nodeKeyBytes, ownerKeyBytes, signatureBytes } from '../../../proto/limits.js'
import type { SignatureVerifier } from '../../../proto/signatures/signatures.js'
import { bytesToMapKey } from './byte-key.js'

/**
 * The size of each key cache. A key takes about 2 KiB. A registration uses its owner's key twice within milliseconds.
 */
const importedKeysMax = 1_024

export const nodeSignatures: SignatureVerifier = { verifyEd25519, verifyP256 }

const ed25519Keys = createKeyCache(importEd25519)
const p256Keys = createKeyCache(importP256)

function verifyEd25519(publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean {
  if (publicKey.length !== nodeKeyBytes || signature.length !== signatureBytes) return false
  if (!isStrictEd25519Point(signature.subarray(0, nodeKeyBytes))) return false
  const key = ed25519Keys(publicKey)
  return key !== undefined && verify(null, message, key, signature)
}

function verifyP256(publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean {
  if (publicKey.length !== ownerKeyBytes || signature.length !== signatureBytes) return false
  const key = p256Keys(publicKey)
  return key !== undefined && verify('sha256', message, { key, dsaEncoding }, signature)
}

export const dsaEncoding = 'ieee-p1363'

/**
 * Imports and caches an uncompressed P-256 key. This saves decompressing it later, which costs as much as a
 * verification.
 * @param point 0x04, x, y: 65 bytes.
 * @returns The key in SEC1 compressed form, or undefined if the point is not on the curve.
 */
export function cacheP256Point(point: Uint8Array): Uint8Array | undefined {
  if (point.length !== pointBytes || point[0] !== 4) return undefined
  const key = importUncompressedP256Point(asBufferView(point))
  if (key === undefined) return undefined
  const isOdd = ((point[pointBytes - 1] ?? 0) & 1) === 1
  const publicKey = Uint8Array.of(isOdd ? 3 : 2, ...point.subarray(1, ownerKeyBytes))
  p256Keys.keep(publicKey, key)
  return publicKey
}

/**
 * Imports P-256 keys into the cache with WebCrypto, ahead of verifying their signatures. Compared with the import in
 * `verifyP256`, this saves about 30 of 250 µs per key, but it is asynchronous. Keys that fail here are left to
 * `verifyP256`.
 * @param publicKeys The keys in SEC1 compressed form.
 */
export async function preloadP256Keys(publicKeys: readonly Uint8Array[]): Promise<void> {
  await Promise.all(publicKeys.map(preloadP256Key))
}

async function preloadP256Key(publicKey: Uint8Array): Promise<void> {
  if (!isCompressedP256Key(publicKey) || p256Keys.has(publicKey)) return
  try {
    const raw = Uint8Array.from(publicKey)
    const key = await webcrypto.subtle.importKey('raw', raw, ecdsa, true, ['verify'])
    p256Keys.keep(publicKey, KeyObject.from(key))
  } catch {
    // The key is not on the curve, or this platform's WebCrypto does not accept its form.
  }
}

const ecdsa = { name: 'ECDSA', namedCurve: 'P-256' }

function isCompressedP256Key(publicKey: Uint8Array): boolean {
  return publicKey.length === ownerKeyBytes && (publicKey[0] === 2 || publicKey[0] === 3)
}

type ImportKey = (publicKey: Uint8Array) => KeyObject | undefined

interface KeyCache {
  (publicKey: Uint8Array): KeyObject | undefined
  has(publicKey: Uint8Array): boolean
  keep(publicKey: Uint8Array, key: KeyObject): void
}

/** Wraps a key import in a bounded cache. Invalid keys are not cached. */
function createKeyCache(importKey: ImportKey): KeyCache {
  const imported = new RecentEntries<string, KeyObject>(importedKeysMax)
  const has = (publicKey: Uint8Array) => imported.get(bytesToMapKey(publicKey)) !== undefined
  const keep = (publicKey: Uint8Array, key: KeyObject) =>
    imported.set(bytesToMapKey(publicKey), key)
  const keyOf = (publicKey: Uint8Array) => {
    const known = imported.get(bytesToMapKey(publicKey))
    if (known !== undefined) return known
    const key = importKey(publicKey)
    if (key !== undefined) keep(publicKey, key)
    return key
  }
  return Object.assign(keyOf, { has, keep })
}

function asBufferView(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
}

/** Imports an Ed25519 key as JWK, which skips OpenSSL's DER decoders: 7 µs instead of 78. */
function importEd25519(publicKey: Uint8Array): KeyObject | undefined {
  if (!isStrictEd25519Point(publicKey)) return undefined
  const x = asBufferView(publicKey).toString('base64url')
  return createPublicKey({ key: { kty: 'OKP', crv: 'Ed25519', x }, format: 'jwk' })
}

/**
 * Decompresses a P-256 key with ECDH and imports it as JWK. That takes 92 µs in total, whereas a compressed
 * SubjectPublicKeyInfo takes 120. Both calls check that the point is on the curve.
 */
function importP256(publicKey: Uint8Array): KeyObject | undefined {
  if (!isCompressedP256Key(publicKey)) return undefined
  let point: Buffer
  try {
    point = asBufferView(
      ECDH.convertKey(publicKey, p256Curve, undefined, undefined, 'uncompressed') as Buffer,
    )
  } catch {
    return undefined
  }
  return importUncompressedP256Point(point)
}

/**
 * Imports an uncompressed P-256 point. Returns undefined if it is malformed or not on the curve; OpenSSL checks both.
 */
function importUncompressedP256Point(point: Buffer): KeyObject | undefined {
  const x = point.toString('base64url', 1, 33)
  const y = point.toString('base64url', 33)
  try {
    return createPublicKey({ key: { kty: 'EC', crv: 'P-256', x, y }, format: 'jwk' })
  } catch {
    return undefined
  }
}

/** The length of an uncompressed P-256 point: 0x04, x, y. */
const pointBytes = 65

export const p256Curve = 'prime256v1'

/** The field prime p = 2^255 - 19, as 64 hex digits for comparison with a y coordinate. */
const fieldPrime = `7f${'ff'.repeat(30)}ed`
/** The y coordinates of all points whose order divides 8. x = 0 occurs only at two of them, y = 1 and y = -1. */
const smallOrderYs = new Set([
  `${'00'.repeat(31)}01`,
  `7f${'ff'.repeat(30)}ec`,
  '00'.repeat(32),
  '05fc536d880238b13933c6d305acdfd5f098eff289f4c345b027b2c28f95e826',
  '7a03ac9277fdc74ec6cc392cfa53202a0f67100d760b3cba4fd84d3d706a17c7',
])

/** Whether a key, or the R of a signature, is canonically encoded (RFC 8032 section 5.1.3) and not of small order. */
function isStrictEd25519Point(encoded: Uint8Array): boolean {
  const bigEndian = Buffer.from(encoded).reverse()
  bigEndian[0] = (bigEndian[0] ?? 0) & 0x7f
  const y = bigEndian.toString('hex')
  return y < fieldPrime && !smallOrderYs.has(y)
}
