/** Manifests, which list the members and the policy of an epoch. See docs/protocol/epochs.md, "Manifests". */

import { asPlainUint8Array, bytesToHex, equalBytes, uint32BigEndianBytes } from '../basics/bytes.js'
import { countWithNoun } from '../basics/count-with-noun.js'
import { decodeCanonical, encode, expectLength, expectMultiaddrs, expectPresent } from '../codec.js'
import { quorumSizeOf } from '../decisions/quorum.js'
import {
  isValidVoteProof,
  proofToWire,
  readProof,
  type Vote,
  type VoteProof,
} from '../decisions/votes.js'
import { RefusedError } from '../errors.js'
import {
  certifiedManifestBytesMax,
  hashBytes,
  manifestBytesMax,
  membersMax,
  nodeKeyBytes,
  signatureBytes,
} from '../limits.js'
import { domainSeparatedBytes, domainSeparatedHash } from '../signatures/domains.js'
import { sha256 } from '../signatures/sha256.js'
import {
  markAsVerified,
  type SignatureVerifier,
  type Signer,
  type Verified,
} from '../signatures/signatures.js'
import * as wire from '../wire.js'
import { describePolicyProblem, type FederationPolicy, policyToWire, readPolicy } from './policy.js'
import { type Recovery, readRecovery, recoveryToWire } from './recovery-record.js'

export { describePolicyProblem, type FederationPolicy }

/** A node that a manifest lists as a member of the federation. */
export interface Member {
  readonly nodeKey: Uint8Array
  /**
   * The member's voting key for this epoch. Undefined if it announced none in time, in which case it cannot vote in the
   * epoch.
   */
  readonly votingKey: Uint8Array | undefined
  readonly multiaddrs: readonly string[]
}

export interface ManifestContent {
  /** Undefined in the genesis, because the federation id is the hash of the genesis. */
  readonly federationId?: Uint8Array | undefined
  readonly epoch: number
  readonly previous?: Uint8Array | undefined
  readonly members: readonly Member[]
  readonly policy: FederationPolicy
  /** 32 random bytes, in the genesis only. */
  readonly random?: Uint8Array | undefined
}

export interface Manifest extends ManifestContent {
  readonly bytes: Uint8Array
  readonly id: Uint8Array
  readonly federationId: Uint8Array
  /** The number of members that form a quorum. */
  readonly quorum: number
}

export interface ManifestApproval {
  readonly member: number
  readonly signature: Uint8Array
}

/** A manifest with the approvals that make it a valid claim. */
export interface ApprovedManifest {
  readonly manifest: Manifest
  /**
   * Sorted by member index. All members approve the genesis, and a quorum of the previous epoch approves a later
   * manifest.
   */
  readonly approvals: readonly ManifestApproval[]
}

/** An approved manifest with the precommits that decided its slot. The genesis has no precommits. */
export interface CertifiedManifest extends ApprovedManifest {
  readonly round: number
  readonly precommits: readonly VoteProof[]
  /** Present if a recovery has added the manifest (recovery.ts). It then has no approvals and no precommits. */
  readonly recovery?: Recovery | undefined
}

/** All manifests from the genesis to the newest known one, each verified against its predecessor. */
export type ManifestChain = readonly [CertifiedManifest, ...CertifiedManifest[]]

export function manifestSlotId(federationId: Uint8Array, epoch: number): Uint8Array {
  return domainSeparatedHash('manifest-slot', federationId, uint32BigEndianBytes(epoch))
}

/** Returns the federation id: the SHA-256 of the unsigned genesis manifest. */
export function federationIdOf(genesisBytes: Uint8Array): Uint8Array {
  return sha256(genesisBytes)
}

export function encodeManifest(content: ManifestContent): Uint8Array {
  return encode(wire.Manifest, {
    federationId:
      content.epoch === 0 ? new Uint8Array() : (content.federationId ?? new Uint8Array()),
    epoch: content.epoch,
    previous: content.previous ?? new Uint8Array(),
    members: content.members.map((member) => ({
      nodeKey: member.nodeKey,
      votingKey: member.votingKey ?? new Uint8Array(),
      multiaddrs: [...member.multiaddrs],
    })),
    policy: policyToWire(content.policy),
    random: content.random ?? new Uint8Array(),
  })
}

/**
 * Decodes a manifest and validates its shape and policy. It does not check approvals.
 * @throws RefusedError `malformed`, `oversized`
 */
