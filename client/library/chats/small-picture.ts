/** Implements `smallPicture` and `pictureToSend` for Node.js. */
import type { FileContent } from '../interface/messages.js'
import { fitProfilePicture, unreadablePictureError } from './fit-profile-picture.js'
import {
  type PictureLimits,
  pictureLimits,
  previewLimits,
  renderWithinLimits,
  scaleDownToLongestSide,
} from './picture-limits.js'
import { decodePixels, renderCroppedJpeg, sizeAfterOrientation } from './pixels.js'
import { readFileContent } from './read-file-content.js'

/**
 * Makes a profile picture for `profiles.set`: crops a square from the centre of a JPEG or PNG, and scales it down. The
 * result has no metadata, such as the location or the camera.
 * @throws ClientError `invalid-input` if the file is not a readable JPEG or PNG
 */
export async function smallPicture(file: FileContent): Promise<Uint8Array> {
  const { content } = await readFileContent(file)
  const pixels = await decodePixels(content)
  return fitProfilePicture((side, quality) =>
    renderCroppedJpeg(pixels, { width: side, height: side }, quality),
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
  const { content } = await readFileContent(file)
  const pixels = await decodePixels(content)
  const fullSize = sizeAfterOrientation(pixels)
  const renderWithin = async (limits: PictureLimits) => {
    const fitting = await renderWithinLimits(limits, async (side, quality) => {
      const size = scaleDownToLongestSide(fullSize, side)
      const jpeg = await renderCroppedJpeg(pixels, size, quality)
      return { ...size, content: jpeg, bytes: jpeg.length }
    })
    if (fitting === undefined) throw unreadablePictureError(undefined)
    return fitting
  }
  const isSmall = content.length <= pictureLimits.bytesMax
  const sent = isSmall ? { ...fullSize, content } : await renderWithin(pictureLimits)
  const { content: preview } = await renderWithin(previewLimits)
  return { content: sent.content, options: { width: sent.width, height: sent.height, preview } }
}
