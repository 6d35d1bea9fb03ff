/** Manages several active names that share one storage and one client. Each has its own Rookery. */
import { normalizeName } from '../../core/names/lookup.js'
import { assembleRookeryObject } from '../create-rookery.js'
import { withRecoveryEvents } from '../federation-recovery/follow-recovery.js'
import { createListeners, type EventListenerSet } from '../listeners.js'
import type { Rookery } from '../rookery.js'
import type { ActiveNameDeps } from './active-name.js'
import { listNamesWithUsableKey } from './own-names.js'

export interface ActiveNames {
  /**
   * Returns the Rookery of a name. All callers get the same one, because two would encrypt with the same keys. Its
   * `close` leaves the storage and the client open.
   * @param name Defaults to the home's only name. If the home has none or several, the returned Rookery acts as the
   *   first name that it registers.
   */
  activeName(name?: string): Promise<Rookery>
  /** Closes all Rookeries that were returned. The storage and the client stay open. */
  close(): Promise<void>
}

interface OpenActiveName {
  readonly rookery: Rookery
  /** The home's names at the time when the Rookery was opened, joined by commas. */
  readonly names: string
}

export interface ActiveNamesDeps extends Omit<ActiveNameDeps, 'listeners' | 'others'> {
  /** The listeners for the events of the shared client. Undefined when offline. */
  readonly clientListeners?: EventListenerSet | undefined
}

/** The events of the shared client that concern every active name. */
const sharedEventKinds: readonly string[] = ['name-warning', 'freshness-changed']

/** Returns a set whose added listeners also receive those events. */
function withSharedEvents(own: EventListenerSet, shared?: EventListenerSet): EventListenerSet {
  return {
    tell: own.tell,
    add(listener) {
      const removeOwn = own.add(listener)
      const removeShared = shared?.add((event) => {
        if (sharedEventKinds.includes(event.kind)) listener(event)
      })
      return () => {
        removeOwn()
        removeShared?.()
      }
    },
  }
}

export function createActiveNames({ clientListeners, ...deps }: ActiveNamesDeps): ActiveNames {
  const { place: storage, options } = deps
  const opened = new Set<OpenActiveName>()
  const isFree = (name: string) => [...opened].every(({ rookery }) => rookery.name !== name)

  function openActiveName(name: string | undefined, names: readonly string[]): OpenActiveName {
    const entry: OpenActiveName = {
      names: names.join(),
      rookery: assembleRookeryObject(
        {
          ...deps,
          options: { ...options, name },
          listeners: withRecoveryEvents(
            withSharedEvents(createListeners(options.onEvent), clientListeners),
            deps.client,
          ),
          others: { isFree, onClosed: () => opened.delete(entry) },
        },
        names,
      ),
    }
    opened.add(entry)
    return entry
  }

  return {
    async activeName(requestedName) {
      const names = await listNamesWithUsableKey(storage)
      const only = names.length === 1 ? names[0] : undefined
      const name = requestedName === undefined ? only : normalizeName(requestedName)
      // There must be no `await` from here on, because a concurrent call may ask for the same name.
      const known = [...opened].find(
        (entry) =>
          entry.rookery.name === name && (name !== undefined || entry.names === names.join()),
      )
      return (known ?? openActiveName(name, names)).rookery
    },
    async close() {
      await Promise.all([...opened].map(({ rookery }) => rookery.close()))
    },
  }
}
