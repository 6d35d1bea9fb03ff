/**
 * The sequencer gives a slot to the first commit that asks, and cannot tell whether its sender was allowed to make it. In a
 * group with admins, members therefore pass over a slot that holds a forbidden commit, and use the next one of that epoch.
 */
import { equalBytes } from '../../../../proto/basics/bytes.js'
import type { CommitOrder } from '../../../../proto/requests/messages.js'
import { sha256OfParts } from '../../../../proto/signatures/sha256.js'
import { ClientError } from '../../../core/errors.js'
import type { OrderedPostResult, SlotContent } from '../../mail/mail.js'
import { rowForState } from '../../membership/group-states.js'
import {
  forbiddenUntilMs,
  isCommitAllowed,
  isConditionalCommit,
} from '../../membership/permissions.js'
import { decodeGroup } from '../../mls/group.js'
import { decryptAndVerifyMessage } from '../../mls/messages.js'
import { commitSlotsMax } from '../../runtime/limits.js'
import { type MessengerDeps, newRequestDeadline } from '../../runtime/messenger-deps.js'
import { stepWithLookups } from '../../runtime/step-with-lookups.js'
import { commitClockSkewMsMax } from '../../runtime/timings.js'
import type { GroupRow, PendingCommitRow, UnprovenCommitRow } from '../../store/rows/group-rows.js'
import { isMissingCommits } from '../resync/missed-commits.js'
import { isUnconfirmedAfterAbsence } from '../resync/resync-state.js'
import { askSequencer, postToSequencer } from './ask-sequencer.js'
import { commitSlotOf, openWinningCommit } from './commit-order.js'
import { isUnknownName } from './sequencer-failover.js'

const slotDomain = new TextEncoder().encode('rookery next slot\n')

export type Slot = OrderedPostResult & {
  /**
   * True if earlier slots of the epoch hold forbidden commits, which shows that the sequencer has not forgotten the
   * epoch.
   */
  readonly isLater: boolean
  /**
   * The slot holds a conditional commit that looks forbidden, but we were away or the group seems to have followed it. The note
   * or registration that justified it may be gone, and passing over it could split the group. Or it looks allowed, but a member
   * has passed over it. Only set for our own commit.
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
        ? await judgeSlot(deps, group, commit, order, ordered.envelope)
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

export async function readSlotAtNode(
  deps: MessengerDeps,
  { creator }: GroupRow,
  slot: CommitOrder,
  node: Uint8Array,
): Promise<SlotContent> {
  return deps.mail.readCommit?.(creator, slot, node, newRequestDeadline(deps)) ?? 'unsupported'
}

/** Reads a slot at the sequencer. Once the creator has retired, the sequencer refuses instead of reporting a free slot. */
export function readSlot(
  deps: MessengerDeps,
  group: GroupRow,
  slot: CommitOrder,
): Promise<SlotContent> {
  return askSequencer(deps, group, (node) => readSlotAtNode(deps, group, slot, node)).catch(
    (error: unknown) => (isUnknownName(error) ? 'free' : Promise.reject(error)),
  )
}

type Verdict = 'counts' | 'forbidden' | 'disputed'

/** Decides whether the commit that has won a slot against ours counts under the group's roles. */
async function judgeSlot(
  deps: MessengerDeps,
  group: GroupRow,
  commit: PendingCommitRow | UnprovenCommitRow,
  slot: CommitOrder,
  envelope: Uint8Array,
): Promise<Verdict> {
  const verdict = await judgeWinner(deps, group, commit, envelope)
  if (typeof verdict === 'string') return verdict
  if (typeof (await readSlot(deps, group, nextSlot(slot))) === 'string') return 'counts'
  // Any member can fill the next slot, so only the sequencer's time shows that the members were right to pass over this one.
  const content = await readSlot(deps, group, slot)
  const { takenAtMs = Infinity } = typeof content === 'string' ? {} : content
  if (takenAtMs + commitClockSkewMsMax < verdict.forbiddenUntilMs) return 'forbidden'
  return 'before' in commit ? 'counts' : 'disputed'
}

/**
 * Judges the commit in a slot on a copy of the state that our commit was made for.
 * @returns No verdict for a conditional commit that is allowed now, because it may have been premature when it took the slot.
 */
function judgeWinner(
  deps: MessengerDeps,
  group: GroupRow,
  commit: PendingCommitRow | UnprovenCommitRow,
  envelope: Uint8Array,
): Promise<Verdict | { readonly forbiddenUntilMs: number }> {
  return stepWithLookups(deps, async (transaction) => {
    const applied = 'before' in commit ? commit : undefined
    const bytes = applied?.before ?? (await transaction.get('states', group.key))?.state
    if (bytes === undefined) return 'counts'
    const state = decodeGroup(deps.engine, bytes)
    const before = rowForState(group, state)
    const winner = await openWinningCommit(deps, state, group.creator, envelope)
    if (before.roles === undefined || winner === undefined) return 'counts'
    // Another member may have offered the same commit, and it has been judged already.
    if (equalBytes(winner, commit.commit))
      return applied?.forbiddenUntilMs ? { forbiddenUntilMs: applied.forbiddenUntilMs } : 'counts'
    const received = await decryptAndVerifyMessage(deps.engine, state, winner)
    if (received.kind !== 'commit') return 'counts'
    const { summary } = received
    // The author of the commit that we offer has passed over this slot, so the facts of that time count.
    const atMs = applied?.arrivedAtMs
    const isAllowed = isCommitAllowed(deps, transaction, before, summary, atMs)
    if (!isConditionalCommit(deps, before, summary)) return isAllowed ? 'counts' : 'forbidden'
    if (isAllowed)
      return { forbiddenUntilMs: forbiddenUntilMs(deps, transaction, before, summary, atMs) }
    const isUnsure =
      isUnconfirmedAfterAbsence(transaction, group.key) ||
      isMissingCommits(deps, transaction, group.key)
    return isUnsure && !applied ? 'disputed' : 'forbidden'
  })
}
