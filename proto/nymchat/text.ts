/**
 * Lossless conversion between text and UTF-8. No character is replaced, so the verified bytes are exactly those that
 * were signed.
 */

import { bytesToUtf8 } from '@noble/ciphers/utils.js'
import { utf8ToBytes } from '@noble/hashes/utils.js'
import { equalBytes } from '../basics/bytes.js'

/** Encodes a text as UTF-8. Returns undefined if it has a lone surrogate, which UTF-8 cannot represent. */
export function tryEncodeUtf8(text: string): Uint8Array | undefined {
  return /\p{Surrogate}/u.test(text) ? undefined : utf8ToBytes(text)
}

/** Decodes UTF-8. Returns undefined if the bytes are invalid, or begin with a byte order mark. */
export function tryDecodeUtf8(bytes: Uint8Array): string | undefined {
  const text = bytesToUtf8(bytes)
  return equalBytes(utf8ToBytes(text), bytes) ? text : undefined
}
