/**
 * The base of a recovery: the registrations with which the recovered federation begins. All functions read streams that
 * are sorted by name and sequence, so their memory does not grow with the number of names. See
 * docs/protocol/recovery.md, "The base".
 */
import { equalBytes } from '../../proto/basics/bytes.js'
import {
  certifiedSlotLeafHash,
  type SlotLock,
  verifyLock,
} from '../../proto/decisions/epoch-close.js'
import { IncrementalMerkleTree, leafHash } from '../../proto/decisions/merkle.js'
import { compareRounds } from '../../proto/decisions/rounds.js'
import { catchRefusal } from '../../proto/errors.js'
import { type ManifestChain, manifestAtEpoch } from '../../proto/members/manifest.js'
import type { RecoveryRecordContent } from '../../proto/members/recovery-record.js'
import { type Certificate, openCertificate } from '../../proto/names/certificate.js'
import { isRotationBy, type Registration } from '../../proto/names/registration.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import { closeContentOf } from '../rules/close-and-settle.js'
import type { Slot } from '../rules/slot.js'
import { expectProofOfWork, expectValidRegistration } from '../rules/validity.js'
import type { RecoveryFault } from './planted-faults.js'

/** A step of a recovery cannot go on. The message is meant for the operator. */
export class RecoveryError extends Error {
  override readonly name = 'RecoveryError'
}

/** A registration with the proof that it was decided, or that it may have been. */
export type BaseEntry = Certificate | SlotLock

export function isLock(entry: BaseEntry): entry is SlotLock {
  return 'prevotes' in entry
}

export interface BaseSource {
  /** The name of the source in error messages. */
  readonly label: string
  readonly entries: Iterable<BaseEntry>
}

export interface BaseContext {
  /** The verified chain before the recovery. */
  readonly chain: ManifestChain
  readonly signatures: SignatureVerifier
  readonly planted?: RecoveryFault | undefined
}

/** Orders entries by name, and then by sequence. Names are ASCII, so this is also the order of a node's store. */
export function compareEntries({ registration: a }: BaseEntry, { registration: b }: BaseEntry) {
  if (a.name === b.name) return a.sequence - b.sequence
  return a.name < b.name ? -1 : 1
}

export function describeRegistration({ name, sequence }: Registration): string {
  return `registration ${sequence} of ${name}`
}

/** Yields a node's sorted certificates, and between them its locks. */
export function* entriesOfNode(
  certificates: Iterable<Certificate>,
  undecided: Iterable<Slot>,
): Generator<BaseEntry> {
  const locks = closeContentOf([], undecided).locks.toSorted(compareEntries).values()
  let lock = locks.next().value
  for (const certificate of certificates) {
    for (; lock && compareEntries(lock, certificate) <= 0; lock = locks.next().value) {
      if (compareEntries(lock, certificate) < 0) yield lock
    }
    yield certificate
  }
  if (lock !== undefined) yield lock
  yield* locks
}

/** Reads a source one entry ahead, and checks its order. */
export class EntryCursor {
  readonly label: string
  readonly #entries: Iterator<BaseEntry, undefined>
  current: BaseEntry | undefined

  constructor({ label, entries }: BaseSource) {
    this.label = label
    this.#entries = entries[Symbol.iterator]()
    this.advance()
  }

  /** @throws RecoveryError if the source is not sorted */
  advance(): void {
    const before = this.current
    this.current = this.#entries.next().value
    if (before && this.current && compareEntries(before, this.current) >= 0) {
      throw new RecoveryError(`${this.label} is not valid: its registrations are out of order.`)
    }
  }

  close(): void {
    this.#entries.return?.()
  }
}

interface LabelledEntry {
  readonly label: string
  readonly entry: BaseEntry
}

/**
 * Merges the exports of several nodes into a verified base. Each slot gets its certificate or, if no export has one,
 * the lock of the highest round. A certificate that only a lost disk and its owner hold has left such a lock.
 * @throws RecoveryError if an entry is invalid, or if two contradict each other
 */
