/**
 * Processes incoming envelopes. One transaction applies an envelope's message and records the envelope as seen. Once
 * that is stored, the mailbox may delete the envelope. A message that cannot be decrypted yet is kept in the table
 * `waiting`, and blocks no others.
 */

import { bytesToHex, concatBytes } from '../../../proto/basics/bytes.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import { ClientError } from '../../core/errors.js'
import { decodeInner } from '../content/inner-message.js'
import { noteUnreadableMessage } from '../conversations/gap-notes.js'
import { clampedArrivalTimeMs } from '../conversations/history.js'
import { openEnvelope } from '../envelope/envelope.js'
import { leaveGroupAndPredecessors } from '../groups/change-group.js'
import {
  appendUnconfirmedCommit,
  mustDeferNextCommit,
  recheckOwnCommit,
  unconfirmedCommitOf,
} from '../groups/commits/commit-order.js'
import { applyCommit } from '../groups/commits/incoming-commits.js'
import { decryptInAnyEpoch } from '../groups/commits/retained-epochs.js'
import { handleJoinRequest } from '../groups/join-links/incoming-join-requests.js'
import { handleJoinRefusal } from '../groups/join-links/outgoing-join-requests.js'
import { repeatLeaveNote } from '../groups/leave-notes.js'
import { handleRemovalNotice } from '../groups/own-removal.js'
import {
  dueAfterFetch,
  hasMessagesAboutToBeRead,
  mayOvertakeRemoval,
} from '../groups/resync/fetch-progress.js'
import { requestWelcomeFromSender } from '../groups/resync/lost-welcomes.js'
import { isMissingCommits } from '../groups/resync/missed-commits.js'
import {
  LogReadNeeded,
  mayHaveMissedRemoval,
  mustWaitBehindChange,
} from '../groups/resync/missed-removals.js'
import { handleRejoinRequest } from '../groups/resync/rejoin-requests.js'
import { resyncAfterUndecryptable, seekCommitsWithoutLog } from '../groups/resync/stale-groups.js'
import { requestRejoinFromOwnDevices } from '../groups/resync/unknown-groups.js'
import { handleRefusedCommit } from '../groups/roles/role-effects.js'
import { handleWelcome } from '../groups/welcomes.js'
import { isCopyOfLeaveNote } from '../legacy/forwarded-leave-notes.js'
import { takeSuccessorFromFormerMember } from '../legacy/successor-receipts.js'
import type { ReceivedEnvelope as Arrived } from '../mail/mail.js'
import { isCommitAllowed, requireAdminLookups } from '../membership/permissions.js'
import { readMessageHeader } from '../mls/messages.js'
import type { ReceivedCommit } from '../mls/receive-commit.js'
import { waitingTriesMin } from '../runtime/limits.js'
import {
  clampDueTime,
  isRetryable,
  longestRetryDelayMs,
  type MessengerDeps,
  rethrowIfFault,
  retryAtMs,
} from '../runtime/messenger-deps.js'
import { LookupNeeded } from '../runtime/name-cache.js'
import { stepWithLookups } from '../runtime/step-with-lookups.js'
import { commitClockSkewMsMax, goneForDevicesMs } from '../runtime/timings.js'
import { earliestPerQueue, type WorkQueue } from '../runtime/work-queues.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { WaitingRow } from '../store/rows/queue-rows.js'
import { markEnvelopeSeen, seenEnvelopes } from '../store/seen-records.js'
import type { Transaction } from '../store/transactions.js'
import { scheduleRequest } from '../streams/gap-requests.js'
import { supplyFormerStreams } from '../sync/former-streams.js'
import { handleApplicationMessage } from './incoming-messages.js'
import {
  deferMessage,
  giveUpWaiting,
  isRecentWelcome,
  type OpenedMessage,
  postponeWaiting,
} from './waiting-messages.js'

const handlersOutsideMls = {
  rejoin: (deps: MessengerDeps, message: Uint8Array) =>
    handleRejoinRequest(deps, message, supplyFormerStreams),
  removal: (deps: MessengerDeps, message: Uint8Array) =>
    handleRemovalNotice(deps, message, {
      leave: leaveGroupAndPredecessors,
      follow: takeSuccessorFromFormerMember,
    }),
  knock: handleJoinRequest,
  'knock-refusal': handleJoinRefusal,
} as const

/**
 * Opens an envelope from our mailbox and handles its message. Duplicates are ignored.
 * @throws ClientError `memory`, in which case nothing was stored and the envelope is delivered again
 */
