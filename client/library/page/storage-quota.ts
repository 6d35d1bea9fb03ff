/** Tracks whether the browser's storage quota is exhausted. */

const listeners = new Set<(isFull: boolean) => void>()
let isFull = false

/** Whether an error, or one of its causes, reports that the quota is exceeded. */
export function isQuotaExceeded(error: unknown): boolean {
  if (!(error instanceof Error)) return false
  return error.name === 'QuotaExceededError' || isQuotaExceeded(error.cause)
}

/** Adds a listener that is called whenever the storage becomes full, or has free space again. */
export function onStorageFullChange(listener: (isFull: boolean) => void): void {
  listeners.add(listener)
}

/**
 * Records the outcome of a write.
 * @param error The error of the write. Undefined if it succeeded.
 */
export function recordWriteOutcome(error?: unknown): void {
  const wasFull = isFull
  if (error === undefined) isFull = false
  else if (isQuotaExceeded(error)) isFull = true
  if (isFull !== wasFull) for (const listener of listeners) listener(isFull)
}
