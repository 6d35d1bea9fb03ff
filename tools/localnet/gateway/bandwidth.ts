import type { Clock } from '../network/counters.js'
import { type BandwidthAllowance, type GatewayStore, noBandwidth } from './gateway-store.js'

/** The free bandwidth that each claim grants: 64 GiB. */
const claimedBytes = 64 * 1024 ** 3
const dayMs = 24 * 3600 * 1000

/** Deducts the bytes that clients send from the bandwidth that they have claimed. */
export class BandwidthMeter {
  /** Whether clients must pay. This gateway cannot verify paid credentials, so they then get no bandwidth. */
  isCharging = false
  readonly #store: GatewayStore
  readonly #clock: Clock
  readonly #validMs: number | undefined

  /** @param validMs How long claimed bandwidth is valid. If undefined, it lasts until midnight UTC. */
  constructor(store: GatewayStore, clock: Clock, validMs: number | undefined) {
    this.#store = store
    this.#clock = clock
    this.#validMs = validMs
  }

  /** Returns the number of bytes that the client may still send. */
  availableBytes(client: string): number {
    return this.#unexpiredBandwidth(client).bytes
  }

  /**
   * Grants free bandwidth.
   * @returns the client's new balance in bytes, or undefined if bandwidth must be paid for
   */
  grantFreeBandwidth(client: string): number | undefined {
    if (this.isCharging) return undefined
    const bytes = this.#unexpiredBandwidth(client).bytes + claimedBytes
    this.#store.setBandwidth(client, { bytes, endsAtMs: this.#claimEndsAtMs() })
    return bytes
  }

  /**
   * Deducts `bytes` if the client has enough bandwidth.
   * @returns whether it had enough, and the remaining bytes
   */
  deductIfEnough(
    client: string,
    bytes: number,
  ): { readonly isEnough: boolean; readonly left: number } {
    const { bytes: available, endsAtMs } = this.#unexpiredBandwidth(client)
    if (available < bytes) return { isEnough: false, left: available }
    const left = available - bytes
    this.#store.setBandwidth(client, { bytes: left, endsAtMs })
    return { isEnough: true, left }
  }

  /** Expires the bandwidth of all clients, as happens at midnight. */
  expireAllBandwidth(): void {
    for (const client of this.#store.clients()) this.#store.setBandwidth(client, noBandwidth)
  }

  #unexpiredBandwidth(client: string): BandwidthAllowance {
    const bandwidth = this.#store.registration(client)?.bandwidth ?? noBandwidth
    return this.#clock() < bandwidth.endsAtMs ? bandwidth : noBandwidth
  }

  #claimEndsAtMs(): number {
    const nowMs = this.#clock()
    if (this.#validMs !== undefined) return nowMs + this.#validMs
    return (Math.floor(nowMs / dayMs) + 1) * dayMs
  }
}
