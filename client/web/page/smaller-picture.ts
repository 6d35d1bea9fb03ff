/**
 * Scales pictures down so that they arrive quickly. Redrawing also drops their metadata, such as location and camera.
 */

import { type PictureLimits, pictureLimits } from '../../library/browser.js'
import {
  decodePicture,
  drawWithin,
  previewLimits,
  sizeWithin,
} from '../../library/browser-pictures.js'

export interface DrawnPicture {
  readonly content: Blob
  /** The width in pixels, after the picture's orientation has been applied. */
  readonly width: number
  readonly height: number
}

export interface SmallerPicture extends DrawnPicture {
  /** A thumbnail that is small enough to be embedded in the message. */
  readonly preview: Uint8Array
  /** The dimensions of the original picture. */
  readonly original: Pick<DrawnPicture, 'width' | 'height'>
}

/**
 * Returns a scaled-down copy of a picture, with a preview.
 * @throws DOMException if the browser cannot decode the file as a picture.
 */
export async function smallerPicture(file: Blob): Promise<SmallerPicture> {
  const whole = await decodePicture(file)
  try {
    const drawn = await within(whole, pictureLimits)
    const { content } = await within(whole, previewLimits)
    const preview = new Uint8Array(await content.arrayBuffer())
    return { ...drawn, preview, original: { width: whole.width, height: whole.height } }
  } finally {
    whole.close()
  }
}

async function within(whole: ImageBitmap, limits: PictureLimits): Promise<DrawnPicture> {
  const fitting = await drawWithin(limits, async (side, quality) => {
    const drawn = await draw(whole, side, quality)
    return { drawn, bytes: drawn.content.size }
  })
  if (fitting !== undefined) return fitting.drawn
  throw new DOMException('This picture does not get small enough.', 'EncodingError')
}

async function draw(whole: ImageBitmap, length: number, quality: number): Promise<DrawnPicture> {
  const canvas = Object.assign(document.createElement('canvas'), sizeWithin(whole, length))
  const { width, height } = canvas
  const context = canvas.getContext('2d')
  if (context === null) throw new DOMException('There is no room to draw.', 'EncodingError')
  context.imageSmoothingQuality = 'high'
  context.drawImage(whole, 0, 0, width, height)
  const modern = await encoded(canvas, 'image/webp', quality)
  if (modern.type === 'image/webp') return { content: modern, width, height }
  // Safari cannot encode WebP, and JPEG has no transparency, so the picture gets a white background.
  context.globalCompositeOperation = 'destination-over'
  context.fillStyle = 'white'
  context.fillRect(0, 0, width, height)
  return { content: await encoded(canvas, 'image/jpeg', quality), width, height }
}

function encoded(canvas: HTMLCanvasElement, type: string, quality: number): Promise<Blob> {
  return new Promise((resolve, reject) => {
    const take = (content: Blob | null) => {
      if (content !== null) resolve(content)
      else reject(new DOMException('This picture cannot be written.', 'EncodingError'))
    }
    canvas.toBlob(take, type, quality)
  })
}
