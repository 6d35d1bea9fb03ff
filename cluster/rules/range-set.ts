/**
 * Sets of certified (slot, id) pairs, and digests over ranges of them. Digests are hashes over sorted content, never an
 * XOR or sum of ids, because owners choose their ids. See docs/protocol/peer-wire.md, "Digest of a range".
 */

import { type CertifiedSlot, certifiedSlotLeafHash } from '../../proto/decisions/epoch-close.js'
import { innerNodeHash, merkleRoot } from '../../proto/decisions/merkle.js'
import { hashBytes } from '../../proto/limits.js'
import type { Hex } from './slot.js'

/** The number of subranges into which a range splits: one for each hex digit. */
export const fanOut = 16
export const prefixDigitsMax = 2 * hashBytes

/** Up to 64 lower-case hex digits, which identify the range of all slots that begin with them. */
export type RangePrefix = Hex

/** The number and digest of the pairs in a range. Equal digests mean equal pairs. */
export interface RangeSummary {
  readonly count: number
  /**
   * The 32-byte root of a binary tree over the leaf hashes of the pairs (the same leaves as in an epoch close). The
   * tree forks where the bits of the slots differ, and an empty side adds no level. So the digest depends only on the
   * pairs, and a store that caches the digests of subranges can compute that of a larger range with a few hashes.
   */
  readonly digest: Uint8Array
}

/** The view of a set of pairs that reconciliation needs. */
export interface RangeSet {
  readonly count: number
  summary(prefix: RangePrefix): RangeSummary
  /**
   * Returns the pairs of a range in ascending slot order. It is called only for ranges of at most `comparedPairsMax`
   * pairs (proto/limits.ts).
   */
  pairs(prefix: RangePrefix): readonly CertifiedSlot[]
}

/** The summary of an empty range. Its digest is the SHA-256 of no bytes. */
export const emptySummary: RangeSummary = { count: 0, digest: merkleRoot([]) }

// ---------------------------------------------------------------- a set in memory

/** An immutable range set in memory. Derived sets share their common subtrees, including the digests. */
export interface InMemoryRangeSet extends RangeSet {
  /**
   * Returns a new set that also contains `pair`.
   * @throws RangeError if the slot is already in the set, with any id.
   */
  with(pair: CertifiedSlot): InMemoryRangeSet
}

/**
 * Builds an in-memory range set.
 * @throws RangeError if a slot occurs twice.
 */
export function rangeSetOf(pairs: Iterable<CertifiedSlot>): InMemoryRangeSet {
  let tree: Tree | undefined
  for (const pair of pairs) tree = treeWithPairAdded(tree, pair)
  return rangeSetOfTree(tree)
}

function rangeSetOfTree(tree: Tree | undefined): InMemoryRangeSet {
  return {
    count: tree?.count ?? 0,
    with: (pair) => rangeSetOfTree(treeWithPairAdded(tree, pair)),
    summary(prefix) {
      const below = subtreeUnderPrefix(tree, prefix)
      return below === undefined ? emptySummary : { count: below.count, digest: digestOf(below) }
    },
    pairs(prefix) {
      const found: CertifiedSlot[] = []
      collectAllPairsInto(subtreeUnderPrefix(tree, prefix), found)
      return found
    },
  }
}

/** The digest tree that `RangeSummary` describes. Digests are computed lazily. */
type Tree = Leaf | Fork

interface Leaf {
  readonly count: 1
  readonly pair: CertifiedSlot
  digest: Uint8Array | undefined
}

interface Fork {
  readonly count: number
  /** The first bit in which the slots of this subtree differ. Slots with a 0 there are on the left. */
  readonly bit: number
  readonly left: Tree
  readonly right: Tree
  digest: Uint8Array | undefined
}

function digestOf(tree: Tree): Uint8Array {
  tree.digest ??=
    'pair' in tree
      ? certifiedSlotLeafHash(tree.pair)
      : merkleRoot([digestOf(tree.left), digestOf(tree.right)])
  return tree.digest
}

