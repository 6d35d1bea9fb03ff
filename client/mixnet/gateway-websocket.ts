import { retryDelayMs } from '../../proto/basics/exponential-delay.js'
import {
  buildAuthenticationFrame,
  decryptFrame,
  type GatewayKeys,
} from './gateway-authentication.js'
import { explainRefusal } from './gateway-refusal.js'
import { createGatewayHandshake, type GatewayHandshake } from './gateway-registration.js'
import {
  bandwidthBytesLeft,
  type GatewayText,
  isAnswerToPacket,
  parseGatewayText,
  unlimitedBandwidth,
} from './gateway-text-frames.js'
import { PendingAnswers } from './pending-answers.js'
import { gatewayBandwidthMin, gatewayResponseTimeoutMs, gatewaySilenceMsMax } from './settings.js'

/**
 * The part of the standard WebSocket interface that we use. Both `ws` in Node.js and the browser's WebSocket fit it.
 */
export interface PlainSocket {
  binaryType: string
  readonly readyState: number
  send(data: string | Uint8Array): void
  close(): void
  onopen: ((event: never) => void) | null
  onmessage: ((event: never) => void) | null
  onclose: ((event: never) => void) | null
  onerror: ((event: never) => void) | null
  /** Starts the heartbeat. Call it only after the login, because a gateway closes a connection that pings earlier. */
  watch?(): void
}

/** The dependencies and callbacks of a GatewayWebSocket. */
export interface GatewayHooks {
  /** Whether there is no Nym client, so that the socket performs the first login as it does all later ones. */
  readonly logsInItself?: boolean
  /** Replaces the decryption in JavaScript with a faster one. */
  readonly decryptFrame?: typeof decryptFrame | undefined
  /** Returns the gateway's current URL, given the number of failed connections since the last successful one. */
  gatewayUrl(failures: number): string
  openSocket(url: string): PlainSocket
  /** Loads the keys of the running client. They are read again for each reconnection. */
  loadKeys(): Promise<GatewayKeys>
  /** Stores the new key that the client shares with the gateway after it was registered again. */
  saveGatewayKey(gatewayKey: Uint8Array): Promise<void>
  /**
   * Called when the link goes down, fails to come back (with the reason), or is up again. Only called after the first
   * login.
   */
  onLink(link: { readonly isUp: boolean; readonly reason?: string }): void
  /**
   * Called before the first login if the gateway does not accept the connection or does not respond. The Nym client
   * would wait for ever.
   */
  onSilence(): void
  /** Called when the gateway refuses the Nym client's own login or registration. */
  onRefusal(reason: string): void
  /** Called when the running Nym client has become unusable and must be replaced. */
  onUseless(reason: string): void
  /** Called when the Nym client has written a packet. The pacer sends it. */
  onPacket(packet: Uint8Array): void
  /**
   * Called for each incoming binary frame, which may be for any client of the stream. `plaintext` is undefined until
   * the key is known.
   */
  onPush(frame: Uint8Array, plaintext: Uint8Array | undefined): void
  /**
   * Called for each stored message that the gateway delivers during the Nym client's registration, which it would
   * crash. Pass it to `receiveBinary` of the logged-in socket once the client runs.
   */
  onEarlyPush(data: ArrayBuffer): void
  onReceived(bytes: number): void
}

type Listener = (event: unknown) => void

/** The delay before the first reconnection, and the limit up to which it doubles. */
const retryDelays = { firstMs: 100, longestMs: 15_000 }
/** A connection that is lost sooner does not reset the delay. */
const stableConnectionMs = 10_000
/** Browsers cannot ping, so a check asks for the gateway's protocol version. */
const checkFrame = JSON.stringify({ type: 'supportedProtocol' })
const claimBandwidthFrame = JSON.stringify({ type: 'claimFreeTestnetBandwidth' })

