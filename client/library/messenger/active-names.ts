/** Several names that speak in one place, by one client. */
import { normalName } from '../../core/names/lookup.js'
import { rookeryOf } from '../create-rookery.js'
import { createListeners } from '../listeners.js'
import type { Rookery } from '../rookery.js'
import type { ActiveNameParts } from './active-name.js'
import { ownNames } from './own-names.js'

export interface ActiveNames {
  /**
   * Gives all who ask for a name the same Rookery: two would encrypt with the same keys. Its `close` leaves place and client open.
   * @param name undefined: the only one that is here. Where there is none, or several, what is given speaks for the first name that
   *   it registers
   */
  activeName(name?: string): Promise<Rookery>
  /** Closes all that were given. Place and client stay open. */
  close(): Promise<void>
}

interface OpenActiveName {
  readonly rookery: Rookery
  /** That were here when it was opened. */
  readonly names: string
}

export function activeNamesIn(parts: Omit<ActiveNameParts, 'listeners' | 'others'>): ActiveNames {
  const { place, options } = parts
  const opened = new Set<OpenActiveName>()
  const isFree = (name: string) => [...opened].every(({ rookery }) => rookery.name !== name)

  function openActiveName(name: string | undefined, names: readonly string[]): OpenActiveName {
    const one: OpenActiveName = {
      names: names.join(),
      rookery: rookeryOf(
        {
          ...parts,
          options: { ...options, name },
          listeners: createListeners(options.onEvent),
          others: { isFree, onClosed: () => opened.delete(one) },
        },
        names,
      ),
    }
    opened.add(one)
    return one
  }

  return {
    async activeName(asked) {
      const names = await ownNames(place)
      const only = names.length === 1 ? names[0] : undefined
      const name = asked === undefined ? only : normalName(asked)
      // Nothing is waited for from here on: somebody else may ask for the same name.
      const known = [...opened].find(
        (one) => one.rookery.name === name && (name !== undefined || one.names === names.join()),
      )
      return (known ?? openActiveName(name, names)).rookery
    },
    async close() {
      await Promise.all([...opened].map(({ rookery }) => rookery.close()))
    },
  }
}
