/**
 * Helpers that all stream protocols between nodes share: opening and accepting streams, and reading frames from them.
 * Each protocol defines its own payload, and what happens to it when a stream ends.
 */
import type { Connection, Libp2p, Stream } from '@libp2p/interface'
import { createFrameReader } from './framing.js'
import { streamOpenTimeoutMs } from './limits.js'
import type { Peer } from './peer-table.js'

/** Accepts the streams that other nodes open for a protocol. Streams from unknown peers are aborted. */
export async function acceptStreamsFromKnownPeers(
  libp2p: Pick<Libp2p, 'handle'>,
  protocol: string,
  peerOf: (connection: Connection) => Peer | undefined,
  handle: (stream: Stream, from: Peer) => void,
): Promise<void> {
  await libp2p.handle(
    protocol,
    (stream, connection) => {
      const from = peerOf(connection)
      if (from === undefined) stream.abort(new Error('Not a node'))
      else handle(stream, from)
    },
    // Allow the stream in use and one that replaces it.
    { maxInboundStreams: 2, maxOutboundStreams: 2 },
  )
}

/**
 * Opens a stream for a protocol.
 * @throws Any error of libp2p, such as `UnsupportedProtocolError` if the peer does not support the protocol.
 */
export function openStream(connection: Connection, protocol: string): Promise<Stream> {
  return connection.newStream(protocol, { signal: AbortSignal.timeout(streamOpenTimeoutMs) })
}

/**
 * Reads whole frames from a stream, and aborts the stream if the peer violates the framing.
 * @param handle Returns whether to continue with the next frame.
 * @param onViolation Called with the error if a frame is too long, or if `handle` throws.
 */
export function readFrames(
  stream: Stream,
  frameBytesMax: number,
  handle: (frame: Uint8Array) => boolean,
  onViolation: (error: unknown) => void,
): void {
  const splitFrames = createFrameReader(frameBytesMax)
  stream.addEventListener('message', ({ data }) => {
    try {
      for (const frame of splitFrames(data.subarray())) if (!handle(frame)) return
    } catch (error) {
      abortStream(stream, error)
      onViolation(error)
    }
  })
}

/** Stops reading a stream for `ms` milliseconds. The sender's window fills up, which makes it wait. */
export function pauseReadingStream(stream: Stream, ms: number): void {
  stream.pause()
  setTimeout(() => {
    if (stream.status === 'open') stream.resume()
  }, ms).unref()
}

export function abortStream(stream: Stream, error: unknown): void {
  stream.abort(error instanceof Error ? error : new Error(String(error)))
}
