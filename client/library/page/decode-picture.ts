/** Decodes a picture that the user has chosen, in a page. */
import { pictureSizeOf } from '../../messaging/files/picture-size.js'

/** The most pixels to decode. The largest phone cameras have 200 megapixels. */
const pixelsMax = 210_000_000
/**
 * The most bytes that are read to find a picture's size. It is enough for the headers of any photo, and the whole file
 * may not fit into memory.
 */
const measuredBytesMax = 64 * 2 ** 20

/**
 * Returns the picture, or the first frame of an animation, turned as its camera was held. Formats that `pictureSizeOf` does not
 * measure, such as HEIC, are left to the limits of the browser.
 * @throws DOMException if the picture has too many pixels, or the browser cannot read it
 */
export async function decodePicture(file: Blob): Promise<ImageBitmap> {
  const size = pictureSizeOf(new Uint8Array(await file.slice(0, measuredBytesMax).arrayBuffer()))
  if (size !== undefined && size.pixels > pixelsMax) {
    throw new DOMException('This picture has too many pixels.', 'InvalidStateError')
  }
  return createImageBitmap(file, { imageOrientation: 'from-image' })
}
