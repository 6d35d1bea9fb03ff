/** JSON in which byte arrays are encoded as `{ "base64url": … }`. */
import { base64url } from '@scure/base'

const bytesMark = 'base64url'

/**
 * Encodes a value as UTF-8 JSON.
 * @throws TypeError for a value that would not survive decoding, such as a function
 */
export function encodeBytesJson(content: unknown): Uint8Array {
  const text = JSON.stringify(
    content,
    function (this: Record<string, unknown>, name: string, value: unknown) {
      // Read the original property, because `value` is the result of `toJSON` for a Buffer.
      const original = this[name]
      if (typeof original === 'function') throw new TypeError(`${name} cannot be kept`)
      return original instanceof Uint8Array ? { [bytesMark]: base64url.encode(original) } : value
    },
  )
  return new TextEncoder().encode(text)
}

/**
 * Decodes the output of `encodeBytesJson`.
 * @throws SyntaxError or TypeError for malformed input
 */
export function decodeBytesJson(bytes: Uint8Array): unknown {
  return decodeByteArraysInPlace(
    JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(bytes)),
  )
}

/**
 * Replaces encoded byte arrays in place. A reviver for `JSON.parse` takes three times as long, and the chat page reads
 * tens of thousands of messages.
 */
function decodeByteArraysInPlace(content: unknown): unknown {
  if (typeof content !== 'object' || content === null) return content
  const parts = content as Record<string, unknown>
  if (typeof parts[bytesMark] === 'string') return base64url.decode(parts[bytesMark])
  for (const name of Object.keys(parts)) {
    const part = parts[name]
    if (typeof part === 'object') parts[name] = decodeByteArraysInPlace(part)
  }
  return parts
}
