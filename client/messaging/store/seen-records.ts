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

/** The envelopes that were handled, by their deduplication keys. */
export const seenEnvelopes = seenRecords('')

/** The leave notes that were decrypted, by the SHA-256 of their MLS messages. */
export const seenLeaveNotes = seenRecords('left ')

/** The reactions to, and the deletion of, a message that is not stored, by the key of the message. */
export const earlyUpdates = seenRecords<'reactions' | 'isDeleted'>(updatesPrefix)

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
      shelf: `deleted ${listedIn}`,
      place: transaction.nextNumber(),
    }
    transaction.put('seen', { key: updatesPrefix + id, isDeleted: true, ...listed })
  },
  async newest(transaction: Transaction, conversation: string, limit: number): Promise<string[]> {
    const rows = await transaction.readPage(
      'seen',
      `deleted ${conversation}`,
      Number.MAX_SAFE_INTEGER,
      limit,
    )
    return rows.map(({ key }) => key.slice(updatesPrefix.length))
  },
}

export function markEnvelopeSeen(transaction: Transaction, key: string): void {
  const place = seenEnvelopes.put(transaction, key)
  // Old rows are pruned about every 256 numbers. Two remainders count, because an envelope and its message use a number
  // each, so those of envelopes may all be odd.
  if (place % 256 < 2 && place > seenEnvelopesMax) {
    transaction.removeBelowPosition('seen', seenPartition, place - seenEnvelopesMax)
  }
}
