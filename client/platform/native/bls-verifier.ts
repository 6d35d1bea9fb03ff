/**
 * Verifies BLS signatures with the native library blst, about ten times as fast as JavaScript. This is for Node.js
 * only. Browsers use `isSignedBy`, which accepts the same signatures (test/client/bls-verifier.test.ts).
 */
import { createRequire } from 'node:module'
import type * as Blst from '@chainsafe/blst'
import { blsKeyBytes, blsSignatureBytes } from '../../../proto/limits.js'
import { isSignedBy } from '../../../proto/polls/blind-signatures.js'
import type { CheckSigners } from '../../../proto/polls/poll-checks.js'

export interface BlsVerifier {
  readonly check: CheckSigners
  /**
   * The error that prevented blst from loading, in which case `check` is the slow JavaScript version. Undefined if blst
   * has loaded.
   */
  readonly fault?: unknown
}

/** Loads the native verifier, and falls back to the JavaScript one if there is no native code for this platform. */
export function loadBlsVerifier(load: () => typeof Blst = loadBlst): BlsVerifier {
  try {
    return { check: createNativeVerifier(load()) }
  } catch (fault) {
    return { check: isSignedBy, fault }
  }
}

const requireNative = createRequire(import.meta.url)

/**
 * Loads blst, which reads the process report to detect the C library. Network details are excluded meanwhile, because
 * the report would otherwise look up the host name of every connected peer.
 */
function loadBlst(): typeof Blst {
  const report = process.report as { excludeNetwork?: boolean }
  const before = report.excludeNetwork
  report.excludeNetwork = true
  try {
    return requireNative('@chainsafe/blst')
  } finally {
    if (before !== undefined) report.excludeNetwork = before
  }
}

function createNativeVerifier({
  PublicKey,
  Signature,
  fastAggregateVerify,
}: typeof Blst): CheckSigners {
  return (publicKeys, message, signature) => {
    // Check the lengths, because blst would also accept uncompressed points.
    if (signature.length !== blsSignatureBytes || publicKeys.length === 0) return false
    if (publicKeys.some(({ length }) => length !== blsKeyBytes)) return false
    try {
      const keys = publicKeys.map((key) => PublicKey.fromBytes(key, true))
      return fastAggregateVerify(message, keys, Signature.fromBytes(signature, true))
    } catch {
      // The bytes are not a curve point, or the point is outside the subgroup.
      return false
    }
  }
}
