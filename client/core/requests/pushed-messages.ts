/** What nodes, and others who know our address, send without being asked. */
import type { ResponseBody } from '../../../proto/requests/requests.js'
import type { Context } from '../context.js'

export type UnaskedMessages = ReturnType<typeof createUnaskedMessages>

/** Passes what a lane receives unasked to those who subscribe. */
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
  // Each addition is another one, also of the same function.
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
