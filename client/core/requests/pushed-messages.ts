/** Distributes unsolicited messages, which come from nodes or from anyone who knows our address. */
import type { ResponseBody } from '../../../proto/requests/requests.js'
import type { Context } from '../context.js'
import { createListeners } from './listeners.js'

export type PushListeners = ReturnType<typeof createPushListeners>

/**
 * Creates the listener lists for one lane: `unasked` for pushes, and `foreign` for frames outside the request protocol.
 */
export function createPushListeners() {
  const unasked = createListeners<ResponseBody>()
  const foreign = createListeners<Uint8Array>()
  return { unasked, foreign, onUnasked: unasked.call, onForeign: foreign.call }
}

export function createPushSubscribers({
  unasked,
  foreign,
}: PushListeners): Pick<Context, 'onPushed' | 'onForeign'> {
  return {
    onPushed: (kind, listener) =>
      unasked.add((body) => {
        if (body.kind === kind) listener(body as Parameters<typeof listener>[0])
      }),
    onForeign: foreign.add,
  }
}
