/** Databases that are made with the first thing to keep: a node that needs none has no file for it. */
import { closeSync, existsSync, openSync } from 'node:fs'
import type Database from 'better-sqlite3'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import { faulting } from './fault.js'
import { migrate } from './migrations.js'
import { WriteAheadLog } from './write-ahead-log.js'

export interface LateSchema {
  /** What is in it, as a sentence begins. */
  readonly what: string
  /** No other database of a node is taken for it. */
  readonly applicationId: number
  /** Never edited once released, only added to. */
  readonly migrations: readonly string[]
}

/** Every write is on disk when it returns. @throws StoreFault for a foreign, newer or broken database */
export function openLateDatabase(path: string, schema: LateSchema): Database.Database {
  return faulting(`${schema.what} cannot be opened`, () => {
    // SQLite would make a file that everybody can read.
    closeSync(openSync(path, 'a', 0o600))
    const database = openSqlite(path)
    try {
      database.pragma('journal_mode = WAL')
      database.pragma('synchronous = FULL')
      database.pragma('secure_delete = ON')
      // What is written again would otherwise lie in the system's folder for a moment.
      database.pragma('temp_store = MEMORY')
      database.pragma('trusted_schema = OFF')
      migrate(database, schema.migrations, schema.applicationId)
      return database
    } catch (error) {
      database.close()
      throw error
    }
  })
}

export class LateTables {
  readonly #path: string
  readonly #schema: LateSchema
  #database: Database.Database | undefined

  constructor(path: string, schema: LateSchema) {
    this.#path = path
    this.#schema = schema
  }

  get areThere(): boolean {
    return this.#database !== undefined || existsSync(this.#path)
  }

  get #sql(): Database.Database {
    this.#database ??= openLateDatabase(this.#path, this.#schema)
    return this.#database
  }

  /** @throws StoreFault, as all that follow */
  all<Row>(sql: string, ...given: readonly unknown[]): Row[] {
    return faulting(`${this.#schema.what} cannot be read`, () => {
      return this.#sql.prepare(sql).all(...given) as Row[]
    })
  }

  /** The column `count` of the only row; 0 without one. */
  count(sql: string, ...given: readonly unknown[]): number {
    return this.all<{ count: number | null }>(sql, ...given)[0]?.count ?? 0
  }

  /** @returns how many rows have changed */
  run(sql: string, ...given: readonly unknown[]): number {
    return this.#writing((database) => database.prepare(sql).run(...given).changes)
  }

  /** All of it or nothing. */
  together<Result>(write: () => Result): Result {
    return this.#writing((database) => database.transaction(write)())
  }

  /**
   * The log tells what was written together, until something else is written there.
   * @returns false while somebody reads: then it is left to the next time
   */
  emptyLog(): boolean {
    return this.#writing((database) => new WriteAheadLog(database).empty())
  }

  /**
   * Writes all of it again in the order of its keys. The log has the order in which rows came until it is emptied.
   * @returns false: the disk has no room for it twice, which is no reason to stop
   */
  writeInOrder(): boolean {
    return this.#writing((database) => {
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

  #writing<Result>(write: (database: Database.Database) => Result): Result {
    return faulting(`${this.#schema.what} cannot be written`, () => write(this.#sql))
  }
}
