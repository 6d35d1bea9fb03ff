/** A virtual clock that jumps from event to event, so that a world never waits in real time. */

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
  /** Runs all events up to and including `atMs`, unless the clock is halted. */
  runUntil(atMs: number): void
  /** Stops the clock. No event runs after the current one. */
  halt(): void
}

/**
 * Creates a virtual clock.
 * @param eventsMax The clock throws after this many events, because a world that never ends is also a failure.
 */
export function createVirtualTime(eventsMax: number): VirtualTime {
  const scheduled = new EventHeap()
  let nowMs = 0
  let turn = 0
  let events = 0
  let halted = false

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
    runUntil(atMs) {
      for (;;) {
        const next = scheduled.first
        if (next === undefined || next.atMs > atMs) break
        scheduled.removeEarliest()
        if (next.run === undefined) continue
        if (halted) return
        nowMs = next.atMs
        events += 1
        if (events > eventsMax) throw new RangeError(`More than ${eventsMax} events`)
        next.run()
      }
      nowMs = Math.max(nowMs, atMs)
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
