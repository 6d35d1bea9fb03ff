/**
 * Stores the record set of each name. An expired set stays, because the name's devices continue its numbers. Methods that write must
 * run inside a transaction. The table is created without a migration, so that 0.3.0 can still open the database.
 */
import type Database from 'better-sqlite3'
import { asPlainUint8Array } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import type { Registration } from '../../proto/names/registration.js'
import {
  compareRecordSets,
  decodeRecordSet,
  isOfOwner,
  type RecordSet,
} from '../../proto/records/record-set.js'

export class RecordSets {
  readonly #find: Database.Statement<[string], Uint8Array>
  readonly #put: Database.Statement<[string, Uint8Array]>
  readonly #remove: Database.Statement<[string]>
  readonly #hasSpaceFor: (name: string, bytes: number) => boolean
  #bytes: number

  constructor(sql: Database.Database, hasSpaceFor: (name: string, bytes: number) => boolean) {
    sql.exec(
      'CREATE TABLE IF NOT EXISTS record_sets (name TEXT PRIMARY KEY, content BLOB NOT NULL) STRICT',
    )
    this.#find = sql
      .prepare<[string], Uint8Array>('SELECT content FROM record_sets WHERE name = ?')
      .pluck()
    this.#put = sql.prepare('INSERT OR REPLACE INTO record_sets VALUES (?, ?)')
    this.#remove = sql.prepare('DELETE FROM record_sets WHERE name = ?')
    this.#hasSpaceFor = hasSpaceFor
    this.#bytes = Number(
      sql.prepare('SELECT total(length(content)) FROM record_sets').pluck().get(),
    )
  }

  get bytes(): number {
    return this.#bytes
  }

  /** Returns the encoded set of a name, which is empty if there is none. */
  find(name: string): Uint8Array {
    return asPlainUint8Array(this.#find.get(name) ?? new Uint8Array())
  }

  /**
   * Stores a verified set, unless the stored one is as late. That also holds if its signer was removed: anybody can offer an old set.
   * @throws RefusedError `mailbox-full`
   */
  storeIfLater(set: RecordSet, registration: Registration): void {
    const before = this.find(set.name)
    const stored = decodeIfIntact(before)
    if (stored && isOfOwner(stored, registration) && compareRecordSets(set, stored) <= 0) return
    const added = set.bytes.length - before.length
    if (added > 0 && !this.#hasSpaceFor(set.name, added))
      throw new RefusedError('mailbox-full', 'This node has no space for more records.')
    this.#put.run(set.name, set.bytes)
    this.#bytes += added
  }

  remove(name: string): void {
    this.#bytes -= this.find(name).length
    this.#remove.run(name)
  }
}

function decodeIfIntact(bytes: Uint8Array): RecordSet | undefined {
  try {
    return decodeRecordSet(bytes)
  } catch (error) {
    if (error instanceof RefusedError) return undefined
    throw error
  }
}
