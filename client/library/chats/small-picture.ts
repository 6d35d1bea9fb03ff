/** Implements `smallPicture` and `pictureToSend` for Node.js. */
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
 * Makes a profile picture for `profiles.set`: crops a square from the centre of a JPEG or PNG, and scales it down. The
 * result has no metadata, such as the location or the camera.
 * @throws ClientError `invalid-input` if the file is not a readable JPEG or PNG
 */
export async function smallPicture(file: FileContent): Promise<Uint8Array> {
  const { content } = await readGiven(file)
  const pixels = await pixelsOf(content)
  return fittingPicture((side, quality) =>
    drawnJpeg(pixels, { width: side, height: side }, quality),
  )
}

/** A picture that is small enough to send quickly. Pass it on as `sendFile(to, picture.content, picture.options)`. */
export interface PictureToSend {
  /** A JPEG of up to 300 KB, or the original picture if that is within this size. */
  readonly content: Uint8Array
  /** The size in pixels, and a blurred preview that is sent inside the message. */
  readonly options: {
    readonly width: number
    readonly height: number
    readonly preview: Uint8Array
  }
}

/**
 * Scales a JPEG or PNG down for sending, as the chat page does. A photo from a phone takes some seconds.
 * @throws ClientError `invalid-input` if the file is not a readable JPEG or PNG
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
