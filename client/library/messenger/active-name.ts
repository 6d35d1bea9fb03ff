/**
 * Manages the active name, as which a Rookery sends and receives. Its messenger is opened on first use, and closed with
 * the Rookery.
 */
import type { SignatureVerifier } from '../../../proto/signatures/signatures.js'
import type { CallOptions, Client } from '../../core/connect.js'
import { timeoutMsDefault } from '../../core/default-timeouts.js'
import { ClientError } from '../../core/errors.js'
import { normalizeName } from '../../core/names/lookup.js'
import { deviceKeysOrOwnerKey } from '../../core/names/own-keys.js'
import type { CountChecks } from '../../core/polls/count-result.js'
import type { Messenger } from '../../messaging/messenger.js'
import { timingsForReceiptDelay } from '../../messaging/runtime/timings.js'
import type { TrafficControl } from '../../mixnet/traffic-modes.js'
import type { HomeStorage } from '../homes/storage-location.js'
import { flushMsMax } from '../limits.js'
import type { EventListenerSet } from '../listeners.js'
import type { CommonOptions } from '../rookery.js'
import { IncomingQueue } from './incoming-queue.js'
import type { MessagingDeps, MessagingServices } from './messaging.js'
import { findDeviceKey } from './own-names.js'
import type { WaitLimits } from './wait-for-condition.js'

/** The options that only a command of `rookery` sets. A program that uses the library has none. */
export interface CommandOptions {
  /** Aborts the wait for unsent messages during `close`. */
  readonly signal: AbortSignal
  /**
   * Whether the command only sends, and so logs in only if it has to fetch. Nodes see who logs in, and could link the
   * envelope that follows to that login.
   */
  readonly isWriting: boolean
  /** Whether the command downloads files. Nodes know whom those wait for, so receipts are held back as after a login. */
  readonly isDownloading?: boolean
  /** Whether the command keeps running until it is stopped, as a program does. */
  readonly isStaying?: boolean
  /** Creates the error for a name that does not list this device. Its message tells the user which command to run. */
  readonly notListedError: (name: string) => Promise<ClientError>
  /** Called if `close` has to wait for unsent messages. */
  readonly onLeaving?: () => void
}

/** A task that runs in the background beside the messenger of an active name, such as sending ballots or renewing records. */
export interface BackgroundTask {
  /** Resumes the work that an earlier run has left unfinished. */
  resume(): void
  /** Waits up to `timeoutMs` for the work that is due to be sent. */
  settle?(timeoutMs: number, signal: AbortSignal): Promise<void>
  /** Stops the task, and resolves when nothing is in progress any more. */
  close(): Promise<void>
}

/** The link from an active name to the other active names that share its storage and client. */
export interface OtherActiveNames {
  /** Whether none of the others acts as this name. */
  readonly isFree: (name: string) => boolean
  /** Called when this active name has closed its own resources. */
  readonly onClosed: () => void
}

export interface ActiveNameDeps {
  readonly place: HomeStorage
  /** Undefined when offline. */
  readonly client: Client | undefined
  /** Controls the client's transport. Undefined if the transport has no traffic modes. */
  readonly trafficControl?: TrafficControl | undefined
  /** The id of the federation, 32 bytes. */
  readonly federationId: Uint8Array
  readonly options: CommonOptions
  readonly listeners: EventListenerSet
  /** Loads native signature checks, which count ballots faster than the portable code that browsers use. */
  readonly countChecks?: (() => Promise<CountChecks>) | undefined
  /** Verifies signatures. Defaults to the implementation in plain JavaScript. */
  readonly signatures?: SignatureVerifier | undefined
  /** Undefined if this is the only active name, which then also closes the client and the storage. */
  readonly others?: OtherActiveNames
  /** Whether the storage will be opened again soon. If so, `close` does not wait for unsent messages. */
  readonly reopensSoon?: boolean | undefined
  /** Set for a command of `rookery`. Undefined for a program that uses the library. */
  readonly command?: CommandOptions | undefined
}

export interface OpenMessaging extends MessagingServices {
  readonly incoming: IncomingQueue
}

export class ActiveName {
  readonly timeoutMs: number
  readonly #deps: ActiveNameDeps
  /** The user's names that the storage had when it was opened. */
  readonly #names: readonly string[]
  readonly #closing = new AbortController()
  #name: string | undefined
  #opening: Promise<OpenMessaging> | undefined
  /** False if the name was found not to list this device, and this home has not changed the registration since. */
  #mayBeListed = true
  #open: OpenMessaging | undefined
  #closed: Promise<void> | undefined
  /** An offline messenger for reading the stored messages of a name that does not list this device. */
  #reader: Promise<MessagingServices> | undefined
  readonly #backgroundTasks: BackgroundTask[] = []

  constructor(deps: ActiveNameDeps, names: readonly string[]) {
    const { name, timeoutMs } = deps.options
    this.timeoutMs = timeoutMs ?? timeoutMsDefault
    this.#deps = deps
    this.#names = names
    this.#name = name === undefined ? undefined : normalizeName(name)
  }

