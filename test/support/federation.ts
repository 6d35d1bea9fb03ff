/**
 * Federations for tests. Every key is derived from a label, so runs repeat byte for byte. Signing uses the portable
 * implementation, whose P-256 signatures are deterministic (RFC 6979).
 */
import { sha256, sha512 } from '@noble/hashes/sha2.js'
import { asciiBytes } from '../../proto/basics/bytes.js'
import { signBatch, type Vote, type VoteProof } from '../../proto/decisions/votes.js'
import {
  type CertifiedManifest,
  decodeManifest,
  encodeManifest,
  extendChain,
  type FederationPolicy,
  type Manifest,
  type ManifestChain,
  type ManifestContent,
  manifestSlotId,
  newestManifestOf,
  signManifestApproval,
  verifyGenesisAndStartChain,
} from '../../proto/members/manifest.js'
import { type Certificate, precommitVoteOf } from '../../proto/names/certificate.js'
import { defaultNameGrammar } from '../../proto/names/names.js'
import {
  type Registration,
  type RegistrationContent,
  signRegistration,
} from '../../proto/names/registration.js'
import {
  ed25519Signer,
  p256PrivateKey,
  p256Signer,
  portableSignatures,
} from '../../proto/signatures/portable-signatures.js'
import type { Signer } from '../../proto/signatures/signatures.js'

/** Derives bytes from a label: 32 by default, and at most 64. */
export function labelBytes(label: string, length = 32): Uint8Array {
  if (length > 64) throw new RangeError('A label gives at most 64 bytes')
  return sha512(asciiBytes(label)).slice(0, length)
}

export function testSigner(label: string): Signer {
  return ed25519Signer(sha256(asciiBytes(label)))
}

/** Returns the private scalar of `testOwner`. */
export function testOwnerKey(label: string): Uint8Array {
  return p256PrivateKey(labelBytes(label, 48))
}

export function testOwner(label: string): Signer {
  return p256Signer(testOwnerKey(label))
}

export const testPolicy: FederationPolicy = {
  names: defaultNameGrammar,
  admissionBits: 0,
  quarantineMs: 86_400_000,
  retentionMs: 1_209_600_000,
}

/** A fixed moment: 21 November 2026. */
export const testTimeMs = 1_795_228_759_123

export interface TestMember {
  readonly label: string
  readonly node: Signer
  /** Returns the member's voting key for an epoch. */
  voting(epoch: number): Signer
}

export function testMember(label: string): TestMember {
  return {
    label,
    node: testSigner(`${label} node`),
    voting: (epoch) => testSigner(`${label} voting ${epoch}`),
  }
}

export interface TestFederation {
  readonly federationId: Uint8Array
  readonly chain: ManifestChain
  /** The members of the newest epoch, in the order of the manifest. */
  readonly members: readonly TestMember[]
}

function memberOf(member: TestMember, epoch: number) {
  return {
    nodeKey: member.node.publicKey,
    votingKey: member.voting(epoch).publicKey,
    multiaddrs: [`/dns4/${member.label.replaceAll(' ', '-')}.example/tcp/4001`],
  }
}

/** Creates a federation of `memberCount` members in epoch 0. */
export function testFederation(
  memberCount: number,
  policy: FederationPolicy = testPolicy,
  label = 'test',
): TestFederation {
  const members = Array.from({ length: memberCount }, (_, i) => testMember(`${label} ${i}`))
  const bytes = encodeManifest({
    epoch: 0,
    members: members.map((member) => memberOf(member, 0)),
    policy,
    random: labelBytes(`${label} random`),
  })
  const manifest = decodeManifest(bytes)
  const { federationId } = manifest
  const approvals = members.map(({ node }, i) => signManifestApproval(federationId, bytes, i, node))
  const genesis: CertifiedManifest = { manifest, approvals, round: 0, precommits: [] }
  return {
    federationId,
    chain: verifyGenesisAndStartChain(genesis, federationId, portableSignatures),
    members,
  }
}

