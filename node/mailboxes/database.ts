/**
 * The SQLite database of messages. It is separate from the database of names, so losing it loses waiting messages, but
 * never who owns a name. Each write must be durable before it is answered, so writes of many senders are batched into
 * one transaction.
 */
import { closeSync, openSync } from 'node:fs'
import type Database from 'better-sqlite3'
import { PageScrubber } from '../../client/platform/sqlite/page-scrubber.js'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import { RefusedError } from '../../proto/errors.js'
import { StoreFault, withStoreFault } from '../store/fault.js'
import { WriteAheadLog } from '../store/write-ahead-log.js'
import { migrateMailboxes } from './migrations.js'
import {
  queuedWriteBytesMax,
  queuedWritesMax,
  writeBatchBytesMax,
  writeBatchMax,
  writeBatchRowsMax,
} from './settings.js'

/** The number of free pages kept for future writes, and the number of pages returned to the file system in one step. */
const sparePages = 64
const vacuumedPages = 128
/** SQLite checkpoints the write-ahead log into the database when the log has this many pages of 4 KiB. */
const checkpointPages = 1_000
/**
 * A database that is never idle still empties its log on every tenth call of `tidy`, so that deleted rows leave the
 * log.
 */
const busyTidiesMax = 10

interface QueuedWrite {
  readonly work: () => unknown
  readonly bytes: number
  readonly resolve: (result: never) => void
  readonly reject: (error: unknown) => void
}

type WriteOutcome = { readonly result: unknown } | { readonly refused: RefusedError }

/**
 * Opens the database of messages, and migrates it if necessary.
 * @param onMigrate Called with the number of messages before the database of an older version is migrated.
 * @throws StoreFault if the database belongs to another program or a newer version, or is damaged
 */
export function openMailboxDatabase(
  path: string,
  onMigrate: (messages: number) => void = () => {},
): MailboxDatabase {
  return withStoreFault('The mailboxes cannot be opened', () =>
    openBatchedWriteDatabase(path, (sql) => migrateMailboxes(sql, onMigrate)),
  )
}

/** Opens a database with batched writes. Other stores that write in the same way use this for their own files. */
export function openBatchedWriteDatabase(
  path: string,
  migrate: (sql: Database.Database) => void,
): MailboxDatabase {
  return new MailboxDatabase(openAndMigrateSqlite(path, migrate))
}

export class MailboxDatabase {
  readonly sql: Database.Database
  readonly #log: WriteAheadLog
  readonly #scrubber: PageScrubber
  readonly #changes: Database.Statement<[], number>
  readonly #runTransaction: (waiting: readonly QueuedWrite[]) => WriteOutcome[]
  #queued: QueuedWrite[] = []
  #queuedBytes = 0
  #bytesOfBatch = 0
  #isScheduled = false
  /** Whether the write-ahead log may be non-empty. */
  #logMayHaveData = true
  /** The number of calls of `tidy` that found queued writes since it last tried to empty the log. */
  #busyTidies = 0
  readonly #onIdle: (() => void)[] = []

  constructor(sql: Database.Database) {
    this.sql = sql
    this.#log = new WriteAheadLog(sql)
    this.#scrubber = new PageScrubber(sql)
    this.#changes = sql.prepare<[], number>('SELECT total_changes()').pluck()
    this.#runTransaction = sql.transaction((waiting) => this.#runBatch(waiting))
  }

  /** Whether any writes are queued. */
  get isBusy(): boolean {
    return this.#queued.length > 0
  }

