/**
 * Confirms that an applied commit has won its slot. A member could send a commit to some members without the sequencer
 * seeing it, which would leave them on a branch of their own. So the receiver offers the same commit to the sequencer,
 * which returns the one that holds the slot. If that is a different commit, the receiver rolls back and applies it.
 */

import { equalBytes } from '../../../../proto/basics/bytes.js'
import { explain } from '../../../../proto/reasons.js'
import { recordDeliveryReport } from '../../conversations/history.js'
import type { OrderedPostResult } from '../../mail/mail.js'
import { loadMlsState, memberDevicesOf, rowForState } from '../../membership/group-states.js'
import {
  isOnlyLeafUpdatePending,
  pendingChangesOf,
  queueGroupChange,
} from '../../membership/pending-changes.js'
import { isDeliverableTo } from '../../membership/removed-senders.js'
import { decodeGroup, describeGroup } from '../../mls/group.js'
import { decryptAndVerifyMessage } from '../../mls/messages.js'
import type { ReceivedCommit } from '../../mls/receive-commit.js'
import { commitTriesMax } from '../../runtime/limits.js'
import {
  clampDueTime,
  errorMessageOf,
  isRetryable,
  longestRetryDelayMs,
  type MessengerDeps,
  rethrowIfFault,
  retryAtMs,
} from '../../runtime/messenger-deps.js'
import { stepWithLookups } from '../../runtime/step-with-lookups.js'
import type { WorkQueue } from '../../runtime/work-queues.js'
import { sealAndQueueEnvelopes } from '../../send/outgoing-envelopes.js'
import { encryptAndQueueMessage } from '../../send/outgoing-messages.js'
import { lastSlots } from '../../store/group-records.js'
import type { GroupRow, UnprovenCommitRow } from '../../store/rows/group-rows.js'
import type { OutboxRow } from '../../store/rows/queue-rows.js'
import type { Transaction } from '../../store/transactions.js'
import { isOnlyUnlisted } from '../departures.js'
import { deviceKeysByName } from '../new-group.js'
import { receiveCommitCopy } from '../resync/commit-copies.js'
import { mailboxArrivalOf } from '../resync/missed-removals.js'
import { isReadingLogAfterAbsence } from '../resync/resync-state.js'
import { markStateStale } from '../resync/stale-groups.js'
import { retryWaitingMessages } from './after-commit.js'
import { isChainFull, isSlotForgotten, openWinningCommit } from './commit-order.js'
import { claimSlot } from './commit-slots.js'
import { applyCommit } from './incoming-commits.js'
import {
  isUnknownName,
  needsCommitsFromMembers,
  replaceSequencerIfGone,
  silenceAfter,
} from './sequencer-failover.js'
import { nextClaimAtMs, requeueUnorderedAdditions } from './unordered-commits.js'

export function commitConfirmationDueTimes(deps: MessengerDeps): WorkQueue[] {
  const delayMsMax = longestRetryDelayMs(deps.timings)
  return deps.transactions.list('unconfirmedCommits').map(({ key, dueAtMs }) => {
    return { queue: key, dueAtMs: clampDueTime(deps, dueAtMs, delayMsMax) }
  })
}

export async function runCommitConfirmation(deps: MessengerDeps, key: string): Promise<void> {
  const row = deps.transactions.find('unconfirmedCommits', key)
  const group = deps.transactions.find('groups', key)
  if (row === undefined || group === undefined) return
  const { signal } = deps
  // After an absence, this claim could refill the slot at a node that has lost the log, which would then look complete.
  if (deps.timeMs() - row.takenAtMs > deps.timings.awayMs)
    await deps.transactions.step(async (transaction) => lastSlots.remove(transaction, key))
  try {
    const ordered = await claimSlot(deps, { ...group, ...row.movedFrom }, row)
    await stepWithLookups(deps, (transaction) =>
      handleSequencerAnswer(deps, transaction, row, ordered),
    )
  } catch (error) {
    if (signal.aborted) return
    // A move stands unless the old sequencer shows a commit that came first.
    if (row.movedFrom) rethrowIfFault(error)
    // The sequencer of a replaced group may never answer, and further commits wait behind a full chain.
    const isAbandoned =
      !row.isHeld && isChainFull(row) && deps.transactions.find('conversations', key)?.continuedIn
    // A direct conversation gets no further slots once its creator has retired.
    const hasEnded = !row.isHeld && group.conversation.startsWith('@') && isUnknownName(error)
    if (row.movedFrom || isAbandoned || hasEnded || isSlotForgotten(error))
      return deps.transactions.step((transaction) => confirmAndApplyCommit(deps, transaction, row))
    const { sinceMs, storedMs } = silenceAfter(deps, error, row.silentSinceMs)
    // Our own changes wait for this confirmation, so they would never find out by themselves that the sequencer is
    // gone.
    const isBlocking = !row.isOwn && pendingChangesOf(deps.transactions, key).length > 0
    if (
      (isBlocking && (await replaceSequencerIfGone(deps, group, error, sinceMs))) ||
      signal.aborted
    )
      return
    if (needsCommitsFromMembers(deps, group, error, sinceMs))
      await deps.transactions.step(async (transaction) => markStateStale(deps, transaction, key))
    await postponeConfirmation(
      deps,
      { ...row, silentSinceMs: storedMs },
      isRetryable(error),
      errorMessageOf(error),
    )
    // The log is not read while a commit of another member is unconfirmed.
    if (storedMs !== undefined && !row.isOwn) await receiveCommitCopy(deps, group)
  }
}