export function decodeManifest(received: Uint8Array): Manifest {
  const bytes = asPlainUint8Array(received)
  const one = decodeCanonical(wire.Manifest, bytes, manifestBytesMax, 'Manifest')
  const genesis = one.epoch === 0
  const members = one.members.map(readMember)
  if (members.length < 1 || members.length > membersMax) {
    throw new RefusedError('malformed', `Manifest: ${members.length} members.`)
  }
  const keys = members.flatMap((member) => [
    member.nodeKey,
    ...(member.votingKey ? [member.votingKey] : []),
  ])
  const voters = members.filter(({ votingKey }) => votingKey !== undefined).length
  if (voters < quorumSizeOf(members.length)) {
    // Without a quorum of voters not even the next manifest could be decided, so the federation would be stuck forever.
    throw new RefusedError('malformed', 'Manifest: fewer members can vote than decide.')
  }
  if (new Set(keys.map(bytesToHex)).size < keys.length) {
    throw new RefusedError('malformed', 'Manifest: a key is listed twice.')
  }
  return {
    bytes,
    id: genesis ? federationIdOf(bytes) : domainSeparatedHash('manifest', bytes),
    federationId: genesis
      ? federationIdOf(expectLength(one.federationId, 0, 'Genesis federation id') && bytes)
      : expectLength(one.federationId, hashBytes, 'Federation id'),
    epoch: one.epoch,
    previous: genesis
      ? expectLength(one.previous, 0, 'Genesis predecessor') && undefined
      : expectLength(one.previous, hashBytes, 'Previous manifest'),
    members,
    policy: readPolicy(one.policy),
    random: genesis
      ? expectLength(one.random, hashBytes, 'Genesis random')
      : expectLength(one.random, 0, 'Manifest random') && undefined,
    quorum: quorumSizeOf(members.length),
  }
}

function readMember(one: wire.Member.$Properties): Member {
  const votingKey = one.votingKey ?? new Uint8Array()
  return {
    nodeKey: expectLength(one.nodeKey ?? new Uint8Array(), nodeKeyBytes, 'Node key'),
    votingKey:
      votingKey.length === 0 ? undefined : expectLength(votingKey, nodeKeyBytes, 'Voting key'),
    multiaddrs: expectMultiaddrs(one.multiaddrs ?? []),
  }
}

/** Returns the bytes that a member's operator signs with the node key to approve exactly this manifest. */
export function approvalSigningBytes(federationId: Uint8Array, bytes: Uint8Array): Uint8Array {
  return domainSeparatedBytes('manifest', federationId, bytes)
}

export function signManifestApproval(
  federationId: Uint8Array,
  bytes: Uint8Array,
  member: number,
  signer: Signer,
): ManifestApproval {
  return { member, signature: signer.sign(approvalSigningBytes(federationId, bytes)) }
}

export function encodeCertifiedManifest(one: CertifiedManifest): Uint8Array {
  return encode(wire.CertifiedManifest, certifiedManifestToWire(one))
}

export function certifiedManifestToWire(
  one: CertifiedManifest,
): wire.CertifiedManifest.$Properties {
  return {
    manifest: approvedManifestToWire(one),
    round: one.round,
    precommits: one.precommits.map(proofToWire),
    ...(one.recovery && { recovery: recoveryToWire(one.recovery) }),
  }
}

export function approvedManifestToWire(one: ApprovedManifest): wire.ApprovedManifest.$Properties {
  return {
    manifest: one.manifest.bytes,
    approvals: one.approvals.map(({ member, signature }) => ({ member, signature })),
  }
}

/**
 * Decodes a certified manifest, without verifying it.
 * @throws RefusedError `malformed`, `oversized`
 */
export function decodeCertifiedManifest(bytes: Uint8Array): CertifiedManifest {
  return readCertifiedManifest(
    decodeCanonical(wire.CertifiedManifest, bytes, certifiedManifestBytesMax, 'Certified manifest'),
  )
}

/**
 * Converts a certified manifest from its wire form, without verifying it.
 * @throws RefusedError `malformed`, `oversized`
 */
export function readCertifiedManifest(one: wire.CertifiedManifest.$Properties): CertifiedManifest {
  const precommits = one.precommits ?? []
  if (precommits.length > membersMax) {
    throw new RefusedError('malformed', 'Certified manifest: too many precommits.')
  }
  return {
    ...readApprovedManifest(one.manifest),
    round: one.round ?? 0,
    precommits: precommits.map(readProof),
    ...(one.recovery && { recovery: readRecovery(one.recovery) }),
  }
}

/**
 * Converts an approved manifest from its wire form, without verifying it.
 * @throws RefusedError `malformed`, `oversized`
 */
export function readApprovedManifest(
  one: wire.ApprovedManifest.$Properties | null | undefined,
): ApprovedManifest {
  const { manifest, approvals = [] } = expectPresent(one, 'Approved manifest')
  if ((approvals ?? []).length > membersMax) {
    throw new RefusedError('malformed', 'Approved manifest: too many approvals.')
  }
  return {
    manifest: decodeManifest(manifest ?? new Uint8Array()),
    approvals: (approvals ?? []).map((approval) => ({
      member: approval.member ?? 0,
      signature: expectLength(approval.signature ?? new Uint8Array(), signatureBytes, 'Approval'),
    })),
  }
}

