/** One mixnet address of this node. It consists of an identity on disk and, while connected, a mixnet transport. */

import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type {
  Answerer,
  CarrierEvents,
  IdentityStore,
  SenderTag,
} from '../../client/mixnet/carrier.js'
import { fileIdentityStore } from '../../client/mixnet/file-identity-store.js'
import { gatewayOf } from '../../proto/invites/mixnet-address.js'
import type { RequestLoop } from '../mixnet/request-loop.js'
import type { KeptAddress, Leaving } from './kept-addresses.js'

export interface CarrierWish {
  /**
   * The key of the gateway for a new identity. If undefined, the gateway that the operator chose at startup is used.
   */
  readonly gateway?: string
  readonly connectTimeoutMs: number
}

/** Opens a mixnet transport. A transport that manages its own identity may ignore `identity` and the options. */
export type OpenCarrier = (
  events: CarrierEvents,
  identity: IdentityStore,
  wish: CarrierWish,
) => Promise<Answerer>

export interface MixnetAddressParts {
  /** The data directory. */
  readonly directory: string
  readonly openCarrier: OpenCarrier
  /** Creates the request loop, which passes frames between this address's transport and the frame handler. */
  readonly createSide: (address: MixnetAddress) => RequestLoop
  /** A monotonic clock in milliseconds, unaffected by changes to the system time. */
  readonly elapsedMs: () => number
}

export class MixnetAddress {
  readonly identity: string
  /**
   * The prefix added to sender tags that arrive at this address, to tell them from those of the node's other addresses.
   */
  readonly tagPrefix: string
  readonly side: RequestLoop
  /** The record of when and why the node left this address. Undefined while it is the current address. */
  leaving: Leaving | undefined
  /** The time when the node stopped announcing this address, in milliseconds since 1970. Undefined until then. */
  announcedUntilMs: number | undefined
  readonly #parts: MixnetAddressParts
  readonly #identityFile: string
  #address: string | undefined
  #carrier: Answerer | undefined
  #opening: Promise<void> | undefined
  readonly #closing = new AbortController()
  #reachedMs: number
  #restingFromMs = Number.NEGATIVE_INFINITY

  constructor({ identity, address }: KeptAddress, parts: MixnetAddressParts, leaving?: Leaving) {
    this.identity = identity
    const number = /\d+$/.exec(identity)?.[0]
    this.tagPrefix = number === undefined ? '' : `${number}/`
    this.leaving = leaving
    this.announcedUntilMs = leaving?.leftAtMs
    this.#address = address
    this.#parts = parts
    this.#identityFile = join(parts.directory, identity)
    this.#reachedMs = parts.elapsedMs()
    this.side = parts.createSide(this)
  }

  /** The mixnet address. Undefined until this identity has connected once. */
  get address(): string | undefined {
    return this.#address
  }

  get gateway(): string | undefined {
    return this.#address && gatewayOf(this.#address)
  }

  get isOpen(): boolean {
    return this.#carrier !== undefined
  }

  /** Whether a mixnet client is being started. */
  get isOpening(): boolean {
    return this.#opening !== undefined
  }

  /**
   * The time when the node stops serving this address, in milliseconds since 1970. Infinite for the current address.
   */
  get servedUntilMs(): number {
    return this.leaving?.servedUntilMs ?? Number.POSITIVE_INFINITY
  }

  /** The time since this address was last seen to be reachable, as sampled by `sampleReachability`. */
  get awayMs(): number {
    return this.#parts.elapsedMs() - this.#reachedMs
  }

  /** The time since `suspend` was last called. */
  get restingMs(): number {
    return this.#parts.elapsedMs() - this.#restingFromMs
  }

  /** Records the current time if loop probes are getting through at this address. */
  note(): void {
    if (this.side.reachability.isReachable) this.#reachedMs = this.#parts.elapsedMs()
  }

  /**
   * Connects this address, unless it is already connected.
   * @throws CarrierError
   */
  open(wish: CarrierWish): Promise<void> {
    this.#opening ??= this.#open(wish).finally(() => {
      this.#opening = undefined
    })
    return this.#opening
  }

  async #open(wish: CarrierWish): Promise<void> {
    if (this.#carrier !== undefined) return
    const events: CarrierEvents = {
      onFrame: (frame) => this.side.events.onFrame(frame),
      onState: (state, reason) => {
        // A suspended mixnet client reports `closed`. Ignore that, so that the last reason for the outage stays visible
        // until a new client opens.
        if (state !== 'closed' || this.#isClosed) this.side.events.onState?.(state, reason)
      },
      onListing: (isListed) => this.side.reachability.heedListing(isListed),
      signal: this.#closing.signal,
    }
    const carrier = await this.#parts.openCarrier(
      events,
      fileIdentityStore(this.#identityFile),
      wish,
    )
    if (this.#isClosed) {
      await carrier.close()
      return
    }
    this.#carrier = carrier
    this.#address = carrier.address
    this.#reachedMs = this.#parts.elapsedMs()
    await this.side.answerBy(carrier)
  }

  get #isClosed(): boolean {
    return this.#closing.signal.aborted
  }

  /** Whether the identity file exists. Without it, `open` creates a different address. */
  get hasIdentity(): boolean {
    return existsSync(this.#identityFile)
  }

  /** Stops the mixnet client until `open` is called again. */
  async rest(): Promise<void> {
    const carrier = this.#carrier
    this.#carrier = undefined
    this.#restingFromMs = this.#parts.elapsedMs()
    this.side.reachability.stop()
    await carrier?.close()
  }

  /** Stops the mixnet client for good, but keeps the identity file. */
  async close(): Promise<void> {
    this.#closing.abort()
    await this.rest()
  }

  /** Closes this address and deletes its identity, so that it can never be used again. */
  async end(): Promise<void> {
    const forget = () => rmSync(this.#identityFile, { force: true })
    forget()
    // A mixnet client that is still starting saves the identity once it connects, so delete the file again then.
    this.#opening?.then(forget, forget)
    await this.close()
  }
}

/** Returns the `tagPrefix` of the address at which a sender tag arrived. */
export function tagPrefixOf(senderTag: SenderTag): string {
  return senderTag.slice(0, senderTag.indexOf('/') + 1)
}
