/** Passes the events about a federation recovery to the listeners of Rookeries that share one client. */
import { contextOf } from '../../core/client-context.js'
import type { Client } from '../../core/connect.js'
import { createListeners, type EventListenerSet } from '../listeners.js'

/**
 * Returns a set whose added listeners also receive these events. The shared client emits them only to the listener with
 * which the home was opened, and usually while it connects, so a new listener first gets those that still stand.
 */
export function withRecoveryEvents(
  listeners: EventListenerSet,
  client: Client | undefined,
): EventListenerSet {
  if (client === undefined) return listeners
  const { federation } = contextOf(client)
  const state = federation.recovery
  return {
    tell: listeners.tell,
    add(listener) {
      const { tell } = createListeners(listener)
      const remove = listeners.add(listener)
      state.listeners.add(tell)
      if (state.offers.size + state.conflicts.size > 0) {
        void import('../../core/federation-recovery/standing-events.js').then((module) => {
          if (state.listeners.has(tell)) module.standingEventsOf(federation).forEach(tell)
        })
      }
      return () => {
        state.listeners.delete(tell)
        remove()
      }
    },
  }
}
