/**
 * Maintains the digests over ranges of certified slots that cluster/rules/range-set.ts defines, without reading all
 * slots. Slots are spread over buckets by their first bits, and a binary tree of digests in memory sits above the
 * buckets. A new certificate marks its bucket and the path to the root as stale. Hashing happens only on demand, and
 * reads a stale bucket again from the index of slots. Buckets are split in two before they get large, so the cost per
 * name stays constant. The tree takes 5 MB up to 786,432 names, and then 6 to 12 bytes a name.
 *
 * The disk has the digests of 65,536 ranges as of some earlier time (`range_digests`), and the ranges of all slots
 * certified since (`fresh_slots`), which are written in the same transaction as their certificates. So a start reads no
 * names, and a crash loses nothing. The digests are written again before `fresh_slots` gets long.
 *
 * The digests of smaller buckets are too many to write that often, so they are saved only at shutdown
 * (`bucket_digests`). If a range has changed since, in a run that crashed or under an older version, its buckets are
 * read once.
 */
import type Database from 'better-sqlite3'
import { type SlotTable, tableBitsFor } from '../../cluster/checkpoints/frozen-set.js'
import type { RangePrefix, RangeSet } from '../../cluster/rules/range-set.js'
import type { CertifiedSlot } from '../../proto/decisions/epoch-close.js'
import { hashBytes } from '../../proto/limits.js'
import {
  DigestTree,
  firstAndLastSlotOf,
  rangesPerRow,
  storedBits,
  storedCount,
} from './digest-tree.js'
import { StoreFault, withStoreFault } from './fault.js'
import { hasTable } from './migrations.js'
import { countAndDigestOfSlots, splitSlotPairs } from './range-hashes.js'

/** This table is created on first use and not by a migration, so that older versions can still open the store. */
const bucketTable = `CREATE TABLE IF NOT EXISTS bucket_digests (
  first_byte INTEGER PRIMARY KEY,
  digests BLOB NOT NULL
) STRICT`

/** The length of the slot prefix that identifies a range on disk. */
const rangeBytes = 2
/**
 * The average number of names in a bucket at which all buckets are split. Smaller buckets are faster to read, but need
 * more memory.
 */
const bucketNamesDefault = 12
/** The number of newly certified slots after which the digests are written to disk again. */
export const freshSlotsDefault = 16_384

export interface RangeDigests extends RangeSet {
  /** Adds newly certified slots. Must run inside the transaction that stores their certificates. */
  add(slots: readonly Uint8Array[]): void
  /** Removes slots, inside the transaction that deletes their certificates. Earlier snapshots become invalid. */
  remove(slots: readonly Uint8Array[]): void
  /** Hashes the stale ranges of up to `firstBytesMax` first bytes, and returns whether everything is up to date. */
  advance(firstBytesMax: number): boolean
  /** Returns the certified slots as they are now. It copies the tree, and reads buckets from the database on demand. */
  snapshot(): SlotTable
  /**
   * Saves the digests of the buckets in a transaction of its own, so that the next start reads no names. Skipping this
   * loses nothing.
   */
  leave(): void
}

/**
 * Loads the range digests. A read-only database of an older version has none stored, so all its slots are read.
 * @param bucketNamesMax The average number of names in a bucket before it is split. Tests use fewer.
 */
