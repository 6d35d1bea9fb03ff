/**
 * Proves whether a set of slots contains one slot, given only the set's digest. The proof consists of the two leaves
 * between which the slot lies. Its format cannot express a subtree between them, so a node cannot skip a leaf. See
 * docs/protocol/checkpoints.md, "Slot proofs".
 */
import { compareBytes, concatBytes, equalBytes } from '../basics/bytes.js'
import {
  type CertifiedSlot,
  certifiedSlotLeafHash,
  readCertifiedSlot,
} from '../decisions/epoch-close.js'
import { innerNodeHash, merkleRoot } from '../decisions/merkle.js'
import { RefusedError } from '../errors.js'
import { hashBytes, slotPathMax } from '../limits.js'
import type * as wire from '../wire.js'

export interface Neighbour extends CertifiedSlot {
  /** The sibling hashes from the leaf up to the fork between the neighbours. All lie on the side away from the slot. */
  readonly path: readonly Uint8Array[]
}

export interface PathStep {
  readonly hash: Uint8Array
  readonly isLeft: boolean
}

export interface SlotProof {
  /** The last leaf whose slot is at most the one in question. */
  readonly before: Neighbour | undefined
  /** The first leaf whose slot is greater. */
  readonly after: Neighbour | undefined
  /** The siblings from the fork between the neighbours up to the root. Empty unless there are two neighbours. */
  readonly path: readonly PathStep[]
}

/**
 * Returns the id that the set has for a slot, or undefined if the proof shows that the slot is absent.
 * @throws RefusedError `malformed` if the proof is about another set or slot
 */
export function openSlotProof(
  proof: SlotProof,
  root: Uint8Array,
  slot: Uint8Array,
): Uint8Array | undefined {
  const { before, after, path } = proof
  if (path.length > 0 && !(before && after)) throw invalidProofError('one neighbour is missing')
  const isBetween =
    (!before || compareBytes(before.slot, slot) <= 0) &&
    (!after || compareBytes(slot, after.slot) < 0)
  if (!isBetween) throw invalidProofError('the slot is not between its neighbours')
  if (!equalBytes(rootOfSlotProof(proof), root)) throw invalidProofError('the digest differs')
  return before && equalBytes(before.slot, slot) ? before.id : undefined
}

/** Computes the digest of the set from a proof, without any check. */
export function rootOfSlotProof({ before, after, path }: SlotProof): Uint8Array {
  const left = before?.path.reduce(
    (below, hash) => innerNodeHash(hash, below),
    certifiedSlotLeafHash(before),
  )
  const right = after?.path.reduce(
    (below, hash) => innerNodeHash(below, hash),
    certifiedSlotLeafHash(after),
  )
  return path.reduce(
    (below, { hash, isLeft }) => (isLeft ? innerNodeHash(hash, below) : innerNodeHash(below, hash)),
    merkleRoot([left, right].filter((hash) => hash !== undefined)),
  )
}

export function slotProofToWire({ before, after, path }: SlotProof): wire.SlotProof.$Properties {
  const toWire = (neighbour: Neighbour | undefined) =>
    neighbour
      ? { slot: neighbour.slot, id: neighbour.id, path: concatBytes(...neighbour.path) }
      : null
  const sides = new Uint8Array(Math.ceil(path.length / 8))
  for (const [i, { isLeft }] of path.entries()) {
    if (isLeft) sides[i >> 3] = (sides[i >> 3] ?? 0) | (1 << (i & 7))
  }
  const hashes = concatBytes(...path.map(({ hash }) => hash))
  return { before: toWire(before), after: toWire(after), path: hashes, sides }
}

/** @throws RefusedError `malformed` */
export function readSlotProof(message: wire.SlotProof.$Properties): SlotProof {
  const read = (neighbour: wire.Neighbour.$Properties | null | undefined) =>
    neighbour ? { ...readCertifiedSlot(neighbour), path: splitHashes(neighbour.path) } : undefined
  const hashes = splitHashes(message.path)
  const sides = message.sides ?? new Uint8Array()
  const unusedBits = (sides[hashes.length >> 3] ?? 0) >> (hashes.length & 7)
  if (sides.length !== Math.ceil(hashes.length / 8) || unusedBits !== 0) {
    throw invalidProofError('the sides do not match the path')
  }
  return {
    before: read(message.before),
    after: read(message.after),
    path: hashes.map((hash, i) => ({
      hash,
      isLeft: (((sides[i >> 3] ?? 0) >> (i & 7)) & 1) === 1,
    })),
  }
}

function splitHashes(bytes: Uint8Array | null | undefined): Uint8Array[] {
  const all = bytes ?? new Uint8Array()
  const length = all.length / hashBytes
  if (!Number.isInteger(length) || length > slotPathMax)
    throw invalidProofError('a path has a wrong length')
  return Array.from({ length }, (_, i) => all.subarray(i * hashBytes, (i + 1) * hashBytes))
}

function invalidProofError(reason: string): RefusedError {
  return new RefusedError('malformed', `Slot proof: ${reason}.`)
}
