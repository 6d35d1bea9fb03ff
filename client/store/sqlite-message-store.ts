/**
 * Stores a messenger's data in the home's database. Each row is encrypted under the home's key, and its row key is
 * blinded. An attacker with the file learns the number and length of the rows, and the times of messages.
 */
import { deserialize, serialize } from 'node:v8'
import { bytesToHex } from '../../proto/basics/bytes.js'
import {
  type MessageStore,
  NothingSavedError,
  type RowChange,
  type Table,
  type Tables,
} from '../messaging/store/message-store.js'
import { normalizePageLimit, positionInPartition } from '../messaging/store/positions.js'
import type { Row as MemoryRow } from '../messaging/store/rows/row.js'
import type { HomeDatabase } from './database.js'
import { damagedHomeError } from './errors.js'
import type { Vault } from './vault.js'

interface StoredRow {
  readonly key: Uint8Array
  readonly sealed: Uint8Array
}

/** @param account The name and device that the rows belong to, so that several can share a home. */
export function createSqliteMessageStore(
  database: HomeDatabase,
  vault: Vault,
  account: string,
): MessageStore {
  const spaces = new Map<Table, Uint8Array>()
  const spaceOf = (table: Table): Uint8Array => {
    const space = spaces.get(table) ?? vault.blind(`${account} ${table}`)
    spaces.set(table, space)
    return space
  }
  const blinded = (table: Table, text: string) => vault.blind(`${account} ${table} ${text}`)
  const decryptRow = <T extends Table>(table: T, { key, sealed }: StoredRow): Tables[T] => {
    const content = vault.unseal(sealed, sealingLabelOf(table, key))
    if (content !== undefined) return deserialize(content) as Tables[T]
    throw damagedHomeError(database.name, 'A saved message')
  }
  const statements = prepareSqlStatements(database)
  const apply = (change: RowChange): void => {
    const { table } = change
    const space = spaceOf(table)
    if ('remove' in change) {
      statements.remove.run(space, blinded(table, change.remove))
    } else if ('removeBelow' in change) {
      statements.removeBelow.run(space, blinded(table, change.shelf), change.removeBelow)
    } else {
      const { key: name, shelf }: MemoryRow = change.put
      const key = blinded(table, name)
      const sealed = vault.seal(serialize(change.put), sealingLabelOf(table, key))
      const partitionKey = shelf === undefined ? null : blinded(table, shelf)
      statements.put.run(space, key, partitionKey, positionInPartition(change.put) ?? null, sealed)
    }
  }
  return {
    async all(table) {
      return statements.all.all(spaceOf(table)).map((row) => decryptRow(table, row))
    },
    async get(table, key) {
      const row = statements.get.get(spaceOf(table), blinded(table, key))
      return row && decryptRow(table, row)
    },
    async page(table, shelf, before, limit) {
      const range = [spaceOf(table), blinded(table, shelf), before] as const
      const rows = statements.page.all(...range, normalizePageLimit(limit))
      return rows.map((row) => decryptRow(table, row))
    },
    async commit(changes) {
      const write = database.transaction(() => {
        for (const change of changes) apply(change)
      })
      try {
        write()
      } catch (error) {
        if (!isSqliteFullError(error)) throw error
        // SQLite has rolled back the transaction for which the disk had no space.
        throw new NothingSavedError(error.message, { cause: error })
      }
    },
  }
}

function isSqliteFullError(error: unknown): error is Error {
  return error instanceof Error && 'code' in error && error.code === 'SQLITE_FULL'
}

function prepareSqlStatements(database: HomeDatabase) {
  return {
    all: database.prepare<[Uint8Array], StoredRow>(
      'SELECT key, sealed FROM message_rows WHERE space = ?',
    ),
    get: database.prepare<[Uint8Array, Uint8Array], StoredRow>(
      'SELECT key, sealed FROM message_rows WHERE space = ? AND key = ?',
    ),
    page: database.prepare<[Uint8Array, Uint8Array, number, number], StoredRow>(
      `SELECT key, sealed FROM message_rows WHERE space = ? AND shelf = ? AND place < ?
       ORDER BY place DESC LIMIT ?`,
    ),
    put: database.prepare('INSERT OR REPLACE INTO message_rows VALUES (?, ?, ?, ?, ?)'),
    remove: database.prepare('DELETE FROM message_rows WHERE space = ? AND key = ?'),
    removeBelow: database.prepare(
      'DELETE FROM message_rows WHERE space = ? AND shelf = ? AND place < ?',
    ),
  }
}

function sealingLabelOf(table: Table, key: Uint8Array): string {
  return `rookery message row ${table} ${bytesToHex(key)}`
}
