/**
 * The write-ahead log of a database: put on disk by whoever commits, and emptied without waiting for anybody.
 *
 * With synchronous=FULL SQLite syncs it itself, by fsync, which takes the file's times through the file system's
 * journal as well; the data alone takes half as long. With synchronous=NORMAL it still syncs a log that begins, and
 * the log's name in its directory, and all of the log before any of it moves to the database (sqlite.org/wal.html,
 * "Checkpointing").
 *
 * While another process reads the database (a back-up, somebody's `sqlite3`), the log keeps what has come since that
 * began, and grows. SQLite goes on with it from its beginning once the reader has left, but never makes it shorter by
 * itself.
 */
import { closeSync, fdatasyncSync, openSync, statSync } from 'node:fs'
import { Worker } from 'node:worker_threads'
import type Database from 'better-sqlite3'

/** What a log may keep of the disk: it grows so far without any reader, in a busy moment. */
const spareBytes = 16 * 2 ** 20
/** Of what is more a thread of its own takes care: to move as much takes a third of a second. */
const ownBytesMax = 32 * 2 ** 20
/** SQLite's own: pages after which a commit moves what it can. */
const autocheckpointPages = 1_000

export class WriteAheadLog {
  readonly #database: Database.Database
  readonly #path: string
  #file: number | undefined
  #mover: Worker | undefined

  /** @param database open, in WAL mode */
  constructor(database: Database.Database) {
    this.#database = database
    // As SQLite has resolved it, links and all.
    const [main] = database.pragma('database_list') as { file: string }[]
    this.#path = `${main?.file}-wal`
  }

  /** What was committed before is durable when it returns. The file is there as long as the database is open. */
  flush(): void {
    this.#file ??= openSync(this.#path, 'r+')
    fdatasyncSync(this.#file)
    this.relieve()
  }

  /**
   * To be called now and then while the database is written to. A log that a reader has made large would be moved by the
   * first commit after that has left, which would stop this thread: from here on `log-mover.ts` does it.
   */
  relieve(): void {
    if (this.#mover !== undefined || this.#bytes <= ownBytesMax) return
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
   * Moves all that it holds to the database, and gives its room back to the disk, as far as nobody reads what was there
   * before. SQLite would wait for a reader by the connection's time-out, and this thread with it.
   * @returns whether nothing is left in it
   */
  empty(): boolean {
    this.relieve()
    if (this.#mover !== undefined) return false
    return this.#withoutWaiting(() => {
      const [done] = this.#database.pragma('wal_checkpoint(TRUNCATE)') as { busy: number }[]
      return done?.busy === 0
    })
  }

  /** The same for a log that has grown beyond what it needs. */
  shrink(): void {
    if (this.#bytes > spareBytes) this.empty()
  }

  /**
   * Runs `work` under the write lock if the log is empty. The database file is then complete, and no other process can change it.
   * @returns whether `work` ran
   */
  whileEmpty(work: () => void): boolean {
    const locked = this.#database.transaction(() => {
      if (this.#bytes > 0) return false
      work()
      return true
    })
    try {
      return this.#withoutWaiting(() => locked.immediate())
    } catch (error) {
      if (error instanceof Error && 'code' in error && error.code === 'SQLITE_BUSY') return false
      throw error
    }
  }

  #withoutWaiting<Result>(work: () => Result): Result {
    const timeoutMs = Number(this.#database.pragma('busy_timeout', { simple: true }))
    this.#database.pragma('busy_timeout = 0')
    try {
      return work()
    } finally {
      this.#database.pragma(`busy_timeout = ${timeoutMs}`)
    }
  }

  /** Before the database, which removes the file. */
  close(): void {
    if (this.#file !== undefined) closeSync(this.#file)
    this.#file = undefined
    void this.#mover?.terminate()
  }
}
