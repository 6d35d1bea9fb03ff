/**
 * The epoch close (CLOSE): a member's final statement in an epoch. It commits to the member's certificates and locks,
 * which are its content. On the wire an epoch close is called `closing`, and its content `cover`. See
 * docs/protocol/epochs.md, "Epoch close".
 */
import { bytesToHex, compareBytes, equalBytes } from '../basics/bytes.js'
import {
  decodeCanonical,
  encode,
  expectLength,
  expectPresent,
  expectSafeInteger,
} from '../codec.js'
import { RefusedError } from '../errors.js'
import {
  closeContentPartBytesMax,
  epochCloseBytesMax,
  hashBytes,
  membersMax,
  signatureBytes,
} from '../limits.js'
import {
  expectQuorumOfVoteProofs,
  expectSameFederation,
  type ManifestChain,
  verifyMemberStatement,
  votingManifestAt,
} from '../members/manifest.js'
import {
  type Registration,
  readRegistration,
  registrationToWire,
  verifyOwnerSignature,
} from '../names/registration.js'
import { domainSeparatedBytes, domainSeparatedHash } from '../signatures/domains.js'
import {
  markAsVerified,
  type SignatureVerifier,
  type Signer,
  type Verified,
} from '../signatures/signatures.js'
import * as wire from '../wire.js'
import { IncrementalMerkleTree, leafHash } from './merkle.js'
import { isSortedBySlot, treeRootAndCount } from './sorted-tree.js'
import { proofToWire, readProof, type VoteProof } from './votes.js'

/** A decided slot, with the id of the registration that was certified for it. */
export interface CertifiedSlot {
  readonly slot: Uint8Array
  readonly id: Uint8Array
}

/**
 * The registration on which a member is locked in an undecided slot, with the quorum of prevotes that proves the lock.
 */
export interface SlotLock {
  readonly registration: Registration
  readonly epoch: number
  readonly round: number
  readonly prevotes: readonly VoteProof[]
}

/** The summary of a lock that forms a leaf in the Merkle tree of locks. */
export interface LockEntry {
  readonly slot: Uint8Array
  readonly epoch: number
  readonly round: number
  /** The hash of the whole `Lock`. */
  readonly hash: Uint8Array
}

/**
 * A list of certified slots. There may be millions, so it can be packed in memory or on disk instead of being an array.
 */
export interface CertifiedList extends Iterable<CertifiedSlot> {
  readonly length: number
  slice(from: number, to: number): readonly CertifiedSlot[]
}

/** The content of an epoch close: the member's certified slots and locks, both sorted by slot. */
export interface CloseContent {
  readonly certified: CertifiedList
  readonly locks: readonly SlotLock[]
}

/** The content of an epoch close, or a part of it, in the form in which it is sent. */
export interface CloseContentPart extends CloseContent {
  readonly certified: readonly CertifiedSlot[]
}

export interface UnsignedEpochClose {
  readonly federationId: Uint8Array
  readonly epoch: number
  /** The member's index in the epoch's manifest. */
  readonly member: number
  readonly certifiedRoot: Uint8Array
  readonly certifiedCount: number
  readonly locksRoot: Uint8Array
  readonly locksCount: number
}

export interface EpochClose extends UnsignedEpochClose {
  /** The exact signed bytes. */
  readonly bytes: Uint8Array
  readonly signature: Uint8Array
}

export function certifiedSlotLeafHash({ slot, id }: CertifiedSlot): Uint8Array {
  if (slot.length !== hashBytes || id.length !== hashBytes)
    throw new RangeError('Not a slot and id')
  // Write the protobuf encoding of the two 32-byte fields directly. This runs once for every name, so it must be fast.
  certifiedLeafBuffer.set(slot, 2)
  certifiedLeafBuffer.set(id, 4 + hashBytes)
  return leafHash('certified-leaf', certifiedLeafBuffer)
}

