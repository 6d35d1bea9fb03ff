/** Files of messages, for programs and commands that name them by their paths. */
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
import { ClientError, expectSize } from '../../library/helpers.js'
import type {
  CallOptions,
  FileContent,
  PictureToSend,
  Rookery,
  SendFileOptions,
} from '../../library/index.js'
import { writingTo } from '../../platform/files/disk.js'
import { FileError } from '../../platform/files/errors.js'
import { expandedPath } from '../../platform/files/folders.js'
import { pictureSize } from '../../platform/files/picture-size.js'
import { reasonOf } from '../../platform/files/reading.js'

/**
 * Looks before anybody is asked. What comes from a pipe or a device is no file: its end may never come.
 * @throws FileError, and ClientError `invalid-input` when it is too large
 */
export function expectSendableFile(path: string): void {
  const size = sizeOf(path)
  if (size === undefined) {
    const sentence = `${path} is not a regular file. Save its content to a file and send that.`
    throw new FileError('unreadable', sentence)
  }
  expectSize(size)
}

/** @returns undefined: it is no file, and no folder */
function sizeOf(path: string): number | undefined {
  try {
    const facts = statSync(path)
    if (!facts.isDirectory()) {
      accessSync(path, constants.R_OK)
      return facts.isFile() ? facts.size : undefined
    }
  } catch (cause) {
    throw new FileError('unreadable', `${path} cannot be read: ${reasonOf(cause)}`, { cause })
  }
  throw new FileError('unreadable', `${path} is a folder. To send it, create a ZIP file.`)
}

/** Cameras write much before the size. */
const headBytes = 262_144

/** What is told of a file beside its content, unless somebody says something else. @throws as `expectSendableFile` */
function factsAt(typed: string): Pick<SendFileOptions, 'name' | 'width' | 'height'> {
  const path = expandedPath(typed)
  expectSendableFile(path)
  const head = new Uint8Array(headBytes)
  const file = openSync(path, 'r')
  try {
    const size = pictureSize(head.subarray(0, readSync(file, head)))
    return { name: basename(path), ...size }
  } finally {
    closeSync(file)
  }
}

interface Attaching extends SendFileOptions {
  readonly path: string
  /** A picture goes with all its pixels. */
  readonly original?: boolean
}

/** What `sendFile` of the library takes. A picture is made smaller, unless its sender has said how it is to go. */
export async function fileToSend({
  path,
  original = false,
  ...given
}: Attaching): Promise<[FileContent, SendFileOptions]> {
  const options = { ...factsAt(path), ...given }
  const isAsItIs = options.width === undefined || given.preview !== undefined
  const picture = isAsItIs ? undefined : await smallerAt(path)
  if (picture === undefined) return [fileAt(path), options]
  const isRedrawn = picture.content.length !== statSync(expandedPath(path)).size
  if (original || given.keepDetails || !isRedrawn) {
    return [fileAt(path), { ...options, preview: picture.options.preview }]
  }
  const name = given.name ?? options.name?.replace(/\.png$/i, '.jpg') ?? ''
  return [picture.content, { ...options, ...picture.options, name }]
}

/** @returns undefined: it is a picture that cannot be drawn here, as a WebP or a GIF */
async function smallerAt(path: string): Promise<PictureToSend | undefined> {
  const { pictureToSend } = await import('../../library/index.js')
  try {
    return await pictureToSend(fileAt(path))
  } catch (error) {
    if (error instanceof ClientError && error.code === 'invalid-input') return undefined
    throw error
  }
}

/** Opened when somebody reads it: otherwise nobody would hear that it is not there. */
export async function* fileAt(path: string): AsyncGenerator<Uint8Array, void, undefined> {
  yield* createReadStream(expandedPath(path))
}

export async function saveFileOf(
  rookery: Pick<Rookery, 'message' | 'fileOf'>,
  { key, path: typed, ...options }: CallOptions & { readonly key: string; readonly path: string },
): Promise<{ readonly path: string }> {
  const path = expandedPath(typed)
  const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false
  const folder = isFolder ? path : dirname(resolve(path))
  // Whoever writes a slash at the end means a folder.
  if (!isFolder && (/[/\\]$/.test(path) || !statSync(folder, { throwIfNoEntry: false }))) {
    const missing = /[/\\]$/.test(path) ? path : folder
    throw new ClientError('invalid-input', `The folder ${missing} does not exist.`)
  }
  const { saveFile } = await import('../../library/index.js')
  const message = (await rookery.message(key)) ?? { key }
  return writingTo(folder, async () => ({ path: await saveFile(rookery, message, path, options) }))
}
