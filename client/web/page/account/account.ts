/**
 * Keeps this browser's home (the user's encrypted database) open. The account starts offline, so that the user can read
 * and write at once, and connects as soon as it can. It reconnects automatically until it is closed.
 */

import { type Signal, signal } from '@preact/signals'
import { retryDelayMs } from '../../../../proto/basics/exponential-delay.js'
import {
  type BrowserHome,
  ClientError,
  type ConnectionOptions,
  type FederationInvite,
  type Freshness,
  needsFreshnessNotice,
  openBrowserHome,
  type PageMixnet,
  type Rookery,
  type RookeryEvent,
  type Suspension,
  type TransportState,
  type Vault,
  type WordsOptions,
} from '../../../library/browser.js'
import { connectTimeoutMs } from '../limits.js'
import { ConnectionMonitor, type ConnectionStatus } from './connection-status.js'
import { secretScryptCost } from './home-secret.js'
import { retryAfterHandover } from './retry-after-handover.js'
import type { PageTraffic } from './traffic.js'

export interface AccountOptions {
  readonly home: string
  readonly secret: string
  readonly invite: FederationInvite
  readonly mixnet: PageMixnet
  readonly isDirect: boolean
  readonly traffic: PageTraffic
}

const reconnectDelays = { firstMs: 1_000, longestMs: 60_000 }
/** How long a connection whose messenger cannot start stays open for the user's decision, before the next attempt. */
const decisionWaitMs = 10 * 60_000

/** A promise of a Rookery instance that is not available yet, together with the function that resolves it. */
interface DeferredRookery {
  readonly rookery: Promise<Rookery>
  /** Resolves the promise. Further calls have no effect. */
  readonly tell: (rookery: Rookery) => void
  readonly isHere: () => boolean
}

function createDeferredRookery(): DeferredRookery {
  let isHere = false
  let resolve = (_rookery: Rookery) => {}
  const rookery = new Promise<Rookery>((take) => {
    resolve = take
  })
  const tell = (one: Rookery) => {
    isHere = true
    resolve(one)
  }
  return { rookery, tell, isHere: () => isHere }
}

export class Account {
  readonly reach: Signal<ConnectionStatus>
  /** True if this browser was removed from the name's devices. It can then only read its stored messages. */
  readonly isDeviceRemoved = signal(false)
  /** True if a home node has left the federation or the name has only one, and this browser could not change that. */
  readonly needsOtherHomeNodes = signal(false)
  /** Whether envelopes have expired unfetched, until the user dismisses the notice. */
  readonly hasMailboxGap = signal(false)
  /** Counts the events and decisions about a recovery of the federation. */
  readonly recoveryEvents = signal(0)
  /** Counts the warnings about changes of the user's name, and their dismissals. */
  readonly nameWarningEvents = signal(0)
  /** Why and since when keys could not be confirmed, while the user should be told. */
  readonly unconfirmed: Signal<Freshness | undefined> = signal(undefined)
  /** The suspension of the active name, if the operators have suspended it. */
  readonly suspension: Signal<Suspension | undefined> = signal(undefined)
  /** The Rookery that connected last. Unlike `waitForOnlineRookery`, it is set even if its messenger cannot start. */
  readonly connected: Signal<Rookery | undefined> = signal(undefined)
  /** The active name, if any. */
  readonly name: Signal<string | undefined> = signal(undefined)
  /** Incremented when an owner key replacement that began in an earlier visit has completed. */
  readonly keysFinished = signal(0)
  /**
   * Incremented whenever another Rookery instance takes over, or the active name changes. Subscribers then reload,
   * because data read from the previous instance may be stale.
   */
  readonly turn = signal(0)
  readonly onEvent: (listener: (event: RookeryEvent) => void) => () => void
  /** Encrypts the data that the page stores itself, in the same way as the home database encrypts messages. */
  readonly vault: Vault
  readonly #options: AccountOptions
  /** The name from which this browser was removed, if the browser has no other name. */
  readonly #removedFromName: string | undefined
  readonly #monitor: ConnectionMonitor
  readonly #home: BrowserHome
  readonly #closing = new AbortController()
  #current: Promise<Rookery>
  #online = createDeferredRookery()
  /** Resolves once the account is online and the name lists this browser as a device. */
  #listed = createDeferredRookery()
  /** The callbacks that end the current retry delays early. */
  readonly #retryWakers = new Set<() => void>()
  readonly #connecting: Promise<void>

