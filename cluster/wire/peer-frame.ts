/**
 * Encodes and decodes frames: the batches of messages that nodes send each other. See docs/protocol/peer-wire.md,
 * "Frames".
 */
import { equalBytes } from '../../proto/basics/bytes.js'
import { decodeCanonical, encode, expectSafeInteger } from '../../proto/codec.js'
import { RefusedError } from '../../proto/errors.js'
import { frameMessagesMax } from '../../proto/limits.js'
import * as wire from '../../proto/wire.js'
import { decodePeerMessage, type WireMessage } from './peer-message.js'

export interface PeerFrame {
  readonly federationId: Uint8Array
  /**
   * On gossip, the sender's frame counter, which keeps a resent message from being dropped as a duplicate. On a stream,
   * 0.
   */
  readonly number: number
  /** The messages, each encoded separately. */
  readonly messages: readonly Uint8Array[]
}

export function encodePeerFrame({ federationId, number, messages }: PeerFrame): Uint8Array {
  return encode(wire.PeerFrame, { federationId, number, messages: [...messages] })
}

/**
 * Decodes a frame and all its messages. One bad message invalidates the whole frame, since no honest node would send
 * it.
 * @throws RefusedError `malformed`, `oversized`, `wrong-federation`, or any error from the decoders of its messages.
 */
export function decodePeerFrame(
  bytes: Uint8Array,
  federationId: Uint8Array,
  bytesMax: number,
): readonly WireMessage[] {
  const frame = decodeCanonical(wire.PeerFrame, bytes, bytesMax, 'Peer frame')
  if (!equalBytes(frame.federationId, federationId)) {
    throw new RefusedError('wrong-federation', 'The frame is of another federation.')
  }
  expectSafeInteger(frame.number, 'Frame number')
  const { messages } = frame
  if (messages.length < 1 || messages.length > frameMessagesMax) {
    throw new RefusedError('malformed', `Peer frame: ${messages.length} messages.`)
  }
  // Copy each message, so that keeping a part of one does not keep the whole received buffer in memory.
  return messages.map((message) => decodePeerMessage(message.slice()))
}
