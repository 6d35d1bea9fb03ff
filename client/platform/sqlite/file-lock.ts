/** Locks a data directory against a second process. */
import { existsSync, statSync, truncateSync } from 'node:fs'
import { openSqlite } from './sqlite.js'

/** How long to wait for the lock. A process that only checks whether it is held blocks it for a moment. */
const lockBusyTimeoutMs = 250

export class LockedError extends Error {
  override readonly name = 'LockedError'
}

export interface ExclusiveFileLock {
  release(): void
}

/**
 * Takes SQLite's exclusive lock on a dedicated file. The kernel releases it however the process ends, so even a
 * `kill -9` leaves no stale lock.
 * @throws LockedError if another process, or this one, holds the lock
 */
export function acquireExclusiveFileLock(path: string): ExclusiveFileLock {
  try {
    return lockFile(path)
  } catch (error) {
    if (!isDamaged(error)) throw error
    // The file has no content of its own. Deleting it would let two processes lock two different files.
    if (statSync(path).size > 0) truncateSync(path)
    return lockFile(path)
  }
}

function lockFile(path: string): ExclusiveFileLock {
  const database = openSqlite(path, { timeout: lockBusyTimeoutMs })
  try {
    // Nothing is ever written, so no journal file is needed.
    database.pragma('journal_mode = MEMORY')
    database.exec('BEGIN EXCLUSIVE')
  } catch (cause) {
    database.close()
    if ((cause as { code?: unknown }).code !== 'SQLITE_BUSY') throw cause
    throw new LockedError(`${path} is locked: another process uses this data directory.`, { cause })
  }
  return { release: () => database.close() }
}

/** Returns whether any process, including this one, holds the lock. */
export function isLockHeld(path: string): boolean {
  if (!existsSync(path)) return false
  const database = openSqlite(path, { readonly: true, timeout: 0 })
  try {
    database.prepare('SELECT count(*) FROM sqlite_schema').get()
    return false
  } catch (error) {
    if ((error as { code?: unknown }).code === 'SQLITE_BUSY') return true
    if (isDamaged(error)) return false
    throw error
  } finally {
    database.close()
  }
}

function isDamaged(error: unknown): boolean {
  return /^SQLITE_(NOTADB|CORRUPT)/.test(String((error as { code?: unknown }).code))
}
