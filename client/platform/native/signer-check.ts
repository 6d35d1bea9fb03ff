/**
 * Checks BLS signatures by blst, some ten times as fast as JavaScript does. For Node.js only: pages take `isSignedBy`, with which
 * this is of one mind (test/client/signer-check.test.ts).
 */
import { createRequire } from 'node:module'
import type * as Blst from '@chainsafe/blst'
import { blsKeyBytes, blsSignatureBytes } from '../../../proto/limits.js'
import { isSignedBy } from '../../../proto/polls/blind-signatures.js'
import type { CheckSigners } from '../../../proto/polls/poll-checks.js'

export interface SignerCheck {
  readonly check: CheckSigners
  /** Why it is the slow one; undefined: it is not. */
  readonly fault?: unknown
}

/** Native code for this platform may be missing: the portable check takes its place then. */
export function loadSignerCheck(load: () => typeof Blst = loadBlst): SignerCheck {
  try {
    return { check: nativeCheck(load()) }
  } catch (fault) {
    return { check: isSignedBy, fault }
  }
}

const requireNative = createRequire(import.meta.url)

/** It asks the process's report for the C library, which would look up the name of everybody who is connected. */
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

function nativeCheck({ PublicKey, Signature, fastAggregateVerify }: typeof Blst): CheckSigners {
  return (publicKeys, message, signature) => {
    // It would also take points in their long form.
    if (signature.length !== blsSignatureBytes || publicKeys.length === 0) return false
    if (publicKeys.some(({ length }) => length !== blsKeyBytes)) return false
    try {
      const keys = publicKeys.map((key) => PublicKey.fromBytes(key, true))
      return fastAggregateVerify(message, keys, Signature.fromBytes(signature, true))
    } catch {
      // No point, or one outside the group.
      return false
    }
  }
}
