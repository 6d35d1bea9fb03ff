/**
 * Manages a database's write-ahead log: syncs it after a commit, and empties it without waiting for readers.
 *
 * With synchronous=FULL, SQLite syncs the log itself with fsync, which also sends the file's timestamps through the
 * file system's journal. Syncing only the data takes half as long. With synchronous=NORMAL, SQLite still syncs a new
 * log and its directory entry, and syncs the whole log before a checkpoint (sqlite.org/wal.html, "Checkpointing").
 *
 * While another process reads the database, such as a backup or `sqlite3`, the log keeps everything written since that
 * read began, and grows. Once the reader has finished, SQLite reuses the log from its start, but never truncates it by
 * itself.
 */
import { closeSync, fdatasyncSync, openSync, statSync } from 'node:fs'
import { Worker } from 'node:worker_threads'
import type Database from 'better-sqlite3'
import { inlineCheckpointBytesMax, logSpareBytes } from './limits.js'

/** SQLite's default for the number of pages after which a commit runs a checkpoint. */
const autocheckpointPages = 1_000

export class WriteAheadLog {
  readonly #database: Database.Database
  readonly #path: string
  #file: number | undefined
  #mover: Worker | undefined

  /** @param database An open database in WAL mode. */
  constructor(database: Database.Database) {
    this.#database = database
    // Use the path as SQLite has resolved it, with symbolic links followed.
    const [main] = database.pragma('database_list') as { file: string }[]
    this.#path = `${main?.file}-wal`
  }

  /** Makes all earlier commits durable. The log file exists as long as the database is open. */
  syncToDisk(): void {
    this.#file ??= openSync(this.#path, 'r+')
    fdatasyncSync(this.#file)
    this.offloadIfLarge()
  }

  /**
   * Hands an oversized log to the thread of log-mover.ts. Otherwise the first commit after a long reader has finished
   * would checkpoint all of it, and block this thread. Call this periodically while the database is written to.
   */
  offloadIfLarge(): void {
    if (this.#mover !== undefined || this.#bytes <= inlineCheckpointBytesMax) return
    this.#database.pragma('wal_autocheckpoint = 0')
    const mover = new Worker(new URL('log-mover.js', import.meta.url), {
      workerData: this.#database.name,
      execArgv: [],
    })
    this.#mover = mover
    mover.unref()
    mover.on('error', () => undefined)
    mover.once('exit', () => {
      this.#mover = undefined
      if (!this.#database.open) return
      this.#database.pragma(`wal_autocheckpoint = ${autocheckpointPages}`)
    })
  }

  get #bytes(): number {
    return statSync(this.#path, { throwIfNoEntry: false })?.size ?? 0
  }

  /**
   * Checkpoints the log into the database and truncates it, as far as readers of older snapshots allow. It does not
   * wait for them, as SQLite would for the connection's timeout, because that would block this thread.
   * @returns Whether the log is empty.
   */
  tryCheckpointAndTruncate(): boolean {
    this.offloadIfLarge()
    if (this.#mover !== undefined) return false
    return this.#withZeroBusyTimeout(() => {
      const [done] = this.#database.pragma('wal_checkpoint(TRUNCATE)') as { busy: number }[]
      return done?.busy === 0
    })
  }

  /** Empties the log if it has grown beyond `logSpareBytes`. */
  truncateIfOversized(): void {
    if (this.#bytes > logSpareBytes) this.tryCheckpointAndTruncate()
  }

  /**
   * Runs `work` under the write lock if the log is empty. The database file is then complete, and no other process can change it.
   * @returns whether `work` ran
   */
  runLockedIfEmpty(work: () => void): boolean {
    const locked = this.#database.transaction(() => {
      if (this.#bytes > 0) return false
      work()
      return true
    })
    try {
      return this.#withZeroBusyTimeout(() => locked.immediate())
    } catch (error) {
      if (error instanceof Error && 'code' in error && error.code === 'SQLITE_BUSY') return false
      throw error
    }
  }

  #withZeroBusyTimeout<Result>(work: () => Result): Result {
    const timeoutMs = Number(this.#database.pragma('busy_timeout', { simple: true }))
    this.#database.pragma('busy_timeout = 0')
    try {
      return work()
    } finally {
      this.#database.pragma(`busy_timeout = ${timeoutMs}`)
    }
  }

  /** Releases the log file. Call this before closing the database, which deletes the file. */
  close(): void {
    if (this.#file !== undefined) closeSync(this.#file)
    this.#file = undefined
    void this.#mover?.terminate()
  }
}