async function handleSequencerAnswer(
  deps: MessengerDeps,
  transaction: Transaction,
  row: UnprovenCommitRow,
  ordered: OrderedPostResult,
): Promise<void> {
  const group = groupIfStillUnconfirmed(transaction, row)
  if (group === undefined) return
  if (ordered.outcome === 'stored' || equalBytes(ordered.messageId, row.messageId)) {
    // The slot was free, so the committer had not sent the commit to the sequencer, and perhaps not to the other
    // members.
    if (!row.isOwn) {
      if (!row.unorderedAdditions)
        await forwardCommit(deps, transaction, row, { ...group, ...row.movedFrom })
      // The node may also have lost the log. A slot that we have filled ourselves says nothing about later ones.
      lastSlots.remove(transaction, row.key)
    }
    return confirmAndApplyCommit(deps, transaction, row)
  }
  const before = decodeGroup(deps.engine, row.before)
  const winner = await openWinningCommit(
    deps,
    before,
    (row.movedFrom ?? group).creator,
    ordered.envelope,
  )
  if (winner !== undefined && equalBytes(winner, row.commit))
    return confirmAndApplyCommit(deps, transaction, row)
  const received = winner && (await decryptAndVerifyMessage(deps.engine, before, winner))
  if (received?.kind === 'commit' && isAbandonedByMover(row, group, received))
    return confirmAndApplyCommit(deps, transaction, row)
  if (received?.kind === 'commit')
    return replaceLostCommitWithWinner(
      deps,
      transaction,
      row,
      group,
      received,
      mailboxArrivalOf(transaction, winner),
    )
  transaction.remove('unconfirmedCommits', row.key)
  // The winning commit belongs to another branch. A member on that branch can add this device again.
  markStateStale(deps, transaction, row.key)
}

/** Whether the old sequencer has come back, and stored the waiting commit that made its author move the group. */
function isAbandonedByMover(
  { movedFrom, later }: UnprovenCommitRow,
  { creator: mover }: GroupRow,
  { committer, summary: { claim, removed } }: ReceivedCommit,
): boolean {
  const keepsRole = claim === undefined || (claim !== 'malformed' && claim.admins.includes(mover))
  // A stolen device must not undo its removal by another device of its name.
  const keepsDevices = removed.every(({ name }) => name !== mover)
  return movedFrom !== undefined && !later && committer.name === mover && keepsRole && keepsDevices
}

/**
 * Replaces a commit that lost its slot with the winner, and resends the messages that were encrypted since.
 * @param received The winning commit, processed in the state before the losing one.
 */
async function replaceLostCommitWithWinner(
  deps: MessengerDeps,
  transaction: Transaction,
  row: UnprovenCommitRow,
  group: GroupRow,
  received: ReceivedCommit,
  arrivedAtMs: number | undefined,
): Promise<void> {
  const lost = row.isHeld ? [] : envelopesQueuedSinceCommit(transaction, row)
  for (const outboxRow of lost) transaction.remove('outbox', outboxRow.key)
  if (!row.isHeld) {
    const sentence = `The last change of this group was replaced by another one (number ${row.epoch}).`
    const { conversation } = group
    transaction.emitAfterCommit({ kind: 'warning', code: 'change-undone', sentence, conversation })
  }
  const origin = { ...rowForState(group, decodeGroup(deps.engine, row.before)), epoch: row.epoch }
  await applyCommit(deps, transaction, group, received, { origin, arrivedAtMs })
  if (transaction.find('groups', row.key) !== undefined) {
    if (row.isOwn) requeueRolledBackChanges(deps, transaction, row, group)
    requeueUnorderedAdditions(deps, transaction, row, origin)
  }
  for (const outboxRow of lost) await resendAfterRollback(deps, transaction, outboxRow)
}

/** Returns the group, if the commit that the sequencer was asked about is still its first unconfirmed one. */
function groupIfStillUnconfirmed(
  transaction: Transaction,
  { key, messageId }: UnprovenCommitRow,
): GroupRow | undefined {
  const current = transaction.find('unconfirmedCommits', key)
  const isSame = current !== undefined && equalBytes(current.messageId, messageId)
  return isSame ? transaction.find('groups', key) : undefined
}

/** Marks a commit as confirmed, applies it if it was deferred, and retries the messages that waited for it. */
async function confirmAndApplyCommit(
  deps: MessengerDeps,
  transaction: Transaction,
  row: UnprovenCommitRow,
): Promise<void> {
  const group = groupIfStillUnconfirmed(transaction, row)
  if (group === undefined) return
  const [next, ...later] = transaction.find('unconfirmedCommits', row.key)?.later ?? []
  if (next === undefined) transaction.remove('unconfirmedCommits', row.key)
  else transaction.put('unconfirmedCommits', { ...next, ...(later.length > 0 && { later }) })
  retryWaitingMessages(transaction, row.key)
  if (!row.isHeld) return
  const received = await decryptAndVerifyMessage(
    deps.engine,
    await loadMlsState(deps, transaction, row.key),
    row.commit,
  )
  if (received.kind === 'commit') await applyCommit(deps, transaction, group, received)
}