/**
 * A replacement for the websocket of the Nym client, which itself never notices that its gateway is gone
 * (docs/protocol/nym.md, "Lost connections"). After the client's own first login, this socket reconnects by itself,
 * logs in with the client's keys, and claims bandwidth. From then on it passes a text frame to the client only if it
 * answers the client's own request, because other text frames could permanently stop the client's listener.
 */
export class GatewayWebSocket {
  readonly url: string
  readonly extensions = ''
  readonly protocol = ''
  binaryType = 'arraybuffer'
  readyState = 0
  readonly #hooks: GatewayHooks
  readonly #listeners = new Map<string, { listener: Listener; once: boolean }[]>()
  #socket: PlainSocket
  /** True once the Nym client has logged in. From then on, disconnections are hidden from it. */
  #isLoggedIn: boolean
  /** True if the Nym client has opened this socket to register. */
  #isRegistering = false
  /** True while the current connection is logged in. */
  #isUp = false
  #awaitsBandwidth = false
  /** The protocol version with which the Nym client logged in. */
  #protocolVersion = 4
  /** The Unix time of the last login, in seconds. The gateway accepts only logins with a later time. */
  #loginSecond = 0
  /** The key shared with the gateway. It changes with a new registration. */
  #gatewayKey: Uint8Array | undefined
  /** True if the gateway no longer knows our identity, so that the next connection must register again. */
  #isForgotten = false
  #handshake: GatewayHandshake | undefined
  /**
   * The unanswered text request to the gateway, from this socket or from the Nym client. It is resent on the next
   * connection.
   */
  #pendingRequest: { readonly text: string; readonly isByClient: boolean } | undefined
  /** The number of failed connections since the last successful one. */
  #failures = 0
  #timer: ReturnType<typeof setTimeout> | undefined
  /** When the connection last came up, and how many connections in a row were lost soon after that. */
  #upSinceMs = Number.NEGATIVE_INFINITY
  #shortConnections = 0
  #isWaitingToRetry = false
  readonly #answers: PendingAnswers

  /** @param silenceMs How long the gateway may stay silent while a packet is unanswered. */
  constructor(url: string, hooks: GatewayHooks, silenceMs: number = gatewaySilenceMsMax) {
    // We do not wait for a dead connection to close, which takes half a minute, and minutes in a browser.
    this.#answers = new PendingAnswers(silenceMs, () => this.#abandonSocket(this.#socket))
    this.url = url
    this.#hooks = hooks
    this.#isLoggedIn = hooks.logsInItself === true
    this.#socket = this.#openSocket()
  }

  get key(): Uint8Array | undefined {
    return this.#gatewayKey
  }

  get isUp(): boolean {
    return this.#isUp
  }

  /** Passes a binary frame to the Nym client. The frame must be encrypted with that client's key. */
  deliver(frame: Uint8Array): void {
    this.#emitToNymClient('message', { type: 'message', data: frame.buffer })
  }

  /** Records that a packet was sent. Calls `onSettled` when the gateway has answered it, or the connection is lost. */
  recordPacketAwaitingAnswer(onSettled: () => void): void {
    this.#answers.add(onSettled)
  }

  /** Calls `onSettled` when the gateway has answered all packets so far, or the connection is lost. */
  afterPendingAnswers(onSettled: () => void): void {
    this.#answers.afterAll(onSettled)
  }

  /** Checks that the connection is alive or, if it is down, skips the wait before the next attempt. */
  check(): void {
    if (this.readyState !== 1) return
    if (this.#isWaitingToRetry) this.#openSocket()
    else if (this.#isUp) {
      this.#answers.addCheck()
      this.#socket.send(checkFrame)
    }
  }

  addEventListener(
    type: string,
    listener: Listener | { handleEvent: Listener },
    options?: { once?: boolean } | boolean,
  ): void {
    const call = typeof listener === 'function' ? listener : listener.handleEvent.bind(listener)
    const once = typeof options === 'object' && options.once === true
    const listeners = this.#listeners.get(type) ?? []
    listeners.push({ listener: call, once })
    this.#listeners.set(type, listeners)
  }

  removeEventListener(type: string, listener: Listener): void {
    const listeners = this.#listeners.get(type) ?? []
    this.#listeners.set(
      type,
      listeners.filter((entry) => entry.listener !== listener),
    )
  }

