/** Keeps one home node supplied with our key packages. */
import type { PublishKeyPackagesBody } from '../../../proto/requests/messages.js'
import type { Clock } from '../../core/ports.js'
import type { KeyPackageSupply } from './mail.js'
import { dayMs, keyPackagesMin, keyPackagesPerDayMax, keyPackagesTarget } from './timings.js'

/** Publishes key packages, and returns how many the node says it now has. */
export type PublishKeyPackages = (body: PublishKeyPackagesBody) => Promise<number>

export class PublishedKeyPackages {
  /** Whether the next publication replaces all packages that the node has. */
  mustReplace = false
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
   * Asks how many key packages the node has left, and publishes more if they are few. It asks by publishing the
   * last-resort package again, because a node reports the count in answer to every publication. A new device sends its
   * first batch along with that request.
   * @throws any error of `publish` or of the supply
   */
  async replenishIfLow(publish: PublishKeyPackages): Promise<void> {
    const lastResort = await this.#currentLastResort()
    const isNew = lastResort && this.#made === 0 && this.#supply.isNewAt?.(this.#node)
    const replace =
      this.mustReplace &&
      lastResort !== undefined &&
      this.#remainingDailyQuota() >= keyPackagesTarget
    const first = isNew || replace ? await this.#createWithinDailyQuota(keyPackagesTarget) : []
    // Without a last-resort package there is no way to ask for the count, so a full batch is published.
    const left =
      lastResort && (await publish({ ...this.#publishRequestBody(first, lastResort), replace }))
    if (replace) this.mustReplace = false
    if (lastResort) await this.#supply.notePublished?.(this.#node, lastResort)
    if (left !== undefined && left >= keyPackagesMin) return
    const packages = await this.#createWithinDailyQuota(keyPackagesTarget - (left ?? 0))
    if (packages.length > 0) await publish(this.#publishRequestBody(packages, undefined))
  }

  async #createWithinDailyQuota(wanted: number): Promise<readonly Uint8Array[]> {
    const count = Math.min(wanted, this.#remainingDailyQuota())
    if (count <= 0) return []
    this.#made += count
    return (await this.#supply.make(count)).packages
  }

  /** Returns the current last-resort package. The supply decides when to replace it, and is asked once a day. */
  async #currentLastResort(): Promise<Uint8Array | undefined> {
    const nowMs = this.#clock.elapsedMs()
    if (this.#lastResort && nowMs - this.#lastResort.askedAtMs < dayMs) {
      return this.#lastResort.bytes
    }
    const { lastResort } = await this.#supply.make(0, { withLastResort: true })
    this.#lastResort = lastResort && { bytes: lastResort, askedAtMs: nowMs }
    return lastResort
  }

  #remainingDailyQuota(): number {
    const nowMs = this.#clock.elapsedMs()
    if (nowMs - this.#madeSinceMs >= dayMs) {
      this.#made = 0
      this.#madeSinceMs = nowMs
    }
    return keyPackagesPerDayMax - this.#made
  }

  #publishRequestBody(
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
