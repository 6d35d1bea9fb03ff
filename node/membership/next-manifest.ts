/** Builds the next manifest from a requested change. See docs/protocol/epochs.md. */
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import { faultsTolerated, quorumSizeOf } from '../../proto/decisions/quorum.js'
import {
  describePolicyProblem,
  encodeManifest,
  type FederationPolicy,
  type Manifest,
  type ManifestChain,
  type Member,
  newestManifestOf,
} from '../../proto/members/manifest.js'
import type { Presence } from '../../proto/members/presence.js'
import { type Card, isFounderCard } from './card.js'
import { assertMembersCount, MembershipError } from './members-count.js'

/** A change that operators can propose. Node keys are complete, not prefixes. */
export type MembershipChange =
  | { readonly kind: 'add'; readonly cards: readonly Card[] }
  | { readonly kind: 'remove'; readonly nodeKeys: readonly Uint8Array[] }
  | { readonly kind: 'replace'; readonly nodeKey: Uint8Array; readonly card: Card }
  | { readonly kind: 'policy'; readonly policy: Partial<FederationPolicy> }
  /** Changes nothing but the voting keys. */
  | { readonly kind: 'renew' }

export interface NextManifest {
  readonly bytes: Uint8Array
  /** Warnings to show to the proposing operator. */
  readonly notes: readonly string[]
}

export interface NextManifestDeps {
  readonly chain: ManifestChain
  /** Returns the newest presence of a node, including this one. Undefined if the node was not heard from recently. */
  readonly presenceOf: (nodeKey: Uint8Array) => Presence | undefined
}

/** A member of the next manifest, with its card if this change adds it. */
interface NextMember {
  readonly nodeKey: Uint8Array
  readonly multiaddrs: readonly string[]
  readonly card: Card | undefined
}

/**
 * Builds the manifest that results from a change.
 * @throws MembershipError if the change is invalid or unsafe
 */
export function buildNextManifest(deps: NextManifestDeps, change: MembershipChange): NextManifest {
  const { manifest: current } = newestManifestOf(deps.chain)
  const epoch = current.epoch + 1
  const listed = membersAfterChange(deps.chain, current, change)
  if (listed.length !== current.members.length) assertMembersCount(listed.length)
  const policy =
    change.kind === 'policy' ? policyAfterChanges(current, change.policy) : current.policy
  if (policy.isByInvitation) assertVoucherSupport(deps, listed, change)
  const notes: string[] = []
  const members = listed.map((member): Member => {
    const votingKey = announcedVotingKey(deps, member, epoch)
    if (votingKey === undefined) notes.push(missingVotingKeyNote(member, epoch))
    return { nodeKey: member.nodeKey, votingKey, multiaddrs: multiaddrsOfMember(deps, member) }
  })
  assertEnoughVoters(members, epoch)
  notes.push(...faultToleranceNotes(current.members.length, members.length))
  const bytes = encodeManifest({
    federationId: current.federationId,
    previous: current.id,
    epoch,
    members,
    policy,
  })
  return { bytes, notes }
}

function membersAfterChange(
  chain: ManifestChain,
  current: Manifest,
  change: MembershipChange,
): NextMember[] {
  const before = current.members.map(({ nodeKey, multiaddrs }): NextMember => {
    return { nodeKey, multiaddrs, card: undefined }
  })
  const has = (nodeKey: Uint8Array) => before.some((member) => equalBytes(member.nodeKey, nodeKey))
  const assertMember = (nodeKey: Uint8Array) => {
    if (!has(nodeKey)) throw new MembershipError(`${shortNodeKey(nodeKey)} is not a member.`)
  }
  switch (change.kind) {
    case 'policy':
    case 'renew':
      return before
    case 'add': {
      const added = change.cards.map((card) => memberFromCard(card, chain))
      const keys = added.map(({ nodeKey }) => bytesToHex(nodeKey))
      for (const { nodeKey } of added) {
        if (has(nodeKey)) throw new MembershipError(`${shortNodeKey(nodeKey)} is already a member.`)
      }
      if (new Set(keys).size < keys.length)
        throw new MembershipError('The same card was given twice.')
      return [...before, ...added]
    }
    case 'remove':
      for (const nodeKey of change.nodeKeys) assertMember(nodeKey)
      return before.filter(
        (member) => !change.nodeKeys.some((key) => equalBytes(key, member.nodeKey)),
      )
    case 'replace': {
      const { nodeKey, card } = change
      assertMember(nodeKey)
      if (!equalBytes(nodeKey, card.nodeKey) && has(card.nodeKey)) {
        throw new MembershipError(`${shortNodeKey(card.nodeKey)} is already a member.`)
      }
      return before.map((member) =>
        equalBytes(member.nodeKey, nodeKey) ? memberFromCard(card, chain) : member,
      )
    }
  }
}

