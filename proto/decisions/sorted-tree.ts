/**
 * Merkle trees over entries that are sorted by slot. Two adjacent entries prove that no slot lies between them, so
 * absence can be proved without the rest of the tree. If a member signs an unsorted tree, a slot can be proved both
 * present and absent, which harms only that member (docs/protocol/deciding.md, "Evidence").
 */
import { compareBytes, equalBytes } from '../basics/bytes.js'
import { isValidMerklePath, merklePath, merkleRoot } from './merkle.js'

export interface SlotEntry {
  readonly slot: Uint8Array
}

export interface InclusionProof<Entry> {
  readonly entry: Entry
  readonly index: number
  readonly path: readonly Uint8Array[]
}

/** A function that computes the leaf hash of an entry, for one kind of tree. */
export type LeafHasher<Entry> = (entry: Entry) => Uint8Array

export interface SignedTree {
  readonly root: Uint8Array
  readonly count: number
}

export function isSortedBySlot(entries: readonly SlotEntry[]): boolean {
  return entries.every((entry, i) => {
    const before = entries[i - 1]
    return before === undefined || compareBytes(before.slot, entry.slot) < 0
  })
}

/**
 * Returns the inclusion proof for a slot's entry, for `isValidInclusionProof`. If the slot has no entry, returns the proofs for
 * its neighbours, for `isValidAbsenceProof`.
 * @param entries All entries, sorted by slot.
 */
export function buildSlotProofs<Entry extends SlotEntry>(
  slot: Uint8Array,
  entries: readonly Entry[],
  leafOf: LeafHasher<Entry>,
): InclusionProof<Entry>[] {
  const from = entries.findIndex((entry) => compareBytes(entry.slot, slot) >= 0)
  const index = from === -1 ? entries.length : from
  const found = entries[index]
  const wanted = found && equalBytes(found.slot, slot) ? [index] : [index - 1, index]
  const leaves = entries.map(leafOf)
  return wanted.flatMap((i) => {
    const entry = entries[i]
    return entry === undefined ? [] : [{ entry, index: i, path: merklePath(leaves, i) }]
  })
}

export function treeRootAndCount<Entry extends SlotEntry>(
  entries: readonly Entry[],
  leafOf: LeafHasher<Entry>,
): SignedTree {
  return { root: merkleRoot(entries.map(leafOf)), count: entries.length }
}

export function isValidInclusionProof<Entry extends SlotEntry>(
  { root, count }: SignedTree,
  { entry, index, path }: InclusionProof<Entry>,
  leafOf: LeafHasher<Entry>,
): boolean {
  return isValidMerklePath(root, leafOf(entry), index, count, path)
}

/** Whether the inclusion proofs of these neighbours show that a sorted tree has no entry for the slot. */
export function isValidAbsenceProof<Entry extends SlotEntry>(
  tree: SignedTree,
  neighbours: readonly InclusionProof<Entry>[],
  slot: Uint8Array,
  leafOf: LeafHasher<Entry>,
): boolean {
  if (tree.count === 0) return neighbours.length === 0 && equalBytes(tree.root, merkleRoot([]))
  if (!neighbours.every((one) => isValidInclusionProof(tree, one, leafOf))) return false
  const [first, second, ...more] = neighbours
  if (first === undefined || more.length > 0) return false
  const order = compareBytes(first.entry.slot, slot)
  if (second === undefined) {
    return (order > 0 && first.index === 0) || (order < 0 && first.index === tree.count - 1)
  }
  return order < 0 && second.index === first.index + 1 && compareBytes(slot, second.entry.slot) < 0
}
