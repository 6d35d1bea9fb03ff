/** A node's signers, on node:crypto, and its verifier. Importing this file also installs the native SHA-256. */
import { createECDH, createPrivateKey, createPublicKey, sign } from 'node:crypto'
import './sha256.js'
import { dsaEncoding, p256Curve } from '../../client/platform/native/signature-verifier.js'
import { asPlainUint8Array } from '../../proto/basics/bytes.js'
import { nodeKeyBytes } from '../../proto/limits.js'
import type { Signer } from '../../proto/signatures/signatures.js'

export {
  cacheP256Point,
  nodeSignatures,
  preloadP256Keys,
} from '../../client/platform/native/signature-verifier.js'

/** The PKCS #8 prefix for an Ed25519 seed (RFC 8410 section 7). */
const ed25519PrivatePrefix = Buffer.from('302e020100300506032b657004220420', 'hex')
/** The DER prefix and suffix that wrap a P-256 scalar as a private key (RFC 5915). */
const p256PrivatePrefix = Buffer.from('30310201010420', 'hex')
const p256PrivateSuffix = Buffer.from('a00a06082a8648ce3d030107', 'hex')

/**
 * Creates an Ed25519 signer.
 * @param seed 32 secret bytes.
 * @throws RangeError for any other length
 */
export function nodeEd25519Signer(seed: Uint8Array): Signer {
  if (seed.length !== 32) throw new RangeError(`An Ed25519 seed has 32 bytes, not ${seed.length}`)
  const der = Buffer.concat([ed25519PrivatePrefix, seed])
  const key = createPrivateKey({ key: der, format: 'der', type: 'pkcs8' })
  der.fill(0)
  const spki = createPublicKey(key).export({ format: 'der', type: 'spki' })
  return {
    publicKey: Uint8Array.from(spki.subarray(-nodeKeyBytes)),
    sign: (message) => asPlainUint8Array(sign(null, message, key)),
  }
}

/**
 * Creates a P-256 signer. It uses a random k, so signatures never repeat, and s may be high or low.
 * @param privateKey The secret scalar, 32 bytes big-endian.
 * @throws RangeError if the scalar is outside [1, n-1]
 */
export function nodeP256Signer(privateKey: Uint8Array): Signer {
  if (privateKey.length !== 32) {
    throw new RangeError(`A P-256 private key has 32 bytes, not ${privateKey.length}`)
  }
  const pair = createECDH(p256Curve)
  try {
    pair.setPrivateKey(privateKey)
  } catch {
    throw new RangeError('A P-256 private key is in [1, n-1]')
  }
  const der = Buffer.concat([p256PrivatePrefix, privateKey, p256PrivateSuffix])
  const key = createPrivateKey({ key: der, format: 'der', type: 'sec1' })
  der.fill(0)
  return {
    publicKey: asPlainUint8Array(pair.getPublicKey(null, 'compressed')),
    sign: (message) => asPlainUint8Array(sign('sha256', message, { key, dsaEncoding })),
  }
}
