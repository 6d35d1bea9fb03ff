import { retryDelayMs } from '../../proto/basics/exponential-delay.js'
import { authenticationFrame, type GatewayKeys, openFrame } from './gateway-authentication.js'
import { explainRefusal } from './gateway-refusal.js'
import { createRegistration, type Registration } from './gateway-registration.js'
import {
  bandwidthLeft,
  type GatewayText,
  parseGatewayText,
  unlimitedBandwidth,
} from './gateway-texts.js'

/** What we use of a standard websocket; `ws` in Node and the browser's own both fit. */
export interface PlainSocket {
  binaryType: string
  readonly readyState: number
  send(data: string | Uint8Array): void
  close(): void
  onopen: ((event: never) => void) | null
  onmessage: ((event: never) => void) | null
  onclose: ((event: never) => void) | null
  onerror: ((event: never) => void) | null
  /** Begins to ask whether the other side is alive; a gateway ends a connection that pings before its login. */
  watch?(): void
}

/** What the socket needs from outside, and whom it tells. */
export interface GatewayHooks {
  /** Where the gateway is now, after so many failures. */
  gatewayUrl(failures: number): string
  openSocket(url: string): PlainSocket
  /** Keys of the running client; read anew for each reconnection. */
  loadKeys(): Promise<GatewayKeys>
  /** The client was registered again, and this is what it shares with the gateway now. */
  saveGatewayKey(gatewayKey: Uint8Array): Promise<void>
  /** The link went down, and why it stays down, or is up again; only after the first authentication. */
  onLink(link: { readonly isUp: boolean; readonly reason?: string }): void
  /** Before the first authentication: the gateway takes no connection, or says nothing. The client would wait for ever. */
  onSilence(): void
  /** The gateway refused the client's own login or registration. */
  onRefusal(reason: string): void
  /** The running client is of no use any more. */
  onUseless(reason: string): void
  /** The client has written a packet. The pacer sends it. */
  onPacket(packet: Uint8Array): void
  /** A binary frame has come. It may be for any client of the stream. `plaintext` is undefined until the key is known. */
  onPush(frame: Uint8Array, plaintext: Uint8Array | undefined): void
  onReceived(bytes: number): void
}

type Listener = (event: unknown) => void

/** Delay before the first reconnection and its ceiling, ms; doubled in between. */
const retryDelays = { firstMs: 100, longestMs: 15_000 }
/** A gateway that does not take our connection, or not answer our authentication, within this time is tried anew, ms. */
const answerMsMax = 10_000
/** A gateway answers every packet. One that has answered nothing for so long after a packet is gone, ms. */
const silenceMsMax = 30_000
/** Below this many bytes we claim more bandwidth. */
const bandwidthMin = 1_000_000
const claimText = JSON.stringify({ type: 'claimFreeTestnetBandwidth' })

