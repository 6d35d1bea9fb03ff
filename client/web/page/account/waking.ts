/**
 * Whether this browser is rung when something comes while the page is closed. The browser gives an address for that, which
 * one node keeps without knowing whose it is; home nodes know a number only. What was left is remembered here, since it has
 * to be renewed, and taken back.
 */
import { type Signal, signal } from '@preact/signals'
import { equalBytes } from '../../../../proto/basics/bytes.js'
import { type CallOptions, ClientError, type Rookery } from '../../../library/browser.js'
import {
  type PushRegistration,
  registerPush,
  renewPush,
  setPushRegistration,
  unregisterPush,
} from '../../../library/browser-push.js'
import type { Account } from './account.js'
import { forgetFact, loadFact, saveFact } from './page-facts.js'
import { type RingMessage, rungFact } from './rung-pages.js'

interface Rung extends PushRegistration {
  readonly leftAtMs: number
  /** It was turned off, and the node has still to be told. */
  readonly isOver?: true
}

/** Why it cannot be turned on. */
export type WakingProblem = 'no-node' | 'old-homes'

export class WakingError extends Error {
  override readonly name = 'WakingError'
  constructor(readonly problem: WakingProblem) {
    super(problem)
  }
}

/** What it needs of an account. */
export type WakingAccount = Pick<Account, 'turn' | 'rookery' | 'hurry'>

/** Nodes forget it after 90 days. A node that has lost it, or its key, is found out sooner. */
const renewMs = 86_400_000
const renewDelayMsMax = 180_000
const askMsMax = 90_000
/** For a home node to take the number. */
const homesMsMax = 60_000

export class Waking {
  /** Undefined: it is not known yet. */
  readonly isOn: Signal<boolean | undefined> = signal(undefined)
  readonly #account: WakingAccount
  readonly #home: string
  readonly #closing = new AbortController()
  /** One thing at a time. */
  #last: Promise<unknown> = Promise.resolve()
  #renewing: ReturnType<typeof setTimeout> | undefined

  constructor(account: WakingAccount, home: string) {
    this.#account = account
    this.#home = home
    const { signal } = this.#closing
    // What fails now is done with the next connection.
    const stop = account.turn.subscribe(
      () => void this.#inTurn(() => this.#follow()).catch(() => {}),
    )
    signal.addEventListener('abort', stop)
    navigator.serviceWorker?.addEventListener('message', this.#heedRing, { signal })
  }

  close(): void {
    clearTimeout(this.#renewing)
    this.#closing.abort()
  }

  /**
   * Once the browser allows notifications. Resolves when something that comes rings.
   * @throws WakingError, ClientError, DOMException (the browser gives no address)
   */
  turnOn(): Promise<void> {
    return this.#inTurn(async () => {
      const rookery = await this.#online()
      await this.#leave(rookery)
      if (await this.#isHeeded(rookery)) {
        this.isOn.value = true
        return
      }
      await this.#end()
      throw new WakingError('old-homes')
    })
  }

  /** It rings no more when this resolves; nodes are told as soon as they can be reached. */
  turnOff(): Promise<void> {
    return this.#inTurn(() => this.#end())
  }

