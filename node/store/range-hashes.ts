/**
 * Computes the digests that cluster/rules/range-set.ts defines, five times as fast. The stores' conformance suite
 * compares the two.
 */
import { hash } from 'node:crypto'
import { emptySummary, type RangeSummary } from '../../cluster/rules/range-set.js'
import type { CertifiedSlot } from '../../proto/decisions/epoch-close.js'
import { hashBytes } from '../../proto/limits.js'
import { domainSeparatedBytes } from '../../proto/signatures/domains.js'
import { StoreFault } from './fault.js'

/** The size of a pair: a slot, and the id of the registration certified in it. */
const pairBytes = 2 * hashBytes

/** A leaf is hashed in the layout that protobuf gives two fields of 32 bytes. */
const leafStart = Buffer.concat([
  Buffer.of(0),
  domainSeparatedBytes('certified-leaf'),
  Buffer.of(0x0a, 32),
])
const leaf = Buffer.concat([
  leafStart,
  Buffer.alloc(hashBytes),
  Buffer.of(0x12, 32),
  Buffer.alloc(hashBytes),
])
const slotAt = leafStart.length
const idAt = slotAt + hashBytes + 2
const join = Buffer.concat([Buffer.of(1), Buffer.alloc(2 * hashBytes)])

/** The encoding of intermediate digests. `hash` returns a binary string faster than a buffer. */
const digestEncoding = 'binary'

export function hashChildrenInto(
  digests: Buffer,
  node: number,
  left: Uint8Array,
  right: Uint8Array,
): void {
  join.set(left, 1)
  join.set(right, 1 + hashBytes)
  digests.write(hash('sha256', join, digestEncoding), node * hashBytes, digestEncoding)
}

/** Splits concatenated slots and ids into pairs, which are views of the same bytes. */
export function splitSlotPairs({ buffer, byteOffset, length }: Buffer): CertifiedSlot[] {
  return Array.from({ length: length / pairBytes }, (_, i) => {
    const at = byteOffset + i * pairBytes
    const slot = new Uint8Array(buffer, at, hashBytes)
    return { slot, id: new Uint8Array(buffer, at + hashBytes, hashBytes) }
  })
}

/**
 * Returns the count and digest of a list of pairs.
 * @param pairs Sorted by slot.
 */
export function countAndDigestOfSlots(pairs: readonly CertifiedSlot[]): RangeSummary {
  if (pairs.length === 0) return emptySummary
  const digest = Uint8Array.from(
    Buffer.from(merkleDigestOfSlotRange(pairs, 0, pairs.length), digestEncoding),
  )
  return { count: pairs.length, digest }
}

/**
 * Returns the digest of the pairs from `from` up to `to`. They fork at the first bit in which the first and last slot
 * differ.
 */
function merkleDigestOfSlotRange(
  pairs: readonly CertifiedSlot[],
  from: number,
  to: number,
): string {
  const [first, last] = [pairs[from], pairs[to - 1]]
  if (first === undefined || last === undefined) throw new RangeError('No pairs')
  if (to - from === 1) {
    leaf.set(first.slot, slotAt)
    leaf.set(first.id, idAt)
    return hash('sha256', leaf, digestEncoding)
  }
  const at = first.slot.findIndex((byte, i) => byte !== last.slot[i])
  if (at === -1) throw new StoreFault('A slot is certified twice.')
  const bit = 0x80 >> (Math.clz32((first.slot[at] ?? 0) ^ (last.slot[at] ?? 0)) - 24)
  let fork = from + 1
  while (((pairs[fork]?.slot[at] ?? 0) & bit) === 0) fork += 1
  const left = merkleDigestOfSlotRange(pairs, from, fork)
  const right = merkleDigestOfSlotRange(pairs, fork, to)
  join.write(left, 1, digestEncoding)
  join.write(right, 1 + hashBytes, digestEncoding)
  return hash('sha256', join, digestEncoding)
}
