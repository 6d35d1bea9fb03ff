/** The name that speaks here: its messenger is opened once somebody needs it, and closed with all the rest. */
import type { Signatures } from '../../../proto/signatures/signatures.js'
import type { CallOptions, Client } from '../../core/connect.js'
import { timeoutMsDefault } from '../../core/default-timeouts.js'
import { ClientError } from '../../core/errors.js'
import { normalName } from '../../core/names/lookup.js'
import { deviceKeysOf } from '../../core/names/own-keys.js'
import type { CountChecks } from '../../core/polls/count-result.js'
import type { Messenger } from '../../messaging/messenger.js'
import { paceOf } from '../../messaging/runtime/timings.js'
import type { TrafficControl } from '../../mixnet/traffic-modes.js'
import type { Place } from '../homes/storage-location.js'
import type { Listeners } from '../listeners.js'
import type { CommonOptions } from '../rookery.js'
import { Incoming } from './incoming.js'
import type { Messaging, MessagingParts } from './messaging.js'
import { deviceOf } from './own-names.js'
import type { Until } from './waiting-for.js'

/** What a command is, other than a program. */
export interface CommandNeeds {
  /** Ends what is still waited for when it is closed. */
  readonly signal: AbortSignal
  /** Whether it writes, and logs in only when it has to fetch: nodes see who logs in, and whose letter follows. */
  readonly isWriting: boolean
  /** Whether it goes on until it is stopped, as a program does. */
  readonly isStaying?: boolean
  /** What to say where a name does not list this device: what to type. */
  readonly unlisted: (name: string) => Promise<ClientError>
  /** Told when its end has to wait until something has left. */
  readonly onLeaving?: () => void
}

/** What works beside the messenger of an active name, on its own: ballots. */
export interface Companion {
  /** Takes up what a program before has left. */
  goOn(): void
  /** Lets leave what is on its way, for so long. */
  settle(timeoutMs: number, signal: AbortSignal): Promise<void>
  /** Resolves when nothing is under way. */
  close(): Promise<void>
}

/** What an active name needs to know of others in the same place. They use the same client. */
export interface OtherActiveNames {
  /** Whether none of them speaks for this name. */
  readonly isFree: (name: string) => boolean
  /** Told when this one has closed what is its own. */
  readonly onClosed: () => void
}

export interface ActiveNameParts {
  readonly place: Place
  /** Undefined: nobody can be reached. */
  readonly client: Client | undefined
  /** Steers the client's carrier. Undefined if that has no traffic modes. */
  readonly trafficControl?: TrafficControl | undefined
  /** 32 bytes. */
  readonly federationId: Uint8Array
  readonly options: CommonOptions
  readonly listeners: Listeners
  /** By what ballots are counted faster than in pages. */
  readonly countChecks?: (() => Promise<CountChecks>) | undefined
  /** Checked by plain JavaScript when undefined. */
  readonly signatures?: Signatures | undefined
  /** Undefined: it speaks alone, and closes client and place. */
  readonly others?: OtherActiveNames
  /** As in `OpeningParts`. */
  readonly goesOn?: boolean | undefined
  /** Undefined: it is a program. */
  readonly command?: CommandNeeds | undefined
}

/** What is still on its way may take so long to leave. */
const leavingMsMax = 20_000

export interface OpenMessaging extends Messaging {
  readonly incoming: Incoming
}

export class ActiveName {
  readonly timeoutMs: number
  readonly #parts: ActiveNameParts
  /** Ours when it was opened. */
  readonly #names: readonly string[]
  readonly #closing = new AbortController()
  #name: string | undefined
  #opening: Promise<OpenMessaging> | undefined
  /** False: it was asked, and nothing has been changed here since. */
  #mayBeListed = true
  #open: OpenMessaging | undefined
  #closed: Promise<void> | undefined
  /** What is here, for a name that does not list this device. */
  #reader: Promise<Messaging> | undefined
  #companion: Companion | undefined

  constructor(parts: ActiveNameParts, names: readonly string[]) {
    const { name, timeoutMs } = parts.options
    this.timeoutMs = timeoutMs ?? timeoutMsDefault
    this.#parts = parts
    this.#names = names
    this.#name = name === undefined ? undefined : normalName(name)
  }

