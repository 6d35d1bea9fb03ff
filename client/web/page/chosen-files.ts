/** Prepares the files that the user has chosen for sending: reduces pictures, describes videos, and removes metadata. */
import {
  albumSizeMax,
  ClientError,
  describeVideo,
  fileSizeMax,
  mediaTypeOf,
  type ShrunkPicture,
  shrinkPicture,
  type VideoDescription,
  withoutMetadata,
} from '../../library/browser.js'
import { isDiskFull } from './account/disk-full.js'
import { convertIfHeic } from './media/heic.js'
import { sendablePictureTypeOf } from './picture-types.js'

/** The number of leading bytes from which the file type is detected. */
const headBytes = 65_536

/** The result of inspecting a chosen file. */
export interface FileInspection {
  readonly file: File
  /** The media type according to the content. Undefined if the file cannot be read, as is the case for a folder. */
  readonly type: string | undefined
  /** The dimensions of the picture. Undefined if the file is not a picture that the page can show. */
  readonly original?: ShrunkPicture['original']
  /** The scaled-down picture. Undefined also if the browser does not let the page scale it. */
  readonly picture?: ShrunkPicture
  /** The picture in a form that this browser can show. */
  readonly shown?: Blob
  /** Undefined if the file is not a video. */
  readonly video?: VideoDescription
  /** The file without its location, time and camera metadata. Undefined if the metadata cannot be removed. */
  readonly plain: Blob | undefined
}

/** Returns the files that one dialog sends: the first alone, or, if that is a picture, as many pictures as an album holds. */
export async function filesSentTogether(files: readonly File[]): Promise<readonly File[]> {
  const pictures: File[] = []
  for (const file of files) {
    const head = await headOf(file).catch(() => undefined)
    if (head && sendablePictureTypeOf(head) !== undefined) pictures.push(file)
    if (pictures.length === 0) return [file]
    if (pictures.length === albumSizeMax) break
  }
  return pictures
}

export async function inspectFile(file: File, signal?: AbortSignal): Promise<FileInspection> {
  try {
    const head = await headOf(file)
    const type = mediaTypeOf(head)
    // A file that looks like a picture but cannot be decoded is sent as an ordinary file.
    const scaled =
      sendablePictureTypeOf(head) && (await scalePicture(file, signal).catch(() => ({})))
    const plain = await tryStripFileMetadata(file)
    if (!type.startsWith('video/')) return { file, type, plain, ...(scaled || {}) }
    const isSendable = plain !== undefined && plain.size <= fileSizeMax
    const video = isSendable ? await describeVideo(plain.slice(0, plain.size, type)) : {}
    return { file, type, plain, video }
  } catch {
    return { file, type: undefined, plain: file }
  }
}

async function headOf(file: File): Promise<Uint8Array> {
  return new Uint8Array(await file.slice(0, headBytes).arrayBuffer())
}

async function scalePicture(
  chosen: File,
  signal: AbortSignal | undefined,
): Promise<Pick<FileInspection, 'original' | 'picture' | 'shown'>> {
  const file = await convertIfHeic(chosen, signal)
  try {
    const picture = await shrinkPicture(file)
    return { original: picture.original, picture, shown: picture.content }
  } catch (error) {
    if (!(error instanceof DOMException && error.name === 'NotAllowedError')) throw error
    // The picture was decoded within the pixel limit, and only the canvas could not be read.
    const bitmap = await createImageBitmap(file, { imageOrientation: 'from-image' })
    const { width, height } = bitmap
    bitmap.close()
    return { original: { width, height }, shown: file }
  }
}

async function tryStripFileMetadata(file: File): Promise<Blob | undefined> {
  // An oversized file is not read: it cannot be sent anyway, and may not fit into memory.
  if (file.size > fileSizeMax) return file
  const content = new Uint8Array(await file.arrayBuffer())
  try {
    return new Blob([new Uint8Array(await withoutMetadata(content))], { type: file.type })
  } catch (error) {
    if (error instanceof ClientError) return undefined
    throw error
  }
}

/** Returns the browser's remaining storage quota. */
export async function freeStorageBytes(): Promise<number> {
  if (isDiskFull.peek()) return 0
  const { quota = Number.POSITIVE_INFINITY, usage = 0 } =
    (await navigator.storage?.estimate?.().catch(() => undefined)) ?? {}
  return quota - usage
}
