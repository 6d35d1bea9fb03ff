/** A device of somebody: a whole client in a home of its own, which can be closed for months, be full, or have a wrong clock. */
import 'fake-indexeddb/auto'
import { ClientError } from '../../client/core/errors.js'
import { openInPlace, readInvite } from '../../client/library/homes/open-in-place.js'
import type { Place } from '../../client/library/homes/storage-location.js'
import { openPageHome } from '../../client/library/page/home.js'
import type { Rookery, RookeryEvent } from '../../client/library/rookery.js'
import {
  type Change,
  type MessageMemory,
  NothingSavedError,
} from '../../client/messaging/store/message-store.js'
import type { CarrierEvents } from '../../client/mixnet/carrier.js'
import type { MemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { openHome } from '../../client/store/home.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import type { SimulatedTime } from './simulated-time.js'

/** As the command line has it, or as a page does. */
export const stores = ['sqlite', 'page'] as const
export type Store = (typeof stores)[number]

interface Surroundings {
  readonly time: SimulatedTime
  readonly network: MemoryNetwork
  readonly invite: string
  /** Of its home on disk. */
  readonly folder: string
}

interface DeviceFacts {
  readonly id: string
  readonly name: string
  readonly store: Store
}

export const passphrase = 'horse'
/** After months, every other member of a group may have a new key. */
const keyChangesMax = 13
const scryptCost = { costLog2: 4, blockSize: 1, parallelism: 1 }

export class Device {
  readonly id: string
  readonly name: string
  readonly store: Store
  /** How far its clock is ahead, ms; negative: behind. */
  aheadMs = 0
  /** Whether small pictures come by themselves, as on the chat page; from the next opening on. */
  fetchesPictures = false
  /** What its disk does with what is written. full: nothing is saved, as its store says; broken: nobody knows what was. */
  disk: 'works' | 'full' | 'broken' = 'works'
  /** What its messenger has done to its store since it was made, which no machine does faster: transactions, and their rows. */
  readonly work = { steps: 0, rows: 0 }
  /** Since when it has been open; undefined while it is closed. */
  openedAtMs: number | undefined
  /** Its device key; undefined until it has a name. */
  signer: Signer | undefined
  onEvent: (event: RookeryEvent) => void = () => {}
  onSaved: (changes: readonly Change[]) => void = () => {}
  readonly #around: Surroundings
  #rookery: Rookery | undefined
  #memory: MessageMemory | undefined

  constructor(around: Surroundings, { id, name, store }: DeviceFacts) {
    this.#around = around
    this.id = id
    this.name = name
    this.store = store
  }

  /** Of its home, where that is on disk. */
  get folder(): string {
    return this.#around.folder
  }

  get isOpen(): boolean {
    return this.#rookery !== undefined
  }

  /** What its messenger remembers; undefined until it was open. */
  get memory(): MessageMemory | undefined {
    return this.#memory
  }

  /** Opens its home, and goes online if it has a name. */
  async open(): Promise<void> {
    const { time, network, invite } = this.#around
    const place = await time.outcome(time.awaiting(() => this.#openPlace()))
    const openCarrier = (events: CarrierEvents) => network.open(events)
    const clock = {
      nowMs: () => Date.now() + this.aheadMs,
      elapsedMs: () => performance.now(),
      startTimer: (ms: number, run: () => void) => {
        const timer = setTimeout(run, ms)
        return () => clearTimeout(timer)
      },
    }
    // Its clock goes to the client as the rest does.
    const ways = { openCarrier, openSeparateCarrier: openCarrier, clock }
    const opening = openInPlace({
      place,
      invite: readInvite(invite),
      ways,
      options: { onEvent: (event) => this.onEvent(event), fetchesPictures: this.fetchesPictures },
      settings: { invite },
    })
    try {
      this.#rookery = await time.outcome(opening)
    } catch (error) {
      await place.close()
      throw error
    }
    this.openedAtMs = time.elapsedMs
    if (this.#rookery.name !== undefined) await this.do((rookery) => rookery.login())
  }

  async close(): Promise<void> {
    const rookery = this.#rookery
    this.#rookery = undefined
    this.openedAtMs = undefined
    if (rookery !== undefined) await this.#around.time.outcome(rookery.close())
  }

  async restart(): Promise<void> {
    await this.close()
    await this.open()
  }

  /** @throws what `work` throws, and Error when it takes longer than ten minutes */
  do<Value>(work: (rookery: Rookery) => Promise<Value>): Promise<Value> {
    if (this.#rookery === undefined) throw new Error(`${this.id} is closed.`)
    return this.#around.time.outcome(work(this.#rookery))
  }

  /** Like `do`, but its user accepts changed keys if the call asks for that. */
  async trusting<Value>(work: (rookery: Rookery) => Promise<Value>): Promise<Value> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.do(work)
      } catch (error) {
        const isChanged = error instanceof ClientError && error.code === 'key-changed'
        if (!isChanged || attempt === keyChangesMax) throw error
        const name = /'(.+?)'/.exec(error.message)?.[1] ?? ''
        await this.do(({ contacts }) => contacts.accept(name))
      }
    }
  }

  async acceptKeys(): Promise<void> {
    for (const { name, state } of await this.do(({ contacts }) => contacts.list())) {
      if (state === 'changed') await this.do(({ contacts }) => contacts.accept(name))
    }
  }

  /** Stops its client, lets `work` change what it has stored, and starts it again. */
  async tamper<Value>(work: (memory: MessageMemory) => Promise<Value>): Promise<Value> {
    const { time } = this.#around
    await this.close()
    const place = await time.outcome(time.awaiting(() => this.#openPlace()))
    try {
      const deviceKey = this.signer?.publicKey ?? new Uint8Array()
      return await time.outcome(place.messages(this.name, deviceKey).then(work))
    } finally {
      await place.close()
      await this.open()
    }
  }

  /** What it shows of a conversation. */
  async texts(conversation: string): Promise<string[]> {
    const messages = await this.do((rookery) => rookery.history(conversation, { limit: 200 }))
    return messages.filter(({ kind }) => kind === 'text').map(({ text }) => text)
  }

  async #openPlace(): Promise<Place> {
    const { folder } = this.#around
    const place: Place =
      this.store === 'page'
        ? await openPageHome({ name: this.id, passphrase, scryptCost })
        : openHome({ folder, create: true, passphrase: async () => passphrase, scryptCost })
    return {
      ...place,
      messages: async (name, deviceKey) => {
        const memory = await place.messages(name, deviceKey)
        const signer = await place.keys.signer(deviceKey)
        // The library also reads the rows of a name's other keys. The messenger's rows are those that are written.
        if (equalBytes(this.signer?.publicKey ?? deviceKey, deviceKey)) this.#memory = memory
        return this.#watched(memory, signer)
      },
    }
  }

  #watched(memory: MessageMemory, signer: Signer | undefined): MessageMemory {
    const { work } = this
    return {
      ...memory,
      get: (table, key) => {
        work.rows += 1
        return memory.get(table, key)
      },
      page: async (table, shelf, before, limit) => {
        const rows = await memory.page(table, shelf, before, limit)
        work.rows += rows.length
        return rows
      },
      commit: async (changes) => {
        if (this.disk === 'full') throw new NothingSavedError('The disk is full.')
        if (this.disk === 'broken') throw new Error('The disk does not answer.')
        this.#memory = memory
        this.signer = signer
        work.steps += 1
        work.rows += changes.length
        await memory.commit(changes)
        this.onSaved(changes)
      },
    }
  }
}
