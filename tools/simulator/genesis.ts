/** Creates the manifests of a world, with their approvals. */
import { sha256 } from '@noble/hashes/sha2.js'
import { uint32BigEndianBytes } from '../../proto/basics/bytes.js'
import {
  type CertifiedManifest,
  decodeManifest,
  encodeManifest,
  type Manifest,
  signManifestApproval,
} from '../../proto/members/manifest.js'
import type { Claim } from '../../proto/names/claim.js'
import { defaultNameGrammar } from '../../proto/names/names.js'
import { keyOfNode, nameOfNode } from './node-identity.js'
import type { Scenario } from './scenario.js'
import { votingSigner } from './voting-keys.js'

export function genesisOf({
  seed,
  members,
  quarantineMs,
  invitations,
}: Pick<Scenario, 'seed' | 'members' | 'quarantineMs' | 'invitations'>): CertifiedManifest {
  const keys = Array.from({ length: members }, (_, index) => keyOfNode(index))
  const bytes = encodeManifest({
    epoch: 0,
    members: keys.map(({ publicKey }, index) => ({
      nodeKey: publicKey,
      votingKey: votingSigner(nameOfNode(index), 0).publicKey,
      multiaddrs: [],
    })),
    policy: {
      names: defaultNameGrammar,
      admissionBits: 0,
      quarantineMs,
      retentionMs: 0,
      ...(invitations?.isFromStart && { isByInvitation: true }),
    },
    random: sha256(uint32BigEndianBytes(seed >>> 0)),
  })
  const manifest = decodeManifest(bytes)
  const approvals = keys.map((key, i) => signManifestApproval(manifest.federationId, bytes, i, key))
  return { manifest, approvals, round: 0, precommits: [] }
}

/** Returns the claim for the next manifest, which replaces the nodes `before` with the nodes `after`. */
export function nextManifestOf(
  closing: Manifest,
  before: readonly number[],
  after: readonly number[],
): Claim {
  const { federationId, id: previous, policy, quorum } = closing
  const epoch = closing.epoch + 1
  const members = after.map((index) => ({
    nodeKey: keyOfNode(index).publicKey,
    votingKey: votingSigner(nameOfNode(index), epoch).publicKey,
    multiaddrs: [],
  }))
  const bytes = encodeManifest({ federationId, epoch, previous, members, policy })
  const approvals = before
    .slice(0, quorum)
    .map((index, member) => signManifestApproval(federationId, bytes, member, keyOfNode(index)))
  return { kind: 'manifest', manifest: decodeManifest(bytes), approvals }
}
