/** A snapshot of a member's disk, and how writes change it. */

import type {
  BatchNumber,
  CloseWithContent,
  StoredCertificate,
  TurnWrites,
} from '../../cluster/ports.js'
import type { RangeSet } from '../../cluster/rules/range-set.js'
import type { Hex, Slot } from '../../cluster/rules/slot.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import type { Checkpoint } from '../../proto/checkpoints/checkpoint.js'
import type { CertifiedSlot } from '../../proto/decisions/epoch-close.js'
import type { Evidence } from '../../proto/decisions/evidence.js'
import { type CertifiedManifest, manifestSlotId } from '../../proto/members/manifest.js'
import type { Voucher } from '../../proto/members/voucher.js'

export interface DiskImage {
  readonly certificates: Map<Hex, StoredCertificate>
  manifests: readonly CertifiedManifest[]
  readonly slots: Map<Hex, Slot>
  readonly closings: Map<number, CloseWithContent[]>
  /** The pages of certified slots that are written ahead of a CLOSE, by epoch and member. */
  readonly coverPages: Map<string, readonly CertifiedSlot[]>
  readonly batchNumbers: Map<string, BatchNumber>
  readonly evidence: Evidence[]
  readonly vouchers: Voucher[]
  settled: number
  seal: Checkpoint | undefined
  /** A cache of `certificates` in ascending slot order. Undefined if it must be rebuilt. */
  sorted: readonly CertifiedSlot[] | undefined
  /** A cache of the same slots as a range set. Undefined if it must be rebuilt. */
  ranges: RangeSet | undefined
}

export function createImage(genesis: CertifiedManifest | undefined): DiskImage {
  return {
    certificates: new Map(),
    manifests: genesis === undefined ? [] : [genesis],
    slots: new Map(),
    closings: new Map(),
    coverPages: new Map(),
    batchNumbers: new Map(),
    evidence: [],
    vouchers: [],
    settled: 0,
    seal: undefined,
    sorted: undefined,
    ranges: undefined,
  }
}

export function copyImage(image: DiskImage): DiskImage {
  return {
    certificates: new Map(image.certificates),
    manifests: image.manifests,
    slots: new Map(image.slots),
    coverPages: new Map(image.coverPages),
    closings: new Map([...image.closings].map(([epoch, closings]) => [epoch, [...closings]])),
    batchNumbers: new Map(image.batchNumbers),
    evidence: [...image.evidence],
    vouchers: [...image.vouchers],
    settled: image.settled,
    seal: image.seal,
    sorted: image.sorted,
    ranges: image.ranges,
  }
}

/**
 * Applies a transaction to the image atomically.
 * @param nodeKey The node that owns the disk. Only its own votes and proposals are stored.
 * @throws Error for a manifest out of order, or a second value for a certified slot
 */
export function applyWrites(image: DiskImage, writes: TurnWrites, nodeKey: Uint8Array): void {
  assertConsistent(image, writes)
  for (const one of writes.batchNumbers) {
    const key = batchNumberMapKey(one.epoch, one.member)
    if (one.number > (image.batchNumbers.get(key)?.number ?? 0)) image.batchNumbers.set(key, one)
  }
  for (const manifest of writes.manifests) {
    image.manifests = [...image.manifests, manifest]
    const { federationId, epoch } = manifest.manifest
    image.slots.delete(bytesToHex(manifestSlotId(federationId, epoch)))
  }
  for (const slot of writes.slots)
    image.slots.set(slot.key, slotWithOwnStatementsOnly(slot, image, nodeKey))
  for (const key of writes.dropped) image.slots.delete(key)
  for (const { certificate, storedAtMs, isRepair } of writes.certificates) {
    const stored = { certificate, storedAtMs }
    const key = bytesToHex(stored.certificate.registration.slot)
    image.slots.delete(key)
    const before = image.certificates.get(key)
    if (before === undefined) {
      image.sorted = undefined
      image.ranges = undefined
    }
    if (before === undefined || isRepair || isSameDecisionStoredEarlier(stored, before))
      image.certificates.set(key, stored)
  }
  for (const slot of writes.discarded ?? []) {
    image.certificates.delete(bytesToHex(slot))
    image.sorted = undefined
    image.ranges = undefined
  }
  for (const { epoch, member, from, certified } of writes.coverPages ?? []) {
    const key = batchNumberMapKey(epoch, member)
    const before = image.coverPages.get(key) ?? []
    if (before.length < from) throw new Error(`A page from ${from} after ${before.length} names`)
    image.coverPages.set(key, [...before.slice(0, from), ...certified])
  }
  for (const covered of writes.closings) {
    const { epoch, member } = covered.closing
    const known = (image.closings.get(epoch) ?? []).filter((one) => one.closing.member !== member)
    image.closings.set(epoch, [...known, covered])
  }
  image.settled = writes.settled ?? image.settled
  image.seal = writes.seal ?? image.seal
  image.evidence.push(...writes.evidence)
  image.vouchers.push(...(writes.vouchers?.taken ?? []))
}

function assertConsistent(image: DiskImage, { manifests, certificates }: TurnWrites): void {
  for (const [i, { manifest }] of manifests.entries()) {
    const next = image.manifests.length + i
    if (manifest.epoch !== next) throw new Error(`Manifest ${manifest.epoch} instead of ${next}`)
  }
  for (const { certificate } of certificates) {
    const { slot, id } = certificate.registration
    const known = image.certificates.get(bytesToHex(slot))?.certificate.registration.id
    if (known !== undefined && !equalBytes(known, id)) throw new Error('A slot has two values')
  }
}

export function batchNumberMapKey(epoch: number, member: number): string {
  return `${epoch}/${member}`
}

/**
 * Returns a node's index among the members of an epoch. Returns undefined if it is not a member or the epoch is
 * unknown.
 */
export function memberIndex(
  manifests: readonly CertifiedManifest[],
  epoch: number,
  nodeKey: Uint8Array,
): number | undefined {
  const members = manifests[epoch]?.manifest.members ?? []
  const index = members.findIndex((member) => equalBytes(member.nodeKey, nodeKey))
  return index === -1 ? undefined : index
}

function slotWithOwnStatementsOnly(slot: Slot, image: DiskImage, nodeKey: Uint8Array): Slot {
  const self = memberIndex(image.manifests, slot.epoch, nodeKey)
  return {
    ...slot,
    votes: slot.votes.filter(({ member }) => member === self),
    proposals: slot.proposals.filter(({ proposal }) => proposal.member === self),
    timers: { prevote: false, precommit: false },
  }
}

/** Whether `one` is the same decision as `other` with an earlier storage time. The disk keeps the earlier time. */
function isSameDecisionStoredEarlier(one: StoredCertificate, other: StoredCertificate): boolean {
  const same = equalBytes(one.certificate.registration.id, other.certificate.registration.id)
  return same && one.storedAtMs < other.storedAtMs
}
