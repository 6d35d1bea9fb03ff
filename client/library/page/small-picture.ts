/** Implements `smallPicture` for web pages. */

import { profilePictureBytesMax } from '../../../proto/limits.js'
import { ClientError } from '../../core/errors.js'
import { stripProfilePicture } from '../../messaging/content/profile-picture.js'
import { stripMetadata } from '../../messaging/files/picture-details/strip-metadata.js'
import { fitProfilePicture, unreadablePictureError } from '../chats/fit-profile-picture.js'
import { backgroundFor } from '../chats/transparency.js'
import { measuredPictureBytesMax } from '../limits.js'
import { decodePicture } from './decode-picture.js'
import { createCanvas, encodeCanvas } from './read-canvas.js'

export async function makeProfilePicture(file: Blob): Promise<Uint8Array> {
  const bitmap = await decodePicture(file).catch((cause: unknown) => {
    throw unreadablePictureError(cause)
  })
  try {
    return await fitProfilePicture((side, quality) => drawSquare(bitmap, side, quality))
  } catch (cause) {
    if (!(cause instanceof DOMException)) throw cause
    if (cause.name !== 'NotAllowedError') throw unreadablePictureError(cause)
    // Of another shape, contacts would get the edges that the user sees cropped.
    const unscaled = bitmap.width === bitmap.height ? await asProfilePicture(file) : undefined
    if (unscaled !== undefined) return unscaled
    const advice = `Allow it, or choose a square JPEG of at most ${profilePictureBytesMax} bytes.`
    throw new ClientError('invalid-input', `${cause.message} ${advice}`, {}, { cause })
  } finally {
    bitmap.close()
  }
}

async function drawSquare(bitmap: ImageBitmap, side: number, quality: number): Promise<Uint8Array> {
  const context = createCanvas(side, side)
  const { width, height } = bitmap
  const shorter = Math.min(width, height)
  const corner = [(width - shorter) / 2, (height - shorter) / 2] as const
  context.drawImage(bitmap, ...corner, shorter, shorter, 0, 0, side, side)
  // JPEG has no transparency, so the picture needs a background.
  context.globalCompositeOperation = 'destination-over'
  context.fillStyle = backgroundFor(context.getImageData(0, 0, side, side).data)
  context.fillRect(0, 0, side, side)
  const jpeg = await encodeCanvas(context.canvas, 'image/jpeg', quality)
  return new Uint8Array(await jpeg.arrayBuffer())
}

/** Returns the file without its metadata, or undefined if it would have to be scaled or turned. */
async function asProfilePicture(file: Blob): Promise<Uint8Array | undefined> {
  if (file.size > measuredPictureBytesMax) return undefined
  const plain = stripMetadata(new Uint8Array(await file.arrayBuffer()))
  // An Exif segment remains only to turn the picture, and a profile picture cannot have one.
  const isTurned = new TextDecoder('latin1').decode(plain).includes('Exif\0\0')
  return isTurned ? undefined : stripProfilePicture(plain)
}
