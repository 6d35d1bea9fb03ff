/**
 * Gives transactions access to the registrations that were looked up in this run. A transaction must not wait for the
 * mixnet, so it reads only the lookup cache of `Mail`. If it needs another name, it is aborted, the name is looked up,
 * and the transaction runs again.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import type { Deadline } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import type { Clock } from '../../core/ports.js'
import type { Mail, RecipientInfo, RecipientLookupOptions } from '../mail/mail.js'
import { cachedDeviceKeysMax } from './limits.js'
import { lookupJustAskedMs, lookupResultMaxAgeMs, unlistedTrustMs } from './timings.js'

/** Thrown when a transaction needs a name that was not looked up recently. */
export class LookupNeeded extends Error {
  override readonly name = 'LookupNeeded'
  readonly isFresh: boolean

  /** @param options With `isFresh`, the lookup must bypass the cache. */
  constructor(
    readonly asked: string,
    { isFresh = false }: RecipientLookupOptions = {},
  ) {
    super(`The registration of '${asked}' is not known yet.`)
    this.isFresh = isFresh
  }
}

/**
 * Thrown when a transaction would reject a device because of an unconfirmed answer. The device may be newer than that
 * answer, so the transaction is tried again later.
 */
export class ConfirmationNeeded extends LookupNeeded {}

export interface NameCacheDeps {
  readonly mail: Pick<Mail, 'addressee' | 'remembered'>
  readonly clock: Clock
  /** Whether a registration that this device has seen has removed the device. */
  readonly wasUnlisted: (name: string, deviceKey: Uint8Array) => boolean
  /** Stores each lookup result. No transaction can read the result from the cache until this has finished. */
  readonly onAnswer: (addressee: RecipientInfo) => Promise<void>
  /** Called after `onAnswer`, when the cache serves the result. */
  readonly onStored?: (name: string) => Promise<void>
  /** Called when a lookup finds that a name is retired. */
  readonly onRetired?: (
    name: string,
    retirement: Pick<RecipientInfo, 'sequence' | 'issuedAtMs'>,
  ) => Promise<void>
}

export class NameCache {
  readonly #deps: NameCacheDeps
  /**
   * The results that `onAnswer` has stored. `Mail` also looks names up by itself. With such a result, a
   * transaction could admit a device that the stored contact does not list yet, and the next one would remove it again.
   */
  readonly #handledResults = new WeakSet<RecipientInfo>()
  /**
   * The time of each name's last lookup, if that one bypassed the cache. The recipient of a first message is looked up
   * that way too, and may add a device right afterwards. So the next message, whose lookup uses the cache, clears the
   * entry and ends the `unlistedTrustMs` period.
   */
  readonly #freshLookupAtMs = new Map<string, number>()
  /** When each device was first found missing from its name's registration. */
  readonly #missedAtMs = new Map<string, number>()

  constructor(deps: NameCacheDeps) {
    this.#deps = deps
  }

  /**
   * Returns the cached registration of a name, or undefined if the name is not registered.
   * @throws LookupNeeded
   */
  cachedRegistrationOf(name: string): RecipientInfo | undefined {
    const answer = this.#deps.mail.remembered(name)
    if (answer === undefined || answer.ageMs > lookupResultMaxAgeMs) throw new LookupNeeded(name)
    const { addressee } = answer
    if (addressee && !this.#handledResults.has(addressee)) throw new LookupNeeded(name)
    return addressee
  }

  /**
   * Whether the newest registration lists the device.
   * @throws LookupNeeded, also if only an unconfirmed answer says that it does not
   */
  isDeviceListed(name: string, deviceKey: Uint8Array): boolean {
    if (this.isDeviceKnown(name, deviceKey)) return true
    if (this.isUnconfirmed(name) && !this.#deps.wasUnlisted(name, deviceKey))
      throw new ConfirmationNeeded(name)
    return false
  }

  /** Whether the name's cached registration may be outdated, so that nothing may be removed for not being in it. */
  isUnconfirmed(name: string): boolean {
    return this.#deps.mail.remembered(name)?.isUnconfirmed === true
  }

  /**
   * Like `isDeviceListed`, but accepts an unconfirmed answer. It is for callers that check the device again later.
   * @throws LookupNeeded
   */
  isDeviceKnown(name: string, deviceKey: Uint8Array): boolean {
    const addressee = this.cachedRegistrationOf(name)
    if (addressee?.devices.some((device) => equalBytes(device, deviceKey))) return true
    const askedMs = this.#freshLookupAtMs.get(name) ?? Number.NEGATIVE_INFINITY
    const nowMs = this.#deps.clock.elapsedMs()
    const key = `${name}/${deviceKey}`
    const missedMs = this.#missedAtMs.get(key) ?? nowMs
    if (this.#missedAtMs.size >= cachedDeviceKeysMax) this.#missedAtMs.clear()
    this.#missedAtMs.set(key, missedMs)
    // A lookup from before we heard of the device says nothing about it, because it may have been added since.
    const mayBeNew =
      missedMs - askedMs > lookupJustAskedMs && !this.#deps.wasUnlisted(name, deviceKey)
    if (mayBeNew || nowMs - askedMs > unlistedTrustMs)
      throw new LookupNeeded(name, { isFresh: true })
    return false
  }

  /**
   * Whether the name has dropped the device. Unlike `isDeviceListed`, it distrusts an older result that still lists the
   * device.
   * @throws LookupNeeded
   */
  hasDroppedDevice(name: string, deviceKey: Uint8Array): boolean {
    if (!this.cachedRegistrationOf(name)?.devices.some((device) => equalBytes(device, deviceKey)))
      return true
    this.requireRecentLookup(name)
    return false
  }

  /** @throws LookupNeeded unless the name was looked up within `ageMsMax` */
  requireRecentLookup(name: string, ageMsMax = unlistedTrustMs): void {
    const answer = this.#deps.mail.remembered(name)
    if (answer === undefined || answer.ageMs > Math.max(ageMsMax, lookupJustAskedMs))
      throw new LookupNeeded(name, { isFresh: true })
    this.cachedRegistrationOf(name)
  }

  /** Whether the name was looked up a moment ago, so that another lookup would bring nothing newer. */
  wasJustAsked(name: string): boolean {
    const askedMs = this.#freshLookupAtMs.get(name) ?? Number.NEGATIVE_INFINITY
    return this.#deps.clock.elapsedMs() - askedMs < lookupJustAskedMs
  }

  /**
   * Looks a name up, and passes the result to `onAnswer`.
   * @throws ClientError `unknown-name`, and the errors of node requests
   */
  async lookUpAndNotify(
    name: string,
    deadline: Deadline,
    { isFresh = false }: RecipientLookupOptions = {},
  ): Promise<RecipientInfo> {
    const { mail, clock, onAnswer } = this.#deps
    const recordLookup = () => {
      if (isFresh) this.#freshLookupAtMs.set(name, clock.elapsedMs())
      else this.#freshLookupAtMs.delete(name)
    }
    try {
      const addressee = await mail.addressee(name, deadline, { isFresh })
      recordLookup()
      await onAnswer(addressee)
      this.#handledResults.add(addressee)
      await this.#deps.onStored?.(name)
      return addressee
    } catch (error) {
      if (!(error instanceof ClientError && error.code === 'unknown-name')) throw error
      recordLookup()
      const { holder } = error.details
      if (holder)
        await this.#deps.onRetired?.(name, {
          sequence: holder.sequence,
          issuedAtMs: holder.sinceMs,
        })
      throw error
    }
  }
}
