/** Fixture of simulated users. Each of their devices has a messenger that can be killed at any step and reopened. */

import { createHpkeOpener } from '../../../client/core/hpke.js'
import type { Clock } from '../../../client/core/ports.js'
import type { MessengerEvent } from '../../../client/messaging/events.js'
import type { Mail } from '../../../client/messaging/mail/mail.js'
import {
  type Messenger,
  type MessengerOptions,
  openMessenger,
} from '../../../client/messaging/messenger.js'
import type { MessageStore } from '../../../client/messaging/store/message-store.js'
import { createInMemoryMessageStore } from '../../../client/messaging/store/store-in-memory.js'
import { createSeededRandom } from '../../../client/mixnet/seeded-random.js'
import { nodeP256Signer } from '../../../node/keys/signatures.js'
import {
  p256PrivateKey,
  portableSignatures,
} from '../../../proto/signatures/portable-signatures.js'
import { PostOffice } from './post-office.js'
import { type VirtualClock, virtualClock } from './virtual-clock.js'

export const federationId = new Uint8Array(32).fill(7)

export interface World {
  readonly clock: VirtualClock
  readonly office: PostOffice
  readonly random: (length: number) => Uint8Array
  readonly source: ReturnType<typeof createSeededRandom>
}

export function createWorld(seed: number): World {
  const clock = virtualClock()
  const source = createSeededRandom(seed)
  return { clock, source, random: source.bytes, office: new PostOffice(clock, seed + 1) }
}

/** A planned crash at the store commit number `afterCommits`: just after it if `isDurable`, otherwise just before. */
export type CrashPoint = { readonly afterCommits: number; readonly isDurable: boolean }

export class Device {
  readonly signer: ReturnType<typeof nodeP256Signer>
  readonly address: string
  readonly events: MessengerEvent[] = []
  memory: MessageStore = createInMemoryMessageStore()
  commits = 0
  cut: CrashPoint | undefined
  options: Partial<MessengerOptions> = {}
  /** The function that opens the messenger. Replace it to run a released version. */
  program: typeof openMessenger = openMessenger
  readonly #privateKey: Uint8Array
  #messenger: Messenger | undefined
  #life: { isAlive: boolean } = { isAlive: false }

  constructor(
    readonly world: World,
    readonly name: string,
  ) {
    this.#privateKey = p256PrivateKey(world.random(48))
    this.signer = nodeP256Signer(this.#privateKey)
    this.address = `${name}-${this.signer.publicKey[5]}-${this.signer.publicKey[6]}`
  }

  get isAlive(): boolean {
    return this.#life.isAlive
  }

  get messenger(): Messenger {
    if (this.#messenger === undefined || !this.isAlive) throw new Error(`${this.name} is not open.`)
    return this.#messenger
  }

  async open(): Promise<Messenger> {
    this.#messenger = await this.program(this.begin())
    return this.#messenger
  }

  /** Begins a new run of the device, and returns the options for its messenger. */
  begin(): MessengerOptions {
    const life = { isAlive: true }
    this.#life = life
    const { office, clock, random } = this.world
    const mail = office.mail(this.address, () => life.isAlive)
    return {
      name: this.name,
      federationId,
      signatures: portableSignatures,
      random,
      mail,
      device: { signer: this.signer, opener: createHpkeOpener(this.#privateKey) },
      openMailbox: (options) => {
        office.direct.set(this.address, async (arrived) => {
          if (life.isAlive) await options.take(arrived)
        })
        return office.openMailbox(options)
      },
      memory: this.#mortal(life),
      clock: mortalClock(clock, life),
      onEvent: (event) => this.events.push(event),
      ...this.options,
    }
  }

  /** Simulates a crash: timers, writes and deliveries stop, and nothing is shut down. */
  kill(): void {
    this.#life.isAlive = false
    this.world.office.hangUp(this.name, this.signer.publicKey)
  }

  texts(conversation: string): Promise<string[]> {
    return this.messenger
      .history(conversation, { limit: 200 })
      .then((all) => all.filter(({ kind }) => kind === 'text').map(({ text }) => text))
  }

  warnings(): string[] {
    return this.events.flatMap((event) =>
      event.kind === 'warning' ? [`${event.code}: ${event.sentence}`] : [],
    )
  }

  #mortal(life: { isAlive: boolean }): MessageStore {
    const expectLife = () => {
      if (!life.isAlive) throw new Error('The process has ended.')
    }
    return {
      all: (table) => this.memory.all(table),
      get: (table, key) => this.memory.get(table, key),
      page: (table, shelf, before, limit) => this.memory.page(table, shelf, before, limit),
      commit: async (changes) => {
        expectLife()
        this.commits++
        const isCut = this.cut !== undefined && this.commits >= this.cut.afterCommits
        if (!isCut || this.cut?.isDurable) await this.memory.commit(changes)
        if (!isCut) return
        this.cut = undefined
        this.kill()
        expectLife()
      },
    }
  }
}

function mortalClock(clock: Clock, life: { isAlive: boolean }): Clock {
  return {
    ...clock,
    startTimer: (delayMs, callback) =>
      clock.startTimer(delayMs, () => {
        if (life.isAlive) callback()
      }),
  }
}

/** Registers a name with the given number of devices, and opens them all. */
export async function openDevices(world: World, name: string, devices = 1): Promise<Device[]> {
  const all = Array.from({ length: devices }, () => new Device(world, name))
  register(world, name, all, 1)
  for (const device of all) await device.open()
  return all
}

export function register(
  world: World,
  name: string,
  devices: readonly Device[],
  sequence: number,
  ownerKey = devices[0]?.signer.publicKey ?? new Uint8Array(33),
): void {
  world.office.register({
    name,
    sequence,
    issuedAtMs: world.clock.nowMs(),
    ownerKey,
    devices: devices.map(({ signer }) => signer.publicKey),
    homeNodes: [new Uint8Array(32).fill(name.charCodeAt(0))],
  })
}

export async function openUser(world: World, name: string): Promise<Device> {
  const [device] = await openDevices(world, name)
  if (device === undefined) throw new Error('No device.')
  return device
}

/** Sends `text` to a conversation. If the device crashes, reopens it and sends again unless the message was saved. */
export async function sendDespiteCrashes(device: Device, to: string, text: string): Promise<void> {
  for (;;) {
    if (!device.isAlive) await reopenUntilAlive(device)
    try {
      if ((await device.texts(to)).includes(text)) return
      if (to.startsWith('@')) await device.messenger.send(to.slice(1), text)
      else await device.messenger.sendGroup(to, text)
    } catch (error) {
      if (device.isAlive) throw error
    }
  }
}

export async function reopenUntilAlive(device: Device): Promise<void> {
  while (!device.isAlive) await device.open().catch(() => undefined)
}

/** Counts how often each text occurs. */
export function counted(texts: readonly string[]): Record<string, number> {
  const counts: Record<string, number> = {}
  for (const text of texts) counts[text] = (counts[text] ?? 0) + 1
  return counts
}

/** Reopens a device with some methods of its `Mail` replaced. */
export async function openedWith(
  device: Device,
  change: (mail: Mail) => Partial<Mail>,
): Promise<void> {
  await device.messenger.close()
  const mail = device.world.office.mail(device.address, () => true)
  device.options = { mail: { ...mail, ...change(mail) } }
  await device.open()
}
