/** The steps that all repairs share: keeping the old file, and giving up the vote. */
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { fsyncDirectory, renameFile } from '../../client/platform/system/file-system.js'
import type { DataPaths } from '../keys/data-directory.js'

/** A repair was refused. The message is meant for the operator. */
export class RepairError extends Error {
  override readonly name = 'RepairError'
}

/**
 * Moves a file, and the log of a database, into a new folder of the data directory.
 * @returns The folder, or undefined if there was nothing to move.
 */
export function setAside({ directory }: DataPaths, file: string): string | undefined {
  // The database goes first. Without its log it would look intact, but lack its newest transactions.
  const names = [file, `${file}-wal`, `${file}-shm`].filter((name) =>
    existsSync(join(directory, name)),
  )
  if (names.length === 0) return undefined
  const folder = mkdtempSync(join(directory, `replaced-${new Date().toISOString().slice(0, 10)}-`))
  for (const name of names) renameFile(join(directory, name), join(folder, name))
  fsyncDirectory(folder)
  fsyncDirectory(directory)
  return folder
}

/**
 * Erases every voting key, which must happen before a node forgets any of its votes. The keys of later epochs and of an
 * unfinished recovery go too, because only the old database could tell that they have signed nothing.
 */
export function eraseAllVotingKeys({ directory }: DataPaths): void {
  for (const name of readdirSync(directory)) {
    if (/^(voting-\d+\.key|recovery-[0-9a-f]{16})$/.test(name))
      rmSync(join(directory, name), { recursive: true })
  }
  fsyncDirectory(directory)
}
