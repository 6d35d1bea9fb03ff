/** Exchanges text frames with a gateway, one request at a time. */
import { explainRefusal } from '../mixnet/gateway-refusal.js'
import { type GatewayText, parseGatewayText } from '../mixnet/gateway-text-frames.js'
import type { PlainSocket } from '../mixnet/gateway-websocket.js'
import type { CheckCode } from './advice.js'
import { redact } from './findings.js'

/** A request to a gateway has failed. The message is redacted, and may be empty. */
export class GatewayFault extends Error {
  override readonly name = 'GatewayFault'
  constructor(
    readonly code: CheckCode,
    message = '',
  ) {
    super(message && redact(message))
  }
}

export class GatewayDialogue {
  readonly #socket: PlainSocket
  readonly #timeoutMs: number
  readonly #opened: Promise<unknown>
  readonly #ended: Promise<never>
  #onText: (text: GatewayText) => void = () => {}

  constructor(socket: PlainSocket, timeoutMs: number, signal: AbortSignal) {
    this.#socket = socket
    this.#timeoutMs = timeoutMs
    this.#opened = new Promise((resolve) => {
      socket.onopen = resolve
    })
    this.#ended = new Promise((_resolve, reject) => {
      const end = (): void => reject(new GatewayFault('gateway-unreachable'))
      socket.onerror = end
      socket.onclose = end
      signal.addEventListener('abort', end)
    })
    this.#ended.catch(() => {})
    socket.onmessage = ({ data }: { data: unknown }) => {
      if (typeof data === 'string') this.#onText(parseGatewayText(data) ?? {})
    }
  }

  /**
   * Sends a request, and returns the next frame of the type `expected`.
   * @throws GatewayFault
   */
  ask(request: string, expected: string): Promise<GatewayText> {
    let timer: ReturnType<typeof setTimeout>
    return new Promise<GatewayText>((resolve, reject) => {
      timer = setTimeout(() => reject(new GatewayFault('gateway-silent')), this.#timeoutMs)
      this.#ended.catch(reject)
      this.#onText = (text) => {
        if (/error$/i.test(String(text.type)) || text.status === false)
          reject(faultOfRefusal(String(text.message ?? '')))
        else if (text.type === expected) resolve(text)
      }
      this.#opened.then(() => this.#socket.send(request)).catch(reject)
    }).finally(() => clearTimeout(timer))
  }

  /** Closes the connection. In Node.js, the closing handshake with a dead gateway would keep the program alive. */
  close(): void {
    const socket: PlainSocket & { terminate?(): void } = this.#socket
    socket.close()
    socket.terminate?.()
  }
}

function faultOfRefusal(message: string): GatewayFault {
  const { reason } = explainRefusal(message)
  if (reason.startsWith('the clock')) return new GatewayFault('gateway-clock')
  if (reason.includes('paid credentials')) return new GatewayFault('payment-required')
  return new GatewayFault('gateway-refused', message)
}