  /** Undefined: none is here yet, or there are several. */
  get name(): string | undefined {
    return this.#name ?? (this.#names.length === 1 ? this.#names[0] : undefined)
  }

  /** Goes on when this one does, and ends with it. */
  accompany(companion: Companion): void {
    this.#companion = companion
  }

  /** Fires when nothing is waited for any more. */
  get signal(): AbortSignal {
    return this.#closing.signal
  }

  /** Undefined as long as nobody has needed it. */
  get openMessenger(): Messenger | undefined {
    return this.#open?.messenger
  }

  get isWriting(): boolean {
    return this.#parts.command?.isWriting ?? false
  }

  /** Whether it goes on until it is stopped. */
  get isStaying(): boolean {
    const { command } = this.#parts
    return command === undefined || (command.isStaying ?? false)
  }

  untilOf(call: CallOptions = {}): Until {
    return { timeoutMs: call.timeoutMs ?? this.timeoutMs, signals: [call.signal, this.signal] }
  }

  /** @throws ClientError `closed` */
  expectOpen(): void {
    if (this.#closed !== undefined) throw new ClientError('closed', 'This Rookery is closed.')
  }

  /** @throws ClientError `closed`, `unreachable` */
  expectClient(): Client {
    this.expectOpen()
    const { client } = this.#parts
    if (client !== undefined) return client
    throw new ClientError('unreachable', 'This Rookery was opened offline.')
  }

  /** Lets a name speak that lists us since just now, unless another one does. @returns whether it speaks */
  registered(name: string): boolean {
    this.#mayBeListed = true
    const isFree = this.#parts.others?.isFree(name) ?? true
    if (isFree && this.#opening === undefined) this.#name ??= name
    return this.name === name
  }

  /** @throws ClientError `closed`, `no-name`, `not-owner`, and those of opening a messenger */
  async messenger(): Promise<Messenger> {
    this.expectOpen()
    return (await this.messaging()).messenger
  }

  /**
   * For what is only read: a home that was restored has its history before its name lists this device.
   * @throws ClientError as `messenger`, but for `not-owner`
   */
  async reading(): Promise<Messaging> {
    this.expectOpen()
    if (!this.#mayBeListed && this.#opening === undefined) return this.#readAlone()
    try {
      return await this.messaging()
    } catch (error) {
      if (this.#mayBeListed || !(error instanceof ClientError)) throw error
      const sentence = `${error.message} Until then, you can read the messages on this device.`
      this.#parts.listeners.tell({ kind: 'warning', code: 'not-listed', sentence })
      return this.#readAlone()
    }
  }

  /** @throws ClientError `not-owner`: no key of the name is here */
  #readAlone(): Promise<Messaging> {
    const open = async () => {
      const { place } = this.#parts
      const name = this.expectName()
      const device = deviceKeysOf(await place.keys.list(), name).at(-1)?.publicKey
      if (device === undefined) throw await this.#unlisted(name)
      return openMessaging({ ...this.#common(name, device), client: undefined, onEvent: () => {} })
    }
    this.#reader ??= open().catch((error: unknown) => {
      this.#reader = undefined
      throw error
    })
    return this.#reader
  }

  async #closeReader(): Promise<void> {
    const reader = await this.#reader?.catch(() => undefined)
    this.#reader = undefined
    await reader?.messenger.close()
  }

  /** @throws ClientError as `messenger` */
  messaging(): Promise<OpenMessaging> {
    this.#opening ??= this.#openNow().catch((error: unknown) => {
      this.#opening = undefined
      // What was closed meanwhile says so.
      this.expectOpen()
      // Whoever only reads need not ask once more.
      if (error instanceof ClientError && error.code === 'not-owner') this.#mayBeListed = false
      throw error
    })
    return this.#opening
  }

