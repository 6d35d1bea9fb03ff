/**
 * The home's single database. It uses SQLite because a key, the registration that it signed and the outcome must
 * together survive a crash at any moment, and because SQLite's exclusive lock is released however its process ends.
 */
import { chmodSync, closeSync, existsSync, openSync, truncateSync } from 'node:fs'
import type Database from 'better-sqlite3'
import { PageScrubber } from '../platform/sqlite/page-scrubber.js'
import { openSqlite } from '../platform/sqlite/sqlite.js'
import { HomeError, lostHomeRemedy } from './errors.js'

export type HomeDatabase = Database.Database

/** The migrations, numbered by position. A released migration must never change. */
const migrations: readonly string[] = [
  `
  CREATE TABLE settings (key TEXT PRIMARY KEY, value TEXT NOT NULL) STRICT;
  CREATE TABLE vault (
    id INTEGER PRIMARY KEY CHECK (id = 1),
    salt BLOB NOT NULL,
    cost_log2 INTEGER NOT NULL,
    block_size INTEGER NOT NULL,
    parallelism INTEGER NOT NULL,
    probe BLOB NOT NULL
  ) STRICT;
  CREATE TABLE keys (
    position INTEGER PRIMARY KEY,
    public_key BLOB NOT NULL UNIQUE,
    purpose TEXT NOT NULL CHECK (purpose IN ('owner', 'device')),
    name TEXT NOT NULL,
    sealed BLOB NOT NULL
  ) STRICT;
  CREATE TABLE manifests (epoch INTEGER PRIMARY KEY, content BLOB NOT NULL) STRICT;
  CREATE TABLE nodes (position INTEGER PRIMARY KEY, content BLOB NOT NULL) STRICT;
  CREATE TABLE certificates (
    name TEXT PRIMARY KEY,
    sequence INTEGER NOT NULL,
    content BLOB NOT NULL
  ) STRICT;
  CREATE TABLE drafts (name TEXT PRIMARY KEY, content BLOB NOT NULL) STRICT;
  `,
  // Messages and their peers are encrypted, and row keys are hashes under the vault's key. `shelf` is the stored name
  // of a row's partition, and `place` of its position.
  `
  CREATE TABLE message_rows (
    space BLOB NOT NULL,
    key BLOB NOT NULL,
    shelf BLOB,
    place INTEGER,
    sealed BLOB NOT NULL,
    PRIMARY KEY (space, key)
  ) STRICT, WITHOUT ROWID;
  CREATE INDEX message_places ON message_rows (space, shelf, place);
  `,
  // This migration only raises the schema version. Message rows have values that older versions would misread, so those
  // versions must refuse the database.
  `
  UPDATE settings SET value = value;
  `,
]

/**
 * Opens or creates the database, readable only by its owner, and holds its lock until it is closed.
 * @param options.mayBeNew Whether a database without content is a new one, rather than one that has lost it.
 * @throws HomeError `locked`, `damaged`
 */
export function openAndLockDatabase(path: string, { mayBeNew = true } = {}): HomeDatabase {
  // Create the file with a private mode, which SQLite also gives its journal. Do not open an existing file here: POSIX
  // drops all of a process's locks on a file when it closes any descriptor of that file.
  if (!existsSync(path)) closeSync(openSync(path, 'a', 0o600))
  chmodSync(path, 0o600)
  const database = openSqlite(path, { timeout: 0 })
  try {
    database.pragma('locking_mode = EXCLUSIVE')
    // Under an exclusive lock SQLite keeps the journal between transactions, with the previous content of
    // every changed page, including deleted messages. This limit makes each commit truncate the journal.
    database.pragma('journal_size_limit = 0')
    database.pragma('journal_mode = DELETE')
    database.pragma('synchronous = FULL')
    database.pragma('secure_delete = ON')
    // Statement journals would otherwise spill deleted pages into the system's temporary folder.
    database.pragma('temp_store = MEMORY')
    // In exclusive mode, the first write transaction acquires the lock, and SQLite then keeps it.
    database.exec('BEGIN EXCLUSIVE')
    database.exec('COMMIT')
    if (!mayBeNew && database.pragma('user_version', { simple: true }) === 0) {
      throw new HomeError('damaged', `${path} is empty. ${lostHomeRemedy}`)
    }
    migrateSchema(database, path)
    emptyStaleJournal(path)
    return database
  } catch (error) {
    database.close()
    throw translateSqliteError(error, path)
  }
}

const scrubIntervalMs = 1_000

/**
 * Erases stale copies of rows from an open database, a little every second.
 * @returns a function that erases the rest and closes the database. It is safe to call twice.
 */
export function scrubUntilClosed(database: HomeDatabase): () => void {
  const scrubber = new PageScrubber(database)
  const timer = setInterval(
    () => ignoringDiskErrors(() => scrubber.scrubNextSlice()),
    scrubIntervalMs,
  )
  timer.unref()
  return () => {
    if (!database.open) return
    clearInterval(timer)
    try {
      ignoringDiskErrors(() => {
        while (scrubber.hasWork) scrubber.scrubNextSlice()
      })
    } finally {
      database.close()
      scrubber.close()
    }
  }
}

/**
 * Runs a scrubbing step and ignores disk errors. The user's data is already saved, and the next step or the next
 * process scrubs the rest.
 */
function ignoringDiskErrors(scrub: () => void): void {
  try {
    scrub()
  } catch (error) {
    const isDiskError =
      error instanceof Error && ('syscall' in error || error.name === 'SqliteError')
    if (!isDiskError) throw error
  }
}

/**
 * Empties the journal that a version up to 0.2.0 left behind when it was killed. The caller holds the lock and has no
 * open transaction, so SQLite has already rolled back whatever the journal was needed for.
 */
function emptyStaleJournal(path: string): void {
  const journal = `${path}-journal`
  if (existsSync(journal)) truncateSync(journal)
}

/**
 * Checks every page. The slower `integrity_check` also compares the indexes with their tables.
 * @throws HomeError `damaged`
 */
export function assertIntact(
  database: HomeDatabase,
  check: 'quick_check' | 'integrity_check',
): void {
  try {
    if (database.pragma(check, { simple: true }) === 'ok') return
  } catch (error) {
    throw translateSqliteError(error, database.name)
  }
  throw new HomeError('damaged', `${database.name} is damaged. ${lostHomeRemedy}`)
}

function migrateSchema(database: HomeDatabase, path: string): void {
  const version = Number(database.pragma('user_version', { simple: true }))
  if (version > migrations.length) {
    const errorMessage = `${path} was written by a newer version of Rookery. Update Rookery.`
    throw new HomeError('damaged', errorMessage)
  }
  assertIntact(database, 'quick_check')
  for (const [i, migration] of migrations.entries()) {
    if (i < version) continue
    database.transaction(() => {
      database.exec(migration)
      database.pragma(`user_version = ${i + 1}`)
    })()
  }
}

function translateSqliteError(error: unknown, path: string): unknown {
  const code = error instanceof Error && 'code' in error ? error.code : undefined
  if (code === 'SQLITE_BUSY') {
    const errorMessage = `${path} is in use by another process. Wait until it ends, or use --home with another folder.`
    return new HomeError('locked', errorMessage, { cause: error })
  }
  if (typeof code === 'string' && /^SQLITE_(NOTADB|CORRUPT)/.test(code)) {
    const errorMessage = `${path} is damaged or not a Rookery database. ${lostHomeRemedy}`
    return new HomeError('damaged', errorMessage, { cause: error })
  }
  return error
}
