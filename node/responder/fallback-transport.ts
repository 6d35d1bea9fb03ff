/** Runs the responder, and replaces it with the SDK at the same address if it does not work. */
import { transportClosedError } from '../../client/mixnet/checks.js'
import {
  CarrierError,
  type SenderTag,
  type SendOptions,
  type ServerTransport,
  type TransportEvents,
  type TransportState,
  type TransportTraffic,
} from '../../client/mixnet/transport.js'
import type {
  NodeTransport,
  NodeTransportEvents,
  ResponderStatus,
} from '../mixnet/node-transport.js'
import type { Responder } from './responder.js'

type Primary = ServerTransport & Pick<Responder, 'connect' | 'counts' | 'traffic'>

export interface FallbackDeps {
  readonly createResponder: (events: NodeTransportEvents) => Primary
  /** Opens the SDK with the same identity. It keeps trying until the signal of the events fires. */
  readonly openSdk: (events: TransportEvents) => Promise<ServerTransport>
}

export class FallbackTransport implements NodeTransport {
  readonly address: string
  readonly #deps: FallbackDeps
  readonly #events: NodeTransportEvents
  readonly #stopped = new AbortController()
  /** At most one of the two is set, and neither during the change. */
  #responder: Primary | undefined
  #sdk: ServerTransport | undefined
  #changing: Promise<void> | undefined
  #fallbackReason = ''
  #earlierTraffic: TransportTraffic = { sentBytes: 0, receivedBytes: 0 }
  #state: TransportState = 'connecting'

  constructor(deps: FallbackDeps, events: NodeTransportEvents) {
    this.#deps = deps
    this.#events = events
    this.#responder = deps.createResponder({
      ...events,
      onState: (state, reason) => {
        if (state === 'failed') this.#fallBack(reason ?? 'it has failed')
        else if (this.#responder !== undefined) this.#setState(state, reason)
      },
    })
    this.address = this.#responder.address
  }

  get state(): TransportState {
    return this.#state
  }

  get responder(): ResponderStatus {
    return this.#responder?.counts ?? { fallbackReason: this.#fallbackReason }
  }

  get replyBlocksEndMs(): number | undefined {
    return this.#current?.replyBlocksEndMs
  }

  get traffic(): TransportTraffic {
    const { sentBytes = 0, receivedBytes = 0 } = this.#current?.traffic ?? {}
    return {
      sentBytes: sentBytes + this.#earlierTraffic.sentBytes,
      receivedBytes: receivedBytes + this.#earlierTraffic.receivedBytes,
    }
  }

  async connect(): Promise<void> {
    try {
      await this.#responder?.connect()
    } catch (error) {
      // After a fallback, the events report whether the SDK connects.
      if (this.#changing === undefined) throw error
    }
  }

  async send(
    address: string,
    bytes: Uint8Array,
    replySurbs: number,
    options?: SendOptions,
  ): Promise<void> {
    await this.#requireCurrent().send(address, bytes, replySurbs, options)
  }

  async reply(senderTag: SenderTag, bytes: Uint8Array): Promise<void> {
    await this.#requireCurrent().reply(senderTag, bytes)
  }

  /** The node calls this when its loop probes have failed for a while, although the gateway is connected. */
  renew(): void {
    if (this.#sdk === undefined) this.#fallBack('its probes did not come back through the mixnet')
    else this.#sdk.renew?.()
  }

  async close(): Promise<void> {
    this.#setState('closed')
    this.#stopped.abort()
    await this.#changing
    await this.#current?.close()
  }

  get #current(): ServerTransport | undefined {
    return this.#responder ?? this.#sdk
  }

  #requireCurrent(): ServerTransport {
    if (this.#state === 'closed') throw transportClosedError()
    if (this.#current === undefined)
      throw new CarrierError('disconnected', "Nym's SDK has not connected yet")
    return this.#current
  }

  #fallBack(reason: string): void {
    const responder = this.#responder
    if (responder === undefined || this.#state === 'closed') return
    this.#responder = undefined
    this.#fallbackReason = reason
    this.#earlierTraffic = responder.traffic
    this.#events.onRepliesLost?.()
    this.#setState('reconnecting', `changing from the responder to Nym's SDK, because ${reason}`)
    this.#changing = this.#replace(responder).catch((error: Error) =>
      this.#setState('failed', error.message),
    )
  }

  async #replace(responder: Primary): Promise<void> {
    await responder.close()
    this.#stopped.signal.throwIfAborted()
    this.#sdk = await this.#deps.openSdk({
      ...this.#events,
      signal: this.#stopped.signal,
      onState: (state, reason) => {
        if (this.#sdk !== undefined) this.#setState(state, reason)
        else if (reason !== undefined) this.#setState('reconnecting', reason)
      },
    })
    this.#setState(this.#sdk.state)
  }

  #setState(state: TransportState, reason?: string): void {
    if (this.#state === 'closed') return
    this.#state = state
    this.#events.onState?.(state, reason)
  }
}
