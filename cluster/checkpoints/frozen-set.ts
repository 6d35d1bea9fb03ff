/**
 * An immutable set of slots with the digests of cluster/rules/range-set.ts. It answers range requests and builds slot
 * proofs. A derived set shares its table with the original, and stores only the ranges that differ.
 */
import { bytesToHex, compareBytes, equalBytes } from '../../proto/basics/bytes.js'
import type { Neighbour, SlotProof } from '../../proto/checkpoints/slot-proof.js'
import type { CertifiedSlot } from '../../proto/decisions/epoch-close.js'
import { hashBytes } from '../../proto/limits.js'
import {
  bitOf,
  emptySummary,
  fanOut,
  isInRange,
  joinSummaries,
  type RangePrefix,
  type RangeSet,
  type RangeSummary,
  rangeSetOf,
} from '../rules/range-set.js'
import type { Hex } from '../rules/slot.js'

/**
 * The digests of a set that no longer changes, as a complete binary tree. Node 1 is the root, and the children of node
 * i are 2i and 2i+1. The leaves are buckets of the slots that share their first `bits` bits.
 */
export interface SlotTable {
  /** At most 24. */
  readonly bits: number
  summaryOf(node: number): RangeSummary
  /** Returns the pairs of a leaf of the tree, sorted by slot. */
  pairsOf(bucket: number): readonly CertifiedSlot[]
  /** Returns the summary of any pairs that are sorted by slot. */
  summarise(pairs: readonly CertifiedSlot[]): RangeSummary
}

export interface SetChanges {
  readonly added: readonly CertifiedSlot[]
  readonly removed: readonly CertifiedSlot[]
}

/** The average number of slots in a bucket of a table is at most this. A proof hashes one or two buckets. */
const bucketSlotsMax = 8

/** Returns the depth of a table for this many slots. */
export function tableBitsFor(count: number): number {
  return Math.max(0, Math.ceil(Math.log2(count / bucketSlotsMax)))
}

/** A node of the table, or some of the pairs of one bucket. All its slots share their first `depth` bits. */
type Subtree = { readonly depth: number; readonly count: number } & (
  | { readonly node: number }
  | { readonly pairs: readonly CertifiedSlot[] }
)

interface Sibling {
  readonly subtree: Subtree
  readonly isLeft: boolean
}

export class FrozenSet implements RangeSet {
  readonly #table: SlotTable
  /** The nodes and buckets that differ from the table. */
  readonly #summaries = new Map<number, RangeSummary>()
  readonly #buckets = new Map<number, readonly CertifiedSlot[]>()
  /** The last bucket that was read. The sixteen subranges of a range usually lie in the same one. */
  #lastRead: { readonly bucket: number; readonly pairs: readonly CertifiedSlot[] } | undefined

  constructor(table: SlotTable) {
    this.#table = table
  }

  /** Builds a set that is held in memory. The pairs may be in any order. */
  static of(pairs: readonly CertifiedSlot[]): FrozenSet {
    return new FrozenSet({
      bits: tableBitsFor(pairs.length),
      summaryOf: () => emptySummary,
      pairsOf: () => [],
      summarise: (some) => rangeSetOf(some).summary(''),
    }).withChanges({ added: pairs, removed: [] })
  }

  get count(): number {
    return this.#summaryOf(1).count
  }

  /** The digest of the whole set. */
  get root(): Uint8Array {
    return this.#summaryOf(1).digest
  }

  has(slot: Uint8Array): boolean {
    return this.#pairsOf(this.#bucketOf(slot)).some((pair) => equalBytes(pair.slot, slot))
  }

