/** Distributes unsolicited messages, which come from nodes or from anyone who knows our address. */
import type { ResponseBody } from '../../../proto/requests/requests.js'
import type { Context } from '../context.js'

export type UnaskedMessages = ReturnType<typeof createUnaskedMessages>

/**
 * Creates the listener lists for one lane: `unasked` for pushes, and `foreign` for frames outside the request protocol.
 */
export function createUnaskedMessages() {
  const unasked = createListeners<ResponseBody>()
  const foreign = createListeners<Uint8Array>()
  return { unasked, foreign, onUnasked: unasked.call, onForeign: foreign.call }
}

export function subscriptionsTo({
  unasked,
  foreign,
}: UnaskedMessages): Pick<Context, 'onPushed' | 'onForeign'> {
  return {
    onPushed: (kind, listener) =>
      unasked.add((body) => {
        if (body.kind === kind) listener(body as Parameters<typeof listener>[0])
      }),
    onForeign: foreign.add,
  }
}

interface Listeners<Told> {
  readonly add: (listener: (told: Told) => void) => () => void
  readonly call: (told: Told) => void
}

function createListeners<Told>(): Listeners<Told> {
  // Each subscription has its own entry, so that the same function can be added twice.
  const listeners = new Set<{ readonly listener: (told: Told) => void }>()
  return {
    add(listener) {
      const entry = { listener }
      listeners.add(entry)
      return () => {
        listeners.delete(entry)
      }
    },
    call(told) {
      for (const { listener } of listeners) listener(told)
    },
  }
}
