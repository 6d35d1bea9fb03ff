/** Opens SQLite databases: for homes, and for nodes. */
import Database from 'better-sqlite3'

/**
 * @throws Error on a Node.js whose native interface is too old: SQLite's module would end the process there.
 * The programs of this package bring a newer one themselves.
 */
export function openSqlite(path: string, options?: Database.Options): Database.Database {
  if (Number(process.versions.napi) < 10) {
    const { node } = process.versions
    throw new Error(`Homes and nodes need Node.js 22.14 or newer; this is ${node}.`)
  }
  return new Database(path, options)
}
