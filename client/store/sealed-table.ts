/**
 * A table in the home's database. Each row is encrypted under the home's key, and its row key is a keyed hash. `place`
 * is a row's optional position.
 */
import { deserialize, serialize } from 'node:v8'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { HomeDatabase } from './database.js'
import { damagedHomeError } from './errors.js'
import type { Vault } from './vault.js'

export interface SealedTable<Content> {
  get(key: string): Content | undefined
  put(key: string, content: Content, place?: number): void
  /** Returns all rows, ordered by position. */
  all(): Content[]
  /** Returns up to `limit` rows after a position, ordered by position. */
  after(place: number, limit: number): Content[]
  /** Returns the highest position, or 0 if no row has one. */
  lastPosition(): number
  /**
   * Deletes the rows up to and including a position, and all rows without a position. It does nothing for a position
   * below 1.
   */
  dropUpTo(place: number): void
}

/** @param name The table's name, which must be unique within the home. */
export function openSealedTable<Content>(
  database: HomeDatabase,
  vault: Vault,
  name: string,
): SealedTable<Content> {
  const space = vault.blind(name)
  const labelOf = (key: Uint8Array) => `rookery ${name} ${bytesToHex(key)}`
  const decryptRow = ({ key, sealed }: { key: Uint8Array; sealed: Uint8Array }): Content => {
    const content = vault.unseal(sealed, labelOf(key))
    if (content !== undefined) return deserialize(content) as Content
    throw damagedHomeError(database.name, 'A saved message')
  }
  const blinded = (key: string) => vault.blind(`${name} ${key}`)
  return {
    get(key) {
      const row = database
        .prepare<[Uint8Array, Uint8Array], { key: Uint8Array; sealed: Uint8Array }>(
          'SELECT key, sealed FROM message_rows WHERE space = ? AND key = ?',
        )
        .get(space, blinded(key))
      return row && decryptRow(row)
    },
    put(key, content, place) {
      const rowKey = blinded(key)
      const sealed = vault.seal(serialize(content), labelOf(rowKey))
      database
        .prepare('INSERT OR REPLACE INTO message_rows VALUES (?, ?, NULL, ?, ?)')
        .run(space, rowKey, place ?? null, sealed)
    },
    all: () =>
      database
        .prepare<[Uint8Array], { key: Uint8Array; sealed: Uint8Array }>(
          'SELECT key, sealed FROM message_rows WHERE space = ? ORDER BY place',
        )
        .all(space)
        .map(decryptRow),
    after: (place, limit) =>
      database
        .prepare<[Uint8Array, number, number], { key: Uint8Array; sealed: Uint8Array }>(
          `SELECT key, sealed FROM message_rows
           WHERE space = ? AND shelf IS NULL AND place > ? ORDER BY place LIMIT ?`,
        )
        .all(space, place, limit)
        .map(decryptRow),
    lastPosition: () =>
      database
        .prepare<[Uint8Array], { place: number | null }>(
          'SELECT max(place) AS place FROM message_rows WHERE space = ? AND shelf IS NULL',
        )
        .get(space)?.place ?? 0,
    dropUpTo(place) {
      if (place < 1) return
      database
        .prepare(
          `DELETE FROM message_rows
           WHERE space = ? AND shelf IS NULL AND (place IS NULL OR place <= ?)`,
        )
        .run(space, place)
    },
  }
}
