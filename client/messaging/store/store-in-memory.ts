/** Creates a message store that lasts only as long as the process, for tests and temporary conversations. */
import type { MessageStore, RowChange, Table, Tables } from './message-store.js'
import { normalizePageLimit, positionInPartition } from './positions.js'
import type { Row } from './rows/row.js'

export function createInMemoryMessageStore(): MessageStore {
  const tables = new Map<Table, Map<string, Row>>()
  const rowsOf = (table: Table): Map<string, Row> => {
    const rows = tables.get(table) ?? new Map<string, Row>()
    tables.set(table, rows)
    return rows
  }
  const copied = <T extends Table>(row: Row) => structuredClone(row) as Tables[T]
  return {
    async all<T extends Table>(table: T) {
      return [...rowsOf(table).values()].map((row) => copied<T>(row))
    },
    async get<T extends Table>(table: T, key: string) {
      const row = rowsOf(table).get(key)
      return row && copied<T>(row)
    },
    async page<T extends Table>(table: T, partition: string, before: number, limit: number) {
      return [...rowsOf(table).values()]
        .filter((row) => row.shelf === partition && (row.place ?? 0) < before)
        .sort((a, b) => (b.place ?? 0) - (a.place ?? 0))
        .slice(0, normalizePageLimit(limit))
        .map((row) => copied<T>(row))
    },
    async commit(changes) {
      // The changes are copied and checked first, so that an invalid row changes nothing.
      const copies = structuredClone(changes)
      for (const change of copies) if ('put' in change) positionInPartition(change.put)
      for (const change of copies) applyRowChange(rowsOf(change.table), change)
    },
  }
}

function applyRowChange(rows: Map<string, Row>, change: RowChange): void {
  if ('put' in change) rows.set(change.put.key, change.put)
  else if ('remove' in change) rows.delete(change.remove)
  else {
    for (const row of [...rows.values()]) {
      if (row.shelf === change.shelf && (row.place ?? 0) < change.removeBelow) rows.delete(row.key)
    }
  }
}
