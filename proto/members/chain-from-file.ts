/** Verifies the chain of manifests in a file that is checked offline, by a reader who has no earlier manifest to compare. */
import { equalBytes } from '../basics/bytes.js'
import { RefusedError } from '../errors.js'
import type { SignatureVerifier } from '../signatures/signatures.js'
import {
  type CertifiedManifest,
  type ManifestChain,
  verifyGenesisAndStartChain,
} from './manifest.js'
import { extendChainTrustingRecovery, recoverySignersOf } from './recovery.js'

/**
 * Verifies manifests from the genesis on. The caller must check the federation id, and call `areRecoveriesTrusted`.
 * @throws RefusedError `malformed`, `wrong-federation`, `bad-signature`
 */
export function verifyChainFromFile(
  manifests: readonly CertifiedManifest[],
  signatures: SignatureVerifier,
): ManifestChain {
  const [genesis, ...others] = manifests
  if (genesis === undefined) throw new RefusedError('malformed', 'The manifests are missing.')
  const first = verifyGenesisAndStartChain(genesis, genesis.manifest.federationId, signatures)
  return others.reduce((chain, next) => extendChainTrustingRecovery(chain, next, signatures), first)
}

/**
 * Whether each recovery of a chain is signed by a quorum, or is bound by the one that the reader trusts. Anyone could
 * otherwise append members of their own, and forge a file with the id of a real federation.
 */
export function areRecoveriesTrusted(
  chain: ManifestChain,
  recoveryId: Uint8Array | undefined,
): boolean {
  const trustedEpoch = chain.findIndex(
    ({ recovery }) => recovery && recoveryId && equalBytes(recovery.id, recoveryId),
  )
  return chain.every(({ recovery }, epoch) => {
    const before = chain[epoch - 1]?.manifest
    if (recovery === undefined || before === undefined || epoch <= trustedEpoch) return true
    return recoverySignersOf(recovery, before).support === 'quorum'
  })
}
