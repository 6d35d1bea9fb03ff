/** Derives the connection status from the state of the browser's network, the transport and the home nodes. */

import { type Signal, signal } from '@preact/signals'
import { retryDelayMs } from '../../../../proto/basics/exponential-delay.js'
import type { HomeState, TransportState } from '../../../library/browser.js'
import { pingDelays } from '../limits.js'

export interface ConnectionStatus {
  /** While the state is `offline`, the account retries automatically. */
  readonly state: 'connecting' | 'online' | 'offline' | 'suspended'
  /** The reason why the nodes are unreachable. */
  readonly reason?: string | undefined
  /** True while the account waits before its next attempt. */
  readonly isPausing?: boolean
}

/**
 * Returns whether a connection failed because no gateway offers wss, which a page on https needs. The reason comes from
 * client/mixnet/gateway-choice.ts, and crosses a worker boundary as plain text.
 */
export function isMissingWssReason(reason: string | undefined): boolean {
  return /offers? wss/.test(reason ?? '')
}

export interface ReachDeps {
  /** Returns whether the browser reports the device as offline. */
  readonly isDeviceOffline: () => boolean
  /** Resolves when a node has responded. */
  readonly ping: () => Promise<unknown>
}

type HomeNodeState = Pick<HomeState, 'state' | 'reason' | 'suspension'>

export class ConnectionMonitor {
  readonly reach: Signal<ConnectionStatus> = signal({ state: 'connecting' })
  readonly #deps: ReachDeps
  #isOpen = false
  /** The status to report while no connection is open. */
  #statusWhileClosed: ConnectionStatus = { state: 'connecting' }
  #transport: { readonly state: TransportState; readonly reason: string | undefined } | undefined
  /** The states of the home nodes. Empty until there is a name. */
  #homes: readonly HomeNodeState[] = []
  /** Incremented on each network change, so that only the latest ping loop keeps running. */
  #networkChanges = 0
  #isUnconfirmed = false

  constructor(deps: ReachDeps) {
    this.#deps = deps
  }

  /** Records that a connection attempt has started. */
  recordAttemptStarted(): void {
    this.#isOpen = false
    this.#homes = []
    this.#statusWhileClosed = { ...this.#statusWhileClosed, state: 'connecting', isPausing: false }
    this.#publishStatusIfChanged()
  }

  recordConnectionFailed(reason: string): void {
    this.#isOpen = false
    this.#statusWhileClosed = { state: 'offline', reason, isPausing: true }
    this.#publishStatusIfChanged()
  }

  /** Records that the connection is open, because a node has responded. */
  recordConnectionOpened(): void {
    this.#isOpen = true
    this.#isUnconfirmed = false
    this.#statusWhileClosed = { state: 'connecting' }
    this.#publishStatusIfChanged()
  }

  handleTransportState(state: TransportState, reason: string | undefined): void {
    this.#transport = { state, reason }
    if (state === 'connected' && this.#isUnconfirmed) void this.handleNetworkChange()
    this.#publishStatusIfChanged()
  }

  handleHomeStates(homes: readonly HomeNodeState[]): void {
    const isLive = ({ state }: HomeNodeState): boolean => state === 'live'
    // A session that has just begun answers the same question as a ping.
    if (homes.some(isLive) && !this.#homes.some(isLive)) this.#isUnconfirmed = false
    this.#homes = homes
    this.#publishStatusIfChanged()
  }

  /**
   * Pings until a node responds, after the device has lost or regained its network. Existing connections may be dead
   * although they look alive.
   */
  async handleNetworkChange(): Promise<void> {
    const change = ++this.#networkChanges
    this.#isUnconfirmed = true
    this.#publishStatusIfChanged()
    for (let failures = 0; change === this.#networkChanges && this.#isUnconfirmed; failures++) {
      const isAnswered = await this.#deps.ping().then(
        () => true,
        () => false,
      )
      if (change !== this.#networkChanges) return
      if (isAnswered) this.#isUnconfirmed = false
      else await new Promise((resolve) => setTimeout(resolve, retryDelayMs(failures, pingDelays)))
    }
    this.#publishStatusIfChanged()
  }

  close(): void {
    this.#networkChanges += 1
  }

  #publishStatusIfChanged(): void {
    const reach = this.#currentStatus()
    const { state, reason, isPausing = false } = this.reach.value
    const isSame = reach.state === state && reach.reason === reason
    if (!isSame || (reach.isPausing ?? false) !== isPausing) this.reach.value = reach
  }

  #currentStatus(): ConnectionStatus {
    const isDeviceOffline = this.#deps.isDeviceOffline()
    if (!this.#isOpen)
      return isDeviceOffline
        ? { ...this.#statusWhileClosed, state: 'offline' }
        : this.#statusWhileClosed
    if (this.#transport !== undefined && this.#transport.state !== 'connected') {
      return { state: 'offline', reason: this.#transport.reason }
    }
    // Some browsers wrongly report the device as offline, so their report counts only until a ping succeeds.
    if (this.#isUnconfirmed) return { state: isDeviceOffline ? 'offline' : 'connecting' }
    const isAt = (wanted: HomeNodeState['state']) =>
      this.#homes.some(({ state }) => state === wanted)
    if (this.#homes.some(({ suspension }) => suspension)) return { state: 'suspended' }
    if (this.#homes.length === 0 || isAt('live')) return { state: 'online' }
    if (isAt('connecting')) return { state: 'connecting' }
    return { state: 'offline', reason: this.#homes.find(({ reason }) => reason)?.reason }
  }
}
