/** A node's view of its federation: the chain of manifests, and the node's own role in it. */
import type { Driver, VotingKeys } from '../../cluster/ports.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import {
  type CertifiedManifest,
  type Manifest,
  type ManifestChain,
  type Member,
  newestManifestOf,
  verifyGenesisAndStartChain,
} from '../../proto/members/manifest.js'
import { extendChainTrustingRecovery } from '../../proto/members/recovery.js'
import type { SignatureVerifier, Signer } from '../../proto/signatures/signatures.js'

export interface Federation {
  readonly id: Uint8Array
  readonly chain: ManifestChain
  /** The newest manifest, which lists the current members and policy. */
  readonly current: Manifest
  readonly nodeKey: Signer
}

/** The data directory is inconsistent or belongs to another node. The message is meant for the operator. */
export class FederationError extends Error {
  override readonly name = 'FederationError'
}

/**
 * Verifies the stored manifests, starting at the genesis, and returns the federation.
 * @throws FederationError, or RefusedError if the chain is invalid
 */
export function federationFromVerifiedManifests(
  manifests: readonly CertifiedManifest[],
  nodeKey: Signer,
  signatures: SignatureVerifier,
): Federation {
  const chain = verifyStoredChain(manifests, signatures)
  const { manifest } = newestManifestOf(chain)
  return { id: manifest.federationId, chain, current: manifest, nodeKey }
}

/**
 * Verifies a chain of manifests, starting at the genesis. It accepts recoveries whoever has signed them, so for a chain
 * from elsewhere the caller must check that the operator trusts the newest one.
 * @throws FederationError if there is no genesis, RefusedError if the chain is invalid
 */
export function verifyStoredChain(
  manifests: readonly CertifiedManifest[],
  signatures: SignatureVerifier,
): ManifestChain {
  const [genesis, ...later] = manifests
  if (genesis === undefined) throw new FederationError('The database has no genesis.')
  const first = verifyGenesisAndStartChain(genesis, genesis.manifest.federationId, signatures)
  return later.reduce<ManifestChain>(
    (chain, next) => extendChainTrustingRecovery(chain, next, signatures),
    first,
  )
}

/** Returns a view of the federation that follows the consensus driver's chain, which grows while the node runs. */
export function createLiveFederation(
  { id, nodeKey }: Federation,
  driver: Pick<Driver, 'chain'>,
): Federation {
  return {
    id,
    nodeKey,
    get chain() {
      return driver.chain
    },
    get current() {
      return newestManifestOf(driver.chain).manifest
    },
  }
}

/**
 * Checks that the keys in a data directory match the chain in its store.
 * @throws FederationError if the keys belong to another node, or if a federation of one has lost its only voting key;
 *   KeyFileError
 */
export function assertKeysMatchChain(
  federation: Federation,
  keys: VotingKeys,
  { hasGivenUpVote = false } = {},
): void {
  const { chain, current, nodeKey } = federation
  const [{ manifest: genesis }] = chain
  // Only a founder has a voting key for epoch 0. A node that joined later has keys for later epochs only.
  if (findMember(genesis, nodeKey) === undefined && keys.signer(0) !== undefined) {
    throw new FederationError(
      'The genesis lists a different node key than the one in this directory.',
    )
  }
  const fault = votingKeyFault(federation, keys)
  if (fault !== undefined && current.members.length === 1 && !hasGivenUpVote)
    throw new FederationError(fault)
}

/**
 * Returns why the key files keep this member from voting in the current epoch. Undefined if the key is in order, or if
 * the manifest lists no voting key for this node.
 * @throws KeyFileError
 */
export function votingKeyFault(federation: Federation, keys: VotingKeys): string | undefined {
  const { epoch } = federation.current
  const listed = ownMemberEntry(federation)?.votingKey
  if (listed === undefined) return undefined
  const onDisk = keys.signer(epoch)
  if (onDisk === undefined)
    return `The voting key of epoch ${epoch} is not in this directory. Its file is voting-${epoch}.key.`
  if (equalBytes(listed, onDisk.publicKey)) return undefined
  return `Manifest ${epoch} lists a different voting key for this node than the one on disk.`
}

/** Returns this node's entry in the newest manifest, or undefined for a mirror. */
export function ownMemberEntry({
  current,
  nodeKey,
}: Pick<Federation, 'current' | 'nodeKey'>): Member | undefined {
  return findMember(current, nodeKey)
}

function findMember({ members }: Manifest, { publicKey }: Signer): Member | undefined {
  return members.find((one) => equalBytes(one.nodeKey, publicKey))
}
