/** The database of orders. It is created with the first proposal or order. */
import type { OrderStore } from '../../cluster/orders/order-book.js'
import { LazyDatabase, type LazyDatabaseSchema } from '../store/lazy-database.js'

const schema: LazyDatabaseSchema = {
  what: 'Orders',
  // "Rord"
  applicationId: 0x526f7264,
  migrations: [
    `CREATE TABLE orders (id BLOB PRIMARY KEY, encoded BLOB NOT NULL) STRICT;
     CREATE TABLE notices (encoded BLOB NOT NULL) STRICT;`,
  ],
}

/** Opens the store. Its methods throw StoreFault. */
export function openOrderStore(path: string): OrderStore & { close(): void } {
  const database = new LazyDatabase(path, schema)
  const read = (table: 'orders' | 'notices') =>
    database.exists
      ? database
          .all<{ encoded: Uint8Array }>(`SELECT encoded FROM ${table}`)
          .map(({ encoded }) => encoded)
      : []
  return {
    orders: () => read('orders'),
    notices: () => read('notices'),
    saveOrder(id, encoded) {
      database.runAndCountChanges('INSERT OR REPLACE INTO orders VALUES (?, ?)', id, encoded)
    },
    deleteOrder(id) {
      database.runAndCountChanges('DELETE FROM orders WHERE id = ?', id)
    },
    replaceNotices(notices) {
      database.inTransaction(() => {
        database.runAndCountChanges('DELETE FROM notices')
        for (const one of notices)
          database.runAndCountChanges('INSERT INTO notices VALUES (?)', one)
      })
    },
    close: () => database.close(),
  }
}
