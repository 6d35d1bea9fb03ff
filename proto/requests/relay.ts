/**
 * The frames of a relay stream between nodes. Each message is answered with one outcome. See
 * docs/protocol/peer-wire.md, "Relay".
 */
import { equalBytes } from '../basics/bytes.js'
import { decodeCanonical, encode, expectLength, expectTimestampMs } from '../codec.js'
import { RefusedError } from '../errors.js'
import { hashBytes, relayFrameBytesMax } from '../limits.js'
import { expectNormalName } from '../names/names.js'
import * as wire from '../wire.js'
import { expectValidEnvelopeSize, readMessageId } from './messages.js'
import { type Refusal, readRefusal, refusalToWire } from './responses.js'

/** A message that is relayed from the node that accepted it to a home node of its recipient. */
export interface RelayedMessage {
  readonly recipient: string
  readonly messageId: Uint8Array
  readonly envelope: Uint8Array
  readonly receiptHash: Uint8Array
  /**
   * The time at which a node first accepted the message, in milliseconds since 1970 by that node's clock. Retention
   * counts from then.
   */
  readonly sentAtMs: number
  /**
   * Whether an intermediate node has already forwarded the message. Only a home node accepts it then, which prevents
   * loops.
   */
  readonly carried?: boolean | undefined
}

export interface RelayOutcome {
  readonly recipient: string
  readonly messageId: Uint8Array
  /** The reason why the message was refused. Undefined if it was stored. */
  readonly refusal?: Refusal | undefined
}

export type RelayFrame =
  | { readonly kind: 'message'; readonly message: RelayedMessage }
  | { readonly kind: 'outcome'; readonly outcome: RelayOutcome }

export function encodeRelayFrame(federationId: Uint8Array, frame: RelayFrame): Uint8Array {
  if (frame.kind === 'message') {
    const { carried = false, ...message } = frame.message
    return encode(wire.RelayFrame, { message: { federationId, ...message, carried } })
  }
  const { recipient, messageId, refusal } = frame.outcome
  const refused = refusal && { refusal: refusalToWire(refusal) }
  return encode(wire.RelayFrame, { outcome: { recipient, messageId, ...refused } })
}

/**
 * Decodes a relay frame.
 * @throws RefusedError `oversized`, `malformed`, `wrong-federation`, `invalid-name`
 */
export function decodeRelayFrame(bytes: Uint8Array, federationId: Uint8Array): RelayFrame {
  const decoded = decodeCanonical(wire.RelayFrame, bytes, relayFrameBytesMax, 'Relay frame')
  if (decoded.message)
    return { kind: 'message', message: readMessage(decoded.message, federationId) }
  if (decoded.outcome) return { kind: 'outcome', outcome: readOutcome(decoded.outcome) }
  throw new RefusedError('malformed', 'A relay frame says something.')
}

function readMessage(
  decoded: wire.RelayedMessage.$Properties,
  federationId: Uint8Array,
): RelayedMessage {
  if (!equalBytes(decoded.federationId ?? new Uint8Array(), federationId)) {
    throw new RefusedError('wrong-federation', 'The message is of another federation.')
  }
  return {
    recipient: expectNormalName(decoded.recipient ?? ''),
    messageId: readMessageId(decoded.messageId),
    envelope: expectValidEnvelopeSize(decoded.envelope),
    receiptHash: expectLength(decoded.receiptHash ?? new Uint8Array(), hashBytes, 'Receipt hash'),
    sentAtMs: expectTimestampMs(decoded.sentAtMs, 'Time of sending'),
    ...(decoded.carried && { carried: true }),
  }
}

function readOutcome(decoded: wire.RelayOutcome.$Properties): RelayOutcome {
  return {
    recipient: expectNormalName(decoded.recipient ?? ''),
    messageId: readMessageId(decoded.messageId),
    refusal: decoded.refusal ? readRefusal(decoded.refusal) : undefined,
  }
}
