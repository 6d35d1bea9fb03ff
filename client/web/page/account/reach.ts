/** Whether the account reaches its nodes, by what is known of each part of the way. */
import { type Signal, signal } from '@preact/signals'
import type { CarrierState, HomeState } from '../../../library/browser.js'

export interface Reach {
  /** offline: it tries again by itself. */
  readonly state: 'connecting' | 'online' | 'offline'
  /** What keeps it from them. */
  readonly reason?: string | undefined
  /** It waits before it tries again. */
  readonly isPausing?: boolean
}

export interface ReachParts {
  /** What the browser says of the device. */
  readonly isDeviceOffline: () => boolean
  /** Resolves when a node has answered. */
  readonly ping: () => Promise<unknown>
}

const pingEveryMs = 5_000

type Home = Pick<HomeState, 'state' | 'reason'>

export class ReachWatch {
  readonly reach: Signal<Reach> = signal({ state: 'connecting' })
  readonly #parts: ReachParts
  #isOpen = false
  /** While it is not open. */
  #trouble: Reach = { state: 'connecting' }
  #carrier: { readonly state: CarrierState; readonly reason: string | undefined } | undefined
  /** None as long as there is no name. */
  #homes: readonly Home[] = []
  /** Counts up, so that only the latest one asks. */
  #doubts = 0
  #isDoubtful = false

  constructor(parts: ReachParts) {
    this.#parts = parts
  }

  /** An attempt to connect begins. */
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

  /** A node has answered. */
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

  /** The device has lost its network, or has one again: the connections of before may be dead, and look alive. */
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
    // Some browsers call a device offline that is not: an answer counts for more.
    if (this.#isDoubtful) return { state: isDeviceOffline ? 'offline' : 'connecting' }
    const isAt = (wanted: Home['state']) => this.#homes.some(({ state }) => state === wanted)
    if (this.#homes.length === 0 || isAt('live')) return { state: 'online' }
    if (isAt('connecting')) return { state: 'connecting' }
    return { state: 'offline', reason: this.#homes.find(({ reason }) => reason)?.reason }
  }
}
