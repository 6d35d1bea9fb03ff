/**
 * Range-based set reconciliation over certified (slot, id) pairs (Meyer, arXiv 2212.13567), by which a node that was
 * offline learns what it missed. See docs/protocol/peer-wire.md, "Compare".
 *
 * A range is all slots that begin with the same hex digits. The requester sends its count and digest for some ranges.
 * For each, the responder echoes the summary if its own is equal, lists its pairs if they are few, and otherwise sends
 * the summaries of the sixteen subranges. The requester then asks about the subranges that differ.
 *
 * Each round trip narrows a differing range by one more hex digit, until the requester sees the pairs that it lacks.
 * The responder keeps no state and learns nothing here: to find what it lacks itself, it starts its own comparison.
 * The cost grows with the difference, and equal sets cost one request. All work is bounded by the size of a request,
 * even if the peer lies.
 */
import { assert } from '../../proto/basics/assert.js'
import { bytesToHex, compareBytes, equalBytes } from '../../proto/basics/bytes.js'
import type { CertifiedSlot } from '../../proto/decisions/epoch-close.js'
import { RefusedError } from '../../proto/errors.js'
import {
  askedRangesMax,
  comparedPairsMax,
  hashBytes,
  listedPairsMax,
  messagePairsMax,
  messageRangesMax,
  rangePairsMax,
} from '../../proto/limits.js'
import { markAsVerified, type Verified } from '../../proto/signatures/signatures.js'
import {
  emptySummary,
  fanOut,
  isInRange,
  prefixDigitsMax,
  type RangePrefix,
  type RangeSet,
  type RangeSummary,
} from './range-set.js'

/** The sender's content of a range, as a summary or as a full list of pairs. */
export type SlotRange =
  | ({ readonly kind: 'summary'; readonly prefix: RangePrefix } & RangeSummary)
  | {
      readonly kind: 'pairs'
      readonly prefix: RangePrefix
      /** The pairs in ascending slot order. */
      readonly pairs: readonly CertifiedSlot[]
    }

export interface RangeMessage {
  /** The ranges in ascending prefix order. None contains another. */
  readonly ranges: readonly SlotRange[]
}

/** Two different certified ids for one slot. This violates the agreement guarantee, and syncing cannot repair it. */
export interface ConflictingCertifiedIds {
  readonly slot: Uint8Array
  readonly here: Uint8Array
  readonly there: Uint8Array
}

export interface RangeFindings {
  /** The ranges to ask about next, in ascending order. */
  readonly differing: readonly RangePrefix[]
  /** The peer's summary of each of those ranges. */
  readonly peerSummaries: ReadonlyMap<RangePrefix, RangeSummary>
  /** The pairs whose certificates must be fetched from the peer. */
  readonly missingHere: readonly CertifiedSlot[]
  /** The pairs that the peer lacks, among those that were compared. */
  readonly missingThere: readonly CertifiedSlot[]
  /** Whether the peer lacks more pairs than `missingThere` lists. */
  readonly muchMissingThere: boolean
  readonly contradictions: readonly ConflictingCertifiedIds[]
}

// ---------------------------------------------------------------- requests and answers

/**
 * Builds a request with this set's summary of each range.
 * @param prefixes Up to `askedRangesMax` prefixes in ascending order.
 */
export function buildRangeRequest(set: RangeSet, prefixes: readonly RangePrefix[]): RangeMessage {
  return { ranges: prefixes.map((prefix) => summariseRange(set, prefix)) }
}

/** Answers a range request from this set. The answer always fits one message, whatever the peer claims to have. */
export function answerRangeRequest(set: RangeSet, asked: Verified<RangeMessage>): RangeMessage {
  const ranges = asked.ranges.flatMap((range) => answerPeerRange(set, range))
  assert(ranges.length <= messageRangesMax, 'an answer always fits one message')
  return { ranges }
}

