/** Turns the path of a file into the arguments for the library's `sendFile`, and scales pictures down. */
import { closeSync, openSync, readSync, statSync } from 'node:fs'
import { basename } from 'node:path'
import {
  ClientError,
  expectFileSize,
  mediaTypeOf,
  parsePictureDimensions,
} from '../../library/helpers.js'
import type { FileContent, SendFileOptions } from '../../library/index.js'
import { expandTilde } from '../../platform/files/folders.js'
import { assertRegularFile, streamFileLazily } from './files.js'

/** The number of bytes that are searched for a picture's dimensions. Cameras put a lot of metadata before them. */
const headBytes = 262_144

interface AttachmentOptions extends SendFileOptions {
  readonly path: string
  /** Whether to send a picture at full size. */
  readonly original?: boolean
}

interface Attachment {
  readonly content: FileContent
  readonly options: SendFileOptions
  /** Why a picture is sent at full size, although the sender did not ask for that. */
  readonly warning?: string
}

function readHead(path: string): Uint8Array {
  const head = new Uint8Array(headBytes)
  const file = openSync(path, 'r')
  try {
    return head.subarray(0, readSync(file, head))
  } finally {
    closeSync(file)
  }
}

const isScalable = (head: Uint8Array) => ['image/jpeg', 'image/png'].includes(mediaTypeOf(head))
const wantsOriginal = ({ original, keepDetails, preview }: Omit<AttachmentOptions, 'path'>) =>
  original === true || keepDetails === true || preview !== undefined

/**
 * Checks a file before any request is made. A picture that will be scaled down may exceed the size limit.
 * @throws FileError, or ClientError `invalid-input` if the file is too large
 */
export function assertSendableFile(path: string, options: Omit<AttachmentOptions, 'path'> = {}) {
  assertRegularFile(path)
  if (wantsOriginal(options) || !isScalable(readHead(path))) expectFileSize(statSync(path).size)
}

/**
 * Sends a file with `send`. A JPEG or PNG is scaled down, unless the sender passed `original`, `keepDetails` or a preview.
 * @returns The result of `send`, with a `warning` if a picture could not be scaled down.
 */
export async function sendAttachment<Sent extends object>(
  given: AttachmentOptions,
  send: (content: FileContent, options: SendFileOptions) => Promise<Sent>,
): Promise<Sent & { readonly warning?: string }> {
  const { content, options, warning } = await prepareAttachment(given)
  return { ...(await send(content, options)), ...(warning !== undefined && { warning }) }
}

async function prepareAttachment({
  path: typed,
  ...chosen
}: AttachmentOptions): Promise<Attachment> {
  const path = expandTilde(typed)
  assertSendableFile(path, chosen)
  const { original: _, ...given } = chosen
  const head = readHead(path)
  const options = { name: basename(path), ...parsePictureDimensions(head), ...given }
  const whole = { content: streamFileLazily(path), options }
  if (!isScalable(head) || given.preview !== undefined) return whole
  const wholeBecause = (reason: string): Attachment => {
    if (wantsOriginal(chosen)) return whole
    return { ...whole, warning: `${basename(path)} was sent at full size. ${reason}` }
  }
  const { fileSizeMax, pictureToSend } = await import('../../library/index.js')
  try {
    const picture = await pictureToSend(streamFileLazily(path))
    if (picture.warning !== undefined) return wholeBecause(picture.warning)
    if (wantsOriginal(chosen)) {
      return { ...whole, options: { ...options, preview: picture.options.preview } }
    }
    const isJpeg = mediaTypeOf(picture.content) === 'image/jpeg'
    const name = given.name ?? (isJpeg ? options.name.replace(/\.png$/i, '.jpg') : options.name)
    return { content: picture.content, options: { ...options, ...picture.options, name } }
  } catch (error) {
    const isRefusal = error instanceof ClientError && error.code === 'invalid-input'
    if (!isRefusal || statSync(path).size > fileSizeMax) throw error
    return wholeBecause(error.message)
  }
}
