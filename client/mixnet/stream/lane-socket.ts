import { parseGatewayText, unlimitedBandwidth } from '../gateway-text-frames.js'

type Listener = (event: { readonly data: string | ArrayBufferLike }) => void

const answers: Readonly<Record<string, object>> = {
  supportedProtocol: { type: 'supportedProtocol', version: 4 },
  authenticateV2: {
    type: 'authenticate',
    protocol_version: 4,
    status: true,
    bandwidth_remaining: unlimitedBandwidth,
  },
}

/**
 * The fake websocket of an additional SDK client. The stream's connection is already logged in, so this socket answers
 * the client's login itself.
 */
export class LaneSocket {
  readonly readyState = 1
  readonly #onPacket: (packet: Uint8Array) => void
  #listener: Listener | undefined

  constructor(onPacket: (packet: Uint8Array) => void) {
    this.#onPacket = onPacket
  }

  addEventListener(type: string, listener: Listener): void {
    if (type === 'message') this.#listener = listener
  }

  removeEventListener(type: string): void {
    if (type === 'message') this.#listener = undefined
  }

  send(data: string | Uint8Array): void {
    // A packet is a view into WASM memory, so it must be copied.
    if (typeof data !== 'string') this.#onPacket(data.slice())
    else {
      const answer = answers[String(parseGatewayText(data)?.type)]
      if (answer !== undefined)
        queueMicrotask(() => this.#listener?.({ data: JSON.stringify(answer) }))
    }
  }

  deliver(frame: Uint8Array): void {
    this.#listener?.({ data: frame.buffer })
  }

  close(): void {}
}
