/** Converts the internal result of a count to the public `PollCount`. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { CountedResult } from '../../core/polls/count-result.js'
import type { PollCount } from './polls.js'

export function toPollCount(
  { result, count, members }: CountedResult,
  isOwnCounted: boolean | undefined,
): PollCount {
  const { question, choices, federationId } = result.file.head
  const { votes, double, late } = count
  return {
    question,
    choices,
    votes,
    double,
    late,
    members,
    isOwnCounted,
    federationId: bytesToHex(federationId),
  }
}
