/** Databases that are created on first use, so that a node that does not need one has no file for it. */
import { closeSync, existsSync, openSync } from 'node:fs'
import type Database from 'better-sqlite3'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import { withStoreFault } from './fault.js'
import { migrateToLatestSchema } from './migrations.js'
import { WriteAheadLog } from './write-ahead-log.js'

export interface LazyDatabaseSchema {
  /** The name of the database's contents, capitalised, with which its error messages begin. */
  readonly what: string
  /** The SQLite application id, which keeps the node's other databases from being mistaken for this one. */
  readonly applicationId: number
  /** The migrations. Released ones are never edited; new ones are appended. */
  readonly migrations: readonly string[]
}

/**
 * Opens or creates the database. Every write to it is durable when it returns.
 * @throws StoreFault if the database belongs to another program or a newer version, or is damaged
 */
export function openLazyDatabase(path: string, schema: LazyDatabaseSchema): Database.Database {
  return withStoreFault(`${schema.what} cannot be opened`, () => {
    // SQLite would create a world-readable file.
    closeSync(openSync(path, 'a', 0o600))
    const database = openSqlite(path)
    try {
      database.pragma('journal_mode = WAL')
      database.pragma('synchronous = FULL')
      database.pragma('secure_delete = ON')
      // A rewrite of the database would otherwise briefly put its data into the system's temporary folder.
      database.pragma('temp_store = MEMORY')
      database.pragma('trusted_schema = OFF')
      migrateToLatestSchema(database, schema.migrations, schema.applicationId)
      return database
    } catch (error) {
      database.close()
      throw error
    }
  })
}

export class LazyDatabase {
  readonly #path: string
  readonly #schema: LazyDatabaseSchema
  #database: Database.Database | undefined

  constructor(path: string, schema: LazyDatabaseSchema) {
    this.#path = path
    this.#schema = schema
  }

  get exists(): boolean {
    return this.#database !== undefined || existsSync(this.#path)
  }

  get #sql(): Database.Database {
    this.#database ??= openLazyDatabase(this.#path, this.#schema)
    return this.#database
  }

  /**
   * Runs a query, and returns all its rows.
   * @throws StoreFault, as all the following methods do
   */
  all<Row>(sql: string, ...values: readonly unknown[]): Row[] {
    return withStoreFault(`${this.#schema.what} cannot be read`, () => {
      return this.#sql.prepare(sql).all(...values) as Row[]
    })
  }

  /** Runs a query, and returns the column `count` of its only row, or 0 if there is none. */
  queryCount(sql: string, ...values: readonly unknown[]): number {
    return this.all<{ count: number | null }>(sql, ...values)[0]?.count ?? 0
  }

  /** Runs a statement, and returns the number of rows that it changed. */
  runAndCountChanges(sql: string, ...values: readonly unknown[]): number {
    return this.#writeOrFault((database) => database.prepare(sql).run(...values).changes)
  }

  /** Runs `write` in one transaction. */
  inTransaction<Result>(write: () => Result): Result {
    return this.#writeOrFault((database) => database.transaction(write)())
  }

  /**
   * Empties the write-ahead log, which reveals what was written together until it is overwritten.
   * @returns False if another connection is reading. Try again later in that case.
   */
  tryEmptyWriteAheadLog(): boolean {
    return this.#writeOrFault((database) => new WriteAheadLog(database).tryCheckpointAndTruncate())
  }

  /**
   * Rewrites the database in key order (VACUUM). The write-ahead log still reveals the order of insertion until it is
   * emptied.
   * @returns False if the disk has no space for a second copy. That is no reason to stop the node.
   */
  rewriteInKeyOrder(): boolean {
    return this.#writeOrFault((database) => {
      try {
        database.exec('VACUUM')
        return true
      } catch (error) {
        if (error instanceof Error && 'code' in error && error.code === 'SQLITE_FULL') return false
        throw error
      }
    })
  }

  close(): void {
    this.#database?.close()
    this.#database = undefined
  }

  #writeOrFault<Result>(write: (database: Database.Database) => Result): Result {
    return withStoreFault(`${this.#schema.what} cannot be written`, () => write(this.#sql))
  }
}
