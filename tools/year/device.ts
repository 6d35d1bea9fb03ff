/**
 * A simulated device: a complete client with its own data directory. It can be closed for months, run out of disk
 * space, or have a wrong clock.
 */
import { messageKeyOf } from '../../client/messaging/runtime/messenger-deps.js'
import type { HistoryRow } from '../../client/messaging/store/rows/history-rows.js'
import 'fake-indexeddb/auto'
import { ClientError } from '../../client/core/errors.js'
import { openInPlace, readInvite } from '../../client/library/homes/open-in-place.js'
import type { HomeStorage } from '../../client/library/homes/storage-location.js'
import { openPageHome } from '../../client/library/page/home.js'
import type { Rookery, RookeryEvent } from '../../client/library/rookery.js'
import {
  type MessageStore,
  NothingSavedError,
  type RowChange,
} from '../../client/messaging/store/message-store.js'
import type { MemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import type { TransportEvents } from '../../client/mixnet/transport.js'
import { openHome } from '../../client/store/home.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { type BufferedStore, bufferStore } from './buffered-store.js'
import type { SimulatedTime } from './simulated-time.js'

/** The storage backends of a device: that of the command line (`sqlite`), and that of the chat page (`page`). */
export const storeKinds = ['sqlite', 'page'] as const
export type StoreKind = (typeof storeKinds)[number]

interface DeviceEnvironment {
  readonly time: SimulatedTime
  readonly network: MemoryNetwork
  readonly invite: string
  /** The path of the device's data directory. */
  readonly folder: string
}

const currentBuild = { openInPlace, readInvite, openHome, openPageHome }
/** The functions with which a device opens its client. */
export type ClientBuild = typeof currentBuild

interface DeviceInfo {
  readonly id: string
  readonly name: string
  readonly store: StoreKind
}

export const passphrase = 'horse'
/**
 * The maximum number of attempts in a call that accepts changed keys. After months, every other member of a group may
 * have a new key.
 */
const keyChangesMax = 13
const scryptCost = { costLog2: 4, blockSize: 1, parallelism: 1 }

export class Device {
  readonly id: string
  readonly name: string
  readonly store: StoreKind
  /** The version of the client. A change applies when the device is next opened. */
  build: ClientBuild = currentBuild
  /** The offset of the device's clock, in milliseconds. Positive if the clock is ahead, negative if it is behind. */
  aheadMs = 0
  /**
   * Whether small pictures are downloaded automatically, as on the chat page. A change applies when the device is next
   * opened.
   */
  fetchesPictures = false
  /** Whether the messenger's rows reach the real store only when the device closes. */
  buffersRows = false
  /**
   * The state of the device's disk. If it is `full`, writes fail with an error which guarantees that nothing was saved.
   * If it is `broken`, writes fail and the client cannot tell what was saved.
   */
  disk: 'works' | 'full' | 'broken' = 'works'
  /**
   * Counts the messenger's transactions (`steps`) and the rows that it has read or written, since the last reset.
   * Unlike timings, these counts do not depend on the speed of the machine.
   */
  readonly work = { steps: 0, rows: 0 }
  /** The simulated time at which the device was opened. Undefined while it is closed. */
  openedAtMs: number | undefined
  /** The signer for the device key. Undefined until the device has a name. */
  signer: Signer | undefined
  onEvent: (event: RookeryEvent) => void = () => {}
  onSaved: (changes: readonly RowChange[]) => void = () => {}
  onRetry: (message: HistoryRow) => void = () => {}
  readonly #untrustedNames = new Set<string>()
  readonly #stoppedMessages = new Map<string, HistoryRow>()
  readonly #environment: DeviceEnvironment
  #rookery: Rookery | undefined
  #messageStore: MessageStore | undefined

  constructor(environment: DeviceEnvironment, { id, name, store }: DeviceInfo) {
    this.#environment = environment
    this.id = id
    this.name = name
    this.store = store
  }

  /** The path of the data directory, if the device stores its data on disk. */
  get folder(): string {
    return this.#environment.folder
  }

  /** Whether the device runs the client of 0.3.0. */
  get isReleased(): boolean {
    return this.build !== currentBuild
  }

  get isOpen(): boolean {
    return this.#rookery !== undefined
  }

  /** The messenger's store. Undefined until the device has been opened. */
  get memory(): MessageStore | undefined {
    return this.#messageStore
  }

  /** Opens the device's storage and client, and goes online if the device has a name. */
  async open(): Promise<void> {
    const { time, network, invite } = this.#environment
    const storage = await time.outcome(time.awaiting(() => this.#openStorage()))
    const openCarrier = (events: TransportEvents) => network.open(events)
    const clock = {
      nowMs: () => Date.now() + this.aheadMs,
      elapsedMs: () => performance.now(),
      startTimer: (ms: number, run: () => void) => {
        const timer = setTimeout(run, ms)
        return () => clearTimeout(timer)
      },
    }
    // The device's clock is injected into the client together with the transports.
    const ways = { openCarrier, openSeparateCarrier: openCarrier, clock }
    const opening = this.build.openInPlace({
      place: storage,
      invite: this.build.readInvite(invite),
      ways,
      options: { onEvent: (event) => this.onEvent(event), fetchesPictures: this.fetchesPictures },
      settings: { invite },
    })
    try {
      this.#rookery = await time.outcome(opening)
    } catch (error) {
      await storage.close()
      throw error
    }
    this.openedAtMs = time.elapsedMs
    if (this.#rookery.name !== undefined)
      await this.runInSimulatedTime((rookery) => rookery.login())
  }

  async close(): Promise<void> {
    const rookery = this.#rookery
    this.#rookery = undefined
    this.openedAtMs = undefined
    if (rookery !== undefined) await this.#environment.time.outcome(rookery.close())
  }

  async restart(): Promise<void> {
    await this.close()
    await this.open()
  }

  /**
   * Runs `work` on the device's client, and advances simulated time until it has finished.
   * @throws Any error of `work`, or Error if the device is closed or `work` takes longer than ten simulated minutes.
   */
  runInSimulatedTime<Value>(work: (rookery: Rookery) => Promise<Value>): Promise<Value> {
    if (this.#rookery === undefined) throw new Error(`${this.id} is closed.`)
    return this.#environment.time.outcome(work(this.#rookery))
  }

  /** Like `do`, but if the call fails with `key-changed`, the user accepts the new key and tries again. */
  async doAcceptingKeys<Value>(work: (rookery: Rookery) => Promise<Value>): Promise<Value> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.runInSimulatedTime(work)
      } catch (error) {
        const isChanged = error instanceof ClientError && error.code === 'key-changed'
        if (!isChanged || attempt === keyChangesMax) throw error
        const name = /'(.+?)'/.exec(error.message)?.[1] ?? ''
        await this.acceptKeyOf(name)
      }
    }
  }

  async acceptChangedContactKeys(): Promise<void> {
    for (const { name, state } of await this.runInSimulatedTime(({ contacts }) =>
      contacts.list(),
    )) {
      if (state === 'changed') await this.acceptKeyOf(name)
    }
  }

  /** Accepts a changed key, and chooses "Send again" for the messages that the client has marked as failed because of it. */
  acceptKeyOf(name: string): Promise<void> {
    return this.runInSimulatedTime(async (rookery) => {
      await rookery.contacts.accept(name)
      for (const [key, message] of this.#stoppedMessages) {
        this.onRetry(message)
        try {
          await rookery.retry(key)
        } catch (error) {
          if (!(error instanceof ClientError)) throw error
          if (error.code === 'key-changed') continue
        }
        this.#stoppedMessages.delete(key)
      }
    })
  }

  /** Remembers the messages and edits that fail while a recipient's key waits to be accepted. No other failure is retried. */
  #recordStoppedMessages(changes: readonly RowChange[]): void {
    for (const change of changes) {
      if (!('put' in change)) continue
      if (change.table === 'contacts') {
        const { key, pinnedKey, ownerKey } = change.put
        if (equalBytes(pinnedKey, ownerKey)) this.#untrustedNames.delete(key)
        else this.#untrustedNames.add(key)
      }
      if (change.table !== 'history') continue
      const { key, conversation, amends, deliveries = {} } = change.put
      if (![...this.#untrustedNames].some((name) => deliveries[name]?.state === 'failed')) continue
      this.#stoppedMessages.set(
        amends ? messageKeyOf(conversation, amends.writer, amends.id) : key,
        change.put,
      )
    }
  }

  /** Stops the client, lets `work` modify its store directly, and starts the client again. */
  async editStoreWhileStopped<Value>(
    work: (messageStore: MessageStore) => Promise<Value>,
  ): Promise<Value> {
    const { time } = this.#environment
    await this.close()
    const storage = await time.outcome(time.awaiting(() => this.#openStorage()))
    try {
      const deviceKey = this.signer?.publicKey ?? new Uint8Array()
      return await time.outcome(storage.messages(this.name, deviceKey).then(work))
    } finally {
      await storage.close()
      await this.open()
    }
  }

  /** Returns the texts of the last 200 messages that the device shows in a conversation. */
  async texts(conversation: string): Promise<string[]> {
    const messages = await this.runInSimulatedTime((rookery) =>
      rookery.history(conversation, { limit: 200 }),
    )
    return messages.filter(({ kind }) => kind === 'text').map(({ text }) => text)
  }

  async #openStorage(): Promise<HomeStorage> {
    const { folder } = this.#environment
    const storage: HomeStorage =
      this.store === 'page'
        ? await this.build.openPageHome({ name: this.id, passphrase, scryptCost })
        : this.build.openHome({
            folder,
            create: true,
            passphrase: async () => passphrase,
            scryptCost,
          })
    const buffers = new Map<string, BufferedStore>()
    return {
      ...storage,
      close: async () => {
        for (const buffer of buffers.values()) await buffer.flush()
        await storage.close()
      },
      messages: async (name, deviceKey) => {
        const real = await storage.messages(name, deviceKey)
        const account = `${name} ${bytesToHex(deviceKey)}`
        if (this.buffersRows && !buffers.has(account))
          buffers.set(account, bufferStore(real, { yields: this.store === 'page' }))
        const messageStore = buffers.get(account) ?? real
        const signer = await storage.keys.signer(deviceKey)
        // The library also opens the stores of a name's other keys, but only to read them. Keep the store that the
        // messenger writes to.
        if (equalBytes(this.signer?.publicKey ?? deviceKey, deviceKey))
          this.#messageStore = messageStore
        return this.#instrumentStore(messageStore, signer)
      },
    }
  }

  #instrumentStore(messageStore: MessageStore, signer: Signer | undefined): MessageStore {
    const { work } = this
    return {
      ...messageStore,
      get: (table, key) => {
        work.rows += 1
        return messageStore.get(table, key)
      },
      page: async (table, shelf, before, limit) => {
        const rows = await messageStore.page(table, shelf, before, limit)
        work.rows += rows.length
        return rows
      },
      commit: async (changes) => {
        if (this.disk === 'full') throw new NothingSavedError('The disk is full.')
        if (this.disk === 'broken') throw new Error('The disk does not answer.')
        this.#messageStore = messageStore
        this.signer = signer
        work.steps += 1
        work.rows += changes.length
        await messageStore.commit(changes)
        this.#recordStoppedMessages(changes)
        this.onSaved(changes)
      },
    }
  }
}
