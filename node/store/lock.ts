/** Keeps a second process off a data directory. */
import { existsSync } from 'node:fs'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'

export class LockedError extends Error {
  override readonly name = 'LockedError'
}

export interface Lock {
  release(): void
}

/** Whoever only looks whether it is held has it for a moment. */
const lookMsMax = 250

/**
 * Takes SQLite's exclusive lock on a file of its own. The kernel releases it however the process ends,
 * so nothing stale is left behind by a `kill -9`.
 * @throws LockedError when another process (or this one) holds it
 */
export function takeLock(path: string): Lock {
  const database = openSqlite(path, { timeout: lookMsMax })
  try {
    // Nothing is ever written, so no journal need be kept beside the file.
    database.pragma('journal_mode = MEMORY')
    database.exec('BEGIN EXCLUSIVE')
  } catch (cause) {
    database.close()
    if ((cause as { code?: unknown }).code !== 'SQLITE_BUSY') throw cause
    throw new LockedError(`${path} is locked: another process uses this data directory.`, { cause })
  }
  return { release: () => database.close() }
}

/** Whether a process holds it, this one included. */
export function isHeld(path: string): boolean {
  if (!existsSync(path)) return false
  const database = openSqlite(path, { readonly: true, timeout: 0 })
  try {
    database.prepare('SELECT count(*) FROM sqlite_schema').get()
    return false
  } catch (error) {
    if ((error as { code?: unknown }).code === 'SQLITE_BUSY') return true
    throw error
  } finally {
    database.close()
  }
}