const certifiedLeafBuffer = new Uint8Array(2 * (2 + hashBytes))
certifiedLeafBuffer.set([0x0a, hashBytes])
certifiedLeafBuffer.set([0x12, hashBytes], 2 + hashBytes)

export function lockLeafHash({ slot, epoch, round, hash }: LockEntry): Uint8Array {
  return leafHash('lock-leaf', encode(wire.LockEntry, { slot, epoch, round, hash }))
}

export function toHashedLockEntry(lock: SlotLock): LockEntry {
  const { registration, epoch, round } = lock
  const hash = domainSeparatedHash('lock', encode(wire.Lock, lockToWire(lock)))
  return { slot: registration.slot, epoch, round, hash }
}

function lockToWire(lock: SlotLock): wire.Lock.$Properties {
  return {
    registration: registrationToWire(lock.registration),
    epoch: lock.epoch,
    round: lock.round,
    prevotes: lock.prevotes.map(proofToWire),
  }
}

type CloseContentSummary = Pick<
  UnsignedEpochClose,
  'certifiedRoot' | 'certifiedCount' | 'locksRoot' | 'locksCount'
>

/**
 * Returns the Merkle roots and counts of an epoch close's content.
 * @throws RangeError unless both lists are sorted by slot.
 */
export function summariseCloseContent({ certified, locks }: CloseContent): CloseContentSummary {
  const names = new CertifiedSlotHasher()
  for (const pair of certified) names.add(pair)
  return summariseHashedContent(names, locks)
}

/**
 * Like `summariseCloseContent`, for certified slots that are already hashed.
 * @throws RangeError unless both lists are sorted by slot.
 */
export function summariseHashedContent(
  names: CertifiedSlotHasher,
  locks: readonly SlotLock[],
): CloseContentSummary {
  const entries = locks.map(toHashedLockEntry)
  if (!names.isSorted || !isSortedBySlot(entries)) {
    throw new RangeError('What a CLOSE covers is by rising slot')
  }
  const lockTree = treeRootAndCount(entries, lockLeafHash)
  return {
    certifiedRoot: names.root,
    certifiedCount: names.count,
    locksRoot: lockTree.root,
    locksCount: lockTree.count,
  }
}

/** Computes the Merkle root of certified slots that are added one by one, and tracks whether they are sorted. */
export class CertifiedSlotHasher {
  readonly #tree = new IncrementalMerkleTree()
  #last: Uint8Array | undefined
  count = 0
  isSorted = true

