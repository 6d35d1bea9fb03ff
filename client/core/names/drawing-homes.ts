import { equalBytes } from '../../../proto/basics/bytes.js'
import { homeNodesMax } from '../../../proto/limits.js'
import type { Context } from '../context.js'
import { meetMembers } from '../nodes/discover-members.js'
import { askInTurn } from '../requests/ask-in-turn.js'
import { expectOtherHomeHelps } from '../requests/failures.js'
import { shuffled } from '../shuffled.js'
import { Stopwatch } from '../stopwatch.js'
import { type Deadline, timedBy } from '../waiting.js'

/** Member discovery and the probing of members may each take the remaining time divided by this number. */
const part = 4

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
export async function drawHomes(
  { federation, random, clock }: Pick<Context, 'federation' | 'random' | 'clock'>,
  listed: readonly Uint8Array[],
  deadline: Deadline,
  wanted = homeNodesMax - listed.length,
): Promise<readonly Uint8Array[]> {
  if (wanted <= 0) return []
  await meetMembers(federation, federation.share(deadline, part))
  const isNew = (nodeKey: Uint8Array) => !listed.some((one) => equalBytes(one, nodeKey))
  const members = federation.newest.members.map(({ nodeKey }) => nodeKey).filter(isNew)
  const drawn = shuffled(members, random)
  const stopwatch = new Stopwatch(clock)
  const share = timedBy(federation.share(deadline, part), stopwatch)
  const answering = new Set<Uint8Array>()
  const answers = askInTurn(drawn, {
    clock,
    stopwatch,
    width: wanted,
    doubtMs: () => federation.doubtMs,
    ask: (nodeKey) => federation.withMember({ nodeKey }, share, async () => undefined),
  })
  for await (const { asked, answer } of answers) {
    try {
      await answer
      answering.add(asked)
    } catch (error) {
      expectOtherHomeHelps(error)
    }
    if (answering.size === wanted) break
  }
  return drawn.filter((one) => answering.has(one))
}
