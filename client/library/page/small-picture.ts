/** Implements `smallPicture` for web pages. */
import { fitProfilePicture, unreadablePictureError } from '../chats/fit-profile-picture.js'
import { decodePicture } from './decode-picture.js'

/**
 * Makes a profile picture for `profiles.set`: crops a square from the centre of a picture, and scales it down. The
 * result has no metadata, such as the location or the camera.
 * @throws ClientError `invalid-input` if the browser cannot read the file as a picture
 */
export async function smallPicture(file: Blob): Promise<Uint8Array> {
  const bitmap = await decodePicture(file).catch((cause: unknown) => {
    throw unreadablePictureError(cause)
  })
  try {
    return await fitProfilePicture(async (side, quality) => {
      const canvas = new OffscreenCanvas(side, side)
      const context = canvas.getContext('2d')
      if (context === null) throw unreadablePictureError(undefined)
      // JPEG has no transparency, so draw on white.
      context.fillStyle = 'white'
      context.fillRect(0, 0, side, side)
      context.imageSmoothingQuality = 'high'
      const { width, height } = bitmap
      const shorter = Math.min(width, height)
      const corner = [(width - shorter) / 2, (height - shorter) / 2] as const
      context.drawImage(bitmap, ...corner, shorter, shorter, 0, 0, side, side)
      const jpeg = await canvas.convertToBlob({ type: 'image/jpeg', quality })
      return new Uint8Array(await jpeg.arrayBuffer())
    })
  } finally {
    bitmap.close()
  }
}