export function* buildBase(
  sources: readonly BaseSource[],
  context: BaseContext,
): Generator<BaseEntry> {
  const cursors = sources.map((source) => new EntryCursor(source))
  let held: LabelledEntry | undefined
  try {
    for (let all = takeLowestSlot(cursors); all.length > 0; all = takeLowestSlot(cursors)) {
      const decided = chooseEntry(all, context)
      if (decided === undefined) continue
      const chosen = withIntactCopy(decided, all, held?.entry, context.signatures)
      if (held !== undefined && contradicts(held.entry, chosen.entry)) {
        // The next registration names another predecessor, so the lock has lost its slot to one that no export has.
        if (!isLock(held.entry)) throw conflictError(held, chosen)
        held = undefined
      }
      verifyEntry(chosen, held?.entry, context)
      if (held !== undefined) yield held.entry
      held = chosen
    }
    if (held !== undefined) yield held.entry
  } finally {
    for (const cursor of cursors) cursor.close()
  }
}

/** Removes the entries of the lowest slot from all cursors, and returns them. */
function takeLowestSlot(cursors: readonly EntryCursor[]): LabelledEntry[] {
  let lowest: BaseEntry | undefined
  for (const { current } of cursors) {
    if (current && (lowest === undefined || compareEntries(current, lowest) < 0)) lowest = current
  }
  return cursors.flatMap((cursor) => {
    const { label, current: entry } = cursor
    if (entry === undefined || lowest === undefined || compareEntries(entry, lowest) > 0) return []
    cursor.advance()
    return { label, entry }
  })
}

function chooseEntry(
  all: readonly LabelledEntry[],
  context: BaseContext,
): LabelledEntry | undefined {
  const certificates = all.filter(({ entry }) => !isLock(entry))
  const locks = context.planted === 'recovery-drops-locks' ? [] : all
  const direction = context.planted === 'recovery-takes-lowest-lock' ? 1 : -1
  const [chosen, ...others] =
    certificates.length > 0
      ? certificates
      : locks.toSorted((a, b) => direction * compareRounds(a.entry, b.entry))
  if (chosen === undefined) return undefined
  const rival = others.find(
    ({ entry }) =>
      !isSameRegistration(entry, chosen.entry) &&
      (!isLock(entry) || compareRounds(entry, chosen.entry) === 0),
  )
  if (rival === undefined) return chosen
  // A forged entry is the fault of one export, and no conflict.
  for (const one of [chosen, rival]) verifyEntry(one, undefined, context)
  throw conflictError(chosen, rival)
}

/** Replaces the registration of an entry if its old owner's signature is corrupt, and another export has a valid one. */
function withIntactCopy(
  chosen: LabelledEntry,
  all: readonly LabelledEntry[],
  before: BaseEntry | undefined,
  signatures: SignatureVerifier,
): LabelledEntry {
  const intact = all.find(({ entry }) => isBetterCopy(entry, chosen.entry, before, signatures))
  if (intact === undefined) return chosen
  return { ...chosen, entry: { ...chosen.entry, registration: intact.entry.registration } }
}

/**
 * Whether two entries have the same key rotation, and only `copy` has the old owner's valid signature. Neither the id nor
 * the votes cover that signature, so any node can corrupt it. A rotation without any intact copy stays in the base:
 * otherwise a member that has passed on a corrupt certificate could prevent every recovery.
 * @param before The preceding entry of the base.
 */
function isBetterCopy(
  copy: BaseEntry,
  other: BaseEntry,
  before: BaseEntry | undefined,
  signatures: SignatureVerifier,
): boolean {
  const ours = copy.registration.previousSignature
  const theirs = other.registration.previousSignature
  if (!ours || !theirs || equalBytes(ours, theirs) || !isSameRegistration(copy, other)) return false
  if (before === undefined || !isDirectlyBefore(before, copy)) return false
  const isIntact = ({ registration }: BaseEntry) =>
    isRotationBy(registration, before.registration.ownerKey, signatures)
  return isIntact(copy) && !isIntact(other)
}

export function isSameRegistration(a: BaseEntry, b: BaseEntry): boolean {
  return equalBytes(a.registration.id, b.registration.id)
}

function isDirectlyBefore({ registration: a }: BaseEntry, { registration: b }: BaseEntry): boolean {
  return a.name === b.name && a.sequence + 1 === b.sequence
}

