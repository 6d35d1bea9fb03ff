/**
 * A clock that advances only when all other work is idle, so that days of waiting take no real time and no result
 * depends on timing.
 */
import type { Clock } from '../../../client/core/ports.js'
import { countPendingCrypto, untilCryptoIsDone } from '../../../tools/test-runner/pending-crypto.js'

interface Timer {
  readonly atMs: number
  readonly number: number
  readonly callback: () => void
}

export interface VirtualClock extends Clock {
  /** Waits until only timers are pending. */
  settle(): Promise<void>
  /**
   * Fires timers one by one until the condition holds.
   * @throws Error If `withinMs` pass first.
   */
  until(isSo: () => boolean | Promise<boolean>, what: string, withinMs?: number): Promise<void>
  /** Advances the clock by `durationMs`. */
  pass(durationMs: number): Promise<void>
  sleep(durationMs: number): Promise<void>
  /** Shifts the wall-clock time forward or back, as a user can. Elapsed time is not affected. */
  shift(byMs: number): void
}

export function virtualClock(startMs = 1_800_000_000_000): VirtualClock {
  let nowMs = startMs
  let shiftMs = 0
  let number = 0
  const timers = new Set<Timer>()

  function startTimer(delayMs: number, callback: () => void): () => void {
    const timer = { atMs: nowMs + Math.max(0, delayMs), number: number++, callback }
    timers.add(timer)
    return () => timers.delete(timer)
  }

  async function settle(): Promise<void> {
    for (let quiet = 0; quiet < 3; ) {
      await new Promise((resolve) => setImmediate(resolve))
      quiet = countPendingCrypto() === 0 ? quiet + 1 : 0
      if (quiet === 0) await untilCryptoIsDone()
    }
  }

  function nextTimer(): Timer | undefined {
    return [...timers].sort((a, b) => a.atMs - b.atMs || a.number - b.number)[0]
  }

  async function step(endMs: number): Promise<boolean> {
    await settle()
    const timer = nextTimer()
    if (timer === undefined || timer.atMs > endMs) return false
    nowMs = Math.max(nowMs, timer.atMs)
    timers.delete(timer)
    timer.callback()
    return true
  }

  return {
    nowMs: () => Math.floor(nowMs + shiftMs),
    elapsedMs: () => nowMs,
    startTimer,
    settle,
    sleep: (durationMs) => new Promise((resolve) => startTimer(durationMs, () => resolve())),
    shift(byMs) {
      shiftMs += byMs
    },
    async until(isSo, what, withinMs = 86_400_000) {
      const endMs = nowMs + withinMs
      for (;;) {
        await settle()
        if (await isSo()) return
        if (!(await step(endMs))) throw new Error(`It never came: ${what}.`)
      }
    },
    async pass(durationMs) {
      const endMs = nowMs + durationMs
      while (await step(endMs)) {}
      nowMs = endMs
      await settle()
    },
  }
}
