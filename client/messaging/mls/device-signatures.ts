/**
 * Adapts device keys and signatures to the encodings of MLS. Its P-256 suite needs ECDSA signatures in DER and public
 * keys in SEC1 uncompressed form (RFC 9420 section 5.1.2). The rest of Rookery uses r || s and compressed keys.
 */
import { p256 } from '@noble/curves/nist.js'
import type { Signature as MlsSignature } from 'ts-mls'
import { equalBytes } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'
import type { Signer } from '../../../proto/signatures/signatures.js'
import { copyToArrayBuffer } from '../../core/hpke.js'
import { cachedDeviceKeysMax } from '../runtime/limits.js'

const uncompressedBytes = 65

/**
 * Converts a SEC1 compressed key (33 bytes) to the uncompressed form (65 bytes).
 * @throws RefusedError `malformed` if the key is not a point of the curve
 */
export const uncompressedKey = memoiseByKey((deviceKey) => {
  try {
    return p256.Point.fromBytes(deviceKey).toBytes(false)
  } catch {
    throw new RefusedError('malformed', 'A device key is no point of P-256.')
  }
})

/**
 * Converts an uncompressed key to the compressed form. Returns undefined unless the input is the canonical encoding of
 * a point of the curve.
 */
export const compressedKey = memoiseByKey((key): Uint8Array | undefined => {
  if (key.length !== uncompressedBytes || key[0] !== 4) return undefined
  try {
    return p256.Point.fromBytes(key).toBytes(true)
  } catch {
    return undefined
  }
})

/** Caches the most recent results of a function of a key. Callers share the results, and must not modify them. */
function memoiseByKey<Result>(work: (key: Uint8Array) => Result): (key: Uint8Array) => Result {
  const cache = new Map<string, Result>()
  return (key) => {
    if (key.length > uncompressedBytes) return work(key)
    const name = String.fromCharCode(...key)
    const before = cache.get(name)
    if (before !== undefined) return before
    const result = work(key)
    const [oldest] = cache.keys()
    if (cache.size >= cachedDeviceKeysMax && oldest !== undefined) cache.delete(oldest)
    cache.set(name, result)
    return result
  }
}

/** Converts a signature from r || s (64 bytes) to DER. */
export function compactSignatureToDer(signature: Uint8Array): Uint8Array {
  return p256.Signature.fromBytes(signature, 'compact').toBytes('der')
}

/**
 * Converts a DER signature to r || s. Returns undefined unless the input is the canonical DER of two numbers in [1,
 * n-1].
 */
export function derSignatureToCompact(der: Uint8Array): Uint8Array | undefined {
  try {
    const signature = p256.Signature.fromBytes(der, 'der')
    return equalBytes(signature.toBytes('der'), der) ? signature.toBytes('compact') : undefined
  } catch {
    return undefined
  }
}

const ecdsa = { name: 'ECDSA', hash: 'SHA-256' }

/**
 * Imports a key into WebCrypto, which accepts the same signatures as `Signatures`, and verifies in 0.2 ms where plain
 * JavaScript takes 3.5 ms.
 */
const importVerificationKey = memoiseByKey((key) => {
  const algorithm = { name: 'ECDSA', namedCurve: 'P-256' }
  return crypto.subtle.importKey('raw', copyToArrayBuffer(key), algorithm, false, ['verify'])
})

/**
 * Returns the implementation with which ts-mls signs and verifies. It ignores the signing key that ts-mls passes (ours
 * are empty): the private key stays behind `signer`, so that no saved group state ever contains it.
 */
export function createMlsSignatureProvider(signer: Signer): MlsSignature {
  return {
    async sign(_key, message) {
      return compactSignatureToDer(signer.sign(message))
    },
    async verify(publicKey, message, der) {
      const signature = derSignatureToCompact(der)
      const key = compressedKey(publicKey) && (await importVerificationKey(publicKey))
      if (key === undefined || signature === undefined) return false
      return crypto.subtle.verify(
        ecdsa,
        key,
        copyToArrayBuffer(signature),
        copyToArrayBuffer(message),
      )
    },
    async keygen() {
      throw new Error('A device signs with the key of its registration, never with another.')
    },
  }
}
