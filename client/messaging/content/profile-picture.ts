/** Validates a profile picture: a small JPEG without any metadata from a camera or an editor. */
import { concatBytes } from '../../../proto/basics/bytes.js'
import { profilePictureBytesMax, profilePixelsMax } from '../../../proto/limits.js'

/** JPEG markers, identified by the byte that follows 0xff. */
const startOfImage = 0xd8
const endOfImage = 0xd9
const startOfScan = 0xda
/** The baseline, extended and progressive frame markers. Common encoders write these, and every browser reads them. */
const frameMarkers = [0xc0, 0xc1, 0xc2]
/**
 * The segments that decoding needs: frames, tables, scans, the restart interval, the JFIF header and the Adobe colour
 * transform.
 */
const neededMarkers = [...frameMarkers, 0xc4, 0xdb, startOfScan, 0xdd, 0xe0, 0xee]
/** Whether a marker starts a metadata segment, such as the location, camera, colour profile, thumbnail or a comment. */
const isMetadataMarker = (marker: number) => (marker > 0xe0 && marker <= 0xef) || marker === 0xfe
/** The maximum number of scans. Encoders write about ten, whereas thousands of tiny scans would keep a decoder busy. */
const scansMax = 16

/**
 * Returns the picture without its metadata segments, or undefined if it is not a supported JPEG or is too large. It
 * reads only the structure, and decodes no pixels.
 */
export function stripProfilePicture(content: Uint8Array): Uint8Array | undefined {
  if (content[0] !== 0xff || content[1] !== startOfImage) return undefined
  const kept = [content.subarray(0, 2)]
  let scans = 0
  let frameCount = 0
  let at = 2
  for (;;) {
    const marker = content[at + 1]
    if (content[at] !== 0xff || marker === undefined) return undefined
    if (marker === endOfImage) break
    const next = at + 2 + bigEndianUint16At(content, at + 2)
    if (!(next >= at + 4 && next <= content.length)) return undefined
    if (frameMarkers.includes(marker)) {
      frameCount += 1
      const sides = [bigEndianUint16At(content, at + 5), bigEndianUint16At(content, at + 7)]
      if (!sides.every((side) => side >= 1 && side <= profilePixelsMax)) return undefined
    }
    if (marker === startOfScan) scans += 1
    if (!(neededMarkers.includes(marker) || isMetadataMarker(marker)) || scans > scansMax)
      return undefined
    const after = marker === startOfScan ? endOfScan(content, next) : next
    if (!isMetadataMarker(marker)) kept.push(content.subarray(at, after))
    at = after
  }
  if (frameCount !== 1 || scans === 0) return undefined
  const bare = concatBytes(...kept, content.subarray(at, at + 2))
  return bare.length <= profilePictureBytesMax ? bare : undefined
}

/** Reads a big-endian 16-bit number. Returns NaN beyond the end of the content. */
function bigEndianUint16At(content: Uint8Array, at: number): number {
  return (content[at] ?? Number.NaN) * 256 + (content[at + 1] ?? Number.NaN)
}

/**
 * Returns the offset at which a scan's data ends. Inside a scan, 0xff 0x00 is an escaped 0xff, and 0xff 0xd0 to 0xd7
 * are restart markers.
 */
function endOfScan(content: Uint8Array, from: number): number {
  for (let at = from; at < content.length; at++) {
    const next = content[at + 1] ?? 0
    if (content[at] === 0xff && next !== 0 && !(next >= 0xd0 && next <= 0xd7)) return at
  }
  return content.length
}