/** Answers for one range. A range with all 64 digits is never split, because it holds at most one pair. */
function answerPeerRange(set: RangeSet, theirs: SlotRange): SlotRange[] {
  const { prefix } = theirs
  const mine = summariseRange(set, prefix)
  if (theirs.kind === 'summary' && isSameSummary(mine, theirs)) return [mine]
  const requesterCount = theirs.kind === 'pairs' ? theirs.pairs.length : theirs.count
  if (mine.count <= (requesterCount === 0 ? rangePairsMax : listedPairsMax)) {
    return [{ kind: 'pairs', prefix, pairs: set.pairs(prefix) }]
  }
  return childPrefixesOf(prefix).map((child) => summariseRange(set, child))
}

/**
 * Compares a peer's answer with the current state of the set. Ranges that were equal at the time of the request are
 * skipped.
 * @throws RefusedError `malformed` if the answer does not match the request.
 */
export function compareRangeAnswer(
  set: RangeSet,
  asked: RangeMessage,
  answer: Verified<RangeMessage>,
): RangeFindings {
  const echoed = checkAnswerAndGetEchoes(asked, answer)
  const found = emptyFindings()
  for (const range of answer.ranges) {
    if (echoed.has(range)) continue
    const { prefix } = range
    const mine = set.summary(prefix)
    if (range.kind === 'summary') {
      if (isSameSummary(mine, range)) continue
      if (range.count > 0) {
        found.differing.push(prefix)
        found.peerSummaries.set(prefix, range)
        continue
      }
    }
    const theirs = range.kind === 'pairs' ? range.pairs : []
    if (mine.count > comparedPairsMax) {
      found.muchMissingThere = true
      const ours = theirs.flatMap(({ slot }) => set.pairs(bytesToHex(slot)))
      collectPairDifferences(ours, theirs, found)
    } else collectPairDifferences(mine.count === 0 ? [] : set.pairs(prefix), theirs, found)
  }
  return found
}

interface MutableFindings extends RangeFindings {
  readonly differing: RangePrefix[]
  readonly peerSummaries: Map<RangePrefix, RangeSummary>
  readonly missingHere: CertifiedSlot[]
  readonly missingThere: CertifiedSlot[]
  muchMissingThere: boolean
  readonly contradictions: ConflictingCertifiedIds[]
}

export function emptyFindings(): MutableFindings {
  return {
    differing: [],
    peerSummaries: new Map(),
    missingHere: [],
    missingThere: [],
    muchMissingThere: false,
    contradictions: [],
  }
}

/** Adds the differences between two lists to `found`. Both lists must be in ascending slot order. */
export function collectPairDifferences(
  ours: readonly CertifiedSlot[],
  theirs: readonly CertifiedSlot[],
  found: MutableFindings,
): void {
  let at = 0
  for (const there of theirs) {
    let here = ours[at]
    while (here !== undefined && compareBytes(here.slot, there.slot) < 0) {
      found.missingThere.push(here)
      here = ours[++at]
    }
    if (here === undefined || !equalBytes(here.slot, there.slot)) {
      found.missingHere.push(there)
      continue
    }
    at += 1
    if (equalBytes(here.id, there.id)) continue
    found.contradictions.push({ slot: there.slot, here: here.id, there: there.id })
  }
  found.missingThere.push(...ours.slice(at))
}

/**
 * Checks that the answer has, for each requested range in order, the echoed summary, its pairs, or its sixteen
 * subranges.
 * @returns The echoed summaries.
 */
export function checkAnswerAndGetEchoes(
  asked: RangeMessage,
  { ranges }: Verified<RangeMessage>,
): ReadonlySet<SlotRange> {
  const echoed = new Set<SlotRange>()
  let at = 0
  for (const question of asked.ranges) {
    const range = ranges[at]
    if (range?.prefix === question.prefix) {
      at += 1
      if (range.kind === 'pairs') continue
      if (question.kind !== 'summary' || !isSameSummary(range, question)) {
        throw malformedRangesError('a range that differs is answered by what is in it.')
      }
      echoed.add(range)
      continue
    }
    for (const child of childPrefixesOf(question.prefix)) {
      const part = ranges[at++]
      if (part?.prefix !== child || part.kind !== 'summary') {
        throw malformedRangesError('no answer to what was asked.')
      }
    }
  }
  if (at < ranges.length) throw malformedRangesError('more than was asked.')
  return echoed
}

