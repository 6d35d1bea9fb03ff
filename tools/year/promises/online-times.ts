/** Records when each device and node was online, and computes deadlines from that. This module does no I/O. */
import { minuteMs } from '../simulated-time.js'

/** The party that is online while time passes timer by timer. No program works during a leap of the clock. */
export const awake = 'awake'
/** The party that is also online for the first `countedLeapMs` of each leap, in which a program's delays run out. */
export const running = 'running'
export const countedLeapMs = 15 * minuteMs

interface Period {
  readonly fromMs: number
  untilMs: number
}

export class OnlineTimes {
  /** The periods of each party, oldest first. The last one lasts until Infinity while the party is online. */
  readonly #periods = new Map<string, Period[]>()

  constructor() {
    for (const party of [awake, running]) this.record(party, 0, { isOnline: true })
  }

  record(party: string, atMs: number, { isOnline }: { readonly isOnline: boolean }): void {
    if (isOnline === this.isOnline(party)) return
    const periods = this.#periods.get(party) ?? []
    this.#periods.set(party, periods)
    const last = periods.at(-1)
    if (isOnline) periods.push({ fromMs: atMs, untilMs: Infinity })
    else if (last !== undefined) last.untilMs = atMs
  }

  recordLeap(fromMs: number, ms: number): void {
    this.record(awake, fromMs, { isOnline: false })
    this.record(running, fromMs + Math.min(ms, countedLeapMs), { isOnline: false })
    for (const party of [awake, running]) this.record(party, fromMs + ms, { isOnline: true })
  }

  isOnline(party: string): boolean {
    return this.#periods.get(party)?.at(-1)?.untilMs === Infinity
  }

  /**
   * Returns the time at which the parties have been online together for `ms` in total, counted from `sinceMs`. A time
   * in the future assumes that all of them stay online. The result is Infinity if one of them has to come back first.
   */
  afterTogether(parties: readonly string[], sinceMs: number, ms: number): number {
    let remainingMs = ms
    for (let atMs = sinceMs; atMs < Infinity;) {
      const periods = parties.map((party) => this.#firstPeriodEndingAfter(party, atMs))
      const fromMs = Math.max(atMs, ...periods.map((one) => one?.fromMs ?? Infinity))
      const untilMs = Math.min(...periods.map((one) => one?.untilMs ?? Infinity))
      if (fromMs + remainingMs <= untilMs) return fromMs + remainingMs
      remainingMs -= Math.max(0, untilMs - fromMs)
      atMs = Math.max(fromMs, untilMs)
    }
    return Infinity
  }

  /** Returns the time at which the parties have been online for `ms` each, one after another. */
  afterTurns(parties: readonly string[], sinceMs: number, ms: number): number {
    return parties.reduce((atMs, party) => this.afterTogether([party, running], atMs, ms), sinceMs)
  }

  #firstPeriodEndingAfter(party: string, atMs: number): Period | undefined {
    const periods = this.#periods.get(party) ?? []
    let low = 0
    for (let high = periods.length; low < high;) {
      const middle = (low + high) >> 1
      if ((periods[middle]?.untilMs ?? Infinity) <= atMs) low = middle + 1
      else high = middle
    }
    return periods[low]
  }
}
