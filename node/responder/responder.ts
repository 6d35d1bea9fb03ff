/** The responder: a transport that speaks Nym's protocols itself, with an identity that the SDK has registered. */
import { setTimeout as sleep } from 'node:timers/promises'
import { ed25519 } from '@noble/curves/ed25519.js'
import { base58 } from '@scure/base'
import { formatAddress, type NymAddress } from '../../client/mixnet/address.js'
import {
  checkMessageSize,
  checkSendArguments,
  transportClosedError,
} from '../../client/mixnet/checks.js'
import { ackTimeoutMsOf, buildNymConfigOverride } from '../../client/mixnet/client-override.js'
import {
  type DatabaseContent,
  encryptionSecretKeyOf,
  identityKeysOf,
} from '../../client/mixnet/identity-content.js'
import type { NymWasmTransportOptions } from '../../client/mixnet/nym-wasm-transport.js'
import { Outbox } from '../../client/mixnet/outbox.js'
import {
  closeGraceMsDefault,
  connectTimeoutMsDefault,
  laneWindowMax,
  messageBytesMaxDefault,
  waitMsMaxDefault,
} from '../../client/mixnet/settings.js'
import {
  CarrierError,
  type IdentityStore,
  type SenderTag,
  type SendOptions,
  type ServerTransport,
  type TransportState,
  type TransportTraffic,
} from '../../client/mixnet/transport.js'
import { encryptionKeyPair } from '../../client/mixnet/wire/sphinx/keys.js'
import type { NodeTransportEvents, ResponderCounts } from '../mixnet/node-transport.js'
import { AckPool } from './ack-pool.js'
import { Endpoint } from './endpoint.js'
import { GatewayLink } from './gateway-link.js'
import { NetworkView } from './network-view.js'
import { buildForwardPacket, buildReplyBlock, buildReplyPacket } from './packets.js'

/** Nym's mean delay at a mix. */
const hopDelayMsDefault = 15
const tickMs = 250
const sweepsPerEpoch = 120

export interface ResponderOptions extends NymWasmTransportOptions {
  readonly identityStore: IdentityStore
}

interface Job {
  readonly bytes: Uint8Array
  readonly run: () => void
}

export class Responder implements ServerTransport {
  readonly address: string
  readonly #options: ResponderOptions
  readonly #identity: DatabaseContent
  readonly #events: NodeTransportEvents
  readonly #stopped = new AbortController()
  readonly #network: NetworkView
  readonly #acks: AckPool
  readonly #endpoint: Endpoint
  readonly #outbox: Outbox<Job>
  #link: GatewayLink | undefined
  #state: TransportState = 'connecting'
  #reason: string | undefined
  #endWaitForLogin: () => void = () => {}
  #ticker: NodeJS.Timeout | undefined
  #sweptAtMs = 0
  #closing: Promise<void> | undefined

