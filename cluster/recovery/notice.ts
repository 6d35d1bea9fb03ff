/** Decides whether a node that took no part in a recovery stops voting. See docs/protocol/recovery.md, "Other nodes". */
import { RefusedError } from '../../proto/errors.js'
import {
  type CertifiedManifest,
  extendChain,
  type ManifestChain,
} from '../../proto/members/manifest.js'
import {
  isRecoveredManifest,
  type RecoveredManifest,
  verifyRecovery,
} from '../../proto/members/recovery.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'

/**
 * Returns the recovery in a notice if it continues this node's chain, and q node keys and f + 1 voting keys have signed
 * it. Anybody can send a notice, so everything else is ignored.
 * @param manifests Consecutive manifests that end with a recovery.
 */
export function recoveryThatStopsVoting(
  own: ManifestChain,
  manifests: readonly CertifiedManifest[],
  signatures: SignatureVerifier,
): RecoveredManifest | undefined {
  const last = manifests.at(-1)
  if (last === undefined || !isRecoveredManifest(last)) return undefined
  try {
    const chain = manifests
      .slice(0, -1)
      .filter(({ manifest }) => manifest.epoch >= own.length)
      .reduce((known, next) => extendChain(known, next, signatures), own)
    const { signers } = verifyRecovery(chain, last, signatures)
    return signers.support === 'quorum' ? last : undefined
  } catch (error) {
    if (error instanceof RefusedError) return undefined
    throw error
  }
}
