/** Writes a backup of a home to a file atomically. */

import { createHash } from 'node:crypto'
import { createReadStream, existsSync, rmSync, statSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { dirname } from 'node:path'
import { HomeError } from '../../library/helpers.js'
import { createBackup, type Home } from '../../library/home.js'
import { PathError, withDiskErrors } from '../../platform/files/disk-errors.js'
import { fsyncDirectory, renameFile, temporaryPathOf } from '../../platform/system/file-system.js'
import type { MethodCallContext } from './define-method.js'

/** The number of messages between progress updates. Each update may be a notification to another process. */
const messagesPerProgressUpdate = 100

export interface FileTarget {
  readonly path: string
  /** Whether to overwrite an existing file. */
  readonly replace: boolean
}

/**
 * Checks that the target is a new file in an existing folder, or a regular file that may be overwritten.
 * @throws HomeError `exists`, or PathError
 */
export function assertWritableTarget({ path, replace }: FileTarget): void {
  if (!existsSync(dirname(path))) {
    const message = `Cannot write ${path}: its folder does not exist.`
    throw Object.assign(new PathError(message), { code: 'ENOENT' })
  }
  const found = statSync(path, { throwIfNoEntry: false })
  if (found === undefined) return
  if (!found.isFile())
    throw new HomeError('exists', `${path} is not a regular file and cannot be overwritten.`)
  if (!replace)
    throw new HomeError('exists', `${path} already exists. To overwrite it, add --force.`)
}

/**
 * Writes the backup.
 * @param passphrase The passphrase that encrypts the backup.
 * @returns A summary of its content.
 */
export async function writeBackup(
  home: Home,
  target: FileTarget,
  passphrase: string,
  { signal, tell }: MethodCallContext,
) {
  const { path } = target
  assertWritableTarget(target)
  const backup = await createBackup(home, passphrase, {
    signal,
    onProgress(messages) {
      if (messages % messagesPerProgressUpdate === 0)
        tell({ progress: `${messages} messages so far` })
    },
  })
  const bytes = await withDiskErrors(dirname(path), () => writeFileAtomically(path, backup.content))
  return { file: path, ...backup.summary(), bytes }
}

/**
 * Writes a world-readable text file atomically.
 * @throws HomeError `exists`
 */
export async function writeTextFile(target: FileTarget, text: string): Promise<void> {
  const { path } = target
  assertWritableTarget(target)
  async function* yieldEncodedText() {
    yield new TextEncoder().encode(text)
  }
  await withDiskErrors(dirname(path), () => writeFileAtomically(path, yieldEncodedText(), 0o666))
}

/**
 * Writes a file atomically: the content goes to a temporary file, which is synced, read back and then renamed.
 * @returns The number of bytes written.
 */
async function writeFileAtomically(
  path: string,
  yieldEncodedText: AsyncIterable<Uint8Array>,
  mode = 0o600,
): Promise<number> {
  const temporaryPath = temporaryPathOf(path, `.${process.pid}.part`)
  const file = await open(temporaryPath, 'wx', mode)
  const written = createHash('sha256')
  let length = 0
  try {
    try {
      for await (const chunk of yieldEncodedText) {
        await file.writeFile(chunk)
        written.update(chunk)
        length += chunk.length
      }
      await file.sync()
    } finally {
      await file.close()
    }
    const read = createHash('sha256')
    for await (const chunk of createReadStream(temporaryPath)) read.update(chunk)
    if (!read.digest().equals(written.digest())) {
      throw new HomeError(
        'backup',
        `${path} was not written: its disk returns other data than it was given. Use another disk.`,
      )
    }
    renameFile(temporaryPath, path)
  } catch (error) {
    rmSync(temporaryPath, { force: true })
    throw error
  }
  fsyncDirectory(dirname(path))
  return length
}
