/**
 * Measures a picture without decoding it. A few bytes can describe gigabytes of pixels.
 *
 * Libraries that read dimensions stop at the first header, which a hostile sender can make differ from what a decoder allocates:
 * a GIF frame may exceed its screen, and a PNG or JPEG may have a second header. So this module visits every header in the file.
 * It does not measure AVIF and HEIC, whose containers need not state the size of the video frames inside.
 */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { jpegScansMax } from './limits.js'
import { readOrientation } from './picture-details/orientation.js'
import { asciiAt } from './picture-details/stripped-picture.js'

/** The format and dimensions that a picture's header states. */
export interface PictureSize {
  /** The media type that browsers infer from the first bytes, whatever type was declared. */
  readonly type: string
  /** The largest width times the largest height that any header states; infinite if the cost of decoding has no known bound. */
  readonly pixels: number
  /** The number of frames, which exceeds 1 in an animation. */
  readonly frames: number
}

interface Measurement {
  readonly type: string
  width: number
  height: number
  frames: number
  /** Whether the cost of decoding has no known bound. */
  isUnbounded: boolean
  /** A JPEG's first Exif data, starting at its byte-order mark. */
  exif?: Uint8Array
}

/** The largest plausible width or height, in pixels. */
const sideMax = 100_000
/** The Exif orientations from this one on swap width and height. */
const firstSidewaysOrientation = 5

/** Adds what the headers state to `found`. Throws a RangeError if the file ends early. */
type Measure = (view: DataView, found: Measurement) => void

const formats: readonly (readonly [type: string, signature: RegExp, measure: Measure])[] = [
  ['image/jpeg', /^ffd8ff/, measureJpeg],
  ['image/png', /^89504e470d0a1a0a/, measurePng],
  ['image/gif', /^474946383[79]61/, measureGif],
  ['image/webp', /^52494646.{8}57454250565038/, measureWebp],
]

/** Returns the size of a JPEG, PNG, GIF or WebP, or undefined for other formats and for a file that states no size. */
export function pictureSizeOf(content: Uint8Array): PictureSize | undefined {
  const found = readHeaders(content)
  if (found === undefined) return undefined
  const pixels = (found.isUnbounded ? Number.POSITIVE_INFINITY : found.width) * found.height
  return pixels > 0 ? { type: found.type, pixels, frames: Math.max(1, found.frames) } : undefined
}

/**
 * Returns the width and height in pixels at which a picture is displayed, after a JPEG's Exif rotation. Returns undefined
 * if the format is unknown or the dimensions are implausible.
 * @param head The first bytes of a JPEG, PNG, GIF or WebP file.
 */
export function parsePictureDimensions(
  head: Uint8Array,
): { readonly width: number; readonly height: number } | undefined {
  const found = readHeaders(head)
  if (found === undefined) return undefined
  const { width, height, exif } = found
  if (![width, height].every((side) => side > 0 && side <= sideMax)) return undefined
  const isSideways = exif !== undefined && readOrientation(exif) >= firstSidewaysOrientation
  return isSideways ? { width: height, height: width } : { width, height }
}

function readHeaders(content: Uint8Array): Measurement | undefined {
  const head = bytesToHex(content.subarray(0, 16))
  const format = formats.find(([, signature]) => signature.test(head))
  if (format === undefined) return undefined
  const [type, , measure] = format
  const found = { type, width: 0, height: 0, frames: 0, isUnbounded: false }
  try {
    measure(new DataView(content.buffer, content.byteOffset, content.length), found)
  } catch (error) {
    // The file ends here. Browsers show what came before, so the headers read so far count.
    if (!(error instanceof RangeError)) throw error
  }
  return found
}

function growMeasurementToFit(found: Measurement, width: number, height: number): void {
  found.width = Math.max(found.width, width)
  found.height = Math.max(found.height, height)
}

function bytesOf({ buffer, byteOffset, byteLength }: DataView): Uint8Array {
  return new Uint8Array(buffer, byteOffset, byteLength)
}

function fourCharacterCodeAt(view: DataView, at: number): string {
  return asciiAt(bytesOf(view), at, 4)
}

