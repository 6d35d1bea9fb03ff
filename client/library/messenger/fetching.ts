/** Fetches everything that waits for us, however much it is. */
import { ClientError } from '../../core/errors.js'
import { expectGoingOn } from '../../core/waiting.js'
import type { Messenger } from '../../messaging/messenger.js'

/** What home nodes say that they have is believed up to here: one could promise more for ever. */
const lettersMax = 100_000

export interface Fetching {
  readonly signal: AbortSignal
  /** @param messages that have come by now */
  readonly onProgress: (messages: number) => void
}

/**
 * Goes on until everything is here that was there when it began: what comes meanwhile may never end.
 * @returns how many letters wait at the home nodes still, or again
 * @throws ClientError when no home answers, and nothing comes any more; `aborted`
 */
export async function fetchWaiting(
  messenger: Pick<Messenger, 'fetch' | 'homes' | 'onEvent'>,
  { signal, onProgress }: Fetching,
): Promise<number> {
  let messages = 0
  const stop = messenger.onEvent((event) => {
    if (event.kind !== 'message') return
    messages += 1
    onProgress(messages)
  })
  /** Undefined before a home node has said how many there are. */
  let toCome: number | undefined
  try {
    for (;;) {
      const before = messages
      const taken = await fetchOnce(messenger, () => messages > before)
      expectGoingOn(signal)
      if (taken === undefined) continue
      const left = messenger.homes.reduce((sum, { waiting = 0 }) => sum + waiting, 0)
      toCome = toCome === undefined ? Math.min(left, lettersMax) : toCome - taken
      const isAtRest = taken === 0 && messages === before
      if (left === 0 || toCome <= 0 || isAtRest) return left
    }
  } finally {
    stop()
  }
}

/** @returns how many letters were taken; undefined: it takes longer than a call may, and goes on */
async function fetchOnce(
  messenger: Pick<Messenger, 'fetch'>,
  isComing: () => boolean,
): Promise<number | undefined> {
  try {
    return await messenger.fetch()
  } catch (error) {
    const isSlow = error instanceof ClientError && error.code === 'timeout' && isComing()
    if (isSlow) return undefined
    throw error
  }
}
