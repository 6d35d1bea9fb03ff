import { equalBytes } from '../../../proto/basics/bytes.js'
import { homeNodesMax } from '../../../proto/limits.js'
import type { Context } from '../context.js'
import { meetMembers } from '../nodes/discover-members.js'
import { askInTurn } from '../requests/ask-in-turn.js'
import { expectOtherHomeHelps } from '../requests/failures.js'
import { shuffled } from '../shuffled.js'
import { Stopwatch } from '../stopwatch.js'
import { type Deadline, timedBy } from '../waiting.js'

/** Getting to know the members, and asking some, may take such a part of the time. */
const part = 4

/**
 * Draws home nodes among the members that answer, as many as a name may have, so that messages come while one of them
 * is away. Drawn, since everybody begins with the same few addresses, and whoever is everybody's home sees when
 * everybody writes.
 * @param listed those that the name has already
 * @returns new ones only; none when no other member answers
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
