/** Changes the records of the active name, renews them, and signs as that name. */
import { createNameSignature } from '../../../proto/records/name-signature.js'
import type { NameRecord } from '../../../proto/records/record-values.js'
import { contextOf } from '../../core/client-context.js'
import type { CallOptions, Client } from '../../core/connect.js'
import { deadlineIn, resultWithinTimeout, sleep } from '../../core/deadlines.js'
import { asInvalidInput, ClientError } from '../../core/errors.js'
import { createKeyedMutex } from '../../core/keyed-mutex.js'
import type {
  OwnRecords,
  PublishOptions,
  ResolvedName,
  SignedContent,
} from '../interface/records.js'
import type { ActiveName, ActiveNameDeps } from '../messenger/active-name.js'
import { recordProblem } from '../report/problems.js'
import { parseEnteredRecords } from './entered-records.js'
import { ownRecordsSettingOf } from './own-records-setting.js'
import { isSameRecord, loadOwnSet, type SourcedRecord } from './own-set.js'
import { lifetimeMsOf, publishRecords, type RecordChange, requireListedSigner } from './publish.js'
import { digestOf } from './verify.js'

/** How often a running client checks whether a renewal is due. The check needs no request. */
export const renewalCheckMs = 61_000
/** The pause after a failed renewal, and after one that has not reached all home nodes. */
const pauseMs = { failed: 300_000, incomplete: 3_600_000 } as const

export class Publisher implements OwnRecords {
  readonly #activeName: ActiveName
  readonly #deps: ActiveNameDeps
  readonly #runExclusive = createKeyedMutex()
  #renewing: Promise<void> | undefined

  constructor(activeName: ActiveName, deps: ActiveNameDeps) {
    this.#activeName = activeName
    this.#deps = deps
  }

  set: OwnRecords['set'] = (type, values, options) => {
    const added = parseEnteredRecords(type, values)
    return this.#change((records) => withRecords(withoutType(records, type), added), options)
  }

  add: OwnRecords['add'] = (type, values, options) => {
    const added = parseEnteredRecords(type, values)
    return this.#change((records) => withRecords(records, added), options)
  }

  remove: OwnRecords['remove'] = (type, options) => {
    let isFound = false
    return this.#change((records) => {
      isFound ||= records.some((one) => one.type === type)
      if (isFound) return withoutType(records, type)
      throw new ClientError('no-records', 'There is no record of this type.')
    }, options)
  }

  renew: OwnRecords['renew'] = (options) =>
    this.#change((records) => {
      if (records.length > 0) return records
      throw new ClientError('no-records', 'No present device of this name has published records.')
    }, options)

  async sign(content: SignedContent, namespace: string): Promise<string> {
    this.#activeName.assertOpen()
    const { place: storage, federationId } = this.#deps
    const name = this.#activeName.requireName()
    const digest = digestOf(content)
    const signer = await requireListedSigner(storage, name)
    return asInvalidInput(() =>
      createNameSignature({ federationId, name, namespace }, digest, signer),
    )
  }

  /** Renews the records until the Rookery is closed, unless it belongs to a short command. */
  keepRenewing(name: string): void {
    const { client } = this.#deps
    if (client && this.#activeName.isStaying)
      this.#renewing ??= this.#renewUntilClosed(client, name)
  }

  /** Resolves when the renewals have ended, after the Rookery's signal was aborted. */
  async close(): Promise<void> {
    await this.#renewing
  }

  /** Renews a set after a quarter of its lifetime, and after any change of the registration. Returns false if that has failed. */
  async renewIfDue(name: string, call: CallOptions = {}): Promise<boolean> {
    const { client } = this.#deps
    if (client === undefined) return false
    const { timeoutMs = this.#activeName.timeoutMs, signal } = call
    const renewed = this.#runExclusive(`renew ${name}`, () =>
      this.#checkAndRenew(client, name, call),
    )
    // The caller's limits also cover the wait for a renewal that is under way.
    const limits = { clock: contextOf(client).clock, signal }
    return (await resultWithinTimeout(renewed, timeoutMs, limits).catch(() => false)) ?? false
  }

  async #checkAndRenew(client: Client, name: string, call: CallOptions): Promise<boolean> {
    const { place: storage } = this.#deps
    let isUrgent = false
    try {
      const own = loadOwnSet(storage, name)
      const registration = (await storage.memory.loadCertificate(name))?.registration
      if (!own || !registration) return true
      if (registration.action === 'retire') {
        await storage.saveSettings({ [ownRecordsSettingOf(name)]: '' })
        return true
      }
      const ageMs = Math.abs(contextOf(client).clock.nowMs() - own.set.issuedAtMs)
      const usedShare = ageMs / lifetimeMsOf(own.set)
      const isChanged = own.set.sequence !== registration.sequence
      const isDue = own.records.length > 0 && (isChanged || usedShare >= 0.25)
      if (!isDue && (own.isEverywhere || ageMs < pauseMs.incomplete)) return true
      isUrgent = isDue && (isChanged || usedShare >= 0.75)
      await this.#publish(client, name, { apply: (records) => records, canWait: !isUrgent }, call)
      return true
    } catch (error) {
      if (this.#activeName.signal.aborted) return false
      recordProblem('records.renew', error)
      if (isUrgent && error instanceof ClientError)
        this.#warn(`The records of '${name}' were not renewed. ${error.message}`)
      return false
    }
  }

  async #renewUntilClosed(client: Client, name: string): Promise<void> {
    const { clock, closed } = contextOf(client)
    const signal = AbortSignal.any([closed, this.#activeName.signal])
    while (!signal.aborted) {
      const isCurrent = await this.renewIfDue(name)
      await sleep(isCurrent ? renewalCheckMs : pauseMs.failed, { clock, signal }).catch(() => {})
    }
  }

  async #change(
    apply: RecordChange['apply'],
    { lifetimeMs, ...call }: PublishOptions = {},
  ): Promise<ResolvedName> {
    const [client, name] = [this.#activeName.requireClient(), this.#activeName.requireName()]
    const published = await this.#publish(client, name, { apply, lifetimeMs }, call)
    this.keepRenewing(name)
    return published
  }

  #publish(
    client: Client,
    name: string,
    change: Omit<RecordChange, 'warn'>,
    call: CallOptions,
  ): Promise<ResolvedName> {
    const context = contextOf(client)
    const { timeoutMs, signal } = this.#activeName
    const stopped = AbortSignal.any([signal, call.signal ?? signal])
    const warn = (sentence: string): void => this.#warn(sentence)
    return this.#runExclusive(name, () => {
      const deadline = deadlineIn(context.clock, call.timeoutMs ?? timeoutMs, stopped)
      // On the main lane, nodes could link the name to another one that is logged in there.
      return context.apart(name, deadline, (apart) =>
        publishRecords(apart, this.#deps.place, name, { ...change, warn }, deadline),
      )
    })
  }

  #warn(sentence: string): void {
    this.#deps.listeners.tell({ kind: 'warning', code: 'records', sentence })
  }
}

function withoutType(records: readonly SourcedRecord[], type: string): SourcedRecord[] {
  return records.filter((one) => one.type !== type)
}

/** Appends records. Of equal ones the last is kept, so a record that is entered again counts as this device's. */
function withRecords(
  records: readonly SourcedRecord[],
  added: readonly NameRecord[],
): SourcedRecord[] {
  return [...records, ...added].filter(
    (one, i, all) => all.findLastIndex((other) => isSameRecord(one, other)) === i,
  )
}
