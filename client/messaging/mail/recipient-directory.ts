/** Looks up the devices and home nodes of recipients in their certified registrations, and caches the results. */
import { keysAllowedToLogIn } from '../../../proto/names/registration.js'
import type { Context } from '../../core/context.js'
import type { Deadline } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import { lookup } from '../../core/names/lookup.js'
import type { FoundName } from '../../core/names/lookup-result.js'
import type { Clock } from '../../core/ports.js'
import { SharedWork } from '../../core/requests/shared-work.js'
import type { CachedLookup, Mail, RecipientInfo } from './mail.js'
import { isLaterRegistration, positionOf, recoveryEpochOf } from './registration-order.js'
import { cachedRecipientsMax, recipientCacheMaxAgeMs, suspendedCacheMaxAgeMs } from './timings.js'

interface StoredAnswer {
  readonly addressee?: RecipientInfo
  readonly atMs: number
  readonly isUnconfirmed?: boolean
}

/**
 * Caches the results of the name lookups in this run. It is the only such cache, so that no name is looked up twice.
 */
export class LookupCache {
  readonly #clock: Pick<Clock, 'elapsedMs'>
  readonly #answers = new Map<string, StoredAnswer>()

  constructor(clock: Pick<Clock, 'elapsedMs'>) {
    this.#clock = clock
  }

  /** Returns the cached result and its age, or undefined if the name was not looked up recently. */
  get(name: string): CachedLookup | undefined {
    const answer = this.#answers.get(name)
    if (answer === undefined) return undefined
    const { addressee, atMs, isUnconfirmed } = answer
    const ageMs = this.#clock.elapsedMs() - atMs
    return { addressee, ageMs, ...(isUnconfirmed && { isUnconfirmed }) }
  }

  /**
   * Caches a lookup result, and returns the newest known one. That stays the same object until there is a later
   * registration.
   */
  cacheAndGetNewest(recipient: RecipientInfo, { isUnconfirmed = false } = {}): RecipientInfo {
    const earlier = this.#answers.get(recipient.name)?.addressee
    // Concurrent lookups can finish out of order: client/core only refuses results older than what it had verified when
    // each began.
    const newest = earlier && !isLaterRegistration(recipient, earlier) ? earlier : recipient
    this.#set(recipient.name, { addressee: newest, atMs: this.#clock.elapsedMs(), isUnconfirmed })
    return newest
  }

  cacheAsUnregistered(name: string): void {
    this.#set(name, { atMs: this.#clock.elapsedMs() })
  }

  #set(name: string, answer: StoredAnswer): void {
    this.#answers.delete(name)
    this.#answers.set(name, answer)
    const [oldest] = this.#answers.keys()
    if (this.#answers.size > cachedRecipientsMax && oldest !== undefined)
      this.#answers.delete(oldest)
  }
}

export interface RecipientDirectory {
  /**
   * Returns the recipient from a result of the last few minutes (one, if it is suspended), or else looks the name up.
   * @param maxAgeMs Replaces those few minutes.
   * @throws ClientError `unknown-name`, `pending`, `outdated` for an unconfirmed absence, and the errors of `lookup`
   */
  find(name: string, deadline: Deadline, maxAgeMs?: number): Promise<RecipientInfo>
  /**
   * Looks the name up at a node, bypassing the cache.
   * @throws ClientError as `find` does
   */
  findNewest(name: string, deadline: Deadline): Promise<RecipientInfo>
  /**
   * Like `findNewest`, but needs no lookup for a name that this client has claimed a moment ago.
   * @throws ClientError as `find` does
   */
  findOwn(name: string, deadline: Deadline): Promise<RecipientInfo>
  readonly remembered: Mail['remembered']
}

export function createRecipientDirectory(context: Context): RecipientDirectory {
  const names = new LookupCache(context.clock)
  const lookups = new SharedWork<RecipientInfo>()

  async function lookUpNewestRegistration(
    name: string,
    deadline: Deadline,
  ): Promise<RecipientInfo> {
    const found = await context.about(name, deadline, (about) => lookup(about, name, deadline))
    if (found.status === 'pending') {
      throw new ClientError('pending', `'${name}' is being registered right now.`)
    }
    const { freshness } = found
    // Older federations can confirm nothing, and pins have rules of their own.
    const isUnconfirmed =
      freshness.state === 'unconfirmed' &&
      context.freshness.expectsCheckpoints &&
      !('pinned' in found)
    // Callers give up messages and group members for `unknown-name`, but try again after this error.
    if (found.status === 'absent' && isUnconfirmed) {
      throw new ClientError('outdated', { code: 'name-unconfirmed', name })
    }
    if (found.status !== 'held') {
      names.cacheAsUnregistered(name)
      const details = found.status === 'retired' ? { holder: found.holder } : {}
      throw new ClientError('unknown-name', { code: 'name-not-registered', name }, details)
    }
    return cacheRegistration(found, { isUnconfirmed })
  }

  function cacheRegistration(
    found: Pick<FoundName, 'certificate' | 'pinned'>,
    { isUnconfirmed = false } = {},
  ): RecipientInfo {
    const { registration } = found.certificate
    const recoveryEpoch = recoveryEpochOf(found, context.federation.chain)
    const { name, sequence, issuedAtMs, ownerKey, homeNodes } = registration
    const devices = keysAllowedToLogIn(registration)
    const recipient = {
      name,
      ...positionOf({ sequence, recoveryEpoch }),
      issuedAtMs,
      ownerKey,
      devices,
      homeNodes,
      registration,
    }
    return names.cacheAndGetNewest(recipient, { isUnconfirmed })
  }

  /** An unconfirmed answer expires as soon as lookups are confirmed again, because the user's notice ends then. */
  function remembered(name: string): CachedLookup | undefined {
    const known = names.get(name)
    const isExpired = known?.isUnconfirmed && context.freshness.current?.state === 'confirmed'
    return isExpired ? { ...known, ageMs: Number.POSITIVE_INFINITY } : known
  }

  return {
    async find(name, deadline, usualMaxAgeMs = recipientCacheMaxAgeMs) {
      const known = remembered(name)
      const maxAgeMs = context.suspensions.of(name) ? suspendedCacheMaxAgeMs : usualMaxAgeMs
      // A cached "not registered" is not reused, because the name may have been registered since.
      if (known?.addressee !== undefined && known.ageMs < maxAgeMs) return known.addressee
      return lookups.joinOrStart(name, deadline, (own) => lookUpNewestRegistration(name, own))
    },
    findNewest: lookUpNewestRegistration,
    async findOwn(name, deadline) {
      const claim = context.recentClaims.take(name)
      return claim
        ? cacheRegistration({ certificate: claim })
        : lookUpNewestRegistration(name, deadline)
    },
    remembered,
  }
}

/**
 * Returns the home nodes of a recipient.
 * @throws ClientError `no-mailbox` if there are none
 */
export function expectHomeNodes({ name, homeNodes }: RecipientInfo): readonly Uint8Array[] {
  if (homeNodes.length > 0) return homeNodes
  const message = `'${name}' has no home node and cannot receive messages.`
  throw new ClientError('no-mailbox', message)
}
