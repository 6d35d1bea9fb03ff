/**
 * Relays client messages to other nodes. Each node opens its own stream to a peer when it first has something to relay.
 * Outcomes return on the same stream, so all pending messages fail when that stream ends.
 */
import type { Connection, Libp2p, Stream } from '@libp2p/interface'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { relayFrameBytesMax } from '../../proto/limits.js'
import {
  encodeRelayFrame,
  type RelayedMessage,
  type RelayOutcome,
} from '../../proto/requests/relay.js'
import type { NodeId } from '../ports.js'
import { withLengthPrefix } from './framing.js'
import { relayInFlightBytesMax, relayInFlightMax, relayResponseTimeoutDefaultMs } from './limits.js'
import type { Peer } from './peer-table.js'
import { acceptStreamsFromKnownPeers, openStream, readFrames } from './protocol-streams.js'
import { receiveRelayStream } from './relay-receiver.js'

export function relayProtocolId(federationId: Uint8Array): string {
  return `/rookery/${bytesToHex(federationId)}/relay/1`
}

/**
 * The error for a relayed message that may not have arrived. It may be relayed again, to the same node or another.
 *
 * - `not-connected`, `cut`, `silent`: the peer is unreachable, or went away before it answered.
 * - `not-supported`: the peer does not relay, like nodes of version 0.1.
 * - `busy`: too many messages are in flight to the peer.
 */
export class RelayError extends Error {
  override readonly name = 'RelayError'
  constructor(
    readonly reason: 'not-connected' | 'not-supported' | 'busy' | 'cut' | 'silent',
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options)
  }
}

interface InFlightMessage {
  readonly frame: Uint8Array
  readonly waiting: {
    readonly resolve: (outcome: RelayOutcome) => void
    readonly reject: (error: RelayError) => void
  }[]
}

interface OutgoingRelayState {
  readonly to: NodeId
  stream: Stream | undefined
  /** The messages that await an outcome, by recipient and message id. */
  readonly onTheWay: Map<string, InFlightMessage>
  bytes: number
  silence: NodeJS.Timeout | undefined
}

export interface RelayStreamDeps {
  readonly federationId: Uint8Array
  readonly connectionTo: (node: NodeId) => Connection | undefined
  readonly peerOf: (connection: Connection) => Peer | undefined
  /** Handles a message that a peer relayed. Undefined if this node accepts none. */
  readonly take: ((from: NodeId, message: RelayedMessage) => Promise<RelayOutcome>) | undefined
  /**
   * Decodes a message frame.
   * @returns Undefined if the frame was refused and counted as a fault.
   */
  readonly openMessage: (from: Peer, frame: Uint8Array) => RelayedMessage | undefined
  readonly openOutcome: (from: Peer, frame: Uint8Array) => RelayOutcome | undefined
  /** Returns how long to wait before reading more from the peer, or undefined if the peer is banned. */
  readonly waitMs: (from: Peer) => number | undefined
  /** Called when the peer did something that no honest node does. */
  readonly fault: (from: Peer, error: unknown) => void
  readonly failed: (from: Peer, error: unknown) => void
  /** How long a peer may leave all pending messages unanswered before they fail. */
  readonly silenceMs?: number | undefined
}

export class RelayStreams {
  readonly #deps: RelayStreamDeps
  readonly #outgoing = new Map<NodeId, OutgoingRelayState>()
  readonly #protocol: string

  constructor(deps: RelayStreamDeps) {
    this.#deps = deps
    this.#protocol = relayProtocolId(deps.federationId)
  }

