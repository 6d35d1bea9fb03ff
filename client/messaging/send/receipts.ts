/**
 * Schedules and sends receipts, which tell a sender what became of its messages: they arrived, they are withheld
 * (`held`) because the user has not accepted the sender, or they cannot be shown (`refused`). Pending receipts are
 * stored in the table `pendingReceipts`.
 *
 * A receipt covers several messages and is delayed, so that nodes do not see one mailbox answer another. Receipts
 * themselves get no receipts.
 */

import { equalBytes } from '../../../proto/basics/bytes.js'
import { receiptIdsMax } from '../../../proto/limits.js'
import type { Content } from '../content/content.js'
import { isClosed } from '../conversations/read-receipts.js'
import { queuePendingReactions } from '../legacy/delayed-reactions.js'
import {
  groupForSendingReceipts,
  hasKey,
  isLargeGroup,
  loadMlsState,
  memberDevicesOf,
} from '../membership/group-states.js'
import { supportsMessageStates } from '../mls/leaf-capabilities.js'
import { heldIdsMax, resendRequestsMax } from '../runtime/limits.js'
import { clampDueTime, type MessengerDeps } from '../runtime/messenger-deps.js'
import {
  jitteredBackoffMs,
  longestDelayMs,
  randomBelow,
  randomDelayMs,
} from '../runtime/timings.js'
import type { WorkQueue } from '../runtime/work-queues.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { PendingReceiptRow } from '../store/rows/queue-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { scheduleRequest } from '../streams/gap-requests.js'
import { expectWithheldMessages } from '../streams/gaps.js'
import { pictureTimeOf, reportFor, streamsRowOf, titleTimeOf } from '../streams/streams.js'
import { encryptAndQueueContent } from './outgoing-messages.js'
import { queueProfileIfNeeded } from './send-profile.js'
import { groupsForOwnDevices } from './sync-own-devices.js'

/** A received message that needs a receipt. */
export interface ReceiptTarget {
  readonly conversation: string
  readonly sender: string
  readonly id: Uint8Array
  /** Whether the sender relies on a quick receipt, as an older client or a device that asks to rejoin does. */
  readonly isUrgent?: boolean
}

/**
 * Schedules the delivery receipt for a message. It is stored in the same transaction as the message, so a crash cannot
 * lose it.
 */
export function scheduleReceipt(
  deps: MessengerDeps,
  transaction: Transaction,
  target: ReceiptTarget,
): void {
  const { conversation, sender } = target
  const { clock, random, timings } = deps
  const toldUntilMs = transaction.find('contacts', sender)?.toldUntilMs ?? 0
  const isUrgent = target.isUrgent || toldUntilMs > clock.nowMs()
  const averageMs = isUrgent
    ? Math.min(timings.soonReceiptDelayMs, timings.receiptDelayMs)
    : timings.receiptDelayMs
  // In a large group, the sender waits for the slowest member anyway. So no receipt is early, and each covers more messages.
  const delayMs =
    !isUrgent && isLargeGroup(transaction.find('groups', conversation))
      ? averageMs + randomBelow(longestDelayMs(averageMs) - averageMs, random)
      : randomDelayMs(averageMs, random)
  const randomDueAtMs = clock.nowMs() + delayMs
  const before = transaction.find('pendingReceipts', `${conversation}/${sender}`)
  // The id joins a pending receipt and keeps its due time, unless the sender needs a quick answer.
  const earlierAtMs = before?.dueAtMs ?? randomDueAtMs
  const dueAtMs = isUrgent ? Math.min(earlierAtMs, randomDueAtMs) : earlierAtMs
  transaction.put(
    'pendingReceipts',
    receiptRowWithAddedId(before, target, { key: `${conversation}/${sender}`, dueAtMs }),
  )
  stopRequestingResend(transaction, target)
}

export function isReceiptPending(
  reading: RowReader,
  { conversation, sender, id }: ReceiptTarget,
): boolean {
  return hasKey(reading.find('pendingReceipts', `${conversation}/${sender}`)?.ids ?? [], id)
}

/**
 * Removes a message from those that we ask its sender to resend. The requests stop once all withheld messages have
 * arrived.
 */
