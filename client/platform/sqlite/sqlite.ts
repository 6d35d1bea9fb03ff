/** Opens SQLite databases for clients and nodes. */
import Database from 'better-sqlite3'

/**
 * Opens a database.
 * @throws Error if this Node.js is too old, on which the SQLite module may crash the process.
 *   The programs of this package bring a newer Node.js themselves.
 */
export function openSqlite(path: string, options?: Database.Options): Database.Database {
  const { node } = process.versions
  if (Number.parseInt(node, 10) < 26) {
    throw new Error(`Homes and nodes need Node.js 26 or newer; this is ${node}.`)
  }
  const database = new Database(path, options)
  // On macOS, a plain fsync leaves the data in the drive's cache. Other systems ignore these two settings.
  database.pragma('fullfsync = ON')
  database.pragma('checkpoint_fullfsync = ON')
  return database
}
