/**
 * Tracks an envelope that a node has accepted, until the recipient's client sends a receipt or a node reports that it
 * expired unfetched. `resend.ts` handles the case in which neither happens.
 */

import { equalBytes } from '../../../proto/basics/bytes.js'
import { dayMs } from '../../../proto/basics/days.js'
import { explain } from '../../../proto/reasons.js'
import type { DeliveryState as MailState } from '../../../proto/requests/messages.js'
import { suspensionOf } from '../contacts/suspended-names.js'
import { recordDeliveryReport } from '../conversations/history.js'
import { awaitsLateReceipt } from '../legacy/late-receipts.js'
import { resendToSilentOlderClient } from '../legacy/resend-in-successor.js'
import { isLargeGroup } from '../membership/group-states.js'
import { possibleMembersWithoutDevice } from '../membership/membership.js'
import { outboxQueuedChecksMax } from '../runtime/limits.js'
import {
  hasOutboxExpired,
  type MessengerDeps,
  newRequestDeadline,
  rethrowIfFault,
} from '../runtime/messenger-deps.js'
import { lookUpIfRegistered } from '../runtime/step-with-lookups.js'
import {
  firstReceiptTimeoutMs,
  jitteredBackoffMs,
  keptWelcomeCheckMs,
  longestDelayMs,
} from '../runtime/timings.js'
import type { HistoryRow } from '../store/rows/history-rows.js'
import type { OutboxRow } from '../store/rows/queue-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { hasHeardFrom, mayHaveMissedWelcome, reinviteSilentMember } from './invitations.js'
import {
  giveUpEnvelope,
  isDeliveryTracked,
  isInDirectConversation,
  isKeptWelcome,
  recordDelivery,
  withCurrentRowIfPresent,
} from './outbox-rows.js'
import { queueRedundantCopy } from './outgoing-envelopes.js'
import {
  failAsUnreadable,
  finaliseUnconfirmedDelivery,
  hasResendsLeft,
  isFetchedButUnreadable,
  isRetentionEndingOrOver,
  recordUndeliverable,
  resendMessage,
  revertToUnconfirmed,
  wasFetched,
} from './resend.js'

/**
 * Returns the time of the first status check of a stored envelope. In a direct conversation it is so soon that the Nym client
 * that posted the envelope is still open and can be reused. In a large group, the receipts make most checks needless.
 */
export function firstCheckAtMs(deps: MessengerDeps, reading: RowReader, row: OutboxRow): number {
  const { clock, timings, random } = deps
  if (isInDirectConversation(reading, row))
    return clock.nowMs() + jitteredBackoffMs(0, timings.firstCheckMs, timings.firstCheckMs, random)
  const awaitsReceipt = row.text !== undefined && isLargeGroup(reading.find('groups', row.group))
  return checkAtMs(deps, row, 0) + (awaitsReceipt ? longestDelayMs(timings.receiptDelayMs) : 0)
}

/** A mailbox is fetched in order. So of the messages that a check has found waiting in one, only the oldest is checked again. */
export function withoutRedundantChecks(
  { timeMs }: MessengerDeps,
  rows: readonly OutboxRow[],
): OutboxRow[] {
  const nowMs = timeMs()
  const others: OutboxRow[] = []
  /** The oldest message of each queue at each home node. */
  const oldest = new Map<string, OutboxRow[]>()
  for (const row of rows) {
    const { stage, text, envelope, attempts, lane, takenBy, untilMs = 0, place = 0 } = row
    if (
      stage !== 'taken' ||
      !text ||
      !takenBy ||
      envelope.length > 0 ||
      attempts === 0 ||
      untilMs <= nowMs
    ) {
      others.push(row)
      continue
    }
    const known = oldest.get(lane) ?? []
    const index = known.findIndex((one) => one.takenBy && equalBytes(one.takenBy, takenBy))
    if (index === -1) oldest.set(lane, [...known, row])
    else if (place < (known[index]?.place ?? 0)) known[index] = row
  }
  return others.concat(...oldest.values())
}

export function longestCheckIntervalMs(deps: MessengerDeps, row: OutboxRow): number {
  const isLongWait = isKeptWelcome(row) && hasOutboxExpired(deps, row.madeAtMs)
  return isLongWait ? keptWelcomeCheckMs : deps.timings.checkMaxMs
}

export function checkAtMs(deps: MessengerDeps, row: OutboxRow, attempts: number): number {
  const { clock, timings, random } = deps
  const longestMs = longestCheckIntervalMs(deps, row)
  return clock.nowMs() + jitteredBackoffMs(attempts, timings.checkFromMs, longestMs, random)
}

