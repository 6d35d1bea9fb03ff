/**
 * Wraps pixels in a BMP file, which every browser decodes. Unlike a canvas, it carries any colour profile, and works
 * where the browser scrambles what a page draws.
 */

export interface RgbaPixels {
  readonly width: number
  readonly height: number
  readonly data: Uint8Array<ArrayBuffer>
}

const fileHeaderBytes = 14
/** The size of a BITMAPV5HEADER. */
const infoBytes = 124
const bitFields = 3
const colourSpaces = { embedded: 0x4d424544, srgb: 0x73524742 }
const perceptualIntent = 4

/** @param profile An ICC profile, or no bytes for sRGB. */
export function bmpOf({ width, height, data }: RgbaPixels, profile: Uint8Array<ArrayBuffer>): Blob {
  const header = new DataView(new ArrayBuffer(fileHeaderBytes + infoBytes))
  const write = (at: number, ...words: readonly number[]): void => {
    for (const [i, word] of words.entries()) header.setUint32(at + 4 * i, word, true)
  }
  header.setUint16(0, 0x424d)
  write(2, header.byteLength + data.length + profile.length, 0, header.byteLength)
  // A negative height puts the top row first. There is one plane, with 32 bits for each pixel.
  write(14, infoBytes, width, -height, 1 | (32 << 16), bitFields, data.length)
  write(54, 0xff, 0xff00, 0xff_0000, 0xff00_0000, colourSpaces.srgb)
  if (profile.length > 0) {
    write(70, colourSpaces.embedded)
    write(122, perceptualIntent, infoBytes + data.length, profile.length)
  }
  return new Blob([header, data, profile], { type: 'image/bmp' })
}
