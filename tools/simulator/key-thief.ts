/** Steals every voting key that a node keeps for longer than docs/protocol/epochs.md, "Epoch close", allows. */
import type { MemberNode, WorldContext } from './world-context.js'

/** The time within which a node must have erased the key after a CLOSE or a restart. */
const graceMs = 1

/**
 * Schedules a theft attempt. Call it whenever a CLOSE has become durable on a node, and whenever a node has started.
 */
export function scheduleKeyTheft(world: WorldContext, node: MemberNode): void {
  world.time.after(graceMs, () => stealUnerasedVotingKeys(world, node))
}

/** Steals the keys that a running, honest node still holds although its CLOSE of their epoch is durable. */
function stealUnerasedVotingKeys({ promises, trace }: WorldContext, node: MemberNode): void {
  if (node.driver === undefined || node.liar) return
  for (const epoch of node.keys.held()) {
    const member = promises.census.memberOf(epoch, node.id)
    const closings = node.disk.durable.closings.get(epoch) ?? []
    const hasClosed = closings.some(({ closing }) => closing.member === member)
    if (member === undefined || !hasClosed) continue
    trace(() => `the voting key of node ${node.index} for epoch ${epoch} is stolen`)
    promises.census.markKeyStolen(epoch, member)
  }
}
