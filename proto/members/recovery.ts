/**
 * Verifies recoveries, with which operators continue a federation that has lost its quorum. See
 * docs/protocol/recovery.md.
 */
import { equalBytes } from '../basics/bytes.js'
import { faultsTolerated } from '../decisions/quorum.js'
import { RefusedError } from '../errors.js'
import { domainSeparatedBytes } from '../signatures/domains.js'
import type { SignatureVerifier, Signer } from '../signatures/signatures.js'
import {
  type CertifiedManifest,
  expectSortedByMember,
  expectSuccessor,
  extendChain,
  type Manifest,
  type ManifestChain,
  newestManifestOf,
} from './manifest.js'
import type { Recovery, RecoveryApproval, RecoveryRecord } from './recovery-record.js'

export { type Recovery, recoveryFingerprintOf } from './recovery-record.js'

/** An entry of the chain that a recovery has added. */
export interface RecoveredManifest extends CertifiedManifest {
  readonly recovery: Recovery
}

/** The members of the last manifest before a recovery that have signed it. */
export interface RecoverySigners {
  /** The indexes of the members that signed with their node key. */
  readonly nodeKeys: readonly number[]
  /** The indexes of those that also signed with their voting key. */
  readonly votingKeys: readonly number[]
  /**
   * `quorum` means q node keys and f + 1 voting keys: a client may ask its user to confirm the recovery. With `fewer`,
   * anybody could have made the record, so it counts only for those who were given its id.
   */
  readonly support: 'quorum' | 'fewer'
}

export function isRecoveredManifest(one: CertifiedManifest): one is RecoveredManifest {
  return one.recovery !== undefined
}

/** Returns the entry of the newest recovery in a chain, if there is one. */
export function newestRecoveryOf(
  chain: readonly CertifiedManifest[],
): RecoveredManifest | undefined {
  return chain.findLast(isRecoveredManifest)
}

/** Classifies the signers of a recovery that follows the manifest `before`. It verifies no signature. */
export function recoverySignersOf(
  { approvals }: Pick<Recovery, 'approvals'>,
  before: Manifest,
): RecoverySigners {
  const nodeKeys = approvals.map(({ member }) => member)
  const votingKeys = approvals.flatMap((one) => (one.votingSignature ? [one.member] : []))
  // Backups and former members hold node keys for ever. Among f + 1 voting keys, one is that of an honest member that
  // has not closed the epoch.
  const isQuorum =
    nodeKeys.length >= before.quorum && votingKeys.length > faultsTolerated(before.members.length)
  return { nodeKeys, votingKeys, support: isQuorum ? 'quorum' : 'fewer' }
}

/**
 * Verifies that a recovery follows the newest manifest of a chain, and that all its signatures are valid. It does not
 * decide whether to trust the recovery: a record without any signature passes.
 * @returns The chain with the recovery appended, and who has signed.
 * @throws RefusedError `wrong-federation`, `malformed`, `bad-signature`
 */
export function verifyRecovery(
  chain: ManifestChain,
  next: CertifiedManifest,
  signatures: SignatureVerifier,
): { readonly chain: ManifestChain; readonly signers: RecoverySigners } {
  const { manifest, recovery } = next
  const { manifest: before } = newestManifestOf(chain)
  const isWellFormed =
    recovery !== undefined &&
    equalBytes(recovery.manifestId, manifest.id) &&
    manifest.epoch === before.epoch + 1 &&
    next.round + next.approvals.length + next.precommits.length === 0
  if (!isWellFormed) {
    throw new RefusedError('malformed', `This is not a recovery of epoch ${before.epoch}.`)
  }
  expectSuccessor(manifest, chain)
  expectSortedByMember(recovery.approvals, 'Approvals')
  const message = domainSeparatedBytes('recovery', recovery.bytes)
  const isSigned = (key: Uint8Array | undefined, signature: Uint8Array | undefined): boolean =>
    signature === undefined ||
    (key !== undefined && signatures.verifyEd25519(key, message, signature))
  for (const { member, nodeSignature, votingSignature } of recovery.approvals) {
    const keys = before.members[member]
    if (!isSigned(keys?.nodeKey, nodeSignature) || !isSigned(keys?.votingKey, votingSignature)) {
      throw new RefusedError('bad-signature', `The approval of member ${member} is not valid.`)
    }
  }
  return { chain: [...chain, next], signers: recoverySignersOf(recovery, before) }
}

/**
 * Like `extendChain`, but also appends a recovery, whoever has signed it. Use it only for a chain whose newest recovery
 * is trusted already, such as a stored one, or is checked afterwards. That record binds all manifests before it.
 * @throws RefusedError `wrong-federation`, `malformed`, `bad-signature`
 */
export function extendChainTrustingRecovery(
  chain: ManifestChain,
  next: CertifiedManifest,
  signatures: SignatureVerifier,
): ManifestChain {
  return isRecoveredManifest(next)
    ? verifyRecovery(chain, next, signatures).chain
    : extendChain(chain, next, signatures)
}

/**
 * Signs a record as a member of the last manifest before the recovery.
 * @param votingKey The member's voting key of that epoch, unless it is lost.
 */
export function signRecoveryApproval(
  { bytes }: RecoveryRecord,
  member: number,
  nodeKey: Signer,
  votingKey: Signer | undefined,
): RecoveryApproval {
  const message = domainSeparatedBytes('recovery', bytes)
  return { member, nodeSignature: nodeKey.sign(message), votingSignature: votingKey?.sign(message) }
}

/** Returns the entry of the chain for a recovery. The approvals may be in any order. */
export function createRecoveredManifest(
  manifest: Manifest,
  record: RecoveryRecord,
  approvals: readonly RecoveryApproval[],
): RecoveredManifest {
  const recovery = { ...record, approvals: approvals.toSorted((a, b) => a.member - b.member) }
  return { manifest, approvals: [], round: 0, precommits: [], recovery }
}
