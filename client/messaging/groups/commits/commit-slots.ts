/**
 * The sequencer gives a slot to the first commit that asks, and cannot tell whether its sender was allowed to make it. In a
 * group with admins, members therefore pass over a slot that holds a forbidden commit, and use the next one of that epoch.
 */
import { equalBytes } from '../../../../proto/basics/bytes.js'
import type { CommitOrder } from '../../../../proto/requests/messages.js'
import { sha256OfParts } from '../../../../proto/signatures/sha256.js'
import { ClientError } from '../../../core/errors.js'
import type { OrderedPostResult } from '../../mail/mail.js'
import { rowForState } from '../../membership/group-states.js'
import { isCommitAllowed, isConditionalCommit } from '../../membership/permissions.js'
import { decodeGroup } from '../../mls/group.js'
import { decryptAndVerifyMessage } from '../../mls/messages.js'
import { commitSlotsMax } from '../../runtime/limits.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { stepWithLookups } from '../../runtime/step-with-lookups.js'
import type { GroupRow, PendingCommitRow, UnprovenCommitRow } from '../../store/rows/group-rows.js'
import { isMissingCommits } from '../resync/missed-commits.js'
import { isUnconfirmedAfterAbsence } from '../resync/resync-state.js'
import { postToSequencer } from './ask-sequencer.js'
import { commitSlotOf, openWinningCommit } from './commit-order.js'

const slotDomain = new TextEncoder().encode('rookery next slot\n')

export type Slot = OrderedPostResult & {
  /**
   * True if earlier slots of the epoch hold forbidden commits, which shows that the sequencer has not forgotten the
   * epoch.
   */
  readonly isLater: boolean
  /**
   * The slot holds a conditional commit that looks forbidden, but we were away or the group seems to have followed it. The note
   * or registration that justified it may be gone, and passing over it could split the group. Only set for our own commit.
   */
  readonly isDisputed: boolean
}

/**
 * Claims a slot for the commit, skipping slots that hold forbidden commits. On a conflict, the result holds the commit
 * that wins instead.
 * @throws ClientError as `postToSequencer`
 */
export async function claimSlot(
  deps: MessengerDeps,
  group: GroupRow,
  commit: PendingCommitRow | UnprovenCommitRow,
): Promise<Slot> {
  let order = commitSlotOf(commit)
  for (let slot = 0; slot < commitSlotsMax; slot++) {
    const ordered = await postToSequencer(deps, group, { ...commit, order })
    const isOther =
      ordered.outcome === 'conflict' && !equalBytes(ordered.messageId, commit.messageId)
    const verdict =
      isOther && group.roles
        ? await judgeSlotCommitAgainstRoles(deps, group, commit, ordered.envelope)
        : 'counts'
    if (verdict !== 'forbidden')
      return { ...ordered, isLater: slot > 0, isDisputed: verdict === 'disputed' }
    order = nextSlot(order)
  }
  throw new ClientError('refused', 'A member blocks all changes. An admin can recreate the group.')
}

export function nextSlot({ group, epoch }: CommitOrder): CommitOrder {
  return { group: sha256OfParts(slotDomain, group), epoch }
}

/**
 * Whether the commit in a slot breaks the group's roles. It is judged on a copy of the state that our commit was made
 * for.
 */
function judgeSlotCommitAgainstRoles(
  deps: MessengerDeps,
  group: GroupRow,
  commit: PendingCommitRow | UnprovenCommitRow,
  envelope: Uint8Array,
): Promise<'counts' | 'forbidden' | 'disputed'> {
  return stepWithLookups(deps, async (transaction) => {
    const bytes =
      'before' in commit ? commit.before : (await transaction.get('states', group.key))?.state
    if (bytes === undefined) return 'counts'
    const state = decodeGroup(deps.engine, bytes)
    const before = rowForState(group, state)
    const winner = await openWinningCommit(deps, state, group.creator, envelope)
    // Another member may have offered the same commit, and it has been judged already.
    if (before.roles === undefined || winner === undefined || equalBytes(winner, commit.commit))
      return 'counts'
    const received = await decryptAndVerifyMessage(deps.engine, state, winner)
    // The author of the commit that we offer has passed over this slot, so the facts of that time count.
    const atMs = 'before' in commit ? commit.arrivedAtMs : undefined
    if (
      received.kind !== 'commit' ||
      isCommitAllowed(deps, transaction, before, received.summary, atMs)
    )
      return 'counts'
    const isUnsure =
      !('before' in commit) &&
      (isUnconfirmedAfterAbsence(transaction, group.key) ||
        isMissingCommits(deps, transaction, group.key))
    return isUnsure && isConditionalCommit(deps, before, received.summary)
      ? 'disputed'
      : 'forbidden'
  })
}
