/** Framing on a stream: each frame is preceded by its length as an unsigned varint. */
import { concatBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'

export function framed(frame: Uint8Array): Uint8Array {
  const prefix: number[] = []
  let rest = frame.length
  while (rest >= 0x80) {
    prefix.push((rest & 0x7f) | 0x80)
    rest >>>= 7
  }
  return concatBytes(Uint8Array.of(...prefix, rest), frame)
}

const roomBytesMin = 1_024

/**
 * Creates a reader that splits incoming bytes into frames. It holds at most one frame and the bytes that arrived with
 * it, in a buffer of up to twice that size. It uses a single buffer, because in a list each one-byte chunk would cost
 * about a hundred bytes.
 * @returns A function that takes bytes and returns the frames that they complete.
 * @throws RefusedError `oversized` or `malformed`, from that function. The rest of the stream is then unusable.
 */
export function frameReader(bytesMax: number): (bytes: Uint8Array) => Uint8Array[] {
  let held: Uint8Array = new Uint8Array()
  /**
   * The buffer that begins with `pending` and has spare capacity. Undefined if `pending` is a view that must not be
   * written to.
   */
  let room: Uint8Array | undefined
  /** The length of the prefix, and of prefix and frame together. Undefined until the whole prefix has arrived. */
  let wanted: { readonly prefix: number; readonly total: number } | undefined

  function append(bytes: Uint8Array): void {
    if (held.length === 0) {
      held = bytes
      room = undefined
      return
    }
    const length = held.length + bytes.length
    if (room === undefined || room.length < length) {
      room = new Uint8Array(Math.max(2 * length, roomBytesMin))
      room.set(held)
    }
    room.set(bytes, held.length)
    held = room.subarray(0, length)
  }

  return (bytes) => {
    const frames: Uint8Array[] = []
    append(bytes)
    for (;;) {
      wanted ??= readPrefix(held, bytesMax)
      if (wanted === undefined || held.length < wanted.total) return frames
      frames.push(held.subarray(wanted.prefix, wanted.total))
      held = held.subarray(wanted.total)
      // Frames that were returned share this buffer, so it must not be written to again.
      room = undefined
      wanted = undefined
    }
  }
}

const prefixBytesMax = 4

function readPrefix(bytes: Uint8Array, bytesMax: number) {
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
