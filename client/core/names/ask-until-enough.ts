/** Asks candidates until enough of them have given a usable response, with hedged requests for those that are slow. */
import type { Clock } from '../ports.js'

export interface AskUntilEnoughOptions<Candidate> {
  /** The candidates, in the order in which they are asked. */
  readonly candidates: readonly Candidate[]
  /** The number of usable responses that is enough. */
  readonly needed: number
  /**
   * Asks one candidate, and returns whether its response was usable. The signal fires when the response is no longer
   * needed.
   */
  readonly ask: (candidate: Candidate, signal: AbortSignal) => Promise<boolean>
  /** The time after which a further candidate is asked in addition to one that has not responded. */
  readonly hedgeDelayMs: number
  readonly clock: Clock
}

/**
 * Asks `needed` candidates at once, and one more for each that is slow or gives an unusable response. Resolves when
 * there are enough usable responses, or when all candidates have responded.
 * @throws The first error that `ask` throws.
 */
export function askUntilEnough<Candidate>(
  options: AskUntilEnoughOptions<Candidate>,
): Promise<void> {
  const { candidates, needed, ask, hedgeDelayMs, clock } = options
  const waiting = [...candidates]
  const stop = new AbortController()
  const timers = new Set<() => void>()
  let good = 0
  let inFlight = 0
  /** The number of requests in flight that have not yet been hedged with a further candidate. */
  let unhedged = 0
  return new Promise((resolve, reject) => {
    function stopAskingAndSettle(settle: () => void): void {
      for (const cancel of timers) cancel()
      stop.abort()
      settle()
    }

    function askMoreOrFinish(): void {
      if (stop.signal.aborted) return
      while (good + unhedged < needed) {
        const candidate = waiting.shift()
        if (candidate === undefined) break
        askCandidate(candidate)
      }
      if (good >= needed || inFlight === 0) stopAskingAndSettle(resolve)
    }

    function askCandidate(candidate: Candidate): void {
      inFlight += 1
      unhedged += 1
      const cancel = clock.startTimer(hedgeDelayMs, () => {
        timers.delete(cancel)
        unhedged -= 1
        askMoreOrFinish()
      })
      timers.add(cancel)
      ask(candidate, stop.signal).then(
        (isGood) => {
          cancel()
          inFlight -= 1
          if (timers.delete(cancel)) unhedged -= 1
          if (isGood) good += 1
          askMoreOrFinish()
        },
        (error: unknown) => {
          if (!stop.signal.aborted) stopAskingAndSettle(() => reject(error))
        },
      )
    }

    askMoreOrFinish()
  })
}