  /**
   * The chosen name, or else the home's only one. Undefined if the home has no name yet, or has several and none was
   * chosen.
   */
  get name(): string | undefined {
    return this.#name ?? (this.#names.length === 1 ? this.#names[0] : undefined)
  }

  /** Adds a background task, which resumes when the messenger opens and is closed with it. */
  addBackgroundTask(task: BackgroundTask): void {
    this.#backgroundTasks.push(task)
  }

  /** A signal that is aborted during `close`, to end all remaining waits. */
  get signal(): AbortSignal {
    return this.#closing.signal
  }

  /** The messenger if it is open. Undefined until a call has needed it. */
  get openMessenger(): Messenger | undefined {
    return this.#open?.messenger
  }

  get isWriting(): boolean {
    return this.#deps.command?.isWriting ?? false
  }

  /** Whether the process keeps running until it is stopped, unlike a short-lived command. */
  get isStaying(): boolean {
    const { command } = this.#deps
    return command === undefined || (command.isStaying ?? false)
  }

  waitLimitsFor(call: CallOptions = {}): WaitLimits {
    return { timeoutMs: call.timeoutMs ?? this.timeoutMs, signals: [call.signal, this.signal] }
  }

  /** @throws ClientError `closed` if `close` has been called */
  assertOpen(): void {
    if (this.#closed !== undefined) throw new ClientError('closed', 'This Rookery is closed.')
  }

  /**
   * Returns the client.
   * @throws ClientError `closed`, or `unreachable` when offline
   */
  requireClient(): Client {
    this.assertOpen()
    const { client } = this.#deps
    if (client !== undefined) return client
    throw new ClientError('unreachable', 'This Rookery was opened offline.')
  }

  /**
   * Makes a name that has just listed this device the active one, unless another is active already.
   * @returns Whether it is now the active name.
   */
  activateIfNoneActive(name: string): boolean {
    this.#mayBeListed = true
    const isFree = this.#deps.others?.isFree(name) ?? true
    if (isFree && this.#opening === undefined) this.#name ??= name
    return this.name === name
  }

  /**
   * Returns the messenger, and opens it on first use.
   * @throws ClientError `closed`, `no-name`, `not-owner`, and the errors of opening a messenger
   */
  async getOrOpenMessenger(): Promise<Messenger> {
    this.assertOpen()
    return (await this.getOrOpenMessaging()).messenger
  }

  /**
   * Returns the messaging for read-only calls. It works even if the name does not list this device, because a restored
   * home has its history before it is added.
   * @throws The same errors as `messenger`, except that an unlisted device is no error.
   */
  async messagingForReading(): Promise<MessagingServices> {
    this.assertOpen()
    if (!this.#mayBeListed && this.#opening === undefined) return this.#openReadOnlyMessaging()
    try {
      return await this.getOrOpenMessaging()
    } catch (error) {
      if (this.#mayBeListed || !(error instanceof ClientError)) throw error
      const sentence = `${error.message} Until then, you can read the messages on this device.`
      this.#deps.listeners.tell({ kind: 'warning', code: 'not-listed', sentence })
      return this.#openReadOnlyMessaging()
    }
  }

  /**
   * Opens the offline messenger that only reads stored messages.
   * @throws ClientError `not-owner` if this home has no key of the name
   */
  #openReadOnlyMessaging(): Promise<MessagingServices> {
    const open = async () => {
      const { place: storage } = this.#deps
      const name = this.requireName()
      const device = deviceKeysOrOwnerKey(await storage.keys.list(), name).at(-1)?.publicKey
      if (device === undefined) throw await this.#deviceNotListedError(name)
      return importAndOpenMessaging({
        ...this.#commonMessagingOptions(name, device),
        client: undefined,
        onEvent: () => {},
      })
    }
    this.#reader ??= open().catch((error: unknown) => {
      this.#reader = undefined
      throw error
    })
    return this.#reader
  }

  async #closeReadOnlyMessaging(): Promise<void> {
    const reader = await this.#reader?.catch(() => undefined)
    this.#reader = undefined
    await reader?.messenger.close()
  }

