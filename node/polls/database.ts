/** The database of polls and passes. It is separate from those of names and messages. */
import { decodePollHead } from '../../proto/polls/poll-file.js'
import { LazyDatabase, type LazyDatabaseSchema, openLazyDatabase } from '../store/lazy-database.js'

/**
 * Released migrations are never edited; new ones are appended. The tables:
 *
 * - `polls`: the polls in which this member takes part. `month` is the month of creation (years * 12 + months). `keys`
 *   holds this member's keys, concatenated, and is empty if it missed the creation. `days_over` is the number of days
 *   for which no more tickets are issued. `held` is its signature over all ballots that it holds, after which it
 *   accepts no more.
 * - `tickets`: one row for each day and hashed name. `blinded` is the only ticket that this member has acknowledged for
 *   the name.
 * - `ballots`: also indexed by `ticket_key`, because a key may vote for one choice only.
 * - `settings`: `first_day` is the first day on which a poll may begin, after the database was restored from a backup.
 *
 * No table has a sequence number or an arrival time, and nothing links a ticket to a ballot.
 */
const migrations: readonly string[] = [
  `CREATE TABLE polls (
     id BLOB PRIMARY KEY,
     head BLOB NOT NULL,
     organiser TEXT NOT NULL,
     month INTEGER NOT NULL,
     last_day INTEGER NOT NULL,
     keys BLOB NOT NULL,
     days_over INTEGER NOT NULL,
     file_hash BLOB UNIQUE,
     file BLOB,
     held BLOB
   ) STRICT, WITHOUT ROWID;
   CREATE TABLE tickets (
     poll BLOB NOT NULL,
     day INTEGER NOT NULL,
     name BLOB NOT NULL,
     blinded BLOB NOT NULL,
     PRIMARY KEY (poll, day, name)
   ) STRICT, WITHOUT ROWID;
   CREATE TABLE ballots (
     poll BLOB NOT NULL,
     id BLOB NOT NULL,
     ticket_key BLOB NOT NULL,
     ballot BLOB NOT NULL,
     PRIMARY KEY (poll, id)
   ) STRICT, WITHOUT ROWID;
   CREATE INDEX ballots_by_key ON ballots (poll, ticket_key);
   CREATE TABLE settings (
     key TEXT PRIMARY KEY,
     value INTEGER NOT NULL
   ) STRICT, WITHOUT ROWID;`,
]

/** The schema of the database. Its application id is "Rpol" in ASCII. */
export const pollSchema: LazyDatabaseSchema = {
  what: 'Polls',
  applicationId: 0x52706f6c,
  migrations,
}

/** The most days by which a new poll's first day may differ from today, because clocks differ. */
export const pollAheadDaysMax = 1

/**
 * Stops this member from issuing tickets in polls that may have been opened before a restore. It no longer knows for
 * which names, or even in which polls, it has acknowledged tickets since the backup.
 * @param today The day of the restore.
 */
export function excludePollsBeforeRestore(path: string, today: number): void {
  const database = openLazyDatabase(path, pollSchema)
  try {
    const first = today + pollAheadDaysMax + 1
    database.prepare(`INSERT OR REPLACE INTO settings VALUES ('first_day', ?)`).run(first)
  } finally {
    database.close()
  }
}

/**
 * Deletes the polls of this epoch and later ones, with their tickets and ballots. A recovery that discards those epochs
 * leaves no manifest against which they could be checked.
 * @throws StoreFault
 */
export function deletePollsFromEpoch(path: string, epoch: number): void {
  const tables = new LazyDatabase(path, pollSchema)
  if (!tables.exists) return
  try {
    const polls = tables.all<{ id: Uint8Array; head: Uint8Array }>('SELECT id, head FROM polls')
    tables.inTransaction(() => {
      for (const { id } of polls.filter(({ head }) => decodePollHead(head).epoch >= epoch)) {
        tables.runAndCountChanges('DELETE FROM tickets WHERE poll = ?', id)
        tables.runAndCountChanges('DELETE FROM ballots WHERE poll = ?', id)
        tables.runAndCountChanges('DELETE FROM polls WHERE id = ?', id)
      }
    })
  } finally {
    tables.close()
  }
}
