/**
 * A poll, or the passes of a service, as everybody reads it: what is asked, by whom, and the keys that members have made for it.
 * docs/protocol/polls.md.
 */

import { plainBytes, uint32Bytes } from '../basics/bytes.js'
import { dayMs } from '../basics/days.js'
import { decodeExact, encode, expectLength, expectRising } from '../codec.js'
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
import { type Signatures, type Verified, verified } from '../signatures/signatures.js'
import { domainBytes, domainHash } from '../signatures/signing.js'
import * as wire from '../wire.js'

export interface PollHeadContent {
  readonly federationId: Uint8Array
  /** Whose members give tickets and hold ballots. */
  readonly epoch: number
  /** A name, and its device that signs. */
  readonly organiser: string
  readonly device: Uint8Array
  readonly kind: 'vote' | 'pass'
  /** Of a pass: what it is for. */
  readonly question: string
  /** Of a pass: none. */
  readonly choices: readonly string[]
  /** Days since 1970 in UTC, both included: `dayOf`. */
  readonly firstDay: number
  readonly lastDay: number
  /** Names younger than that get no ticket. */
  readonly ageDays: number
  /** 32 bytes. */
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
  /** That the member knows its secret. */
  readonly proof: Uint8Array
  /** Of the node key. */
  readonly signature: Uint8Array
}

export interface PollMember {
  /** Its place in the manifest. */
  readonly member: number
  readonly keys: readonly PollKey[]
}

export interface PollFile extends SignedPollHead {
  readonly members: readonly PollMember[]
  readonly bytes: Uint8Array
  /** What its link names. */
  readonly hash: Uint8Array
}

/** Until when votes are taken, or passes are good. */
export function endOf({ lastDay }: Pick<PollHeadContent, 'lastDay'>): number {
  return (lastDay + 1) * dayMs
}

/**
 * Returns the last day on which a name may have been claimed to get a ticket. A name must have the minimum age when the first day
 * begins, so a name that reaches it during that day is too young.
 * @param day of a pass: days since its first one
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

/** How many keys each member makes. */
export function keysOf({ kind, firstDay, lastDay }: PollHeadContent): number {
  return kind === 'vote' ? 1 : lastDay - firstDay + 1
}

/** @throws RefusedError `malformed` for what readers would refuse */
export function encodePollHead(content: PollHeadContent): PollHead {
  const { kind, choices, ...others } = content
  return decodePollHead(
    encode(wire.PollHead, { ...others, isPass: kind === 'pass', choices: [...choices] }),
  )
}

