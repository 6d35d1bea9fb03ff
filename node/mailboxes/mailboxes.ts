/** The storage that a home node provides for the devices of its names: waiting messages, key packages and records. */

import { createHash, timingSafeEqual } from 'node:crypto'
import type Database from 'better-sqlite3'
import { RefusedError } from '../../proto/errors.js'
import type { Registration } from '../../proto/names/registration.js'
import type { RecordSet } from '../../proto/records/record-set.js'
import type { ContactToken } from '../../proto/requests/contact-tokens.js'
import type {
  CommitOrder,
  DeliveryState,
  DeviceKeyPackage,
  SendOutcome,
  SlotCommit,
} from '../../proto/requests/messages.js'
import type { RelayedMessage } from '../../proto/requests/relay.js'
import { withStoreFault } from '../store/fault.js'
import { CommitSlots } from './commit-slots.js'
import { ContactTokenStore } from './contact-tokens.js'
import type { MailboxDatabase } from './database.js'
import { DeviceQueues, type FetchResult } from './device-queues.js'
import { isOpenToNewNames, type SeniorityOf } from './fair-share.js'
import { FinishedMessages } from './finished-messages.js'
import { KeptWelcomes } from './kept-welcomes.js'
import { includesDevice, KeyPackages, type PublishedPackages } from './key-packages.js'
import { type ForwardProgress, MovedMailboxes, type OfferToRelay } from './moved-mailboxes.js'
import { RecordSets } from './record-sets.js'
import type { MailboxSettings } from './settings.js'
import { acknowledgeBatchMax, sweepExpiredMax } from './settings.js'
import {
  MessageStorage,
  type SentMessage,
  type StoreOptions,
  type StoreResult,
} from './store-message.js'
import { createSweeper, type Sweeper } from './sweeper.js'
import { type MailboxTotalsStore, openMailboxTotalsStore } from './totals.js'

export interface MailboxCounts {
  /** The number of names that have messages waiting. */
  readonly names: number
  /** The number of waiting messages, each counted once however many devices wait for it, and their size in bytes. */
  readonly waiting: number
  readonly bytes: number
  /** The number of finished messages, of which only a trace is left. */
  readonly atRest: number
  readonly keyPackageBytes: number
  /** The percentage of the node's quota that messages, key packages and records use. */
  readonly percentFull: number
}

export interface MailboxesDeps {
  readonly database: MailboxDatabase
  readonly settings: MailboxSettings
  /** By default, all names are established. */
  readonly seniorityOf?: SeniorityOf | undefined
  /**
   * Returns the login keys of a name's newest registration: an empty list for a retired name, and undefined for an
   * unknown one.
   */
  readonly devicesOf: (name: string) => readonly Uint8Array[] | undefined
}

interface StateRow {
  readonly receiptHash: Uint8Array
  readonly state: 'stored' | 'fetched' | 'expired'
}

/**
 * The mailboxes of all names. Every method may throw or reject with a StoreFault, after which they must not be used.
 */
export class Mailboxes {
  readonly #database: MailboxDatabase
  readonly #settings: MailboxSettings
  readonly #devicesOf: MailboxesDeps['devicesOf']
  readonly #totals: MailboxTotalsStore
  readonly #commitSlots: CommitSlots
  readonly #finished: FinishedMessages
  readonly #queues: DeviceQueues
  readonly #packages: KeyPackages
  readonly #contactTokens: ContactTokenStore
  readonly #records: RecordSets
  readonly #storage: MessageStorage
  readonly #welcomes: KeptWelcomes
  readonly #moved: MovedMailboxes
  readonly #sweeper: Sweeper
  readonly #state: Database.Statement<[string, Uint8Array], StateRow>

