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
import type { Registration } from '../../proto/names/registration.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import type { MemberStore } from '../ports.js'
import { closeContentOf } from '../rules/close-and-settle.js'
import type { Slot } from '../rules/slot.js'
import { expectProofOfWork, expectSuccession } from '../rules/validity.js'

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
  readonly isForged?: ((entry: BaseEntry) => boolean) | undefined
  readonly onLeftOut?: ((registration: Registration, source: string) => void) | undefined
}

/** Returns the test for entries that were signed with old keys. A node has every decision of the epochs that it has sealed. */
export function forgeryTestOf(
  store: Pick<MemberStore, 'seal' | 'certifiedIdOfSlot'>,
): (entry: BaseEntry) => boolean {
  const sealingEpoch = store.seal()?.epoch ?? 0
  return ({ epoch, registration: { slot, id } }) =>
    epoch < sealingEpoch && !equalBytes(store.certifiedIdOfSlot(slot) ?? new Uint8Array(), id)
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
 * Entries that do not follow from their predecessor, or are known to be forged, are left out.
 * @throws RecoveryError if an entry is invalid, or if two contradict each other
 */
export function* buildBase(
  sources: readonly BaseSource[],
  context: BaseContext,
): Generator<BaseEntry> {
  const cursors = sources.map((source) => new EntryCursor(source))
  let before: BaseEntry | undefined
  try {
    for (let all = takeLowestSlot(cursors); all.length > 0; all = takeLowestSlot(cursors)) {
      const sound = all.filter(
        ({ entry }) =>
          followsEntry(entry, before, context.signatures) && !context.isForged?.(entry),
      )
      const chosen = chooseEntry(sound, context)
      for (const one of all) {
        const isKept = chosen !== undefined && isSameRegistration(one.entry, chosen.entry)
        if (!isKept && !sound.includes(one)) context.onLeftOut?.(one.entry.registration, one.label)
      }
      if (chosen === undefined) continue
      verifyEntry(chosen, context)
      before = chosen.entry
      yield before
    }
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
  const [chosen, ...others] =
    certificates.length > 0 ? certificates : all.toSorted((a, b) => compareRounds(b.entry, a.entry))
  if (chosen === undefined) return undefined
  const rival = others.find(
    ({ entry }) =>
      !isSameRegistration(entry, chosen.entry) &&
      (!isLock(entry) || compareRounds(entry, chosen.entry) === 0),
  )
  if (rival === undefined) return chosen
  // A forged entry is the fault of one export, and no conflict.
  for (const one of [chosen, rival]) verifyEntry(one, context)
  throw conflictError(chosen, rival)
}

/**
 * Whether an entry is the first of its name, or follows from the preceding entry of the base. Versions before 0.4.0 stored
 * others too: forgeries, and key rotations whose old owner's signature was corrupted on the way.
 */
export function followsEntry(
  { registration }: BaseEntry,
  before: BaseEntry | undefined,
  signatures: SignatureVerifier,
): boolean {
  if (registration.sequence === 0) return true
  return !catchRefusal(() => expectSuccession(registration, before?.registration, signatures))
}

export function isSameRegistration(a: BaseEntry, b: BaseEntry): boolean {
  return equalBytes(a.registration.id, b.registration.id)
}

function conflictError(one: LabelledEntry, other: LabelledEntry): RecoveryError {
  return new RecoveryError(
    `${one.label} and ${other.label} contradict each other in ${describeRegistration(one.entry.registration)}: more ` +
      'members were dishonest than the federation can tolerate. Keep both files. A recovery can use only one of them.',
  )
}

function verifyEntry({ label, entry }: LabelledEntry, { chain, signatures }: BaseContext): void {
  const { registration } = entry
  const refusal = catchRefusal(() => {
    if (!isLock(entry)) {
      openCertificate(entry, chain, signatures)
      return
    }
    verifyLock(entry, chain, signatures)
    // The prevotes do not cover the proof of work, so a copy can be corrupt.
    expectProofOfWork(registration, manifestAtEpoch(chain, registration.epoch))
  })
  if (refusal === undefined) return
  throw new RecoveryError(
    `${label} has an invalid proof for ${describeRegistration(registration)}: ${refusal.message}`,
  )
}

/**
 * Passes a base through, and checks that it covers a node's own entries. It must have each of the node's certificates.
 * For each lock it must have the same registration, or a proof that the lock was overtaken. An entry that does not
 * follow from the base need not be covered.
 * @throws RecoveryError at the first entry that is not covered, which may be after the last entry of the base
 */
export function* checkCoverage(
  base: Iterable<BaseEntry>,
  own: BaseSource,
  signatures: SignatureVerifier,
): Generator<BaseEntry> {
  const cursor = new EntryCursor(own)
  let before: BaseEntry | undefined
  const checkUpTo = (entry: BaseEntry | undefined) => {
    for (
      ;
      cursor.current && (!entry || compareEntries(cursor.current, entry) <= 0);
      cursor.advance()
    ) {
      const isCovered = entry !== undefined && covers(entry, cursor.current)
      if (!isCovered && followsEntry(cursor.current, before, signatures))
        throw notCoveredError(cursor.current)
    }
  }
  try {
    for (const entry of base) {
      checkUpTo(entry)
      before = entry
      yield entry
    }
    checkUpTo(undefined)
  } finally {
    cursor.close()
  }
}

/** @param entry The first entry of the base that does not sort before `own`. */
function covers(entry: BaseEntry, own: BaseEntry): boolean {
  if (isSameRegistration(entry, own)) return true
  if (!isLock(own) || compareEntries(entry, own) !== 0) return false
  return !isLock(entry) || compareRounds(entry, own) > 0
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
