/**
 * Selects the first quorum of a slot: the q members that try to decide it among themselves. They are the coordinator
 * (the member that the owner asked) and the next members in an order derived from the slot. Members need not agree on
 * the selection, since a wrong guess costs only time.
 *
 * This is the "thrifty" mode of Moraru, Andersen and Kaminsky, There Is More Consensus in Egalitarian Parliaments, SOSP
 * 2013.
 */

import type { NodeId, Overlay } from '../ports.js'
import { proposerIndexOf } from '../rules/proposer.js'
import type { EvidencePool } from '../state/evidence-pool.js'
import type { OwnMembership } from '../state/own-membership.js'

export interface FirstQuorumDeps {
  readonly membership: OwnMembership
  readonly evidencePool: Pick<EvidencePool, 'exposed'>
  readonly overlay: Pick<Overlay, 'peers'>
}

/**
 * Returns the first quorum of a slot, beginning with its coordinator.
 * @returns Undefined if one of these members is unreachable, or the coordinator does not vote.
 */
export function selectFirstQuorumNodes(
  slot: Uint8Array,
  coordinator: NodeId,
  deps: FirstQuorumDeps,
): readonly NodeId[] | undefined {
  const { membership, overlay } = deps
  const { quorum } = membership.current
  const voters = votersInSlotOrder(slot, deps)
  if (!voters.includes(coordinator)) return undefined
  const chosen = [coordinator, ...voters.filter((node) => node !== coordinator)].slice(0, quorum)
  const peers = overlay.peers()
  const areReachable = chosen.every((node) => node === membership.nodeId || peers.includes(node))
  return areReachable && chosen.length === quorum ? chosen : undefined
}

/**
 * Returns the q - 1 reachable members that this member asks for their votes. Recently silent members are chosen last.
 * @returns Undefined if too few are reachable.
 */
export function selectVotersToAsk(
  slot: Uint8Array,
  isSilent: (node: NodeId) => boolean,
  deps: FirstQuorumDeps,
): readonly NodeId[] | undefined {
  const peers = new Set(deps.overlay.peers())
  const others = votersInSlotOrder(slot, deps).filter((node) => peers.has(node))
  const inOrder = [...others.filter((node) => !isSilent(node)), ...others.filter(isSilent)]
  const count = deps.membership.current.quorum - 1
  return inOrder.length < count ? undefined : inOrder.slice(0, count)
}

/** Returns all members that have a voting key and no evidence against them, in the slot's order. */
function votersInSlotOrder(
  slot: Uint8Array,
  { membership, evidencePool }: FirstQuorumDeps,
): readonly NodeId[] {
  const { epoch, members } = membership.current
  const { exposed } = evidencePool
  const first = proposerIndexOf(slot, 0, members.length)
  return members.flatMap((_, i) => {
    const index = (first + i) % members.length
    const node = membership.nodeIdOfMember(index, epoch)
    const mayVote = members[index]?.votingKey !== undefined && !exposed.includes(index)
    return node !== undefined && mayVote ? [node] : []
  })
}
