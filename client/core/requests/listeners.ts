/** Keeps the listeners of one event. */

export interface Listeners<Told> {
  readonly add: (listener: (value: Told) => void) => () => void
  readonly call: (value: Told) => void
}

export function createListeners<Told>(): Listeners<Told> {
  // Each subscription has its own entry, so that the same function can be added twice.
  const listeners = new Set<{ readonly listener: (value: Told) => void }>()
  return {
    add(listener) {
      const entry = { listener }
      listeners.add(entry)
      return () => {
        listeners.delete(entry)
      }
    },
    call(value) {
      for (const { listener } of listeners) listener(value)
    },
  }
}
