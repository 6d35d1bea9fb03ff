/**
 * Strips metadata from a WebP. The file is a sequence of chunks, each with a name and a size, in a RIFF container that
 * states the total size.
 */
import { asciiBytes, concatBytes } from '../../../../proto/basics/bytes.js'
import { picturePartsMax } from '../limits.js'
import { encodeOrientationExif, readOrientation } from './orientation.js'
import { asciiAt, type StrippedPicture } from './stripped-picture.js'

const keptChunks = new Set(['VP8X', 'VP8 ', 'VP8L', 'ALPH', 'ANIM', 'ANMF', 'ICCP'])
const headBytes = 12
/** The bits in the first byte of `VP8X` that announce Exif and XMP chunks. */
const flags = { exif: 0x08, xmp: 0x04 }

/** Returns the picture without metadata, or undefined if it is damaged or not a WebP. */
export function stripWebpMetadata(content: Uint8Array): StrippedPicture | undefined {
  const view = new DataView(content.buffer, content.byteOffset, content.length)
  if (content.length < headBytes || asciiAt(content, 0, 4) !== 'RIFF') return undefined
  const end = 8 + view.getUint32(4, true)
  if (end > content.length) return undefined
  const chunks: Uint8Array[] = []
  let extended: Uint8Array | undefined
  let exif: Uint8Array | undefined
  for (let at = headBytes; at < end;) {
    if (at + 8 > end) return undefined
    const size = view.getUint32(at + 4, true)
    const name = asciiAt(content, at, 4)
    if (at + 8 + size > end) return undefined
    // Each chunk begins at an even offset.
    const next = Math.min(end, at + 8 + size + (size % 2))
    if (name === 'EXIF') exif ??= orientationOnlyExifChunk(content.subarray(at + 8, at + 8 + size))
    else if (keptChunks.has(name)) {
      const chunk = content.slice(at, next)
      if (name === 'VP8X') extended = chunk
      chunks.push(chunk)
    }
    at = next
  }
  if (chunks.length === 0 || chunks.length > picturePartsMax) return undefined
  if (extended !== undefined) {
    const others = (extended[8] ?? 0) & ~(flags.exif | flags.xmp)
    extended[8] = others | (exif?.length ? flags.exif : 0)
    if (exif !== undefined) chunks.push(exif)
  }
  const body = concatBytes(asciiBytes('WEBP'), ...chunks)
  return { parts: [asciiBytes('RIFF'), littleEndianUint32Bytes(body.length), body], end }
}

function orientationOnlyExifChunk(given: Uint8Array): Uint8Array {
  // Some programs prepend the `Exif` prefix that JPEG uses.
  const begin = asciiAt(given, 0, 4) === 'Exif' ? 6 : 0
  const exif = encodeOrientationExif(readOrientation(given.subarray(begin)))
  if (exif === undefined) return new Uint8Array()
  return concatBytes(asciiBytes('EXIF'), littleEndianUint32Bytes(exif.length), exif)
}

function littleEndianUint32Bytes(size: number): Uint8Array {
  const bytes = new Uint8Array(4)
  new DataView(bytes.buffer).setUint32(0, size, true)
  return bytes
}