  constructor({ database, settings, devicesOf, seniorityOf = () => 'established' }: MailboxesDeps) {
    const { sql } = database
    const { keyPackagesPerDevice, bytesMax } = settings
    const totals = openMailboxTotalsStore(sql)
    const bytesTaken = () => this.#bytesTaken
    const places = new CommitSlots({ database, bytesTaken, limits: settings })
    const welcomes = new KeptWelcomes(sql, settings)
    const finished = new FinishedMessages({ database, totals, places, welcomes, limits: settings })
    const queues = new DeviceQueues(sql, finished)
    // Key packages are not limited to a small share, so a few early names could fill the rest with them.
    const roomFor = (name: string, bytes: number): boolean =>
      isOpenToNewNames(bytesTaken() + bytes, bytesMax) ||
      (bytesTaken() + bytes <= bytesMax && seniorityOf(name) === 'established')
    const packages = new KeyPackages(sql, { keyPackagesPerDevice, hasSpaceFor: roomFor })
    this.#database = database
    this.#settings = settings
    this.#devicesOf = devicesOf
    this.#totals = totals
    this.#commitSlots = places
    this.#finished = finished
    this.#queues = queues
    this.#packages = packages
    this.#contactTokens = new ContactTokenStore(sql)
    this.#records = new RecordSets(sql, roomFor)
    this.#storage = new MessageStorage({
      sql,
      totals,
      finished,
      places,
      welcomes,
      settings,
      bytesTaken,
      seniorityOf,
    })
    this.#moved = new MovedMailboxes(sql, finished, welcomes)
    this.#welcomes = welcomes
    this.#sweeper = createSweeper({
      database,
      finished,
      places,
      queues,
      packages,
      devicesOf,
      dropUnlistedDevices: (name, devices) => this.#dropUnlistedDevices(name, devices),
    })
    this.#state = sql.prepare(
      `SELECT receipt_hash AS receiptHash, state FROM messages
       WHERE recipient = ? AND message_id = ?`,
    )
  }

  /**
   * Puts a message into the queue of each device. A repeated message is stored only once.
   * @throws RefusedError `malformed`, `superseded`, `stale`, `mailbox-full`, `busy`. Nothing has changed in that case.
   */
  async store(message: SentMessage, options: StoreOptions): Promise<StoreResult> {
    const outcome = readOrFault(() => this.#storage.outcomeIfAlreadyStored(message, options.order))
    if (outcome !== undefined && !message.isLasting) return { outcome, arrivals: [] }
    this.#database.assertQueueHasSpace()
    const { length } = message.envelope
    return this.#database.write(() => {
      const stored = this.#storage.store(message, options)
      this.#commitSlots.evictToFit()
      return stored
    }, length)
  }

  /**
   * Looks up a commit's slot without storing anything.
   * @returns `stored` if this commit was stored before, `conflict` with the winner if another one has the slot, or
   *   undefined if the slot is free.
   * @throws RefusedError `malformed`, `superseded`
   */
  placed(message: RelayedMessage, order: CommitOrder): SendOutcome | undefined {
    return readOrFault(() => this.#storage.lookUpCommitSlotOutcome(message, order))
  }

  /**
   * Returns the envelope of the commit in a slot, or undefined if the slot is free.
   * @throws RefusedError `superseded`
   */
  readCommit(recipient: string, order: CommitOrder, leadMs = 0): SlotCommit | undefined {
    return readOrFault(() => this.#storage.readCommit(recipient, order, leadMs))
  }

  /**
   * Returns a device's waiting messages in queue order, starting behind position `after`. They total at most
   * `bytesMax`, except that the first message is always returned.
   * @param leadMs How far calendar time is ahead of the steady time in which messages are stored (steady-clock.ts).
   */
  fetch(
    name: string,
    device: Uint8Array,
    after: number,
    bytesMax: number,
    leadMs = 0,
  ): FetchResult {
    return readOrFault(() =>
      this.#queues.readWaitingMessages(name, device, after, bytesMax, leadMs),
    )
  }

  /**
   * Removes acknowledged messages from a device's queue.
   * @returns The number of messages that still wait for this device.
   * @throws RefusedError `busy`
   */
  async acknowledge(
    name: string,
    device: Uint8Array,
    messageIds: readonly Uint8Array[],
  ): Promise<number> {
    this.#database.assertQueueHasSpace()
    let left = Promise.resolve(0)
    // The batches are written in order, so all are durable once the last one is.
    for (let from = 0; from === 0 || from < messageIds.length; from += acknowledgeBatchMax) {
      const part = messageIds.slice(from, from + acknowledgeBatchMax)
      const written = this.#database.write(() =>
        this.#queues.acknowledgeAndCountRemaining(name, device, part),
      )
      left = Promise.all([left, written]).then(([, waiting]) => waiting)
    }
    return left
  }

  /** Returns whether a message matches none of its recipient's contact tokens. False if the recipient has none here. */
  isByStranger(message: RelayedMessage): boolean {
    return readOrFault(() => this.#contactTokens.isByStranger(message))
  }

  /** Returns the valid contact tokens of a name, latest first. */
  contactTokensOf(name: string): readonly ContactToken[] {
    return readOrFault(() => this.#contactTokens.validTokensOf(name))
  }

  /** Returns whether messages from contacts fill the part of a name's mailbox that strangers cannot use. */
  isFullOfContacts(name: string): boolean {
    const { messagesPerName, bytesPerName, strangersPart } = this.#settings
    const all = readOrFault(() => this.#totals.of(name))
    const messages = all.messages - all.strangerMessages
    const bytes = all.bytes - all.strangerBytes
    const part = 1 - strangersPart
    return messages >= messagesPerName * part || bytes >= bytesPerName * part
  }

  /**
   * Stores the contact tokens that a device uploads.
   * @returns The tokens that are valid afterwards.
   * @throws RefusedError `busy`
   */
  async storeContactTokens(
    name: string,
    device: Uint8Array,
    uploaded: readonly ContactToken[],
  ): Promise<readonly ContactToken[]> {
    this.#database.assertQueueHasSpace()
    return this.#database.write(() =>
      this.#contactTokens.mergeUploadedTokens(name, device, uploaded),
    )
  }

  /** Returns the encoded record set of a name, which is empty if there is none. */
  recordSetOf(name: string): Uint8Array {
    return readOrFault(() => this.#records.find(name))
  }

  /** @throws RefusedError `mailbox-full`, `busy` */
  async storeRecordSet(set: RecordSet, registration: Registration): Promise<void> {
    this.#database.assertQueueHasSpace()
    await this.#database.write(() => {
      this.#records.storeIfLater(set, registration)
      this.#commitSlots.evictToFit()
    })
  }

  countWaitingMessages(name: string, device: Uint8Array): number {
    return readOrFault(() => this.#queues.countWaitingMessages(name, device))
  }

  /** Returns the position of the last message that has entered a device's queue, or 0 if it has no queue. */
  lastPositionOf(name: string, device: Uint8Array): number {
    return readOrFault(() => this.#queues.lastPositionOf(name, device))
  }

  /** Records that a device is active. This writes at most once a day for each device. */
  async recordDeviceActive(name: string, device: Uint8Array, nowMs: number): Promise<void> {
    if (!readOrFault(() => this.#queues.needsActivityUpdate(name, device, nowMs))) return
    await this.#database.write(() => this.#queues.recordDeviceActive(name, device, nowMs))
  }

  /** Returns the delivery state of a message. A wrong receipt key gives `unknown`, just as an unknown message does. */
  stateOf(recipient: string, messageId: Uint8Array, receiptKey: Uint8Array): DeliveryState {
    const row = readOrFault(
      () => this.#state.get(recipient, messageId) ?? this.#finished.findTrace(recipient, messageId),
    )
    if (row === undefined) return 'unknown'
    const hash = createHash('sha256').update(receiptKey).digest()
    return timingSafeEqual(row.receiptHash, hash) ? row.state : 'unknown'
  }

  /**
   * Handles a newly certified registration that lists `devices`. If data is stored for any other device, drops the data
   * of all devices that the name's newest registration does not list.
   */
  async dropDataOfUnlistedDevices(name: string, devices: readonly Uint8Array[]): Promise<void> {
    // Fast path: almost every certificate is for a name that has nothing stored here, or keeps all its devices.
    if (!this.#database.isBusy && !readOrFault(() => this.#hasUnlistedDevices(name, devices)))
      return
    await this.#database.write(() => {
      if (!this.#hasUnlistedDevices(name, devices)) return
      // A node that is catching up gets a name's registrations in any order, so prefer the newest known one.
      this.#dropUnlistedDevices(name, this.#devicesOf(name) ?? devices)
    })
  }

  /** Returns up to `namesMax` names that have messages waiting, in sorted order, starting behind `after`. */
  namesAfter(after: string, namesMax: number): readonly string[] {
    return readOrFault(() => this.#totals.namesAfter(after, namesMax))
  }

  /** Deletes a name's one-time key packages and some of its messages. Returns whether messages are left. */
  async deleteBatchOf(name: string): Promise<boolean> {
    if (!this.hasMessages(name) && !readOrFault(() => this.#packages.hasOneTimePackages(name)))
      return false
    await this.#database.write(() => {
      this.#packages.dropOneTimePackages(name)
      this.#finished.expireBatchOf(name, sweepExpiredMax)
    })
    return this.hasMessages(name)
  }

  hasMessages(name: string): boolean {
    return readOrFault(() => this.#totals.of(name).messages > 0)
  }

  /**
   * Offers a batch of a name's waiting messages to the relay, for its new home nodes. Must run inside a transaction.
   */
  handOn(name: string, take: OfferToRelay): ForwardProgress {
    return this.#moved.handOn(name, take)
  }

  /**
   * Stores the key packages that a device publishes.
   * @returns The number of one-time packages that are available for this device.
   * @throws RefusedError `mailbox-full`, `busy`
   */
  async storeKeyPackages(
    name: string,
    device: Uint8Array,
    packages: PublishedPackages,
    nowMs: number,
  ): Promise<number> {
    this.#database.assertQueueHasSpace()
    return this.#database.write(() => {
      const available = this.#packages.storePublishedPackages(name, device, packages, nowMs)
      this.#commitSlots.evictToFit()
      return available
    })
  }

  /**
   * Hands out one key package for each of the devices that has any.
   * @throws RefusedError `busy`
   */
  async consumeKeyPackages(
    name: string,
    devices: readonly Uint8Array[],
    nowMs: number,
    isLastResortOnly: boolean,
  ): Promise<readonly DeviceKeyPackage[]> {
    this.#database.assertQueueHasSpace()
    return this.#database.write(() =>
      this.#packages.consumeOnePackagePerDevice(name, devices, nowMs, isLastResortOnly),
    )
  }

  /**
   * Does a few milliseconds of maintenance: removes expired and dropped data, applies registrations that were certified
   * while the node was down, and returns space to the file system.
   * @param dateMs The calendar time. Key packages expire by it, because their creators have fixed their lifetimes.
   * @returns Whether there is more to do.
   */
  sweepOneStep(nowMs: number, dateMs = nowMs): Promise<boolean> {
    this.#welcomes.recordSweep(nowMs)
    return this.#sweeper.step(nowMs, dateMs)
  }

  counts(): MailboxCounts {
    const { names, messages, bytes } = this.#totals.all
    const filled = this.#bytesTaken / this.#settings.bytesMax
    return {
      names,
      waiting: messages,
      bytes,
      atRest: this.#finished.messages,
      keyPackageBytes: this.#packages.bytes,
      percentFull: Math.floor(filled * 100),
    }
  }

  /** The bytes used by messages, key packages and records. Kept commits do not count, because they are evicted to make space. */
  get #bytesTaken(): number {
    return this.#totals.bytesTaken + this.#packages.bytes + this.#records.bytes
  }

  #dropUnlistedDevices(name: string, devices: readonly Uint8Array[]): void {
    if (devices.length === 0) this.#records.remove(name)
    if (this.#contactTokens.devicesOf(name).some((one) => !includesDevice(devices, one))) {
      const known = [...this.#packages.devicesOf(name), ...this.#queues.devicesOf(name)]
      const successor = known.find((one) => includesDevice(devices, one))
      if (successor === undefined) this.#contactTokens.deleteTokensOf(name)
      else this.#contactTokens.reassignTokensToDevice(name, successor)
    }
    for (const kept of [this.#queues, this.#packages]) {
      for (const one of kept.devicesOf(name))
        if (!includesDevice(devices, one)) kept.dropDevice(name, one)
    }
  }

  #hasUnlistedDevices(name: string, devices: readonly Uint8Array[]): boolean {
    if (devices.length === 0 && this.#records.find(name).length > 0) return true
    const queued = [...this.#queues.devicesOf(name), ...this.#packages.devicesOf(name)]
    const kept = [...queued, ...this.#contactTokens.devicesOf(name)]
    return kept.some((one) => !includesDevice(devices, one))
  }
}

/**
 * Opens the mailboxes in a database.
 * @throws StoreFault
 */
export function openMailboxes(deps: MailboxesDeps): Mailboxes {
  return withStoreFault('The mailboxes cannot be read', () => new Mailboxes(deps))
}

/** Runs a read and turns its errors into StoreFaults. Refusals pass through unchanged. */
function readOrFault<Result>(read: () => Result): Result {
  try {
    return read()
  } catch (error) {
    if (error instanceof RefusedError) throw error
    return withStoreFault('The mailboxes cannot be read', () => {
      throw error
    })
  }
}