/**
 * Verifies a genesis and returns the chain that begins with it. It must hash to the pinned federation id and be signed
 * by all its members.
 * @throws RefusedError `wrong-federation`, `bad-signature`, `malformed`
 */
export function verifyGenesisAndStartChain(
  one: CertifiedManifest,
  federationId: Uint8Array,
  signatures: SignatureVerifier,
): ManifestChain {
  const { manifest } = one
  if (manifest.epoch !== 0 || !equalBytes(manifest.federationId, federationId)) {
    throw new RefusedError('wrong-federation', 'The genesis does not hash to the federation id.')
  }
  if (one.precommits.length > 0 || one.round !== 0 || one.recovery) {
    throw new RefusedError('malformed', 'A genesis is decided by nobody.')
  }
  expectEnoughValidApprovals(one, manifest, manifest.members.length, signatures)
  return [one]
}

/**
 * Returns the chain with the next epoch's manifest appended. The manifest must pass `verifyApprovedManifest`, and be
 * precommitted by a quorum of the previous epoch. A recovery is refused: see `verifyRecovery`.
 * @throws RefusedError `wrong-federation`, `malformed`, `bad-signature`
 */
export function extendChain(
  chain: ManifestChain,
  next: CertifiedManifest,
  signatures: SignatureVerifier,
): ManifestChain {
  const { manifest: newest } = newestManifestOf(chain)
  const { manifest } = next
  if (manifest.epoch !== newest.epoch + 1 || next.recovery) {
    throw notSuccessorError(manifest, newest.epoch)
  }
  verifyApprovedManifest(next, chain, signatures)
  const vote: Vote = {
    federationId: newest.federationId,
    epoch: newest.epoch,
    slot: manifestSlotId(newest.federationId, manifest.epoch),
    round: next.round,
    phase: 'precommit',
    value: manifest.id,
  }
  expectQuorumOfVoteProofs(vote, next.precommits, newest, signatures)
  return [...chain, next] as const satisfies ManifestChain
}

/**
 * Verifies a manifest as a claim: it names the previous manifest as its predecessor, reuses no voting key of an earlier
 * manifest, and is approved by a quorum of the previous epoch. The chain may already contain later epochs.
 * @throws RefusedError `wrong-federation`, `unknown-epoch`, `malformed`, `bad-signature`
 */
export function verifyApprovedManifest(
  one: ApprovedManifest,
  chain: ManifestChain,
  signatures: SignatureVerifier,
): Verified<ApprovedManifest> {
  const before = expectSuccessor(one.manifest, chain)
  expectEnoughValidApprovals(one, before, before.quorum, signatures)
  return markAsVerified(one)
}

/**
 * Checks that a manifest names the previous one as its predecessor, and reuses no voting key.
 * @returns The previous manifest.
 * @throws RefusedError `wrong-federation`, `unknown-epoch`, `malformed`
 */
export function expectSuccessor(manifest: Manifest, chain: ManifestChain): Manifest {
  expectSameFederation(manifest.federationId, chain, 'manifest')
  if (manifest.epoch === 0) throw notSuccessorError(manifest, 0)
  const before = manifestAtEpoch(chain, manifest.epoch - 1)
  if (manifest.previous === undefined || !equalBytes(manifest.previous, before.id)) {
    throw notSuccessorError(manifest, before.epoch)
  }
  const earlier = new Set(
    chain.slice(0, manifest.epoch).flatMap((entry) => votingKeysHexOf(entry.manifest)),
  )
  if (votingKeysHexOf(manifest).some((key) => earlier.has(key))) {
    throw new RefusedError('malformed', 'A manifest lists a voting key of an earlier one.')
  }
  return before
}

function notSuccessorError(manifest: Manifest, epoch: number): RefusedError {
  return new RefusedError('malformed', `Manifest ${manifest.epoch} does not follow ${epoch}.`)
}

/**
 * Returns the key with which a member signs its votes, proposals and epoch close, or undefined if it cannot vote in
 * this epoch.
 */
export function votingKeyOf(manifest: Manifest, member: number): Uint8Array | undefined {
  return manifest.members[member]?.votingKey
}

interface MemberStatement {
  readonly federationId: Uint8Array
  readonly epoch: number
  readonly member: number
  readonly bytes: Uint8Array
  readonly signature: Uint8Array
}

/**
 * Verifies that a proposal or epoch close is signed with its member's voting key for that epoch.
 * @throws RefusedError `wrong-federation`, `unknown-epoch`, `bad-signature`
 */
