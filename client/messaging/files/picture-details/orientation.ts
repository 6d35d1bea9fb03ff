/** Reads and writes the Exif orientation, by which viewers rotate a picture. Its values are 1 (upright) to 8. */

const orientationTag = 0x0112
const upright = 1
const orientationMax = 8

/**
 * Returns the orientation, or 1 (upright) if the data has no valid one.
 * @param exif The Exif data, starting at its byte-order mark.
 */
export function readOrientation(exif: Uint8Array): number {
  const view = new DataView(exif.buffer, exif.byteOffset, exif.length)
  try {
    const isLittle = view.getUint16(0) === 0x4949
    const first = view.getUint32(4, isLittle)
    const count = view.getUint16(first, isLittle)
    for (let at = first + 2; at < first + 2 + 12 * count; at += 12) {
      if (view.getUint16(at, isLittle) !== orientationTag) continue
      const orientation = view.getUint16(at + 8, isLittle)
      return orientation >= upright && orientation <= orientationMax ? orientation : upright
    }
  } catch (error) {
    // Truncated Exif data counts as having no orientation.
    if (!(error instanceof RangeError)) throw error
  }
  return upright
}

/** Returns Exif data that holds only the orientation. Returns undefined for an upright picture, which needs none. */
export function encodeOrientationExif(orientation: number): Uint8Array | undefined {
  if (orientation === upright) return undefined
  const exif = new Uint8Array(26)
  const view = new DataView(exif.buffer)
  // The header consists of the byte order and the offset of the list of tags.
  view.setUint32(0, 0x4d4d002a)
  view.setUint32(4, 8)
  view.setUint16(8, 1)
  view.setUint16(10, orientationTag)
  // The tag's value is one unsigned 16-bit number.
  view.setUint16(12, 3)
  view.setUint32(14, 1)
  view.setUint16(18, orientation)
  return exif
}
