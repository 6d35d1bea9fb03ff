/** Removes the metadata that reveals where, when and with which camera a picture or video was taken. No pixel changes. */
import { asPlainUint8Array, concatBytes } from '../../../../proto/basics/bytes.js'
import { ClientError } from '../../../core/errors.js'
import { picturePartsMax } from '../limits.js'
import { mediaTypeOf, unknownMediaType } from '../media-type.js'
import { stripHeifMetadata } from './strip-heif.js'
import { stripJpegMetadata } from './strip-jpeg.js'
import { beginsLikeMp4, stripVideoMetadata } from './strip-mp4.js'
import { stripPngMetadata } from './strip-png.js'
import { stripWebmMetadata } from './strip-webm.js'
import { stripWebpMetadata } from './strip-webp.js'
import type { StrippedPicture } from './stripped-picture.js'

const strippers: Readonly<Record<string, (content: Uint8Array) => StrippedPicture | undefined>> = {
  'image/jpeg': stripJpegMetadata,
  'image/png': stripPngMetadata,
  'image/webp': stripWebpMetadata,
  'image/heic': stripHeifMetadata,
  'image/avif': stripHeifMetadata,
  'video/webm': stripWebmMetadata,
  'audio/webm': stripWebmMetadata,
}

/** The byte sequences with which Exif, XMP and Photoshop metadata begin, in any container, and the box of a HEIF sequence. */
const metadataSignatures = [
  'II*\0\x08\0\0\0',
  'MM\0*\0\0\0\x08',
  'http://ns.adobe.com/',
  'Photoshop 3.0\0',
  'moov',
]
/** The maximum size of unrecognised data after a picture that is assumed to be the camera's own metadata. */
const cameraTrailerBytesMax = 65_536

/**
 * Returns a picture, MP4, MOV or WebM without its metadata. Other content, and what only resembles a picture, is returned unchanged.
 * @throws ClientError `invalid-input` if the file may have metadata that cannot be removed reliably
 */
export function stripMetadata(given: Uint8Array): Uint8Array {
  // `slice` of a Node.js Buffer does not copy, unlike that of a plain Uint8Array.
  const content = asPlainUint8Array(given)
  const type = mediaTypeOf(content)
  const strip = Object.hasOwn(strippers, type) ? strippers[type] : undefined
  if (strip === undefined && !beginsLikeMp4(content)) return content
  const kind = type.startsWith('image/') ? 'picture' : 'video'
  const stripped = (strip ?? stripVideoMetadata)(content)
  if (stripped !== undefined) {
    if (stripped.parts.length > picturePartsMax) throw cannotStripError(kind, 'has too many parts')
    if (isCameraTrailer(content.subarray(stripped.end))) return concatBytes(...stripped.parts)
    throw cannotStripError(kind, 'contains another file, which would be lost')
  }
  // No signature shows whether a video has a location.
  if (kind === 'video' || mayContainMetadata(content)) {
    throw cannotStripError(kind, 'is damaged or has an unusual format')
  }
  return content
}

function cannotStripError(kind: 'picture' | 'video', reason: string): ClientError {
  const format = kind === 'video' ? 'MP4' : 'JPEG'
  const message = `This ${kind} ${reason}, so Rookery cannot remove its location. Save it again as ${format}, or send it with all details: rookery send --keep-details, or keepDetails in a program.`
  return new ClientError('invalid-input', message)
}

function mayContainMetadata(content: Uint8Array): boolean {
  // Latin-1 maps each byte to one character, and leaves the bytes below 128 unchanged.
  const text = new TextDecoder('latin1').decode(content)
  return metadataSignatures.some((signature) => text.includes(signature))
}

/** Whether the data after a picture was appended by the camera: a video, further pictures, or metadata. */
function isCameraTrailer(rest: Uint8Array): boolean {
  const begin = rest.findIndex((byte) => byte !== 0)
  if (begin === -1) return true
  const type = mediaTypeOf(rest.subarray(begin))
  const isMedia = /^(?:image|video)\//.test(type) || mediaTypeOf(rest).startsWith('video/')
  // Samsung ends its trailer, which may contain a video, with `SEFT`.
  const isSamsung = new TextDecoder('latin1').decode(rest.subarray(-4)) === 'SEFT'
  const isSmall =
    rest.length <= cameraTrailerBytesMax && [unknownMediaType, 'text/plain'].includes(type)
  return isMedia || isSamsung || isSmall
}
