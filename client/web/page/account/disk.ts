import { signal } from '@preact/signals'
import { onRoom } from '../../../library/browser-storage.js'

/** Whether the last thing that was to be saved found no room. */
export const isDiskFull = signal(false)

onRoom((isFull) => {
  isDiskFull.value = isFull
})

/** Keeps what the page can do without, if there is room. */
export function keepNote(key: string, value: string): void {
  try {
    localStorage.setItem(key, value)
  } catch {
    // Full, or forbidden.
  }
}