/**
 * Asks the nodes now about the messages of a conversation that have no receipt yet, because the user is looking at
 * them. In a large group, the questions about a mailbox end at the first message that still waits there.
 */
export async function queryUnconfirmedDeliveries(
  deps: MessengerDeps,
  conversation: string,
): Promise<void> {
  const { transactions, signal } = deps
  const rows = transactions
    .list('outbox')
    .filter(({ stage, text }) => stage === 'taken' && text !== undefined)
    .filter(({ group }) => transactions.find('groups', group)?.conversation === conversation)
  const ask = (row: OutboxRow): Promise<void> =>
    queryEnvelopeStatus(deps, row, { isExtra: true }).catch((error: unknown) => {
      // The check is repeated at its regular time.
      if (!signal.aborted) rethrowIfFault(error)
    })
  const isLarge = isLargeGroup(transactions.find('groups', conversation))
  const mailboxes = new Map<string, OutboxRow[]>()
  for (const row of rows.sort((a, b) => (a.place ?? 0) - (b.place ?? 0))) {
    const key = isLarge && row.envelope.length === 0 ? `${row.recipient} ${row.takenBy}` : row.key
    mailboxes.set(key, [...(mailboxes.get(key) ?? []), row])
  }
  const asked = [...mailboxes.values()].map(async (inOrder) => {
    for (const row of inOrder) {
      await ask(row)
      if (transactions.find('outbox', row.key)?.stage === 'taken') return
    }
  })
  await Promise.all(asked)
}

/**
 * Asks the nodes for the status of an envelope that has no receipt.
 * @param isExtra True for an additional check, which leaves the time of the next regular one unchanged.
 */
export async function queryEnvelopeStatus(
  deps: MessengerDeps,
  row: OutboxRow,
  { isExtra = false } = {},
): Promise<void> {
  const { recipient, messageId, receiptKey, takenBy } = row
  const deadline = newRequestDeadline(deps)
  const state = await deps.mail.stateOf({ recipient, messageId }, receiptKey, takenBy, deadline)
  // The name is looked up again, because it may have new devices that the message must be resent to.
  if (state === 'expired') await lookUpIfRegistered(deps, recipient, deadline, { isFresh: true })
  await withCurrentRowIfPresent(deps, row, (transaction, current) =>
    handleStatus(deps, transaction, current, state, isExtra),
  )
}

/**
 * Resends a message that was fetched but never confirmed. The name is looked up first, because it may have new devices
 * to encrypt for.
 */
export async function resendUnconfirmed(deps: MessengerDeps, row: OutboxRow): Promise<void> {
  await lookUpIfRegistered(deps, row.recipient, newRequestDeadline(deps), { isFresh: true })
  await withCurrentRowIfPresent(deps, row, async (transaction, current) => {
    await reinviteSilentMember(deps, transaction, current)
    await resendOrStop(deps, transaction, current)
  })
}

/** Schedules the next check of an envelope after a status request or a lookup has failed. */
export async function handleFailedCheck(
  deps: MessengerDeps,
  transaction: Transaction,
  row: OutboxRow,
): Promise<void> {
  // The recipient's home node may be gone for good, and the envelope with it.
  if (isPastRetention(deps, row) && hasOutboxExpired(deps, row.madeAtMs))
    return handleEnvelopeUnknownToNodes(deps, transaction, row)
  postponeCheck(deps, transaction, row)
}

function postponeCheck(deps: MessengerDeps, transaction: Transaction, row: OutboxRow): void {
  const attempts = row.attempts + 1
  transaction.put('outbox', { ...row, attempts, dueAtMs: checkAtMs(deps, row, attempts) })
}

async function handleStatus(
  deps: MessengerDeps,
  transaction: Transaction,
  row: OutboxRow,
  state: MailState,
  isExtra: boolean,
): Promise<void> {
  const isGone = state === 'expired' || state === 'unknown'
  if (isGone && (await replaceIfBackdated(deps, transaction, row))) return
  switch (state) {
    case 'fetched':
      return handleFetched(deps, transaction, row)
    case 'expired':
      return handleExpired(deps, transaction, row)
    case 'unknown':
      if (!mayStillBeInMailbox(deps, row))
        return handleEnvelopeUnknownToNodes(deps, transaction, row)
      return scheduleNextStatusCheck(deps, transaction, row, 'stored', isExtra)
    case 'stored':
    case 'queued':
      return scheduleNextStatusCheck(deps, transaction, row, state, isExtra)
  }
}