/** Returns proofs that the members in `voters` have cast this vote, each in a batch of its own. */
export function testProofs(
  vote: Vote,
  members: readonly TestMember[],
  voters: readonly number[],
  siblings = 0,
): VoteProof[] {
  return voters.map((voter) => {
    const member = members[voter]
    if (member === undefined) throw new RangeError(`No member ${voter}`)
    const others = Array.from({ length: siblings }, (_, i) => ({
      ...vote,
      round: vote.round + 1 + i,
    }))
    const { proofs } = signBatch([vote, ...others], voter, 1, member.voting(vote.epoch))
    return proofs[0] as VoteProof
  })
}

/** Returns the member indexes 0 to q-1 of the newest epoch, which form a quorum. */
export function testVoters(chain: ManifestChain): number[] {
  return Array.from({ length: newestManifestOf(chain).manifest.quorum }, (_, i) => i)
}

/** Returns the approved and decided manifest of the next epoch. `content` overrides its defaults. */
export function nextManifest(
  { federationId, chain, members }: TestFederation,
  nextMembers: readonly TestMember[],
  content: Partial<ManifestContent> = {},
): CertifiedManifest {
  const { manifest: newest } = newestManifestOf(chain)
  const epoch = newest.epoch + 1
  const bytes = encodeManifest({
    federationId,
    epoch,
    previous: newest.id,
    members: nextMembers.map((member) => memberOf(member, epoch)),
    policy: newest.policy,
    ...content,
  })
  const manifest = decodeManifest(bytes)
  const voters = testVoters(chain)
  return {
    manifest,
    approvals: voters.map((i) =>
      signManifestApproval(federationId, bytes, i, (members[i] as TestMember).node),
    ),
    round: 0,
    precommits: testProofs(manifestVote(newest, manifest), members, voters),
  }
}

function manifestVote(newest: Manifest, next: Manifest): Vote {
  return {
    federationId: newest.federationId,
    epoch: newest.epoch,
    slot: manifestSlotId(newest.federationId, next.epoch),
    round: 0,
    phase: 'precommit',
    value: next.id,
  }
}

/** Returns the federation one epoch later. */
export function extendFederation(
  federation: TestFederation,
  nextMembers: readonly TestMember[] = federation.members,
): TestFederation {
  const next = nextManifest(federation, nextMembers)
  const chain = extendChain(federation.chain, next, portableSignatures)
  return { ...federation, chain, members: nextMembers }
}

/** Returns the content of a first claim of a name. `content` overrides its defaults. */
export function claimContent(
  { federationId, chain, members }: TestFederation,
  name: string,
  content: Partial<RegistrationContent> = {},
): RegistrationContent {
  return {
    federationId,
    epoch: newestManifestOf(chain).manifest.epoch,
    name,
    sequence: 0,
    action: 'claim',
    scheme: 'native',
    ownerKey: testOwner(`owner of ${name}`).publicKey,
    devices: [],
    homeNodes: members.slice(0, 1).map(({ node }) => node.publicKey),
    issuedAtMs: testTimeMs,
    nonce: labelBytes(`nonce of ${name}`, 16),
    ...content,
  }
}

/** Returns a claim of a name, signed by `testOwner('owner of <name>')`. */
export function claimName(
  federation: TestFederation,
  name: string,
  content: Partial<RegistrationContent> = {},
): Registration {
  return signRegistration(claimContent(federation, name, content), testOwner(`owner of ${name}`), 0)
}

/** Certifies a registration by the first q members of the newest epoch, by default in round 0. */
export function certify(
  { chain, members }: TestFederation,
  registration: Registration,
  { round = 0, siblings = 0 } = {},
): Certificate {
  const { epoch } = newestManifestOf(chain).manifest
  const certificate = { registration, epoch, round, precommits: [] }
  const vote = precommitVoteOf(certificate)
  return { ...certificate, precommits: testProofs(vote, members, testVoters(chain), siblings) }
}
