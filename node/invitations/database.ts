/** The database of the invitations that are valid at this member. It is separate from those of names and messages. */
import { type LazyDatabaseSchema, openLazyDatabase } from '../store/lazy-database.js'

/** The SQLite application id, "Rinv". It keeps the node's other databases from being mistaken for this one. */
const applicationId = 0x52696e76

/**
 * The schema migrations. Released steps are never edited, only appended to.
 *
 * - `codes`: the invitation codes, by hash. `of_members` marks a code created by a user rather than the operator.
 *   `registrations` counts the registrations it was presented for, and `last_…` give the latest one and its time.
 * - `numbers`: the numbers of the signed vouchers, each for one registration.
 * - `inviters`: how many codes a name has created in a month (year * 12 + month). Which codes is not recorded.
 * - `stopped`: the names that may not create codes. '' stands for all names.
 * - `settings`: `first_day` is the first day for which vouchers may be signed after a restore from a backup.
 */
const migrations: readonly string[] = [
  `CREATE TABLE codes (
     hash BLOB PRIMARY KEY,
     of_members INTEGER NOT NULL,
     state TEXT NOT NULL CHECK (state IN ('open', 'used', 'stopped')),
     registrations INTEGER NOT NULL,
     last_registration BLOB,
     last_at_ms INTEGER
   ) STRICT, WITHOUT ROWID;
   CREATE INDEX codes_by_registration ON codes (last_registration)
     WHERE last_registration IS NOT NULL;
   CREATE TABLE numbers (
     day INTEGER NOT NULL,
     number INTEGER NOT NULL,
     registration BLOB NOT NULL UNIQUE,
     of_members INTEGER NOT NULL,
     PRIMARY KEY (day, number)
   ) STRICT, WITHOUT ROWID;
   CREATE TABLE inviters (
     name TEXT NOT NULL,
     month INTEGER NOT NULL,
     codes INTEGER NOT NULL,
     PRIMARY KEY (name, month)
   ) STRICT, WITHOUT ROWID;
   CREATE TABLE stopped (
     name TEXT PRIMARY KEY
   ) STRICT, WITHOUT ROWID;
   CREATE TABLE settings (
     key TEXT PRIMARY KEY,
     value INTEGER NOT NULL
   ) STRICT, WITHOUT ROWID;`,
]

export const invitationSchema: LazyDatabaseSchema = {
  what: 'Invitations',
  applicationId,
  migrations,
}

/**
 * Sets the first day whose voucher numbers may be used. After a restore it is unknown whether the member has used
 * numbers since the backup, and which, so it continues with those of a day that has not begun.
 */
export function setFirstVoucherDay(path: string, day: number): void {
  const database = openLazyDatabase(path, invitationSchema)
  try {
    database.prepare(`INSERT OR REPLACE INTO settings VALUES ('first_day', ?)`).run(day)
  } finally {
    database.close()
  }
}
