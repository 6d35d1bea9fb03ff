/**
 * The poll file: the public description of a poll, or of a service's passes. It holds the head (the question, the
 * organiser and the dates) and the keys that members have generated for it. See docs/protocol/polls.md.
 */

import { asPlainUint8Array, uint32BigEndianBytes } from '../basics/bytes.js'
import { dayMs } from '../basics/days.js'
import { decodeCanonical, encode, expectLength, expectStrictlyAscending } from '../codec.js'
import { RefusedError } from '../errors.js'
import {
  ageDaysMax,
  blsKeyBytes,
  choiceLengthMax,
  choicesMax,
  choicesMin,
  hashBytes,
  keyProofBytes,
  membersMax,
  ownerKeyBytes,
  passDaysMax,
  pollDaysMax,
  pollFileBytesMax,
  pollHeadBytesMax,
  questionLengthMax,
  signatureBytes,
  timeMsMax,
} from '../limits.js'
import { expectNormalName } from '../names/names.js'
import { domainSeparatedBytes, domainSeparatedHash } from '../signatures/domains.js'
import { markAsVerified, type SignatureVerifier, type Verified } from '../signatures/signatures.js'
import * as wire from '../wire.js'

export interface PollHeadContent {
  readonly federationId: Uint8Array
  /** The epoch whose members issue tickets and store ballots. */
  readonly epoch: number
  /** The organiser's name. `device` is the key of its device that signs the head. */
  readonly organiser: string
  readonly device: Uint8Array
  readonly kind: 'vote' | 'pass'
  /** The question. For a pass, it says what the pass is for. */
  readonly question: string
  /** The options to vote for. A pass has none. */
  readonly choices: readonly string[]
  /** The first day, in UTC days since 1970 (see `dayOf`). Both it and `lastDay` are included. */
  readonly firstDay: number
  readonly lastDay: number
  /** The minimum age in days that a name needs to get a ticket. */
  readonly ageDays: number
  /** 32 random bytes. */
  readonly random: Uint8Array
}

export interface PollHead extends PollHeadContent {
  readonly bytes: Uint8Array
  readonly id: Uint8Array
}

export interface SignedPollHead {
  readonly head: PollHead
  readonly signature: Uint8Array
}

/** A member's key for a vote, or for one day of a pass. */
export interface PollKey {
  readonly key: Uint8Array
  /** The proof that the member knows the key's secret. */
  readonly proof: Uint8Array
  /** The signature of the member's node key. */
  readonly signature: Uint8Array
}

export interface PollMember {
  /** The member's index in the manifest. */
  readonly member: number
  readonly keys: readonly PollKey[]
}

export interface PollFile extends SignedPollHead {
  readonly members: readonly PollMember[]
  readonly bytes: Uint8Array
  /** The hash of the file, which the poll's link contains. */
  readonly hash: Uint8Array
}

/** Returns the time at which voting ends or the last passes expire, in milliseconds since 1970. */
export function pollEndMs({ lastDay }: Pick<PollHeadContent, 'lastDay'>): number {
  return (lastDay + 1) * dayMs
}

/**
 * Returns the last day on which a name may have been claimed to get a ticket. A name must have the minimum age when the
 * first day begins, so a name that reaches it during that day is too young.
 * @param day For a pass, the number of days since its first day.
 */
export function lastEligibleDay(
  { firstDay, ageDays }: Pick<PollHeadContent, 'firstDay' | 'ageDays'>,
  day = 0,
): number {
  return firstDay + day - ageDays - 1
}

/** Returns whether a member has keys in the file. A member that missed the poll's creation has none. */
export function hasKeysIn({ members }: Pick<PollFile, 'members'>, member: number): boolean {
  return members.some((one) => one.member === member)
}

/** Returns the number of keys that each member generates: one for a vote, and one per day for a pass. */
export function keysPerMember({ kind, firstDay, lastDay }: PollHeadContent): number {
  return kind === 'vote' ? 1 : lastDay - firstDay + 1
}

/**
 * Encodes and validates a poll head.
 * @throws RefusedError `malformed` if receivers would refuse it.
 */
export function encodePollHead(content: PollHeadContent): PollHead {
  const { kind, choices, ...others } = content
  return decodePollHead(
    encode(wire.PollHead, { ...others, isPass: kind === 'pass', choices: [...choices] }),
  )
}

/**
 * Decodes and validates a poll head.
 * @throws RefusedError `malformed`, `oversized`, `invalid-name`
 */
export function decodePollHead(received: Uint8Array): PollHead {
  const bytes = asPlainUint8Array(received)
  const one = decodeCanonical(wire.PollHead, bytes, pollHeadBytesMax, 'Poll')
  const { isPass, question, choices, firstDay, lastDay, ageDays } = one
  const fault =
    describeQuestionProblem(question) ?? (isPass ? undefined : describeChoicesProblem(choices))
  if (fault !== undefined) throw malformedError(fault)
  if (isPass && choices.length > 0) throw malformedError('A pass has no choices.')
  const days = lastDay - firstDay + 1
  const daysMax = isPass ? passDaysMax : pollDaysMax
  if (days < 1 || days > daysMax)
    throw malformedError(`A poll can be open for 1 to ${daysMax} days.`)
  // Formatting a date this late would throw.
  if (pollEndMs(one) > timeMsMax) throw malformedError('This date does not exist.')
  if (ageDays > ageDaysMax)
    throw malformedError(`The minimum age of names must be 0 to ${ageDaysMax} days.`)
  return {
    bytes,
    id: domainSeparatedHash('poll', bytes),
    federationId: expectLength(one.federationId, hashBytes, 'Federation id'),
    epoch: one.epoch,
    organiser: expectNormalName(one.organiser),
    device: expectLength(one.device, ownerKeyBytes, 'Device key'),
    kind: isPass ? 'pass' : 'vote',
    question,
    choices,
    firstDay,
    lastDay,
    ageDays,
    random: expectLength(one.random, hashBytes, 'Random number of a poll'),
  }
}