  send(data: string | Uint8Array | ArrayBuffer): void {
    if (typeof data === 'string') this.#sendText(data)
    // The data may be a view into WASM memory, so it is copied before anything is deferred.
    else this.#hooks.onPacket(new Uint8Array(data).slice())
  }

  close(): void {
    if (this.readyState >= 2) return
    this.readyState = 2
    clearTimeout(this.#timer)
    this.#answers.settleAll()
    this.#socket.close()
  }

  #sendText(text: string): void {
    if (!this.#isLoggedIn) {
      this.#recordLoginRequest(text)
      this.#startResponseTimeout(this.#socket)
      this.#socket.send(text)
      return
    }
    this.#sendRequest(text, true)
  }

  #sendRequest(text: string, isByClient: boolean): void {
    this.#pendingRequest = { text, isByClient }
    if (this.#isUp) this.#socket.send(text)
  }

  #claimIfLow(bytesLeft: number): void {
    if (bytesLeft < gatewayBandwidthMin && this.#pendingRequest === undefined)
      this.#sendRequest(claimBandwidthFrame, false)
  }

  #openSocket(): PlainSocket {
    this.#isWaitingToRetry = false
    const socket = this.#hooks.openSocket(this.#hooks.gatewayUrl(this.#failures))
    this.#socket = socket
    socket.binaryType = 'arraybuffer'
    this.#startResponseTimeout(socket)
    // At start-up, the Nym client would wait for ever for a failed connection unless it gets an error event.
    socket.onerror = () => {
      if (this.#socket === socket && !this.#isLoggedIn)
        this.#emitToNymClient('error', { type: 'error' })
    }
    socket.onopen = () => {
      if (this.#isLoggedIn) void this.#logInAgain(socket)
      else {
        clearTimeout(this.#timer)
        this.readyState = 1
        this.#emitToNymClient('open', { type: 'open' })
      }
    }
    socket.onmessage = (event: { data: string | ArrayBuffer }) => {
      if (this.#socket === socket) this.#handleGatewayFrame(event.data)
    }
    socket.onclose = (event: { code?: number; reason?: string }) => {
      if (this.#socket === socket) this.#handleClose(event)
    }
    return socket
  }

  #recordLoginRequest(text: string): void {
    const request = parseGatewayText(text)
    this.#isRegistering = request?.type === 'handshakePayload'
    if (request?.type !== 'authenticateV2') return
    this.#protocolVersion = Number(request.protocolVersion ?? 4)
    this.#loginSecond = Number(request.requestUnixTimestamp ?? 0)
  }

  #handleGatewayFrame(data: string | ArrayBuffer): void {
    this.#answers.recordFrame()
    this.#hooks.onReceived(typeof data === 'string' ? data.length : data.byteLength)
    if (typeof data !== 'string') this.receiveBinary(data)
    else if (!this.#isLoggedIn) this.#receiveAtStart(data)
    else if (this.#isUp) this.#receiveText(data)
    else this.#receiveAnswerToLogin(data)
  }

  /** Handles a text frame before the first login. The Nym client receives all of these. */
  #receiveAtStart(data: string): void {
    clearTimeout(this.#timer)
    const text = parseGatewayText(data)
    if (text?.type === 'error') this.#hooks.onRefusal(explainRefusal(String(text.message)).reason)
    if (text?.type === 'authenticate' && text.status === true) void this.#handleFirstLogin()
    this.#emitToNymClient('message', { type: 'message', data })
  }

  async #handleFirstLogin(): Promise<void> {
    this.#isLoggedIn = true
    this.#isUp = true
    this.#socket.watch?.()
    try {
      this.#gatewayKey = (await this.#hooks.loadKeys()).gatewayKey
    } catch {
      // The keys are not stored yet. Incoming frames go unchecked until the first reconnection reads the keys again.
    }
  }

  #receiveText(data: string): void {
    const text = parseGatewayText(data)
    const isCheck = text?.type === 'supportedProtocol'
    if (isCheck || isAnswerToPacket(text)) this.#answers.settleOldest()
    if (isCheck) return
    const bytesLeft = bandwidthBytesLeft(text)
    if (bytesLeft !== undefined) this.#claimIfLow(bytesLeft)
    const request = this.#pendingRequest
    if (bytesLeft !== undefined || request === undefined) return
    this.#pendingRequest = undefined
    const answer =
      text?.type === 'bandwidth'
        ? JSON.stringify({ ...text, available_total: unlimitedBandwidth })
        : data
    if (request.isByClient) this.#emitToNymClient('message', { type: 'message', data: answer })
    if (text?.type === 'error') {
      this.#hooks.onUseless(explainRefusal(String(text.message)).reason)
    } else if (this.#awaitsBandwidth) {
      this.#awaitsBandwidth = false
      clearTimeout(this.#timer)
      this.#hooks.onLink({ isUp: true })
    }
  }

  /**
   * Handles a binary frame. One that does not decrypt would stop the Nym client's listener, so we drop the connection
   * instead.
   */
  receiveBinary(data: ArrayBuffer): void {
    if (this.#isRegistering) {
      this.#hooks.onEarlyPush(data)
      return
    }
    const frame = new Uint8Array(data)
    const plaintext =
      this.#gatewayKey && (this.#hooks.decryptFrame ?? decryptFrame)(frame, this.#gatewayKey)
    if (this.#gatewayKey !== undefined && plaintext === undefined) this.#abandonSocket(this.#socket)
    else this.#hooks.onPush(frame, plaintext)
  }

  async #logInAgain(socket: PlainSocket): Promise<void> {
    this.#startResponseTimeout(socket)
    try {
      const keys = await this.#hooks.loadKeys()
      if (!this.#isForgotten) await this.#waitForNextLoginSecond()
      if (this.#socket !== socket || socket.readyState !== 1) return
      if (this.#isForgotten) {
        this.#handshake = createGatewayHandshake(keys)
        socket.send(this.#handshake.greeting)
        return
      }
      this.#gatewayKey = keys.gatewayKey
      this.#loginSecond = Math.floor(Date.now() / 1_000)
      const nonce = crypto.getRandomValues(new Uint8Array(12))
      socket.send(buildAuthenticationFrame(keys, this.#protocolVersion, this.#loginSecond, nonce))
    } catch {
      this.#abandonSocket(socket)
    }
  }

  /**
   * Starts the timeout for the gateway's response. On expiry we do not wait for the socket to close, since an
   * unresponsive gateway would delay that by another 30 s.
   */
  #startResponseTimeout(socket: PlainSocket): void {
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => {
      if (this.#isLoggedIn) this.#abandonSocket(socket)
      else this.#hooks.onSilence()
    }, gatewayResponseTimeoutMs)
  }

  /**
   * Waits until the second of the last login is over, because the gateway refuses two logins with the same timestamp.
   * Does not wait if the clock was set back, since that would not help.
   */
  async #waitForNextLoginSecond(): Promise<void> {
    const waitMs = (this.#loginSecond + 1) * 1_000 - Date.now()
    if (waitMs > 0 && waitMs <= 1_000) await new Promise((resolve) => setTimeout(resolve, waitMs))
  }

  #receiveAnswerToLogin(data: string): void {
    const text = parseGatewayText(data)
    if (text?.type === 'authenticate' && text.status === true) {
      this.#handleLinkUp(text.bandwidth_remaining)
    } else if (text?.type === 'register' && text.status === true) {
      void this.#handleRegistered()
    } else if (text?.type === 'handshakePayload') {
      this.#continueHandshake(text)
    } else if (text?.type === 'error' || text?.type === 'handshakeError') {
      const { isForgotten, reason } = explainRefusal(String(text.message))
      this.#isForgotten ||= isForgotten
      this.#hooks.onLink({ isUp: false, reason })
      // Drop the connection now, because the gateway would send the same error a second time.
      this.#abandonSocket(this.#socket)
    }
  }

  #continueHandshake(text: GatewayText): void {
    const handshake = this.#handshake
    // The gateway's second handshake message only confirms success.
    if (handshake === undefined) return
    this.#handshake = undefined
    try {
      const { text: proof, gatewayKey } = handshake.follow(text)
      // Queued messages arrive encrypted with the new key before the gateway confirms the registration.
      this.#gatewayKey = gatewayKey
      this.#socket.send(proof)
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error)
      this.#hooks.onLink({ isUp: false, reason })
      this.#abandonSocket(this.#socket)
    }
  }

  async #handleRegistered(): Promise<void> {
    this.#isForgotten = false
    const [socket, key] = [this.#socket, this.#gatewayKey]
    // If saving fails, the key is unknown after a restart, and the client simply registers again.
    if (key !== undefined) await this.#hooks.saveGatewayKey(key).catch(() => {})
    if (this.#socket === socket && socket.readyState === 1) this.#handleLinkUp(0)
  }

  #handleLinkUp(bandwidth: unknown): void {
    clearTimeout(this.#timer)
    this.#isUp = true
    this.#upSinceMs = performance.now()
    this.#failures = 0
    this.#socket.watch?.()
    if (this.#pendingRequest !== undefined) this.#socket.send(this.#pendingRequest.text)
    this.#claimIfLow(Number(bandwidth))
    // A Nym client claims bandwidth before it starts. Without one, a gateway that charges must not count as connected.
    this.#awaitsBandwidth = this.#hooks.logsInItself === true && this.#pendingRequest !== undefined
    if (this.#awaitsBandwidth) this.#startResponseTimeout(this.#socket)
    else this.#hooks.onLink({ isUp: true })
  }

  #abandonSocket(socket: PlainSocket): void {
    if (this.#socket !== socket) return
    this.#handleClose({})
    socket.onclose = null
    socket.onmessage = null
    socket.close()
  }

  #handleClose(event: { code?: number; reason?: string }): void {
    clearTimeout(this.#timer)
    if (this.readyState >= 2 || !this.#isLoggedIn) {
      this.readyState = 3
      const { code = 1006, reason = '' } = event
      this.#emitToNymClient('close', {
        type: 'close',
        code,
        reason,
        wasClean: code === 1000 || code === 1005,
      })
      return
    }
    if (this.#isUp) {
      const wasShort = performance.now() - this.#upSinceMs < stableConnectionMs
      this.#shortConnections = wasShort ? this.#shortConnections + 1 : 0
      this.#hooks.onLink({ isUp: false })
    } else this.#failures += 1
    this.#isUp = false
    this.#isWaitingToRetry = true
    this.#answers.settleAll()
    const delayMs = retryDelayMs(Math.max(this.#failures, this.#shortConnections), retryDelays)
    const jitter = 0.5 + Math.random() / 2
    this.#timer = setTimeout(() => this.#openSocket(), delayMs * jitter)
  }

  /**
   * Dispatches an event to the Nym client. The client frees its closures before a socket's last events arrive, so the
   * resulting error is harmless and ignored.
   */
  #emitToNymClient(type: string, event: unknown): void {
    const listeners = this.#listeners.get(type) ?? []
    this.#listeners.set(
      type,
      listeners.filter(({ once }) => !once),
    )
    for (const { listener } of listeners) {
      try {
        listener(event)
      } catch (error) {
        if (!/after being dropped/.test(String(error))) throw error
      }
    }
  }
}
