/**
 * Splits outgoing messages so that each fits the size limit. They are encoded immediately, or lazily just before
 * sending.
 */
import { votesMax } from '../../proto/limits.js'
import type { EncodedCertificate, MessageOf, PeerMessage } from '../messages.js'
import { splitCloseContent } from '../wire/close-content-parts.js'
import { encodePeerMessage, type WireMessage } from '../wire/peer-message.js'

export interface OutboundMessage {
  /** The memory that the message occupies while it is queued. */
  readonly bytes: number
  readonly encode: () => Uint8Array
}

/** The memory charged for a queued part of an epoch close's content, which is only a reference to data on disk. */
const partWaitingBytes = 1_024
/**
 * The target size of one `certificates` message. It is small enough not to delay the messages queued behind it for
 * long.
 */
const pageBytesTarget = 262_144

/**
 * Splits a message into as many outbound messages as its size requires.
 * @throws RangeError if it is too large to be sent.
 */
export function splitIntoOutboundMessages(message: PeerMessage): readonly OutboundMessage[] {
  if (message.kind === 'votes') return splitVotes(message).map(encodeAsOutboundMessage)
  if (message.kind === 'certificates')
    return splitCertificates(message).map(encodeAsOutboundMessage)
  if (message.kind !== 'closing' || message.cover === undefined)
    return [encodeAsOutboundMessage(message)]
  const parts = splitCloseContent(message.closing, message.cover)
  if (parts.length === 1) return parts.map(encodeAsOutboundMessage)
  return parts.map((part) => ({ bytes: partWaitingBytes, encode: () => encodePeerMessage(part) }))
}

function encodeAsOutboundMessage(message: WireMessage): OutboundMessage {
  const bytes = encodePeerMessage(message)
  return { bytes: bytes.length, encode: () => bytes }
}

/** Splits a list of votes, since a slot may have more known votes than one message can carry. */
function splitVotes({ kind, votes }: MessageOf<'votes'>): MessageOf<'votes'>[] {
  return Array.from({ length: Math.ceil(votes.length / votesMax) }, (_, i) => ({
    kind,
    votes: votes.slice(i * votesMax, (i + 1) * votesMax),
  }))
}

/**
 * Splits a list of certificates by size. In a federation with many members, a full page exceeds the message size limit.
 */
function splitCertificates(message: MessageOf<'certificates'>): MessageOf<'certificates'>[] {
  const { kind, certificates } = message
  const pages: EncodedCertificate[][] = [[]]
  let bytes = 0
  for (const certificate of certificates) {
    bytes += certificate.bytes.length
    if (bytes > pageBytesTarget) {
      bytes = certificate.bytes.length
      pages.push([])
    }
    pages.at(-1)?.push(certificate)
  }
  return pages.filter((page) => page.length > 0).map((page) => ({ kind, certificates: page }))
}