/**
 * The websocket of the Nym client, which never notices that its gateway is gone (docs/protocol/nym.md, "Lost
 * connections"). After the client's own login this one reconnects by itself, logs in with the client's keys, and claims
 * bandwidth. From then on the client hears only answers to its own questions: other texts could end its listener for good.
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
  /** The client has logged in: from here on it does not see the link go down. */
  #isLoggedIn = false
  /** This very connection is logged in. */
  #isUp = false
  /** Version that the client logged in with. */
  #protocolVersion = 4
  /** The unix second of the last login: the gateway takes later ones only. */
  #loginSecond = 0
  /** The key of the connection. It changes with a new registration. */
  #gatewayKey: Uint8Array | undefined
  /** The gateway does not know us any more: the next connection registers. */
  #isForgotten = false
  #registration: Registration | undefined
  /** What we or the client have asked the gateway and wait for; asked again on the next connection. */
  #question: { readonly text: string; readonly isByClient: boolean } | undefined
  /** Connections that came to nothing since the last good one. */
  #failures = 0
  #reconnection: ReturnType<typeof setTimeout> | undefined
  /** Since when a packet waits for an answer. */
  #unansweredSinceMs: number | undefined
  #silence: ReturnType<typeof setInterval> | undefined

  constructor(url: string, hooks: GatewayHooks) {
    this.url = url
    this.#hooks = hooks
    this.#socket = this.#open()
  }

  get key(): Uint8Array | undefined {
    return this.#gatewayKey
  }

  get isUp(): boolean {
    return this.#isUp
  }

  /** Gives the client a binary frame that is sealed with its key. */
  deliver(frame: Uint8Array): void {
    this.#emit('message', { type: 'message', data: frame.buffer })
  }

  /** A packet has left, and the gateway owes an answer. */
  noteSent(): void {
    if (this.#isUp) this.#unansweredSinceMs ??= performance.now()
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
    // It may be a view into WASM memory, so it is copied before anything is deferred.
    else this.#hooks.onPacket(new Uint8Array(data).slice())
  }

  close(): void {
    if (this.readyState >= 2) return
    this.readyState = 2
    clearTimeout(this.#reconnection)
    clearInterval(this.#silence)
    this.#socket.close()
  }

  #sendText(text: string): void {
    if (!this.#isLoggedIn) {
      this.#noticeLogin(text)
      this.#expectAnswer(this.#socket)
      this.#socket.send(text)
      return
    }
    this.#ask(text, true)
  }

  #ask(text: string, isByClient: boolean): void {
    this.#question = { text, isByClient }
    if (this.#isUp) this.#socket.send(text)
  }

  #claimIfLow(bytesLeft: number): void {
    if (bytesLeft < bandwidthMin && this.#question === undefined) this.#ask(claimText, false)
  }

  #open(): PlainSocket {
    const socket = this.#hooks.openSocket(this.#hooks.gatewayUrl(this.#failures))
    this.#socket = socket
    socket.binaryType = 'arraybuffer'
    this.#expectAnswer(socket)
    // At start-up the client waits for ever for a connection of which it hears no error.
    socket.onerror = () => {
      if (this.#socket === socket && !this.#isLoggedIn) this.#emit('error', { type: 'error' })
    }
    socket.onopen = () => {
      if (this.#isLoggedIn) void this.#logInAgain(socket)
      else {
        clearTimeout(this.#reconnection)
        this.readyState = 1
        this.#emit('open', { type: 'open' })
      }
    }
    socket.onmessage = (event: { data: string | ArrayBuffer }) => {
      if (this.#socket === socket) this.#receive(event.data)
    }
    socket.onclose = (event: { code?: number; reason?: string }) => {
      if (this.#socket === socket) this.#closed(event)
    }
    return socket
  }

  #noticeLogin(text: string): void {
    const request = parseGatewayText(text)
    if (request?.type !== 'authenticateV2') return
    this.#protocolVersion = Number(request.protocolVersion ?? 4)
    this.#loginSecond = Number(request.requestUnixTimestamp ?? 0)
  }

  #receive(data: string | ArrayBuffer): void {
    this.#unansweredSinceMs = undefined
    this.#hooks.onReceived(typeof data === 'string' ? data.length : data.byteLength)
    if (typeof data !== 'string') this.#receivePush(data)
    else if (!this.#isLoggedIn) this.#receiveAtStart(data)
    else if (this.#isUp) this.#receiveText(data)
    else this.#receiveAnswerToLogin(data)
  }

  /** The client's own start hears everything. */
  #receiveAtStart(data: string): void {
    clearTimeout(this.#reconnection)
    const text = parseGatewayText(data)
    if (text?.type === 'error') this.#hooks.onRefusal(explainRefusal(String(text.message)).reason)
    if (text?.type === 'authenticate' && text.status === true) void this.#loggedIn()
    this.#emit('message', { type: 'message', data })
  }

  async #loggedIn(): Promise<void> {
    this.#isLoggedIn = true
    this.#isUp = true
    this.#socket.watch?.()
    this.#silence = setInterval(() => this.#checkSilence(), silenceMsMax / 2)
    try {
      this.#gatewayKey = (await this.#hooks.loadKeys()).gatewayKey
    } catch {
      // Not stored yet: pushes go unchecked until the first reconnection reads the keys again.
    }
  }

  #receiveText(data: string): void {
    const text = parseGatewayText(data)
    const bytesLeft = bandwidthLeft(text)
    if (bytesLeft !== undefined) this.#claimIfLow(bytesLeft)
    const question = this.#question
    if (bytesLeft !== undefined || question === undefined) return
    this.#question = undefined
    const answer =
      text?.type === 'bandwidth'
        ? JSON.stringify({ ...text, available_total: unlimitedBandwidth })
        : data
    if (question.isByClient) this.#emit('message', { type: 'message', data: answer })
    if (text?.type === 'error') {
      this.#hooks.onUseless(explainRefusal(String(text.message)).reason)
    }
  }

  /** A frame that does not decrypt would end the listener too: then the link is broken, not the client. */
  #receivePush(data: ArrayBuffer): void {
    const frame = new Uint8Array(data)
    const plaintext = this.#gatewayKey && openFrame(frame, this.#gatewayKey)
    if (this.#gatewayKey !== undefined && plaintext === undefined) this.#lost(this.#socket)
    else this.#hooks.onPush(frame, plaintext)
  }

  async #logInAgain(socket: PlainSocket): Promise<void> {
    this.#expectAnswer(socket)
    try {
      const keys = await this.#hooks.loadKeys()
      if (!this.#isForgotten) await this.#nextLoginSecond()
      if (this.#socket !== socket || socket.readyState !== 1) return
      if (this.#isForgotten) {
        this.#registration = createRegistration(keys)
        socket.send(this.#registration.greeting)
        return
      }
      this.#gatewayKey = keys.gatewayKey
      this.#loginSecond = Math.floor(Date.now() / 1_000)
      const nonce = crypto.getRandomValues(new Uint8Array(12))
      socket.send(authenticationFrame(keys, this.#protocolVersion, this.#loginSecond, nonce))
    } catch {
      this.#lost(socket)
    }
  }

  /** Not by closing it: a gateway that does not answer does not answer that either, for 30 s more. */
  #expectAnswer(socket: PlainSocket): void {
    clearTimeout(this.#reconnection)
    this.#reconnection = setTimeout(() => {
      if (this.#isLoggedIn) this.#lost(socket)
      else this.#hooks.onSilence()
    }, answerMsMax)
  }

  /** Two logins within one second are one too many; when the clock was set back, waiting does not help. */
  async #nextLoginSecond(): Promise<void> {
    const waitMs = (this.#loginSecond + 1) * 1_000 - Date.now()
    if (waitMs > 0 && waitMs <= 1_000) await new Promise((resolve) => setTimeout(resolve, waitMs))
  }

  #receiveAnswerToLogin(data: string): void {
    const text = parseGatewayText(data)
    if (text?.type === 'authenticate' && text.status === true) {
      this.#linkUp(text.bandwidth_remaining)
    } else if (text?.type === 'register' && text.status === true) {
      void this.#registered()
    } else if (text?.type === 'handshakePayload') {
      this.#followRegistration(text)
    } else if (text?.type === 'error' || text?.type === 'handshakeError') {
      const { isForgotten, reason } = explainRefusal(String(text.message))
      this.#isForgotten ||= isForgotten
      this.#hooks.onLink({ isUp: false, reason })
      // It would say so a second time.
      this.#lost(this.#socket)
    }
  }

  #followRegistration(text: GatewayText): void {
    const registration = this.#registration
    // The second one only says that the first was well.
    if (registration === undefined) return
    this.#registration = undefined
    try {
      const { text: proof, gatewayKey } = registration.follow(text)
      // What waited comes sealed with it, before the gateway says that we are registered.
      this.#gatewayKey = gatewayKey
      this.#socket.send(proof)
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error)
      this.#hooks.onLink({ isUp: false, reason })
      this.#lost(this.#socket)
    }
  }

  async #registered(): Promise<void> {
    this.#isForgotten = false
    const [socket, key] = [this.#socket, this.#gatewayKey]
    // Unsaved it is not known after a restart, and then the client registers once more.
    if (key !== undefined) await this.#hooks.saveGatewayKey(key).catch(() => {})
    if (this.#socket === socket && socket.readyState === 1) this.#linkUp(0)
  }

  #linkUp(bandwidth: unknown): void {
    clearTimeout(this.#reconnection)
    this.#isUp = true
    this.#failures = 0
    this.#socket.watch?.()
    if (this.#question !== undefined) this.#socket.send(this.#question.text)
    this.#claimIfLow(Number(bandwidth))
    this.#hooks.onLink({ isUp: true })
  }

  /** A dead connection takes half a minute to close, and minutes in a browser: it is left to itself. */
  #checkSilence(): void {
    const since = this.#unansweredSinceMs
    if (this.#isUp && since !== undefined && performance.now() - since > silenceMsMax) {
      this.#lost(this.#socket)
    }
  }

  #lost(socket: PlainSocket): void {
    if (this.#socket !== socket) return
    this.#closed({})
    socket.onclose = null
    socket.onmessage = null
    socket.close()
  }

  #closed(event: { code?: number; reason?: string }): void {
    clearTimeout(this.#reconnection)
    if (this.readyState >= 2 || !this.#isLoggedIn) {
      this.readyState = 3
      clearInterval(this.#silence)
      const { code = 1006, reason = '' } = event
      this.#emit('close', { type: 'close', code, reason, wasClean: code === 1000 || code === 1005 })
      return
    }
    if (this.#isUp) this.#hooks.onLink({ isUp: false })
    else this.#failures += 1
    this.#isUp = false
    this.#unansweredSinceMs = undefined
    const delayMs = retryDelayMs(this.#failures, retryDelays)
    const jitter = 0.5 + Math.random() / 2
    this.#reconnection = setTimeout(() => this.#open(), delayMs * jitter)
  }

  /** T1: the client frees its closures before the last events of a socket come; that is harmless. */
  #emit(type: string, event: unknown): void {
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