/** @throws RefusedError `malformed`, `oversized`, `invalid-name` */
export function decodePollHead(received: Uint8Array): PollHead {
  const bytes = plainBytes(received)
  const one = decodeExact(wire.PollHead, bytes, pollHeadBytesMax, 'Poll')
  const { isPass, question, choices, firstDay, lastDay, ageDays } = one
  const fault = questionFault(question) ?? (isPass ? undefined : choicesFault(choices))
  if (fault !== undefined) throw malformed(fault)
  if (isPass && choices.length > 0) throw malformed('A pass has no choices.')
  const days = lastDay - firstDay + 1
  const daysMax = isPass ? passDaysMax : pollDaysMax
  if (days < 1 || days > daysMax) throw malformed(`A poll can be open for 1 to ${daysMax} days.`)
  // Whoever showed such days would fail.
  if (endOf(one) > timeMsMax) throw malformed('This date does not exist.')
  if (ageDays > ageDaysMax)
    throw malformed(`The minimum age of names must be 0 to ${ageDaysMax} days.`)
  return {
    bytes,
    id: domainHash('poll', bytes),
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

/** What is wrong with a question, as a sentence. Open polls have the same rule. */
export function questionFault(question: string): string | undefined {
  const isOne = question.trim() !== '' && question.length <= questionLengthMax
  return isOne ? undefined : `The question must have 1 to ${questionLengthMax} characters.`
}

/** The same of the choices. */
export function choicesFault(choices: readonly string[]): string | undefined {
  if (choices.length < choicesMin || choices.length > choicesMax) {
    return `A poll must have ${choicesMin} to ${choicesMax} choices.`
  }
  if (choices.some((one) => one.trim() === '' || one.length > choiceLengthMax)) {
    return `A choice must have 1 to ${choiceLengthMax} characters.`
  }
  return new Set(choices).size < choices.length ? 'The choices must be different.' : undefined
}

/** What the organiser's device signs. */
export function pollSigningBytes({ bytes }: Pick<PollHead, 'bytes'>): Uint8Array {
  return domainBytes('poll', bytes)
}

/**
 * Checks the signature of the device that the head names. Not checked: whether that device is the organiser's.
 * @throws RefusedError `bad-signature`
 */
export function verifyPollHead(
  { head, signature }: SignedPollHead,
  signatures: Signatures,
): Verified<SignedPollHead> {
  if (!signatures.verifyP256(head.device, pollSigningBytes(head), signature)) {
    throw new RefusedError('bad-signature', 'The poll is not signed by its organiser.')
  }
  return verified({ head, signature })
}

// ---------------------------------------------------------------- keys

/** What the proof of a key is about. */
export function keyContext({ id }: Pick<PollHead, 'id'>, day: number): Uint8Array {
  return domainHash('poll-key', id, uint32Bytes(day))
}

/** What the node key signs. */
export function pollKeySigningBytes(
  poll: Pick<PollHead, 'id'>,
  day: number,
  { key, proof }: Omit<PollKey, 'signature'>,
): Uint8Array {
  return domainBytes('poll-key', keyContext(poll, day), key, proof)
}

export function pollKeyToWire({ key, proof, signature }: PollKey): PollKey {
  return { key, proof, signature }
}

/** @throws RefusedError `malformed` */
export function readPollKey(one: wire.PollKey.$Properties): PollKey {
  const none = new Uint8Array()
  return {
    key: expectLength(one.key ?? none, blsKeyBytes, 'Key for a poll'),
    proof: expectLength(one.proof ?? none, keyProofBytes, 'Proof of a key'),
    signature: expectLength(one.signature ?? none, signatureBytes, 'Signature of a key'),
  }
}

// ---------------------------------------------------------------- files

/** @throws RefusedError `malformed` for what readers would refuse */
export function encodePollFile(
  { head, signature }: SignedPollHead,
  members: readonly PollMember[],
): PollFile {
  const inWire = members.map(({ member, keys }) => ({ member, keys: keys.map(pollKeyToWire) }))
  return decodePollFile(encode(wire.PollFile, { head: head.bytes, signature, members: inWire }))
}

/**
 * Reads a file and checks its shape only: `verifyPollFile` in poll-checks.ts does the rest.
 * @throws RefusedError `malformed`, `oversized`, `invalid-name`
 */
export function decodePollFile(received: Uint8Array): PollFile {
  const bytes = plainBytes(received)
  const one = decodeExact(wire.PollFile, bytes, pollFileBytesMax, 'Poll file')
  const head = decodePollHead(one.head)
  const members = one.members.map((entry): PollMember => {
    const keys = (entry.keys ?? []).map(readPollKey)
    if (keys.length !== keysOf(head)) throw malformed('A member has another number of keys.')
    return { member: entry.member ?? 0, keys }
  })
  const places = expectRising(members, ({ member }) => uint32Bytes(member), membersMax, 'Members')
  if (places.some(({ member }) => member >= membersMax)) throw malformed('There is no such member.')
  return {
    bytes,
    hash: domainHash('poll-file', bytes),
    head,
    signature: expectLength(one.signature, signatureBytes, 'Signature of a poll'),
    members,
  }
}

function malformed(sentence: string): RefusedError {
  return new RefusedError('malformed', sentence)
}
