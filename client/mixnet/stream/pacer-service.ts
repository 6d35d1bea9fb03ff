/**
 * Owns the connection to the gateway, and the pacer that writes to it. A paced stream runs this service in its own
 * thread, because the SDK computes for up to seconds on a long message, and an observer would see the gap. The service
 * holds no keys.
 */
import { isAnswerToPacket, parseGatewayText } from '../gateway-text-frames.js'
import type { PlainSocket } from '../gateway-websocket.js'
import type { PoissonSendRate } from '../traffic-modes.js'
import { CongestionWindow } from './congestion-window.js'
import { Pacer, type PacketKind } from './pacer.js'

export type ToPacer =
  | { readonly kind: 'connect'; socket: number; url: string }
  | { readonly kind: 'text'; socket: number; text: string }
  | { readonly kind: 'watch' | 'close'; socket: number }
  /** Selects the logged-in socket through which packets are sent, if any. */
  | { readonly kind: 'use'; socket: number | undefined; isUser: boolean }
  | { readonly kind: 'packet'; queue: number; packet: Uint8Array; packetKind: PacketKind }
  | { readonly kind: 'drop'; queue: number }
  | { readonly kind: 'pace'; pace: PoissonSendRate | undefined }
  | { readonly kind: 'activity' | 'discard' }

export type FromPacer =
  | { readonly kind: 'open' | 'error'; socket: number }
  | { readonly kind: 'message'; socket: number; data: string | ArrayBuffer }
  | {
      readonly kind: 'closed'
      socket: number
      code: number | undefined
      reason: string | undefined
    }
  | { readonly kind: 'left'; queue: number; bytes: number }

/** Starts the pacer service, and returns the function that handles the messages to it. */
export function startPacerService(
  openSocket: (url: string) => PlainSocket,
  post: (message: FromPacer) => void,
): (message: ToPacer) => void {
  const sockets = new Map<number, PlainSocket>()
  let used: number | undefined
  const pacer = new Pacer({
    send: (packet) => sockets.get(used ?? -1)?.send(packet),
    onLeft: (queue, bytes) => post({ kind: 'left', queue, bytes }),
    nowMs: () => performance.now(),
    random: () => (crypto.getRandomValues(new Uint32Array(1))[0] ?? 0) / 2 ** 32,
    startTimer(ms, call) {
      const timer = setTimeout(call, ms)
      return () => clearTimeout(timer)
    },
  })
  const use = (socket: number | undefined, window?: CongestionWindow): void => {
    used = socket
    pacer.setLoggedIn(sockets.has(socket ?? -1), window)
  }
  const connect = (socket: number, url: string): void => {
    const opened = openSocket(url)
    sockets.set(socket, opened)
    opened.binaryType = 'arraybuffer'
    opened.onopen = () => post({ kind: 'open', socket })
    opened.onerror = () => post({ kind: 'error', socket })
    opened.onmessage = ({ data }: { data: string | ArrayBuffer }) => {
      post({ kind: 'message', socket, data })
      if (socket === used && typeof data === 'string' && isAnswerToPacket(parseGatewayText(data)))
        pacer.recordAnswered()
    }
    opened.onclose = ({ code, reason }: { code?: number; reason?: string }) => {
      sockets.delete(socket)
      if (used === socket) use(undefined)
      post({ kind: 'closed', socket, code, reason })
    }
  }
  return (message) => {
    switch (message.kind) {
      case 'connect':
        return connect(message.socket, message.url)
      case 'text':
        return sockets.get(message.socket)?.send(message.text)
      case 'watch':
        return sockets.get(message.socket)?.watch?.()
      case 'close':
        return sockets.get(message.socket)?.close()
      case 'use':
        return use(message.socket, new CongestionWindow(() => performance.now(), message.isUser))
      case 'packet':
        return pacer.enqueue(message.queue, message.packet, message.packetKind)
      case 'drop':
        return pacer.drop(message.queue)
      case 'pace':
        return pacer.setPace(message.pace)
      case 'activity':
        return pacer.recordUserActivity()
      case 'discard':
        return pacer.discard()
    }
  }
}

/** Runs the service at the end of a message channel, in the pacer's own thread. */
export function servePacerAt(port: MessagePort, openSocket: (url: string) => PlainSocket): void {
  const receive = startPacerService(openSocket, (message) => port.postMessage(message))
  port.onmessage = ({ data }: MessageEvent<ToPacer>) => receive(data)
}
