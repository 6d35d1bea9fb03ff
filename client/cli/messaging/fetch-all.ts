/** Fetches everything that waits, and says how far that is. */

import type { HomeCalls } from '../../rpc/home-calls.js'
import type { AnswerOf } from '../../rpc/server/methods.js'
import type { Running } from '../running.js'

/** @returns the home nodes, as they have answered @throws `timeout` when none does */
export async function fetchAll(
  { feedback }: Running,
  { ask }: HomeCalls,
): Promise<AnswerOf<'fetch'>['homes']> {
  feedback.doing('Getting new messages')
  const { left, homes } = await ask('fetch', {})
  feedback.done()
  if (left > 0)
    feedback.show(`${left} more arrived in the meantime. Run the command again to get them.`)
  return homes
}