/**
 * Measures a JPEG (ITU-T T.81, annex B). Like libjpeg, it skips all bytes between segments, which include the data of
 * scans.
 */
function measureJpeg(view: DataView, found: Measurement): void {
  for (let at = 2, scans = 0; ;) {
    const marker = view.getUint8(at) === 0xff ? view.getUint8(at + 1) : 0
    if (marker === 0xd9) return
    if (marker <= 0x01 || marker === 0xff || (marker >= 0xd0 && marker <= 0xd8)) {
      at += 1
      continue
    }
    const isFrame = marker >> 4 === 0xc && ![0xc4, 0xc8, 0xcc].includes(marker)
    if (isFrame) growMeasurementToFit(found, view.getUint16(at + 7), view.getUint16(at + 5))
    if (marker === 0xe1 && fourCharacterCodeAt(view, at + 4) === 'Exif')
      found.exif ??= bytesOf(view).subarray(at + 10, at + 2 + view.getUint16(at + 2))
    if (marker === 0xda) scans += 1
    if (scans > jpegScansMax) found.isUnbounded = true
    // Decoders skip only the marker if it is a reserved one, and a length there could hide further scans.
    at += 2 + (marker < 0xc0 ? 0 : view.getUint16(at + 2))
  }
}

/** Measures a PNG. Animation frames are only counted, because decoders refuse one that exceeds the size in `IHDR`. */
function measurePng(view: DataView, found: Measurement): void {
  for (let at = 8; fourCharacterCodeAt(view, at + 4) !== 'IEND'; at += 12 + view.getUint32(at)) {
    const name = fourCharacterCodeAt(view, at + 4)
    if (name === 'IHDR')
      growMeasurementToFit(found, view.getUint32(at + 8), view.getUint32(at + 12))
    if (name === 'fcTL') found.frames += 1
  }
}

/**
 * Measures a GIF, including each frame, because browsers enlarge the logical screen for a frame that does not fit on
 * it.
 */
function measureGif(view: DataView, found: Measurement): void {
  const short = (at: number) => view.getUint16(at, true)
  const paletteBytes = (flags: number) => (flags & 0x80 ? 6 << (flags & 7) : 0)
  growMeasurementToFit(found, short(6), short(8))
  let at = 13 + paletteBytes(view.getUint8(10))
  for (let block = view.getUint8(at); block !== 0x3b; block = view.getUint8(at)) {
    if (block === 0x2c) {
      growMeasurementToFit(found, short(at + 1) + short(at + 5), short(at + 3) + short(at + 7))
      found.frames += 1
      at += 11 + paletteBytes(view.getUint8(at + 9))
    } else if (block === 0x21 && (view.getUint8(at + 1) !== 0xf9 || view.getUint8(at + 2) === 4)) {
      at += 2
    } else {
      // Decoders disagree on where the next frame begins after a malformed block.
      found.isUnbounded = true
      return
    }
    while (view.getUint8(at) > 0) at += 1 + view.getUint8(at)
    at += 1
  }
}

/**
 * Measures a WebP (RFC 9649). Animation frames are only counted, because decoders refuse one that exceeds the canvas in
 * `VP8X`.
 */
function measureWebp(view: DataView, found: Measurement): void {
  const word = (at: number) => view.getUint32(at, true)
  for (let at = 12; at < 8 + word(4); at += 8 + word(at + 4) + (word(at + 4) % 2)) {
    const name = fourCharacterCodeAt(view, at)
    if (name === 'VP8X')
      growMeasurementToFit(found, 1 + (word(at + 11) >>> 8), 1 + (word(at + 14) >>> 8))
    if (name === 'VP8 ')
      growMeasurementToFit(found, word(at + 14) & 0x3fff, (word(at + 14) >>> 16) & 0x3fff)
    if (name === 'VP8L') {
      growMeasurementToFit(found, 1 + (word(at + 9) & 0x3fff), 1 + ((word(at + 9) >>> 14) & 0x3fff))
    }
    if (name === 'ANMF') found.frames += 1
  }
}
