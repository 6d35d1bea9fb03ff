/**
 * The home of this browser, open: at once without a connection, so that everything can be read and written, and with one as
 * soon as there is any. It connects again by itself for as long as it is open.
 */
import { type Signal, signal } from '@preact/signals'
import { retryDelayMs } from '../../../../proto/basics/exponential-delay.js'
import {
  type BrowserHome,
  type CarrierState,
  ClientError,
  type ConnectionOptions,
  type Invite,
  openBrowserHome,
  type PageMixnet,
  type Rookery,
  type RookeryEvent,
  type Vault,
} from '../../../library/browser.js'
import { secretScryptCost } from './home-secret.js'
import { type Reach, ReachWatch } from './reach.js'
import type { PageTraffic } from './traffic.js'

export interface AccountOptions {
  readonly home: string
  readonly secret: string
  readonly invite: Invite
  readonly mixnet: PageMixnet
  readonly isDirect: boolean
  readonly traffic: PageTraffic
}

const delays = { firstMs: 1_000, longestMs: 60_000 }
const connectMs = 60_000

/** A Rookery that is not there yet, for all who wait for it. */
interface Coming {
  readonly rookery: Promise<Rookery>
  /** Once more changes nothing. */
  readonly tell: (rookery: Rookery) => void
  readonly isHere: () => boolean
}

