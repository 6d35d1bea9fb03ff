/** How much cover traffic a client sends. docs/who-can-see-what.md says what each mode hides and costs. */
import type { CarrierTraffic } from './carrier.js'

/** All values of `TrafficMode`. */
export const trafficModes = ['balanced', 'save-data', 'maximum'] as const

/**
 * - `balanced`: packets leave in a steady stream that is fast while the program is in use, and slow otherwise.
 * - `save-data`: no dummy packets.
 * - `maximum`: Nym's full rate, always.
 */
export type TrafficMode = (typeof trafficModes)[number]

/** The rate of a Poisson stream in which every slot carries a real packet or a dummy. Slot times are means. */
export interface Pace {
  readonly slotMs: number
  /** The slot time once the user has done nothing for `afterMs`. */
  readonly idle?: { readonly afterMs: number; readonly slotMs: number }
  /** A fixed number of fast slots, so that a gateway learns the size of a file only roughly. */
  readonly burst?: { readonly slots: number; readonly slotMs: number }
}

const balanced: Pace = {
  slotMs: 250,
  idle: { afterMs: 60_000, slotMs: 2_000 },
  burst: { slots: 100, slotMs: 25 },
}

/** Nym's client sends a packet every 20 ms, and a loop of cover traffic every 200 ms beside them. */
const maximum: Pace = { slotMs: 1 / (1 / 20 + 1 / 200) }

/** Returns whether a value, such as a stored setting, is a `TrafficMode`. */
export function isTrafficMode(value: unknown): value is TrafficMode {
  return trafficModes.some((mode) => mode === value)
}

export interface TrafficChoice {
  /** `balanced` on the public network and `save-data` on a local one, unless `coverTraffic` is given. */
  readonly trafficMode?: TrafficMode
  /** `true` means `maximum`, and `false` means `save-data`. `trafficMode` takes precedence. */
  readonly coverTraffic?: boolean
}

export function trafficModeOf(choice: TrafficChoice, fallback: TrafficMode): TrafficMode {
  if (choice.trafficMode !== undefined) return choice.trafficMode
  if (choice.coverTraffic === undefined) return fallback
  return choice.coverTraffic ? 'maximum' : 'save-data'
}

/** `pace`: the mode or the visibility has changed. `activity`: the user has done something. `bytes`: the counters have grown. */
export type TrafficChange = 'pace' | 'activity' | 'bytes'

/** Lets a program steer the stream of its carriers and read what they have used. It outlives them. */
export class TrafficControl {
  #mode: TrafficMode
  #isHidden = false
  #bytes: CarrierTraffic = { sentBytes: 0, receivedBytes: 0 }
  readonly #listeners = new Set<(change: TrafficChange) => void>()

  constructor(mode: TrafficMode) {
    this.#mode = mode
  }

  get mode(): TrafficMode {
    return this.#mode
  }

  /** The bytes exchanged with gateways and nym-api, without the headers of TCP and TLS. They are updated every few seconds. */
  get bytes(): CarrierTraffic {
    return this.#bytes
  }

  /** Undefined: packets leave at once, without dummies. */
  get pace(): Pace | undefined {
    if (this.#mode === 'maximum') return maximum
    return this.#mode === 'balanced' && !this.#isHidden ? balanced : undefined
  }

  setMode(mode: TrafficMode): void {
    if (mode === this.#mode) return
    this.#mode = mode
    this.#emit('pace')
  }

  /** Tells whether the user cannot see the program. `balanced` sends no dummies then. */
  setHidden(isHidden: boolean): void {
    if (isHidden === this.#isHidden) return
    this.#isHidden = isHidden
    this.#emit('pace')
  }

  /** Tells that the user has done something. `balanced` stays fast for a minute after it. */
  noteActivity(): void {
    this.#emit('activity')
  }

  /** A carrier calls this. */
  addBytes({ sentBytes, receivedBytes }: CarrierTraffic): void {
    this.#bytes = {
      sentBytes: this.#bytes.sentBytes + sentBytes,
      receivedBytes: this.#bytes.receivedBytes + receivedBytes,
    }
    this.#emit('bytes')
  }

  /** Returns a function that ends the subscription. */
  subscribe(listener: (change: TrafficChange) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  #emit(change: TrafficChange): void {
    for (const listener of this.#listeners) listener(change)
  }
}
