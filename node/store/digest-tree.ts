/** Count and digest of every range of slots, in memory. Nothing is read or hashed before somebody asks. */
import { emptySummary, type RangeSummary } from '../../cluster/rules/range-set.js'
import { hashBytes } from '../../proto/limits.js'
import { StoreFault } from './fault.js'
import { joinInto } from './range-hashes.js'

/** First bits of the slots in one range that has a digest on disk, and in one bucket at least. */
export const storedBits = 16
export const storedCount = 2 ** storedBits
/** Ranges of one row on disk: those of one first byte. */
export const rangesOfRow = 256
/** Low byte of the range, count, digest. */
const recordBytes = 1 + 4 + hashBytes
/** Number of the node, count, digest. */
const nodeBytes = 4 + 4 + hashBytes
/** Beyond 50 million names buckets grow again, and 310 MB of memory do not. */
const bucketBitsMax = 22

const known = 0
/** Something below was certified since. Above a stale node all are stale. */
const stale = 1
/** Of a bucket that was split from a known range: the digest of its range is known, and its own is not. */
const unread = 2

/** Node 1 is the root, those below node i are 2i and 2i+1, and the buckets are the last ones. */
export class DigestTree {
  readonly #bucketNamesMax: number
  readonly #readBucket: (from: Uint8Array, to: Uint8Array) => RangeSummary
  #bucketBits = storedBits
  #digests = Buffer.alloc(2 * storedCount * hashBytes)
  #counts = new Uint32Array(2 * storedCount)
  /** Every node but the buckets is stale in the beginning. */
  #states = new Uint8Array(2 * storedCount).fill(stale, 0, storedCount)

  /** @param readBucket reads all from the first slot up to the last one, which may be there themselves */
  constructor(
    bucketNamesMax: number,
    readBucket: (from: Uint8Array, to: Uint8Array) => RangeSummary,
  ) {
    this.#bucketNamesMax = bucketNamesMax
    this.#readBucket = readBucket
  }

  /** Makes room for so many names. Nodes keep their places, so what is known stays known. */
  splitFor(names: number): void {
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

  /** Whether buckets are smaller than the ranges on disk. */
  get isSplit(): boolean {
    return this.#bucketBits > storedBits
  }

  staleAt(slot: Uint8Array): void {
    const [a = 0, b = 0, c = 0] = slot
    const firstBits = (a << 16) | (b << 8) | c
    this.stale(2 ** this.#bucketBits + (firstBits >> (24 - this.#bucketBits)))
  }

  stale(changed: number): void {
    for (let node = changed; node > 0 && !this.isStale(node); node >>= 1) {
      this.#states[node] = stale
    }
  }

  isStale(node: number): boolean {
    return this.#states[node] === stale
  }

  summary(node: number): RangeSummary {
    this.#refresh(node)
    const count = this.#counts[node] ?? 0
    if (count === 0) return emptySummary
    return { count, digest: Uint8Array.from(this.#digestOf(node)) }
  }

  #digestOf(node: number): Buffer {
    return this.#digests.subarray(node * hashBytes, (node + 1) * hashBytes)
  }

  #refresh(node: number): void {
    if (this.#states[node] === known) return
    if (node >= 2 ** this.#bucketBits) {
      const { count, digest } = this.#readBucket(...this.#slotsOf(node))
      this.#counts[node] = count
      this.#digests.set(digest, node * hashBytes)
    } else {
      const left = 2 * node
      this.#refresh(left)
      this.#refresh(left + 1)
      const [ofLeft, ofRight] = [this.#counts[left] ?? 0, this.#counts[left + 1] ?? 0]
      this.#counts[node] = ofLeft + ofRight
      if (ofLeft > 0 && ofRight > 0) {
        joinInto(this.#digests, node, this.#digestOf(left), this.#digestOf(left + 1))
      } else this.#digests.set(this.#digestOf(ofLeft > 0 ? left : left + 1), node * hashBytes)
    }
    this.#states[node] = known
  }

  /** The first and the last slot that a bucket may have. */
  #slotsOf(bucket: number): [Uint8Array, Uint8Array] {
    const width = 2 ** (24 - this.#bucketBits)
    const first = (bucket - 2 ** this.#bucketBits) * width
    const [from, to] = [Buffer.alloc(hashBytes), Buffer.alloc(hashBytes, 0xff)]
    from.writeUIntBE(first, 0, 3)
    to.writeUIntBE(first + width - 1, 0, 3)
    return [from, to]
  }

  /** The ranges of a first byte, those that hold something. */
  save(firstByte: number): Buffer {
    const records: Buffer[] = []
    for (let low = 0; low < rangesOfRow; low++) {
      const node = storedCount + firstByte * rangesOfRow + low
      this.#refresh(node)
      const count = this.#counts[node] ?? 0
      if (count === 0) continue
      const record = Buffer.alloc(recordBytes)
      record.writeUInt8(low)
      record.writeUInt32BE(count, 1)
      record.set(this.#digestOf(node), 5)
      records.push(record)
    }
    return Buffer.concat(records)
  }

  /** @returns how many names they hold @throws StoreFault */
  load(firstByte: number, row: Buffer): number {
    if (row.length % recordBytes !== 0) throw new StoreFault('A row of digests is damaged.')
    let count = 0
    for (let at = 0; at < row.length; at += recordBytes) {
      const node = storedCount + firstByte * rangesOfRow + row.readUInt8(at)
      this.#counts[node] = row.readUInt32BE(at + 1)
      this.#digests.set(row.subarray(at + 5, at + recordBytes), node * hashBytes)
      count += this.#counts[node] ?? 0
    }
    return count
  }

  /** The ranges of a first byte, each followed by the nodes below it whose digests are known. */
  saveBuckets(firstByte: number): Buffer {
    const nodesOfRange = this.#states.length / storedCount - 1
    const row = Buffer.alloc(rangesOfRow * nodesOfRange * nodeBytes)
    let at = 0
    const write = (node: number): void => {
      if (this.#states[node] !== known) return
      row.writeUInt32BE(node, at)
      row.writeUInt32BE(this.#counts[node] ?? 0, at + 4)
      row.set(this.#digestOf(node), at + 8)
      at += nodeBytes
      write(2 * node)
      write(2 * node + 1)
    }
    for (let low = 0; low < rangesOfRow; low++) write(storedCount + firstByte * rangesOfRow + low)
    return row.subarray(0, at)
  }

  /** After `load`. Takes the nodes below a range only if it still has the digest that it had then. */
  loadBuckets(row: Buffer): void {
    // What a damaged row had can be read again.
    if (row.length % nodeBytes !== 0) return
    let isUnchanged = false
    for (let at = 0; at < row.length; at += nodeBytes) {
      const node = row.readUInt32BE(at)
      const digest = row.subarray(at + 8, at + nodeBytes)
      if (node < 2 * storedCount) {
        isUnchanged = this.#states[node] === known && digest.equals(this.#digestOf(node))
      } else if (isUnchanged && node < this.#states.length) {
        this.#counts[node] = row.readUInt32BE(at + 4)
        this.#digests.set(digest, node * hashBytes)
        this.#states[node] = known
      }
    }
  }
}
