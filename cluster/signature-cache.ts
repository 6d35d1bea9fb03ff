/**
 * Caches valid signatures so that none is verified twice. All votes of a batch share one signature, members resend each
 * other's votes, and a member's own signatures come back in certificates. See docs/protocol/deciding.md, "Votes and
 * batches".
 */
import { equalBytes } from '../proto/basics/bytes.js'
import type { SignatureVerifier, Signer } from '../proto/signatures/signatures.js'
import { cachedMessageBytesMax, signatureCacheEntriesMax } from './limits.js'

interface CacheEntry {
  readonly publicKey: Uint8Array
  readonly message: Uint8Array
  readonly signature: Uint8Array
}

export interface CachedSignatures extends SignatureVerifier {
  /** Wraps an Ed25519 signer so that its signatures are cached as valid. */
  wrapSigner(signer: Signer): Signer
}

/**
 * Adds a cache to Ed25519 verification. P-256 needs none: an owner's signature is verified once, before its claim is
 * stored.
 */
export function withSignatureCache(signatures: SignatureVerifier): CachedSignatures {
  const cache = new Map<number, CacheEntry>()

  function verifyEd25519(
    publicKey: Uint8Array,
    message: Uint8Array,
    signature: Uint8Array,
  ): boolean {
    const known = cache.get(cacheKeyOf(signature))
    if (
      known !== undefined &&
      equalBytes(known.signature, signature) &&
      equalBytes(known.publicKey, publicKey) &&
      equalBytes(known.message, message)
    ) {
      return true
    }
    if (!signatures.verifyEd25519(publicKey, message, signature)) return false
    cacheValidSignature(publicKey, message, signature)
    return true
  }

  function cacheValidSignature(
    publicKey: Uint8Array,
    message: Uint8Array,
    signature: Uint8Array,
  ): void {
    if (message.length > cachedMessageBytesMax) return
    const key = cacheKeyOf(signature)
    cache.delete(key)
    // Store copies, because received bytes are views that would keep a whole frame in memory.
    cache.set(key, {
      publicKey: publicKey.slice(),
      message: message.slice(),
      signature: signature.slice(),
    })
    if (cache.size > signatureCacheEntriesMax) {
      const [oldest] = cache.keys()
      if (oldest !== undefined) cache.delete(oldest)
    }
  }

  return {
    verifyEd25519,
    verifyP256: (...checked) => signatures.verifyP256(...checked),
    wrapSigner: (signer) => ({
      publicKey: signer.publicKey,
      sign(message) {
        const signature = signer.sign(message)
        cacheValidSignature(signer.publicKey, message, signature)
        return signature
      },
    }),
  }
}

/**
 * Returns 48 bits of the signature's R, which differ between honest signatures. Colliding signatures only evict each
 * other.
 */
function cacheKeyOf(signature: Uint8Array): number {
  let key = 0
  for (let i = 0; i < 6; i++) key = key * 256 + (signature[i] ?? 0)
  return key
}
