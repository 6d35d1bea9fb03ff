/**
 * Fetches the presences of all nodes that one node knows. See docs/protocol/requests.md, "Getting to know the
 * federation".
 */
import { compareBytes } from '../../../proto/basics/bytes.js'
import type { Presence } from '../../../proto/members/presence.js'
import type { Deadline } from '../deadlines.js'
import { misbehaviour } from '../errors.js'
import { presencePagesMax } from '../limits.js'
import type { Federation } from './federation.js'

/**
 * Yields a node's list of presences page by page. Anyone can add many mirrors to that list, so a caller that runs out
 * of time can still use the pages so far.
 * @throws ClientError `misbehaviour` if the pages do not end, and the errors of `Federation.ask`
 */
export async function* fetchPresences(
  federation: Federation,
  address: string,
  deadline: Deadline,
): AsyncGenerator<readonly Presence[]> {
  let after: Uint8Array | undefined
  for (let page = 0; page < presencePagesMax; page++) {
    const { body } = await federation.ask(address, { kind: 'presence', after }, deadline)
    yield body.nodes
    if (!body.more) return
    const last = body.nodes.at(-1)?.nodeKey
    if (last === undefined || (after !== undefined && compareBytes(last, after) <= 0)) {
      throw misbehaviour(address, 'answer', 'it promises more nodes and gives none.')
    }
    after = last
  }
  throw misbehaviour(address, 'answer', 'its list of nodes has no end.')
}
