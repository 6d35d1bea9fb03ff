/** Strips metadata from a PNG. The file is a sequence of chunks, each with a length, a name and a checksum. */
import { asciiBytes, concatBytes, uint32BigEndianBytes } from '../../../../proto/basics/bytes.js'
import { encodeOrientationExif, readOrientation } from './orientation.js'
import { asciiAt, type StrippedPicture } from './stripped-picture.js'

/**
 * The ancillary chunks that are kept: colour, transparency, pixel density and animation. All other ancillary chunks are
 * dropped.
 */
const keptChunks = new Set([
  ...['tRNS', 'cHRM', 'gAMA', 'iCCP', 'sRGB', 'sBIT', 'bKGD', 'hIST', 'pHYs', 'sPLT'],
  ...['cICP', 'mDCV', 'mDCv', 'cLLI', 'cLLi', 'acTL', 'fcTL', 'fdAT'],
])
const headBytes = 8

/** Returns the picture without metadata, or undefined if it is damaged or not a PNG. */
export function stripPngMetadata(content: Uint8Array): StrippedPicture | undefined {
  const parts = [content.subarray(0, headBytes)]
  const view = new DataView(content.buffer, content.byteOffset, content.length)
  let at = headBytes
  while (at + 12 <= content.length) {
    const end = at + 12 + view.getUint32(at)
    const name = asciiAt(content, at + 4, 4)
    if (end > content.length || !/^[a-z]{4}$/i.test(name)) return undefined
    // A name that begins with a capital marks a critical chunk, without which the picture cannot be decoded.
    if (/^[A-Z]/.test(name) || keptChunks.has(name)) parts.push(content.subarray(at, end))
    if (name === 'eXIf') parts.push(orientationOnlyExifChunk(content.subarray(at + 8, end - 4)))
    at = end
    if (name === 'IEND') return { parts, end }
  }
  return undefined
}

function orientationOnlyExifChunk(given: Uint8Array): Uint8Array {
  const exif = encodeOrientationExif(readOrientation(given))
  if (exif === undefined) return new Uint8Array()
  const named = concatBytes(asciiBytes('eXIf'), exif)
  return concatBytes(uint32BigEndianBytes(exif.length), named, uint32BigEndianBytes(crc32(named)))
}

function crc32(bytes: Uint8Array): number {
  let remainder = 0xffff_ffff
  for (const byte of bytes) {
    remainder ^= byte
    for (let bit = 0; bit < 8; bit++)
      remainder = (remainder >>> 1) ^ (remainder & 1 ? 0xedb8_8320 : 0)
  }
  return ~remainder >>> 0
}
