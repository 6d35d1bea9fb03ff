/** Signs extra votes for a liar, in addition to those of its driver. */
import { signBatch, type Vote, type VoteBatch } from '../../proto/decisions/votes.js'
import type { MemberNode, WorldContext } from './world-context.js'

/** The first batch number of a liar's extra votes. It is high, so that they look new. */
const firstBatchNumber = 1_000

/** Signs a vote as the given node. Returns undefined if the node has no voting key for that epoch. */
export function signVoteAs(
  world: WorldContext,
  node: MemberNode,
  vote: Vote,
): VoteBatch | undefined {
  const member = world.promises.census.memberOf(vote.epoch, node.id)
  const signer = node.keys.signer(vote.epoch)
  if (member === undefined || signer === undefined) return undefined
  const number = firstBatchNumber + world.time.events
  return signBatch([vote], member, number, signer).batch
}