  /**
   * Returns the messenger with its services, and opens them on first use.
   * @throws The same errors as `messenger`.
   */
  getOrOpenMessaging(): Promise<OpenMessaging> {
    this.#opening ??= this.#openActiveNameMessaging().catch((error: unknown) => {
      this.#opening = undefined
      // If the Rookery was closed during the opening, throw `closed` instead.
      this.assertOpen()
      // Remember the outcome, so that read-only calls need not look the name up again.
      if (error instanceof ClientError && error.code === 'not-owner') this.#mayBeListed = false
      throw error
    })
    return this.#opening
  }

  async #openActiveNameMessaging(): Promise<OpenMessaging> {
    const name = this.requireName()
    const messaging = await this.#openMessaging(name)
    this.#name = name
    this.#open = { ...messaging, incoming: new IncomingQueue(messaging.messenger, messaging.marks) }
    return this.#open
  }

  /**
   * Returns the active name.
   * @throws ClientError `no-name`
   */
  requireName(): string {
    if (this.name !== undefined) return this.name
    const sentence =
      this.#names.length === 0
        ? 'This home has no name yet. Register one with register(name).'
        : `This home has several names: ${this.#names.join(', ')}. Choose one with the option name.`
    throw new ClientError('no-name', sentence)
  }

  async #openMessaging(name: string): Promise<MessagingServices> {
    const { place: storage, client, listeners } = this.#deps
    if (!(await storage.keys.list()).some((key) => key.name === name)) {
      throw new ClientError(
        'no-name',
        `This home does not have the name '${name}'. Register it with register().`,
      )
    }
    const call = { timeoutMs: this.timeoutMs, signal: this.signal }
    const device = await findDeviceKey(storage, name, client, call)
    if (device === undefined) throw await this.#deviceNotListedError(name)
    // Only one messenger at a time may use the message store.
    await this.#closeReadOnlyMessaging()
    const messaging = await importAndOpenMessaging({
      ...this.#commonMessagingOptions(name, device),
      client,
      onEvent: listeners.tell,
    })
    this.#resumeBackgroundWork(messaging)
    return messaging
  }

  /**
   * Resumes the work of an earlier run. A process that logs in resumes file transfers and ballots, and one that keeps
   * running also resumes history transfers.
   */
  #resumeBackgroundWork({ files, messenger, history }: MessagingServices): void {
    const { listeners } = this.#deps
    files.onProgress(listeners.tell)
    if (!this.isWriting) files.resumeUploads()
    // A send-only command sends nothing else at the same time, not even ballots.
    if (!this.isWriting) for (const task of this.#backgroundTasks) task.resume()
    if (!this.isStaying) return
    const resumeHistory = async () => (await history()).resumeUnfinished()
    if (messenger.transfers.list().some(({ state }) => state === 'going')) void resumeHistory()
    else {
      const unsubscribe = messenger.onEvent(({ kind }) => {
        if (kind !== 'history-progress') return
        unsubscribe()
        void resumeHistory()
      })
    }
  }

  async #deviceNotListedError(name: string): Promise<ClientError> {
    return (await this.#deps.command?.notListedError(name)) ?? notListedError(name)
  }

  #commonMessagingOptions(name: string, device: Uint8Array) {
    const { place: storage, federationId, options, command, signatures } = this.#deps
    const { receiptDelayMs, isDirect = false, fetchesPictures = false } = options
    return {
      place: storage,
      federationId,
      signatures,
      name,
      device,
      timeoutMs: this.timeoutMs,
      isDirect,
      fetchesPictures,
      signal: this.signal,
      isWriting: this.isWriting,
      timings: timingsForReceiptDelay(
        receiptDelayMs,
        command && !command.isStaying && (!command.isWriting || command.isDownloading),
      ),
    }
  }

  /**
   * Waits briefly for unsent messages, and closes everything that no other active name uses. It is safe to call more
   * than once.
   */
  close(): Promise<void> {
    this.#closed ??= this.#close()
    return this.#closed
  }

  async #close(): Promise<void> {
    const { place: storage, client, others } = this.#deps
    const closeClient = async () => (others === undefined ? client?.close() : undefined)
    try {
      if (this.#open !== undefined) {
        this.#open.incoming.endAllLoops()
        await this.#waitForUnsentMessages(this.#open)
      }
      await this.#settleBackgroundTasks()
      this.#closing.abort()
      for (const task of this.#backgroundTasks) await task.close()
      // Closing the client makes an opening that is still in progress fail.
      if (this.#open === undefined) await closeClient()
      const last = this.#open ?? (await this.#opening?.catch(() => undefined))
      await last?.messenger.close()
      await this.#closeReadOnlyMessaging()
      await closeClient()
      await last?.incoming.stopAndFlushReadMarks()
    } finally {
      if (others === undefined) await storage.close()
      else others.onClosed()
    }
  }

  async #settleBackgroundTasks(): Promise<void> {
    const { client, reopensSoon: goesOn = false, command } = this.#deps
    if (client === undefined || goesOn) return
    const flushMs = Math.min(flushMsMax, this.timeoutMs)
    for (const task of this.#backgroundTasks)
      await task.settle?.(flushMs, command?.signal ?? this.signal)
  }

  async #waitForUnsentMessages({ messenger, pending }: MessagingServices): Promise<void> {
    const { client, reopensSoon: goesOn = false, command } = this.#deps
    const { signal = this.signal } = command ?? {}
    if (client === undefined || goesOn || signal.aborted) return
    // If the disk is full, the delayed messages cannot be rescheduled, and are sent in the next run.
    await messenger.hurry().catch(() => {})
    if (pending.untried > 0) command?.onLeaving?.()
    await pending.settle(Math.min(flushMsMax, this.timeoutMs), signal)
  }
}

function notListedError(name: string): ClientError {
  const sentence = `This device has not been added to '${name}'. After a restore, call replaceDevices(); otherwise call devices.add() on the device with the owner key.`
  return new ClientError('not-owner', sentence)
}

/** MLS and the messenger are needed only once there is a name, so the chat page fetches them then. */
async function importAndOpenMessaging(deps: MessagingDeps): Promise<MessagingServices> {
  return (await import('./messaging.js')).openMessaging(deps)
}
