/** Controls the pacer service (`pacer-service.ts`) from the SDK's thread. */
import type { PlainSocket } from '../gateway-websocket.js'
import { type FromPacer, startPacerService, type ToPacer } from './pacer-service.js'

type RemoteSocket = Omit<PlainSocket, 'readyState'> & { readyState: number }

export class PacerClient {
  readonly post: (message: ToPacer) => void
  readonly #onLeft: (queue: number, bytes: number) => void
  readonly #sockets = new Map<number, RemoteSocket>()
  #newest = 0

  /**
   * @param service A port to the pacer's thread, or else a function that opens sockets. With a function, the service
   *   runs in this thread.
   */
  constructor(
    service: MessagePort | ((url: string) => PlainSocket),
    onLeft: (queue: number, bytes: number) => void,
  ) {
    this.#onLeft = onLeft
    if (typeof service === 'function') {
      this.post = startPacerService(service, (message) => this.#handlePacerMessage(message))
    } else {
      this.post = (message) => service.postMessage(message)
      service.onmessage = ({ data }: MessageEvent<FromPacer>) => this.#handlePacerMessage(data)
    }
  }

  /** Lets packets leave through the most recently opened socket, or holds them back while the link is down. */
  setLinkUp(isUp: boolean, isUser: boolean): void {
    this.post({ kind: 'use', socket: isUp ? this.#newest : undefined, isUser })
  }

  /**
   * Opens a socket in the service, and returns a proxy for it. The proxy sends only text frames; packets go through
   * `post`.
   */
  readonly openSocket = (url: string): PlainSocket => {
    const socket = ++this.#newest
    const remote: RemoteSocket = {
      binaryType: 'arraybuffer',
      readyState: 0,
      send: (text: string) => this.post({ kind: 'text', socket, text }),
      close: () => {
        remote.readyState = 2
        this.post({ kind: 'close', socket })
      },
      watch: () => this.post({ kind: 'watch', socket }),
      onopen: null,
      onmessage: null,
      onclose: null,
      onerror: null,
    }
    this.#sockets.set(socket, remote)
    this.post({ kind: 'connect', socket, url })
    return remote
  }

  #handlePacerMessage(message: FromPacer): void {
    if (message.kind === 'left') {
      this.#onLeft(message.queue, message.bytes)
      return
    }
    const socket = this.#sockets.get(message.socket)
    if (socket === undefined) return
    if (message.kind === 'open') socket.readyState = 1
    if (message.kind === 'closed') {
      socket.readyState = 3
      this.#sockets.delete(message.socket)
    }
    const { onopen: open, onerror: error, onmessage, onclose: closed } = socket
    const listener = { open, error, message: onmessage, closed }[message.kind]
    listener?.(message as never)
  }
}
