/** Writes a backup of a home into a file: whole, or not at all. */
import { closeSync, fsyncSync, openSync, renameSync, rmSync, statSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { dirname } from 'node:path'
import { HomeError } from '../../library/helpers.js'
import { createBackup, type Home } from '../../library/home.js'
import { writingTo } from '../../platform/files/disk.js'
import type { Call } from './request.js'

/** Each tells another process, too. */
const toldEach = 100

export interface BackupPlace {
  readonly path: string
  /** Whether it replaces a file that is there. */
  readonly replace: boolean
}

/** @throws HomeError `exists` */
export function expectFree({ path, replace }: BackupPlace): void {
  const found = statSync(path, { throwIfNoEntry: false })
  if (found === undefined) return
  if (!found.isFile())
    throw new HomeError('exists', `${path} is not a regular file and cannot be overwritten.`)
  if (!replace)
    throw new HomeError('exists', `${path} already exists. To overwrite it, add --force.`)
}

/** @param passphrase of the backup @returns what is in it */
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

/** For everybody to read, in the same way. @throws HomeError `exists` */
export async function writeTextAt(place: BackupPlace, text: string): Promise<void> {
  const { path } = place
  expectFree(place)
  async function* content() {
    yield new TextEncoder().encode(text)
  }
  await writingTo(dirname(path), () => writeDurably(path, content(), 0o666))
}

/** Whole, or not at all: beside it first, and then in its place. @returns how many bytes */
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
