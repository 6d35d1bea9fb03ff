/**
 * The home of this browser, open: at once without a connection, so that everything can be read and written, and with one as
 * soon as there is any. It connects again by itself for as long as it is open.
 */
import { type Signal, signal } from '@preact/signals'
import { retryDelayMs } from '../../../../proto/basics/exponential-delay.js'
import { formatInvite, type Invite } from '../../../../proto/invites/invite.js'
import { ClientError } from '../../../core/errors.js'
import { deviceKeysOf } from '../../../core/names/own-keys.js'
import { waitingRequests } from '../../../library/devices/device-requests.js'
import { finishReplacing, ownerKeyHere } from '../../../library/devices/recovery.js'
import { openInPlace } from '../../../library/homes/open-in-place.js'
import type { Place } from '../../../library/homes/storage-location.js'
import { createListeners } from '../../../library/listeners.js'
import { ownNames } from '../../../library/messenger/own-names.js'
import { openPageHome } from '../../../library/page/home.js'
import { mixnetSetting, type PageMixnet, pageWays } from '../../../library/page/ways.js'
import type { Rookery, RookeryEvent } from '../../../library/rookery.js'
import type { CarrierState } from '../../../mixnet/carrier.js'
import { formerDevicesOf } from '../../../store/former-devices.js'
import type { Vault } from '../../../store/vault.js'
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
  readonly #place: Place
  readonly #listeners = createListeners(undefined)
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
    const place = await openPageHome({
      name: home,
      passphrase: secret,
      scryptCost: secretScryptCost,
    })
    const former = await formerName(place, options.invite.federationId)
    // The first packets of a returning user must be paced, too.
    if ((await ownNames(place)).length > 0) options.traffic.startCover()
    const account = new Account(options, place, await place.keys.vault(), former)
    const { name, devices } = await account.#current
    const requests = await devices.requests()
    // A name that this browser only asked to speak for is shown once it may.
    const isOnlyAsked = former === undefined && requests.some((one) => one.name === name)
    if (!isOnlyAsked) account.name.value = name
    return account
  }

  private constructor(
    options: AccountOptions,
    place: Place,
    vault: Vault,
    former: string | undefined,
  ) {
    this.#options = options
    this.#former = former
    this.#place = place
    this.vault = vault
    this.onEvent = this.#listeners.add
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
    return name === undefined ? undefined : (await ownerKeyHere(this.#place, name))?.publicKey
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
    await this.#place.close()
  }

  readonly #heedDevice = (): void => void this.#watch.heedDevice()

  #open(ways: ReturnType<typeof pageWays> | undefined): Promise<Rookery> {
    const { invite, mixnet, isDirect } = this.#options
    return openInPlace({
      // It outlives each Rookery.
      place: { ...this.#place, close: () => {} },
      invite,
      ways,
      goesOn: true,
      settings: { invite: formatInvite(invite), mixnet: mixnetSetting(mixnet) },
      options: {
        isDirect,
        fetchesPictures: true,
        name: this.#former,
        timeoutMs: connectMs,
        signal: this.#closing.signal,
        onEvent: this.#listeners.tell,
      },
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
    const { home, mixnet, traffic } = this.#options
    let onFailed = (_reason: string | undefined) => {}
    const failed = new Promise<string | undefined>((resolve) => {
      onFailed = resolve
    })
    const onState = (state: CarrierState, reason?: string) => {
      if (state === 'failed' || state === 'closed') onFailed(reason)
      else this.#watch.heedCarrier(state, reason)
    }
    // Only the carrier gets the control. A Rookery would count its calls as activity, and the page makes some in the background.
    const ways = pageWays(mixnet, home, {
      trafficControl: traffic.control,
      timeoutMs: connectMs,
      goesOn: true,
      onState,
    })
    const online = await this.#open(ways)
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
        if (next.name !== undefined) await this.#speak(next, next.name)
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
  async #speak(next: Rookery, name: string): Promise<void> {
    const isFinished = await this.#finishReplacing(next, name)
    // A home from a backup is a new device: it takes the place of the one that the backup was made on.
    if (this.#isRestored(name)) {
      await next.replaceDevices().catch((error: unknown) => {
        // Whoever has the owner key may have added this one, and kept the other.
        if (!isNotOwner(error)) throw error
      })
    }
    const messenger = await next.messenger()
    // Conversations that cannot follow now do so within hours.
    if (isFinished) void messenger.syncDevices().catch(() => {})
  }

  /** A page that ended while it dropped lost devices, or brought a name back, goes on: until then a thief has the name. */
  async #finishReplacing({ client }: Rookery, name: string): Promise<boolean> {
    if (client === undefined) return false
    const call = { timeoutMs: connectMs, signal: this.#closing.signal }
    const isFinished = await finishReplacing(this.#place, client, name, call).catch((error) => {
      // Whatever nodes have against it: everything else goes on, and the next connection is another chance.
      if (error instanceof ClientError && error.code === 'refused') return false
      throw error
    })
    if (isFinished) this.keysFinished.value += 1
    return isFinished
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
    await online.messenger()
    return true
  }

  async #lookWhetherDropped(): Promise<void> {
    const devices = await (await this.#current).devices.list()
    this.isDropped.value = !devices.some(({ isHere }) => isHere)
  }

  #isRestored(name: string | undefined): boolean {
    return name !== undefined && formerDevicesOf(this.#place, name).length > 0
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

/** One that has dropped this browser, where none is left: what was said is still here. */
async function formerName(place: Place, federationId: Uint8Array): Promise<string | undefined> {
  if ((await ownNames(place)).length > 0) return undefined
  const { keys, memory } = place
  const entries = await keys.list()
  for (const { name } of await waitingRequests({ keys, memory, federationId })) {
    for (const { publicKey } of deviceKeysOf(entries, name)) {
      const rows = await place.messages(name, publicKey)
      if ((await rows.all('conversations')).length > 0) return name
    }
  }
  return undefined
}
