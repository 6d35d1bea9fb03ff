/** One mixnet address of this node. It consists of an identity on disk and, while connected, a mixnet transport. */

import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { fileIdentityStore } from '../../client/mixnet/file-identity-store.js'
import type { IdentityStore, SenderTag, TransportEvents } from '../../client/mixnet/transport.js'
import { gatewayPartOf } from '../../proto/invites/mixnet-address.js'
import type {
  NodeTransport,
  NodeTransportEvents,
  ResponderStatus,
} from '../mixnet/node-transport.js'
import type { RequestLoop } from '../mixnet/request-loop.js'
import type { AddressDeparture, SavedAddress } from './saved-addresses.js'

export interface TransportOpenOptions {
  /**
   * The key of the gateway for a new identity. If undefined, the gateway that the operator chose at startup is used.
   */
  readonly gateway?: string
  readonly connectTimeoutMs: number
}

/** Opens a mixnet transport. A transport that manages its own identity may ignore `identity` and the options. */
export type OpenCarrier = (
  events: NodeTransportEvents,
  identity: IdentityStore,
  options: TransportOpenOptions,
) => Promise<NodeTransport>

export interface MixnetAddressDeps {
  /** The data directory. */
  readonly directory: string
  readonly openCarrier: OpenCarrier
  /** Whether the node pushes to a sender tag, which includes its `tagPrefix`. */
  readonly hasRoute: (senderTag: SenderTag) => boolean
  /** Creates the request loop, which passes frames between this address's transport and the frame handler. */
  readonly createRequestLoop: (address: MixnetAddress) => RequestLoop
  /** A monotonic clock in milliseconds, unaffected by changes to the system time. */
  readonly elapsedMs: () => number
}

export class MixnetAddress {
  readonly identity: string
  /**
   * The prefix added to sender tags that arrive at this address, to tell them from those of the node's other addresses.
   */
  readonly tagPrefix: string
  readonly requestLoop: RequestLoop
  /** The record of when and why the node left this address. Undefined while it is the current address. */
  leaving: AddressDeparture | undefined
  /** The time when the node stopped announcing this address, in milliseconds since 1970. Undefined until then. */
  announcedUntilMs: number | undefined
  readonly #deps: MixnetAddressDeps
  readonly #identityFile: string
  #address: string | undefined
  #transport: NodeTransport | undefined
  #opening: Promise<void> | undefined
  readonly #closing = new AbortController()
  #lastReachableMs: number
  #suspendedAtMs = Number.NEGATIVE_INFINITY

  constructor(
    { identity, address }: SavedAddress,
    deps: MixnetAddressDeps,
    leaving?: AddressDeparture,
  ) {
    this.identity = identity
    const number = /\d+$/.exec(identity)?.[0]
    this.tagPrefix = number === undefined ? '' : `${number}/`
    this.leaving = leaving
    this.announcedUntilMs = leaving?.leftAtMs
    this.#address = address
    this.#deps = deps
    this.#identityFile = join(deps.directory, identity)
    this.#lastReachableMs = deps.elapsedMs()
    this.requestLoop = deps.createRequestLoop(this)
  }

  /** The mixnet address. Undefined until this identity has connected once. */
  get address(): string | undefined {
    return this.#address
  }

  get gateway(): string | undefined {
    return this.#address && gatewayPartOf(this.#address)
  }

  /** Undefined unless this address is open, and was opened with the responder. */
  get responder(): ResponderStatus | undefined {
    return this.#transport?.responder
  }

  get isOpen(): boolean {
    return this.#transport !== undefined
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

  /** The time since this address was last seen to be reachable, as sampled by `note`. */
  get awayMs(): number {
    return this.#deps.elapsedMs() - this.#lastReachableMs
  }

  /** The time since `rest` was last called. */
  get suspendedMs(): number {
    return this.#deps.elapsedMs() - this.#suspendedAtMs
  }

  /** Records the current time if loop probes are getting through at this address. */
  recordTimeIfReachable(): void {
    if (this.requestLoop.reachability.isReachable) this.#lastReachableMs = this.#deps.elapsedMs()
  }

  /**
   * Connects this address, unless it is already connected.
   * @throws CarrierError
   */
  open(options: TransportOpenOptions): Promise<void> {
    this.#opening ??= this.#connectTransport(options).finally(() => {
      this.#opening = undefined
    })
    return this.#opening
  }

  async #connectTransport(options: TransportOpenOptions): Promise<void> {
    if (this.#transport !== undefined) return
    // A new client starts with the right labels, and the responder never reports them.
    this.requestLoop.events.onOwnBlocksMislabelled?.(false)
    const events: TransportEvents = {
      ...this.requestLoop.events,
      onState: (state, reason) => {
        // A suspended mixnet client reports `closed`. Ignore that, so that the last reason for the outage stays visible
        // until a new client opens.
        if (state !== 'closed' || this.#isClosed) this.requestLoop.events.onState?.(state, reason)
      },
      onListing: (isListed) => this.requestLoop.reachability.handleGatewayListing(isListed),
      signal: this.#closing.signal,
    }
    const hasRoute = (tag: SenderTag): boolean =>
      this.#deps.hasRoute(`${this.tagPrefix}${tag}` as SenderTag)
    const transport = await this.#deps.openCarrier(
      { ...events, hasRoute },
      fileIdentityStore(this.#identityFile),
      options,
    )
    if (this.#isClosed) {
      await transport.close()
      return
    }
    this.#transport = transport
    this.#address = transport.address
    this.#lastReachableMs = this.#deps.elapsedMs()
    await this.requestLoop.startAnswering(transport)
  }

  get #isClosed(): boolean {
    return this.#closing.signal.aborted
  }

  /** Whether the identity file exists. Without it, `open` creates a different address. */
  get hasIdentity(): boolean {
    return existsSync(this.#identityFile)
  }

  /** Stops the mixnet client until `open` is called again. */
  async suspendUntilReopened(): Promise<void> {
    const transport = this.#transport
    this.#transport = undefined
    this.#suspendedAtMs = this.#deps.elapsedMs()
    this.requestLoop.reachability.stop()
    await transport?.close()
  }

  /** Stops the mixnet client for good, but keeps the identity file. */
  async close(): Promise<void> {
    this.#closing.abort()
    await this.suspendUntilReopened()
  }

  /** Closes this address and deletes its identity, so that it can never be used again. */
  async closeAndDeleteIdentity(): Promise<void> {
    const deleteIdentity = () => rmSync(this.#identityFile, { force: true })
    deleteIdentity()
    // A mixnet client that is still starting saves the identity once it connects, so delete the file again then.
    this.#opening?.then(deleteIdentity, deleteIdentity)
    await this.close()
  }
}

/** Returns the `tagPrefix` of the address at which a sender tag arrived. */
export function tagPrefixOf(senderTag: SenderTag): string {
  return senderTag.slice(0, senderTag.indexOf('/') + 1)
}
