/** The JSON frames between nymCHAT clients and a server. See docs/protocol/nymchat.md, "Frames". */
import { RefusedError } from '../errors.js'
import { type JsonValue, jsonObject, parseJsonObject, stringifyLikePython } from './json.js'

/** A server's reply before it is signed. Only certain combinations of `action` and `context` are used. */
export interface UnsignedServerReply {
  readonly action: ReplyAction
  readonly context: ReplyContext
  /** A status word such as `success`, an error message, or JSON text. */
  readonly content: string
}

export type ReplyAction =
  'challenge' | 'challengeResponse' | 'queryResponse' | 'sendResponse' | 'incomingMessage'
export type ReplyContext = 'registration' | 'login' | 'query' | 'chat'

/**
 * Serialises a server's reply.
 * @param signature The server's signature over `content`, as DER in hex.
 */
export function serialiseServerReply(
  { action, context, content }: UnsignedServerReply,
  signature: string,
): string {
  return stringifyLikePython(jsonObject({ action, content, context, signature }))
}

/** A server's reply as received. Its `action` and `context` may be any string. */
export interface ReceivedReply {
  readonly action: string
  readonly context: string
  readonly content: string
  /** The unchecked signature, in any form. nymCHAT clients do not know their server's key. */
  readonly signature: JsonValue | undefined
}

/**
 * Parses a server's reply.
 * @throws RefusedError `oversized`, or `malformed` if a field is missing or is not a string.
 */
export function parseServerReply(text: string): ReceivedReply {
  const frame = parseJsonObject(text)
  const [action, context] = [frame.get('action'), frame.get('context')]
  const content = frame.get('content')
  if (typeof action !== 'string' || typeof context !== 'string' || typeof content !== 'string') {
    throw new RefusedError('malformed', 'The envelope lacks action, context or content.')
  }
  return { action, context, content, signature: frame.get('signature') }
}

/**
 * Serialises the content of a challenge. The nonce has 32 lower-case hex digits, and a client must sign nothing else as
 * a challenge.
 */
export function serialiseChallengeContent(nonce: string): string {
  return stringifyLikePython(jsonObject({ nonce }))
}

/**
 * Extracts the nonce from a challenge.
 * @throws RefusedError `malformed` unless it has exactly 32 lower-case hex digits.
 */
export function parseNonce(content: string): string {
  const nonce = parseJsonObject(content).get('nonce')
  if (typeof nonce === 'string' && /^[0-9a-f]{32}$/.test(nonce)) return nonce
  throw new RefusedError('malformed', 'The challenge is no nonce of 32 hex digits.')
}

/** Serialises the response to a query for a name that is registered. */
export function serialiseUserFoundResponse(username: string, publicKey: string): string {
  return stringifyLikePython(jsonObject({ username, publicKey }))
}

/** Builders for the frames that clients send. Each returns the frame's JSON text. */
export const clientFrames = {
  register: (usernym: string, publicKey: string) =>
    stringifyLikePython(jsonObject({ action: 'register', usernym, publicKey })),
  registrationResponse: (username: string, signature: string) =>
    stringifyLikePython(jsonObject({ action: 'registrationResponse', username, signature })),
  login: (usernym: string) => stringifyLikePython(jsonObject({ action: 'login', usernym })),
  loginResponse: (username: string, signature: string) =>
    stringifyLikePython(jsonObject({ action: 'loginResponse', username, signature })),
  query: (username: string) => stringifyLikePython(jsonObject({ action: 'query', username })),
  send: (content: string, signature: string) =>
    stringifyLikePython(jsonObject({ action: 'send', content, signature })),
  /** Builds a frame that goes straight to a contact's mixnet address. Its content is the same as for `send`. */
  direct: (content: string, signature: string) =>
    stringifyLikePython(
      jsonObject({ action: 'incomingMessage', content, context: 'chat', signature }),
    ),
} as const
