/** Derives the connection status from the state of the browser's network, the transport and the home nodes. */
import { type Signal, signal } from '@preact/signals'
import type { CarrierState, HomeState } from '../../../library/browser.js'

export interface Reach {
  /** While the state is `offline`, the account retries automatically. */
  readonly state: 'connecting' | 'online' | 'offline'
  /** The reason why the nodes are unreachable. */
  readonly reason?: string | undefined
  /** True while the account waits before its next attempt. */
  readonly isPausing?: boolean
}

export interface ReachParts {
  /** Returns whether the browser reports the device as offline. */
  readonly isDeviceOffline: () => boolean
  /** Resolves when a node has responded. */
  readonly ping: () => Promise<unknown>
}

const pingEveryMs = 5_000

type Home = Pick<HomeState, 'state' | 'reason'>

export class ReachWatch {
  readonly reach: Signal<Reach> = signal({ state: 'connecting' })
  readonly #parts: ReachParts
  #isOpen = false
  /** The status to report while no connection is open. */
  #trouble: Reach = { state: 'connecting' }
  #carrier: { readonly state: CarrierState; readonly reason: string | undefined } | undefined
  /** The states of the home nodes. Empty until there is a name. */
  #homes: readonly Home[] = []
  /** Incremented on each network change, so that only the latest ping loop keeps running. */
  #doubts = 0
  #isDoubtful = false

  constructor(parts: ReachParts) {
    this.#parts = parts
  }

  /** Records that a connection attempt has started. */
  begin(): void {
    this.#isOpen = false
    this.#homes = []
    this.#trouble = { ...this.#trouble, state: 'connecting', isPausing: false }
    this.#tell()
  }

  failed(reason: string): void {
    this.#isOpen = false
    this.#trouble = { state: 'offline', reason, isPausing: true }
    this.#tell()
  }

  /** Records that the connection is open, because a node has responded. */
  opened(): void {
    this.#isOpen = true
    this.#isDoubtful = false
    this.#trouble = { state: 'connecting' }
    this.#tell()
  }

  heedCarrier(state: CarrierState, reason: string | undefined): void {
    this.#carrier = { state, reason }
    this.#tell()
  }

  heedHomes(homes: readonly Home[]): void {
    this.#homes = homes
    this.#tell()
  }

  /**
   * Pings until a node responds, after the device has lost or regained its network. Existing connections may be dead
   * although they look alive.
   */
  async heedDevice(): Promise<void> {
    const doubt = ++this.#doubts
    this.#isDoubtful = true
    this.#tell()
    while (doubt === this.#doubts && this.#isDoubtful) {
      const isAnswered = await this.#parts.ping().then(
        () => true,
        () => false,
      )
      if (doubt !== this.#doubts) return
      if (isAnswered) this.#isDoubtful = false
      else await new Promise((resolve) => setTimeout(resolve, pingEveryMs))
    }
    this.#tell()
  }

  close(): void {
    this.#doubts += 1
  }

  #tell(): void {
    const reach = this.#known()
    const { state, reason, isPausing = false } = this.reach.value
    const isSame = reach.state === state && reach.reason === reason
    if (!isSame || (reach.isPausing ?? false) !== isPausing) this.reach.value = reach
  }

  #known(): Reach {
    const isDeviceOffline = this.#parts.isDeviceOffline()
    if (!this.#isOpen)
      return isDeviceOffline ? { ...this.#trouble, state: 'offline' } : this.#trouble
    if (this.#carrier !== undefined && this.#carrier.state !== 'connected') {
      return { state: 'offline', reason: this.#carrier.reason }
    }
    // Some browsers wrongly report the device as offline, so their report counts only until a ping succeeds.
    if (this.#isDoubtful) return { state: isDeviceOffline ? 'offline' : 'connecting' }
    const isAt = (wanted: Home['state']) => this.#homes.some(({ state }) => state === wanted)
    if (this.#homes.length === 0 || isAt('live')) return { state: 'online' }
    if (isAt('connecting')) return { state: 'connecting' }
    return { state: 'offline', reason: this.#homes.find(({ reason }) => reason)?.reason }
  }
}
