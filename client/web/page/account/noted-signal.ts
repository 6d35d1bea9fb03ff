/** Signals that survive a reload: each change is written at once to encrypted local storage. */
import { type Signal, signal } from '@preact/signals'
import type { SealedNotes } from './sealed-notes.js'

export interface NotedKind<Value> {
  /** The value when nothing is stored. Setting the signal to it removes the entry. */
  readonly none: Value
  readonly parse: (note: string) => Value
  readonly format: (value: Value) => string
}

/**
 * Returns a signal that is loaded from and saved to the entry `name`. If storage is full, the value is kept in memory
 * only.
 */
export function notedSignal<Value>(
  notes: SealedNotes,
  name: string,
  { none, parse, format }: NotedKind<Value>,
): Signal<Value> {
  const saved = notes.read(name)
  const value = signal(saved === undefined ? none : parse(saved))
  let noted = value.peek()
  value.subscribe((now) => {
    if (now === noted) return
    noted = now
    if (now === none) notes.remove(name)
    else notes.write(name, format(now))
  })
  return value
}