  async #openNow(): Promise<OpenMessaging> {
    const name = this.expectName()
    const messaging = await this.#openMessaging(name)
    this.#name = name
    this.#open = { ...messaging, incoming: new Incoming(messaging.messenger, messaging.marks) }
    return this.#open
  }

  /** @throws ClientError `no-name` */
  expectName(): string {
    if (this.name !== undefined) return this.name
    const sentence =
      this.#names.length === 0
        ? 'This home has no name yet. Register one with register(name).'
        : `This home has several names: ${this.#names.join(', ')}. Choose one with the option name.`
    throw new ClientError('no-name', sentence)
  }

  async #openMessaging(name: string): Promise<Messaging> {
    const { place, client, listeners } = this.#parts
    if (!(await place.keys.list()).some((key) => key.name === name)) {
      throw new ClientError(
        'no-name',
        `This home does not have the name '${name}'. Register it with register().`,
      )
    }
    const call = { timeoutMs: this.timeoutMs, signal: this.signal }
    const device = await deviceOf(place, name, client, call)
    if (device === undefined) throw await this.#unlisted(name)
    // One at a time works with what is here.
    await this.#closeReader()
    const messaging = await openMessaging({
      ...this.#common(name, device),
      client,
      onEvent: listeners.tell,
    })
    this.#goOn(messaging)
    return messaging
  }

  /** Whoever logs in sends what a program before has not finished, and who stays goes on with old messages. */
  #goOn({ files, messenger, history }: Messaging): void {
    const { listeners } = this.#parts
    files.onProgress(listeners.tell)
    if (!this.isWriting) files.goOn()
    // Whoever writes lets nothing else leave at that time.
    if (!this.isWriting) this.#companion?.goOn()
    if (!this.isStaying) return
    const begin = async () => (await history()).goOn()
    if (messenger.transfers.list().some(({ state }) => state === 'going')) void begin()
    else {
      const stop = messenger.onEvent(({ kind }) => {
        if (kind !== 'history-progress') return
        stop()
        void begin()
      })
    }
  }

  async #unlisted(name: string): Promise<ClientError> {
    return (await this.#parts.command?.unlisted(name)) ?? notListed(name)
  }

  #common(name: string, device: Uint8Array) {
    const { place, federationId, options, command, signatures } = this.#parts
    const { receiptDelayMs, isDirect = false, fetchesPictures = false } = options
    return {
      place,
      federationId,
      signatures,
      name,
      device,
      timeoutMs: this.timeoutMs,
      isDirect,
      fetchesPictures,
      signal: this.signal,
      isWriting: this.isWriting,
      timings: paceOf(receiptDelayMs, command && !command.isStaying && !command.isWriting),
    }
  }

  /** Lets what is on its way leave, and closes what nobody else uses. Safe to call twice. */
  close(): Promise<void> {
    this.#closed ??= this.#close()
    return this.#closed
  }

  async #close(): Promise<void> {
    const { place, client, others } = this.#parts
    const closeClient = async () => (others === undefined ? client?.close() : undefined)
    try {
      if (this.#open !== undefined) {
        this.#open.incoming.end()
        await this.#letLeave(this.#open)
      }
      await this.#letBallotsLeave()
      this.#closing.abort()
      await this.#companion?.close()
      // Whatever opens just now ends with the client.
      if (this.#open === undefined) await closeClient()
      const last = this.#open ?? (await this.#opening?.catch(() => undefined))
      await last?.messenger.close()
      await this.#closeReader()
      await closeClient()
      await last?.incoming.settled()
    } finally {
      if (others === undefined) await place.close()
      else others.onClosed()
    }
  }

  async #letBallotsLeave(): Promise<void> {
    const { client, goesOn = false, command } = this.#parts
    if (client === undefined || goesOn) return
    const patienceMs = Math.min(leavingMsMax, this.timeoutMs)
    await this.#companion?.settle(patienceMs, command?.signal ?? this.signal)
  }

  async #letLeave({ messenger, pending }: Messaging): Promise<void> {
    const { client, goesOn = false, command } = this.#parts
    const { signal = this.signal } = command ?? {}
    if (client === undefined || goesOn || signal.aborted) return
    // What cannot be changed now, since the disk is full, leaves the next time.
    await messenger.hurry().catch(() => {})
    if (pending.untried > 0) command?.onLeaving?.()
    await pending.settle(Math.min(leavingMsMax, this.timeoutMs), signal)
  }
}

function notListed(name: string): ClientError {
  const sentence = `This device has not been added to '${name}'. After a restore, call replaceDevices(); otherwise call devices.add() on the device with the owner key.`
  return new ClientError('not-owner', sentence)
}

/** MLS and the messenger are needed only once there is a name, so the chat page fetches them then. */
async function openMessaging(parts: MessagingParts): Promise<Messaging> {
  return (await import('./messaging.js')).openMessaging(parts)
}
