/**
 * The messenger's store in a browser home. As in client/store, each row is encrypted, and its table name and key are
 * blinded.
 */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import {
  type MessageStore,
  NothingSavedError,
  type RowChange,
  type Table,
  type Tables,
} from '../../messaging/store/message-store.js'
import { normalizePageLimit, positionInPartition } from '../../messaging/store/positions.js'
import type { Row } from '../../messaging/store/rows/row.js'
import { decodeBytesJson, encodeBytesJson } from '../../store/bytes-json.js'
import { HomeError } from '../../store/errors.js'
import type { Vault } from '../../store/vault.js'
import {
  type MessageRow,
  type PageDatabase,
  runReadRequest,
  runWriteTransaction,
  type WritableStore,
} from './database.js'
import { type BlindedPartitionId, keyRangeOfPositions, readLastRows } from './partitions.js'
import { isQuotaExceeded } from './storage-quota.js'
import { type ChangedRows, clearIndex, invalidateTextBlocks } from './text-index.js'
import type { PageVault } from './vault.js'

interface PreparedChange {
  readonly table: Table
  readonly changed: readonly ChangedRows[]
  /** Applies this change within a transaction. After `pending`, later changes must wait until it calls `next`. */
  apply(store: WritableStore, next: () => void): 'done' | 'pending'
}

/**
 * Returns a function that blinds the table names and keys of an account, so that they reveal nothing without the
 * vault's key.
 */
function createRowNameBlinder(vault: Vault, account: string) {
  return (...segments: readonly string[]) =>
    bytesToHex(vault.blind([account, ...segments].join(' ')))
}

const labelOf = (table: Table, key: string) => `rookery message row ${table} ${key}`

/** Returns the id under which the messages of one name and device are stored. */
export function accountIdOf(name: string, deviceKey: Uint8Array): string {
  return `${name} ${bytesToHex(deviceKey)}`
}

export function createPageMessageStore(
  database: PageDatabase,
  vault: PageVault,
  account: string,
): MessageStore {
  const blinded = createRowNameBlinder(vault, account)
  const decryptRows = async <T extends Table>(
    table: T,
    rows: readonly MessageRow[],
  ): Promise<Tables[T][]> => {
    const all = rows.map(({ key, sealed }) => ({ sealed, label: labelOf(table, key) }))
    return (await vault.unsealEach(all)).map((content) => {
      if (content !== undefined) return decodeBytesJson(content) as Tables[T]
      throw new HomeError('damaged', 'A saved message is damaged.')
    })
  }
  const partitionOf = (table: Table, shelf: string): BlindedPartitionId => {
    return { space: blinded(table), shelf: blinded(table, shelf) }
  }

  /** Encrypts a change before the transaction begins, so that an invalid row fails without changing anything. */
  function encryptRowChange(change: RowChange): PreparedChange {
    const { table } = change
    if ('remove' in change) {
      const key = [blinded(table), blinded(table, change.remove)]
      return {
        table,
        changed: [{ key }],
        apply(store) {
          store.delete(key)
          return 'done'
        },
      }
    }
    if ('removeBelow' in change) {
      const { removeBelow: before } = change
      // Positions begin at 0, so there is nothing to remove.
      if (!(before > 0)) return { table, changed: [], apply: () => 'done' }
      const shelf = partitionOf(table, change.shelf)
      return {
        table,
        changed: [{ shelf, first: 0, last: Math.ceil(before) - 1 }],
        apply(store, next) {
          const request = store.index('places').openCursor(keyRangeOfPositions(shelf, 0, before))
          request.onsuccess = () => {
            const { result: cursor } = request
            if (cursor === null) return next()
            cursor.delete()
            cursor.continue()
          }
          return 'pending'
        },
      }
    }
    const content = encodeBytesJson(change.put)
    const row = encryptRow(
      vault,
      { account, table },
      change.put,
      positionInPartition(change.put),
      content,
    )
    const { space, key, shelf, place = 0 } = row
    const newPosition =
      shelf === undefined ? [] : [{ shelf: { space, shelf }, first: place, last: place }]
    return {
      table,
      changed: [{ key: [space, key] }, ...newPosition],
      apply(store) {
        store.put(row)
        return 'done'
      },
    }
  }

  return {
    async all(table) {
      const space = blinded(table)
      // Keys are hex digits, which all sort before 'z'.
      const range = IDBKeyRange.bound([space, ''], [space, 'z'])
      const rows = await runReadRequest<MessageRow[]>(database, 'messages', (store) =>
        store.getAll(range),
      )
      return decryptRows(table, rows)
    },
    async get(table, key) {
      const row = await runReadRequest<MessageRow | undefined>(database, 'messages', (store) =>
        store.get([blinded(table), blinded(table, key)]),
      )
      const [known] = row === undefined ? [] : await decryptRows(table, [row])
      return known
    },
    async page(table, shelf, before, limit) {
      const count = normalizePageLimit(limit)
      if (!(before > 0) || count === 0) return []
      const rows = await readLastRows(database, partitionOf(table, shelf), 0, before, count)
      return decryptRows(table, rows.slice(0, count))
    },
    async texts(conversation, before) {
      const parts = {
        database,
        vault,
        opened: (rows: readonly MessageRow[]) => decryptRows('history', rows),
      }
      return (await import('./read-text-index.js')).readIndexedTexts(
        parts,
        partitionOf('history', conversation),
        before,
      )
    },
    async commit(changes) {
      const all = changes.map(encryptRowChange)
      const changed = all.flatMap((one) => (one.table === 'history' ? one.changed : []))
      const save = () =>
        runWriteTransaction(database, ['messages', 'texts'], (store, transaction) => {
          // Apply the changes one after another, because a later one may put a row that an earlier one removes.
          const from = (start: number): void => {
            for (let at = start; at < all.length; at++)
              if (all[at]?.apply(store, () => from(at + 1)) === 'pending') return
          }
          invalidateTextBlocks(transaction, changed)
          from(0)
        })
      const written = save().catch(async (error: unknown) => {
        // If the disk is full, drop the search index and retry. Messages matter more, and the index can be rebuilt.
        if (!isQuotaExceeded(error) || !(await clearIndex(database))) throw error
        await save()
      })
      await written.catch((cause: unknown) => {
        // IndexedDB rolls back an unfinished transaction, so nothing was saved.
        throw new NothingSavedError(cause instanceof Error ? cause.message : String(cause), {
          cause,
        })
      })
    },
  }
}