/** Whether `next` is the following registration of the same name, but supersedes another one than `entry`. */
function contradicts(entry: BaseEntry, next: BaseEntry): boolean {
  const { previous = new Uint8Array() } = next.registration
  return isDirectlyBefore(entry, next) && !equalBytes(previous, entry.registration.id)
}

function conflictError(one: LabelledEntry, other: LabelledEntry): RecoveryError {
  return new RecoveryError(
    `${one.label} and ${other.label} contradict each other in ${describeRegistration(one.entry.registration)}: more ` +
      'members were dishonest than the federation can tolerate. Keep both files. A recovery can use only one of them.',
  )
}

function verifyEntry(
  { label, entry }: LabelledEntry,
  before: BaseEntry | undefined,
  { chain, signatures }: BaseContext,
): void {
  const { registration } = entry
  const refusal = catchRefusal(() => {
    if (!isLock(entry)) {
      openCertificate(entry, chain, signatures)
      return
    }
    verifyLock(entry, chain, signatures)
    // The prevotes cover neither the proof of work nor the old owner's signature, so a copy can be corrupt.
    const manifest = manifestAtEpoch(chain, registration.epoch)
    if (before !== undefined && isDirectlyBefore(before, entry)) {
      expectValidRegistration(registration, manifest, before.registration, signatures)
    } else expectProofOfWork(registration, manifest)
  })
  if (refusal === undefined) return
  throw new RecoveryError(
    `${label} has an invalid proof for ${describeRegistration(registration)}: ${refusal.message}`,
  )
}

/**
 * Passes a base through, and checks that it covers a node's own entries. It must have each of the node's certificates.
 * For each lock it must have the same registration, or a proof that the lock was overtaken. Its copy of a key rotation
 * must be intact if the node's own copy is.
 * @throws RecoveryError at the first entry that is not covered, which may be after the last entry of the base
 */
export function* checkCoverage(
  base: Iterable<BaseEntry>,
  own: BaseSource,
  signatures: SignatureVerifier,
): Generator<BaseEntry> {
  const cursor = new EntryCursor(own)
  let before: BaseEntry | undefined
  try {
    for (const entry of base) {
      for (; cursor.current && compareEntries(cursor.current, entry) <= 0; cursor.advance()) {
        if (
          !covers(entry, cursor.current) ||
          isBetterCopy(cursor.current, entry, before, signatures)
        ) {
          throw notCoveredError(cursor.current)
        }
      }
      before = entry
      yield entry
    }
    if (cursor.current !== undefined) throw notCoveredError(cursor.current)
  } finally {
    cursor.close()
  }
}

/** @param entry The first entry of the base that does not sort before `own`. */
function covers(entry: BaseEntry, own: BaseEntry): boolean {
  if (isSameRegistration(entry, own)) return true
  if (!isLock(own) || entry.registration.name !== own.registration.name) return false
  if (compareEntries(entry, own) === 0) return !isLock(entry) || compareRounds(entry, own) > 0
  return !isDirectlyBefore(own, entry) || contradicts(own, entry)
}

function notCoveredError({ registration }: BaseEntry): RecoveryError {
  return new RecoveryError(
    `The plan lacks ${describeRegistration(registration)}, which this node has. Nothing was changed. Run ` +
      'rookery-node recover export again, and ask for a plan that includes the new file.',
  )
}

/** Computes the digest and the size of a base. */
export class BaseHasher {
  readonly #tree = new IncrementalMerkleTree()
  count = 0

  add(registration: Registration): void {
    const { previousSignature } = registration
    this.#tree.add(certifiedSlotLeafHash(registration))
    // No certificate covers this signature, so it could otherwise be replaced after the members have approved.
    if (previousSignature) this.#tree.add(leafHash('certified-leaf', previousSignature))
    this.count += 1
  }

  get digest(): Uint8Array {
    return this.#tree.root
  }

  /** @throws RecoveryError unless the added registrations are the base that the record names */
  assertMatches(record: RecoveryRecordContent, label: string): void {
    if (this.count === record.baseCount && equalBytes(this.digest, record.baseDigest)) return
    throw new RecoveryError(`${label} does not have the registrations that its record names.`)
  }
}
