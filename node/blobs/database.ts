/** The database of files, apart from that of messages: however much is in it, texts have their own room. */
import { type MailboxDatabase, openDatabase } from '../mailboxes/database.js'
import { faulting } from '../store/fault.js'
import { migrate } from '../store/migrations.js'

/** "Rshf": no other database of a node is taken for it. */
const applicationId = 0x52736866

/**
 * Steps are never edited once released, only added to.
 * - files: those of which some piece is there. What stands for ids and names is in shelf-keys.ts; bytes: of the pieces
 *   that are there, `there` of them; expires_at_ms: a whole hour, by the clock of mailboxes/steady-clock.ts.
 * - pieces: as their senders encrypted them.
 * - owners: what the files of a name take, in one row for its contacts and one for strangers.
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

/** @throws StoreFault for a foreign, newer or broken database */
export function openShelfDatabase(path: string): MailboxDatabase {
  return faulting('The file storage cannot be opened', () =>
    openDatabase(path, (sql) => migrate(sql, migrations, applicationId)),
  )
}