  /** Accepts the relay streams that other nodes open. */
  async listen(libp2p: Pick<Libp2p, 'handle'>): Promise<void> {
    const { take, peerOf } = this.#deps
    if (take === undefined) return
    await acceptStreamsFromKnownPeers(libp2p, this.#protocol, peerOf, (stream, from) => {
      this.#receiveFrom(stream, from, take)
    })
  }

  #receiveFrom(stream: Stream, from: Peer, take: NonNullable<RelayStreamDeps['take']>): void {
    const { federationId, openMessage, waitMs, fault, failed } = this.#deps
    receiveRelayStream(stream, {
      open: (frame) => openMessage(from, frame),
      take: (message) => take(from.node, message),
      encode: (outcome) => encodeRelayFrame(federationId, { kind: 'outcome', outcome }),
      waitMs: () => waitMs(from),
      broken: (error) => fault(from, error),
      failed: (error) => failed(from, error),
    })
  }

  /**
   * Relays a message to a peer. If the same message is already in flight to that peer, it is not sent again.
   * @returns The outcome that the peer reported.
   * @throws RelayError
   */
  async relay(to: NodeId, message: RelayedMessage): Promise<RelayOutcome> {
    const key = inFlightKeyOf(message)
    const out = this.#outgoing.get(to) ?? this.#createStateAndOpenStream(to)
    const pending = out.onTheWay.get(key) ?? this.#addInFlightAndSend(out, key, message)
    return new Promise((resolve, reject) => pending.waiting.push({ resolve, reject }))
  }

  /**
   * Adds a message to those in flight, and sends it if the stream is open.
   * @throws RelayError `busy`
   */
  #addInFlightAndSend(
    out: OutgoingRelayState,
    key: string,
    message: RelayedMessage,
  ): InFlightMessage {
    const { federationId } = this.#deps
    const frame = withLengthPrefix(encodeRelayFrame(federationId, { kind: 'message', message }))
    if (out.onTheWay.size >= relayInFlightMax || out.bytes + frame.length > relayInFlightBytesMax) {
      throw new RelayError('busy', 'Too much is on its way to this node.')
    }
    const pending: InFlightMessage = { frame, waiting: [] }
    out.onTheWay.set(key, pending)
    out.bytes += frame.length
    if (out.onTheWay.size === 1) this.#startResponseTimer(out)
    // No backpressure is needed here: the in-flight limits already bound what the stream buffers.
    if (out.stream?.status === 'open') out.stream.send(frame)
    return pending
  }

  /** Fails all messages in flight to a peer that has disconnected. */
  failMessagesInFlightTo(node: NodeId): void {
    const out = this.#outgoing.get(node)
    if (out !== undefined)
      this.#failInFlightAndAbort(out, new RelayError('cut', 'The connection has ended.'))
  }

  /**
   * Creates the outgoing state for a peer, and starts opening its stream.
   * @throws RelayError `not-connected`
   */
  #createStateAndOpenStream(to: NodeId): OutgoingRelayState {
    const connection = this.#deps.connectionTo(to)
    if (connection === undefined) {
      throw new RelayError('not-connected', 'There is no connection to this node.')
    }
    const out = { to, stream: undefined, onTheWay: new Map(), bytes: 0, silence: undefined }
    this.#outgoing.set(to, out)
    void this.#openOutgoingStream(out, connection)
    return out
  }

  async #openOutgoingStream(out: OutgoingRelayState, connection: Connection): Promise<void> {
    try {
      const stream = await openStream(connection, this.#protocol)
      const peer = this.#deps.peerOf(connection)
      if (peer === undefined || this.#outgoing.get(out.to) !== out) {
        stream.abort(new Error('No longer wanted'))
        return
      }
      out.stream = stream
      this.#readOutcomes(out, stream, peer)
      for (const { frame } of [...out.onTheWay.values()]) stream.send(frame)
    } catch (cause) {
      const isUnsupported = cause instanceof Error && cause.name === 'UnsupportedProtocolError'
      const error = isUnsupported
        ? new RelayError('not-supported', 'This node does not relay messages.', { cause })
        : new RelayError('cut', 'No stream to this node could be opened.', { cause })
      this.#failInFlightAndAbort(out, error)
    }
  }

  #readOutcomes(out: OutgoingRelayState, stream: Stream, peer: Peer): void {
    const settle = (frame: Uint8Array) => {
      this.#handleOutcome(out, peer, frame)
      return true
    }
    readFrames(stream, relayFrameBytesMax, settle, (error) => this.#deps.fault(peer, error))
    const end = () =>
      this.#failInFlightAndAbort(out, new RelayError('cut', 'The stream has ended.'))
    stream.addEventListener('close', end)
    stream.addEventListener('remoteCloseWrite', end)
  }

  #handleOutcome(out: OutgoingRelayState, peer: Peer, frame: Uint8Array): void {
    const outcome = this.#deps.openOutcome(peer, frame)
    if (outcome === undefined) return
    const key = inFlightKeyOf(outcome)
    const pending = out.onTheWay.get(key)
    if (pending === undefined) {
      this.#deps.fault(peer, new Error('An outcome that nobody waits for.'))
      return
    }
    out.onTheWay.delete(key)
    out.bytes -= pending.frame.length
    if (out.onTheWay.size > 0) out.silence?.refresh()
    else clearTimeout(out.silence)
    for (const { resolve } of pending.waiting) resolve(outcome)
  }

  #startResponseTimer(out: OutgoingRelayState): void {
    clearTimeout(out.silence)
    out.silence = setTimeout(() => {
      this.#failInFlightAndAbort(out, new RelayError('silent', 'This node does not answer.'))
    }, this.#deps.silenceMs ?? relayResponseTimeoutDefaultMs)
    out.silence.unref()
  }

  #failInFlightAndAbort(out: OutgoingRelayState, error: RelayError): void {
    if (this.#outgoing.get(out.to) !== out) return
    this.#outgoing.delete(out.to)
    clearTimeout(out.silence)
    out.stream?.abort(error)
    for (const { waiting } of out.onTheWay.values()) {
      for (const { reject } of waiting) reject(error)
    }
  }
}

function inFlightKeyOf({
  recipient,
  messageId,
}: Pick<RelayOutcome, 'recipient' | 'messageId'>): string {
  return `${recipient} ${bytesToHex(messageId)}`
}
