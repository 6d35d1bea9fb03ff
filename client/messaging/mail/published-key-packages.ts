/** Our key packages at one home node. */
import type { PublishKeyPackagesBody } from '../../../proto/requests/messages.js'
import type { Clock } from '../../core/ports.js'
import type { KeyPackageSupply } from './mail.js'
import { dayMs, keyPackagesFull, keyPackagesLeast, keyPackagesPerDayMax } from './timings.js'

/** @returns how many are left there, as the node says */
export type PublishKeyPackages = (body: PublishKeyPackagesBody) => Promise<number>

export class PublishedKeyPackages {
  readonly #node: Uint8Array
  readonly #supply: KeyPackageSupply
  readonly #clock: Clock
  #lastResort: { readonly bytes: Uint8Array; readonly askedAtMs: number } | undefined
  #made = 0
  #madeSinceMs = 0

  constructor(node: Uint8Array, supply: KeyPackageSupply, clock: Clock) {
    this.#node = node
    this.#supply = supply
    this.#clock = clock
  }

  /**
   * Asks how many are left, and fills up. The question is the last resort, published again: a node tells how
   * many are left whenever it is given some. A new device sends its first supply along with that question.
   * @throws what `publish` and the supply throw
   */
  async fill(publish: PublishKeyPackages): Promise<void> {
    const lastResort = await this.#lastResortNow()
    const isNew = lastResort && this.#made === 0 && this.#supply.isNewAt?.(this.#node)
    const first = isNew ? await this.#make(keyPackagesFull) : []
    // A supply without one is not asked about: nobody could tell whether it is used up.
    const left = lastResort && (await publish(this.#body(first, lastResort)))
    if (lastResort) await this.#supply.notePublished?.(this.#node, lastResort)
    if (left !== undefined && left >= keyPackagesLeast) return
    const packages = await this.#make(keyPackagesFull - (left ?? 0))
    if (packages.length > 0) await publish(this.#body(packages, undefined))
  }

  async #make(wanted: number): Promise<readonly Uint8Array[]> {
    const count = Math.min(wanted, this.#mayMake())
    if (count <= 0) return []
    this.#made += count
    return (await this.#supply.make(count)).packages
  }

  /** The supply knows when it is time for another, and is asked once a day. */
  async #lastResortNow(): Promise<Uint8Array | undefined> {
    const nowMs = this.#clock.elapsedMs()
    if (this.#lastResort && nowMs - this.#lastResort.askedAtMs < dayMs) {
      return this.#lastResort.bytes
    }
    const { lastResort } = await this.#supply.make(0, { withLastResort: true })
    this.#lastResort = lastResort && { bytes: lastResort, askedAtMs: nowMs }
    return lastResort
  }

  #mayMake(): number {
    const nowMs = this.#clock.elapsedMs()
    if (nowMs - this.#madeSinceMs >= dayMs) {
      this.#made = 0
      this.#madeSinceMs = nowMs
    }
    return keyPackagesPerDayMax - this.#made
  }

  #body(
    packages: readonly Uint8Array[],
    lastResort: Uint8Array | undefined,
  ): PublishKeyPackagesBody {
    const { lifetimeSeconds } = this.#supply
    return {
      kind: 'publish-key-packages',
      packages,
      lastResort,
      lifetimeSeconds,
      replace: false,
    }
  }
}
