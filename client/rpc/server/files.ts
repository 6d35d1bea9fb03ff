/** Sends and saves the files of messages for programs and commands, which refer to them by path. */
import {
  accessSync,
  closeSync,
  constants,
  createReadStream,
  openSync,
  readSync,
  statSync,
} from 'node:fs'
import { basename, dirname, resolve } from 'node:path'
import { ClientError, expectFileSize } from '../../library/helpers.js'
import type {
  CallOptions,
  FileContent,
  PictureToSend,
  Rookery,
  SendFileOptions,
} from '../../library/index.js'
import { withDiskErrors } from '../../platform/files/disk-errors.js'
import { FileError } from '../../platform/files/errors.js'
import { expandTilde } from '../../platform/files/folders.js'
import { parsePictureDimensions } from '../../platform/files/picture-size.js'
import { describeReadError } from '../../platform/files/read-bytes.js'

/**
 * Checks a file before any request is made. Pipes and devices are refused, because they may never end.
 * @throws FileError, or ClientError `invalid-input` if the file is too large
 */
export function assertSendableFile(path: string): void {
  const size = regularFileSizeOf(path)
  if (size === undefined) {
    const errorMessage = `${path} is not a regular file. Save its content to a file and send that.`
    throw new FileError('unreadable', errorMessage)
  }
  expectFileSize(size)
}

/**
 * Returns the size of a readable regular file, or undefined for a special file such as a pipe. It throws for a folder.
 */
function regularFileSizeOf(path: string): number | undefined {
  try {
    const stats = statSync(path)
    if (!stats.isDirectory()) {
      accessSync(path, constants.R_OK)
      return stats.isFile() ? stats.size : undefined
    }
  } catch (cause) {
    throw new FileError('unreadable', `${path} cannot be read: ${describeReadError(cause)}`, {
      cause,
    })
  }
  throw new FileError('unreadable', `${path} is a folder. To send it, create a ZIP file.`)
}

/** The number of bytes that are searched for a picture's dimensions. Cameras put a lot of metadata before them. */
const headBytes = 262_144

/**
 * Returns the default metadata of a file: its name, and the dimensions if it is a picture.
 * @throws The errors of `assertSendableFile`
 */
function readFileMetadata(typed: string): Pick<SendFileOptions, 'name' | 'width' | 'height'> {
  const path = expandTilde(typed)
  assertSendableFile(path)
  const head = new Uint8Array(headBytes)
  const file = openSync(path, 'r')
  try {
    const size = parsePictureDimensions(head.subarray(0, readSync(file, head)))
    return { name: basename(path), ...size }
  } finally {
    closeSync(file)
  }
}

interface AttachmentOptions extends SendFileOptions {
  readonly path: string
  /** Whether to send a picture at full size. */
  readonly original?: boolean
}

/**
 * Returns the arguments for the library's `sendFile`. A picture is scaled down, unless the sender passed `original`,
 * `keepDetails` or a preview.
 */
export async function prepareAttachment({
  path,
  original = false,
  ...given
}: AttachmentOptions): Promise<[FileContent, SendFileOptions]> {
  const options = { ...readFileMetadata(path), ...given }
  const skipsScaling = options.width === undefined || given.preview !== undefined
  const picture = skipsScaling ? undefined : await scalePictureDown(path)
  if (picture === undefined) return [streamFileLazily(path), options]
  const isReencoded = picture.content.length !== statSync(expandTilde(path)).size
  if (original || given.keepDetails || !isReencoded) {
    return [streamFileLazily(path), { ...options, preview: picture.options.preview }]
  }
  const name = given.name ?? options.name?.replace(/\.png$/i, '.jpg') ?? ''
  return [picture.content, { ...options, ...picture.options, name }]
}

/** Scales a picture down. Returns undefined for a format that cannot be decoded here, such as WebP or GIF. */
async function scalePictureDown(path: string): Promise<PictureToSend | undefined> {
  const { pictureToSend } = await import('../../library/index.js')
  try {
    return await pictureToSend(streamFileLazily(path))
  } catch (error) {
    if (error instanceof ClientError && error.code === 'invalid-input') return undefined
    throw error
  }
}

/**
 * Streams a file. It is opened only on the first read, because an earlier error such as a missing file would have no
 * listener.
 */
export async function* streamFileLazily(path: string): AsyncGenerator<Uint8Array, void, undefined> {
  yield* createReadStream(expandTilde(path))
}

export async function saveMessageFile(
  rookery: Pick<Rookery, 'message' | 'fileOf'>,
  { key, path: typed, ...options }: CallOptions & { readonly key: string; readonly path: string },
): Promise<{ readonly path: string }> {
  const path = expandTilde(typed)
  const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false
  const folder = isFolder ? path : dirname(resolve(path))
  // A trailing slash means that the path is a folder.
  if (!isFolder && (/[/\\]$/.test(path) || !statSync(folder, { throwIfNoEntry: false }))) {
    const missing = /[/\\]$/.test(path) ? path : folder
    throw new ClientError('invalid-input', `The folder ${missing} does not exist.`)
  }
  const { saveFile } = await import('../../library/index.js')
  const message = (await rookery.message(key)) ?? { key }
  return withDiskErrors(folder, async () => ({
    path: await saveFile(rookery, message, path, options),
  }))
}
