/** Updates the names root in the background between requests, one of its 256 parts at a time. */
import type { NameStore } from './store.js'

/** The most parts hashed in one round, which is all of them. Parts that are up to date cost nothing. */
const partsPerRound = 256

export interface NamesRootUpdatesDeps {
  readonly store: Pick<NameStore, 'advanceNamesRoot'>
  readonly everyMs: number
  readonly onFault: (fault: unknown) => void
}

/** Starts the updates. Returns a function that stops them, which must be called before the store is closed. */
export function startNamesRootUpdates({
  store,
  everyMs,
  onFault,
}: NamesRootUpdatesDeps): () => void {
  let next: NodeJS.Immediate | undefined

  function advanceNamesRootInSteps(partsLeft: number): void {
    next = undefined
    try {
      if (store.advanceNamesRoot(1) || partsLeft <= 1) return
    } catch (fault) {
      stop()
      onFault(fault)
      return
    }
    // Yield, so that requests that have arrived meanwhile go first.
    next = setImmediate(advanceNamesRootInSteps, partsLeft - 1)
  }

  function stop(): void {
    clearInterval(rounds)
    clearImmediate(next)
  }

  const rounds = setInterval(() => {
    if (next === undefined) advanceNamesRootInSteps(partsPerRound)
  }, everyMs)
  rounds.unref()
  advanceNamesRootInSteps(partsPerRound)
  return stop
}
