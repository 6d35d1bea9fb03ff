/** Implements `smallPicture` and `pictureToSend` for Node.js. */
import type { Sharp as Pipeline } from 'sharp'
import { ClientError } from '../../core/errors.js'
import { fileSizeMax } from '../../messaging/files/encrypted-chunks.js'
import { isAnimated } from '../../messaging/files/is-animated.js'
import { parsePictureDimensions } from '../../messaging/files/picture-size.js'
import { loadSharp } from '../../platform/files/picture-codecs.js'
import type { FileContent } from '../interface/messages.js'
import { unreducedPixelsMax } from '../limits.js'
import { type DecodedPicture, decodePicture, readPicture } from './decode-picture.js'
import {
  fitProfilePicture,
  largestProfileSide,
  unreadablePictureError,
} from './fit-profile-picture.js'
import {
  largestPictureBounds,
  type PictureLimits,
  pictureLimits,
  pictureQualities,
  previewLimits,
  renderWithinLimits,
  scaleDownToFit,
} from './picture-limits.js'
import { backgroundFor } from './transparency.js'

const sharpIsMissing =
  'Pictures cannot be scaled down, because the package sharp does not load. Install Rookery again, with its optional dependencies.'

/**
 * Makes a profile picture for `profiles.set`: crops a square from the centre of a JPEG or PNG, and scales it down. The
 * result has no metadata, such as the location or the camera.
 * @throws ClientError `invalid-input` if the file is not a readable JPEG or PNG, or the package sharp does not load
 */
export async function smallPicture(file: FileContent): Promise<Uint8Array> {
  const content = await readPicture(file)
  const sharp = await loadSharp()
  if (sharp === undefined) throw new ClientError('invalid-input', sharpIsMissing)
  const square = (side: number) => ({ width: side, height: side })
  const picture = await decodePicture(sharp, content, () => square(largestProfileSide))
  const flatten = picture.isTransparent && { background: backgroundFor(picture.pixels) }
  return fitProfilePicture((side, quality) =>
    asJpeg(picture.scaledTo(square(side)).flatten(flatten), quality).toBuffer(),
  )
}

/** A picture that is small enough to send quickly. Pass it on as `sendFile(to, picture.content, picture.options)`. */
export interface PictureToSend {
  /**
   * A JPEG of up to 300 KB, or a PNG if the picture has transparency. It is the original picture if that is within this size, or is
   * animated.
   */
  readonly content: Uint8Array
  /** The size in pixels, and a blurred preview that is sent inside the message. */
  readonly options: {
    readonly width: number
    readonly height: number
    readonly preview: Uint8Array
  }
  /** Present if the package sharp does not load. Then `content` is the original without its metadata, and the preview is empty. */
  readonly warning?: string
}

/**
 * Scales a JPEG or PNG of up to 100 MB and 210 megapixels down for sending, as the chat page does. It keeps the colours, the
 * transparency and the orientation.
 * @throws ClientError `invalid-input` if the file is not a readable JPEG or PNG, or is too large
 */
export async function pictureToSend(file: FileContent): Promise<PictureToSend> {
  const content = await readPicture(file)
  const sharp = await loadSharp()
  if (sharp === undefined) return originalWithWarning(content)
  const picture = await decodePicture(sharp, content, (size) =>
    scaleDownToFit(size, largestPictureBounds),
  )
  const { original, isTransparent } = picture
  const isSmall =
    content.length <= pictureLimits.bytesMax &&
    original.width * original.height <= unreducedPixelsMax
  const { width, height, ...sent } =
    isSmall || isAnimated(content)
      ? { ...original, content }
      : await encodeWithin(picture, pictureLimits, isTransparent ? asPng : asJpeg)
  const preview = await encodeWithin(picture, previewLimits, isTransparent ? asWebp : asJpeg)
  const options = { width, height, preview: new Uint8Array(preview.content) }
  return { content: new Uint8Array(sent.content), options }
}

async function originalWithWarning(content: Uint8Array): Promise<PictureToSend> {
  if (content.length > fileSizeMax) throw new ClientError('invalid-input', sharpIsMissing)
  const { stripMetadata } = await import('../../messaging/files/picture-details/strip-metadata.js')
  const plain = stripMetadata(content)
  const size = parsePictureDimensions(plain)
  if (size === undefined) throw unreadablePictureError(undefined)
  const options = { ...size, preview: new Uint8Array() }
  return { content: plain, options, warning: sharpIsMissing }
}

type Encoder = (pipeline: Pipeline, quality: number) => Pipeline

const percent = (quality: number) => Math.round(100 * quality)
const asJpeg: Encoder = (pipeline, quality) =>
  pipeline.removeAlpha().jpeg({ quality: percent(quality) })
const asWebp: Encoder = (pipeline, quality) => pipeline.webp({ quality: percent(quality) })
/** PNG has no quality setting. The best is lossless, the next has a palette, and the last also does without dithering. */
const asPng: Encoder = (pipeline, quality) => {
  const step = pictureQualities.indexOf(quality)
  return pipeline.png(
    step === 0 ? { adaptiveFiltering: true } : { palette: true, effort: 3, dither: 2 - step },
  )
}

async function encodeWithin(picture: DecodedPicture, limits: PictureLimits, encode: Encoder) {
  const fitting = await renderWithinLimits(picture.original, limits, async (size, quality) => {
    const content = await encode(picture.scaledTo(size), quality).toBuffer()
    return { ...size, content, bytes: content.length }
  })
  if (fitting !== undefined) return fitting
  throw new ClientError('invalid-input', { code: 'picture-too-large' })
}
