/**
 * A process that holds a read transaction on a database, as a backup does. It prints `reading`, and keeps its snapshot
 * until stdin ends.
 */
import process from 'node:process'
import { openSqlite } from '../../../client/platform/sqlite/sqlite.js'

const [path = ''] = process.argv.slice(2)
const database = openSqlite(path, { readonly: true })
database.exec('BEGIN')
database.prepare('SELECT count(*) FROM sqlite_schema').get()
process.stdout.write('reading\n')
process.stdin.resume().once('end', () => {
  // This reference keeps the database from being garbage-collected, and thereby closed, too early.
  database.close()
  process.exit()
})
