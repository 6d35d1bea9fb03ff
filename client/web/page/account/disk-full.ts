import { signal } from '@preact/signals'
import { onStorageFullChange } from '../../../library/browser-storage.js'

/** Whether the most recent write failed because storage was full. */
export const isDiskFull = signal(false)

onStorageFullChange((isFull) => {
  isDiskFull.value = isFull
})

/** Writes a non-essential value to local storage, and ignores failure. */
export function trySaveLocally(key: string, value: string): void {
  try {
    localStorage.setItem(key, value)
  } catch {
    // Local storage is full or not permitted.
  }
}
