/** Checks how many members a federation may have. See docs/protocol/README.md, "Quorum". */
import { membersMax } from '../../proto/limits.js'
import { OperatorError } from '../operator/protocol.js'

/** A change of membership is refused. The message tells the operator why. */
export class MembershipError extends OperatorError {
  override readonly name = 'MembershipError'
}

/**
 * Refuses a number of members outside the limits. It also refuses two, because two members cannot decide anything while
 * one is down.
 * @throws MembershipError
 */
export function assertMembersCount(count: number): void {
  if (count === 2) {
    throw new MembershipError(
      'With two members, registrations stop when one is down. Go from 1 member to 4.',
    )
  }
  if (count >= 1 && count <= membersMax) return
  throw new MembershipError(`A federation must have 1 to ${membersMax} members, not ${count}.`)
}