export function stopRequestingResend(
  transaction: Transaction,
  { conversation, sender, id }: ReceiptTarget,
): void {
  const row = transaction.find('pendingReceipts', resendRequestRowKey(conversation, sender))
  const ids = row?.ids.filter((one) => !equalBytes(one, id)) ?? []
  if (row === undefined || ids.length === row.ids.length) return
  if (ids.length > 0 || row.about === 'wanted-later')
    transaction.put('pendingReceipts', { ...row, ids })
  else transaction.remove('pendingReceipts', row.key)
}

/**
 * Schedules a `held` receipt for a message that was not stored, and remembers its id so that it can be requested if the
 * user accepts the sender.
 */
export function withholdMessage(
  deps: MessengerDeps,
  transaction: Transaction,
  target: ReceiptTarget,
): void {
  const { conversation, sender: name } = target
  const { clock, random, timings } = deps
  const key = withheldReceiptRowKey(conversation, name)
  const before = transaction.find('pendingReceipts', key)
  const randomDueAtMs = clock.nowMs() + randomDelayMs(timings.receiptDelayMs, random)
  const dueAtMs = before?.dueAtMs ?? randomDueAtMs
  transaction.put('pendingReceipts', {
    ...receiptRowWithAddedId(before, target, { key, dueAtMs }),
    about: 'held',
  })
  const laterKey = resendRequestRowKey(conversation, name)
  const row = receiptRowWithAddedId(transaction.find('pendingReceipts', laterKey), target, {
    key: laterKey,
    dueAtMs: 0,
  })
  const isDeleted = transaction.find('conversations', conversation) === undefined
  const about = isDeleted ? 'deleted' : 'wanted-later'
  transaction.put('pendingReceipts', { ...row, ids: row.ids.slice(-heldIdsMax), about })
}

/**
 * Remembers the id of content that was deleted or hidden here, so that it is requested again if the user accepts its
 * sender later, or the sender's suspension is lifted.
 */
export function rememberForRequest(
  transaction: Transaction,
  target: ReceiptTarget,
  why: 'deleted' | 'suspended' = 'deleted',
): void {
  const key = resendRequestRowKey(target.conversation, target.sender)
  const before = transaction.find('pendingReceipts', key)
  const about = before?.about ?? why
  const row = receiptRowWithAddedId(before, target, { key, dueAtMs: 0 })
  transaction.put('pendingReceipts', { ...before, ...row, ids: row.ids.slice(-heldIdsMax), about })
}

/** Schedules a `refused` receipt for a message that this client cannot show. */
export function scheduleRefusedReceipt(
  deps: MessengerDeps,
  transaction: Transaction,
  target: ReceiptTarget,
): void {
  const { clock, random, timings } = deps
  const key = `${target.conversation}/${target.sender}/refused`
  const before = transaction.find('pendingReceipts', key)
  const randomDueAtMs = clock.nowMs() + randomDelayMs(timings.receiptDelayMs, random)
  const row = receiptRowWithAddedId(before, target, {
    key,
    dueAtMs: before?.dueAtMs ?? randomDueAtMs,
  })
  transaction.put('pendingReceipts', { ...row, about: 'refused' })
}

function receiptRowWithAddedId(
  before: PendingReceiptRow | undefined,
  { conversation, sender: name, id }: ReceiptTarget,
  row: Pick<PendingReceiptRow, 'key' | 'dueAtMs'>,
): PendingReceiptRow {
  const ids = (before?.ids ?? []).filter((one) => !equalBytes(one, id))
  return { ...row, conversation, name, ids: [...ids, id] }
}

function withheldReceiptRowKey(conversation: string, name: string): string {
  return `${conversation}/${name}/held`
}

function resendRequestRowKey(conversation: string, name: string): string {
  return `${conversation}/${name}/wanted`
}

/**
 * Whether messages of a name are already withheld in a conversation. Later ones are then withheld too, so that none
 * overtakes them.
 */
export function hasWithheldMessagesFrom(
  reading: RowReader,
  conversation: string,
  name: string,
): boolean {
  return (
    reading.find('pendingReceipts', resendRequestRowKey(conversation, name))?.about ===
    'wanted-later'
  )
}

