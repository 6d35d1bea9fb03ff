/** Exchanges packets with the gateway, within a congestion window. `GatewayWebSocket` logs in and reconnects. */
import {
  type GatewayHooks,
  GatewayWebSocket,
  type PlainSocket,
} from '../../client/mixnet/gateway-websocket.js'
import {
  type DatabaseContent,
  encodeIdentity,
  identityKeysOf,
  withGatewayKey,
} from '../../client/mixnet/identity-content.js'
import { openNodeSocket } from '../../client/mixnet/node-socket.js'
import { CongestionWindow } from '../../client/mixnet/stream/congestion-window.js'
import type { IdentityStore } from '../../client/mixnet/transport.js'
import { encodeMixPacket, type MixPacket } from '../../client/mixnet/wire/mix-packet.js'
import { sealFrame, tryDecryptFrame } from '../../client/mixnet/wire/sealed-frame.js'

/** The frame kind of gateway protocol 4, which the SDK speaks too. Mixes try both of their keys on such packets. */
const mixPacketVersion = 1
/** The pause before a gateway that has refused bandwidth is asked again. */
const refusalPauseMs = 15_000

export interface GatewayLinkDeps extends Pick<GatewayHooks, 'gatewayUrl' | 'onLink'> {
  readonly identity: DatabaseContent
  readonly identityStore: IdentityStore
  readonly onContent: (content: Uint8Array) => void
  /** Called when the window may have room again. */
  readonly onRoom: () => void
}

export class GatewayLink {
  readonly traffic = { sentBytes: 0, receivedBytes: 0 }
  readonly #deps: GatewayLinkDeps
  readonly #window = new CongestionWindow(() => performance.now(), false)
  #identity: DatabaseContent
  #connection: GatewayWebSocket | undefined
  #socket: PlainSocket | undefined
  #retryTimer: NodeJS.Timeout | undefined

  constructor(deps: GatewayLinkDeps) {
    this.#deps = deps
    this.#identity = deps.identity
    this.#connect()
  }

  get hasRoom(): boolean {
    return this.#connection?.isUp === true && !this.#window.isFull
  }

  /** Sends a packet, for which there must be room. Calls `onLeft` when the gateway has answered it, or never will. */
  send(packet: MixPacket, onLeft: () => void): void {
    const connection = this.#connection
    if (connection?.key === undefined) throw new Error('The gateway is not connected')
    const frame = sealFrame(
      connection.key,
      mixPacketVersion,
      encodeMixPacket(mixPacketVersion, packet),
    )
    this.#socket?.send(frame)
    this.traffic.sentBytes += frame.length
    this.#window.recordSent()
    connection.recordPacketAwaitingAnswer(() => {
      this.#window.recordAnswered()
      onLeft()
      // A silent connection settles its packets just before it counts as down. Sending now would waste reply blocks.
      queueMicrotask(this.#deps.onRoom)
    })
  }

  close(): void {
    clearTimeout(this.#retryTimer)
    if (this.#socket !== undefined) this.#socket.onmessage = null
    this.#connection?.close()
    this.#connection = undefined
  }

  #connect(): void {
    const { gatewayUrl, onLink, onContent, identityStore } = this.#deps
    const withoutNymClient = (): void => {}
    let hasAnswered = false
    this.#connection = new GatewayWebSocket(gatewayUrl(0), {
      logsInItself: true,
      decryptFrame: tryDecryptFrame,
      gatewayUrl: (failures) => {
        if (failures > 0 && !hasAnswered)
          onLink({ isUp: false, reason: 'the gateway cannot be reached' })
        return gatewayUrl(failures)
      },
      onLink: (link) => {
        hasAnswered = true
        onLink(link)
      },
      openSocket: (url) => {
        this.#socket = openNodeSocket(url)
        return this.#socket
      },
      loadKeys: async () => identityKeysOf(this.#identity),
      saveGatewayKey: (key) => {
        this.#identity = withGatewayKey(this.#identity, key)
        return identityStore.save(encodeIdentity(this.#identity))
      },
      onUseless: (reason) => {
        this.close()
        this.#retryTimer = setTimeout(() => this.#connect(), refusalPauseMs)
        onLink({ isUp: false, reason })
      },
      onPush: (_frame, content) => content && onContent(content),
      onReceived: (bytes) => {
        this.traffic.receivedBytes += bytes
      },
      onSilence: withoutNymClient,
      onRefusal: withoutNymClient,
      onPacket: withoutNymClient,
      onEarlyPush: withoutNymClient,
    })
  }
}
