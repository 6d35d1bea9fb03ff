/**
 * Decides by their content which files the page shows as pictures. SVG and HTML could run scripts, so they can only be
 * saved.
 */
import { concatBytes } from '../../../proto/basics/bytes.js'
import { inputLimits, mediaTypeOf, type PictureSize, pictureSizeOf } from '../../library/browser.js'
import { largeFilePixelsMax, previewPixelsMax, smallFilePixelsMax } from './limits.js'

const extensions: Readonly<Record<string, string>> = {
  'image/jpeg': 'jpg',
  'image/png': 'png',
  'image/gif': 'gif',
  'image/webp': 'webp',
  'image/avif': 'avif',
  'image/heic': 'heic',
}

/**
 * Returns a file's media type, or undefined if the page does not send that type as a picture.
 * @param head The first bytes of the file.
 */
export function sendablePictureTypeOf(head: Uint8Array): string | undefined {
  const type = mediaTypeOf(head)
  return Object.hasOwn(extensions, type) ? type : undefined
}

/** Returns the picture in a received file, or undefined if the file is none that the page may decode. */
export function decodablePictureBlobOf(
  parts: readonly Uint8Array<ArrayBuffer>[],
): Blob | undefined {
  const content = concatBytes(...parts)
  return pictureBlobIfWithinLimit(content, pixelLimitForFile(content.length))
}

/** Returns the most pixels that the page decodes from a received file of this size. */
export function pixelLimitForFile(bytes: number): number {
  return bytes <= inputLimits.smallPictureBytesMax ? smallFilePixelsMax : largeFilePixelsMax
}

/** Returns the preview that came with a message, or undefined if the page may not decode it. */
export function decodablePreviewBlobOf(preview: Uint8Array): Blob | undefined {
  return pictureBlobIfWithinLimit(preview, previewPixelsMax)
}

function pictureBlobIfWithinLimit(content: Uint8Array, pixelsMax: number): Blob | undefined {
  const size = pictureSizeOf(content)
  if (size === undefined || !isWithinPixelLimit(size, pixelsMax)) return undefined
  return new Blob([new Uint8Array(content)], { type: size.type })
}

/**
 * Whether a picture may be decoded under a limit. An animation may have a quarter of the pixels, because a decoder holds several
 * frames at once, and 16 times the limit in all its frames together.
 */
function isWithinPixelLimit({ pixels, frames }: PictureSize, pixelsMax: number): boolean {
  if (frames === 1) return pixels <= pixelsMax
  return pixels <= pixelsMax / 4 && pixels * frames <= pixelsMax * 16
}

/**
 * Returns the file name for saving a picture. Its extension matches the actual type, whatever name the sender gave it.
 */
export function pictureFileName(name: string, type: string, atMs: number): string {
  const extension = extensions[type] ?? 'jpg'
  if (name === '') return `rookery-${new Intl.DateTimeFormat('sv').format(atMs)}.${extension}`
  const extensionPattern = new RegExp(
    `\\.(?:${extension}${extension === 'jpg' ? '|jpeg' : ''})$`,
    'i',
  )
  return extensionPattern.test(name) ? name : `${name}.${extension}`
}