export function verifyMemberStatement<Statement extends MemberStatement>(
  one: Statement,
  domain: 'proposal' | 'closing',
  chain: ManifestChain,
  signatures: SignatureVerifier,
): Verified<Statement> {
  expectSameFederation(one.federationId, chain, domain)
  const key = votingKeyOf(votingManifestAt(chain, one.epoch), one.member)
  const message = domainSeparatedBytes(domain, one.bytes)
  if (key === undefined || !signatures.verifyEd25519(key, message, one.signature)) {
    throw new RefusedError('bad-signature', `The ${domain} is not signed by its member.`)
  }
  return markAsVerified(one)
}

/**
 * Checks that a federation id is the one of this chain.
 * @throws RefusedError `wrong-federation`
 */
export function expectSameFederation(
  federationId: Uint8Array,
  chain: ManifestChain,
  what: string,
): void {
  if (equalBytes(federationId, chain[0].manifest.federationId)) return
  throw new RefusedError('wrong-federation', `The ${what} is of another federation.`)
}

function votingKeysHexOf(manifest: Manifest): string[] {
  return manifest.members.flatMap(({ votingKey }) => (votingKey ? [bytesToHex(votingKey)] : []))
}

/**
 * Verifies that a manifest has at least `count` approvals by the members of `approvers`, and that all are valid.
 * @throws RefusedError `bad-signature`, `malformed`
 */
export function expectEnoughValidApprovals(
  one: ApprovedManifest,
  approvers: Manifest,
  count: number,
  signatures: SignatureVerifier,
): void {
  const message = approvalSigningBytes(approvers.federationId, one.manifest.bytes)
  expectSortedByMember(one.approvals, 'Approvals')
  if (one.approvals.length < count) {
    throw new RefusedError(
      'bad-signature',
      `${countWithNoun(one.approvals.length, 'approval')} instead of ${count}.`,
    )
  }
  for (const { member, signature } of one.approvals) {
    const key = approvers.members[member]?.nodeKey
    if (key === undefined || !signatures.verifyEd25519(key, message, signature)) {
      throw new RefusedError('bad-signature', `The approval of member ${member} is not valid.`)
    }
  }
}

/**
 * Verifies that a quorum of the members of `epoch` cast exactly this vote.
 * @throws RefusedError `bad-signature`, `malformed`
 */
export function expectQuorumOfVoteProofs(
  vote: Vote,
  proofs: readonly VoteProof[],
  epoch: Manifest,
  signatures: SignatureVerifier,
): void {
  expectSortedByMember(proofs, 'Votes')
  if (proofs.length !== epoch.quorum) {
    throw new RefusedError('bad-signature', `${proofs.length} votes instead of ${epoch.quorum}.`)
  }
  for (const proof of proofs) {
    const key = votingKeyOf(epoch, proof.member)
    if (key === undefined || !isValidVoteProof(vote, proof, key, signatures)) {
      throw new RefusedError('bad-signature', `The vote of member ${proof.member} is not valid.`)
    }
  }
}

/** @throws RefusedError `malformed` unless the member indexes rise. */
export function expectSortedByMember(
  items: readonly { readonly member: number }[],
  what: string,
): void {
  if (items.some((item, i) => i > 0 && item.member <= (items[i - 1]?.member ?? 0))) {
    throw new RefusedError('malformed', `${what} are not by rising member.`)
  }
}

/** Returns the manifest of the newest epoch in the chain. */
export function newestManifestOf(chain: ManifestChain): CertifiedManifest {
  return chain.at(-1) ?? chain[0]
}

/**
 * Returns the manifest of an epoch.
 * @throws RefusedError `unknown-epoch`
 */
export function manifestAtEpoch(chain: ManifestChain, epoch: number): Manifest {
  const one = chain[epoch]
  if (one === undefined) {
    throw new RefusedError(
      'unknown-epoch',
      `Epoch ${epoch} is not in the manifest chain known here.`,
    )
  }
  return one.manifest
}

/**
 * Returns the first epoch whose voting keys still count: that of the newest recovery, or 0. Certificates and all other
 * statements of earlier voting keys are invalid, because lost disks never erased those keys.
 */
export function firstValidEpochOf(chain: readonly CertifiedManifest[]): number {
  return chain.findLast((one) => one.recovery)?.manifest.epoch ?? 0
}

/**
 * Returns the manifest against which a signature by a voting key of this epoch is verified.
 * @throws RefusedError `unknown-epoch`, or `old-epoch` if a recovery has invalidated the epoch
 */
export function votingManifestAt(chain: ManifestChain, epoch: number): Manifest {
  if (epoch >= firstValidEpochOf(chain)) return manifestAtEpoch(chain, epoch)
  throw new RefusedError('old-epoch', `Epoch ${epoch} is from before a recovery.`)
}
