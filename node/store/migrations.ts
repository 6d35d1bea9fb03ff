/** The store's schema, as numbered migrations. A database records in `user_version` how many it has applied. */
import type Database from 'better-sqlite3'
import { StoreFault } from './fault.js'

/** "Rook" in ASCII. It marks a file as a Rookery store, so that no other program's database is migrated. */
const storeApplicationId = 0x526f6f6b

/**
 * Released migrations are never edited; new ones are appended. The tables:
 *
 * - `manifests`: the chain of certified manifests from the genesis on.
 * - `certificates`: every certificate in its exact encoding. A name's newest one is the last in key order. A slot is
 *   the hash of name and sequence, so it is as unique as they are, and its index covers all that the names root reads.
 *   `stored_at_ms` is by this member's own clock (for the quarantine, see docs/protocol/names.md).
 *
 * The second migration adds these, for federations of several members (docs/protocol/deciding.md):
 * - `batch_numbers`: the highest known number of a member's vote batches in an epoch, and a vote that proves it, except
 *   for this member's own. It replaces a table for federations of one, whose member has index 0.
 * - `slots`: one row for each undecided slot (undecided-slots.ts).
 * - `closings`, `closing_parts`: every valid epoch close, and its content in parts (epoch-closes.ts).
 * - `settled`: the newest epoch in which this member has settled. No row means epoch 0.
 * - `evidence`: one piece of each kind for a member and epoch.
 *
 * The third adds these, for comparing certified slots (docs/protocol/peer-wire.md, "Catching up", and
 * range-digests.ts):
 * - `range_digests`: for each first byte of a slot, the count and digest of each of its 256 ranges.
 * - `fresh_slots`: the first two bytes of each slot that was certified since those digests were written.
 */
const migrations: readonly string[] = [
  `CREATE TABLE manifests (
     epoch INTEGER PRIMARY KEY,
     bytes BLOB NOT NULL
   ) STRICT;
   CREATE TABLE certificates (
     name TEXT NOT NULL,
     sequence INTEGER NOT NULL,
     slot BLOB NOT NULL,
     id BLOB NOT NULL,
     bytes BLOB NOT NULL,
     stored_at_ms INTEGER NOT NULL,
     PRIMARY KEY (name, sequence)
   ) STRICT;
   CREATE INDEX certificates_by_slot ON certificates (slot, id);
   CREATE TABLE batches (
     epoch INTEGER PRIMARY KEY,
     number INTEGER NOT NULL
   ) STRICT;`,
  `CREATE TABLE batch_numbers (
     epoch INTEGER NOT NULL,
     member INTEGER NOT NULL,
     number INTEGER NOT NULL,
     vote BLOB,
     PRIMARY KEY (epoch, member)
   ) STRICT;
   INSERT INTO batch_numbers SELECT epoch, 0, number, NULL FROM batches;
   DROP TABLE batches;
   CREATE TABLE slots (
     slot BLOB PRIMARY KEY,
     epoch INTEGER NOT NULL,
     round INTEGER NOT NULL,
     step TEXT NOT NULL CHECK (step IN ('propose', 'prevote', 'precommit')),
     locked BLOB,
     valid BLOB,
     claims BLOB NOT NULL,
     votes BLOB NOT NULL,
     proposals BLOB NOT NULL
   ) STRICT;
   CREATE TABLE closings (
     epoch INTEGER NOT NULL,
     member INTEGER NOT NULL,
     bytes BLOB NOT NULL,
     PRIMARY KEY (epoch, member)
   ) STRICT, WITHOUT ROWID;
   CREATE TABLE closing_parts (
     epoch INTEGER NOT NULL,
     member INTEGER NOT NULL,
     part INTEGER NOT NULL,
     bytes BLOB NOT NULL,
     PRIMARY KEY (epoch, member, part)
   ) STRICT;
   CREATE TABLE settled (
     only INTEGER PRIMARY KEY CHECK (only = 0),
     epoch INTEGER NOT NULL
   ) STRICT;
   CREATE TABLE evidence (
     epoch INTEGER NOT NULL,
     member INTEGER NOT NULL,
     kind TEXT NOT NULL,
     bytes BLOB NOT NULL,
     PRIMARY KEY (epoch, member, kind)
   ) STRICT;`,
  `CREATE TABLE range_digests (
     first_byte INTEGER PRIMARY KEY,
     digests BLOB NOT NULL
   ) STRICT;
   CREATE TABLE fresh_slots (
     number INTEGER PRIMARY KEY,
     buckets BLOB NOT NULL
   ) STRICT;
   INSERT INTO fresh_slots (buckets) SELECT substr(slot, 1, 2) FROM certificates;`,
]

export const schemaVersion = migrations.length

/**
 * Migrates a database to the latest schema version, in one transaction.
 * @param steps The migrations. The default is those of the store of names.
 * @param applicationId The id that marks a database of this kind.
 * @param onUpgrade Called before data that an older version has written is changed.
 * @throws StoreFault if the database belongs to another program, or a newer version has written it
 */
export function migrateToLatestSchema(
  database: Database.Database,
  steps: readonly string[] = migrations,
  applicationId = storeApplicationId,
  onUpgrade: () => void = () => {},
): void {
  const version = checkSchemaVersion(database, steps.length, applicationId)
  if (version === steps.length) return
  if (version > 0) onUpgrade()
  database.transaction(() => {
    for (const step of steps.slice(version)) database.exec(step)
    database.pragma(`user_version = ${steps.length}`)
    database.pragma(`application_id = ${applicationId}`)
  })()
}

/**
 * Checks that a database can be used, without changing it.
 * @returns Its schema version, which is 0 for an empty database.
 * @throws StoreFault if the database belongs to another program, or a newer version has written it
 */
export function checkSchemaVersion(
  database: Database.Database,
  known = schemaVersion,
  applicationId = storeApplicationId,
): number {
  const version = Number(database.pragma('user_version', { simple: true }))
  const application = Number(database.pragma('application_id', { simple: true }))
  const tables = database.prepare('SELECT count(*) AS count FROM sqlite_schema').get() as {
    count: number
  }
  const empty = version === 0 && application === 0 && tables.count === 0
  if (!empty && application !== applicationId) {
    throw new StoreFault(`${database.name} belongs to another program.`)
  }
  if (version > known) {
    throw new StoreFault(
      `${database.name} was written by a newer version of Rookery (schema ${version}, not ${known}). ` +
        'Update Rookery.',
    )
  }
  return version
}

/**
 * Returns whether a table exists. Some are created on first use, and a store opened read-only may have an older schema.
 */
export function hasTable(database: Database.Database, name: string): boolean {
  const table = "SELECT 1 FROM sqlite_schema WHERE type = 'table' AND name = ?"
  return database.prepare(table).get(name) !== undefined
}
