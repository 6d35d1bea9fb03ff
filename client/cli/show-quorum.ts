/** Formats the answer of each member to a quorum lookup. */
import { bytesToHex } from '../../proto/basics/bytes.js'
import { counts, failureText, type QuorumView } from '../core/names/quorum-view.js'

export function quorumData({ epoch, needed, agreeing, members }: QuorumView) {
  return {
    epoch,
    members: members.length,
    needed,
    agreeing,
    answers: members.map(({ member, nodeKey, node, said, sequence, reason }) => ({
      member,
      nodeKey: bytesToHex(nodeKey),
      node,
      said,
      sequence,
      reason,
    })),
  }
}

/**
 * Returns a summary such as `3 of 4 members agree`, and a line for each member that does not. Members that were not
 * asked are omitted.
 */
export function quorumText(quorum: ReturnType<typeof quorumData>): string[] {
  const { epoch, needed, agreeing, members, answers } = quorum
  const asked = answers.filter(({ said }) => said !== 'not-asked')
  const failures = asked.filter((one) => !counts(one)).map(failureText)
  return [`${agreeing} of ${members} members agree (quorum ${needed}), epoch ${epoch}`, ...failures]
}
