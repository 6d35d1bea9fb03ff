/** Counts events, and reports the total of the last full second. */
export interface PerSecondCounter {
  count(amount: number, nowMs: number): void
  lastSecond(nowMs: number): number
}

export function createPerSecondCounter(): PerSecondCounter {
  let second = 0
  let amountNow = 0
  let amountBefore = 0

  function advanceToCurrentSecond(nowMs: number): void {
    const now = Math.floor(nowMs / 1_000)
    if (now === second) return
    amountBefore = now === second + 1 ? amountNow : 0
    amountNow = 0
    second = now
  }

  return {
    count(amount, nowMs) {
      advanceToCurrentSecond(nowMs)
      amountNow += amount
    },
    lastSecond(nowMs) {
      advanceToCurrentSecond(nowMs)
      return amountBefore
    },
  }
}