/**
 * Replaces a message's envelope whose retention was over when it was stored, because the node's clock was behind. All such copies
 * count as one resend. It happens once a day, so that a node cannot cause a stream of copies.
 * @returns False if the envelope is to be handled as usual.
 */
async function replaceIfBackdated(
  deps: MessengerDeps,
  transaction: Transaction,
  row: OutboxRow,
): Promise<boolean> {
  const { text, untilMs = Infinity, postedAtMs = 0, timesAgain = 0 } = row
  const message = text && untilMs < postedAtMs && (await transaction.get('history', text))
  if (!message || hasOutboxExpired(deps, message.sentAtMs)) return false
  // No mailbox has the message until the next copy. A node's report would not move the state back.
  const unsent = { state: 'sent', isConfirmed: false } as const
  if (message.deliveries?.[row.recipient]?.state === 'stored')
    await recordDeliveryReport(transaction, message.key, row.recipient, unsent, 'recipient')
  // A time of posting in the future came from our own wrong clock.
  if (Math.abs(deps.timeMs() - postedAtMs) >= dayMs)
    await resendMessage(deps, transaction, { ...row, timesAgain: Math.max(0, timesAgain - 1) })
  else postponeCheck(deps, transaction, row)
  return true
}

/**
 * Whether a message has no resends left but may still be in a mailbox. While the home node that stored it is down, the
 * other home nodes report it as unknown.
 */
function mayStillBeInMailbox(deps: MessengerDeps, row: OutboxRow): boolean {
  const isStored = row.text !== undefined && row.envelope.length === 0
  return (
    isStored &&
    !hasResendsLeft(row) &&
    !isPastRetention(deps, row) &&
    !hasOutboxExpired(deps, row.madeAtMs)
  )
}

async function handleExpired(
  deps: MessengerDeps,
  transaction: Transaction,
  row: OutboxRow,
): Promise<void> {
  // An envelope expires early when the name has replaced the devices that it waited for, so the message is resent.
  const isEarly = !isRetentionEndingOrOver(deps, row)
  if (isEarly && hasResendsLeft(row)) return resendMessage(deps, transaction, row)
  // A copy that has waited for the whole retention does not use up a resend.
  if (!isEarly && row.timesAgain && (await awaitsLateReceipt(deps, transaction, row)))
    return resendMessage(deps, transaction, { ...row, timesAgain: row.timesAgain - 1 })
  const reason = explain({ code: 'recipient-away', name: row.recipient })
  await recordUndeliverable(deps, transaction, row, { state: 'expired', ...reason })
  await giveUpEnvelope(deps, transaction, row)
}

/**
 * Handles a home node's report that the envelope was fetched. Only the recipient's client can confirm that it could
 * read the message.
 */
async function handleFetched(
  deps: MessengerDeps,
  transaction: Transaction,
  row: OutboxRow,
): Promise<void> {
  if (row.text === undefined) return transaction.remove('outbox', row.key)
  const reason = explain({ code: 'node-confirmed-recipient-pending', name: row.recipient })
  const group = transaction.find('groups', row.group)
  const text = await transaction.get('history', row.text)
  const isOfGroup = text !== undefined && !text.conversation.startsWith('@')
  if (group === undefined && isOfGroup) return settleAfterLeaving(transaction, row, text)
  // A name that is out of the group may never have joined it, and then has no keys for the message.
  const isOut = group !== undefined && !group.members.some(({ name }) => name === row.recipient)
  if (
    isOut &&
    !possibleMembersWithoutDevice(group).includes(row.recipient) &&
    (await wasFetched(transaction, row))
  )
    return failAsUnreadable(transaction, row)
  // While our name is suspended, recipients fetch our messages only to hide them.
  const isHidden = suspensionOf(deps, deps.name) !== undefined
  const isUnreadable = !isHidden && (await isFetchedButUnreadable(deps, transaction, row))
  if (isHidden || isUnreadable) await revertToUnconfirmed(transaction, row)
  else if (!isOut) await recordDelivery(transaction, row, { state: 'delivered', ...reason })
  if (isUnreadable && isOfGroup)
    await resendToSilentOlderClient(deps, transaction, text, row.recipient)
  const { clock, timings } = deps
  const confirmMs = (await mayHaveMissedWelcome(deps, transaction, row))
    ? Math.min(firstReceiptTimeoutMs, timings.confirmMs)
    : timings.confirmMs
  const dueAtMs = clock.nowMs() + confirmMs * 2 ** (row.timesAgain ?? 0)
  transaction.put('outbox', { ...row, stage: 'fetched', envelope: new Uint8Array(), dueAtMs })
}

