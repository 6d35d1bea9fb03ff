/** Formats the answer of each member to a quorum lookup. */
import { quorumFailures } from '../library/helpers.js'
import type { quorumViewToJson } from '../rpc/answers/name-data.js'

/**
 * Returns a summary such as `3 of 4 members agree`, and a line for each member that does not. Members that were not
 * asked are omitted.
 */
export function formatQuorumAgreement(quorum: ReturnType<typeof quorumViewToJson>): string[] {
  const { epoch, needed, agreeing, members, answers } = quorum
  const failures = quorumFailures(answers)
  return [`${agreeing} of ${members} members agree (quorum ${needed}), epoch ${epoch}`, ...failures]
}
