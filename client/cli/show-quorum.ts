/** What each member said, when a quorum was asked. */
import { quorumFailures } from '../library/helpers.js'
import type { quorumData } from '../rpc/answers/name-data.js'

/** `3 of 4 members agree`, and who does not; nothing of members that did not have to be asked. */
export function quorumText(quorum: ReturnType<typeof quorumData>): string[] {
  const { epoch, needed, agreeing, members, answers } = quorum
  const failures = quorumFailures(answers)
  return [`${agreeing} of ${members} members agree (quorum ${needed}), epoch ${epoch}`, ...failures]
}
