/**
 * Compares this node's set with that of a checkpoint. Each answer must hash to a digest that is already known, beginning
 * with the signed root, so the peer need not be trusted. See docs/protocol/old-keys.md, "Sealing".
 */
import { equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { comparedPairsMax } from '../../proto/limits.js'
import type { Verified } from '../../proto/signatures/signatures.js'
import {
  emptySummary,
  joinSummaries,
  type RangePrefix,
  type RangeSet,
  type RangeSummary,
  rangeSetOf,
} from './range-set.js'
import {
  checkAnswerAndGetEchoes,
  childPrefixesOf,
  collectPairDifferences,
  emptyFindings,
  type RangeFindings,
  type RangeMessage,
  type SlotRange,
} from './reconciliation.js'

/**
 * Checks that an answer matches the request, and that each requested range hashes to its known digest.
 * @throws RefusedError `malformed`
 */
export function verifyCheckpointRanges(
  asked: RangeMessage,
  answer: Verified<RangeMessage>,
  known: ReadonlyMap<RangePrefix, RangeSummary>,
): void {
  checkAnswerAndGetEchoes(asked, answer)
  for (const { prefix } of asked.ranges) {
    const parts = answer.ranges.filter((range) => range.prefix.startsWith(prefix))
    const expected = known.get(prefix)?.digest
    if (expected === undefined || !equalBytes(summaryOfParts(parts).digest, expected))
      throw new RefusedError('malformed', 'Ranges: the answer does not match the checkpoint.')
  }
}

/** Returns the summary of a range from the range itself, or from its sixteen subranges. */
function summaryOfParts(parts: readonly SlotRange[]): RangeSummary {
  const [first] = parts
  if (parts.length <= 1)
    return first?.kind === 'pairs' ? rangeSetOf(first.pairs).summary('') : (first ?? emptySummary)
  const half = parts.length / 2
  return joinSummaries(summaryOfParts(parts.slice(0, half)), summaryOfParts(parts.slice(half)))
}

/**
 * Compares a verified answer with this node's set. Unlike `compareRangeAnswer`, it lists every pair that the checkpoint
 * lacks. A range in which this node has too many pairs for one turn is divided, and its parts count as differing.
 */
export function compareCheckpointRanges(set: RangeSet, answer: RangeMessage): RangeFindings {
  const found = emptyFindings()
  const descendIfDifferent = (prefix: RangePrefix, theirs: RangeSummary) => {
    if (equalBytes(set.summary(prefix).digest, theirs.digest)) return
    found.differing.push(prefix)
    found.peerSummaries.set(prefix, theirs)
  }
  for (const range of answer.ranges) {
    const { prefix } = range
    if (range.kind === 'summary' && range.count > 0) {
      descendIfDifferent(prefix, range)
      continue
    }
    const pairs = range.kind === 'pairs' ? range.pairs : []
    const { count } = set.summary(prefix)
    if (count <= comparedPairsMax) {
      collectPairDifferences(count === 0 ? [] : set.pairs(prefix), pairs, found)
      continue
    }
    const theirs = rangeSetOf(pairs)
    for (const child of childPrefixesOf(prefix)) descendIfDifferent(child, theirs.summary(child))
  }
  return found
}