  async #end(): Promise<void> {
    const rung = await loadFact<Rung>(rungFact(this.#home))
    if (rung !== undefined) await saveFact(rungFact(this.#home), { ...rung, isOver: true })
    await (await subscription())?.unsubscribe()
    this.isOn.value = false
    // Otherwise with the next connection.
    await this.#follow().catch(() => {})
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    const next = this.#last.then(work)
    this.#last = next.catch(() => {})
    return next
  }

  /** What was chosen before holds with this connection, too. */
  async #follow(): Promise<void> {
    const rung = await loadFact<Rung>(rungFact(this.#home))
    this.isOn.value = rung !== undefined && rung.isOver !== true
    if (rung === undefined) return
    const rookery = await this.#online()
    // The browser has dropped the address with its permission.
    if (rung.isOver || Notification.permission !== 'granted') return this.#takeBack(rung, rookery)
    const { endpoint } = (await subscription()) ?? {}
    const isAtHome = rookery.homes.some(({ node }) => equalBytes(node, rung.node))
    if (endpoint !== rung.address || isAtHome) return this.#leaveAnew(rung, rookery)
    await setPushRegistration(rookery, rung)
    if (Date.now() - rung.leftAtMs > renewMs) this.#renewSoon()
  }

  async #takeBack(rung: Rung, rookery: Rookery): Promise<void> {
    this.isOn.value = false
    await setPushRegistration(rookery, undefined)
    await unregisterPush(rookery, rung, this.#callOptions())
    await forgetFact(rungFact(this.#home))
  }

  async #leave(rookery: Rookery): Promise<void> {
    const left = await registerPush(rookery, subscribe, this.#callOptions())
    if (left === undefined) throw new WakingError('no-node')
    const rung: Rung = { ...left, leftAtMs: Date.now() }
    await saveFact(rungFact(this.#home), rung)
    await setPushRegistration(rookery, rung)
  }

  /** The browser has another address by now, or the node rings no more. While nobody does, it is off; the next visit tries again. */
  async #leaveAnew(former: Rung, rookery: Rookery): Promise<void> {
    this.isOn.value = false
    await this.#leave(rookery)
    this.isOn.value = true
    // A node that is not told finds out when it rings there.
    await unregisterPush(rookery, former, this.#callOptions()).catch(() => {})
  }

  /** Not at once: the node that rings would see when the name comes online. */
  #renewSoon(): void {
    clearTimeout(this.#renewing)
    const renew = () => void this.#inTurn(() => this.#renew()).catch(() => {})
    this.#renewing = setTimeout(renew, Math.random() * renewDelayMsMax)
  }

  async #renew(): Promise<void> {
    const rung = await loadFact<Rung>(rungFact(this.#home))
    if (rung === undefined || rung.isOver || this.#closing.signal.aborted) return
    const rookery = await this.#online()
    if (await renewPush(rookery, rung, this.#callOptions())) {
      await saveFact(rungFact(this.#home), { ...rung, leftAtMs: Date.now() })
    } else await this.#leaveAnew(rung, rookery)
  }

  /** Whether a home node has this browser rung. */
  #isHeeded(rookery: Rookery): Promise<boolean> {
    const isHeeded = () => rookery.homes.some(({ isRung }) => isRung === true)
    return new Promise((resolve) => {
      const end = () => {
        clearTimeout(timer)
        stop()
        resolve(isHeeded())
      }
      const timer = setTimeout(end, homesMsMax)
      const stop = rookery.onEvent(({ kind }) => {
        if (kind === 'home-state' && isHeeded()) end()
      })
      if (isHeeded()) end()
    })
  }

  /** @throws ClientError `unreachable` */
  async #online(): Promise<Rookery> {
    const rookery = await this.#account.rookery()
    if (rookery.client !== undefined) return rookery
    throw new ClientError('unreachable', 'There is no connection now.')
  }

  #callOptions(): CallOptions {
    return { timeoutMs: askMsMax, signal: this.#closing.signal }
  }

  /** A page in the background may have lost its connection without noticing. It fetches, and tells of what came as always. */
  readonly #heedRing = ({ data, ports }: MessageEvent<Partial<RingMessage>>): void => {
    if (data.kind !== 'ring') return
    const fetchNow = async () => {
      this.#account.hurry()
      await (await this.#account.rookery()).fetch({ signal: this.#closing.signal })
      ports[0]?.postMessage('fetched')
    }
    // Then the notification says that something may have come.
    fetchNow().catch(() => {})
    // The browser may have another address.
    void this.#inTurn(() => this.#follow()).catch(() => {})
  }
}

async function subscription(): Promise<PushSubscription | null | undefined> {
  const registration = await navigator.serviceWorker?.getRegistration()
  return registration?.pushManager.getSubscription()
}

/** @returns an address that is good for who has the key alone @throws DOMException */
async function subscribe(ringKey: Uint8Array): Promise<string> {
  // One for another node would be in the way.
  await (await subscription())?.unsubscribe()
  const { pushManager } = await navigator.serviceWorker.ready
  const applicationServerKey = new Uint8Array(ringKey)
  const { endpoint } = await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey })
  return endpoint
}
