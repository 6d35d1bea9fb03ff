/**
 * Typed access to the table `seen`, whose kinds of record differ in their keys. Records are pruned oldest first, except
 * those of `deletedForMe`.
 */
import { seenEnvelopesMax } from '../runtime/limits.js'
import type { SeenRow } from './rows/history-rows.js'
import { seenPartition, type Transaction } from './transactions.js'

/** A store or a transaction. */
export interface SeenReader {
  get(table: 'seen', key: string): Promise<SeenRow | undefined>
}

interface SeenRecords<Fields> {
  get(store: SeenReader, id: string): Promise<Fields | undefined>
  /** Stores a record, and returns its position. */
  put(transaction: Transaction, id: string, fields?: Fields): number
  remove(transaction: Transaction, id: string): void
}

function seenRecords<Field extends keyof SeenRow = never>(
  prefix: string,
): SeenRecords<Pick<SeenRow, Field>> {
  return {
    get: (store, id) => store.get('seen', prefix + id),
    put(transaction, id, fields) {
      const place = transaction.nextNumber()
      transaction.put('seen', { key: prefix + id, shelf: seenPartition, place, ...fields })
      return place
    },
    remove: (transaction, id) => transaction.remove('seen', prefix + id),
  }
}

const updatesPrefix = 'amended '
const deletedPartitionOf = (conversation: string): string => `deleted ${conversation}`

/** The envelopes that were handled, by their deduplication keys. */
export const seenEnvelopes = seenRecords('')

/** The leave notes that were decrypted, by the SHA-256 of their MLS messages. */
export const seenLeaveNotes = seenRecords('left ')

/** The reactions to, and the deletion of, a message that is not stored, by the key of the message. */
export const earlyUpdates = seenRecords<'reactions' | 'isDeleted' | 'lostEditAtMs'>(updatesPrefix)

/** The receipts for a message of ours that is not stored yet, by `message key>recipient`. */
export const earlyReceipts = {
  delivered: seenRecords('delivered '),
  held: seenRecords('held '),
  refused: seenRecords('refused '),
}

/** The read receipts of our own devices, by their ids in hex. */
export const readReceipts = seenRecords<'readAtMs'>('read ')

/** The messages that the user has deleted one by one. `earlyUpdates` finds them too, because they share their keys. */
export const deletedForMe = {
  /** @param listedIn The conversation for which `newest` lists the record, if any. */
  put(transaction: Transaction, id: string, listedIn: string | undefined): void {
    const listed = listedIn !== undefined && {
      shelf: deletedPartitionOf(listedIn),
      place: transaction.nextNumber(),
    }
    transaction.put('seen', { key: updatesPrefix + id, isDeleted: true, ...listed })
  },
  async newest(transaction: Transaction, conversation: string, limit: number): Promise<string[]> {
    const rows = await transaction.readPage(
      'seen',
      deletedPartitionOf(conversation),
      Number.MAX_SAFE_INTEGER,
      limit,
    )
    return rows.map(({ key }) => key.slice(updatesPrefix.length))
  },
}

/** The ids of the records of deleted messages, as a backup stores them. */
export interface Deletions {
  /** The messages and system messages that the user has deleted one by one. */
  readonly forMe: readonly string[]
  /** The messages that were deleted with their conversation or by their author, or that have disappeared. */
  readonly other: readonly string[]
}

/** Whether a string is the key of a message. That of a system message is followed by a time. */
export function isDeletionId(id: string): boolean {
  return /^[^/]+\/[^/]*\/[0-9a-f]{32}( \d+)?$/.test(id)
}

export function deletionsIn(rows: readonly SeenRow[]): Deletions {
  const records = rows.filter(({ key, isDeleted }) => isDeleted && key.startsWith(updatesPrefix))
  const idsOf = (matching: readonly SeenRow[]): string[] => [
    ...new Set(matching.map(({ key }) => key.slice(updatesPrefix.length)).filter(isDeletionId)),
  ]
  return {
    forMe: idsOf(records.filter(({ shelf }) => shelf !== seenPartition)),
    other: idsOf(records.filter(({ shelf }) => shelf === seenPartition)),
  }
}

/** Returns the rows that restore deletions. They count as older than any row that the new device writes. */
export function rowsOfDeletions({ forMe, other }: Deletions): SeenRow[] {
  const rowOf = (id: string, shelf: string | undefined): SeenRow => ({
    key: updatesPrefix + id,
    isDeleted: true,
    ...(shelf !== undefined && { shelf, place: 0 }),
  })
  return [
    ...other.map((id) => rowOf(id, seenPartition)),
    ...forMe.map((id) =>
      rowOf(id, id.includes(' ') ? undefined : deletedPartitionOf(id.slice(0, id.indexOf('/')))),
    ),
  ]
}

export function markEnvelopeSeen(transaction: Transaction, key: string): void {
  const place = seenEnvelopes.put(transaction, key)
  // Old rows are pruned about every 256 numbers. Two remainders count, because an envelope and its message use a number
  // each, so those of envelopes may all be odd.
  if (place % 256 < 2 && place > seenEnvelopesMax) {
    transaction.removeBelowPosition('seen', seenPartition, place - seenEnvelopesMax)
  }
}