  summary(prefix: RangePrefix): RangeSummary {
    if (4 * prefix.length > this.#table.bits) return this.#table.summarise(this.pairs(prefix))
    return this.#summaryOf(nodeOfPrefix(prefix))
  }

  pairs(prefix: RangePrefix): readonly CertifiedSlot[] {
    if (4 * prefix.length <= this.#table.bits) return this.#pairsBelow(nodeOfPrefix(prefix))
    const bucket = this.#bucketAt(Number.parseInt(prefix.padEnd(6, '0').slice(0, 6), fanOut))
    return this.#pairsOf(bucket).filter(({ slot }) => isInRange(slot, prefix))
  }

  /** Returns a set without the removed slots and with the added pairs. An added pair replaces one with the same slot. */
  withChanges({ added, removed }: SetChanges): FrozenSet {
    const next = new FrozenSet(this.#table)
    for (const [node, summary] of this.#summaries) next.#summaries.set(node, summary)
    for (const [bucket, pairs] of this.#buckets) next.#buckets.set(bucket, pairs)
    // Each bucket is sorted only once, because a lying peer can put thousands of differences into the same one.
    const edited = new Map<number, Map<Hex, CertifiedSlot>>()
    const bucketWith = (slot: Uint8Array) => {
      const bucket = this.#bucketOf(slot)
      const pairs =
        edited.get(bucket) ??
        new Map(this.#pairsOf(bucket).map((pair) => [bytesToHex(pair.slot), pair]))
      edited.set(bucket, pairs)
      return pairs
    }
    for (const { slot } of removed) bucketWith(slot).delete(bytesToHex(slot))
    for (const pair of added) bucketWith(pair.slot).set(bytesToHex(pair.slot), pair)
    for (const [bucket, pairs] of edited) {
      const sorted = [...pairs.values()].sort((a, b) => compareBytes(a.slot, b.slot))
      next.#buckets.set(bucket, sorted)
      next.#summaries.set(bucket, this.#table.summarise(sorted))
    }
    let changed = new Set(edited.keys())
    for (let depth = this.#table.bits; depth > 0; depth--) {
      changed = new Set([...changed].map((node) => node >> 1))
      for (const node of changed) {
        next.#summaries.set(
          node,
          joinSummaries(next.#summaryOf(2 * node), next.#summaryOf(2 * node + 1)),
        )
      }
    }
    return next
  }

  /** Returns the proof that the set contains a slot, or that it does not. */
  prove(slot: Uint8Array): SlotProof {
    const siblings = this.#siblingsOf(slot)
    const nearest = siblings.pop()
    if (nearest === undefined) return { before: undefined, after: undefined, path: [] }
    // The neighbours part at the deepest sibling that lies on the other side of the slot than the nearest one.
    const fork = siblings.findLastIndex(({ isLeft }) => isLeft !== nearest.isLeft)
    const opposite = siblings[fork]
    const near = this.#innermostLeafOf(nearest, siblings.slice(fork + 1))
    const far = opposite && this.#innermostLeafOf(opposite, [])
    const path = siblings
      .slice(0, Math.max(0, fork))
      .map(({ subtree, isLeft }) => ({ hash: this.#digestOf(subtree), isLeft }))
      .reverse()
    return nearest.isLeft ? { before: near, after: far, path } : { before: far, after: near, path }
  }

  /**
   * Divides the set into the non-empty subtrees that lie left and right of the way to a slot, from the root down. A
   * leaf for the slot itself counts as left.
   */
  #siblingsOf(slot: Uint8Array): Sibling[] {
    const siblings: Sibling[] = []
    let at: Subtree = { depth: 0, count: this.count, node: 1 }
    while (at.count > 1) {
      const [left, right] = this.#childrenOf(at)
      const goesRight: boolean = bitOf(slot, at.depth) === 1
      const subtree = goesRight ? left : right
      if (subtree.count > 0) siblings.push({ subtree, isLeft: goesRight })
      at = goesRight ? right : left
    }
    const [leaf] = this.#leavesOf(at)
    if (leaf) siblings.push({ subtree: at, isLeft: compareBytes(leaf.slot, slot) <= 0 })
    return siblings
  }

  /**
   * Returns the leaf of a sibling that is closest to the slot in question.
   * @param above Further siblings on the same side, from the root down, which end the leaf's path.
   */
  #innermostLeafOf({ subtree, isLeft }: Sibling, above: readonly Sibling[]): Neighbour {
    const passed = above.map((sibling) => sibling.subtree)
    let at = subtree
    while (at.count > 1) {
      const [left, right] = this.#childrenOf(at)
      const [inner, outer] = isLeft ? [right, left] : [left, right]
      if (inner.count > 0 && outer.count > 0) passed.push(outer)
      at = inner.count > 0 ? inner : outer
    }
    const [leaf] = this.#leavesOf(at)
    if (leaf === undefined) throw new RangeError('A table counts a slot that its bucket lacks')
    return {
      slot: leaf.slot,
      id: leaf.id,
      path: passed.map((one) => this.#digestOf(one)).reverse(),
    }
  }

  #childrenOf(subtree: Subtree): readonly [Subtree, Subtree] {
    const depth = subtree.depth + 1
    if ('node' in subtree && depth <= this.#table.bits) {
      const child = (node: number) => ({ depth, count: this.#summaryOf(node).count, node })
      return [child(2 * subtree.node), child(2 * subtree.node + 1)]
    }
    if (depth > 8 * hashBytes) throw new RangeError('A bucket has a slot twice')
    const all = this.#leavesOf(subtree)
    const child = (bit: number) => {
      const pairs = all.filter(({ slot }) => bitOf(slot, subtree.depth) === bit)
      return { depth, count: pairs.length, pairs }
    }
    return [child(0), child(1)]
  }

  #leavesOf(subtree: Subtree): readonly CertifiedSlot[] {
    return 'pairs' in subtree ? subtree.pairs : this.#pairsBelow(subtree.node)
  }

  #digestOf(subtree: Subtree): Uint8Array {
    return (
      'pairs' in subtree ? this.#table.summarise(subtree.pairs) : this.#summaryOf(subtree.node)
    ).digest
  }

  #summaryOf(node: number): RangeSummary {
    return this.#summaries.get(node) ?? this.#table.summaryOf(node)
  }

  #pairsBelow(node: number): readonly CertifiedSlot[] {
    if (this.#summaryOf(node).count === 0) return []
    if (node >= 2 ** this.#table.bits) return this.#pairsOf(node)
    return [...this.#pairsBelow(2 * node), ...this.#pairsBelow(2 * node + 1)]
  }

  #pairsOf(bucket: number): readonly CertifiedSlot[] {
    const changed = this.#buckets.get(bucket)
    if (changed !== undefined) return changed
    if (this.#lastRead?.bucket !== bucket)
      this.#lastRead = { bucket, pairs: this.#table.pairsOf(bucket) }
    return this.#lastRead.pairs
  }

  #bucketOf([a = 0, b = 0, c = 0]: Uint8Array): number {
    return this.#bucketAt((a << 16) | (b << 8) | c)
  }

  #bucketAt(first24Bits: number): number {
    const { bits } = this.#table
    return 2 ** bits + (first24Bits >> (24 - bits))
  }
}

function nodeOfPrefix(prefix: RangePrefix): number {
  return fanOut ** prefix.length + Number.parseInt(prefix || '0', fanOut)
}