/** Returns an error message if a poll's question is invalid. Open (non-anonymous) polls follow the same rule. */
export function describeQuestionProblem(question: string): string | undefined {
  const isValid = question.trim() !== '' && question.length <= questionLengthMax
  return isValid ? undefined : `The question must have 1 to ${questionLengthMax} characters.`
}

/** Returns an error message if a poll's choices are invalid. Open (non-anonymous) polls follow the same rule. */
export function describeChoicesProblem(choices: readonly string[]): string | undefined {
  if (choices.length < choicesMin || choices.length > choicesMax) {
    return `A poll must have ${choicesMin} to ${choicesMax} choices.`
  }
  if (choices.some((one) => one.trim() === '' || one.length > choiceLengthMax)) {
    return `A choice must have 1 to ${choiceLengthMax} characters.`
  }
  return new Set(choices).size < choices.length ? 'The choices must be different.' : undefined
}

/** Returns the bytes that the organiser's device signs. */
export function pollSigningBytes({ bytes }: Pick<PollHead, 'bytes'>): Uint8Array {
  return domainSeparatedBytes('poll', bytes)
}

/**
 * Verifies the signature against the device key in the head. It does not check that the device belongs to the
 * organiser.
 * @throws RefusedError `bad-signature`
 */
export function verifyPollHead(
  { head, signature }: SignedPollHead,
  signatures: SignatureVerifier,
): Verified<SignedPollHead> {
  if (!signatures.verifyP256(head.device, pollSigningBytes(head), signature)) {
    throw new RefusedError('bad-signature', 'The poll is not signed by its organiser.')
  }
  return markAsVerified({ head, signature })
}

// ---------------------------------------------------------------- keys

/** Returns the context that binds a key's proof to one poll and day. */
export function keyProofContext({ id }: Pick<PollHead, 'id'>, day: number): Uint8Array {
  return domainSeparatedHash('poll-key', id, uint32BigEndianBytes(day))
}

/** Returns the bytes that a member signs with its node key to certify its poll key. */
export function pollKeySigningBytes(
  poll: Pick<PollHead, 'id'>,
  day: number,
  { key, proof }: Omit<PollKey, 'signature'>,
): Uint8Array {
  return domainSeparatedBytes('poll-key', keyProofContext(poll, day), key, proof)
}

export function pollKeyToWire({ key, proof, signature }: PollKey): PollKey {
  return { key, proof, signature }
}

/**
 * Converts a poll key from its wire form, without verifying it.
 * @throws RefusedError `malformed`
 */
export function readPollKey(one: wire.PollKey.$Properties): PollKey {
  const none = new Uint8Array()
  return {
    key: expectLength(one.key ?? none, blsKeyBytes, 'Key for a poll'),
    proof: expectLength(one.proof ?? none, keyProofBytes, 'Proof of a key'),
    signature: expectLength(one.signature ?? none, signatureBytes, 'Signature of a key'),
  }
}

// ---------------------------------------------------------------- files

/**
 * Encodes and validates a poll file.
 * @throws RefusedError `malformed` if receivers would refuse it.
 */
export function encodePollFile(
  { head, signature }: SignedPollHead,
  members: readonly PollMember[],
): PollFile {
  const inWire = members.map(({ member, keys }) => ({ member, keys: keys.map(pollKeyToWire) }))
  return decodePollFile(encode(wire.PollFile, { head: head.bytes, signature, members: inWire }))
}

/**
 * Decodes a poll file and validates its shape. `verifyPollFile` in poll-checks.ts verifies its signatures and keys.
 * @throws RefusedError `malformed`, `oversized`, `invalid-name`
 */
export function decodePollFile(received: Uint8Array): PollFile {
  const bytes = asPlainUint8Array(received)
  const one = decodeCanonical(wire.PollFile, bytes, pollFileBytesMax, 'Poll file')
  const head = decodePollHead(one.head)
  const members = one.members.map((entry): PollMember => {
    const keys = (entry.keys ?? []).map(readPollKey)
    if (keys.length !== keysPerMember(head))
      throw malformedError('A member has another number of keys.')
    return { member: entry.member ?? 0, keys }
  })
  const sorted = expectStrictlyAscending(
    members,
    ({ member }) => uint32BigEndianBytes(member),
    membersMax,
    'Members',
  )
  if (sorted.some(({ member }) => member >= membersMax))
    throw malformedError('There is no such member.')
  return {
    bytes,
    hash: domainSeparatedHash('poll-file', bytes),
    head,
    signature: expectLength(one.signature, signatureBytes, 'Signature of a poll'),
    members,
  }
}

function malformedError(message: string): RefusedError {
  return new RefusedError('malformed', message)
}
