/** What a home node keeps for the devices of its names: messages that wait, and key packages. */
import { createHash, timingSafeEqual } from 'node:crypto'
import type Database from 'better-sqlite3'
import { RefusedError } from '../../proto/errors.js'
import type { ContactWord } from '../../proto/requests/contact-words.js'
import type {
  CommitOrder,
  DeliveryState,
  DeviceKeyPackage,
  SendOutcome,
} from '../../proto/requests/messages.js'
import type { RelayedMessage } from '../../proto/requests/relay.js'
import { faulting } from '../store/fault.js'
import { CommitPlaces } from './commit-places.js'
import { ContactWords } from './contact-words.js'
import type { MailboxDatabase } from './database.js'
import { FinishedMessages } from './finished-messages.js'
import { KeyPackages, lists, type PublishedPackages } from './key-packages.js'
import { type HandedOn, LeftMailboxes, type TakeLeaving } from './left-mailboxes.js'
import { type Fetched, Queues } from './queues.js'
import type { MailboxSettings } from './settings.js'
import { MessageStorage, type Stored, type StoreOptions } from './store-message.js'
import { createSweeper, type Sweeper } from './sweeper.js'
import { openTotals, type Totals } from './totals.js'

/** Messages acknowledged in one transaction: each may have an envelope of 64 KiB that is overwritten. */
const acknowledgedAtOnceMax = 16

export interface MailboxCounts {
  /** Names that have messages waiting. */
  readonly names: number
  /** Messages waiting, each counted once, and their bytes. */
  readonly waiting: number
  readonly bytes: number
  /** Messages that are only known to have been there. */
  readonly atRest: number
  readonly keyPackageBytes: number
  /** Of the room that the node has for all of them. */
  readonly percentFull: number
}

export interface MailboxesParts {
  readonly database: MailboxDatabase
  readonly settings: MailboxSettings
  /** Login keys of the newest registration: none of a retired name, undefined of one that is not known. */
  readonly devicesOf: (name: string) => readonly Uint8Array[] | undefined
}

interface StateRow {
  readonly receiptHash: Uint8Array
  readonly state: 'stored' | 'fetched' | 'expired'
}

/** Every method may throw or reject with a StoreFault, after which the mailboxes must not be used. */
export class Mailboxes {
  readonly #database: MailboxDatabase
  readonly #settings: MailboxSettings
  readonly #devicesOf: MailboxesParts['devicesOf']
  readonly #totals: Totals
  readonly #places: CommitPlaces
  readonly #finished: FinishedMessages
  readonly #queues: Queues
  readonly #packages: KeyPackages
  readonly #words: ContactWords
  readonly #storage: MessageStorage
  readonly #left: LeftMailboxes
  readonly #sweeper: Sweeper
  readonly #state: Database.Statement<[string, Uint8Array], StateRow>

