/** Passes the events of a Rookery to its listeners, and records those that belong in a problem report. */
import { recordProblem } from './report/problems.js'
import type { RookeryEvent } from './rookery.js'

type Listener = (event: RookeryEvent) => void

export interface EventListenerSet {
  readonly tell: Listener
  /** Adds a listener, and returns a function that removes it. */
  readonly add: (listener: Listener) => () => void
}

/** The kinds of events that are recorded for problem reports. */
const problemEventKinds: readonly RookeryEvent['kind'][] = [
  'warning',
  'next-node',
  'misbehaviour',
  'clock-skew',
  'not-taken',
]

export function createListeners(initialListener: Listener | undefined): EventListenerSet {
  const listeners = new Set<{ readonly listener: Listener }>()
  const add = (listener: Listener) => {
    const entry = { listener }
    listeners.add(entry)
    return () => {
      listeners.delete(entry)
    }
  }
  if (initialListener !== undefined) add(initialListener)
  return {
    add,
    tell(event) {
      if (problemEventKinds.includes(event.kind)) recordProblem(event.kind, event)
      for (const { listener } of [...listeners]) {
        try {
          listener(event)
        } catch (error) {
          // A listener's error is a bug in the calling program. Rethrow it outside this loop, where it surfaces without
          // disturbing the library.
          queueMicrotask(() => {
            throw error
          })
        }
      }
    },
  }
}