/**
 * Asks the senders to resend their withheld messages, after the user has accepted the conversation. Pending `held`
 * receipts are dropped, because they could arrive after the request and undo it.
 */
export function requestResendOfWithheld(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
): void {
  const { clock, random, timings } = deps
  for (const row of transaction.list('pendingReceipts')) {
    if (row.conversation !== conversation || !isWithheldAwaitingAcceptance(row)) continue
    const dueAtMs = clock.nowMs() + randomDelayMs(timings.soonReceiptDelayMs, random)
    transaction.put('pendingReceipts', { ...row, about: 'wanted', attempts: 0, dueAtMs })
    transaction.remove('pendingReceipts', withheldReceiptRowKey(conversation, row.name))
    expectWithheldMessages(deps, transaction, conversation, row.name)
  }
}

/** Whether the row lists withheld messages that wait for the user to accept them, or for a suspension to end. */
export function isWithheldAwaitingAcceptance({ about }: PendingReceiptRow): boolean {
  return about === 'wanted-later' || about === 'deleted' || about === 'suspended'
}

/**
 * Stops requesting withheld messages after the user has blocked their sender, because they would only be withheld
 * again.
 */
export function pauseWithheldRequests(transaction: Transaction, conversation: string): void {
  setWithheldRowsState(transaction, conversation, 'wanted-later')
}

/**
 * Stops requesting withheld messages after the user has deleted their conversation, until the user accepts a later
 * request.
 */
export function markWithheldDeleted(transaction: Transaction, conversation: string): void {
  setWithheldRowsState(transaction, conversation, 'deleted')
}

function setWithheldRowsState(
  transaction: Transaction,
  conversation: string,
  about: 'wanted-later' | 'deleted',
): void {
  for (const row of transaction.list('pendingReceipts')) {
    const isOfHeld = row.about === 'wanted' || isWithheldAwaitingAcceptance(row)
    if (row.conversation === conversation && isOfHeld)
      transaction.put('pendingReceipts', { ...row, about })
  }
}

export function receiptDueTimes(deps: MessengerDeps): WorkQueue[] {
  const { receiptDelayMs, soonReceiptDelayMs, loginPatienceMs, wantedMaxMs } = deps.timings
  const delayMsMax = longestDelayMs(Math.max(receiptDelayMs, soonReceiptDelayMs))
  const pending = deps.transactions
    .list('pendingReceipts')
    .filter((row) => !isWithheldAwaitingAcceptance(row))
  return pending.map(({ key, ids, dueAtMs, about }) => {
    if (about === 'reactions') return { queue: key, dueAtMs: 0 }
    const isWanted = about === 'wanted'
    const isFull = !isWanted && ids.length >= receiptIdsMax
    const dueSoonestMs = isFull
      ? 0
      : clampDueTime(deps, dueAtMs, isWanted ? Math.max(delayMsMax, wantedMaxMs) : delayMsMax)
    // Read receipts are sent when message copies are, even from a command that logs in only briefly.
    return { queue: key, dueAtMs: dueSoonestMs + (about === 'read' ? 0 : loginPatienceMs) }
  })
}

/** Queues the pending receipt for one sender. It goes only to that name, not to the whole group. */
export async function sendDueReceipt(deps: MessengerDeps, key: string): Promise<void> {
  await deps.transactions.step((transaction) => sendReceipt(deps, transaction, key))
}

/** Queues all pending receipts of a conversation at once, while this device can still write in it. */
export async function flushReceipts(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
): Promise<void> {
  for (const { key, ids, ...pending } of transaction.list('pendingReceipts')) {
    if (pending.conversation !== conversation || pending.about === 'wanted') continue
    for (let sent = 0; sent < ids.length; sent += receiptIdsMax)
      await sendReceipt(deps, transaction, key)
  }
}

/** Returns the group in which a receipt travels. The user can still read a group that we are out of, and another one then reports that. */
function carrierOf(
  reading: RowReader,
  { conversation, name, about }: PendingReceiptRow,
): GroupRow | undefined {
  const row = reading.find('conversations', conversation)
  if (about !== 'read' || row === undefined || !isClosed(reading, row))
    return groupForSendingReceipts(reading, conversation)
  const ownLeavesIn = (group: GroupRow): number => memberDevicesOf(group, name).length
  return groupsForOwnDevices(reading, conversation).sort(
    (a, b) => ownLeavesIn(b) - ownLeavesIn(a),
  )[0]
}

