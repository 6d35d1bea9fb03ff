/**
 * Forwards push requests for sleeping browser pages to the nodes that have their push addresses. Each node opens its
 * own stream to a peer with the first request, and gets no replies. `ring` is the wire name of a push request.
 */
import type { Connection, Libp2p, Stream } from '@libp2p/interface'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { pushFrameBytes } from '../../proto/limits.js'
import { encodePushFrame } from '../../proto/requests/push.js'
import type { NodeId } from '../ports.js'
import { withLengthPrefix } from './framing.js'
import type { Peer } from './peer-table.js'
import {
  acceptStreamsFromKnownPeers,
  openStream,
  pauseReadingStream,
  readFrames,
} from './protocol-streams.js'

export function pushProtocolId(federationId: Uint8Array): string {
  return `/rookery/${bytesToHex(federationId)}/ring/1`
}

export interface RingStreamDeps {
  readonly federationId: Uint8Array
  readonly connectionTo: (node: NodeId) => Connection | undefined
  readonly peerOf: (connection: Connection) => Peer | undefined
  /** Handles a peer's push request for the given push token. Undefined if this node accepts none. */
  readonly take: ((from: NodeId, pushToken: Uint8Array) => void) | undefined
  /**
   * Decodes the push token in a frame.
   * @returns Undefined if the frame was refused and counted as a fault.
   */
  readonly open: (from: Peer, frame: Uint8Array) => Uint8Array | undefined
  /** Returns how long to wait before reading more from the peer, or undefined if the peer is banned. */
  readonly waitMs: (from: Peer) => number | undefined
  /** Called when the peer has violated the framing. */
  readonly fault: (from: Peer, error: unknown) => void
}

export class PushStreams {
  readonly #deps: RingStreamDeps
  readonly #protocol: string
  readonly #outgoing = new Map<NodeId, Promise<Stream>>()

  constructor(deps: RingStreamDeps) {
    this.#deps = deps
    this.#protocol = pushProtocolId(deps.federationId)
  }

  /** Accepts the push streams that other nodes open. */
  async listen(libp2p: Pick<Libp2p, 'handle'>): Promise<void> {
    const { take, peerOf, open, waitMs, fault } = this.#deps
    if (take === undefined) return
    await acceptStreamsFromKnownPeers(libp2p, this.#protocol, peerOf, (stream, from) => {
      const handleFrame = (frame: Uint8Array) => {
        const pushToken = open(from, frame)
        if (pushToken !== undefined) take(from.node, pushToken)
        const pauseMs = waitMs(from)
        if (pauseMs === undefined) stream.abort(new Error('Cut off'))
        else if (pauseMs > 0) pauseReadingStream(stream, pauseMs)
        return pauseMs !== undefined
      }
      readFrames(stream, pushFrameBytes, handleFrame, (error) => fault(from, error))
      stream.addEventListener('remoteCloseWrite', () => {
        stream.close().catch(() => undefined)
      })
    })
  }

  /**
   * Sends a push request to a peer.
   * @returns False if the peer is unreachable, does not support the protocol, or is not reading its stream.
   */
  async sendPushRequest(to: NodeId, pushToken: Uint8Array): Promise<boolean> {
    try {
      const stream = await this.#getOrOpenStreamTo(to)
      if (stream.status !== 'open' || stream.writableNeedsDrain) return false
      stream.send(withLengthPrefix(encodePushFrame(pushToken)))
      return true
    } catch {
      return false
    }
  }

  /** Drops the stream to a peer that has disconnected. */
  dropStreamTo(node: NodeId): void {
    this.#outgoing.delete(node)
  }

  async #getOrOpenStreamTo(to: NodeId): Promise<Stream> {
    const known = this.#outgoing.get(to)
    if (known !== undefined) return known
    const connection = this.#deps.connectionTo(to)
    if (connection === undefined) throw new Error('There is no connection to this node.')
    const opening = openStream(connection, this.#protocol)
    this.#outgoing.set(to, opening)
    const forget = () => {
      if (this.#outgoing.get(to) === opening) this.#outgoing.delete(to)
    }
    opening.then((stream) => stream.addEventListener('close', forget), forget)
    return opening
  }
}