export function openRangeDigests(
  database: Database.Database,
  freshMax = freshSlotsDefault,
  bucketNamesMax = bucketNamesDefault,
): RangeDigests {
  // Select as text, because returning two blobs for each row takes five times as long.
  const pairs = database
    .prepare<[Uint8Array, Uint8Array], string>(
      'SELECT hex(slot) || hex(id) FROM certificates WHERE slot BETWEEN ? AND ? ORDER BY slot',
    )
    .pluck()
  // Certificates are only appended while a snapshot is in use, so those of a snapshot are the rows up to the last one that it had.
  const pairsUpToRow = database
    .prepare<[Uint8Array, Uint8Array, number], string>(
      `SELECT hex(slot) || hex(id) FROM certificates INDEXED BY certificates_by_slot
       WHERE slot BETWEEN ? AND ? AND rowid <= ? ORDER BY slot`,
    )
    .pluck()
  const lastRow = database.prepare<[], number | null>('SELECT max(rowid) FROM certificates').pluck()
  const stored = hasTable(database, 'range_digests') ? prepareDigestStatements(database) : undefined
  const tree = new DigestTree(bucketNamesMax, (from, to) =>
    countAndDigestOfSlots(certifiedSlotsBetween(from, to)),
  )
  /** The first bytes whose ranges have changed since the digests were last written. */
  const changed = new Set<number>()
  const changedSinceStart = new Set<number>()
  let count = 0
  let fresh = 0
  for (const row of stored?.digests.all() ?? [])
    count += tree.loadRangesRow(row.first_byte, row.digests)
  for (const { buckets } of (stored?.fresh ?? selectAllSlotPrefixes(database)).iterate()) {
    for (let at = 0; at < buckets.length; at += rangeBytes) {
      const range = buckets.readUInt16BE(at)
      recordSlotAddedToRange(range)
      tree.markStaleUpToRoot(storedCount + range)
    }
  }
  tree.splitBucketsForNameCount(count)
  for (const row of readSavedBuckets(database)) tree.loadBucketsRow(row)

  function recordSlotAddedToRange(range: number): void {
    count += 1
    fresh += 1
    recordChange(Math.floor(range / rangesPerRow))
  }

  function recordChange(firstByte: number): void {
    changed.add(firstByte)
    changedSinceStart.add(firstByte)
  }

  function certifiedSlotsBetween(from: Uint8Array, to: Uint8Array): CertifiedSlot[] {
    return splitSlotPairs(Buffer.from(pairs.all(from, to).join(''), 'hex'))
  }

  function certifiedSlotsWithPrefix(prefix: RangePrefix): CertifiedSlot[] {
    const bound = (digit: string) => Buffer.from(prefix.padEnd(2 * hashBytes, digit), 'hex')
    return certifiedSlotsBetween(bound('0'), bound('f'))
  }

  /** Writes the digests of all changed ranges, and clears `fresh_slots`, which they include from then on. */
  function saveChangedDigests({ put, dropFresh }: DigestStatements): void {
    for (const firstByte of changed) put.run(firstByte, tree.encodeRangesRow(firstByte))
    dropFresh.run()
    changed.clear()
    fresh = 0
  }

  return {
    get count() {
      return count
    },
    summary(prefix) {
      if (4 * prefix.length > storedBits)
        return countAndDigestOfSlots(certifiedSlotsWithPrefix(prefix))
      return tree.countAndDigestOf(16 ** prefix.length + Number.parseInt(prefix || '0', 16))
    },
    pairs: certifiedSlotsWithPrefix,
    add(slots) {
      if (slots.length === 0) return
      if (stored === undefined)
        throw new StoreFault('A database that is only looked at is written.')
      const buckets = Buffer.alloc(rangeBytes * slots.length)
      for (const [i, slot] of slots.entries()) {
        buckets.set(slot.subarray(0, rangeBytes), rangeBytes * i)
        recordSlotAddedToRange(buckets.readUInt16BE(rangeBytes * i))
        tree.markSlotStale(slot)
      }
      tree.splitBucketsForNameCount(count)
      stored.addFresh.run(buckets)
      if (fresh >= freshMax) saveChangedDigests(stored)
    },
    remove(slots) {
      if (slots.length === 0 || stored === undefined) return
      count -= slots.length
      for (const slot of slots) {
        recordChange(slot[0] ?? 0)
        tree.markSlotStale(slot)
      }
      // `fresh_slots` can record only additions.
      saveChangedDigests(stored)
    },
    advance(firstBytesMax) {
      let left = firstBytesMax
      for (let firstByte = 0; firstByte < storedCount / rangesPerRow; firstByte++) {
        const node = storedCount / rangesPerRow + firstByte
        if (!tree.isStale(node)) continue
        if (left === 0) return false
        left -= 1
        tree.countAndDigestOf(node)
      }
      tree.countAndDigestOf(1)
      return true
    },
    snapshot() {
      const levels = tree.copyTopLevels(tableBitsFor(count))
      const rowMax = lastRow.get() ?? 0
      const pairsOf = (bucket: number) =>
        withStoreFault('Certified slots cannot be read', () => {
          const rows = pairsUpToRow.all(...firstAndLastSlotOf(bucket, levels.bits), rowMax)
          return splitSlotPairs(Buffer.from(rows.join(''), 'hex'))
        })
      return { ...levels, pairsOf, summarise: countAndDigestOfSlots }
    },
    leave() {
      if (stored === undefined || !tree.isSplit || changedSinceStart.size === 0) return
      database.transaction(() => {
        saveChangedDigests(stored)
        database.exec(bucketTable)
        const put = database.prepare('INSERT OR REPLACE INTO bucket_digests VALUES (?, ?)')
        for (const firstByte of changedSinceStart)
          put.run(firstByte, tree.encodeBucketsRow(firstByte))
      })()
    },
  }
}

type DigestStatements = ReturnType<typeof prepareDigestStatements>

function prepareDigestStatements(database: Database.Database) {
  return {
    digests: database.prepare<[], { first_byte: number; digests: Buffer }>(
      'SELECT first_byte, digests FROM range_digests',
    ),
    put: database.prepare<[number, Uint8Array]>(
      'INSERT OR REPLACE INTO range_digests (first_byte, digests) VALUES (?, ?)',
    ),
    fresh: database.prepare<[], { buckets: Buffer }>('SELECT buckets FROM fresh_slots'),
    addFresh: database.prepare<[Uint8Array]>('INSERT INTO fresh_slots (buckets) VALUES (?)'),
    dropFresh: database.prepare<[]>('DELETE FROM fresh_slots'),
  }
}

function readSavedBuckets(database: Database.Database): Iterable<Buffer> {
  // Bucket digests are useful only to a process that adds names.
  if (database.readonly || !hasTable(database, 'bucket_digests')) return []
  return database.prepare<[], Buffer>('SELECT digests FROM bucket_digests').pluck().iterate()
}

function selectAllSlotPrefixes(database: Database.Database) {
  return database.prepare<[], { buckets: Buffer }>(
    'SELECT substr(slot, 1, 2) AS buckets FROM certificates',
  )
}
