/**
 * The database of the blob store. It is separate from the mailbox database, so that files never use up the space for
 * messages.
 */
import { type MailboxDatabase, openBatchedWriteDatabase } from '../mailboxes/database.js'
import { withStoreFault } from '../store/fault.js'
import { migrateToLatestSchema } from '../store/migrations.js'

/** The SQLite application id, "Rshf". It keeps the node's other databases from being mistaken for this one. */
const applicationId = 0x52736866

/**
 * The schema migrations. Released steps are never edited, only appended to. `pieces` is the stored name for chunks.
 *
 * - `files`: the files that have at least one chunk stored. The keys for file ids and names come from blob-keys.ts.
 *   `there` is the number of stored chunks, and `bytes` their size. `expires_at_ms` is a whole hour on the clock of
 *   mailboxes/steady-clock.ts, or 0 once the name has been retired.
 * - `pieces`: the chunks, as their senders encrypted them.
 * - `owners`: the space used by the files for a name, with one row for its contacts and one for strangers.
 */
const migrations: readonly string[] = [
  `CREATE TABLE files (
     file INTEGER PRIMARY KEY,
     file_key BLOB NOT NULL UNIQUE,
     owner_key BLOB NOT NULL,
     pieces INTEGER NOT NULL,
     there INTEGER NOT NULL,
     bytes INTEGER NOT NULL,
     expires_at_ms INTEGER NOT NULL
   ) STRICT;
   CREATE INDEX files_by_expiry ON files (expires_at_ms);
   CREATE TABLE pieces (
     piece INTEGER PRIMARY KEY,
     file INTEGER NOT NULL,
     number INTEGER NOT NULL,
     content BLOB NOT NULL,
     UNIQUE (file, number)
   ) STRICT;
   CREATE TABLE owners (
     owner_key BLOB PRIMARY KEY,
     bytes INTEGER NOT NULL
   ) STRICT, WITHOUT ROWID;`,
]

/**
 * Opens and migrates the blob database, `shelf.sqlite`.
 * @throws StoreFault if the database is of another kind, newer, or broken
 */
export function openBlobDatabase(path: string): MailboxDatabase {
  return withStoreFault('The file storage cannot be opened', () =>
    openBatchedWriteDatabase(path, (sql) => {
      migrateToLatestSchema(sql, migrations, applicationId)
      // This is no migration, because earlier versions can use a database that has the index.
      sql.exec('CREATE INDEX IF NOT EXISTS files_by_owner ON files (owner_key)')
    }),
  )
}
