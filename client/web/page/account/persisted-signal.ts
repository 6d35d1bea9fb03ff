/** Signals that survive a reload: each change is written at once to encrypted local storage. */
import { type Signal, signal } from '@preact/signals'
import type { EncryptedLocalStorage } from './encrypted-local-storage.js'

export interface ValueCodec<Value> {
  /** The value when nothing is stored. Setting the signal to it removes the entry. */
  readonly none: Value
  readonly parse: (note: string) => Value
  readonly format: (value: Value) => string
}

/**
 * Returns a signal that is loaded from and saved to the entry `name`. If storage is full, the value is kept in memory
 * only.
 */
export function createPersistedSignal<Value>(
  localEntries: EncryptedLocalStorage,
  name: string,
  { none, parse, format }: ValueCodec<Value>,
): Signal<Value> {
  const saved = localEntries.read(name)
  const value = signal(saved === undefined ? none : parse(saved))
  let persisted = value.peek()
  value.subscribe((current) => {
    if (current === persisted) return
    persisted = current
    if (current === none) localEntries.remove(name)
    else localEntries.tryWrite(name, format(current))
  })
  return value
}
