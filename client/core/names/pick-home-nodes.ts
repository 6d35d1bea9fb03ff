import { equalBytes } from '../../../proto/basics/bytes.js'
import { homeNodesMax } from '../../../proto/limits.js'
import type { Context } from '../context.js'
import { type Deadline, deadlineWithStopwatch } from '../deadlines.js'
import { discoverMemberAddresses } from '../nodes/discover-members.js'
import { askInTurn } from '../requests/ask-in-turn.js'
import { rethrowUnlessNextNodeHelps } from '../requests/failures.js'
import { shuffled } from '../shuffled.js'
import { NodeWaitStopwatch } from '../stopwatch.js'

/** Member discovery and the probing of members may each take the remaining time divided by this number. */
const deadlineDivisor = 4

/**
 * Picks home nodes at random among the members that respond. By default it fills the name's list to the maximum, so
 * that messages arrive while one home node is down.
 *
 * The choice is random because all users start from the same few addresses, and a node that hosted all of them would
 * see when each of them sends.
 * @param listed The home nodes that the name already has.
 * @returns Only the new home nodes, or none if no other member responds.
 * @throws ClientError `aborted`, `closed`
 */
export async function pickHomeNodes(
  { federation, random, clock }: Pick<Context, 'federation' | 'random' | 'clock'>,
  listed: readonly Uint8Array[],
  deadline: Deadline,
  wanted = homeNodesMax - listed.length,
): Promise<readonly Uint8Array[]> {
  if (wanted <= 0) return []
  await discoverMemberAddresses(
    federation,
    federation.deadlineShareForNode(deadline, deadlineDivisor),
  )
  const isNew = (nodeKey: Uint8Array) => !listed.some((one) => equalBytes(one, nodeKey))
  const members = federation.newest.members.map(({ nodeKey }) => nodeKey).filter(isNew)
  const candidates = shuffled(members, random)
  const stopwatch = new NodeWaitStopwatch(clock)
  const probeDeadline = deadlineWithStopwatch(
    federation.deadlineShareForNode(deadline, deadlineDivisor),
    stopwatch,
  )
  const responsive = new Set<Uint8Array>()
  const answers = askInTurn(candidates, {
    clock,
    stopwatch,
    width: wanted,
    doubtMs: () => federation.doubtMs,
    ask: (nodeKey) => federation.withMemberNode({ nodeKey }, probeDeadline, async () => undefined),
  })
  for await (const { asked, answer } of answers) {
    try {
      await answer
      responsive.add(asked)
    } catch (error) {
      rethrowUnlessNextNodeHelps(error)
    }
    if (responsive.size === wanted) break
  }
  return candidates.filter((one) => responsive.has(one))
}
