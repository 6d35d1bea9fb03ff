/** Writes a backup of a home to a file atomically. */
import { closeSync, fsyncSync, openSync, renameSync, rmSync, statSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { dirname } from 'node:path'
import { HomeError } from '../../library/helpers.js'
import { createBackup, type Home } from '../../library/home.js'
import { writingTo } from '../../platform/files/disk.js'
import type { Call } from './request.js'

/** The number of messages between progress updates. Each update may be a notification to another process. */
const toldEach = 100

export interface BackupPlace {
  readonly path: string
  /** Whether to overwrite an existing file. */
  readonly replace: boolean
}

/**
 * Checks that the target does not exist, or is a regular file that may be overwritten.
 * @throws HomeError `exists`
 */
export function expectFree({ path, replace }: BackupPlace): void {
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
export async function backUp(
  home: Home,
  place: BackupPlace,
  passphrase: string,
  { signal, tell }: Call,
) {
  const { path } = place
  expectFree(place)
  const backup = await createBackup(home, passphrase, {
    signal,
    onProgress(messages) {
      if (messages % toldEach === 0) tell({ progress: `${messages} messages so far` })
    },
  })
  const bytes = await writingTo(dirname(path), () => writeDurably(path, backup.content))
  return { file: path, ...backup.summary(), bytes }
}

/**
 * Writes a world-readable text file atomically.
 * @throws HomeError `exists`
 */
export async function writeTextAt(place: BackupPlace, text: string): Promise<void> {
  const { path } = place
  expectFree(place)
  async function* content() {
    yield new TextEncoder().encode(text)
  }
  await writingTo(dirname(path), () => writeDurably(path, content(), 0o666))
}

/**
 * Writes a file atomically: the content goes to a temporary file, which is synced and then renamed.
 * @returns The number of bytes written.
 */
async function writeDurably(
  path: string,
  content: AsyncIterable<Uint8Array>,
  mode = 0o600,
): Promise<number> {
  const beside = `${path}.${process.pid}.part`
  const file = await open(beside, 'wx', mode)
  let length = 0
  try {
    try {
      for await (const piece of content) {
        await file.writeFile(piece)
        length += piece.length
      }
      await file.sync()
    } finally {
      await file.close()
    }
    renameSync(beside, path)
  } catch (error) {
    rmSync(beside, { force: true })
    throw error
  }
  const folder = openSync(dirname(path), 'r')
  fsyncSync(folder)
  closeSync(folder)
  return length
}
