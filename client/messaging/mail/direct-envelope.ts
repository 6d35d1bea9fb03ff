/**
 * Frames an envelope that goes directly from client to client: a type byte, the message id, and the envelope. The type
 * byte distinguishes it from all other traffic to a mixnet address (`protocolVersion` in proto/requests/framing.ts, and
 * the JSON of nymCHAT).
 */
import { concatBytes } from '../../../proto/basics/bytes.js'
import { expectLength } from '../../../proto/codec.js'
import { envelopeBytesMax, messageIdBytes } from '../../../proto/limits.js'
import type { OutgoingEnvelope, ReceivedEnvelope } from './mail.js'

const directEnvelopeType = 3
const headBytes = 1 + messageIdBytes

export function encodeDirectEnvelope({
  messageId,
  envelope,
}: Pick<OutgoingEnvelope, 'messageId' | 'envelope'>): Uint8Array {
  expectLength(messageId, messageIdBytes, 'Message id')
  return concatBytes(Uint8Array.of(directEnvelopeType), messageId, envelope)
}

/** Parses a direct envelope. Returns undefined for other bytes, which any mixnet client can send to our address. */
export function readDirectEnvelope(bytes: Uint8Array): ReceivedEnvelope | undefined {
  const isDirectEnvelope =
    bytes[0] === directEnvelopeType &&
    bytes.length > headBytes &&
    bytes.length <= headBytes + envelopeBytesMax
  if (!isDirectEnvelope) return undefined
  return {
    messageId: bytes.slice(1, headBytes),
    envelope: bytes.slice(headBytes),
    storedAtMs: undefined,
  }
}
