/**
 * The traffic modes, which set how much cover traffic a client sends. docs/who-can-see-what.md says what each mode
 * hides and costs.
 */
import type { TransportTraffic } from './transport.js'

/** All values of `TrafficMode`. */
export const trafficModes = ['balanced', 'save-data', 'maximum'] as const

/**
 * How much cover traffic a client sends.
 * - `balanced`: a steady stream of packets, which is fast while the program is in use and slow otherwise.
 * - `save-data`: no dummy packets.
 * - `maximum`: always Nym's full rate.
 */
export type TrafficMode = (typeof trafficModes)[number]

/** The rate of a Poisson stream in which every slot carries a real packet or a dummy. Slot times are means. */
export interface PoissonSendRate {
  readonly slotMs: number
  /** The slower slot time that applies once the user has been inactive for `afterMs`. */
  readonly idle?: { readonly afterMs: number; readonly slotMs: number }
  /** A fixed number of fast slots, so that a gateway learns the size of a file only roughly. */
  readonly burst?: { readonly slots: number; readonly slotMs: number }
}

const balanced: PoissonSendRate = {
  slotMs: 250,
  idle: { afterMs: 60_000, slotMs: 2_000 },
  burst: { slots: 100, slotMs: 25 },
}

/** The rate of Nym's own client, which sends a packet every 20 ms and an additional loop cover packet every 200 ms. */
const maximum: PoissonSendRate = { slotMs: 1 / (1 / 20 + 1 / 200) }

/** Returns whether a value, such as a stored setting, is a `TrafficMode`. */
export function isTrafficMode(value: unknown): value is TrafficMode {
  return trafficModes.some((mode) => mode === value)
}

export interface TrafficChoice {
  /**
   * The traffic mode. Unless `coverTraffic` is given, it defaults to `balanced` on the public network and to
   * `save-data` on a local one.
   */
  readonly trafficMode?: TrafficMode
  /** `true` means `maximum`, and `false` means `save-data`. `trafficMode` takes precedence. */
  readonly coverTraffic?: boolean
}

export function trafficModeOf(choice: TrafficChoice, fallback: TrafficMode): TrafficMode {
  if (choice.trafficMode !== undefined) return choice.trafficMode
  if (choice.coverTraffic === undefined) return fallback
  return choice.coverTraffic ? 'maximum' : 'save-data'
}

/**
 * The kind of a change in a TrafficControl.
 * - `pace`: the mode or the program's visibility has changed.
 * - `activity`: the user has done something.
 * - `bytes`: the traffic counters have grown.
 */
export type TrafficChange = 'pace' | 'activity' | 'bytes'

/**
 * Lets a program control the cover traffic of its transports, and read how much data they have used. It outlives the
 * transports.
 */
export class TrafficControl {
  #mode: TrafficMode
  #isHidden = false
  #bytes: TransportTraffic = { sentBytes: 0, receivedBytes: 0 }
  readonly #listeners = new Set<(change: TrafficChange) => void>()

  constructor(mode: TrafficMode) {
    this.#mode = mode
  }

  get mode(): TrafficMode {
    return this.#mode
  }

  /** The bytes exchanged with gateways and nym-api, without the headers of TCP and TLS. They are updated every few seconds. */
  get bytes(): TransportTraffic {
    return this.#bytes
  }

  /** The current rate of the stream. Undefined if packets leave at once, without dummies. */
  get pace(): PoissonSendRate | undefined {
    if (this.#mode === 'maximum') return maximum
    return this.#mode === 'balanced' && !this.#isHidden ? balanced : undefined
  }

  setMode(mode: TrafficMode): void {
    if (mode === this.#mode) return
    this.#mode = mode
    this.#notifyListeners('pace')
  }

  /** Reports whether the program is hidden from the user. The mode `balanced` sends no dummies while it is. */
  setHidden(isHidden: boolean): void {
    if (isHidden === this.#isHidden) return
    this.#isHidden = isHidden
    this.#notifyListeners('pace')
  }

  /** Reports that the user has done something. The mode `balanced` stays fast for a minute afterwards. */
  noteActivity(): void {
    this.#notifyListeners('activity')
  }

  /** Adds to the traffic counters. Only transports call this. */
  addBytes({ sentBytes, receivedBytes }: TransportTraffic): void {
    this.#bytes = {
      sentBytes: this.#bytes.sentBytes + sentBytes,
      receivedBytes: this.#bytes.receivedBytes + receivedBytes,
    }
    this.#notifyListeners('bytes')
  }

  /** Calls the listener for each change. Returns a function that unsubscribes. */
  subscribe(listener: (change: TrafficChange) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  #notifyListeners(change: TrafficChange): void {
    for (const listener of this.#listeners) listener(change)
  }
}
