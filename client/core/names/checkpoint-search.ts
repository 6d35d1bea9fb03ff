/**
 * Asks the members whether the federation makes checkpoints. A client that has never seen one cannot take a single
 * node's word for that, because a liar would pretend to run an older version.
 */
import type { Member } from '../../../proto/members/manifest.js'
import type { Context } from '../context.js'
import { type Deadline, resultWithinDeadline } from '../deadlines.js'
import { ClientError } from '../errors.js'
import { discoverMemberAddresses } from '../nodes/discover-members.js'
import { shuffled } from '../shuffled.js'
import { askUntilEnough } from './ask-until-enough.js'
import { openCheckpoint } from './lookup-proofs.js'

/** Every client asks about this name, so that the search does not reveal whom the user looks up. */
const neutralName = 'checkpoint'

/**
 * Runs the search if it is due, or waits for the running one. The result is in `context.freshness`.
 * @throws ClientError `aborted`
 */
export async function searchForCheckpoint(context: Context, deadline: Deadline): Promise<void> {
  const { freshness } = context
  if (!freshness.isSearchDue) return
  // Other lookups may be waiting for the search when this one is aborted.
  freshness.search ??= askMembers(context, { ...deadline, signal: context.closed })
    .catch(ignoreClientError)
    .then(() => ({}))
    .finally(() => {
      freshness.search = undefined
    })
  await resultWithinDeadline(freshness.search, deadline)
}

/**
 * Asks until q members support checkpoints, or so many do not that the others are fewer than q. A member that merely has
 * none at the moment shows nothing: every epoch begins without one.
 */
async function askMembers(context: Context, deadline: Deadline): Promise<void> {
  const { federation, freshness, clock, random } = context
  if (federation.membersWithoutAddress.length > 0)
    await discoverMemberAddresses(federation, deadline)
  const { members, quorum } = federation.newest
  let [supporting, older] = [0, 0]
  const isUnsupported = () => older > members.length - quorum
  // The members that have introduced themselves come first, since they need no further Hello.
  const rankOf = ({ nodeKey }: Member) => (federation.introducedAddressOf(nodeKey) ? 0 : 1)
  await askUntilEnough({
    candidates: shuffled(members, random)
      .filter((one) => !federation.timedOutInLastMinute(one.nodeKey))
      .sort((a, b) => rankOf(a) - rankOf(b)),
    needed: quorum,
    hedgeDelayMs: federation.doubtMs,
    clock,
    async ask(member, stop) {
      const signal = AbortSignal.any([context.closed, stop])
      const isSupported = await askMember(context, member, { ...deadline, signal }).catch(
        ignoreClientError,
      )
      if (isSupported === true) supporting += 1
      if (isSupported === false) older += 1
      if (freshness.expectsCheckpoints || isUnsupported() || supporting >= quorum)
        throw new ClientError('aborted', 'The search has ended.')
      // If q answers have left the question open, further members are asked one by one.
      return isSupported !== undefined && supporting + older < quorum
    },
  }).catch(ignoreClientError)
  if (freshness.expectsCheckpoints) return
  if (isUnsupported()) await freshness.recordNoCheckpoints()
  else if (supporting >= quorum) await freshness.recordCheckpoint()
  // A search that reached too few members shows nothing, so it must not silence the client for a day.
  else freshness.recordFailure('search')
}

/** Returns whether a member supports checkpoints, and verifies its checkpoint if it has one. */
function askMember(context: Context, member: Member, deadline: Deadline): Promise<boolean> {
  const { federation } = context
  return federation.withMemberNode(member, deadline, async ({ address, supportsCheckpoints }) => {
    if (!supportsCheckpoints) return false
    const request = { kind: 'lookup', name: neutralName, withProofs: true } as const
    const { body } = await federation.ask(address, request, deadline)
    if (body.checkpoint) await openCheckpoint(context, body.checkpoint, address, deadline)
    return true
  })
}

function ignoreClientError(error: unknown): undefined {
  if (!(error instanceof ClientError)) throw error
}
