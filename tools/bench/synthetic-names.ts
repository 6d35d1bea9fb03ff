/** Synthetic names, keys and manifests for the store of a federation with four members. */
import { createHash } from 'node:crypto'
import { nodeEd25519Signer } from '../../node/keys/signatures.js'
import { openNameStore } from '../../node/store/store.js'
import { signBatch } from '../../proto/decisions/votes.js'
import {
  type CertifiedManifest,
  decodeManifest,
  encodeManifest,
  manifestSlotId,
  signManifestApproval,
} from '../../proto/members/manifest.js'
import { defaultNameGrammar } from '../../proto/names/names.js'
import type { Signer } from '../../proto/signatures/signatures.js'

/**
 * Returns the name for an index. All names have the same length, so that one can overwrite another in an encoded
 * certificate.
 */
export function syntheticName(index: number): string {
  return `name-${index.toString().padStart(7, '0')}`
}

/** Maps an index to a scattered one. If `count` is a round number, each index below it occurs exactly once. */
export function permuteIndex(index: number, count: number): number {
  return (index * 618_033) % count
}

export const memberIndexes = [0, 1, 2, 3] as const

/** Derives a key from a label, so that every process gets the same one. These keys are not secret. */
function deriveSignerFromLabel(label: string): Signer {
  return nodeEd25519Signer(createHash('sha256').update(label).digest())
}

export const nodeSignerOf = (member: number) => deriveSignerFromLabel(`node ${member}`)
export const votingSignerOf = (member: number, epoch: number) =>
  deriveSignerFromLabel(`voting ${member} of ${epoch}`)

function manifestMembersOfEpoch(epoch: number) {
  return memberIndexes.map((member) => ({
    nodeKey: nodeSignerOf(member).publicKey,
    multiaddrs: [],
    votingKey: votingSignerOf(member, epoch).publicKey,
  }))
}

const policy = { names: defaultNameGrammar, admissionBits: 0, quarantineMs: 0, retentionMs: 0 }

/** Creates a store with a genesis of four members. Returns the federation id and the node key of the first member. */
export function createStoreWithGenesis(path: string): {
  readonly federationId: Uint8Array
  readonly nodeKey: Uint8Array
} {
  const random = new Uint8Array(32).fill(1)
  const bytes = encodeManifest({ epoch: 0, members: manifestMembersOfEpoch(0), policy, random })
  const manifest = decodeManifest(bytes)
  const { federationId } = manifest
  const approvals = memberIndexes.map((i) =>
    signManifestApproval(federationId, bytes, i, nodeSignerOf(i)),
  )
  const store = openNameStore(path)
  store.addManifest({ manifest, approvals, round: 0, precommits: [] })
  store.close()
  return { federationId, nodeKey: nodeSignerOf(0).publicKey }
}

/** Returns the certified manifest of the next epoch, with the same members. */
export function nextManifest({ manifest: before }: CertifiedManifest): CertifiedManifest {
  const { federationId, epoch, id: previous } = before
  const content = { federationId, epoch: epoch + 1, previous, policy }
  const bytes = encodeManifest({ ...content, members: manifestMembersOfEpoch(epoch + 1) })
  const manifest = decodeManifest(bytes)
  const slot = manifestSlotId(federationId, epoch + 1)
  const vote = { federationId, epoch, slot, round: 0, value: manifest.id } as const
  const deciding = memberIndexes.slice(0, before.quorum)
  return {
    manifest,
    approvals: deciding.map((i) => signManifestApproval(federationId, bytes, i, nodeSignerOf(i))),
    round: 0,
    precommits: deciding.flatMap((i) => {
      const precommit = { ...vote, phase: 'precommit' } as const
      return signBatch([precommit], i, 1, votingSignerOf(i, epoch)).proofs
    }),
  }
}
