/**
 * Caches P-256 signatures that were recently verified, because each is checked twice. A registration's signature is
 * checked against its nonce before the proof of work, and against the registration after it. A message's signature is
 * checked on arrival, and again when it is pushed.
 */
import { createHash } from 'node:crypto'
import { RecentEntries } from '../../proto/basics/recent-entries.js'
import { ownerKeyBytes, signatureBytes } from '../../proto/limits.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import { cachedVerificationsMax } from './limits.js'

export function withVerificationCache(signatures: SignatureVerifier): SignatureVerifier {
  const verified = new RecentEntries<string, true>(cachedVerificationsMax)
  return {
    verifyEd25519: (...checked) => signatures.verifyEd25519(...checked),
    verifyP256(publicKey, message, signature) {
      // Key and signature must have fixed lengths, so that their concatenation with the message is unambiguous.
      if (publicKey.length !== ownerKeyBytes || signature.length !== signatureBytes) return false
      const hash = createHash('sha256').update(publicKey).update(signature).update(message)
      const key = hash.digest('base64')
      if (verified.get(key)) return true
      if (!signatures.verifyP256(publicKey, message, signature)) return false
      verified.set(key, true)
      return true
    },
  }
}