  add(pair: CertifiedSlot): void {
    if (this.#last !== undefined && compareBytes(this.#last, pair.slot) >= 0) this.isSorted = false
    this.#last = pair.slot
    this.count += 1
    this.#tree.add(certifiedSlotLeafHash(pair))
  }

  get root(): Uint8Array {
    return this.#tree.root
  }
}

/**
 * Signs an epoch close.
 * @param signer Holds the voting key of the epoch. The caller erases that key afterwards.
 */
export function signEpochClose(content: UnsignedEpochClose, signer: Signer): EpochClose {
  const bytes = encode(wire.Closing, content)
  return { ...content, bytes, signature: signer.sign(domainSeparatedBytes('closing', bytes)) }
}

export function epochCloseToWire(message: EpochClose): wire.SignedClosing.$Properties {
  return { closing: message.bytes, signature: message.signature }
}

export function encodeEpochClose(message: EpochClose): Uint8Array {
  return encode(wire.SignedClosing, epochCloseToWire(message))
}

/**
 * Decodes a signed epoch close, without verifying it.
 * @throws RefusedError `malformed`, `oversized`
 */
export function decodeEpochClose(bytes: Uint8Array): EpochClose {
  return readEpochClose(
    decodeCanonical(wire.SignedClosing, bytes, 2 * epochCloseBytesMax, 'Signed closing'),
  )
}

/**
 * Converts a signed epoch close from its wire form, without verifying it.
 * @throws RefusedError `malformed`, `oversized`
 */
export function readEpochClose(
  signed: wire.SignedClosing.$Properties | null | undefined,
): EpochClose {
  const { closing, signature } = expectPresent(signed, 'Signed closing')
  const bytes = closing ?? new Uint8Array()
  const message = decodeCanonical(wire.Closing, bytes, epochCloseBytesMax, 'Closing')
  return {
    bytes,
    signature: expectLength(signature ?? new Uint8Array(), signatureBytes, 'Closing signature'),
    federationId: expectLength(message.federationId, hashBytes, 'Federation id'),
    epoch: message.epoch,
    member: message.member,
    certifiedRoot: expectLength(message.certifiedRoot, hashBytes, 'Certified root'),
    certifiedCount: expectSafeInteger(message.certifiedCount, 'Certified count'),
    locksRoot: expectLength(message.locksRoot, hashBytes, 'Locks root'),
    locksCount: expectSafeInteger(message.locksCount, 'Locks count'),
  }
}

/**
 * Verifies the signature of an epoch close. `verifyCloseContent` checks its content.
 * @throws RefusedError `wrong-federation`, `unknown-epoch`, `bad-signature`
 */
export function verifyEpochClose(
  message: EpochClose,
  chain: ManifestChain,
  signatures: SignatureVerifier,
): Verified<EpochClose> {
  return verifyMemberStatement(message, 'closing', chain, signatures)
}

/**
 * Verifies the fetched content of an epoch close: it hashes to the signed roots, it is sorted by slot, no certified
 * slot is also locked, and every lock is proved. An epoch close counts only after this check (docs/protocol/epochs.md,
 * "Content of an epoch close").
 *
 * It does not check the certificates that `certified` refers to, nor the predecessors of the registrations.
 * @throws RefusedError `malformed`, `wrong-federation`, `unknown-epoch`, `bad-signature`
 */
export function verifyCloseContent<Covered extends CloseContent>(
  closing: Verified<EpochClose>,
  content: Covered,
  chain: ManifestChain,
  signatures: SignatureVerifier,
): Verified<Covered> {
  const checking = verifyCloseContentInSteps(closing, content, {
    chain,
    signatures,
    atOnce: Number.MAX_SAFE_INTEGER,
  })
  for (let step = checking.next(); ; step = checking.next()) if (step.done) return step.value
}

/**
 * Like `verifyCloseContent`, but yields after every `atOnce` certified slots, or after a number of locks that costs as
 * much.
 */
export function* verifyCloseContentInSteps<Covered extends CloseContent>(
  closing: Verified<EpochClose>,
  content: Covered,
  {
    chain,
    signatures,
    atOnce,
  }: {
    readonly chain: ManifestChain
    readonly signatures: SignatureVerifier
    readonly atOnce: number
  },
): Generator<undefined, Verified<Covered>, unknown> {
  const { certified, locks } = content
  // Compare the counts before hashing anything, because any peer can forward an epoch close with content of any size.
  if (certified.length !== closing.certifiedCount || locks.length !== closing.locksCount) {
    throw contentMismatchError()
  }
  const entries = locks.map(toHashedLockEntry)
  const lockTree = treeRootAndCount(entries, lockLeafHash)
  if (!equalBytes(lockTree.root, closing.locksRoot)) throw contentMismatchError()
  const locked = new Set(entries.map(({ slot }) => bytesToHex(slot)))
  let isDecidedLocked = false
  const names = new CertifiedSlotHasher()
  for (const pair of certified) {
    if (names.count > 0 && names.count % atOnce === 0) yield
    names.add(pair)
    if (locked.size > 0 && locked.has(bytesToHex(pair.slot))) isDecidedLocked = true
  }
  if (!equalBytes(names.root, closing.certifiedRoot)) throw contentMismatchError()
  if (!names.isSorted || !isSortedBySlot(entries)) {
    throw new RefusedError('malformed', 'Closing: what it covers is not by rising slot.')
  }
  if (isDecidedLocked) throw new RefusedError('malformed', 'Closing: a certified slot is locked.')
  const locksAtOnce = Math.ceil(atOnce / lockCostInNames)
  for (const [i, lock] of locks.entries()) {
    if (i > 0 && i % locksAtOnce === 0) yield
    if (lock.epoch > closing.epoch) {
      throw new RefusedError('malformed', 'Closing: a lock is of a later epoch.')
    }
    verifyLock(lock, chain, signatures)
  }
  return markAsVerified(content)
}

/**
 * The cost of verifying a lock, in hashed names. A lock has about four signatures, which are far more expensive than
 * hashes.
 */
const lockCostInNames = 256

function contentMismatchError(): RefusedError {
  return new RefusedError('malformed', 'Closing: this is not what it covers.')
}

/**
 * Verifies the owner's signature and the quorum of prevotes of a lock.
 * @throws RefusedError `wrong-federation`, `unknown-epoch`, `bad-signature`, `malformed`
 */
export function verifyLock(
  lock: SlotLock,
  chain: ManifestChain,
  signatures: SignatureVerifier,
): Verified<SlotLock> {
  const { registration, epoch, round, prevotes } = lock
  const { federationId, slot, id } = registration
  expectSameFederation(federationId, chain, 'lock')
  if (registration.epoch > epoch) {
    throw new RefusedError('malformed', 'The lock is older than the epoch that its claim names.')
  }
  const manifest = votingManifestAt(chain, epoch)
  verifyOwnerSignature(registration, signatures)
  const vote = { federationId, epoch, slot, round, phase: 'prevote', value: id } as const
  expectQuorumOfVoteProofs(vote, prevotes, manifest, signatures)
  return markAsVerified(lock)
}

/** Encodes any consecutive part of an epoch close's content. */
export function encodeCloseContentPart({ certified, locks }: CloseContentPart): Uint8Array {
  return encode(wire.ClosingPart, {
    certified: certified.map(({ slot, id }) => ({ slot, id })),
    locks: locks.map(lockToWire),
  })
}

/**
 * Decodes a part of an epoch close's content.
 * @throws RefusedError `malformed`, `oversized`, `invalid-name`, `invalid-registration`
 */
export function decodeCloseContentPart(bytes: Uint8Array): CloseContentPart {
  const message = decodeCanonical(wire.ClosingPart, bytes, closeContentPartBytesMax, 'Closing part')
  return { certified: message.certified.map(readCertifiedSlot), locks: message.locks.map(readLock) }
}

export function readCertifiedSlot(
  message: wire.CertifiedSlot.$Properties | null | undefined,
): CertifiedSlot {
  const { slot, id } = expectPresent(message, 'Certified slot')
  return {
    slot: expectLength(slot ?? new Uint8Array(), hashBytes, 'Slot'),
    id: expectLength(id ?? new Uint8Array(), hashBytes, 'Certified id'),
  }
}

export function readLockEntry(message: wire.LockEntry.$Properties | null | undefined): LockEntry {
  const { slot, epoch, round, hash } = expectPresent(message, 'Lock entry')
  return {
    slot: expectLength(slot ?? new Uint8Array(), hashBytes, 'Slot'),
    epoch: epoch ?? 0,
    round: round ?? 0,
    hash: expectLength(hash ?? new Uint8Array(), hashBytes, 'Lock hash'),
  }
}

function readLock(message: wire.Lock.$Properties): SlotLock {
  const prevotes = message.prevotes ?? []
  if (prevotes.length > membersMax) {
    throw new RefusedError('malformed', 'Lock: too many prevotes.')
  }
  return {
    registration: readRegistration(message.registration),
    epoch: message.epoch ?? 0,
    round: message.round ?? 0,
    prevotes: prevotes.map(readProof),
  }
}
