/** What a member keeps of polls and passes, apart from names and messages. */
import { type LateSchema, openLateDatabase } from '../store/late-tables.js'

/**
 * Steps are never edited once released, only added to.
 * - polls: those in which this member takes part. month: in which it was created (years * 12 + months); keys: its own, one after the
 *   other, or none if it missed the creation; days_over: of so many days no more tickets are given; held: its word for all ballots that it
 *   holds, after which it takes no other.
 * - tickets: by name and day, as a hash. blinded: the only one that this member has noted for the name.
 * - ballots: by ticket_key, too, since one key counts for one choice.
 * - settings: first_day is the first on which a poll may begin, after the database was restored from a backup.
 *
 * Nothing has a number that rises, and nothing says when it came or links a ticket to a ballot.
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

/** "Rpol". */
export const pollSchema: LateSchema = {
  what: 'Polls',
  applicationId: 0x52706f6c,
  migrations,
}

/** How many days the first one of a poll may be from today: clocks differ. */
export const pollAheadDaysMax = 1

/**
 * After a restore nobody knows for which names the member has noted tickets since the backup, not even in which polls: it takes part
 * in those only that cannot have been opened before.
 * @param today of the restore
 */
export function forgoOpenPolls(path: string, today: number): void {
  const database = openLateDatabase(path, pollSchema)
  try {
    const first = today + pollAheadDaysMax + 1
    database.prepare(`INSERT OR REPLACE INTO settings VALUES ('first_day', ?)`).run(first)
  } finally {
    database.close()
  }
}
