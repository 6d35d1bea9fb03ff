/** Makes SQLite leave stale copies of deleted rows in a database file, and finds them. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import type Database from 'better-sqlite3'

const rows = 4_000
const copies = 100
const prefix = 'row-'

/**
 * Adds about 6 MB of rows in scattered order, and deletes every other one.
 * @returns The keys of the deleted rows.
 */
export function deleteSome(database: Database.Database): ReadonlySet<string> {
  database.exec(`CREATE TABLE IF NOT EXISTS samples (
    key TEXT PRIMARY KEY, flag INTEGER, content BLOB) WITHOUT ROWID`)
  const first = Number(database.prepare('SELECT count(*) FROM samples').pluck().get())
  const keys = Array.from({ length: rows }, (_, i) => {
    return prefix + createHash('sha256').update(`${first} ${i}`).digest('hex').slice(0, 16)
  })
  const deleted = new Set(keys.filter((_, i) => i % 2 === 0))
  const insert = database.prepare('INSERT INTO samples VALUES (?, 2, ?)')
  const remove = database.prepare('DELETE FROM samples WHERE key = ?')
  database.transaction(() => {
    // Some rows have overflow pages, which must stay as they are.
    for (const [i, key] of keys.entries()) {
      insert.run(key, Buffer.alloc(i % 20 < 2 ? 10_000 : 100 + (i % 600), key))
    }
    for (const key of deleted) remove.run(key)
    leaveCopies(database, [...deleted].slice(0, copies))
  })()
  return deleted
}

/**
 * Leaves each key in the unallocated region of a page, as SQLite before 3.55 did when it moved rows. The pages have two
 * long rows and no free blocks, so a short row that is deleted without erasing returns to that region.
 */
function leaveCopies(database: Database.Database, keys: readonly string[]): void {
  database.exec('CREATE TABLE IF NOT EXISTS fillers (id INTEGER PRIMARY KEY, content)')
  const start = Number(database.prepare('SELECT max(id) FROM fillers').pluck().get()) + 1
  const insert = database.prepare('INSERT INTO fillers VALUES (?, ?)')
  const remove = database.prepare('DELETE FROM fillers WHERE id = ?')
  for (const [i, key] of keys.entries()) {
    const id = start + 3 * i
    for (const filler of [id, id + 2]) insert.run(filler, Buffer.alloc(1_500))
    insert.run(id + 1, key)
    database.pragma('secure_delete = OFF')
    remove.run(id + 1)
    database.pragma('secure_delete = ON')
  }
}

/** Returns how many of these rows have left a trace in the file. */
export function countTraces(path: string, keys: ReadonlySet<string>): number {
  const found = readFileSync(path, 'latin1').match(new RegExp(`${prefix}[0-9a-f]{16}`, 'g'))
  return [...new Set(found)].filter((key) => keys.has(key)).length
}

/** Returns a hash of the rows that were not deleted. */
export function hashOfSamples(database: Database.Database): string {
  const contents = database.prepare<[], Buffer>('SELECT content FROM samples ORDER BY key')
  return createHash('sha256').update(Buffer.concat(contents.pluck().all())).digest('hex')
}