interface RowOrigin {
  readonly account: string
  readonly table: Table
}

function encryptRow(
  vault: Vault,
  { account, table }: RowOrigin,
  { key: name, shelf }: Row,
  place: number | undefined,
  content: Uint8Array,
): MessageRow {
  const blinded = createRowNameBlinder(vault, account)
  const key = blinded(table, name)
  return {
    space: blinded(table),
    key,
    ...(shelf !== undefined && place !== undefined && { shelf: blinded(table, shelf), place }),
    sealed: vault.seal(content, labelOf(table, key)),
  }
}

/** Re-encrypts a row for another vault. Returns undefined if the row is not of the kind that this copier handles. */
export type RowCopier = (row: MessageRow) => MessageRow | undefined

export const tables = Object.keys({
  conversations: true,
  groups: true,
  states: true,
  pendings: true,
  unproven: true,
  wishes: true,
  drafts: true,
  outbox: true,
  waiting: true,
  owed: true,
  packages: true,
  contacts: true,
  homes: true,
  doubts: true,
  returns: true,
  streams: true,
  journal: true,
  history: true,
  seen: true,
  news: true,
  endings: true,
  files: true,
  pieces: true,
  transfers: true,
  profiles: true,
  pictures: true,
  joining: true,
  words: true,
  polls: true,
  pollDrafts: true,
  passes: true,
} satisfies Record<Table, true>) as readonly Table[]

export function createMessageReencryptor(
  from: Vault,
  to: Vault,
  accounts: readonly string[],
): RowCopier {
  const origins = new Map<string, RowOrigin>(
    accounts.flatMap((account) => {
      const blinded = createRowNameBlinder(from, account)
      return tables.map((table) => [blinded(table), { account, table }] as const)
    }),
  )
  return ({ space, key, place, sealed }) => {
    const origin = origins.get(space)
    if (origin === undefined) return undefined
    const content = from.unseal(sealed, labelOf(origin.table, key))
    if (content === undefined) throw new HomeError('damaged', 'A saved message is damaged.')
    return encryptRow(to, origin, decodeBytesJson(content) as Row, place, content)
  }
}
