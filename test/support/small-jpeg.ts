/** Returns a valid JPEG of one colour. */
import jpeg from 'jpeg-js'

export function smallJpeg(colour = 0x80, side = 64): Uint8Array {
  const data = new Uint8Array(4 * side * side).fill(colour)
  return new Uint8Array(jpeg.encode({ data, width: side, height: side }, 60).data)
}