function memberFromCard(card: Card, chain: ManifestChain): NextMember {
  const { nodeKey, multiaddrs, federationId } = card
  if (isFounderCard(card) || !equalBytes(federationId, chain[0].manifest.federationId)) {
    throw new MembershipError(`The card of ${shortNodeKey(nodeKey)} is for another federation.`)
  }
  return { nodeKey, multiaddrs, card }
}

/** Returns the voting key that the member has announced for exactly this epoch, unless a manifest already lists it. */
function announcedVotingKey(
  { chain, presenceOf }: NextManifestDeps,
  member: NextMember,
  epoch: number,
) {
  const statements = [presenceOf(member.nodeKey), member.card]
  const key = statements.find((statement) => statement?.epoch === epoch - 1)?.nextVotingKey
  if (key === undefined) return undefined
  const isListed = chain.some(({ manifest }) =>
    manifest.members.some(({ votingKey }) => votingKey !== undefined && equalBytes(votingKey, key)),
  )
  return isListed ? undefined : key
}

function missingVotingKeyNote({ nodeKey }: NextMember, epoch: number): string {
  return (
    `${shortNodeKey(nodeKey)} has not announced a new voting key for epoch ${epoch}. It will count as a member, ` +
    'but cannot vote. To avoid that, start it and propose again.'
  )
}

/**
 * Checks that members run a version that requires vouchers. If names are by invitation and one member does not, names
 * stay undecided. Existing members are checked only on a policy change, since they are otherwise known to comply.
 * @throws MembershipError
 */
function assertVoucherSupport(
  { presenceOf }: NextManifestDeps,
  listed: readonly NextMember[],
  change: MembershipChange,
): void {
  for (const { nodeKey, card } of listed) {
    if (card === undefined && change.kind !== 'policy') continue
    const version = (card ?? presenceOf(nodeKey))?.version
    if (version === undefined) {
      throw new MembershipError(
        `${shortNodeKey(nodeKey)} cannot be reached, so its version is not known. Start it, and propose again.`,
      )
    }
    if (!supportsVouchers(version))
      throw new MembershipError(outdatedVersionMessage(nodeKey, version))
  }
}

/** Whether this version of the program requires vouchers where names are by invitation. */
export function supportsVouchers(version: string): boolean {
  const [major = 0, minor = 0] = version.split('.').map(Number)
  return major > 0 || minor >= 2
}

export function outdatedVersionMessage(nodeKey: Uint8Array, version: string): string {
  return (
    `${shortNodeKey(nodeKey)} runs version ${version}, which does not support invitations. ` +
    'Update it to 0.2.0 or later first.'
  )
}

/** Returns a member's multiaddrs from its card or the current manifest, or else from its presence. */
function multiaddrsOfMember(
  { presenceOf }: NextManifestDeps,
  member: NextMember,
): readonly string[] {
  if (member.multiaddrs.length > 0) return member.multiaddrs
  return presenceOf(member.nodeKey)?.multiaddrs ?? []
}

/** Refuses a manifest with fewer voting members than its quorum: nothing could be decided after it. */
function assertEnoughVoters(members: readonly Member[], epoch: number): void {
  const without = members.filter(({ votingKey }) => votingKey === undefined)
  const quorum = quorumSizeOf(members.length)
  if (members.length - without.length >= quorum) return
  throw new MembershipError(
    `Only ${members.length - without.length} of ${members.length} members have announced a new voting key for ` +
      `epoch ${epoch}, and ${quorum} are needed. Missing: ` +
      `${without.map(({ nodeKey }) => shortNodeKey(nodeKey)).join(', ')}. Start them, and propose again.`,
  )
}

function faultToleranceNotes(before: number, after: number): string[] {
  const [had, has] = [faultsTolerated(before), faultsTolerated(after)]
  if (has >= had) return []
  return [
    `With ${countWithNoun(after, 'member')}, the federation tolerates ${has} dishonest ones instead of ${had}. First remove those that ` +
      'you know to be dishonest.',
  ]
}

function policyAfterChanges(
  { policy }: Manifest,
  changes: Partial<FederationPolicy>,
): FederationPolicy {
  const changed = { ...policy, ...changes }
  const fault = describePolicyProblem(changed)
  if (fault !== undefined) throw new MembershipError(`The policy is not valid: ${fault}`)
  if (JSON.stringify(changed) !== JSON.stringify(policy)) return changed
  throw new MembershipError('The policy already has these values.')
}

/** Returns the first eight hex digits of a node key, by which operators compare keys. */
export function shortNodeKey(nodeKey: Uint8Array): string {
  return bytesToHex(nodeKey).slice(0, 8)
}
