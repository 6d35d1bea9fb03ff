/**
 * The sync protocol, which carries messages to a single peer. There is one stream per direction, opened on the first
 * send and closed with the connection. The queue for each peer is bounded, and messages that do not fit are dropped, as
 * the `Overlay` interface allows.
 */
import type { Connection, Libp2p, Stream } from '@libp2p/interface'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { frameBytesTarget, frameMessagesMax, streamFrameBytesMax } from '../../proto/limits.js'
import type { NodeId } from '../ports.js'
import { encodePeerFrame } from '../wire/peer-frame.js'
import { withLengthPrefix } from './framing.js'
import { syncWaitingBytesMax, syncWaitingMessagesMax } from './limits.js'
import type { OutboundMessage } from './outbound-messages.js'
import type { Peer } from './peer-table.js'
import {
  abortStream,
  acceptStreamsFromKnownPeers,
  openStream,
  pauseReadingStream,
  readFrames,
} from './protocol-streams.js'

export function syncProtocolId(federationId: Uint8Array): string {
  return `/rookery/${bytesToHex(federationId)}/sync/1`
}

export interface StreamCounts {
  readonly sent: number
  readonly dropped: number
  readonly bytesWaiting: number
}

interface PeerSendQueue {
  waiting: OutboundMessage[]
  bytes: number
  stream: Stream | undefined
  isOpening: boolean
  isScheduled: boolean
  sent: number
  dropped: number
}

export interface StreamDeps {
  readonly federationId: Uint8Array
  readonly connectionTo: (node: NodeId) => Connection | undefined
  readonly peerOf: (connection: Connection) => Peer | undefined
  /**
   * Handles a complete frame.
   * @returns How many milliseconds to pause reading, or undefined if the peer is banned.
   */
  readonly take: (from: Peer, frame: Uint8Array) => number | undefined
  /** Called when the peer has violated the framing. */
  readonly broken: (from: Peer, error: unknown) => void
  readonly unreachable: (node: NodeId, error: unknown) => void
}

export class SyncStreams {
  readonly #deps: StreamDeps
  readonly #outgoing = new Map<NodeId, PeerSendQueue>()
  readonly #protocol: string

  constructor(deps: StreamDeps) {
    this.#deps = deps
    this.#protocol = syncProtocolId(deps.federationId)
  }

  /** Accepts the sync streams that other nodes open. */
  async listen(libp2p: Pick<Libp2p, 'handle'>): Promise<void> {
    const { peerOf } = this.#deps
    await acceptStreamsFromKnownPeers(libp2p, this.#protocol, peerOf, (stream, from) =>
      this.#readIncomingFrames(stream, from),
    )
  }

  sendCountersOf(node: NodeId): StreamCounts {
    const { sent, dropped, bytes } = this.#outgoing.get(node) ?? emptySendQueue()
    return { sent, dropped, bytesWaiting: bytes }
  }

  send(to: NodeId, outbound: OutboundMessage): void {
    const out = this.#outgoing.get(to) ?? emptySendQueue()
    this.#outgoing.set(to, out)
    const isFull =
      out.bytes + outbound.bytes > syncWaitingBytesMax ||
      out.waiting.length >= syncWaitingMessagesMax
    if (isFull || this.#deps.connectionTo(to) === undefined) {
      out.dropped += 1
      return
    }
    out.waiting.push(outbound)
    out.bytes += outbound.bytes
    if (out.isScheduled) return
    // The driver sends all messages of a turn synchronously, so one microtask later the batch is complete.
    out.isScheduled = true
    queueMicrotask(() => {
      out.isScheduled = false
      this.#flush(to, out)
    })
  }

  /** Drops the queue of a peer that has disconnected. Its counters start from zero when it reconnects. */
  dropQueueOf(node: NodeId): void {
    const out = this.#outgoing.get(node)
    this.#outgoing.delete(node)
    if (out !== undefined) dropQueued(out)
  }

  #flush(to: NodeId, out: PeerSendQueue): void {
    if (out.stream === undefined) {
      if (!out.isOpening && out.waiting.length > 0) void this.#openOutgoingStream(to, out)
      return
    }
    try {
      while (out.waiting.length > 0 && !out.stream.writableNeedsDrain) {
        const messages = dequeueMessagesForOneFrame(out)
        out.sent += messages.length
        out.stream.send(withLengthPrefix(this.#encodeFrame(messages)))
      }
    } catch (error) {
      // The stream is closing concurrently. Its `close` event has fired already, or will follow.
      abortStream(out.stream, error)
      out.stream = undefined
      dropQueued(out)
    }
  }

  #encodeFrame(messages: readonly Uint8Array[]): Uint8Array {
    return encodePeerFrame({ federationId: this.#deps.federationId, number: 0, messages })
  }

  async #openOutgoingStream(to: NodeId, out: PeerSendQueue): Promise<void> {
    const connection = this.#deps.connectionTo(to)
    if (connection === undefined) return dropQueued(out)
    out.isOpening = true
    try {
      const stream = await openStream(connection, this.#protocol)
      out.stream = stream
      stream.addEventListener('drain', () => this.#flush(to, out))
      stream.addEventListener('close', () => {
        if (out.stream !== stream) return
        out.stream = undefined
        dropQueued(out)
      })
    } catch (error) {
      dropQueued(out)
      this.#deps.unreachable(to, error)
    } finally {
      out.isOpening = false
    }
    this.#flush(to, out)
  }

  #readIncomingFrames(stream: Stream, from: Peer): void {
    const handleFrame = (frame: Uint8Array): boolean => {
      const pauseMs = this.#deps.take(from, frame)
      if (pauseMs === undefined) {
        stream.abort(new Error('Cut off'))
        return false
      }
      if (pauseMs > 0) pauseReadingStream(stream, pauseMs)
      return true
    }
    readFrames(stream, streamFrameBytesMax, handleFrame, (error) => this.#deps.broken(from, error))
    stream.addEventListener('remoteCloseWrite', () => {
      stream.close().catch(() => undefined)
    })
  }
}

function emptySendQueue(): PeerSendQueue {
  return {
    waiting: [],
    bytes: 0,
    stream: undefined,
    isOpening: false,
    isScheduled: false,
    sent: 0,
    dropped: 0,
  }
}

function dropQueued(out: PeerSendQueue): void {
  out.dropped += out.waiting.length
  out.waiting = []
  out.bytes = 0
}

/** Dequeues and encodes as many messages as fill one frame, and at least one. */
function dequeueMessagesForOneFrame(out: PeerSendQueue): readonly Uint8Array[] {
  const messages: Uint8Array[] = []
  let bytes = 0
  for (const outbound of out.waiting) {
    if (messages.length >= frameMessagesMax || bytes >= frameBytesTarget) break
    const message = outbound.encode()
    messages.push(message)
    bytes += message.length
    out.bytes -= outbound.bytes
  }
  out.waiting.splice(0, messages.length)
  return messages
}