  /**
   * Opens the home database and starts connecting in the background.
   * @throws HomeError `locked` if another tab has it open, `passphrase` or `damaged`.
   */
  static async open(options: AccountOptions): Promise<Account> {
    const { home, secret } = options
    const stored = await openBrowserHome({ home, passphrase: secret, scryptCost: secretScryptCost })
    const former = await stored.droppedName(options.invite.federationId)
    // Cover traffic starts before connecting, because a returning user's first packets must be paced too.
    if ((await stored.names()).length > 0) options.traffic.startCoverTraffic()
    const account = new Account(options, stored, await stored.vault(), former)
    const { name, devices, ownerKeyLocation } = await account.#current
    const requests = await devices.requests()
    // If this browser has only asked to become a device of the name, the name is not shown until the request is
    // approved. The words of a paper key need no approval.
    const isAwaitingApproval = former === undefined && requests.some((one) => one.name === name)
    if (!isAwaitingApproval || (await ownerKeyLocation()) === 'paper') account.name.value = name
    return account
  }

  /** The settings that a connection check needs. */
  get connectionSettings(): Pick<AccountOptions, 'home' | 'invite' | 'mixnet'> {
    const { home, invite, mixnet } = this.#options
    return { home, invite, mixnet }
  }

  private constructor(
    options: AccountOptions,
    home: BrowserHome,
    vault: Vault,
    former: string | undefined,
  ) {
    this.#options = options
    this.#removedFromName = former
    this.#home = home
    this.vault = vault
    this.onEvent = home.onEvent
    this.#monitor = new ConnectionMonitor({
      isDeviceOffline: () => !navigator.onLine,
      ping: async () => (await this.#current).client?.ping(),
    })
    this.reach = this.#monitor.reach
    let homeNodes = ''
    this.onEvent((event) => {
      if (event.kind === 'warning' && event.code === 'home-nodes')
        this.needsOtherHomeNodes.value = true
      if (event.kind === 'federation-recovery' || event.kind === 'name-conflict')
        this.recoveryEvents.value += 1
      if (event.kind === 'warning' && event.code === 'mailbox-gap') this.hasMailboxGap.value = true
      if (event.kind === 'name-warning') this.nameWarningEvents.value += 1
      if (event.kind === 'freshness-changed')
        this.unconfirmed.value = needsFreshnessNotice(event.freshness) ? event.freshness : undefined
      if (event.kind !== 'home-state') return
      const before = homeNodes
      homeNodes = event.homes.map(({ node }) => node).join()
      if (homeNodes !== before) this.needsOtherHomeNodes.value = false
      this.#monitor.handleHomeStates(event.homes)
      this.suspension.value = event.homes.find(({ suspension }) => suspension)?.suspension
      if (this.suspension.value !== undefined) return
      // Home nodes accept logins only from devices that the name lists, so their state shows whether this one is
      // listed.
      const isLive = event.homes.some(({ state }) => state === 'live')
      const isRefused = event.homes.some(({ state }) => state === 'refused')
      // Wakes `#awaitListing`, so that it checks the device list at once.
      if (isLive && this.isDeviceRemoved.value) this.hurry()
      if (isLive) this.isDeviceRemoved.value = false
      else if (isRefused) void this.#checkWhetherRemoved().catch(() => {})
    })
    addEventListener('online', this.#handleNetworkChange)
    addEventListener('offline', this.#handleNetworkChange)
    this.#current = this.#openRookery(undefined)
    this.#connecting = this.#runReconnectLoop()
  }

  /**
   * Returns the current Rookery instance, which may be offline. Use it to read history and for work that can be queued.
   */
  rookery(): Promise<Rookery> {
    return this.#current
  }

  /**
   * Returns a Rookery instance that may send messages and make changes for the name. After a restore from a backup,
   * this waits until the name lists this browser as a device.
   */
  waitForSendableRookery(): Promise<Rookery> {
    return this.#isRestoredFromBackup(this.name.value) ? this.#listed.rookery : this.#current
  }

  /** Makes a change that is safe to repeat, even if another Rookery instance takes over meanwhile. */
  change<Result>(work: (rookery: Rookery) => Promise<Result>): Promise<Result> {
    return retryAfterHandover(() => this.waitForSendableRookery(), work)
  }

  /**
   * Returns a connected Rookery instance, waiting until nodes are reachable. It also resolves if the name does not list
   * this browser.
   */
  waitForOnlineRookery(): Promise<Rookery> {
    return this.#online.rookery
  }

  /** Ends the current retry delays, so that the next attempt starts at once. */
  hurry(): void {
    for (const end of [...this.#retryWakers]) end()
  }

  /**
   * Makes this browser a device of the name again, using the owner key that it still has, or its words.
   * @throws ClientError as `replaceDevices` does.
   */
  async readdThisDeviceToName(options: WordsOptions): Promise<void> {
    await (await this.waitForOnlineRookery()).replaceDevices(options)
    this.hurry()
  }

  /**
   * Registers a name and makes it the active one.
   * @throws ClientError as `Rookery.register` does.
   */
  async register(typed: string, invitation?: string): Promise<void> {
    const { name } = await (await this.waitForOnlineRookery()).register(
      typed,
      invitation ? { invitation } : {},
    )
    this.setActiveName(name)
  }

  /** Records the active name, after this browser has registered it, recovered it or been added to it. */
  setActiveName(name: string): void {
    this.name.value = name
    this.turn.value += 1
  }

  /**
   * Returns the name's current public owner key, or undefined if there is no name or the private key is on another
   * device.
   */
  async ownerKeyHere(): Promise<Uint8Array | undefined> {
    const { name } = await this.#current
    return name === undefined ? undefined : this.#home.ownerKey(name)
  }

  /** Closes the home database, so that another tab can open it. */
  async close(): Promise<void> {
    if (this.#closing.signal.aborted) return
    this.#closing.abort()
    removeEventListener('online', this.#handleNetworkChange)
    removeEventListener('offline', this.#handleNetworkChange)
    this.#monitor.close()
    this.hurry()
    const last = await this.#current.catch(() => undefined)
    await last?.close()
    await this.#connecting
    await this.#home.close()
  }

  readonly #handleNetworkChange = (): void => void this.#monitor.handleNetworkChange()

  #openRookery(connection: ConnectionOptions | undefined): Promise<Rookery> {
    const { invite, mixnet, isDirect } = this.#options
    return this.#home.openRookery({
      invite,
      mixnet,
      connection,
      isDirect,
      fetchesPictures: (conversation) => this.#options.traffic.downloadsPicturesIn(conversation),
      name: this.#removedFromName,
      timeoutMs: connectTimeoutMs,
      signal: this.#closing.signal,
    })
  }

  async #runReconnectLoop(): Promise<void> {
    const { signal: closed } = this.#closing
    for (let attempt = 0; !closed.aborted; attempt++) {
      this.#monitor.recordAttemptStarted()
      try {
        await this.#connectAndRunUntilLost(() => {
          attempt = 0
        })
      } catch (error) {
        if (closed.aborted) return
        this.#monitor.recordConnectionFailed((error as Error).message)
      }
      await this.#waitBeforeRetry(retryDelayMs(attempt, reconnectDelays))
    }
  }

