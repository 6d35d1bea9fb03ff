/** Fetches all waiting messages from the home nodes, and shows the progress. */

import type { HomeCalls } from '../../rpc/home-calls.js'
import type { ResultOf } from '../../rpc/server/methods.js'
import type { CommandContext } from '../command-context.js'

/**
 * @returns The state of each home node after the fetch.
 * @throws `timeout` if no home node answers
 */
export async function fetchFromAllHomeNodes(
  { feedback }: CommandContext,
  { ask }: HomeCalls,
): Promise<ResultOf<'fetch'>['homes']> {
  feedback.doing('Getting new messages')
  const { left, homes } = await ask('fetch', {})
  feedback.done()
  if (left > 0)
    feedback.show(`${left} more arrived in the meantime. Run the command again to get them.`)
  return homes
}
