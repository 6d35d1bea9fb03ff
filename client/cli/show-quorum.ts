/** What each member said, when a quorum was asked. */
import { counts, failureText } from '../core/names/quorum-view.js'
import type { quorumData } from '../rpc/answers/name-data.js'

/** `3 of 4 members agree`, and who does not; nothing of members that did not have to be asked. */
export function quorumText(quorum: ReturnType<typeof quorumData>): string[] {
  const { epoch, needed, agreeing, members, answers } = quorum
  const asked = answers.filter(({ said }) => said !== 'not-asked')
  const failures = asked.filter((one) => !counts(one)).map(failureText)
  return [`${agreeing} of ${members} members agree (quorum ${needed}), epoch ${epoch}`, ...failures]
}
