/**
 * Asks the members whether the federation makes checkpoints. A client that has never seen one cannot take a single
 * node's word for that, because a liar would pretend to run an older version.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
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
 * @param answered The address of a node that has just answered without a checkpoint, and need not be asked again.
 * @throws ClientError `aborted`
 */
export async function searchForCheckpoint(
  context: Context,
  answered: string,
  deadline: Deadline,
): Promise<void> {
  const { freshness } = context
  if (!freshness.isSearchDue) return
  // Other lookups may be waiting for the search when this one is aborted.
  freshness.search ??= askMembers(context, answered, { ...deadline, signal: context.closed })
    .catch(ignoreClientError)
    .then(() => ({}))
    .finally(() => {
      freshness.search = undefined
    })
  await resultWithinDeadline(freshness.search, deadline)
}

async function askMembers(context: Context, answered: string, deadline: Deadline): Promise<void> {
  const { federation, freshness, clock, random } = context
  if (federation.membersWithoutAddress.length > 0)
    await discoverMemberAddresses(federation, deadline)
  const { members, quorum } = federation.newest
  const first = federation.introductionOf(answered)?.presence.nodeKey
  const others = members.filter(({ nodeKey }) => !(first && equalBytes(nodeKey, first)))
  const needed = quorum - (members.length - others.length)
  let answers = 0
  await askUntilEnough({
    candidates: shuffled(others, random).filter(
      (one) => !federation.timedOutInLastMinute(one.nodeKey),
    ),
    needed,
    hedgeDelayMs: federation.doubtMs,
    clock,
    async ask(member, stop) {
      const signal = AbortSignal.any([context.closed, stop])
      const hasAnswered = await askMember(context, member, { ...deadline, signal }).catch(
        ignoreClientError,
      )
      if (freshness.expectsCheckpoints) throw new ClientError('aborted', 'The search has ended.')
      if (hasAnswered) answers += 1
      return hasAnswered === true
    },
  })
  if (freshness.expectsCheckpoints) return
  // A search that reached no quorum shows nothing, so it must not silence the client for a day.
  if (answers >= needed) await freshness.recordNoCheckpoints()
  else freshness.recordFailure('search')
}

function askMember(context: Context, member: Member, deadline: Deadline): Promise<boolean> {
  const { federation } = context
  return federation.withMemberNode(member, deadline, async ({ address, supportsCheckpoints }) => {
    if (!supportsCheckpoints) return true
    const request = { kind: 'lookup', name: neutralName, withProofs: true } as const
    const { body } = await federation.ask(address, request, deadline)
    if (body.checkpoint) await openCheckpoint(context, body.checkpoint, address, deadline)
    return true
  })
}

function ignoreClientError(error: unknown): undefined {
  if (!(error instanceof ClientError)) throw error
}
