/** A process that reads a database as a back-up does: what it sees stays as it was, from `reading` until stdin ends. */
import process from 'node:process'
import { openSqlite } from '../../../client/platform/sqlite/sqlite.js'

const [path = ''] = process.argv.slice(2)
const database = openSqlite(path, { readonly: true })
database.exec('BEGIN')
database.prepare('SELECT count(*) FROM sqlite_schema').get()
process.stdout.write('reading\n')
process.stdin.resume().once('end', () => {
  // Named here, it is not collected, and closed, before.
  database.close()
  process.exit()
})