async function sendReceipt(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): Promise<void> {
  const pending = transaction.find('pendingReceipts', key)
  if (pending === undefined || isWithheldAwaitingAcceptance(pending)) return
  if (pending.about === 'wanted') return sendResendRequest(deps, transaction, pending)
  if (pending.about === 'reactions') return queuePendingReactions(deps, transaction, pending)
  transaction.remove('pendingReceipts', key)
  const group = carrierOf(transaction, pending)
  if (group === undefined || !(await canReceiveReceipt(deps, transaction, group, pending))) return
  const rest = pending.ids.slice(receiptIdsMax)
  if (rest.length > 0) transaction.put('pendingReceipts', { ...pending, ids: rest })
  const allowsOldLookup = pending.about === undefined && isLargeGroup(group)
  const addressing = { names: [pending.name], isExpendable: true, allowsOldLookup }
  const streams = streamsRowOf(transaction, pending.conversation)
  const report =
    pending.about === undefined
      ? {
          ...reportFor(deps, streams, pending.name),
          titleSetAtMs: titleTimeOf(transaction, pending.conversation),
          pictureSetAtMs: pictureTimeOf(transaction, pending.conversation),
        }
      : undefined
  await encryptAndQueueContent(
    deps,
    transaction,
    group,
    { ...receiptContentOf(pending), report },
    addressing,
  )
  const conversation = transaction.find('conversations', pending.conversation)
  const isAccepted = conversation?.standing === 'open' && !conversation.isAssumed
  if (isAccepted && pending.about === undefined) {
    await queueProfileIfNeeded(deps, transaction, pending.conversation)
  }
}

/**
 * Asks a sender to resend the withheld messages. The request is repeated until they have arrived, because the sender
 * may be offline for longer than its mailbox keeps an envelope, or its client may not support the request yet.
 */
async function sendResendRequest(
  deps: MessengerDeps,
  transaction: Transaction,
  pending: PendingReceiptRow,
): Promise<void> {
  const { clock, random, timings } = deps
  const { key, conversation, name, ids, attempts = 0 } = pending
  const delayMs = jitteredBackoffMs(attempts, timings.wantedAgainMs, timings.wantedMaxMs, random)
  const dueAtMs = clock.nowMs() + delayMs
  if (ids.length === 0 || attempts >= resendRequestsMax) transaction.remove('pendingReceipts', key)
  else transaction.put('pendingReceipts', { ...pending, attempts: attempts + 1, dueAtMs })
  // The sender's answer to another of our devices may have come before we knew of the decision.
  if (attempts === 1) scheduleRequest(deps, transaction, conversation, deps.name, { isProbe: true })
  for (let asked = 0; asked === 0 || asked < ids.length; asked += receiptIdsMax) {
    const group = groupForSendingReceipts(transaction, conversation)
    if (group === undefined || !(await canReceiveReceipt(deps, transaction, group, pending))) return
    const some = ids.slice(asked, asked + receiptIdsMax)
    const content = { kind: 'text-state', state: 'wanted', ids: some } as const
    await encryptAndQueueContent(deps, transaction, group, content, {
      names: [name],
      isExpendable: true,
    })
  }
}

function receiptContentOf({ about, ids: all }: PendingReceiptRow): Content {
  const ids = all.slice(0, receiptIdsMax)
  if (about === 'held' || about === 'refused') return { kind: 'text-state', state: about, ids }
  return { kind: 'receipt', ids, knowsReactions: true }
}

/** Whether the name is still in the group, with a client that supports this kind of receipt. */
async function canReceiveReceipt(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, members }: GroupRow,
  { name, about }: PendingReceiptRow,
): Promise<boolean> {
  const leaves = members.filter((leaf) => leaf.name === name)
  if (about === undefined || leaves.length === 0) return leaves.length > 0
  const group = await loadMlsState(deps, transaction, key)
  return leaves.some(({ leafIndex }) => supportsMessageStates(group, leafIndex))
}
