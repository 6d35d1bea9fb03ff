/**
 * Caches signature checks. Many nodes and clients in this process verify the same signature, so each is verified only
 * once.
 */
import { nodeSignatures } from '../../node/keys/signatures.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { portableSignatures } from '../../proto/signatures/portable-signatures.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'

const cacheSizeMax = 20_000

/**
 * Makes both nodes and clients use a cached version of the nodes' verifier. The portable verifier of clients gives the
 * same results, but is slow.
 */
export function cacheSignatureChecks(): void {
  const verifyEd25519 = withCache(nodeSignatures.verifyEd25519)
  const verifyP256 = withCache(nodeSignatures.verifyP256)
  for (const one of [portableSignatures, nodeSignatures]) {
    Object.assign(one, { verifyEd25519, verifyP256 })
  }
}

type Verify = SignatureVerifier['verifyP256']

function withCache(verify: Verify): Verify {
  const cache = new Map<string, { readonly message: Uint8Array; readonly isValid: boolean }>()
  return (publicKey, message, signature) => {
    const key = Buffer.concat([publicKey, signature]).toString('latin1')
    const cached = cache.get(key)
    if (cached !== undefined && equalBytes(cached.message, message)) return cached.isValid
    const isValid = verify(publicKey, message, signature)
    if (cache.size >= cacheSizeMax) cache.clear()
    cache.set(key, { message: message.slice(), isValid })
    return isValid
  }
}