export async function handleEnvelope(deps: MessengerDeps, arrived: Arrived): Promise<void> {
  const { federationId, name, opener } = deps
  const bytes = await openEnvelope(arrived.envelope, { federationId, name }, [opener])
  // The envelope is invalid, or is sealed only for our other devices. Every device of a name receives all of its
  // envelopes.
  if (bytes === undefined) return
  const inner = decodeInner(bytes)
  if (inner && inner.kind !== 'mls' && inner.kind !== 'unknown')
    return handlersOutsideMls[inner.kind](deps, inner.message)
  const incoming = inner?.kind === 'mls' && openedMessageOf(deps, arrived, inner.message)
  if (incoming) return handleUnlessSeen(deps, incoming)
  const sentence = 'You received a message that this version of Rookery cannot read.'
  await deps.transactions.step(async (transaction) =>
    transaction.emitAfterCommit({ kind: 'warning', code: 'unreadable', sentence }),
  )
}

async function handleUnlessSeen(deps: MessengerDeps, incoming: OpenedMessage): Promise<void> {
  const { key } = incoming
  const isSeen = async (transaction: Transaction) =>
    (await seenEnvelopes.get(transaction, key)) !== undefined
  try {
    await deps.transactions.step(async (transaction) => {
      if (await isSeen(transaction)) return
      markEnvelopeSeen(transaction, key)
      if (mustWaitInOrder(transaction, incoming))
        await deferMessage(deps, transaction, incoming, 'in-order')
      else await handleMlsMessage(deps, transaction, incoming)
    })
  } catch (error) {
    if (!(error instanceof LookupNeeded || error instanceof LogReadNeeded)) throw error
    const why = error instanceof LookupNeeded ? 'uncertified' : 'unread-log'
    // The message needs a request to a node. A work queue makes it, so that later envelopes need not wait for it.
    await deps.transactions.step(async (transaction) => {
      if (await isSeen(transaction)) return
      markEnvelopeSeen(transaction, key)
      await deferMessage(deps, transaction, incoming, why)
    })
  }
}

/** Whether earlier messages of the same group are about to be decrypted, so that this one must queue behind them. */
function mustWaitInOrder(transaction: Transaction, { facts }: OpenedMessage): boolean {
  if (facts.kind !== 'private') return false
  // A removal may wait for a lookup or behind a commit, and must not be overtaken by the messages of the removed member.
  return hasMessagesAboutToBeRead(transaction, bytesToHex(facts.groupId))
}

/**
 * Returns the key by which duplicates are detected. It covers both id and content: otherwise a node that learns the id
 * of an envelope could suppress it by delivering something else under that id.
 */
function deduplicationKeyOf({ messageId, envelope }: Arrived): string {
  return bytesToHex(sha256(concatBytes(messageId, envelope)))
}

/** Returns undefined if the bytes are no MLS message. */
function openedMessageOf(
  deps: MessengerDeps,
  arrived: Arrived,
  message: Uint8Array,
): OpenedMessage | undefined {
  const facts = readMessageHeader(message)
  if (facts === undefined) return undefined
  const clampedMs = clampedArrivalTimeMs(deps, arrived.storedAtMs)
  // A Welcome may be much older than any message, and its age decides how the device joins.
  const arrivedAtMs =
    facts.kind === 'welcome' ? Math.min(arrived.storedAtMs ?? clampedMs, clampedMs) : clampedMs
  return { key: deduplicationKeyOf(arrived), message, facts, arrivedAtMs }
}

/** Whether a transaction failed only because a name lookup did, so that a retry can succeed. */
function isLookupFailure(error: unknown): boolean {
  if (error instanceof LookupNeeded) return true
  return error instanceof ClientError && error.code !== 'memory' && isRetryable(error)
}

/**
 * Handles a Welcome or a private MLS message, or stores it for later if it cannot be processed yet.
 * @throws LookupNeeded
 */
async function handleMlsMessage(
  deps: MessengerDeps,
  transaction: Transaction,
  incoming: OpenedMessage,
): Promise<void> {
  const { facts, message } = incoming
  if (facts.kind === 'welcome') {
    const { keyPackageRefs } = facts
    const isHandled = await handleWelcome(deps, transaction, message, keyPackageRefs, incoming)
    return isHandled ? undefined : deferMessage(deps, transaction, incoming, 'no-room')
  }
  const row = transaction.find('groups', bytesToHex(facts.groupId))
  if (row === undefined) return deferMessage(deps, transaction, incoming, 'unknown-group')
  await handlePrivateMessage(deps, transaction, row, incoming)
}

