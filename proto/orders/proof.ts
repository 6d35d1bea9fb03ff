/**
 * Verifies the proof that a quorum has ordered one entry. This is all that clients need to know about orders. See
 * docs/protocol/orders.md, "Proofs".
 */
import { decodeCanonical, expectTimestampMs } from '../codec.js'
import { leafHash, rootFromPath } from '../decisions/merkle.js'
import { RefusedError } from '../errors.js'
import { orderEntriesMax, orderProofBytesMax } from '../limits.js'
import type { ManifestChain } from '../members/manifest.js'
import { sha256 } from '../signatures/sha256.js'
import { markAsVerified, type SignatureVerifier, type Verified } from '../signatures/signatures.js'
import * as wire from '../wire.js'
import { decodeOrderEntry, type LabelEntry, type NameEntry, type OrderEntry } from './entry.js'
import {
  type OrderRank,
  orderSigningBytes,
  readOrderApprovals,
  verifyOrderApprovals,
} from './header.js'

/** An entry with the id, time and epoch of its order. Of two about one subject, `supersedes` says which applies. */
export type OrderedEntry<Entry extends OrderEntry = OrderEntry> = Entry & OrderRank

/**
 * Decodes and verifies a proof. It cannot tell whether a later order has replaced the entry.
 * @throws RefusedError `malformed`, `oversized`, `invalid-name`, `unknown-epoch`, `old-epoch`, `bad-signature`
 */
export function openOrderProof(
  bytes: Uint8Array,
  chain: ManifestChain,
  signatures: SignatureVerifier,
): Verified<OrderedEntry> {
  const proof = decodeCanonical(wire.OrderProof, bytes, orderProofBytesMax, 'Order proof')
  const { epoch, entryCount } = proof
  const issuedAtMs = expectTimestampMs(proof.issuedAtMs, 'Time')
  const entry = decodeOrderEntry(proof.entry)
  const root = rootFromPath(
    leafHash('order-leaf', proof.entry),
    proof.index,
    entryCount,
    proof.path,
  )
  if (root === undefined || entryCount > orderEntriesMax) {
    throw new RefusedError('malformed', 'Order proof: the path is invalid.')
  }
  const { federationId } = chain[0].manifest
  const header = { federationId, epoch, issuedAtMs, entryCount, root }
  verifyOrderApprovals(header, readOrderApprovals(proof.approvals), chain, signatures)
  return markAsVerified({ ...entry, epoch, issuedAtMs, id: sha256(orderSigningBytes(header)) })
}

/**
 * Opens the proof in the answer to a lookup of `name`.
 * @throws RefusedError as `openOrderProof` does, and `malformed` if the proof is about something else
 */
export function openNameOrder(
  bytes: Uint8Array,
  name: string,
  chain: ManifestChain,
  signatures: SignatureVerifier,
): Verified<OrderedEntry<NameEntry>> {
  const entry = openOrderProof(bytes, chain, signatures)
  if (entry.kind !== 'label' && entry.name === name) return entry
  throw otherSubjectError()
}

/**
 * Opens a proof in the answer to a Labels request. It does not check that the node is a current member.
 * @throws RefusedError as `openOrderProof` does, and `malformed` if the proof is not a label
 */
export function openMemberLabel(
  bytes: Uint8Array,
  chain: ManifestChain,
  signatures: SignatureVerifier,
): Verified<OrderedEntry<LabelEntry>> {
  const entry = openOrderProof(bytes, chain, signatures)
  if (entry.kind === 'label') return entry
  throw otherSubjectError()
}

function otherSubjectError(): RefusedError {
  return new RefusedError('malformed', 'The order is about another subject.')
}
