import WebSocket from 'ws'
import { retryDelayMs } from '../../proto/basics/exponential-delay.js'
import {
  checkMessageSize,
  checkSendArguments,
  transportClosedError,
  unknownTagError,
} from './checks.js'
import { connectBufferingEarlyFrames } from './early-frames.js'
import { pingAndTerminateIfSilent } from './heartbeat.js'
import { KnownTags } from './known-tags.js'
import {
  decodeResponse,
  encodeRequest,
  type NymClientRequest,
  type NymClientResponse,
} from './nym-client-frames.js'
import { Outbox } from './outbox.js'
import {
  closeGraceMsDefault,
  connectTimeoutMsDefault,
  messageBytesMaxDefault,
  nymClientAttemptsMax,
  nymClientHandshakeTimeoutMs,
  nymClientHeartbeatMs,
  nymClientIncomingBytesMax,
  nymClientWindowMax,
  waitMsMaxDefault,
} from './settings.js'
import {
  CarrierError,
  type SenderTag,
  type ServerTransport,
  type TransportEvents,
  type TransportState,
} from './transport.js'

export interface NymClientTransportOptions {
  /** The URL of the nym-client's websocket, for example ws://127.0.0.1:1977. */
  readonly url: string
  readonly connectTimeoutMs?: number
  /** How long a send waits while the nym-client is unreachable, in milliseconds. */
  readonly waitMsMax?: number
  /** The maximum size of a message, in bytes. */
  readonly messageBytesMax?: number
  readonly closeGraceMs?: number
  /**
   * How long the nym-client may take to answer the oldest `selfAddress` request before we reconnect, in milliseconds.
   */
  readonly answerMsMax?: number
}

interface SendJob {
  readonly request: NymClientRequest
  readonly bytes: Uint8Array
}

const retryDelays = { firstMs: 100, longestMs: 5_000 }
/**
 * The default is long, because a nym-client that paces its packets for cover traffic takes a while for the largest
 * messages.
 */
const answerMsMaxDefault = 60_000

/**
 * Opens a transport through a native nym-client (or `rookery-cluster nym-client`). It uses binary frames, so any bytes
 * pass unchanged. The nym-client handles the identity, the gateway connection and cover traffic, and serves one
 * application at a time. This transport only reconnects to it.
 * @throws CarrierError `disconnected` (the connection timed out), `configuration`
 */
export async function openNymClientTransport(
  options: NymClientTransportOptions,
  events: TransportEvents,
): Promise<ServerTransport> {
  return connectBufferingEarlyFrames(events, (held) => new NymClientTransport(options, held))
}

class NymClientTransport implements ServerTransport {
  readonly #options: NymClientTransportOptions
  readonly #events: TransportEvents
  readonly #tags = new KnownTags()
  readonly #outbox: Outbox<SendJob>
  #address = ''
  #state: TransportState = 'connecting'
  #socket: WebSocket | undefined
  /** The messages on this connection whose acceptance is not confirmed yet, oldest first. */
  #unconfirmed: { id: number; error: CarrierError | undefined }[] = []
  #retries = 0
  #retryTimer: ReturnType<typeof setTimeout> | undefined
  #answerTimer: ReturnType<typeof setTimeout> | undefined
  #onConnected: (() => void) | undefined
  #connectTimer: ReturnType<typeof setTimeout> | undefined
  #lastProblem = 'no answer'