/** Settles a fetched message in a group that we have left, where no receipt can reach us any more. */
async function settleAfterLeaving(
  transaction: Transaction,
  row: OutboxRow,
  { key, conversation }: HistoryRow,
): Promise<void> {
  transaction.remove('outbox', row.key)
  const { recipient } = row
  // Members drop a message that reaches them after its sender's removal, and we cannot tell which came first.
  const isRemoved = transaction.find('conversations', conversation)?.standing === 'removed'
  const wasActive = !isRemoved && (await hasHeardFrom(transaction, conversation, recipient))
  await recordDeliveryReport(transaction, key, recipient, {
    state: wasActive ? 'delivered' : 'stored',
    ...explain({
      code: wasActive ? 'node-confirmed' : 'received-after-own-leave',
      name: recipient,
    }),
  })
}

/**
 * Handles an envelope that no node knows any more. It may or may not have been fetched: nodes forget envelopes after a
 * while, and this device may have been offline for longer.
 */
async function handleEnvelopeUnknownToNodes(
  deps: MessengerDeps,
  transaction: Transaction,
  row: OutboxRow,
): Promise<void> {
  if (row.envelope.length > 0 && !isPastRetention(deps, row)) {
    // The relay that was to forward the envelope has lost it.
    return requeueSameEnvelope(deps, transaction, row)
  }
  if (row.text !== undefined) {
    await recordDelivery(transaction, row, { state: 'sent', isConfirmed: false })
    return resendOrStop(deps, transaction, row)
  }
  // An unanswered Welcome to a direct conversation is repeated. A group member is re-invited only if we have never
  // heard from it.
  if (isInDirectConversation(transaction, row)) return giveUpEnvelope(deps, transaction, row)
  if (row.invited !== undefined) await reinviteSilentMember(deps, transaction, row)
  transaction.remove('outbox', row.key)
}

/** Queues the identical envelope again. A recipient that has it already recognizes the duplicate. */
function requeueSameEnvelope(
  { clock }: MessengerDeps,
  transaction: Transaction,
  row: OutboxRow,
): void {
  transaction.put('outbox', { ...row, stage: 'waiting', attempts: 0, dueAtMs: clock.nowMs() })
}

async function resendOrStop(
  deps: MessengerDeps,
  transaction: Transaction,
  row: OutboxRow,
): Promise<void> {
  if (hasResendsLeft(row)) return resendMessage(deps, transaction, row)
  return finaliseUnconfirmedDelivery(deps, transaction, row)
}

/** Whether the time has passed until which the node promised to keep the envelope. */
function isPastRetention({ earliestTimeMs }: MessengerDeps, { untilMs }: OutboxRow): boolean {
  return untilMs !== undefined && untilMs < earliestTimeMs()
}

async function scheduleNextStatusCheck(
  deps: MessengerDeps,
  transaction: Transaction,
  row: OutboxRow,
  state: 'stored' | 'queued',
  isExtra: boolean,
): Promise<void> {
  // A relay cannot ask for the long retention, so such an envelope is repeated until a home node takes it from us.
  const lacksRetention =
    row.wantsLongRetention && row.envelope.length > 0 && !isPastRetention(deps, row)
  const isKept = state === 'stored' && !lacksRetention
  if (isKept && !isDeliveryTracked(deps, row)) return transaction.remove('outbox', row.key)
  if (!isKept && isPastRetention(deps, row)) return handleExpired(deps, transaction, row)
  if (!isKept && row.attempts >= outboxQueuedChecksMax && row.envelope.length > 0)
    return requeueSameEnvelope(deps, transaction, row)
  if (isKept) await recordDelivery(transaction, row, { state: 'stored' })
  const envelope = isKept ? new Uint8Array() : row.envelope
  if (isExtra) return transaction.put('outbox', { ...row, envelope })
  const attempts = row.attempts + 1
  const { spare, ...tracked } = row
  if (spare && row.takenBy)
    queueRedundantCopy(deps, transaction, { ...row, envelope: spare }, row.takenBy)
  transaction.put('outbox', {
    ...tracked,
    attempts,
    envelope,
    dueAtMs: checkAtMs(deps, row, attempts),
  })
}
