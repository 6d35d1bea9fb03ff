/** Reads an image's dimensions from its file header, so that space can be reserved before the image has loaded. */

export interface PictureSize {
  /** The width in pixels as displayed, after any Exif rotation. */
  readonly width: number
  readonly height: number
}

/** The largest plausible width or height, in pixels. */
const sideMax = 100_000

/**
 * Returns the dimensions of an image, or undefined if the format is unknown or the dimensions are implausible.
 * @param head The first bytes of a PNG, JPEG, GIF or WebP file.
 */
export function parsePictureDimensions(head: Uint8Array): PictureSize | undefined {
  const bytes = new DataView(head.buffer, head.byteOffset, head.byteLength)
  try {
    const size = pngSize(bytes) ?? gifSize(bytes) ?? webpSize(bytes) ?? jpegSize(bytes)
    const isPlausible =
      size && [size.width, size.height].every((side) => side > 0 && side <= sideMax)
    return isPlausible ? size : undefined
  } catch (error) {
    // The header is truncated.
    if (error instanceof RangeError) return undefined
    throw error
  }
}

function pngSize(bytes: DataView): PictureSize | undefined {
  if (bytes.getUint32(0) !== 0x89504e47) return undefined
  return { width: bytes.getUint32(16), height: bytes.getUint32(20) }
}

function gifSize(bytes: DataView): PictureSize | undefined {
  if (bytes.getUint32(0) !== 0x47494638) return undefined
  return { width: bytes.getUint16(6, true), height: bytes.getUint16(8, true) }
}

function webpSize(bytes: DataView): PictureSize | undefined {
  if (bytes.getUint32(0) !== 0x52494646 || bytes.getUint32(8) !== 0x57454250) return undefined
  const kind = bytes.getUint8(15)
  // The chunk type is `VP8X` (extended), `VP8L` (lossless) or `VP8 ` (lossy).
  if (kind === 0x58) {
    const side = (at: number) => 1 + (bytes.getUint32(at, true) & 0xff_ffff)
    return { width: side(24), height: side(27) }
  }
  if (kind === 0x4c) {
    const sides = bytes.getUint32(21, true)
    return { width: 1 + (sides & 0x3fff), height: 1 + ((sides >> 14) & 0x3fff) }
  }
  return { width: bytes.getUint16(26, true) & 0x3fff, height: bytes.getUint16(28, true) & 0x3fff }
}

function jpegSize(bytes: DataView): PictureSize | undefined {
  if (bytes.getUint16(0) !== 0xffd8) return undefined
  let isRotated = false
  for (let at = 2; bytes.getUint8(at) === 0xff; at += 2 + bytes.getUint16(at + 2)) {
    const marker = bytes.getUint8(at + 1)
    if (marker === 0xe1) isRotated ||= isExifRotated90Degrees(bytes, at + 4)
    // Markers 0xC0 to 0xCF start a frame, except for three in that range that have other meanings.
    const isFrame = marker >= 0xc0 && marker <= 0xcf && ![0xc4, 0xc8, 0xcc].includes(marker)
    if (!isFrame) continue
    const [height, width] = [bytes.getUint16(at + 5), bytes.getUint16(at + 7)]
    return isRotated ? { width: height, height: width } : { width, height }
  }
  return undefined
}

/** Whether the Exif tag `Orientation` says that the image is rotated by 90 degrees. */
function isExifRotated90Degrees(bytes: DataView, at: number): boolean {
  if (bytes.getUint32(at) !== 0x45786966) return false
  const begin = at + 6
  const isLittle = bytes.getUint16(begin) === 0x4949
  const tags = begin + bytes.getUint32(begin + 4, isLittle)
  for (let i = 0; i < bytes.getUint16(tags, isLittle); i++) {
    const tag = tags + 2 + 12 * i
    if (bytes.getUint16(tag, isLittle) === 0x0112) return bytes.getUint16(tag + 8, isLittle) >= 5
  }
  return false
}