function isSameSummary(one: RangeSummary, other: RangeSummary): boolean {
  return one.count === other.count && equalBytes(one.digest, other.digest)
}

function summariseRange(set: RangeSet, prefix: RangePrefix): SlotRange & { kind: 'summary' } {
  const { count, digest } = set.summary(prefix)
  return { kind: 'summary', prefix, count, digest }
}

export function childPrefixesOf(prefix: RangePrefix): RangePrefix[] {
  return Array.from({ length: fanOut }, (_, digit) => prefix + digit.toString(16))
}

// ---------------------------------------------------------------- validating a peer's messages

/**
 * Validates a peer's range request, which may contain only summaries.
 * @throws RefusedError `malformed`
 */
export function readRangeRequest(message: RangeMessage): Verified<RangeMessage> {
  if (message.ranges.length > askedRangesMax)
    throw malformedRangesError(`${message.ranges.length} asked about.`)
  if (message.ranges.some(({ kind }) => kind !== 'summary'))
    throw malformedRangesError('a list is no question.')
  return readRangeMessage(message)
}

/**
 * Validates the structure of a peer's range message. It does not check that the peer describes its set truthfully,
 * since a lie harms only that peer.
 * @throws RefusedError `malformed`
 */
export function readRangeMessage(message: RangeMessage): Verified<RangeMessage> {
  const { ranges } = message
  if (ranges.length < 1 || ranges.length > messageRangesMax) {
    throw malformedRangesError(`${ranges.length} ranges.`)
  }
  let pairs = 0
  let before: RangePrefix | undefined
  for (const range of ranges) {
    const { prefix } = range
    if (prefix.length > prefixDigitsMax || !/^[0-9a-f]*$/.test(prefix)) {
      throw malformedRangesError('a prefix is not of up to 64 lower-case hex digits.')
    }
    if (before !== undefined && (prefix <= before || prefix.startsWith(before))) {
      throw malformedRangesError('the ranges do not rise, or overlap.')
    }
    before = prefix
    if (range.kind === 'summary') expectPlausibleSummary(range, prefix)
    else {
      expectValidPairsInRange(range.pairs, prefix)
      pairs += range.pairs.length
    }
  }
  if (pairs > messagePairsMax)
    throw malformedRangesError(`${pairs} pairs, at most ${messagePairsMax}.`)
  return markAsVerified(message)
}

function expectPlausibleSummary({ count, digest }: RangeSummary, prefix: RangePrefix): void {
  if (!Number.isSafeInteger(count) || count < 0 || count > slotCapacityOf(prefix)) {
    throw malformedRangesError('a count that no range can have.')
  }
  if (digest.length !== hashBytes) throw malformedRangesError('a digest is not of 32 bytes.')
  if ((count === 0) !== equalBytes(digest, emptySummary.digest)) {
    throw malformedRangesError('a digest does not fit its count.')
  }
}

function slotCapacityOf(prefix: RangePrefix): number {
  return fanOut ** (prefixDigitsMax - prefix.length)
}

function expectValidPairsInRange(pairs: readonly CertifiedSlot[], prefix: RangePrefix): void {
  if (pairs.length > rangePairsMax)
    throw malformedRangesError(`${pairs.length} pairs in one range.`)
  for (const [i, { slot, id }] of pairs.entries()) {
    if (slot.length !== hashBytes || id.length !== hashBytes) {
      throw malformedRangesError('a slot or id is not of 32 bytes.')
    }
    const last = pairs[i - 1]
    if (last !== undefined && compareBytes(last.slot, slot) >= 0) {
      throw malformedRangesError('pairs do not rise.')
    }
    if (!isInRange(slot, prefix)) throw malformedRangesError('a pair lies outside its range.')
  }
}

function malformedRangesError(reason: string): RefusedError {
  return new RefusedError('malformed', `Ranges: ${reason}`)
}
