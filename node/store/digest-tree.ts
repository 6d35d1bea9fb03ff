/**
 * An in-memory binary tree with the count and digest of every range of slots. Ranges are read and hashed only on
 * demand.
 */
import type { SlotTable } from '../../cluster/checkpoints/frozen-set.js'
import { emptySummary, type RangeSummary } from '../../cluster/rules/range-set.js'
import { hashBytes } from '../../proto/limits.js'
import { StoreFault } from './fault.js'
import { hashChildrenInto } from './range-hashes.js'

/**
 * The length, in bits, of the slot prefix of a range whose digest is stored on disk. A bucket's prefix is at least as
 * long.
 */
export const storedBits = 16
export const storedCount = 2 ** storedBits
/** The number of ranges in one row on disk. They share their first byte. */
export const rangesPerRow = 256
/** The size of a range's record on disk: the low byte of its prefix, its count and its digest. */
const recordBytes = 1 + 4 + hashBytes
/** The size of a tree node's record on disk: its index, its count and its digest. */
const nodeBytes = 4 + 4 + hashBytes
/** The longest prefix of a bucket. Beyond 50 million names, buckets grow instead, and memory stays at 310 MB. */
const bucketBitsMax = 22

const known = 0
/**
 * The state of a node below which a slot was certified since it was hashed. All ancestors of a stale node are stale.
 */
const stale = 1
/** The state of a bucket that was split from a known range. The digest of the range is known, but its own is not. */
const unread = 2

/**
 * The tree is stored in arrays: node 1 is the root, the children of node i are 2i and 2i+1, and the leaves are the
 * buckets.
 */
export class DigestTree {
  readonly #bucketNamesMax: number
  readonly #readBucket: (from: Uint8Array, to: Uint8Array) => RangeSummary
  #bucketBits = storedBits
  #digests = Buffer.alloc(2 * storedCount * hashBytes)
  #counts = new Uint32Array(2 * storedCount)
  /** The state of each node. At first, every node except the buckets is stale. */
  #states = new Uint8Array(2 * storedCount).fill(stale, 0, storedCount)

  /** @param readBucket Summarises the certified slots from `from` to `to`, both inclusive. */
  constructor(
    bucketNamesMax: number,
    readBucket: (from: Uint8Array, to: Uint8Array) => RangeSummary,
  ) {
    this.#bucketNamesMax = bucketNamesMax
    this.#readBucket = readBucket
  }

