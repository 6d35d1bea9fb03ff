/** `smallPicture` and `pictureToSend` in Node.js. */
import type { FileContent } from '../rookery.js'
import { fittingPicture, noPicture } from './fitting-picture.js'
import { readGiven } from './given-file.js'
import {
  drawWithin,
  type PictureLimits,
  pictureLimits,
  previewLimits,
  sizeWithin,
} from './picture-limits.js'
import { drawnJpeg, pixelsOf, uprightSize } from './pixels.js'

/**
 * Cuts a square out of the middle of a JPEG or PNG, and makes it small: for `profiles.set`. Where it was taken, and with which
 * camera, is not in it.
 * @throws ClientError `invalid-input`: it is no such picture
 */
export async function smallPicture(file: FileContent): Promise<Uint8Array> {
  const { content } = await readGiven(file)
  const pixels = await pixelsOf(content)
  return fittingPicture((side, quality) =>
    drawnJpeg(pixels, { width: side, height: side }, quality),
  )
}

/** A picture that arrives soon: `sendFile(to, picture.content, picture.options)`. */
export interface PictureToSend {
  /** A JPEG of up to 300 KB, or the very picture where that is no larger. */
  readonly content: Uint8Array
  /** Its size in pixels, and a blurred preview that comes with the message. */
  readonly options: {
    readonly width: number
    readonly height: number
    readonly preview: Uint8Array
  }
}

/**
 * Makes a JPEG or PNG as small as the chat page does. A photo of a phone takes some seconds.
 * @throws ClientError `invalid-input`: it is no such picture
 */
export async function pictureToSend(file: FileContent): Promise<PictureToSend> {
  const { content } = await readGiven(file)
  const pixels = await pixelsOf(content)
  const whole = uprightSize(pixels)
  const within = async (limits: PictureLimits) => {
    const fitting = await drawWithin(limits, async (side, quality) => {
      const size = sizeWithin(whole, side)
      const drawn = await drawnJpeg(pixels, size, quality)
      return { ...size, content: drawn, bytes: drawn.length }
    })
    if (fitting === undefined) throw noPicture(undefined)
    return fitting
  }
  const isSmall = content.length <= pictureLimits.bytesMax
  const sent = isSmall ? { ...whole, content } : await within(pictureLimits)
  const { content: preview } = await within(previewLimits)
  return { content: sent.content, options: { width: sent.width, height: sent.height, preview } }
}