/** Forwards a commit to all members but the creator, whose mailbox got it through the sequencer. */
async function forwardCommit(
  deps: MessengerDeps,
  transaction: Transaction,
  { commit: message, before }: UnprovenCommitRow,
  { conversation, key: group, creator }: GroupRow,
): Promise<void> {
  const { members } = describeGroup(decodeGroup(deps.engine, before))
  const recipients = deviceKeysByName(members)
  recipients.delete(creator)
  await sealAndQueueEnvelopes(deps, transaction, { conversation, group, message, recipients })
}

/**
 * Returns the envelopes queued since the commit was applied. Only members who applied the same commit can decrypt them.
 */
function envelopesQueuedSinceCommit(
  transaction: Transaction,
  { key, takenAtMs }: UnprovenCommitRow,
): OutboxRow[] {
  return transaction.list('outbox').filter((row) => row.group === key && row.madeAtMs >= takenAtMs)
}

/**
 * Queues the additions and removals of our rolled-back commit again. Those that the winning commit has made too are
 * skipped later.
 */
function requeueRolledBackChanges(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, before }: UnprovenCommitRow,
  group: GroupRow,
): void {
  const had = { members: describeGroup(decodeGroup(deps.engine, before)).members }
  const change = (want: 'add' | 'remove', from: typeof had, to: typeof had) => {
    for (const leaf of from.members) {
      const { name, deviceKey } = leaf
      const others = memberDevicesOf(to, name)
      if (others.some((one) => equalBytes(one, deviceKey))) continue
      // A name that was added or removed as a whole is queued as a whole, so the change covers its current devices.
      const isOfDevice =
        others.length > 0 || (want === 'remove' && isOnlyUnlisted(transaction, group, leaf))
      queueGroupChange(deps, transaction, key, { want, name, ...(isOfDevice && { deviceKey }) })
    }
  }
  change('add', { members: [...group.members] }, had)
  change('remove', had, { members: [...group.members] })
}

/**
 * Resends a message whose envelope was encrypted on the losing branch. It goes only to that envelope's recipient,
 * because the group may have other members than it seemed to have when the message was written. A device that has the
 * message already recognizes its id.
 */
async function resendAfterRollback(
  deps: MessengerDeps,
  transaction: Transaction,
  outboxRow: OutboxRow,
): Promise<void> {
  const { text: key, recipient } = outboxRow
  const group = transaction.find('groups', outboxRow.group)
  const text = key === undefined ? undefined : await transaction.get('history', key)
  if (text === undefined || recipient === deps.name) return
  if (group && isDeliverableTo(transaction, group, recipient))
    return encryptAndQueueMessage(deps, transaction, group, text, [recipient])
  // A posted envelope is tracked to its end. If an undone invitation is repeated, `resendToRejoined` finds it there.
  if (outboxRow.stage !== 'waiting') return transaction.put('outbox', outboxRow)
  const reason = explain(
    group ? { code: 'recipient-left', name: recipient } : { code: 'own-leave' },
  )
  await recordDeliveryReport(transaction, text.key, recipient, { state: 'failed', ...reason })
}

async function postponeConfirmation(
  deps: MessengerDeps,
  row: UnprovenCommitRow,
  isWorthRepeating: boolean,
  reason: string,
): Promise<void> {
  await deps.transactions.step(async (transaction) => {
    const group = groupIfStillUnconfirmed(transaction, row)
    const current = transaction.find('unconfirmedCommits', row.key)
    if (group === undefined || current === undefined) return
    // An unconfirmed leaf update is reported only once a change of the user waits for it.
    const isQuiet = row.isLeafUpdate && isOnlyLeafUpdatePending(transaction, row.key)
    const attempts = isQuiet ? Math.min(row.attempts + 1, commitTriesMax - 1) : row.attempts + 1
    const dueAtMs = isWorthRepeating
      ? retryAtMs(deps, attempts)
      : nextClaimAtMs(deps, transaction, row.key)
    // This failure ends the read of the log, for which a Welcome may wait.
    if (isReadingLogAfterAbsence(transaction, row.key)) retryWaitingMessages(transaction, '')
    transaction.put('unconfirmedCommits', {
      ...current,
      attempts,
      dueAtMs,
      silentSinceMs: row.silentSinceMs,
    })
    // After the first failure, the next commit no longer waits for this confirmation.
    if (attempts === 1) retryWaitingMessages(transaction, row.key)
    if (isQuiet || (isWorthRepeating && attempts !== commitTriesMax)) return
    transaction.emitAfterCommit({
      kind: 'warning',
      code: 'group-stuck',
      conversation: group.conversation,
      sentence: `The home node that confirms changes of this group did not confirm the last one: ${reason}`,
    })
  })
}
