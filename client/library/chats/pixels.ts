/** Decodes, scales and encodes pictures in Node.js, which has no built-in support for that. */
import { ClientError } from '../../core/errors.js'
import { mediaTypeOf } from '../../messaging/files/media-type.js'
import { readOrientation } from '../../messaging/files/picture-details/orientation.js'
import { pictureSizeOf } from '../../messaging/files/picture-size.js'
import { decodedMegapixelsMax } from '../limits.js'
import { unreadablePictureError } from './fit-profile-picture.js'

export interface DecodedPicture {
  readonly width: number
  readonly height: number
  /** The pixels as RGBA, with one byte for each channel. */
  readonly data: Uint8Array
  /** The EXIF orientation, 1 to 8, which says how the camera was held. */
  readonly turn: number
}

/**
 * Decodes a picture.
 * @throws ClientError `invalid-input` if it is not a readable JPEG or PNG
 */
export async function decodePixels(content: Uint8Array): Promise<DecodedPicture> {
  const type = mediaTypeOf(content)
  if (type !== 'image/jpeg' && type !== 'image/png') {
    throw new ClientError('invalid-input', 'This file is not a JPEG or PNG.')
  }
  const { default: png } = await import('pngjs')
  const { default: jpeg } = await import('jpeg-js')
  try {
    assertWithinPixelLimit(content)
    if (type === 'image/png') return { ...png.PNG.sync.read(Buffer.from(content)), turn: 1 }
    const limits = { maxResolutionInMP: decodedMegapixelsMax, maxMemoryUsageInMB: 1_024 }
    const decoded = jpeg.decode(content, { useTArray: true, ...limits })
    // The buffer begins with the last zero byte of the EXIF identifier, which is skipped.
    const exif = 'exifBuffer' in decoded ? decoded.exifBuffer : undefined
    return { ...decoded, turn: exif instanceof Uint8Array ? readOrientation(exif.subarray(1)) : 1 }
  } catch (cause) {
    if (cause instanceof ClientError) throw cause
    throw unreadablePictureError(cause)
  }
}

function assertWithinPixelLimit(content: Uint8Array): void {
  const size = pictureSizeOf(content)
  if (size === undefined) throw unreadablePictureError(undefined)
  if (size.pixels <= decodedMegapixelsMax * 1_000_000) return
  throw new ClientError(
    'invalid-input',
    `This picture is too large: the limit is ${decodedMegapixelsMax} megapixels.`,
  )
}

export interface PixelSize {
  readonly width: number
  readonly height: number
}

/** Returns the size of the picture as it is displayed, after its orientation is applied. */
export function sizeAfterOrientation({ width, height, turn }: DecodedPicture): PixelSize {
  return turn >= 5 ? { width: height, height: width } : { width, height }
}

/**
 * Renders a JPEG of the given size without any camera metadata. The picture is turned upright, cropped around its
 * centre to fill the size, and drawn on white.
 * @param quality The JPEG quality, from 0 to 1.
 */
export async function renderCroppedJpeg(
  pixels: DecodedPicture,
  size: PixelSize,
  quality: number,
): Promise<Uint8Array> {
  const { default: jpeg } = await import('jpeg-js')
  const image = { ...size, data: cropAndScaleUpright(pixels, size) }
  return new Uint8Array(jpeg.encode(image, Math.round(100 * quality)).data)
}

function cropAndScaleUpright(pixels: DecodedPicture, size: PixelSize): Uint8Array {
  const { turn } = pixels
  // The target size in the orientation in which the pixels are stored.
  const { width, height } = sizeAfterOrientation({ ...pixels, ...size })
  const step = Math.min(pixels.width / width, pixels.height / height)
  const left = (pixels.width - width * step) / 2
  const top = (pixels.height - height * step) / 2
  const data = new Uint8Array(4 * width * height)
  for (let row = 0; row < size.height; row++) {
    for (let column = 0; column < size.width; column++) {
      const [across, down] = turn >= 5 ? [row, column] : [column, row]
      const x = [2, 3, 7, 8].includes(turn) ? width - 1 - across : across
      const y = [3, 4, 6, 7].includes(turn) ? height - 1 - down : down
      data.set(
        averageColourOfSquare(pixels, left + x * step, top + y * step, step),
        4 * (row * size.width + column),
      )
    }
  }
  return data
}

/** Returns the average colour of a square of pixels on a white background, as RGBA. */
function averageColourOfSquare(
  { width, data }: DecodedPicture,
  left: number,
  top: number,
  side: number,
): number[] {
  const [fromX, fromY] = [Math.max(0, Math.floor(left)), Math.max(0, Math.floor(top))]
  const toX = Math.max(fromX + 1, Math.floor(left + side))
  const toY = Math.max(fromY + 1, Math.floor(top + side))
  let [red, green, blue] = [0, 0, 0]
  for (let y = fromY; y < toY; y++) {
    for (let x = fromX; x < toX; x++) {
      const at = 4 * (y * width + x)
      const alpha = (data[at + 3] ?? 255) / 255
      red += ((data[at] ?? 0) - 255) * alpha
      green += ((data[at + 1] ?? 0) - 255) * alpha
      blue += ((data[at + 2] ?? 0) - 255) * alpha
    }
  }
  const count = (toX - fromX) * (toY - fromY)
  const colourOf = (sum: number) => Math.round(255 + sum / count)
  return [colourOf(red), colourOf(green), colourOf(blue), 255]
}
