/**
 * The database of messages, beside that of names: what is lost with it is what waited, never who owns what.
 * Writes of many senders share a transaction, for each has to be durable before it is answered.
 */
import { closeSync, openSync } from 'node:fs'
import type Database from 'better-sqlite3'
import { PageScrubber } from '../../client/platform/sqlite/page-scrubber.js'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import { RefusedError } from '../../proto/errors.js'
import { faulting, StoreFault } from '../store/fault.js'
import { WriteAheadLog } from '../store/write-ahead-log.js'
import { migrateMailboxes } from './migrations.js'

/**
 * Limits of one transaction, so that requests are answered between two: works, rows that they change (a message is
 * five or six), and bytes that they write or write over. It ends with the work that reaches one of these.
 */
const batchMax = 512
const batchRowsMax = 1_024
const batchBytesMax = 2 * 2 ** 20
/** While more than this waits for a transaction, new work is refused where possible. */
const waitingMax = 8_192
const waitingBytesMax = 32 * 2 ** 20
/** Pages that are left free for what comes next, and pages that are given back to the disk in one step. */
const sparePages = 64
const vacuumedPages = 128
/** SQLite moves the log into the database when it has so many pages of 4 KiB. */
const checkpointPages = 1_000
/** A database that is never idle empties its log on every tenth call of `tidy`, so deleted rows leave it all the same. */
const busyTidiesMax = 10

interface Waiting {
  readonly work: () => unknown
  readonly bytes: number
  readonly resolve: (result: never) => void
  readonly reject: (error: unknown) => void
}

type Outcome = { readonly result: unknown } | { readonly refused: RefusedError }

/**
 * @param onTakeover as `migrateMailboxes` says
 * @throws StoreFault for a foreign, newer or broken database
 */
export function openMailboxDatabase(
  path: string,
  onTakeover: (messages: number) => void = () => {},
): MailboxDatabase {
  return faulting('The mailboxes cannot be opened', () =>
    openDatabase(path, (sql) => migrateMailboxes(sql, onTakeover)),
  )
}

/** Also for other tables, in a file of their own, that are written to in the same way. */
export function openDatabase(
  path: string,
  migrate: (sql: Database.Database) => void,
): MailboxDatabase {
  return new MailboxDatabase(open(path, migrate))
}

export class MailboxDatabase {
  readonly sql: Database.Database
  readonly #log: WriteAheadLog
  readonly #scrubber: PageScrubber
  readonly #changes: Database.Statement<[], number>
  readonly #runSome: (waiting: readonly Waiting[]) => Outcome[]
  #waiting: Waiting[] = []
  #waitingBytes = 0
  #bytesOfBatch = 0
  #isScheduled = false
  /** Whether the log may hold something. */
  #isLogged = true
  /** Calls of `tidy` that found writes waiting, since it last tried to empty the log. */
  #busyTidies = 0
  readonly #onIdle: (() => void)[] = []

  constructor(sql: Database.Database) {
    this.sql = sql
    this.#log = new WriteAheadLog(sql)
    this.#scrubber = new PageScrubber(sql)
    this.#changes = sql.prepare<[], number>('SELECT total_changes()').pluck()
    this.#runSome = sql.transaction((waiting) => this.#runBatch(waiting))
  }

  /** Whether something waits to be written. */
  get isBusy(): boolean {
    return this.#waiting.length > 0
  }