async function handlePrivateMessage(
  deps: MessengerDeps,
  transaction: Transaction,
  row: GroupRow,
  incoming: OpenedMessage,
): Promise<void> {
  const isCommit = incoming.facts.kind === 'private' && incoming.facts.contentType === 'commit'
  const epoch = incoming.facts.kind === 'private' ? incoming.facts.epoch : 0
  if (epoch <= row.epoch && mustWaitBehindChange(deps, transaction, row.key))
    return deferMessage(deps, transaction, incoming, 'unread-log')
  if (isCommit && epoch === row.epoch && mustDeferNextCommit(transaction, row.key)) {
    return deferMessage(deps, transaction, incoming, 'unproven')
  }
  const received = await decryptInAnyEpoch(deps, transaction, row.key, epoch, incoming.message)
  const isKeyGone = received.kind === 'replayed' || received.kind === 'old-epoch'
  if (isKeyGone && (await isCopyOfLeaveNote(transaction, incoming.message))) return
  const noteLoss = async (oldEpoch?: number): Promise<void> => {
    if (!isCommit)
      await noteUnreadableMessage(
        deps,
        transaction,
        row.conversation,
        incoming.arrivedAtMs,
        oldEpoch,
      )
  }
  switch (received.kind) {
    case 'application':
      await handleApplicationMessage(deps, transaction, row, received, incoming)
      return repeatLeaveNote(deps, transaction, row.key, incoming.arrivedAtMs)
    case 'commit':
      if (
        !isCommitAllowed(
          deps,
          transaction,
          row,
          received.summary,
          incoming.arrivedAtMs + commitClockSkewMsMax,
        )
      ) {
        if (received.summary.isMove) requireAdminLookups(deps, row, incoming.arrivedAtMs)
        return handleRefusedCommit(deps, transaction, row, received)
      }
      return handleUnconfirmedCommit(deps, transaction, row, received, incoming)
    case 'future-epoch':
      return deferMessage(deps, transaction, incoming, 'future-epoch')
    case 'undecryptable': {
      // The message may be encrypted for a rival commit that won the slot of ours.
      recheckOwnCommit(transaction, row.key)
      const unproven = transaction.find('unconfirmedCommits', row.key)
      if (unproven !== undefined) {
        // After a long silence, the sequencer may never decide between the two.
        const isOverdue =
          unproven.attempts > 0 && deps.timeMs() - unproven.takenAtMs > goneForDevicesMs
        if (isOverdue && incoming.hasWaited === undefined)
          resyncAfterUndecryptable(deps, transaction, row)
        return deferMessage(deps, transaction, incoming, 'unproven')
      }
      await noteLoss()
      resyncAfterUndecryptable(deps, transaction, row)
      const sentence = `Could not decrypt a message: ${received.reason}`
      const conversation = row.conversation
      return transaction.emitAfterCommit({
        kind: 'warning',
        code: 'unreadable',
        sentence,
        conversation,
      })
    }
    case 'old-epoch':
      if (isCommit) recheckOwnCommit(transaction, row.key)
      return noteLoss(epoch)
    case 'replayed':
      if (received.mayBeNew) return noteLoss()
      return scheduleRequest(deps, transaction, row.conversation, received.sender.name, {
        isProbe: true,
        isKeyReused: true,
      })
    case 'own':
      return
  }
}

/**
 * Applies a commit at once, because the sequencer may be down, and schedules its confirmation. A commit that removes
 * this device is applied only after the confirmation, because the device could not undo it by itself.
 */
async function handleUnconfirmedCommit(
  deps: MessengerDeps,
  transaction: Transaction,
  row: GroupRow,
  received: ReceivedCommit,
  { message, arrivedAtMs }: OpenedMessage,
): Promise<void> {
  const isHeld = received.isSelfRemoved
  const earlier = transaction.find('unconfirmedCommits', row.key)
  const unproven = appendUnconfirmedCommit(earlier, {
    ...(await unconfirmedCommitOf(deps, transaction, row, message, received)),
    arrivedAtMs,
  })
  if (!isHeld) await applyCommit(deps, transaction, row, received, { message, arrivedAtMs })
  if (transaction.find('groups', row.key) !== undefined)
    transaction.put('unconfirmedCommits', unproven)
}

// ---------------------------------------------------------------- Messages that cannot be decrypted yet

/**
 * Returns the work queue of a waiting message. Messages of one group share a queue. A Welcome names no group, so each
 * has its own.
 */
function workQueueNameOf({ group, key }: WaitingRow): string {
  return group === '' ? `welcome ${key}` : group
}

function waitingDueAtMs(deps: MessengerDeps, { dueAtMs, why, group }: WaitingRow): number {
  if (why === 'unread-log')
    return mayHaveMissedRemoval(deps, deps.transactions, group)
      ? deps.clock.nowMs() + deps.timings.catchUpMs
      : 0
  return clampDueTime(deps, dueAtMs, longestRetryDelayMs(deps.timings))
}