function coming(): Coming {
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
  readonly reach: Signal<Reach>
  /** The name has dropped this browser, which can read what is here, and nothing else. */
  readonly isDropped = signal(false)
  /** Who speaks. */
  readonly name: Signal<string | undefined> = signal(undefined)
  /** Counts up when a new owner key that was begun with in an earlier visit is there. */
  readonly keysFinished = signal(0)
  /** Counts up whenever another Rookery takes over: what was read from the one before may be older. */
  readonly turn = signal(0)
  readonly onEvent: (listener: (event: RookeryEvent) => void) => () => void
  /** Seals what the page itself keeps, as the home seals messages. */
  readonly vault: Vault
  readonly #options: AccountOptions
  /** Has dropped this browser. */
  readonly #former: string | undefined
  readonly #watch: ReachWatch
  readonly #home: BrowserHome
  readonly #closing = new AbortController()
  #current: Promise<Rookery>
  #online = coming()
  /** Online, and the name lists this browser. */
  #listed = coming()
  /** Wake who waits before the next attempt. */
  readonly #pauses = new Set<() => void>()
  readonly #connecting: Promise<void>

  /** @throws HomeError `locked` (another page has it open), `passphrase`, `damaged` */
  static async open(options: AccountOptions): Promise<Account> {
    const { home, secret } = options
    const stored = await openBrowserHome({ home, passphrase: secret, scryptCost: secretScryptCost })
    const former = await stored.droppedName(options.invite.federationId)
    // The first packets of a returning user must be paced, too.
    if ((await stored.names()).length > 0) options.traffic.startCover()
    const account = new Account(options, stored, await stored.vault(), former)
    const { name, devices } = await account.#current
    const requests = await devices.requests()
    // A name that this browser only asked to speak for is shown once it may.
    const isOnlyAsked = former === undefined && requests.some((one) => one.name === name)
    if (!isOnlyAsked) account.name.value = name
    return account
  }

  private constructor(
    options: AccountOptions,
    home: BrowserHome,
    vault: Vault,
    former: string | undefined,
  ) {
    this.#options = options
    this.#former = former
    this.#home = home
    this.vault = vault
    this.onEvent = home.onEvent
    this.#watch = new ReachWatch({
      isDeviceOffline: () => !navigator.onLine,
      ping: async () => (await this.#current).client?.ping(),
    })
    this.reach = this.#watch.reach
    this.onEvent((event) => {
      if (event.kind !== 'home-state') return
      this.#watch.heedHomes(event.homes)
      // Home nodes let in only whom the name lists.
      const isLive = event.homes.some(({ state }) => state === 'live')
      const isRefused = event.homes.some(({ state }) => state === 'refused')
      // Whoever waits to be listed looks now.
      if (isLive && this.isDropped.value) this.hurry()
      if (isLive) this.isDropped.value = false
      else if (isRefused) void this.#lookWhetherDropped().catch(() => {})
    })
    addEventListener('online', this.#heedDevice)
    addEventListener('offline', this.#heedDevice)
    this.#current = this.#open(undefined)
    this.#connecting = this.#stayConnected()
  }

  /** For what needs nobody: the history, and texts that may wait. */
  rookery(): Promise<Rookery> {
    return this.#current
  }

  /** For what is said and decided: a restored home can do it once its name lists this browser. */
  speaking(): Promise<Rookery> {
    return this.#isRestored(this.name.value) ? this.#listed.rookery : this.#current
  }

  /** For what needs nodes: waits until they can be reached, also by a browser that the name does not list. */
  online(): Promise<Rookery> {
    return this.#online.rookery
  }

  /** Tries now instead of later. */
  hurry(): void {
    for (const end of [...this.#pauses]) end()
  }

  /** Lists this browser again, where the owner key still is. @throws ClientError as `replaceDevices` */
  async comeBack(): Promise<void> {
    await (await this.online()).replaceDevices()
    this.hurry()
  }

  /** Claims a name, which speaks from then on. @throws ClientError as `register` */
  async register(typed: string, invitation?: string): Promise<void> {
    const { name } = await (await this.online()).register(typed, invitation ? { invitation } : {})
    this.spoken(name)
  }

  /** A name is here now, by whatever way. */
  spoken(name: string): void {
    this.name.value = name
    this.turn.value += 1
  }

  /** The public key that has the name now. @returns undefined: its private part is on another device, or there is no name */
  async ownerKeyHere(): Promise<Uint8Array | undefined> {
    const { name } = await this.#current
    return name === undefined ? undefined : this.#home.ownerKey(name)
  }

  /** Gives the home back, so that another page may open it. */
  async close(): Promise<void> {
    if (this.#closing.signal.aborted) return
    this.#closing.abort()
    removeEventListener('online', this.#heedDevice)
    removeEventListener('offline', this.#heedDevice)
    this.#watch.close()
    this.hurry()
    const last = await this.#current.catch(() => undefined)
    await last?.close()
    await this.#connecting
    await this.#home.close()
  }

  readonly #heedDevice = (): void => void this.#watch.heedDevice()

  #open(connection: ConnectionOptions | undefined): Promise<Rookery> {
    const { invite, mixnet, isDirect } = this.#options
    return this.#home.openRookery({
      invite,
      mixnet,
      connection,
      isDirect,
      fetchesPictures: true,
      name: this.#former,
      timeoutMs: connectMs,
      signal: this.#closing.signal,
    })
  }

  async #stayConnected(): Promise<void> {
    const { signal: closed } = this.#closing
    for (let attempt = 0; !closed.aborted; attempt++) {
      this.#watch.begin()
      try {
        await this.#beOnline(() => {
          attempt = 0
        })
      } catch (error) {
        if (closed.aborted) return
        this.#watch.failed((error as Error).message)
      }
      await this.#pause(retryDelayMs(attempt, delays))
    }
  }

  /** Until the connection is given up, or the account is closed. @throws ClientError */
  async #beOnline(onOnline: () => void): Promise<void> {
    let onFailed = (_reason: string | undefined) => {}
    const failed = new Promise<string | undefined>((resolve) => {
      onFailed = resolve
    })
    const onState = (state: CarrierState, reason?: string) => {
      if (state === 'failed' || state === 'closed') onFailed(reason)
      else this.#watch.heedCarrier(state, reason)
    }
    const online = await this.#open({ trafficControl: this.#options.traffic.control, onState })
    const isListed = await this.#change(online)
    onOnline()
    this.isDropped.value = !isListed
    this.#watch.opened()
    this.#online.tell(online)
    if (isListed) this.#listed.tell(online)
    else void this.#awaitListing(online)
    const reason = await failed
    this.#online = coming()
    if (this.#listed.isHere()) this.#listed = coming()
    if (this.#closing.signal.aborted) return
    await this.#change(undefined)
    throw new ClientError('unreachable', reason ?? 'The connection has ended.')
  }

  /**
   * Only one messenger at a time may use the home: the former one ends before the next begins.
   * @param next undefined: one that reaches nobody
   * @returns false: its name does not list this browser, which can still ask nodes, and change the name where the owner key is
   * @throws ClientError when the next one cannot speak for another reason; then the home is open without a connection
   */
  async #change(next: Rookery | undefined): Promise<boolean> {
    const former = this.#current
    const changing = (async () => {
      await (await former).close()
      if (next === undefined) return { rookery: await this.#open(undefined) }
      try {
        await this.#speak(next)
        return { rookery: next }
      } catch (error) {
        if (isNotOwner(error)) return { rookery: next, isListed: false }
        await next.close()
        return { rookery: await this.#open(undefined), error }
      }
    })()
    this.#current = changing.then(({ rookery }) => rookery)
    const { error, isListed = true } = await changing
    this.turn.value += 1
    if (error !== undefined) throw error
    return isListed
  }

  /** @throws ClientError `not-owner`: the name does not list this browser */
  #speak(next: Rookery): Promise<void> {
    return this.#home.resume(next, {
      timeoutMs: connectMs,
      signal: this.#closing.signal,
      onKeyReplaced: () => {
        this.keysFinished.value += 1
      },
    })
  }

  /** Somebody may add this browser on another device, or here. */
  async #awaitListing(online: Rookery): Promise<void> {
    for (let attempt = 0; ; attempt++) {
      await this.#pause(retryDelayMs(attempt, delays))
      if (this.#closing.signal.aborted || (await this.#current) !== online) return
      const isListed = await this.#isListedNow(online).catch(() => false)
      if (isListed) break
    }
    this.isDropped.value = false
    this.turn.value += 1
    this.#listed.tell(online)
  }

  /** @throws ClientError */
  async #isListedNow(online: Rookery): Promise<boolean> {
    const devices = await online.devices.list()
    if (!devices.some(({ isHere }) => isHere)) return false
    await online.start()
    return true
  }

  async #lookWhetherDropped(): Promise<void> {
    const devices = await (await this.#current).devices.list()
    this.isDropped.value = !devices.some(({ isHere }) => isHere)
  }

  #isRestored(name: string | undefined): boolean {
    return name !== undefined && this.#home.isRestored(name)
  }

  #pause(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const end = () => {
        clearTimeout(timer)
        removeEventListener('online', end)
        this.#pauses.delete(end)
        resolve()
      }
      const timer = setTimeout(end, ms)
      this.#pauses.add(end)
      addEventListener('online', end)
    })
  }
}

function isNotOwner(error: unknown): boolean {
  return error instanceof ClientError && error.code === 'not-owner'
}
