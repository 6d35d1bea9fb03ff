/** Merkle trees as in RFC 6962, section 2.1, with a domain separator in each leaf. */

import { equalBytes } from '../basics/bytes.js'
import { hashBytes } from '../limits.js'
import { type Domain, domainSeparationPrefix } from '../signatures/domains.js'
import { sha256, sha256OfParts } from '../signatures/sha256.js'

const leafPrefix = Uint8Array.of(0)
const nodePrefix = Uint8Array.of(1)

/** Returns SHA-256(0x00 || domain || leaf), which has 32 bytes. */
export function leafHash(domain: Domain, leaf: Uint8Array): Uint8Array {
  return sha256OfParts(leafPrefix, domainSeparationPrefix(domain), leaf)
}

/** Returns SHA-256(0x01 || left || right). */
export function innerNodeHash(left: Uint8Array, right: Uint8Array): Uint8Array {
  return sha256OfParts(nodePrefix, left, right)
}

/** Returns the largest power of two below `count`, which must be greater than 1. */
function leftSubtreeSize(count: number): number {
  let split = 1
  while (split * 2 < count) split *= 2
  return split
}

/** Returns the root of a list of leaf hashes. The root of an empty list is the hash of the empty string. */
export function merkleRoot(leaves: readonly Uint8Array[]): Uint8Array {
  return leaves.length === 0 ? sha256(new Uint8Array()) : rootOfRange(leaves, 0, leaves.length)
}

function rootOfRange(leaves: readonly Uint8Array[], from: number, to: number): Uint8Array {
  if (to - from === 1) return leafAt(leaves, from)
  const split = from + leftSubtreeSize(to - from)
  return innerNodeHash(rootOfRange(leaves, from, split), rootOfRange(leaves, split, to))
}

function leafAt(leaves: readonly Uint8Array[], index: number): Uint8Array {
  const leaf = leaves[index]
  if (leaf === undefined) throw new RangeError(`No leaf ${index}`)
  return leaf
}

/**
 * Computes the same root as `merkleRoot` from leaves that are added one by one. It keeps at most about twenty hashes
 * for a million leaves.
 */
export class IncrementalMerkleTree {
  /** The perfect subtrees from left to right. Their sizes are decreasing powers of two. */
  readonly #subtrees: { readonly size: number; readonly root: Uint8Array }[] = []

  /**
   * Appends a leaf.
   * @param leaf A hash from `leafHash`.
   */
  add(leaf: Uint8Array): void {
    let [size, root] = [1, leaf]
    for (let left = this.#subtrees.at(-1); left?.size === size; left = this.#subtrees.at(-1)) {
      root = innerNodeHash(left.root, root)
      size *= 2
      this.#subtrees.pop()
    }
    this.#subtrees.push({ size, root })
  }

  get root(): Uint8Array {
    const last = this.#subtrees.at(-1)
    if (last === undefined) return merkleRoot([])
    return this.#subtrees
      .slice(0, -1)
      .reduceRight((right, left) => innerNodeHash(left.root, right), last.root)
  }
}

/** Returns the root and the path of every leaf, computed in one pass. There must be at least one leaf hash. */
export function merkleRootAndPaths(leaves: readonly Uint8Array[]): {
  root: Uint8Array
  paths: Uint8Array[][]
} {
  const paths = leaves.map((): Uint8Array[] => [])
  const climb = (from: number, to: number): Uint8Array => {
    if (to - from === 1) return leafAt(leaves, from)
    const split = from + leftSubtreeSize(to - from)
    const left = climb(from, split)
    const right = climb(split, to)
    for (let i = from; i < to; i++) paths[i]?.push(i < split ? right : left)
    return innerNodeHash(left, right)
  }
  return { root: climb(0, leaves.length), paths }
}

/** Returns the Merkle path of the leaf at `index`: the sibling hashes from the leaf up to the root. */
export function merklePath(leaves: readonly Uint8Array[], index: number): Uint8Array[] {
  leafAt(leaves, index)
  const path: Uint8Array[] = []
  let [from, to] = [0, leaves.length]
  while (to - from > 1) {
    const split = from + leftSubtreeSize(to - from)
    path.push(index < split ? rootOfRange(leaves, split, to) : rootOfRange(leaves, from, split))
    if (index < split) to = split
    else from = split
  }
  return path.reverse()
}

/**
 * Computes the root from a leaf hash and its path. Returns undefined unless the path has exactly the length that
 * `index` and `count` require.
 */
export function rootFromPath(
  leaf: Uint8Array,
  index: number,
  count: number,
  path: readonly Uint8Array[],
): Uint8Array | undefined {
  if (!Number.isInteger(index) || index < 0 || index >= count) return undefined
  if (path.some((hash) => hash.length !== hashBytes)) return undefined
  if (count === 1) return path.length === 0 ? leaf : undefined
  const sibling = path.at(-1)
  if (sibling === undefined) return undefined
  const split = leftSubtreeSize(count)
  const below = path.slice(0, -1)
  if (index < split) {
    const left = rootFromPath(leaf, index, split, below)
    return left && innerNodeHash(left, sibling)
  }
  const right = rootFromPath(leaf, index - split, count - split, below)
  return right && innerNodeHash(sibling, right)
}

export function isValidMerklePath(
  root: Uint8Array,
  leaf: Uint8Array,
  index: number,
  count: number,
  path: readonly Uint8Array[],
): boolean {
  const reached = rootFromPath(leaf, index, count, path)
  return reached !== undefined && equalBytes(reached, root)
}
