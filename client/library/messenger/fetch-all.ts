/** Fetches everything that waits at the home nodes, however long that takes. */

import { throwIfAborted } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import type { Messenger } from '../../messaging/messenger.js'
import { fetchedEnvelopesMax } from '../limits.js'

export interface FetchAllOptions {
  readonly signal: AbortSignal
  /** Called for each new message, with the number received so far. */
  readonly onProgress: (messages: number) => void
}

/**
 * Fetches until everything has arrived that was waiting at the start. It does not wait for later envelopes, which might
 * never stop coming.
 * @returns The number of envelopes that still wait at the home nodes, including new ones.
 * @throws ClientError if no home node answers and no more messages arrive; `aborted`
 */
export async function fetchAllWaiting(
  messenger: Pick<Messenger, 'fetch' | 'homes' | 'onEvent'>,
  { signal, onProgress }: FetchAllOptions,
): Promise<number> {
  let messages = 0
  const unsubscribe = messenger.onEvent((event) => {
    if (event.kind !== 'message') return
    messages += 1
    onProgress(messages)
  })
  /** The number of envelopes still to fetch. Undefined until the home nodes have reported how many they have. */
  let remaining: number | undefined
  try {
    for (;;) {
      const before = messages
      const fetched = await fetchOnceAndCountEnvelopes(messenger, () => messages > before)
      throwIfAborted(signal)
      if (fetched === undefined) continue
      const stillWaiting = messenger.homes.reduce((sum, { waiting = 0 }) => sum + waiting, 0)
      remaining =
        remaining === undefined ? Math.min(stillWaiting, fetchedEnvelopesMax) : remaining - fetched
      const isIdle = fetched === 0 && messages === before
      if (stillWaiting === 0 || remaining <= 0 || isIdle) return stillWaiting
    }
  } finally {
    unsubscribe()
  }
}

/**
 * Fetches once, and returns the number of envelopes. Returns undefined if the call timed out while messages are still
 * arriving.
 */
async function fetchOnceAndCountEnvelopes(
  messenger: Pick<Messenger, 'fetch'>,
  isMakingProgress: () => boolean,
): Promise<number | undefined> {
  try {
    return await messenger.fetch()
  } catch (error) {
    const isSlow = error instanceof ClientError && error.code === 'timeout' && isMakingProgress()
    if (isSlow) return undefined
    throw error
  }
}
