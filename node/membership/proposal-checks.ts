/** The checks that a node makes before it approves the next manifest. */
import { equalBytes } from '../../proto/basics/bytes.js'
import type { Manifest } from '../../proto/members/manifest.js'
import type { Presence } from '../../proto/members/presence.js'
import type { Federation } from './federation.js'
import { assertMembersCount, MembershipError } from './members-count.js'
import { outdatedVersionMessage, shortNodeKey, supportsVouchers } from './next-manifest.js'

export interface CheckDeps {
  readonly federation: Federation
  /** Returns this node's current presence. */
  readonly presence: () => Presence
  /** Returns the newest presence of another node. Undefined if that node was not heard from recently. */
  readonly presenceOf: (nodeKey: Uint8Array) => Presence | undefined
  /** Whether this node's overlay is open, so that other nodes can connect to it. */
  readonly hasOverlay: () => boolean
}

/**
 * Runs all checks that precede the approval of another member's proposal.
 * @returns A note for each voting key that could not be checked.
 * @throws MembershipError
 */
export function checkProposal(manifest: Manifest, deps: CheckDeps): string[] {
  assertProposalApplies(manifest, deps)
  assertMembersSupportVouchers(manifest, deps)
  return checkVotingKeys(manifest, deps)
}

/**
 * Checks that a proposal follows this federation's current manifest, has a valid number of members, and lists no wrong
 * voting key for this node.
 * @throws MembershipError
 */
function assertProposalApplies(
  manifest: Manifest,
  { federation, presence }: Pick<CheckDeps, 'federation' | 'presence'>,
): void {
  const { current, nodeKey } = federation
  if (!equalBytes(manifest.federationId, federation.id)) {
    throw new MembershipError('The proposal is for another federation.')
  }
  if (manifest.previous === undefined || !equalBytes(manifest.previous, current.id)) {
    throw new MembershipError(
      `The proposal was not made for the current members (epoch ${current.epoch}). Propose the change again.`,
    )
  }
  if (manifest.members.length !== current.members.length) {
    assertMembersCount(manifest.members.length)
  }
  const own = manifest.members.find((one) => equalBytes(one.nodeKey, nodeKey.publicKey))
  const announced = presence().nextVotingKey
  if (own?.votingKey === undefined) return
  if (announced !== undefined && equalBytes(own.votingKey, announced)) return
  throw new MembershipError(
    `The proposal lists a wrong voting key for this node in epoch ${manifest.epoch}. ` +
      'Propose the change again.',
  )
}

/**
 * Compares the voting keys that a proposal lists for other members with those that they announce. Otherwise the
 * proposer could list its own keys and vote in their place, and the file would not show it.
 * @returns A note for each key that could not be checked.
 * @throws MembershipError
 */
function checkVotingKeys(
  { members, epoch }: Manifest,
  { federation, presenceOf }: Pick<CheckDeps, 'federation' | 'presenceOf'>,
): string[] {
  return members.flatMap(({ nodeKey, votingKey }) => {
    if (votingKey === undefined || equalBytes(nodeKey, federation.nodeKey.publicKey)) return []
    const presence = presenceOf(nodeKey)
    const announced = presence?.epoch === epoch - 1 ? presence.nextVotingKey : undefined
    if (announced === undefined) return [uncheckedKeyNote(nodeKey, epoch)]
    if (equalBytes(votingKey, announced)) return []
    throw new MembershipError(
      `The proposal lists a wrong voting key for ${shortNodeKey(nodeKey)} in epoch ${epoch}. ` +
        'Somebody else could vote with it. Propose the change again.',
    )
  })
}

/**
 * Refuses a policy of names by invitation if a member's presence shows a version that does not support it.
 * @throws MembershipError
 */
function assertMembersSupportVouchers(
  { members, policy }: Manifest,
  { presenceOf }: Pick<CheckDeps, 'presenceOf'>,
): void {
  if (!policy.isByInvitation) return
  for (const { nodeKey } of members) {
    const version = presenceOf(nodeKey)?.version
    if (version === undefined || supportsVouchers(version)) continue
    throw new MembershipError(outdatedVersionMessage(nodeKey, version))
  }
}

function uncheckedKeyNote(nodeKey: Uint8Array, epoch: number): string {
  return (
    `This node has not heard from ${shortNodeKey(nodeKey)} in epoch ${epoch - 1}, so it could not check the voting key that ` +
    'the proposal lists for it. Compare it with the operator of that node.'
  )
}

/**
 * Refuses a manifest of several members that cannot reach each other, because they could never decide anything again.
 * @throws MembershipError
 */
export function assertMembersReachable(
  { members }: Manifest,
  { hasOverlay, federation }: Pick<CheckDeps, 'hasOverlay' | 'federation'>,
): void {
  if (members.length === 1) return
  if (!hasOverlay()) {
    throw new MembershipError(
      'This node is not connected to other nodes. Restart it with --listen, so that they can reach it.',
    )
  }
  const unreachable = members.filter(({ multiaddrs }) => multiaddrs.length === 0)
  if (unreachable.length < members.length) return
  throw new MembershipError(
    `No member has an address for other nodes. Restart ${shortNodeKey(federation.nodeKey.publicKey)} with --listen.`,
  )
}