  /**
   * Connects, and runs until the connection fails for good or the account is closed.
   * @throws ClientError
   */
  async #connectAndRunUntilLost(onOnline: () => void): Promise<void> {
    let onFailed = (_reason: string | undefined) => {}
    const failed = new Promise<string | undefined>((resolve) => {
      onFailed = resolve
    })
    const onState = (state: TransportState, reason?: string) => {
      if (state === 'failed' || state === 'closed') onFailed(reason)
      else this.#monitor.handleTransportState(state, reason)
    }
    const online = await this.#openRookery({
      trafficControl: this.#options.traffic.control,
      onState,
    })
    // `close` has already taken the current instance, so nothing else would close this one.
    if (this.#closing.signal.aborted) return online.close()
    this.connected.value = online
    const isListed = await this.#replaceRookeryInstance(online).catch(async (error: unknown) => {
      await this.#waitForRecoveryDecision(online, error).finally(() => online.close())
      throw error
    })
    onOnline()
    this.isDeviceRemoved.value = !isListed
    this.#monitor.recordConnectionOpened()
    this.#online.tell(online)
    if (isListed) this.#listed.tell(online)
    else void this.#pollUntilDeviceListed(online)
    const reason = await failed
    this.#online = createDeferredRookery()
    if (this.#listed.isHere()) this.#listed = createDeferredRookery()
    if (this.#closing.signal.aborted) return
    await this.#replaceRookeryInstance(undefined)
    throw new ClientError('unreachable', reason ?? 'The connection has ended.')
  }

  /** Keeps a connection open if its messenger needs a decision about a federation recovery, which needs the connection. */
  async #waitForRecoveryDecision(online: Rookery, error: unknown): Promise<void> {
    if (!(error instanceof ClientError && error.details.recovery)) return
    // The user may have decided while the messenger was still trying to start.
    const { pending, conflicts, nodesNeedingInvite } = await online.federationRecovery.status()
    const isDue = pending.length + conflicts.length + nodesNeedingInvite > 0
    if (isDue) await this.#waitBeforeRetry(decisionWaitMs)
  }

  /**
   * Replaces the current Rookery instance. Only one messenger at a time may use the home database, so the old instance
   * is closed before the new one's messenger starts.
   * @param next The connected instance, or undefined to continue offline.
   * @returns False if the name does not list this browser. It can then still query nodes, and change the registration
   *   if it has the owner key.
   * @throws ClientError if the new messenger cannot start for another reason. The account then continues offline, and
   *   the caller must close `next`.
   */
  async #replaceRookeryInstance(next: Rookery | undefined): Promise<boolean> {
    const former = this.#current
    const changing = (async () => {
      await (await former).close()
      if (next === undefined) return { rookery: await this.#openRookery(undefined) }
      try {
        await this.#startMessenger(next)
        return { rookery: next }
      } catch (error) {
        if (isNotOwner(error)) return { rookery: next, isListed: false }
        return { rookery: await this.#openRookery(undefined), error }
      }
    })()
    this.#current = changing.then(({ rookery }) => rookery)
    const { error, isListed = true } = await changing
    this.turn.value += 1
    if (error !== undefined) throw error
    return isListed
  }

  /**
   * Completes any pending key or device replacement, then starts the messenger.
   * @throws ClientError `not-owner` if the name does not list this browser.
   */
  #startMessenger(next: Rookery): Promise<void> {
    return this.#home.resume(next, {
      timeoutMs: connectTimeoutMs,
      signal: this.#closing.signal,
      onKeyReplaced: () => {
        this.keysFinished.value += 1
      },
    })
  }

  /** Polls until the name lists this browser. The user may add it on another device, or here with the owner key. */
  async #pollUntilDeviceListed(online: Rookery): Promise<void> {
    for (let attempt = 0; ; attempt++) {
      await this.#waitBeforeRetry(retryDelayMs(attempt, reconnectDelays))
      if (this.#closing.signal.aborted || (await this.#current) !== online) return
      const isListed = await this.#startIfListed(online).catch(() => false)
      if (isListed) break
    }
    this.isDeviceRemoved.value = false
    this.turn.value += 1
    this.#listed.tell(online)
  }

  /**
   * Returns whether the name lists this browser, and starts the messenger if so.
   * @throws ClientError
   */
  async #startIfListed(online: Rookery): Promise<boolean> {
    const devices = await online.devices.list()
    if (!devices.some(({ isHere }) => isHere)) return false
    await online.start()
    return true
  }

  async #checkWhetherRemoved(): Promise<void> {
    const devices = await (await this.#current).devices.list()
    this.isDeviceRemoved.value = !devices.some(({ isHere }) => isHere)
  }

  #isRestoredFromBackup(name: string | undefined): boolean {
    return name !== undefined && this.#home.isRestored(name)
  }

  /** Waits for `ms`, or until `hurry` is called, the device goes online, or the account is closed. */
  async #waitBeforeRetry(ms: number): Promise<void> {
    if (this.#closing.signal.aborted) return
    return new Promise((resolve) => {
      const end = () => {
        clearTimeout(timer)
        removeEventListener('online', end)
        this.#retryWakers.delete(end)
        resolve()
      }
      const timer = setTimeout(end, ms)
      this.#retryWakers.add(end)
      addEventListener('online', end)
    })
  }
}

function isNotOwner(error: unknown): boolean {
  return error instanceof ClientError && error.code === 'not-owner'
}