  constructor({ database, settings, devicesOf }: MailboxesParts) {
    const { sql } = database
    const { keyPackagesPerDevice, bytesMax } = settings
    const totals = openTotals(sql)
    const bytesTaken = () => this.#bytesTaken
    const places = new CommitPlaces({ database, bytesTaken, limits: settings })
    const finished = new FinishedMessages({ database, totals, places, limits: settings })
    const queues = new Queues(sql, finished)
    const roomFor = (bytes: number) => bytesTaken() + bytes <= bytesMax
    const packages = new KeyPackages(sql, { keyPackagesPerDevice, roomFor })
    this.#database = database
    this.#settings = settings
    this.#devicesOf = devicesOf
    this.#totals = totals
    this.#places = places
    this.#finished = finished
    this.#queues = queues
    this.#packages = packages
    this.#words = new ContactWords(sql)
    this.#storage = new MessageStorage({ sql, totals, finished, places, settings, bytesTaken })
    this.#left = new LeftMailboxes(sql, finished)
    this.#sweeper = createSweeper({
      database,
      finished,
      places,
      queues,
      packages,
      devicesOf,
      dropOthers: (name, devices) => this.#dropOthers(name, devices),
    })
    this.#state = sql.prepare(
      `SELECT receipt_hash AS receiptHash, state FROM messages
       WHERE recipient = ? AND message_id = ?`,
    )
  }

  /**
   * Puts a message into the queue of each device, once however often it comes.
   * @throws RefusedError `malformed`, `superseded`, `stale`, `mailbox-full`, `busy`, having changed nothing
   */
  async store(message: RelayedMessage, options: StoreOptions): Promise<Stored> {
    const outcome = reading(() => this.#storage.earlier(message, options.order))
    if (outcome !== undefined) return { outcome, arrivals: [] }
    this.#database.expectRoom()
    const { length } = message.envelope
    return this.#database.write(() => {
      const stored = this.#storage.store(message, options)
      this.#places.makeRoom()
      return stored
    }, length)
  }

  /**
   * What became of a message in an order, or which one has its place; undefined when the place is free.
   * @throws RefusedError `malformed`, `superseded`
   */
  placed(message: RelayedMessage, order: CommitOrder): SendOutcome | undefined {
    return reading(() => this.#storage.placed(message, order))
  }

  /**
   * By rising place, from the first after `after`: at least one if there is one, else up to `bytesMax`.
   * @param leadMs how far the date is ahead of the time by which messages are kept
   */
  fetch(name: string, device: Uint8Array, after: number, bytesMax: number, leadMs = 0): Fetched {
    return reading(() => this.#queues.fetch(name, device, after, bytesMax, leadMs))
  }

  /** @throws RefusedError `busy` @returns how many still wait for this device */
  async acknowledge(
    name: string,
    device: Uint8Array,
    messageIds: readonly Uint8Array[],
  ): Promise<number> {
    this.#database.expectRoom()
    let left = Promise.resolve(0)
    // In order, so that all are durable when the last one is.
    for (let from = 0; from === 0 || from < messageIds.length; from += acknowledgedAtOnceMax) {
      const part = messageIds.slice(from, from + acknowledgedAtOnceMax)
      const written = this.#database.write(() => this.#queues.acknowledge(name, device, part))
      left = Promise.all([left, written]).then(([, waiting]) => waiting)
    }
    return left
  }

  /** Whether a message fits no word that its recipient gives contacts; false while it has left none here. */
  isByStranger(message: RelayedMessage): boolean {
    return reading(() => this.#words.isByStranger(message))
  }

  /** Returns the valid contact tokens of a name, latest first. */
  wordsOf(name: string): readonly ContactWord[] {
    return reading(() => this.#words.of(name))
  }

  /** Whether contacts of a name have taken more than strangers leave them in any case. */
  isFullOfContacts(name: string): boolean {
    const { messagesPerName, bytesPerName, strangersPart } = this.#settings
    const all = reading(() => this.#totals.of(name))
    const messages = all.messages - all.strangerMessages
    const bytes = all.bytes - all.strangerBytes
    const part = 1 - strangersPart
    return messages >= messagesPerName * part || bytes >= bytesPerName * part
  }

  /** @throws RefusedError `busy` @returns the words that count from now on */
  async leaveWords(
    name: string,
    device: Uint8Array,
    given: readonly ContactWord[],
  ): Promise<readonly ContactWord[]> {
    this.#database.expectRoom()
    return this.#database.write(() => this.#words.leave(name, device, given))
  }

  waiting(name: string, device: Uint8Array): number {
    return reading(() => this.#queues.waiting(name, device))
  }

  /** Notes that a device is here, now and then. */
  async see(name: string, device: Uint8Array, nowMs: number): Promise<void> {
    if (!reading(() => this.#queues.isUnseen(name, device, nowMs))) return
    await this.#database.write(() => this.#queues.see(name, device, nowMs))
  }

  /** `unknown` also with another receipt key. */
  stateOf(recipient: string, messageId: Uint8Array, receiptKey: Uint8Array): DeliveryState {
    const row = reading(
      () => this.#state.get(recipient, messageId) ?? this.#finished.find(recipient, messageId),
    )
    if (row === undefined) return 'unknown'
    const hash = createHash('sha256').update(receiptKey).digest()
    return timingSafeEqual(row.receiptHash, hash) ? row.state : 'unknown'
  }

  /** A registration lists these devices: drops what is kept for others that the newest one does not list either. */
  async keepOnly(name: string, devices: readonly Uint8Array[]): Promise<void> {
    // Almost every certificate is of a name that has nothing here, or of devices that stay.
    if (!this.#database.isBusy && !reading(() => this.#hasOthers(name, devices))) return
    await this.#database.write(() => {
      if (!this.#hasOthers(name, devices)) return
      // A node that catches up gets the registrations of a name in any order.
      this.#dropOthers(name, this.#devicesOf(name) ?? devices)
    })
  }

  /** Names that have messages waiting, in their order, from the first behind `after`. */
  namesAfter(after: string, namesMax: number): readonly string[] {
    return reading(() => this.#totals.namesAfter(after, namesMax))
  }

  hasMessages(name: string): boolean {
    return reading(() => this.#totals.of(name).messages > 0)
  }

  /** Part of a transaction: gives some of what waits for a name to whoever brings it to its home nodes elsewhere. */
  handOn(name: string, take: TakeLeaving): HandedOn {
    return this.#left.handOn(name, take)
  }

  /** @throws RefusedError `mailbox-full`, `busy` @returns how many can be given out once */
  async publish(
    name: string,
    device: Uint8Array,
    packages: PublishedPackages,
    nowMs: number,
  ): Promise<number> {
    this.#database.expectRoom()
    return this.#database.write(() => {
      const available = this.#packages.publish(name, device, packages, nowMs)
      this.#places.makeRoom()
      return available
    })
  }

  /** @throws RefusedError `busy` */
  async take(
    name: string,
    devices: readonly Uint8Array[],
    nowMs: number,
    isScarce: boolean,
  ): Promise<readonly DeviceKeyPackage[]> {
    this.#database.expectRoom()
    return this.#database.write(() => this.#packages.take(name, devices, nowMs, isScarce))
  }

  /**
   * Does a few milliseconds of maintenance: removes what has expired or was dropped, follows changes of names that were
   * certified while the node was down, and gives space back to the disk.
   * @param dateMs by which key packages expire, for their dates are fixed by whoever made them
   * @returns whether there is more to do
   */
  sweep(nowMs: number, dateMs = nowMs): Promise<boolean> {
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

  /** By what must not be lost: commits that are kept make room for it. */
  get #bytesTaken(): number {
    return this.#totals.bytesTaken + this.#packages.bytes
  }

  #dropOthers(name: string, devices: readonly Uint8Array[]): void {
    if (this.#words.devicesOf(name).some((one) => !lists(devices, one))) {
      const known = [...this.#packages.devicesOf(name), ...this.#queues.devicesOf(name)]
      const heir = known.find((one) => lists(devices, one))
      if (heir === undefined) this.#words.drop(name)
      else this.#words.passOn(name, heir)
    }
    for (const kept of [this.#queues, this.#packages]) {
      for (const one of kept.devicesOf(name)) if (!lists(devices, one)) kept.drop(name, one)
    }
  }

  #hasOthers(name: string, devices: readonly Uint8Array[]): boolean {
    const queued = [...this.#queues.devicesOf(name), ...this.#packages.devicesOf(name)]
    const kept = [...queued, ...this.#words.devicesOf(name)]
    return kept.some((one) => !lists(devices, one))
  }
}

/** @throws StoreFault */
export function openMailboxes(parts: MailboxesParts): Mailboxes {
  return faulting('The mailboxes cannot be read', () => new Mailboxes(parts))
}

/** Turns errors into faults, but passes refusals on. */
function reading<Result>(read: () => Result): Result {
  try {
    return read()
  } catch (error) {
    if (error instanceof RefusedError) throw error
    return faulting('The mailboxes cannot be read', () => {
      throw error
    })
  }
}
