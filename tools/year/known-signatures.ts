/**
 * Caches signature checks. Many nodes and clients in this process verify the same signature, so each is verified only
 * once.
 */
import { nodeSignatures } from '../../node/keys/signatures.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { portableSignatures } from '../../proto/signatures/portable-signatures.js'
import type { Signatures } from '../../proto/signatures/signatures.js'

const knownMax = 20_000

/**
 * Makes both nodes and clients use a cached version of the nodes' verifier. The portable verifier of clients gives the
 * same results, but is slow.
 */
export function rememberSignatures(): void {
  const verifyEd25519 = remembered(nodeSignatures.verifyEd25519)
  const verifyP256 = remembered(nodeSignatures.verifyP256)
  for (const one of [portableSignatures, nodeSignatures]) {
    Object.assign(one, { verifyEd25519, verifyP256 })
  }
}

type Verify = Signatures['verifyP256']

function remembered(verify: Verify): Verify {
  const known = new Map<string, { readonly message: Uint8Array; readonly isValid: boolean }>()
  return (publicKey, message, signature) => {
    const key = Buffer.concat([publicKey, signature]).toString('latin1')
    const before = known.get(key)
    if (before !== undefined && equalBytes(before.message, message)) return before.isValid
    const isValid = verify(publicKey, message, signature)
    if (known.size >= knownMax) known.clear()
    known.set(key, { message: message.slice(), isValid })
    return isValid
  }
}