  constructor(options: NymClientTransportOptions, events: TransportEvents) {
    this.#options = options
    this.#events = events
    const waitMsMax = options.waitMsMax ?? waitMsMaxDefault
    this.#outbox = new Outbox(
      { windowMax: nymClientWindowMax, waitMsMax, attemptsMax: nymClientAttemptsMax },
      (id, { request }) => this.#writeWithConfirmationProbe(id, request),
    )
  }

  get address(): string {
    return this.#address
  }

  get state(): TransportState {
    return this.#state
  }

  connect(): Promise<void> {
    return new Promise((resolve, reject) => {
      const timeoutMs = this.#options.connectTimeoutMs ?? connectTimeoutMsDefault
      this.#connectTimer = setTimeout(() => {
        const text = `no nym-client at ${this.#options.url} within ${timeoutMs} ms: ${this.#lastProblem}`
        reject(new CarrierError('disconnected', text))
      }, timeoutMs)
      this.#onConnected = () => {
        clearTimeout(this.#connectTimer)
        resolve()
      }
      this.#openSocket()
    })
  }

  async send(address: string, bytes: Uint8Array, replySurbs: number): Promise<void> {
    checkSendArguments(address, bytes, replySurbs, this.#messageBytesMax)
    const message = new Uint8Array(bytes)
    const request: NymClientRequest =
      replySurbs === 0
        ? { kind: 'send', recipient: address, message }
        : { kind: 'sendAnonymous', recipient: address, message, replySurbs }
    await this.#outbox.submitAndAwaitAcceptance({ request, bytes: message })
  }

  async reply(senderTag: SenderTag, bytes: Uint8Array): Promise<void> {
    checkMessageSize(bytes, this.#messageBytesMax)
    const isEnded = this.#state === 'closed' || this.#state === 'failed'
    if (!isEnded && !this.#tags.has(senderTag)) throw unknownTagError()
    const message = new Uint8Array(bytes)
    await this.#outbox.submitAndAwaitAcceptance({
      request: { kind: 'reply', senderTag, message },
      bytes: message,
    })
  }

  /**
   * Closes the connection. Confirmed messages need no grace period, since the nym-client sends them even after we
   * disconnect.
   */
  async close(): Promise<void> {
    this.#setState('closed')
    this.#outbox.closeAndRejectAll(transportClosedError())
    clearTimeout(this.#connectTimer)
    clearTimeout(this.#retryTimer)
    clearTimeout(this.#answerTimer)
    const socket = this.#socket
    this.#socket = undefined
    if (socket === undefined || socket.readyState === WebSocket.CLOSED) return
    const graceMs = this.#options.closeGraceMs ?? closeGraceMsDefault
    await new Promise<void>((resolve) => {
      const timer = setTimeout(() => socket.terminate(), graceMs)
      socket.once('close', () => {
        clearTimeout(timer)
        resolve()
      })
      if (socket.readyState === WebSocket.CONNECTING) socket.terminate()
      else socket.close()
    })
  }

  get #messageBytesMax(): number {
    return this.#options.messageBytesMax ?? messageBytesMaxDefault
  }

  #openSocket(): void {
    const socket = new WebSocket(this.#options.url, {
      handshakeTimeout: nymClientHandshakeTimeoutMs,
      maxPayload: nymClientIncomingBytesMax,
      perMessageDeflate: false,
    })
    socket.binaryType = 'nodebuffer'
    this.#socket = socket
    socket.on('error', (error) => {
      this.#lastProblem = error.message
    })
    pingAndTerminateIfSilent(socket, nymClientHeartbeatMs)
    socket.on('open', () => {
      socket.send(encodeRequest({ kind: 'selfAddress' }))
      this.#startResponseTimeout(socket)
    })
    socket.on('message', (data: Buffer, isBinary) => {
      if (this.#socket === socket && isBinary) this.#handleResponseFrame(data)
    })
    socket.on('close', () => {
      if (this.#socket === socket) this.#handleDisconnect()
    })
  }

  /**
   * Starts the timeout for the nym-client's next response. A hung nym-client keeps its connection open and may even
   * answer pings, so only this timeout detects it.
   */
  #startResponseTimeout(socket: WebSocket): void {
    const answerMsMax = this.#options.answerMsMax ?? answerMsMaxDefault
    clearTimeout(this.#answerTimer)
    this.#answerTimer = setTimeout(() => {
      this.#lastProblem = `it did not answer within ${answerMsMax} ms`
      socket.terminate()
    }, answerMsMax)
  }

  /**
   * Writes a message, followed by a `selfAddress` request. The nym-client handles frames strictly in order and answers
   * that request at once. The response therefore confirms the message, and shows which message an `error` belongs to.
   */
  #writeWithConfirmationProbe(id: number, request: NymClientRequest): void {
    const socket = this.#socket
    if (socket === undefined) return
    this.#unconfirmed.push({ id, error: undefined })
    if (this.#unconfirmed.length === 1) this.#startResponseTimeout(socket)
    socket.send(encodeRequest(request))
    socket.send(encodeRequest({ kind: 'selfAddress' }))
  }

  #handleResponseFrame(data: Buffer): void {
    let response: NymClientResponse
    try {
      response = decodeResponse(new Uint8Array(data))
    } catch (error) {
      this.#lastProblem = error instanceof Error ? error.message : String(error)
      this.#socket?.terminate()
      return
    }
    if (response.kind === 'selfAddress') this.#handleSelfAddressResponse(response.address)
    else if (response.kind === 'received')
      this.#emitReceivedFrame(response.message, response.senderTag)
    else if (response.kind === 'error') this.#recordErrorOnOldestSend(response.message)
  }

  #handleSelfAddressResponse(address: string): void {
    if (this.#state !== 'connected') {
      this.#handleFirstAddress(address)
      return
    }
    const oldest = this.#unconfirmed.shift()
    if (oldest === undefined) return
    clearTimeout(this.#answerTimer)
    if (this.#unconfirmed.length > 0 && this.#socket) this.#startResponseTimeout(this.#socket)
    if (oldest.error === undefined) this.#outbox.resolveInFlight(oldest.id)
    else this.#outbox.rejectInFlight(oldest.id, oldest.error)
  }

  /**
   * Handles the first `selfAddress` response of a connection. A changed address is fatal: it means another identity, so
   * messages to our known address would never arrive.
   */
  #handleFirstAddress(address: string): void {
    if (this.#address !== '' && this.#address !== address) {
      this.#failPermanently('the nym-client came back with another address')
      return
    }
    clearTimeout(this.#answerTimer)
    this.#address = address
    this.#retries = 0
    this.#setState('connected')
    this.#outbox.resumeSending()
    this.#onConnected?.()
  }

  #recordErrorOnOldestSend(message: string): void {
    const oldest = this.#unconfirmed[0]
    if (oldest === undefined) return
    const code = /recipient|address/i.test(message) ? 'invalid-address' : 'failed'
    oldest.error = new CarrierError(code, `the nym-client refused the message: ${message}`)
  }

  #emitReceivedFrame(bytes: Uint8Array, tag: string | undefined): void {
    const frame = tag === undefined ? { bytes } : { bytes, senderTag: this.#tags.remember(tag) }
    this.#events.onFrame(frame)
  }

  #handleDisconnect(): void {
    if (this.#state === 'connected') this.#setState('reconnecting')
    clearTimeout(this.#answerTimer)
    this.#unconfirmed = []
    this.#outbox.pauseSending()
    this.#outbox.requeueInFlight()
    const delayMs = retryDelayMs(this.#retries, retryDelays) * (0.5 + Math.random() / 2)
    this.#retryTimer = setTimeout(() => this.#openSocket(), delayMs)
    this.#retries += 1
  }

  #failPermanently(reason: string): void {
    clearTimeout(this.#answerTimer)
    this.#setState('failed')
    this.#outbox.closeAndRejectAll(
      new CarrierError('failed', `the connection to the mixnet failed permanently: ${reason}`),
    )
    const socket = this.#socket
    this.#socket = undefined
    socket?.terminate()
  }

  #setState(state: TransportState): void {
    if (this.#state === state || this.#state === 'closed') return
    this.#state = state
    this.#events.onState?.(state)
  }
}