  /** @throws CarrierError `identity` */
  constructor(options: ResponderOptions, identity: DatabaseContent, events: NodeTransportEvents) {
    const { identitySeed, gateway } = identityKeysOf(identity)
    const { privateKey, rawPublicKey } = encryptionKeyPair(
      Buffer.from(encryptionSecretKeyOf(identity)),
    )
    const ownAddress = {
      identity: ed25519.getPublicKey(identitySeed),
      encryption: rawPublicKey,
      gateway: base58.decode(gateway),
    }
    this.address = formatAddress(ownAddress)
    this.#options = options
    this.#identity = identity
    this.#events = events
    this.#acks = new AckPool({
      onRefilled: () => this.#endpoint.queue.flush(),
      onError: ({ message }) =>
        this.#setState('failed', `a thread that builds acks crashed: ${message}`),
    })
    this.#network = new NetworkView({
      apiUrls: [options.apiUrl].flat(),
      tls: options.forceTls ?? false,
      meanDelayMs: options.averageHopDelayMs ?? hopDelayMsDefault,
      ownAddress,
      onListing: (isListed) => events.onListing?.(isListed),
      onRoutes: (toSelf) => this.#acks.setPlan(toSelf),
      signal: this.#stopped.signal,
    })
    this.#endpoint = new Endpoint({
      ownAddress,
      privateKey,
      events: { ...events, onFrame: (frame) => this.#state === 'closed' || events.onFrame(frame) },
      ackTimeoutMs: ackTimeoutMsOf(buildNymConfigOverride(options, { isUser: false })),
      nowMs: () => performance.now(),
      keyPhase: () => this.#network.keyPhase,
      replyBlocksEndMs: () => this.replyBlocksEndMs,
      buildReplyBlock: (replyKey) => this.#buildReplyBlock(replyKey),
      link: {
        canSend: () => this.#link?.hasRoom === true && this.#acks.size > 0,
        send: (fragment, to, onLeft) => this.#sendFragment(fragment, to, onLeft),
      },
    })
    const { waitMsMax = waitMsMaxDefault } = options
    this.#outbox = new Outbox({ windowMax: laneWindowMax, waitMsMax, attemptsMax: 1 }, (id, job) =>
      queueMicrotask(() => this.#runJob(id, job)),
    )
  }

  get state(): TransportState {
    return this.#state
  }

  get counts(): ResponderCounts {
    return this.#endpoint.counts
  }

  get traffic(): TransportTraffic {
    const { sentBytes = 0, receivedBytes = 0 } = this.#link?.traffic ?? {}
    return { sentBytes, receivedBytes: receivedBytes + this.#network.receivedBytes }
  }

  get replyBlocksEndMs(): number {
    return this.#network.replyBlocksEndMs
  }

  /** @throws CarrierError `disconnected`, `failed` */
  async connect(): Promise<void> {
    let timer: NodeJS.Timeout | undefined
    await new Promise<void>((resolve, reject) => {
      this.#endWaitForLogin = resolve
      timer = setTimeout(resolve, this.#options.connectTimeoutMs ?? connectTimeoutMsDefault)
      this.#openLink().catch(reject)
    }).finally(() => clearTimeout(timer))
    if (this.#state === 'connected') return
    throw new CarrierError(
      this.#state === 'failed' ? 'failed' : 'disconnected',
      this.#reason ?? 'the gateway does not answer',
    )
  }

  async send(
    address: string,
    bytes: Uint8Array,
    replySurbs: number,
    options?: SendOptions,
  ): Promise<void> {
    checkSendArguments(address, bytes, replySurbs, this.#messageBytesMax)
    const run = (): void => this.#endpoint.send(address, bytes, replySurbs)
    await this.#outbox.submitAndAwaitAcceptance({ bytes, run }, options?.signal)
  }

  async reply(senderTag: SenderTag, bytes: Uint8Array): Promise<void> {
    checkMessageSize(bytes, this.#messageBytesMax)
    await this.#outbox.submitAndAwaitAcceptance({
      bytes,
      run: () => this.#endpoint.reply(senderTag, bytes),
    })
  }

  close(): Promise<void> {
    this.#closing ??= this.#closeGracefully()
    return this.#closing
  }

  async #closeGracefully(): Promise<void> {
    const { closeGraceMs = closeGraceMsDefault } = this.#options
    const deadline = performance.now() + (this.#state === 'connected' ? closeGraceMs : 0)
    this.#stopped.abort(transportClosedError())
    this.#outbox.closeAndRejectAll(transportClosedError())
    this.#setState('closed')
    while (this.counts.packets.pending > 0 && performance.now() < deadline) await sleep(10)
    clearInterval(this.#ticker)
    this.#link?.close()
    await this.#acks.close()
  }

  get #messageBytesMax(): number {
    return this.#options.messageBytesMax ?? messageBytesMaxDefault
  }

  async #openLink(): Promise<void> {
    const gatewayUrl = await this.#network.findGateway((reason) =>
      this.#setState('connecting', reason),
    )
    this.#stopped.signal.throwIfAborted()
    this.#reason = undefined
    this.#link = new GatewayLink({
      gatewayUrl,
      identity: this.#identity,
      identityStore: this.#options.identityStore,
      onContent: (content) => this.#endpoint.receive(content),
      onRoom: () => this.#endpoint.queue.flush(),
      onLink: ({ isUp, reason }) => {
        if (isUp) {
          this.#network.refreshIfOutdated()
          this.#setState('connected')
        } else this.#setState(this.#state === 'connecting' ? 'connecting' : 'reconnecting', reason)
      },
    })
    // The acks that arrived while this thread was busy are read first, or their packets would count as lost.
    this.#ticker = setInterval(() => setImmediate(() => this.#tick()), tickMs)
  }

  #tick(): void {
    this.#network.refreshIfUnroutable({ areProbesLost: this.#endpoint.queue.areProbesLost })
    this.#endpoint.queue.handleTimeouts()
    if (performance.now() - this.#sweptAtMs < this.#network.keyPhase.epochMs / sweepsPerEpoch)
      return
    this.#sweptAtMs = performance.now()
    this.#endpoint.sweep()
  }

  #runJob(id: number, { run }: Job): void {
    try {
      run()
      this.#outbox.resolveInFlight(id)
    } catch (error) {
      if (!(error instanceof CarrierError)) throw error
      this.#outbox.rejectInFlight(id, error)
    }
  }

  #buildReplyBlock(replyKey: Uint8Array): Buffer {
    const { toSelf } = this.#network
    if (toSelf === undefined)
      throw new CarrierError('disconnected', 'nym-api lists no route through the mixnet')
    return buildReplyBlock(toSelf, replyKey)
  }

  #sendFragment(fragment: Buffer, to: Buffer | NymAddress, onLeft: () => void): string | undefined {
    const ack = this.#acks.take()
    if (Buffer.isBuffer(to)) this.#link?.send(buildReplyPacket(to, ack, fragment), onLeft)
    else {
      const plan = this.#network.planRoute(to)
      if (plan === undefined) return undefined
      this.#link?.send(buildForwardPacket(plan, to.encryption, ack, fragment), onLeft)
    }
    return ack.id
  }

  #setState(state: TransportState, reason?: string): void {
    if (this.#state === 'closed' || (this.#state === 'failed' && state !== 'closed')) return
    this.#state = state
    this.#reason = reason
    if (state === 'connected') this.#outbox.resumeSending()
    else this.#outbox.pauseSending(reason)
    if (state !== 'connecting') this.#endWaitForLogin()
    this.#events.onState?.(state, reason)
  }
}
