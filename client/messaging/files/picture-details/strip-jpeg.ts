/**
 * Strips metadata from a JPEG. The file is a sequence of segments, some of which hold arbitrary data from cameras and
 * editors.
 */
import { asciiBytes, concatBytes } from '../../../../proto/basics/bytes.js'
import { encodeOrientationExif, readOrientation } from './orientation.js'
import { asciiAt, type StrippedPicture } from './stripped-picture.js'

const startOfScan = 0xda
const endOfImage = 0xd9
const comment = 0xfe
const exifPrefix = 'Exif\0\0'
/** The length of a JFIF segment, which states the pixel density, without the thumbnail that may follow. */
const jfifBytes = 18

/** Returns the picture without metadata, or undefined if it is damaged or not a JPEG. */
export function stripJpegMetadata(content: Uint8Array): StrippedPicture | undefined {
  const parts = [content.subarray(0, 2)]
  let [hasFrame, hasScan, hasExif] = [false, false, false]
  let at = 2
  while (at < content.length) {
    if (content[at] !== 0xff) return undefined
    const marker = content[at + 1] ?? 0
    // Any number of 0xff fill bytes may precede a marker.
    if (marker === 0xff) {
      at += 1
      continue
    }
    if (marker === endOfImage) {
      parts.push(content.subarray(at, at + 2))
      return hasScan ? { parts, end: at + 2 } : undefined
    }
    const size = 256 * (content[at + 2] ?? 0) + (content[at + 3] ?? 0)
    const end = at + 2 + size
    if (marker < 0xc0 || (marker >= 0xd0 && marker <= 0xd8) || size < 2 || end > content.length) {
      return undefined
    }
    const segment = content.subarray(at, end)
    // The markers 0xc0 to 0xcf start a frame, except for these three, which hold tables or are reserved.
    hasFrame ||= marker <= 0xcf && ![0xc4, 0xc8, 0xcc].includes(marker)
    at = end
    if (marker === startOfScan) {
      if (!hasFrame) return undefined
      hasScan = true
      at = findEndOfScanData(content, end)
      parts.push(segment, content.subarray(end, at))
    } else if (marker === 0xe1 && asciiAt(segment, 4, 6) === exifPrefix) {
      if (!hasExif) parts.push(orientationOnlyExifSegment(segment))
      hasExif = true
    } else parts.push(neededPartOfSegment(marker, segment))
  }
  // A truncated picture is kept, because viewers show the part that exists.
  return hasScan ? { parts, end: content.length } : undefined
}

function findEndOfScanData(content: Uint8Array, from: number): number {
  for (let at = content.indexOf(0xff, from); at !== -1; at = content.indexOf(0xff, at + 1)) {
    const next = content[at + 1] ?? 0
    // 0xff 0x00 is an escaped byte and not a marker, and restart markers belong to the scan.
    if (next !== 0 && next !== 0xff && !(next >= 0xd0 && next <= 0xd7)) return at
  }
  return content.length
}

const nothing = new Uint8Array()

function orientationOnlyExifSegment(segment: Uint8Array): Uint8Array {
  const exif = encodeOrientationExif(readOrientation(segment.subarray(10)))
  if (exif === undefined) return nothing
  const head = Uint8Array.of(0xff, 0xe1, 0, 2 + exifPrefix.length + exif.length)
  return concatBytes(head, asciiBytes(exifPrefix), exif)
}

/** Returns the part of a segment that the picture needs to look the same, which may be nothing. */
function neededPartOfSegment(marker: number, segment: Uint8Array): Uint8Array {
  const mayBeMetadata = (marker >= 0xe0 && marker <= 0xef) || marker === comment
  if (!mayBeMetadata) return segment
  if (marker === 0xe0 && asciiAt(segment, 4, 5) === 'JFIF\0' && segment.length >= jfifBytes) {
    const plain = segment.slice(0, jfifBytes)
    plain.set([0, jfifBytes - 2], 2)
    plain.set([0, 0], jfifBytes - 2)
    return plain
  }
  const isProfile = marker === 0xe2 && asciiAt(segment, 4, 12) === 'ICC_PROFILE\0'
  const isColours = marker === 0xee && asciiAt(segment, 4, 5) === 'Adobe'
  return isProfile || isColours ? segment : nothing
}
