/**
 * Stores the vouchers that this member has accepted, if names are by invitation. The table is created with the first
 * voucher, so that older versions can still open the store of a federation with open registration.
 */
import type Database from 'better-sqlite3'
import type { TurnWrites } from '../../cluster/ports.js'
import { asPlainUint8Array } from '../../proto/basics/bytes.js'
import { decodeVoucher, encodeVoucher, type Voucher } from '../../proto/members/voucher.js'
import { hasTable } from './migrations.js'

/** The registration id is part of the key, so that a voucher number that was used twice has two rows. */
const table = `CREATE TABLE IF NOT EXISTS vouchers (
  node_key BLOB NOT NULL,
  day INTEGER NOT NULL,
  number INTEGER NOT NULL,
  registration_id BLOB NOT NULL,
  bytes BLOB NOT NULL,
  PRIMARY KEY (node_key, day, number, registration_id)
) STRICT, WITHOUT ROWID`

export interface VoucherStore {
  all(): readonly Voucher[]
  take(vouchers: NonNullable<TurnWrites['vouchers']>): void
}

export function createVoucherStore(database: Database.Database): VoucherStore {
  return {
    all() {
      if (!hasTable(database, 'vouchers')) return []
      const rows = database.prepare<[], { bytes: Uint8Array }>('SELECT bytes FROM vouchers').all()
      return rows.map(({ bytes }) => decodeVoucher(asPlainUint8Array(bytes)))
    },
    take({ taken, firstDay }) {
      database.exec(table)
      const insert = database.prepare('INSERT OR IGNORE INTO vouchers VALUES (?, ?, ?, ?, ?)')
      for (const voucher of taken) {
        const { nodeKey, day, number, registrationId } = voucher
        insert.run(nodeKey, day, number, registrationId, encodeVoucher(voucher))
      }
      database.prepare('DELETE FROM vouchers WHERE day < ?').run(firstDay)
    },
  }
}