  /** @throws RefusedError `busy` while as much waits to be written as may */
  expectRoom(): void {
    if (this.#waiting.length < waitingMax && this.#waitingBytes < waitingBytesMax) return
    throw new RefusedError(
      'busy',
      'This node cannot store messages fast enough. Try again in a moment.',
      1_000,
    )
  }

  /**
   * Runs work in the next transaction, together with all other work that waits. Work must check before it writes: when
   * it throws a RefusedError, only its own promise is rejected.
   * @param bytes that it holds in memory until then, when they are many
   * @returns its result, once that is durable
   * @throws StoreFault when a transaction fails, to all that wait
   */
  write<Result>(work: () => Result, bytes = 0): Promise<Result> {
    return new Promise((resolve, reject) => {
      if (!this.sql.open) {
        reject(new StoreFault('The mailboxes are closed.'))
        return
      }
      this.#waiting.push({ work, bytes, resolve, reject })
      this.#waitingBytes += bytes
      this.#schedule()
    })
  }

  /** Part of a transaction: an envelope of so many bytes is deleted, and so written over. */
  countWrittenOver(bytes: number): void {
    this.#bytesOfBatch += bytes
  }

  /** Resolves when nothing waits to be written. */
  settled(): Promise<void> {
    if (!this.isBusy) return Promise.resolve()
    return new Promise((resolve) => this.#onIdle.push(resolve))
  }

  /**
   * Gives some free pages back to the disk, or else empties the log, which holds what was deleted until something else
   * is written there. Waiting writes go first, up to `busyTidiesMax`. While somebody reads the database, the log is left
   * for the next time. Once the log is empty, each call also erases stale copies of rows from a part of the file.
   * @returns whether there is more to do
   */
  tidy(): boolean {
    if (!this.sql.open || !(this.#isLogged || this.#scrubber.hasWork)) return false
    if (this.isBusy && ++this.#busyTidies < busyTidiesMax) return false
    return faulting('The mailboxes cannot be tidied', () => {
      const free = Number(this.sql.pragma('freelist_count', { simple: true }))
      if (free > sparePages && !this.isBusy) {
        this.sql.pragma(`incremental_vacuum(${Math.min(vacuumedPages, free - sparePages)})`)
        return true
      }
      this.#busyTidies = 0
      this.#isLogged = !(this.#log.empty() && this.#log.whileEmpty(() => this.#scrubber.step()))
      return false
    })
  }

  close(): void {
    this.#rejectAll(new StoreFault('The mailboxes are closed.'))
    this.#log.close()
    this.sql.close()
    this.#scrubber.close()
  }

  #schedule(): void {
    if (this.#isScheduled) return
    this.#isScheduled = true
    // After all frames that have come by now, so that their writes share the transaction.
    setImmediate(() => this.#flush())
  }

  #flush(): void {
    this.#isScheduled = false
    this.#isLogged = true
    const all = this.#waiting
    try {
      const outcomes = faulting('Messages cannot be stored', () => this.#runSome(all))
      this.#log.relieve()
      this.#waiting = all.slice(outcomes.length)
      for (const [i, outcome] of outcomes.entries()) {
        const { bytes, resolve, reject } = all[i] as Waiting
        this.#waitingBytes -= bytes
        if ('refused' in outcome) reject(outcome.refused)
        else resolve(outcome.result as never)
      }
    } catch (fault) {
      this.#rejectAll(fault)
    }
    if (this.isBusy) this.#schedule()
    else for (const tell of this.#onIdle.splice(0)) tell()
  }

  /** Runs as many of them as fit one transaction, at least one. */
  #runBatch(waiting: readonly Waiting[]): Outcome[] {
    const rowsBefore = this.#changes.get() ?? 0
    const outcomes: Outcome[] = []
    this.#bytesOfBatch = 0
    for (const { work, bytes } of waiting) {
      this.#bytesOfBatch += bytes
      if (outcomes.length > 0 && this.#bytesOfBatch > batchBytesMax) break
      outcomes.push(outcomeOf(work))
      const isFull =
        outcomes.length === batchMax ||
        this.#bytesOfBatch >= batchBytesMax ||
        (this.#changes.get() ?? 0) - rowsBefore >= batchRowsMax
      if (isFull) break
    }
    return outcomes
  }

  #rejectAll(fault: unknown): void {
    const left = this.#waiting
    this.#waiting = []
    this.#waitingBytes = 0
    for (const { reject } of left) reject(fault)
  }
}

/** Any error but a refusal fails the whole transaction. */
function outcomeOf(work: () => unknown): Outcome {
  try {
    return { result: work() }
  } catch (error) {
    if (error instanceof RefusedError) return { refused: error }
    throw error
  }
}

function open(path: string, migrate: (sql: Database.Database) => void): Database.Database {
  // SQLite would make a file that everybody can read. The log gets the mode of the database.
  closeSync(openSync(path, 'a', 0o600))
  const sql = openSqlite(path)
  try {
    // Must come before the first table. Pages of deleted rows can then be given back to the disk.
    sql.pragma('auto_vacuum = INCREMENTAL')
    sql.pragma('journal_mode = WAL')
    sql.pragma('synchronous = FULL')
    // KiB: ids are random, so every message touches another page of their index.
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