  /**
   * Checks that the write queue can accept more work.
   * @throws RefusedError `busy` if the queue is full
   */
  assertQueueHasSpace(): void {
    if (this.#queued.length < queuedWritesMax && this.#queuedBytes < queuedWriteBytesMax) return
    throw new RefusedError(
      'busy',
      'This node cannot store messages fast enough. Try again in a moment.',
      1_000,
    )
  }

  /**
   * Runs `work` in the next transaction, together with all other queued work. `work` must do its checks before it
   * writes: if it throws a RefusedError, only its own promise is rejected, and nothing is rolled back.
   * @param bytes The memory that `work` holds while it is queued, if that is significant.
   * @returns The result of `work`, once it is durable.
   * @throws StoreFault if a transaction fails. All queued writes are then rejected.
   */
  write<Result>(work: () => Result, bytes = 0): Promise<Result> {
    return new Promise((resolve, reject) => {
      if (!this.sql.open) {
        reject(new StoreFault('The mailboxes are closed.'))
        return
      }
      this.#queued.push({ work, bytes, resolve, reject })
      this.#queuedBytes += bytes
      this.#scheduleFlush()
    })
  }

  /** Counts the bytes of a deleted envelope against the current transaction's limit, since deleting overwrites them. */
  countWrittenOver(bytes: number): void {
    this.#bytesOfBatch += bytes
  }

  /** Resolves when no writes are queued. */
  waitForQueuedWrites(): Promise<void> {
    if (!this.isBusy) return Promise.resolve()
    return new Promise((resolve) => this.#onIdle.push(resolve))
  }

  /**
   * Returns some free pages to the file system, or else empties the write-ahead log, which holds deleted data until it
   * is overwritten. Queued writes go first, up to `busyTidiesMax`. While another connection reads the database, the log
   * is left for the next call. Once the log is empty, each call also erases stale copies of rows from a part of the
   * file.
   * @returns Whether there is more to do.
   */
  reclaimSpaceOneStep(): boolean {
    if (!this.sql.open || !(this.#logMayHaveData || this.#scrubber.hasWork)) return false
    if (this.isBusy && ++this.#busyTidies < busyTidiesMax) return false
    return withStoreFault('The mailboxes cannot be tidied', () => {
      const free = Number(this.sql.pragma('freelist_count', { simple: true }))
      if (free > sparePages && !this.isBusy) {
        this.sql.pragma(`incremental_vacuum(${Math.min(vacuumedPages, free - sparePages)})`)
        return true
      }
      this.#busyTidies = 0
      this.#logMayHaveData = !(
        this.#log.tryCheckpointAndTruncate() &&
        this.#log.runLockedIfEmpty(() => this.#scrubber.scrubNextSlice())
      )
      return false
    })
  }

  close(): void {
    this.#rejectQueuedWrites(new StoreFault('The mailboxes are closed.'))
    this.#log.close()
    this.sql.close()
    this.#scrubber.close()
  }

  #scheduleFlush(): void {
    if (this.#isScheduled) return
    this.#isScheduled = true
    // Run after all frames that have arrived so far, so that their writes share the transaction.
    setImmediate(() => this.#commitQueuedWrites())
  }

  #commitQueuedWrites(): void {
    this.#isScheduled = false
    this.#logMayHaveData = true
    const all = this.#queued
    try {
      const outcomes = withStoreFault('Messages cannot be stored', () => this.#runTransaction(all))
      this.#log.offloadIfLarge()
      this.#queued = all.slice(outcomes.length)
      for (const [i, outcome] of outcomes.entries()) {
        const { bytes, resolve, reject } = all[i] as QueuedWrite
        this.#queuedBytes -= bytes
        if ('refused' in outcome) reject(outcome.refused)
        else resolve(outcome.result as never)
      }
    } catch (fault) {
      this.#rejectQueuedWrites(fault)
    }
    if (this.isBusy) this.#scheduleFlush()
    else for (const notify of this.#onIdle.splice(0)) notify()
  }

  /** Runs as many queued writes as fit into one transaction, and at least one. */
  #runBatch(waiting: readonly QueuedWrite[]): WriteOutcome[] {
    const rowsBefore = this.#changes.get() ?? 0
    const outcomes: WriteOutcome[] = []
    this.#bytesOfBatch = 0
    for (const { work, bytes } of waiting) {
      this.#bytesOfBatch += bytes
      if (outcomes.length > 0 && this.#bytesOfBatch > writeBatchBytesMax) break
      outcomes.push(runWriteCatchingRefusal(work))
      const isFull =
        outcomes.length === writeBatchMax ||
        this.#bytesOfBatch >= writeBatchBytesMax ||
        (this.#changes.get() ?? 0) - rowsBefore >= writeBatchRowsMax
      if (isFull) break
    }
    return outcomes
  }

  #rejectQueuedWrites(fault: unknown): void {
    const left = this.#queued
    this.#queued = []
    this.#queuedBytes = 0
    for (const { reject } of left) reject(fault)
  }
}

/** Runs one write and catches its refusal. Any other error fails the whole transaction. */
function runWriteCatchingRefusal(work: () => unknown): WriteOutcome {
  try {
    return { result: work() }
  } catch (error) {
    if (error instanceof RefusedError) return { refused: error }
    throw error
  }
}

function openAndMigrateSqlite(
  path: string,
  migrate: (sql: Database.Database) => void,
): Database.Database {
  // SQLite would create a world-readable file. The write-ahead log inherits the mode of the database.
  closeSync(openSync(path, 'a', 0o600))
  const sql = openSqlite(path)
  try {
    // This must be set before the first table exists. It lets pages of deleted rows be returned to the file system.
    sql.pragma('auto_vacuum = INCREMENTAL')
    sql.pragma('journal_mode = WAL')
    sql.pragma('synchronous = FULL')
    // A negative size is in KiB. Message ids are random, so every message touches another page of their index.
    sql.pragma('cache_size = -16384')
    sql.pragma('secure_delete = ON')
    sql.pragma('trusted_schema = OFF')
    sql.pragma('foreign_keys = ON')
    sql.pragma(`wal_autocheckpoint = ${checkpointPages}`)
    migrate(sql)
    // Statement journals would otherwise spill deleted pages into the system's temporary folder. Migrations come
    // first, because they sort whole tables.
    sql.pragma('temp_store = MEMORY')
    return sql
  } catch (error) {
    sql.close()
    throw error
  }
}
