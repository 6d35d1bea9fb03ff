/** Framing on a stream: each frame is preceded by its length as an unsigned varint. */
import { concatBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'

export function withLengthPrefix(frame: Uint8Array): Uint8Array {
  const prefix: number[] = []
  let rest = frame.length
  while (rest >= 0x80) {
    prefix.push((rest & 0x7f) | 0x80)
    rest >>>= 7
  }
  return concatBytes(Uint8Array.of(...prefix, rest), frame)
}

const bufferBytesMin = 1_024

/**
 * Creates a reader that splits incoming bytes into frames. It holds at most one frame and the bytes that arrived with
 * it, in a buffer of up to twice that size. It uses a single buffer, because in a list each one-byte chunk would cost
 * about a hundred bytes.
 * @returns A function that takes bytes and returns the frames that they complete.
 * @throws RefusedError `oversized` or `malformed`, from that function. The rest of the stream is then unusable.
 */
export function createFrameReader(bytesMax: number): (bytes: Uint8Array) => Uint8Array[] {
  let pending: Uint8Array = new Uint8Array()
  /**
   * The buffer that begins with `pending` and has spare capacity. Undefined if `pending` is a view that must not be
   * written to.
   */
  let buffer: Uint8Array | undefined
  /** The length of the prefix, and of prefix and frame together. Undefined until the whole prefix has arrived. */
  let lengths: { readonly prefix: number; readonly total: number } | undefined

  function appendToPendingBytes(bytes: Uint8Array): void {
    if (pending.length === 0) {
      pending = bytes
      buffer = undefined
      return
    }
    const length = pending.length + bytes.length
    if (buffer === undefined || buffer.length < length) {
      buffer = new Uint8Array(Math.max(2 * length, bufferBytesMin))
      buffer.set(pending)
    }
    buffer.set(bytes, pending.length)
    pending = buffer.subarray(0, length)
  }

  return (bytes) => {
    const frames: Uint8Array[] = []
    appendToPendingBytes(bytes)
    for (;;) {
      lengths ??= readLengthPrefix(pending, bytesMax)
      if (lengths === undefined || pending.length < lengths.total) return frames
      frames.push(pending.subarray(lengths.prefix, lengths.total))
      pending = pending.subarray(lengths.total)
      // Frames that were returned share this buffer, so it must not be written to again.
      buffer = undefined
      lengths = undefined
    }
  }
}

const prefixBytesMax = 4

function readLengthPrefix(bytes: Uint8Array, bytesMax: number) {
  let length = 0
  for (let i = 0; i < prefixBytesMax; i++) {
    const byte = bytes[i]
    if (byte === undefined) return undefined
    length |= (byte & 0x7f) << (7 * i)
    if (byte >= 0x80) continue
    if (byte === 0 && i > 0) throw new RefusedError('malformed', 'A padded frame length.')
    if (length > bytesMax) {
      throw new RefusedError('oversized', `A frame of ${length} bytes, at most ${bytesMax}.`)
    }
    return { prefix: i + 1, total: i + 1 + length }
  }
  throw new RefusedError('oversized', `A frame length of more than ${prefixBytesMax} bytes.`)
}