export function waitingMessageDueTimes(deps: MessengerDeps): WorkQueue[] {
  const rows = deps.transactions.list('waiting')
  return earliestPerQueue(
    rows.map((row) => ({ queue: workQueueNameOf(row), dueAtMs: waitingDueAtMs(deps, row) })),
  ).map(({ queue, dueAtMs }) => {
    if (mayOvertakeRemoval(deps, queue))
      return { queue, dueAtMs: Math.max(dueAtMs, deps.clock.nowMs() + deps.timings.repeatFromMs) }
    const isUnknown =
      rows.some(({ group }) => group === queue) && !deps.transactions.find('groups', queue)
    return { queue, dueAtMs: isUnknown ? dueAfterFetch(deps, dueAtMs) : dueAtMs }
  })
}

/**
 * Retries the due messages of a queue in the order of their arrival, by which a removed sender is judged. A commit ends the round,
 * because it may make earlier arrivals readable.
 */
export async function runWaitingMessages(deps: MessengerDeps, queue: string): Promise<void> {
  const { transactions, clock, signal } = deps
  const nowMs = clock.nowMs()
  const rows = transactions
    .list('waiting')
    .filter((row) => workQueueNameOf(row) === queue && waitingDueAtMs(deps, row) <= nowMs)
    .sort((a, b) => a.arrivedAtMs - b.arrivedAtMs || (a.place ?? 0) - (b.place ?? 0))
  const epoch = transactions.find('groups', queue)?.epoch ?? Number.POSITIVE_INFINITY
  const isEarly = (row: WaitingRow): boolean => row.why === 'future-epoch' && row.epoch > epoch
  // Thousands of messages may wait for one commit, so they are postponed together.
  await transactions.step(async (transaction) => {
    if (transaction.find('groups', queue)?.epoch !== epoch) return
    for (const row of rows.filter(isEarly))
      if (transaction.find('waiting', row.key)) await postponeWaiting(deps, transaction, row)
  })
  for (const row of rows.filter((one) => !isEarly(one))) {
    if (signal.aborted) return
    if (
      (transactions.find('groups', queue)?.epoch ?? epoch) !== epoch ||
      mayOvertakeRemoval(deps, queue)
    )
      return
    try {
      await stepWithLookups(deps, (transaction) => retryWaitingMessage(deps, transaction, row))
    } catch (error) {
      if (signal.aborted || !(isLookupFailure(error) || error instanceof LogReadNeeded)) throw error
      await transactions.step(async (transaction) => {
        const attempts = row.attempts + 1
        const dueAtMs = retryAtMs(deps, attempts)
        if (transaction.find('waiting', row.key) === undefined) return
        if (error instanceof LogReadNeeded)
          return transaction.put('waiting', { ...row, why: 'unread-log', dueAtMs })
        if (attempts > waitingTriesMin && row.untilMs <= nowMs)
          return giveUpWaiting(deps, transaction, row)
        const why = row.why === 'unread-log' ? 'uncertified' : row.why
        transaction.put('waiting', { ...row, why, attempts, dueAtMs })
      })
    }
  }
  await transactions.step(async (transaction) => {
    if (!transaction.find('groups', queue))
      return requestRejoinFromOwnDevices(deps, transaction, queue, rows)
    if (isMissingCommits(deps, transaction, queue)) seekCommitsWithoutLog(deps, transaction, queue)
  })
  if (transactions.find('groups', queue)) return
  try {
    await stepWithLookups(deps, (transaction) => requestWelcomeFromSender(deps, transaction, rows))
  } catch (error) {
    // The request is made when the messages are tried again.
    if (!signal.aborted) rethrowIfFault(error)
  }
}

async function retryWaitingMessage(
  deps: MessengerDeps,
  transaction: Transaction,
  row: WaitingRow,
): Promise<void> {
  const { key, message, arrivedAtMs } = row
  if (transaction.find('waiting', key) === undefined) return
  const facts = readMessageHeader(message)
  transaction.remove('waiting', key)
  if (facts === undefined) return
  const isRecent = row.dueAtMs > 0 && isRecentWelcome(deps, row)
  await handleMlsMessage(deps, transaction, {
    key,
    message,
    facts,
    arrivedAtMs,
    hasWaited: row.why === 'no-room' && !isRecent,
    isRecent,
  })
  // If the message still cannot be decrypted, it keeps its position and its deadline.
  const again = transaction.find('waiting', key)
  // The wait of a Welcome begins after its lookups.
  if (again === undefined || (again.why === 'no-room' && row.why !== 'no-room')) return
  await postponeWaiting(deps, transaction, { ...row, why: again.why })
}
