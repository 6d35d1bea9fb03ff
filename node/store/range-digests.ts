/**
 * Digests over ranges of everything certified, as cluster/rules/range-set.ts defines them, without reading
 * everything: slots are spread over buckets by their first bits, and above the buckets stands a binary tree of
 * digests in memory. What is certified marks its bucket and the way to the root as stale, and nothing is hashed
 * before somebody asks; then a bucket is read anew from the index of slots. Buckets are split in two before they
 * get long, so a name costs the same however many there are: 5 MB up to 786,432 names, then 6 to 12 bytes a name.
 *
 * On disk are digests of 65,536 ranges as they once were (range_digests), and the ranges of all that was
 * certified since (fresh_slots), which is written with it in one transaction. So a start reads no names, and
 * a crash forgets nothing. Before the latter gets long, the digests are written again.
 *
 * Digests of smaller buckets are too many to write so often: a program leaves them when it stops (bucket_digests).
 * Where a range has changed since, by a program that crashed or by an earlier version, its buckets are read once.
 */
import type Database from 'better-sqlite3'
import type { RangePrefix, RangeSet } from '../../cluster/rules/range-set.js'
import type { CertifiedSlot } from '../../proto/decisions/closing.js'
import { hashBytes } from '../../proto/limits.js'
import { DigestTree, rangesOfRow, storedBits, storedCount } from './digest-tree.js'
import { StoreFault } from './fault.js'
import { hasTable } from './migrations.js'
import { pairsOf, summaryOf } from './range-hashes.js'

/** Made when it is first needed, so that earlier programs go on opening the store. */
const bucketTable = `CREATE TABLE IF NOT EXISTS bucket_digests (
  first_byte INTEGER PRIMARY KEY,
  digests BLOB NOT NULL
) STRICT`

/** Bytes that name a range on disk. */
const rangeBytes = 2
/** Names in a bucket, on average, before all are split in two. Fewer would be read sooner, and take more memory. */
const bucketNamesDefault = 12
/** Certified since the digests were written, after which they are written again: once in so many. */
export const freshDefault = 16_384

export interface RangeDigests extends RangeSet {
  /** Within the transaction that certifies these slots, which were not certified before. */
  add(slots: readonly Uint8Array[]): void
  /** Hashes what is stale among up to so many first bytes. @returns whether all is up to date */
  advance(firstBytesMax: number): boolean
  /** Writes what spares the next start from reading names, in a transaction of its own. Nothing is lost without it. */
  leave(): void
}

/**
 * A database that an earlier program has written, and that is only looked at, keeps none: all is read.
 * @param bucketNamesMax on average; fewer for tests
 */
export function rangeDigests(
  database: Database.Database,
  freshMax = freshDefault,
  bucketNamesMax = bucketNamesDefault,
): RangeDigests {
  // As text: to hand over two blobs of each row takes five times as long.
  const pairs = database
    .prepare<[Uint8Array, Uint8Array], string>(
      'SELECT hex(slot) || hex(id) FROM certificates WHERE slot BETWEEN ? AND ? ORDER BY slot',
    )
    .pluck()
  const kept = hasTable(database, 'range_digests') ? keptDigests(database) : undefined
  const tree = new DigestTree(bucketNamesMax, (from, to) => summaryOf(between(from, to)))
  /** First bytes, since the digests of ranges were written. */
  const changed = new Set<number>()
  const changedSinceStart = new Set<number>()
  let count = 0
  let fresh = 0
  for (const row of kept?.digests.all() ?? []) count += tree.load(row.first_byte, row.digests)
  for (const { buckets } of (kept?.fresh ?? everything(database)).iterate()) {
    for (let at = 0; at < buckets.length; at += rangeBytes) {
      const range = buckets.readUInt16BE(at)
      mark(range)
      tree.stale(storedCount + range)
    }
  }
  tree.splitFor(count)
  for (const row of leftBuckets(database)) tree.loadBuckets(row)

  function mark(range: number): void {
    count += 1
    fresh += 1
    const firstByte = Math.floor(range / rangesOfRow)
    changed.add(firstByte)
    changedSinceStart.add(firstByte)
  }

  function between(from: Uint8Array, to: Uint8Array): CertifiedSlot[] {
    return pairsOf(Buffer.from(pairs.all(from, to).join(''), 'hex'))
  }

  function read(prefix: RangePrefix): CertifiedSlot[] {
    const bound = (digit: string) => Buffer.from(prefix.padEnd(2 * hashBytes, digit), 'hex')
    return between(bound('0'), bound('f'))
  }

  /** Digests of all that is certified by now; what is fresh is in them. */
  function save({ put, dropFresh }: Kept): void {
    for (const firstByte of changed) put.run(firstByte, tree.save(firstByte))
    dropFresh.run()
    changed.clear()
    fresh = 0
  }

  return {
    get count() {
      return count
    },
    summary(prefix) {
      if (4 * prefix.length > storedBits) return summaryOf(read(prefix))
      return tree.summary(16 ** prefix.length + Number.parseInt(prefix || '0', 16))
    },
    pairs: read,
    add(slots) {
      if (slots.length === 0) return
      if (kept === undefined) throw new StoreFault('A database that is only looked at is written.')
      const buckets = Buffer.alloc(rangeBytes * slots.length)
      for (const [i, slot] of slots.entries()) {
        buckets.set(slot.subarray(0, rangeBytes), rangeBytes * i)
        mark(buckets.readUInt16BE(rangeBytes * i))
        tree.staleAt(slot)
      }
      tree.splitFor(count)
      kept.addFresh.run(buckets)
      if (fresh >= freshMax) save(kept)
    },
    advance(firstBytesMax) {
      let left = firstBytesMax
      for (let firstByte = 0; firstByte < storedCount / rangesOfRow; firstByte++) {
        const node = storedCount / rangesOfRow + firstByte
        if (!tree.isStale(node)) continue
        if (left === 0) return false
        left -= 1
        tree.summary(node)
      }
      tree.summary(1)
      return true
    },
    leave() {
      if (kept === undefined || !tree.isSplit || changedSinceStart.size === 0) return
      database.transaction(() => {
        save(kept)
        database.exec(bucketTable)
        const put = database.prepare('INSERT OR REPLACE INTO bucket_digests VALUES (?, ?)')
        for (const firstByte of changedSinceStart) put.run(firstByte, tree.saveBuckets(firstByte))
      })()
    },
  }
}

type Kept = ReturnType<typeof keptDigests>

function keptDigests(database: Database.Database) {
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

function leftBuckets(database: Database.Database): Iterable<Buffer> {
  // They serve only a program that adds names.
  if (database.readonly || !hasTable(database, 'bucket_digests')) return []
  return database.prepare<[], Buffer>('SELECT digests FROM bucket_digests').pluck().iterate()
}

function everything(database: Database.Database) {
  return database.prepare<[], { buckets: Buffer }>(
    'SELECT substr(slot, 1, 2) AS buckets FROM certificates',
  )
}
