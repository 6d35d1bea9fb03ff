/** Builds the calls that commands make on a data directory, from a `Rookery` that is already open. */

import { createFeedback } from '../../client/cli/feedback.js'
import { createLocalCalls } from '../../client/cli/home-calls.js'
import type { Rookery } from '../../client/library/rookery.js'
import type { HomeCalls } from '../../client/rpc/home-calls.js'
import type { Home } from '../../client/store/home.js'

export const silentTalk = createFeedback({ stream: { write: () => undefined }, verbose: false })

/** @param rookery A `Rookery` with only the members that the test uses. */
export function callsOf(
  rookery: Partial<Rookery>,
  signal = new AbortController().signal,
): HomeCalls {
  const speaking = rookery as Rookery
  const home = { keys: { list: async () => [] } } as unknown as Home
  const options = { json: false, verbose: false, timeoutMs: 60_000 }
  return createLocalCalls(
    { options, signal, feedback: silentTalk },
    { home, rookery: speaking, connectMs: 0, activeName: async () => speaking },
  )
}
