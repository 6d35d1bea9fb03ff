/**
 * A nymCHAT message between two names, in its three forms: as the sender signs it, as a server forwards it, and as a
 * mailbox stores it. See docs/protocol/nymchat.md, "Mailboxes".
 */
import { concatBytes } from '../basics/bytes.js'
import { RefusedError } from '../errors.js'
import { envelopeBytesMax, messageIdBytes } from '../limits.js'
import { domainSeparatedHash } from '../signatures/domains.js'
import {
  type JsonObject,
  type JsonValue,
  jsonObject,
  parseJsonObject,
  stringifyLikePython,
} from './json.js'
import { normalizeToLowS, signatureOfHex } from './signature.js'
import { tryDecodeUtf8, tryEncodeUtf8 } from './text.js'

export interface MessageParts {
  readonly sender: string
  readonly recipient: string
  readonly body: JsonValue
  /** The sender's public key as PEM. It is included on first contact. */
  readonly senderPublicKey?: string | undefined
}

/** Serialises the `content` of a `send`. The sender signs exactly this text. */
export function serialiseSendContent({
  sender,
  recipient,
  body,
  senderPublicKey,
}: MessageParts): string {
  const first = senderPublicKey === undefined ? {} : { senderPublicKey }
  return stringifyLikePython(jsonObject({ sender, recipient, body, encrypted: true, ...first }))
}

/**
 * Serialises the `content` of an `incomingMessage`. The recipient, `encrypted` and the outer signature are not
 * forwarded. The order of members in `body` is preserved, because the signature inside it depends on that order.
 */
export function serialiseForwardedContent(content: JsonObject): string {
  const key = content.get('senderPublicKey')
  const first = key === undefined || key === null ? {} : { senderPublicKey: key }
  const [sender = null, body = null] = [content.get('sender'), content.get('body')]
  return stringifyLikePython(jsonObject({ sender, body, ...first }))
}

/** The first byte of an envelope that holds a nymCHAT message. Rookery's own envelopes begin with 1. */
export const storedMessageVersion = 2

/** A message as a mailbox stores it, with all that a home node and the recipient need to verify it again. */
export interface StoredMessage {
  readonly sender: string
  readonly recipient: string
  /** The exact text that the sender signed. */
  readonly content: string
  readonly fields: JsonObject
  /**
   * The signature of the sender's certified owner key over `content`, as DER in hex. The decoder does not verify it.
   */
  readonly signature: string
}

/**
 * Encodes the envelope for a mailbox: 0x02, then the JSON text `{"content": text, "signature": hex}`.
 * @throws RefusedError `oversized` beyond `envelopeBytesMax`, or `malformed` for a lone surrogate.
 */
export function encodeStoredMessage(content: string, signature: string): Uint8Array {
  const text = tryEncodeUtf8(stringifyLikePython(jsonObject({ content, signature })))
  if (text === undefined) throw new RefusedError('malformed', 'A lone surrogate cannot be kept.')
  if (text.length >= envelopeBytesMax) {
    throw new RefusedError('oversized', `A mailbox keeps at most ${envelopeBytesMax} bytes.`)
  }
  return concatBytes(Uint8Array.of(storedMessageVersion), text)
}

export function isStoredMessage(envelope: Uint8Array): boolean {
  return envelope[0] === storedMessageVersion
}

/**
 * Decodes an envelope, without verifying any signature.
 * @throws RefusedError `malformed`, `oversized`
 */
export function decodeStoredMessage(envelope: Uint8Array): StoredMessage {
  const text = isStoredMessage(envelope) ? tryDecodeUtf8(envelope.subarray(1)) : undefined
  if (text === undefined) throw notNymchatMessageError()
  const outer = parseJsonObject(text)
  const [content, signature] = [outer.get('content'), outer.get('signature')]
  if (typeof content !== 'string' || typeof signature !== 'string') throw notNymchatMessageError()
  const fields = parseJsonObject(content)
  const [sender, recipient] = [fields.get('sender'), fields.get('recipient')]
  if (typeof sender !== 'string' || typeof recipient !== 'string') throw notNymchatMessageError()
  return { sender, recipient, content, fields, signature }
}

/**
 * Derives a message's 16-byte id from its content and signature, so that a `send` that is duplicated by the mixnet or
 * replayed by an attacker is delivered only once. The equivalent signature (r, n - s) gives the same id.
 * @throws RefusedError `bad-signature`, `malformed`
 */
export function storedMessageId(content: string, signature: string): Uint8Array {
  const bytes = tryEncodeUtf8(content)
  if (bytes === undefined) throw notNymchatMessageError()
  const low = normalizeToLowS(signatureOfHex(signature))
  return domainSeparatedHash('nymchat-message', low, bytes).slice(0, messageIdBytes)
}

function notNymchatMessageError(): RefusedError {
  return new RefusedError('malformed', 'The envelope holds no message of nymCHAT.')
}
