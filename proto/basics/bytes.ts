import { concatBytes, hexToBytes as fromHex, bytesToHex as joinedHex } from '@noble/hashes/utils.js'

export { concatBytes }

/**
 * Decodes hexadecimal text.
 * @throws RangeError for invalid input, whichever error the platform's own decoder throws.
 */
export function hexToBytes(hex: string): Uint8Array {
  try {
    return fromHex(hex)
  } catch (cause) {
    throw new RangeError(`Not hexadecimal: ${cause instanceof Error ? cause.message : cause}`)
  }
}

export function equalBytes(a: Uint8Array, b: Uint8Array): boolean {
  const { length } = a
  if (length !== b.length) return false
  let at = 0
  if (length >= wordCompareBytesMin) {
    const left = new DataView(a.buffer, a.byteOffset, length)
    const right = new DataView(b.buffer, b.byteOffset, length)
    for (; at + 4 <= length; at += 4) if (left.getInt32(at) !== right.getInt32(at)) return false
  }
  for (; at < length; at++) if (a[at] !== b[at]) return false
  return true
}

/**
 * The length from which `equalBytes` compares four bytes at a time. That takes a quarter of the time, but creating the
 * two views costs about 300 ns.
 */
const wordCompareBytesMin = 256

/**
 * Encodes bytes as lower-case hex. Short strings are built from character codes in one call, because most are used as
 * map keys, and a concatenated string takes five times as long to look up.
 */
export function bytesToHex(bytes: Uint8Array): string {
  const { length } = bytes
  if (length > shortHexBytesMax) return joinedHex(bytes)
  let codes = codeBuffers[length]
  if (codes === undefined) {
    codes = Array.from({ length: 2 * length }, () => 0)
    codeBuffers[length] = codes
  }
  let at = 0
  for (let i = 0; i < length; i++) {
    const byte = bytes[i] ?? 0
    codes[at++] = hexDigits[byte >> 4] ?? 0
    codes[at++] = hexDigits[byte & 15] ?? 0
  }
  return String.fromCharCode.apply(null, codes)
}

const shortHexBytesMax = 64
const hexDigits = Array.from('0123456789abcdef', (digit) => digit.charCodeAt(0))
/** Reusable buffers of character codes, indexed by the number of input bytes. */
const codeBuffers: number[][] = []

/** Compares bytes lexicographically, as a comparator for `Array.prototype.sort`. */
export function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const common = Math.min(a.length, b.length)
  for (let i = 0; i < common; i++) {
    const difference = (a[i] ?? 0) - (b[i] ?? 0)
    if (difference !== 0) return difference
  }
  return a.length - b.length
}

/** Encodes a 32-bit integer as big-endian, like all integers in signed or hashed bytes outside protobuf. */
export function uint32BigEndianBytes(value: number): Uint8Array {
  // Avoid DataView: accessing the buffer of a small array moves it off the heap, which is slow.
  const bytes = new Uint8Array(4)
  for (let i = 0; i < 4; i++) bytes[i] = value >>> (24 - 8 * i)
  return bytes
}

export function uint64BigEndianBytes(value: number): Uint8Array {
  const bytes = new Uint8Array(8)
  new DataView(bytes.buffer).setBigUint64(0, BigInt(value))
  return bytes
}

/** Encodes ASCII text without TextEncoder, which is not available to the pure consensus rules. */
export function asciiBytes(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length)
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i)
    if (code > 0x7f) throw new RangeError(`Not ASCII: ${JSON.stringify(text[i])}`)
    bytes[i] = code
  }
  return bytes
}

/** Returns a plain Uint8Array over the same memory. The subarrays of a Buffer would otherwise be Buffers too. */
export function asPlainUint8Array(bytes: Uint8Array): Uint8Array {
  if (Object.getPrototypeOf(bytes) === Uint8Array.prototype) return bytes
  return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length)
}
