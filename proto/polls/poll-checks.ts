/** Verifies polls, tickets and ballots. This is separate from decoding them because the BLS code is large. */
import { equalBytes } from '../basics/bytes.js'
import { RefusedError } from '../errors.js'
import type { Manifest } from '../members/manifest.js'
import { markAsVerified, type SignatureVerifier, type Verified } from '../signatures/signatures.js'
import { type Ballot, type PollTicket, ticketBytesToBlindSign, voteSigningBytes } from './ballot.js'
import { isKeyProven, isSignedBy } from './blind-signatures.js'
import {
  keyProofContext,
  keysPerMember,
  type PollFile,
  type PollHead,
  type PollKey,
  pollKeySigningBytes,
  verifyPollHead,
} from './poll-file.js'

/**
 * A function that verifies whether the holders of all the given BLS keys have jointly signed a message. It is either
 * the JavaScript implementation `isSignedBy` or a faster equivalent.
 */
export type CheckSigners = typeof isSignedBy

/**
 * Whether a poll key is signed with this node key and has a valid proof of its secret.
 * @param day For a pass, the number of days since its first day.
 */
export function isValidPollKey(
  nodeKey: Uint8Array,
  poll: Pick<PollHead, 'id'>,
  day: number,
  key: PollKey,
  signatures: SignatureVerifier,
): boolean {
  return isKeySigned(nodeKey, poll, day, key, signatures) && isKeyProvenFor(poll, day, key)
}

function isKeySigned(
  nodeKey: Uint8Array,
  poll: Pick<PollHead, 'id'>,
  day: number,
  { key, proof, signature }: PollKey,
  signatures: SignatureVerifier,
): boolean {
  return signatures.verifyEd25519(
    nodeKey,
    pollKeySigningBytes(poll, day, { key, proof }),
    signature,
  )
}

function isKeyProvenFor(poll: Pick<PollHead, 'id'>, day: number, { key, proof }: PollKey): boolean {
  return isKeyProven(key, keyProofContext(poll, day), proof)
}

type ManifestOfPoll = Pick<Manifest, 'federationId' | 'epoch' | 'members' | 'quorum'>

/**
 * Verifies every signature and key in a poll file against the members of its epoch. It takes about 6 ms per key.
 * @throws RefusedError `bad-signature`, `wrong-federation`, `malformed`
 */
export function verifyPollFile(
  file: PollFile,
  manifest: ManifestOfPoll,
  signatures: SignatureVerifier,
): Verified<PollFile> {
  const steps = verifyPollFileInSteps(file, manifest, signatures)
  for (;;) {
    const { done, value } = steps.next()
    if (done) return value
  }
}

/** Like `verifyPollFile`, but yields after each key, so that the caller can serve other requests meanwhile. */
export function* verifyPollFileInSteps(
  file: PollFile,
  manifest: ManifestOfPoll,
  signatures: SignatureVerifier,
): Generator<undefined, Verified<PollFile>> {
  const { head, members } = file
  if (!equalBytes(head.federationId, manifest.federationId)) {
    throw new RefusedError('wrong-federation', 'This poll belongs to another community.')
  }
  if (head.epoch !== manifest.epoch) throw malformedError('This poll is of another epoch.')
  verifyPollHead(file, signatures)
  if (members.length < manifest.quorum)
    throw malformedError('Too few members take part in this poll.')
  const keys = members.flatMap(({ member, keys }) => keys.map((key, day) => ({ member, key, day })))
  // Check the cheap signatures first, so that only members can make a node verify an expensive invalid proof.
  for (const { member, key, day } of keys) {
    const nodeKey = manifest.members[member]?.nodeKey
    const isSigned = nodeKey !== undefined && isKeySigned(nodeKey, head, day, key, signatures)
    if (!isSigned) throw invalidKeyError()
  }
  for (const { key, day } of keys) {
    if (!isKeyProvenFor(head, day, key)) throw invalidKeyError()
    yield
  }
  return markAsVerified(file)
}

function invalidKeyError(): RefusedError {
  return new RefusedError('bad-signature', 'A key of this poll is not its member’s.')
}

/**
 * Whether a quorum of the poll's members has signed the ticket.
 * @param quorum The quorum size of the poll's epoch.
 */
export function isValidTicket(
  file: PollFile,
  ticket: PollTicket,
  quorum: number,
  check: CheckSigners = isSignedBy,
): boolean {
  const { day, signers, signature } = ticket
  if (signers.length !== quorum || day >= keysPerMember(file.head)) return false
  const keys: Uint8Array[] = []
  for (const signer of signers) {
    const key = file.members.find(({ member }) => member === signer)?.keys[day]?.key
    if (key === undefined) return false
    keys.push(key)
  }
  return check(keys, ticketBytesToBlindSign(file, ticket), signature)
}

/**
 * Whether a ballot is valid for this poll. To be counted, it must also have arrived in time, and its key must vote only
 * once.
 */
export function isValidBallot(
  file: PollFile,
  { ticket, choice, signature }: Ballot,
  quorum: number,
  signatures: SignatureVerifier,
  check?: CheckSigners,
): boolean {
  if (file.head.kind !== 'vote' || choice >= file.head.choices.length) return false
  const signed = voteSigningBytes(file, choice)
  if (!signatures.verifyEd25519(ticket.key, signed, signature)) return false
  return isValidTicket(file, ticket, quorum, check)
}

function malformedError(message: string): RefusedError {
  return new RefusedError('malformed', message)
}
