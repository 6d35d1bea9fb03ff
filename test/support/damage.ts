/** Damages files as a failing disk does. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'

/** Zeroes a leaf page of a table or index of a closed database. A negative position counts from the end. */
export function zeroPage(path: string, table = '%', position = -1): void {
  const database = openSqlite(path)
  const page = database
    .prepare<[string], { pgoffset: number; pgsize: number }>(
      `SELECT pgoffset, pgsize FROM dbstat WHERE pagetype = 'leaf' AND name LIKE ?`,
    )
    .all(table)
    .at(position)
  database.close()
  if (page === undefined) throw new RangeError(`${table} has no such page.`)
  writeFileSync(path, readFileSync(path).fill(0, page.pgoffset, page.pgoffset + page.pgsize))
}

export function runSql(path: string, sql: string): void {
  openSqlite(path).exec(sql).close()
}

/** Changes the last bytes of a column in a way that SQLite does not notice. */
export function garbleColumn(path: string, table: string, column: string, where = '1'): void {
  const garbled = `unhex(hex(substr(${column}, 1, length(${column}) - 8)) || '0102030405060708')`
  runSql(path, `UPDATE ${table} SET ${column} = ${garbled} WHERE ${where}`)
}

export const mishaps: Readonly<Record<string, (path: string) => void>> = {
  damaged: (path) => writeFileSync(path, 'garbage\0'.repeat(200), { mode: 0o600 }),
  empty: (path) => writeFileSync(path, '', { mode: 0o600 }),
  missing: (path) => rmSync(path, { force: true }),
}
