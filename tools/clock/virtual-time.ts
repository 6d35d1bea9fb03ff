/** The queue of timers behind the simulations. Its time jumps from event to event, and never waits in real time. */

interface ScheduledEvent {
  readonly atMs: number
  /** A sequence number that keeps events of the same time in the order in which they were scheduled. */
  readonly turn: number
  /** The callback, or undefined once the event is cancelled. */
  run: (() => void) | undefined
}

export interface VirtualTime {
  readonly nowMs: number
  /** The number of events that have run. */
  readonly events: number
  /** The time of the next event, which may be a cancelled one. Undefined if there is none. */
  readonly nextAtMs: number | undefined
  /**
   * Schedules `run` after a delay.
   * @returns a function that cancels it
   */
  after(ms: number, run: () => void): () => void
  /**
   * Runs the next event if it is due by `atMs`, and returns whether there was one.
   * @param beforeAdvance Called first, if the time has to move for that event.
   */
  runNext(atMs: number, beforeAdvance?: () => void): boolean
  /** Moves the time forward to `atMs` without running events. Those that it passes will run late. */
  skipTo(atMs: number): void
  /** Runs all events up to and including `atMs`, unless the clock is halted. */
  runUntil(atMs: number): void
  /** Stops the clock: `runUntil` runs no event after the current one. */
  halt(): void
}

/**
 * Creates a virtual clock.
 * @param eventsMax The clock throws after this many events, because a world that never ends is also a failure.
 */
export function createVirtualTime(eventsMax: number, startMs = 0): VirtualTime {
  const scheduled = new EventHeap()
  let nowMs = startMs
  let turn = 0
  let events = 0
  let halted = false

  function nextDueBy(atMs: number): ScheduledEvent | undefined {
    for (let next = scheduled.first; next && next.atMs <= atMs; next = scheduled.first) {
      if (next.run !== undefined) return next
      scheduled.removeEarliest()
    }
    return undefined
  }

  function skipTo(atMs: number): void {
    nowMs = Math.max(nowMs, atMs)
  }

  function runNext(atMs: number, beforeAdvance?: () => void): boolean {
    const next = nextDueBy(atMs)
    if (next === undefined) return false
    scheduled.removeEarliest()
    if (next.atMs > nowMs) beforeAdvance?.()
    skipTo(next.atMs)
    events += 1
    if (events > eventsMax) throw new RangeError(`More than ${eventsMax} events`)
    next.run?.()
    return true
  }

  return {
    get nowMs() {
      return nowMs
    },
    get events() {
      return events
    },
    get nextAtMs() {
      return scheduled.first?.atMs
    },
    after(ms, run) {
      const event: ScheduledEvent = { atMs: nowMs + Math.max(0, ms), turn: turn++, run }
      scheduled.add(event)
      return () => {
        event.run = undefined
      }
    },
    runNext,
    skipTo,
    runUntil(atMs) {
      while (nextDueBy(atMs) !== undefined) {
        if (halted) return scheduled.removeEarliest()
        runNext(atMs)
      }
      skipTo(atMs)
    },
    halt() {
      halted = true
    },
  }
}

/** A binary min-heap of events, ordered by time. */
class EventHeap {
  readonly #events: ScheduledEvent[] = []

  get first(): ScheduledEvent | undefined {
    return this.#events[0]
  }

  add(event: ScheduledEvent): void {
    const events = this.#events
    let at = events.length
    events.push(event)
    while (at > 0) {
      const above = (at - 1) >> 1
      const parent = events[above]
      if (parent === undefined || !isEarlier(event, parent)) break
      events[at] = parent
      at = above
    }
    events[at] = event
  }

  removeEarliest(): void {
    const events = this.#events
    const last = events.pop()
    if (last === undefined || events.length === 0) return
    let at = 0
    for (;;) {
      const left = 2 * at + 1
      const right = events[left + 1]
      let child = events[left]
      let below = left
      if (child !== undefined && right !== undefined && isEarlier(right, child)) {
        child = right
        below = left + 1
      }
      if (child === undefined || !isEarlier(child, last)) break
      events[at] = child
      at = below
    }
    events[at] = last
  }
}

function isEarlier(a: ScheduledEvent, b: ScheduledEvent): boolean {
  return a.atMs < b.atMs || (a.atMs === b.atMs && a.turn < b.turn)
}
