/** Converts the range messages of set reconciliation to and from their wire form. */

import { expectLength, expectPresent, expectSafeInteger } from '../../proto/codec.js'
import { readCertifiedSlot } from '../../proto/decisions/epoch-close.js'
import { RefusedError } from '../../proto/errors.js'
import { hashBytes, messagePairsMax, messageRangesMax, rangePairsMax } from '../../proto/limits.js'
import type * as wire from '../../proto/wire.js'
import { prefixDigitsMax } from '../rules/range-set.js'
import type { RangeMessage, SlotRange } from '../rules/reconciliation.js'

export function rangesToWire({ ranges }: RangeMessage): wire.Ranges.$Properties {
  return {
    ranges: ranges.map((range) => {
      const { prefix } = range
      if (range.kind === 'summary') {
        return { prefix, summary: { count: range.count, digest: range.digest } }
      }
      return { prefix, pairs: { pairs: range.pairs.map(({ slot, id }) => ({ slot, id })) } }
    }),
  }
}

/**
 * Reads a range message, and checks its sizes and counts. The order of ranges and pairs, and whether a digest fits its
 * count, are checked later by `readRangeMessage` in cluster/rules.
 * @throws RefusedError `malformed`
 */
export function readRanges(message: wire.Ranges.$Properties | null | undefined): RangeMessage {
  const ranges = expectPresent(message, 'Ranges').ranges ?? []
  if (ranges.length < 1 || ranges.length > messageRangesMax) {
    throw malformedRangesError(`${ranges.length} ranges`)
  }
  const pairs = ranges.reduce((sum, range) => sum + (range.pairs?.pairs?.length ?? 0), 0)
  if (pairs > messagePairsMax) throw malformedRangesError(`${pairs} pairs`)
  return { ranges: ranges.map(readRange) }
}

interface CheckpointRanges {
  readonly namesRoot: Uint8Array
  readonly ranges: RangeMessage
}

export function checkpointRangesToWire({
  namesRoot,
  ranges,
}: CheckpointRanges): wire.CheckpointRanges.$Properties {
  return { namesRoot, ranges: rangesToWire(ranges) }
}

/** @throws RefusedError `malformed` */
export function readCheckpointRanges(
  message: wire.CheckpointRanges.$Properties | null | undefined,
): CheckpointRanges {
  const { namesRoot, ranges } = expectPresent(message, 'Checkpoint ranges')
  return {
    namesRoot: expectLength(namesRoot ?? new Uint8Array(), hashBytes, 'Names root'),
    ranges: readRanges(ranges),
  }
}

function readRange(range: wire.SlotRange.$Properties): SlotRange {
  const prefix = range.prefix ?? ''
  if (prefix.length > prefixDigitsMax || !/^[0-9a-f]*$/.test(prefix)) {
    throw malformedRangesError('a prefix that is not of up to 64 lower-case hex digits')
  }
  const { summary, pairs } = range
  if (summary && pairs) throw malformedRangesError('a range in two ways')
  if (summary) {
    return {
      kind: 'summary',
      prefix,
      count: expectSafeInteger(summary.count, 'Count'),
      digest: expectLength(summary.digest ?? new Uint8Array(), hashBytes, 'Digest'),
    }
  }
  const listed = expectPresent(pairs, 'Content of a range').pairs ?? []
  if (listed.length > rangePairsMax)
    throw malformedRangesError(`${listed.length} pairs in one range`)
  return { kind: 'pairs', prefix, pairs: listed.map(readCertifiedSlot) }
}

function malformedRangesError(reason: string): RefusedError {
  return new RefusedError('malformed', `Ranges: ${reason}.`)
}
