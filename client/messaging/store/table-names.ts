/** Maps the names by which transactions refer to tables to the names under which released versions have stored them. */
import type { Table, Tables } from './message-store.js'

const storedNames = {
  pendingCommits: 'pendings',
  unconfirmedCommits: 'unproven',
  pendingChanges: 'wishes',
  pendingReceipts: 'owed',
  resyncs: 'doubts',
  groupRecords: 'returns',
  homeNodes: 'homes',
  contactTokens: 'words',
  unread: 'news',
  expiries: 'endings',
  chunks: 'pieces',
} as const satisfies Record<string, Table>

type StoredNames = typeof storedNames

/** The row type of each table, by its name in a transaction. */
export type Rows = Omit<Tables, StoredNames[keyof StoredNames]> & {
  readonly [Name in keyof StoredNames]: Tables[StoredNames[Name]]
}

export type TableName = keyof Rows

export function storedNameOf(name: TableName): Table {
  return storedNames[name as keyof StoredNames] ?? name
}