  /**
   * Splits the buckets until they are small enough for `names` names. Nodes keep their indexes, so known digests stay
   * valid.
   */
  splitBucketsForNameCount(names: number): void {
    let bits = this.#bucketBits
    while (names > this.#bucketNamesMax * 2 ** bits && bits < bucketBitsMax) bits += 1
    if (bits === this.#bucketBits) return
    const nodes = 2 * 2 ** bits
    const [digests, counts, states] = [this.#digests, this.#counts, this.#states]
    this.#digests = Buffer.alloc(nodes * hashBytes)
    this.#digests.set(digests)
    this.#counts = new Uint32Array(nodes)
    this.#counts.set(counts)
    this.#states = new Uint8Array(nodes).fill(unread, states.length)
    this.#states.set(states)
    this.#bucketBits = bits
  }

  /** Whether buckets are smaller than the ranges stored on disk. */
  get isSplit(): boolean {
    return this.#bucketBits > storedBits
  }

  markSlotStale(slot: Uint8Array): void {
    const [a = 0, b = 0, c = 0] = slot
    const firstBits = (a << 16) | (b << 8) | c
    this.markStaleUpToRoot(2 ** this.#bucketBits + (firstBits >> (24 - this.#bucketBits)))
  }

  markStaleUpToRoot(changed: number): void {
    for (let node = changed; node > 0 && !this.isStale(node); node >>= 1) {
      this.#states[node] = stale
    }
  }

  isStale(node: number): boolean {
    return this.#states[node] === stale
  }

  countAndDigestOf(node: number): RangeSummary {
    this.#recomputeDigestIfNeeded(node)
    const count = this.#counts[node] ?? 0
    if (count === 0) return emptySummary
    return { count, digest: Uint8Array.from(this.#storedDigestView(node)) }
  }

  /** Copies the levels of the tree down to `bitsMax`, but none below the ranges stored on disk, which may be unread. */
  copyTopLevels(bitsMax: number): Pick<SlotTable, 'bits' | 'summaryOf'> {
    const bits = Math.min(bitsMax, storedBits)
    const nodes = 2 * 2 ** bits
    this.#recomputeDigestIfNeeded(1)
    const counts = this.#counts.slice(0, nodes)
    const digests = new Uint8Array(this.#digests.subarray(0, nodes * hashBytes))
    return {
      bits,
      summaryOf(node) {
        const count = counts[node] ?? 0
        return count === 0
          ? emptySummary
          : { count, digest: digests.slice(node * hashBytes, (node + 1) * hashBytes) }
      },
    }
  }

  #storedDigestView(node: number): Buffer {
    return this.#digests.subarray(node * hashBytes, (node + 1) * hashBytes)
  }

  #recomputeDigestIfNeeded(node: number): void {
    if (this.#states[node] === known) return
    if (node >= 2 ** this.#bucketBits) {
      const { count, digest } = this.#readBucket(...firstAndLastSlotOf(node, this.#bucketBits))
      this.#counts[node] = count
      this.#digests.set(digest, node * hashBytes)
    } else {
      const left = 2 * node
      this.#recomputeDigestIfNeeded(left)
      this.#recomputeDigestIfNeeded(left + 1)
      const [ofLeft, ofRight] = [this.#counts[left] ?? 0, this.#counts[left + 1] ?? 0]
      this.#counts[node] = ofLeft + ofRight
      if (ofLeft > 0 && ofRight > 0) {
        hashChildrenInto(
          this.#digests,
          node,
          this.#storedDigestView(left),
          this.#storedDigestView(left + 1),
        )
      } else
        this.#digests.set(this.#storedDigestView(ofLeft > 0 ? left : left + 1), node * hashBytes)
    }
    this.#states[node] = known
  }

  /** Encodes the non-empty ranges with this first byte as a row for the database. */
  encodeRangesRow(firstByte: number): Buffer {
    const records: Buffer[] = []
    for (let low = 0; low < rangesPerRow; low++) {
      const node = storedCount + firstByte * rangesPerRow + low
      this.#recomputeDigestIfNeeded(node)
      const count = this.#counts[node] ?? 0
      if (count === 0) continue
      const record = Buffer.alloc(recordBytes)
      record.writeUInt8(low)
      record.writeUInt32BE(count, 1)
      record.set(this.#storedDigestView(node), 5)
      records.push(record)
    }
    return Buffer.concat(records)
  }

  /**
   * Loads a row that `save` has encoded.
   * @returns The number of certified slots in its ranges.
   * @throws StoreFault if the row is damaged
   */
  loadRangesRow(firstByte: number, row: Buffer): number {
    if (row.length % recordBytes !== 0) throw new StoreFault('A row of digests is damaged.')
    let count = 0
    for (let at = 0; at < row.length; at += recordBytes) {
      const node = storedCount + firstByte * rangesPerRow + row.readUInt8(at)
      this.#counts[node] = row.readUInt32BE(at + 1)
      this.#digests.set(row.subarray(at + 5, at + recordBytes), node * hashBytes)
      count += this.#counts[node] ?? 0
    }
    return count
  }

  /** Encodes the ranges with this first byte, each followed by those of its descendants whose digests are known. */
  encodeBucketsRow(firstByte: number): Buffer {
    const nodesOfRange = this.#states.length / storedCount - 1
    const row = Buffer.alloc(rangesPerRow * nodesOfRange * nodeBytes)
    let at = 0
    const write = (node: number): void => {
      if (this.#states[node] !== known) return
      row.writeUInt32BE(node, at)
      row.writeUInt32BE(this.#counts[node] ?? 0, at + 4)
      row.set(this.#storedDigestView(node), at + 8)
      at += nodeBytes
      write(2 * node)
      write(2 * node + 1)
    }
    for (let low = 0; low < rangesPerRow; low++) write(storedCount + firstByte * rangesPerRow + low)
    return row.subarray(0, at)
  }

  /**
   * Loads a row that `saveBuckets` has encoded. Call this after `load`. A range's descendants are used only if its
   * digest is unchanged.
   */
  loadBucketsRow(row: Buffer): void {
    // Ignore a damaged row. Its buckets can be read again from the index.
    if (row.length % nodeBytes !== 0) return
    let isUnchanged = false
    for (let at = 0; at < row.length; at += nodeBytes) {
      const node = row.readUInt32BE(at)
      const digest = row.subarray(at + 8, at + nodeBytes)
      if (node < 2 * storedCount) {
        isUnchanged = this.#states[node] === known && digest.equals(this.#storedDigestView(node))
      } else if (isUnchanged && node < this.#states.length) {
        this.#counts[node] = row.readUInt32BE(at + 4)
        this.#digests.set(digest, node * hashBytes)
        this.#states[node] = known
      }
    }
  }
}

/** Returns the first and the last slot that a node can contain, if it lies `bits` levels below the root. */
export function firstAndLastSlotOf(node: number, bits: number): [Uint8Array, Uint8Array] {
  const width = 2 ** (24 - bits)
  const first = (node - 2 ** bits) * width
  const [from, to] = [Buffer.alloc(hashBytes), Buffer.alloc(hashBytes, 0xff)]
  from.writeUIntBE(first, 0, 3)
  to.writeUIntBE(first + width - 1, 0, 3)
  return [from, to]
}
