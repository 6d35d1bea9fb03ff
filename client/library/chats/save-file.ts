/** Saves the file of a message to a disk, for programs in Node. */
import { randomBytes } from 'node:crypto'
import { constants, createWriteStream } from 'node:fs'
import { copyFile, link, rm, stat, statfs } from 'node:fs/promises'
import { join, parse, resolve } from 'node:path'
import { pipeline } from 'node:stream/promises'
import type { CallOptions } from '../../core/connect.js'
import { ClientError } from '../../core/errors.js'
import { harmlessFileName } from '../../messaging/content/harmless-name.js'
import type { Message } from '../../messaging/events.js'
import type { Rookery } from '../rookery.js'

/** What files are called that came without a name, as recordings do. */
const endings: Readonly<Record<string, string>> = {
  'image/jpeg': '.jpg',
  'image/png': '.png',
  'image/gif': '.gif',
  'image/webp': '.webp',
  'audio/webm': '.webm',
  'audio/ogg': '.ogg',
  'audio/mp4': '.m4a',
  'audio/mpeg': '.mp3',
  'video/mp4': '.mp4',
  'video/webm': '.webm',
  'application/pdf': '.pdf',
  'text/plain': '.txt',
}
/** So many files of one name in one folder. */
const numberMax = 1_000

/**
 * Writes the file of a message, whole or not at all, and over no other.
 * @param to a folder, where it gets the name that its sender gave it, without what could lead elsewhere; or the path of a file that is
 *   not there
 * @returns where it is
 * @throws ClientError as `fileOf` of a Rookery; `invalid-input` (there is such a file); what the disk says
 */
export async function saveFile(
  rookery: Pick<Rookery, 'fileOf'>,
  { key, file }: Pick<Message, 'key' | 'file'>,
  to: string,
  options?: CallOptions,
): Promise<string> {
  if (file === undefined) throw new ClientError('unknown-name', 'This message has no file.')
  const path = resolve(to)
  const isFolder = (await stat(path).catch(() => undefined))?.isDirectory() ?? false
  const name = harmlessFileName(file.name) || `file${endings[file.type] ?? ''}`
  const whole = isFolder ? join(path, name) : path
  await expectRoom(parse(whole).dir, file.size)
  const part = join(parse(whole).dir, `.${randomBytes(6).toString('hex')}.part`)
  try {
    await pipeline(
      rookery.fileOf(key, options),
      createWriteStream(part, { flags: 'wx', mode: 0o600 }),
    )
    return await place(part, whole, isFolder)
  } finally {
    await rm(part, { force: true })
  }
}

/** Fetching takes minutes: that it cannot be saved is said before. @throws with the code of a full disk */
async function expectRoom(folder: string, bytes: number): Promise<void> {
  const disk = await statfs(folder).catch(() => undefined)
  // Some disks do not say how large they are.
  if (disk === undefined || disk.blocks === 0 || disk.bavail * disk.bsize >= bytes) return
  const error = new Error(`There is no room for this file in ${folder}.`)
  throw Object.assign(error, { code: 'ENOSPC' })
}

/** What disks say that know no links: those of memory cards and sticks. */
const linkless: readonly unknown[] = ['EPERM', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS']

function codeOf(error: unknown): unknown {
  return error instanceof Error && 'code' in error ? error.code : undefined
}

/** A link is made only where nothing is, whoever else writes there at the same time. */
async function place(part: string, whole: string, mayNumber: boolean): Promise<string> {
  const { dir, name, ext } = parse(whole)
  for (let number = 1; number <= (mayNumber ? numberMax : 1); number++) {
    const path = number === 1 ? whole : join(dir, `${name} (${number})${ext}`)
    try {
      await link(part, path).catch((error: unknown) => {
        if (!linkless.includes(codeOf(error))) throw error
        return copyFile(part, path, constants.COPYFILE_EXCL)
      })
      return path
    } catch (error) {
      if (codeOf(error) !== 'EEXIST') throw error
    }
  }
  throw new ClientError('invalid-input', `${whole} already exists.`)
}
