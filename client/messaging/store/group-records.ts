/**
 * Typed access to the small records that belong to a group. They share one table, whose stored name is `returns`, and are
 * deleted with their group. A key is `group/kind/id`, without the parts that are empty. The kinds are stored names too.
 */
import type { CommitOrder } from '../../../proto/requests/messages.js'
import type { RowReader, Transaction } from './transactions.js'

/** The fields of a record. Every record has a time, by the nodes' clocks unless its kind says otherwise. */
type Dated<Fields> = Fields & { readonly atMs: number }

export interface GroupRecords<Fields = unknown> {
  find(reading: RowReader, group: string, id?: string | number): Dated<Fields> | undefined
  put(transaction: Transaction, group: string, fields: Dated<Fields>, id?: string | number): void
  remove(transaction: Transaction, group: string, id?: string | number): void
  /** Returns the group, id and time of all records of this kind. */
  list(reading: RowReader): Dated<{ readonly group: string; readonly id: string }>[]
}

function recordsOfKind<Fields>(kind: string): GroupRecords<Fields> {
  const keyOf = (group: string, id: string | number = ''): string =>
    [group, kind, id].filter((part) => part !== '').join('/')
  return {
    find: (reading, group, id) =>
      reading.find('returns', keyOf(group, id)) as Dated<Fields> | undefined,
    put: (transaction, group, fields, id) =>
      transaction.put('returns', { ...fields, key: keyOf(group, id), shelf: group }),
    remove(transaction, group, id) {
      if (transaction.find('returns', keyOf(group, id)))
        transaction.remove('returns', keyOf(group, id))
    },
    list: (reading) =>
      reading.list('returns').flatMap(({ key, atMs }) => {
        const [group = '', found, id = ''] = key.split('/')
        return found === kind ? [{ group, id, atMs }] : []
      }),
  }
}

/** Since when the keys of an old epoch are retained. The id is the epoch. */
export const retainedEpochs: GroupRecords = recordsOfKind('retained-epoch')

/** The first slot of the commit that has led to `epoch`. */
export const lastSlots: GroupRecords<{ readonly epoch: number; readonly order: CommitOrder }> =
  recordsOfKind('last-slot')

/**
 * The outcome of a read that has found no commit to apply.
 * - `current`: the sequencer has our last commit, and none after it.
 * - `incomplete`: the sequencer has lost commits, or holds one that this device cannot apply.
 * - `unavailable`: the sequencer did not answer, refused, or is too old to serve its log.
 */
export type LogVerdict = 'current' | 'incomplete' | 'unavailable'

/** The last read of the sequencer's log. `atMs` is its start, by this device's clock. */
export const logReads: GroupRecords<{ readonly epoch: number; readonly verdict: LogVerdict }> =
  recordsOfKind('log-read')
