/** How large a picture is, by the beginning of its file, so that its place is there before it is. */

export interface PictureSize {
  /** In pixels, as it is looked at. */
  readonly width: number
  readonly height: number
}

/** No picture that people send has more on a side. */
const sideMax = 100_000

/** @param head of a PNG, JPEG, GIF or WebP file @returns undefined: it is none, or says nothing that can be true */
export function pictureSize(head: Uint8Array): PictureSize | undefined {
  const bytes = new DataView(head.buffer, head.byteOffset, head.byteLength)
  try {
    const size = pngSize(bytes) ?? gifSize(bytes) ?? webpSize(bytes) ?? jpegSize(bytes)
    const isTrue = size && [size.width, size.height].every((side) => side > 0 && side <= sideMax)
    return isTrue ? size : undefined
  } catch (error) {
    // It ends too early.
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
  // `VP8X`, `VP8L` or `VP8 `: extended, lossless, lossy.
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
  let isTurned = false
  for (let at = 2; bytes.getUint8(at) === 0xff; at += 2 + bytes.getUint16(at + 2)) {
    const marker = bytes.getUint8(at + 1)
    if (marker === 0xe1) isTurned ||= isSideways(bytes, at + 4)
    // Of a frame; the four others between them are tables.
    const isFrame = marker >= 0xc0 && marker <= 0xcf && ![0xc4, 0xc8, 0xcc].includes(marker)
    if (!isFrame) continue
    const [height, width] = [bytes.getUint16(at + 5), bytes.getUint16(at + 7)]
    return isTurned ? { width: height, height: width } : { width, height }
  }
  return undefined
}

/** Whether its camera was held so, by the tag `Orientation` of Exif. */
function isSideways(bytes: DataView, at: number): boolean {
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
