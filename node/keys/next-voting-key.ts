/**
 * Manages the key with which this node would vote in the next epoch. The key is first written to disk, then announced
 * in the node's presence, and finally listed in the next manifest. See docs/protocol/epochs.md, "The next epoch".
 */
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { type ManifestChain, newestManifestOf } from '../../proto/members/manifest.js'
import type { VotingKeyFiles } from './voting-keys.js'

export interface NextVotingKeyDeps {
  readonly keys: VotingKeyFiles
  /** This node's public key, 32 bytes. */
  readonly nodeKey: Uint8Array
  /** Whether the node was created as a mirror. Such a node creates voting keys only while a manifest lists it. */
  readonly isMirror: boolean
}

export interface NextVotingKey {
  /**
   * Returns the public voting key for an epoch. Undefined if this node does not want to vote, or the key is not on disk
   * yet.
   * @param epoch The epoch after the newest one that this node knows.
   */
  publicKeyFor(epoch: number): Uint8Array | undefined
  /**
   * Prepares the key for the epoch after this chain. Call it at startup and after each new manifest.
   * @throws KeyFileError, or a file system error
   */
  enter(chain: ManifestChain): void
}

export function createNextVotingKey(deps: NextVotingKeyDeps): NextVotingKey {
  const { keys, nodeKey, isMirror } = deps
  let next: { readonly epoch: number; readonly publicKey: Uint8Array } | undefined

  /**
   * Returns the epoch's key from disk, or creates one. A key that any manifest already lists must never be listed
   * again, so it is replaced.
   */
  function loadOrCreateUnlistedKey(epoch: number, chain: ManifestChain): Uint8Array {
    const onDisk = keys.signer(epoch)
    if (onDisk !== undefined && !votingKeysInManifests(chain).has(bytesToHex(onDisk.publicKey))) {
      return onDisk.publicKey
    }
    if (onDisk !== undefined) keys.erase(epoch)
    return keys.create(epoch).publicKey
  }

  /** Deletes keys that were announced for an epoch whose manifest does not list them: they can never sign. */
  function deleteKeysOmittedByManifests(chain: ManifestChain): void {
    for (const epoch of keys.epochs()) {
      const members = chain[epoch]?.manifest.members
      if (members === undefined || epoch === chain.length - 1) continue
      const listed = members.find((one) => equalBytes(one.nodeKey, nodeKey))?.votingKey
      const onDisk = keys.publicKey(epoch)
      if (onDisk === undefined) continue
      if (listed === undefined || !equalBytes(listed, onDisk)) keys.erase(epoch)
    }
  }

  return {
    publicKeyFor: (epoch) => (next?.epoch === epoch ? next.publicKey : undefined),
    enter(chain) {
      const { members } = newestManifestOf(chain).manifest
      const isListed = members.some((one) => equalBytes(one.nodeKey, nodeKey))
      const epoch = chain.length
      next =
        isMirror && !isListed
          ? undefined
          : { epoch, publicKey: loadOrCreateUnlistedKey(epoch, chain) }
      deleteKeysOmittedByManifests(chain)
    },
  }
}

function votingKeysInManifests(chain: ManifestChain): Set<string> {
  return new Set(
    chain.flatMap(({ manifest }) =>
      manifest.members.flatMap(({ votingKey }) => (votingKey ? [bytesToHex(votingKey)] : [])),
    ),
  )
}
