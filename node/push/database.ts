/** The database of rings, apart from that of messages. It is in no backup: pages leave everything anew. */
import { type MailboxDatabase, openDatabase } from '../mailboxes/database.js'
import { faulting } from '../store/fault.js'
import { migrate } from '../store/migrations.js'

/** "Rrng": no other database of a node is taken for it. */
const applicationId = 0x52726e67

/**
 * Steps are never edited once released, only added to. Times are whole days, by the clock of mailboxes/steady-clock.ts.
 * - push_addresses: of pages whose names are at home elsewhere. What stands for number and address is in
 *   sealed-addresses.ts; is_proven: the browser's maker has taken a ring there.
 * - ring_numbers: of devices of names that are at home here. is_due: something came, and the device was not rung since.
 */
const migrations: readonly string[] = [
  `CREATE TABLE push_addresses (
     number_key BLOB PRIMARY KEY,
     sealed BLOB NOT NULL,
     is_proven INTEGER NOT NULL,
     expires_at_ms INTEGER NOT NULL
   ) STRICT, WITHOUT ROWID;
   CREATE INDEX push_addresses_by_expiry ON push_addresses (is_proven, expires_at_ms);
   CREATE TABLE ring_numbers (
     name TEXT NOT NULL,
     device BLOB NOT NULL,
     node BLOB NOT NULL,
     number BLOB NOT NULL,
     is_due INTEGER NOT NULL,
     expires_at_ms INTEGER NOT NULL,
     PRIMARY KEY (name, device)
   ) STRICT, WITHOUT ROWID;
   CREATE INDEX ring_numbers_by_expiry ON ring_numbers (expires_at_ms);`,
]

/** @throws StoreFault for a foreign, newer or broken database */
export function openRingDatabase(path: string): MailboxDatabase {
  return faulting('The addresses for notifications cannot be opened', () =>
    openDatabase(path, (sql) => migrate(sql, migrations, applicationId)),
  )
}