function treeWithPairAdded(tree: Tree | undefined, pair: CertifiedSlot): Tree {
  const leaf: Leaf = { count: 1, pair, digest: undefined }
  if (tree === undefined) return leaf
  const bit = firstDifferingBitIndex(
    slotAtEndOfBitPath(tree, (at) => bitOf(pair.slot, at)),
    pair.slot,
  )
  if (bit === undefined) throw new RangeError('A slot is decided once')
  return treeWithLeafInserted(tree, leaf, bit)
}

/**
 * Returns a copy of the tree with the leaf inserted.
 * @param bit The first bit in which the leaf's slot differs from the nearest slot in the tree.
 */
function treeWithLeafInserted(tree: Tree, leaf: Leaf, bit: number): Tree {
  const isRight = bitOf(leaf.pair.slot, 'pair' in tree ? bit : Math.min(bit, tree.bit)) === 1
  if ('pair' in tree || tree.bit > bit)
    return createFork(bit, isRight ? [tree, leaf] : [leaf, tree])
  const { left, right } = tree
  return createFork(
    tree.bit,
    isRight
      ? [left, treeWithLeafInserted(right, leaf, bit)]
      : [treeWithLeafInserted(left, leaf, bit), right],
  )
}

function createFork(bit: number, [left, right]: readonly [Tree, Tree]): Fork {
  return { count: left.count + right.count, bit, left, right, digest: undefined }
}

/** Follows the given bits down the tree, and returns the slot at the leaf. Only the bits at forks are read. */
function slotAtEndOfBitPath(tree: Tree, bitAt: (bit: number) => number): Uint8Array {
  let node = tree
  while (!('pair' in node)) node = bitAt(node.bit) === 1 ? node.right : node.left
  return node.pair.slot
}

function subtreeUnderPrefix(tree: Tree | undefined, prefix: RangePrefix): Tree | undefined {
  let node = tree
  while (node !== undefined && !('pair' in node) && node.bit < 4 * prefix.length) {
    node = prefixBit(prefix, node.bit) === 1 ? node.right : node.left
  }
  if (node === undefined) return undefined
  return isInRange(
    slotAtEndOfBitPath(node, () => 0),
    prefix,
  )
    ? node
    : undefined
}

function collectAllPairsInto(tree: Tree | undefined, found: CertifiedSlot[]): void {
  if (tree === undefined) return
  if ('pair' in tree) found.push(tree.pair)
  else {
    collectAllPairsInto(tree.left, found)
    collectAllPairsInto(tree.right, found)
  }
}

// ---------------------------------------------------------------- bits and digits

export function bitOf(slot: Uint8Array, bit: number): number {
  return ((slot[bit >> 3] ?? 0) >> (7 - (bit & 7))) & 1
}

function prefixBit(prefix: RangePrefix, bit: number): number {
  return (Number.parseInt(prefix.charAt(bit >> 2), fanOut) >> (3 - (bit & 3))) & 1
}

function firstDifferingBitIndex(a: Uint8Array, b: Uint8Array): number | undefined {
  const at = a.findIndex((byte, i) => byte !== b[i])
  if (at === -1) return undefined
  return 8 * at + Math.clz32((a[at] ?? 0) ^ (b[at] ?? 0)) - 24
}

export function isInRange(slot: Uint8Array, prefix: RangePrefix): boolean {
  for (let digit = 0; digit < prefix.length; digit++) {
    const byte = slot[digit >> 1] ?? 0
    const nibble = digit % 2 === 0 ? byte >> 4 : byte & 15
    if (nibble !== Number.parseInt(prefix.charAt(digit), fanOut)) return false
  }
  return true
}

/** Returns the summary of a range from those of its two halves. */
export function joinSummaries(left: RangeSummary, right: RangeSummary): RangeSummary {
  if (left.count === 0) return right
  if (right.count === 0) return left
  return { count: left.count + right.count, digest: innerNodeHash(left.digest, right.digest) }
}
