/**
 * Sends the envelopes in the outbox and tracks their delivery. There is one queue (`lane`) per conversation and
 * recipient, which sends its next envelope only when a node has accepted the previous one. A message is tracked until
 * the recipient's client sends a receipt, or a node reports that it expired unfetched. `resend.ts` handles the case in
 * which neither happens.
 */

import { describeReason } from '../../../proto/reasons.js'
import type { DeliveryState as MailState } from '../../../proto/requests/messages.js'
import { ClientError } from '../../core/errors.js'
import { assertKeysTrusted } from '../contacts/contacts.js'
import { assertNotSuspended, suspensionOf } from '../contacts/suspended-names.js'
import { recordDeliveryReport } from '../conversations/history.js'
import { startOwnExpiry } from '../conversations/message-expiry.js'
import type { PostResult } from '../mail/mail.js'
import { outboxQueuedChecksMax, resendsMax } from '../runtime/limits.js'
import {
  clampDueTime,
  directConversationKey,
  errorMessageOf,
  hasOutboxExpired,
  isRetryable,
  type MessengerDeps,
  newRequestDeadline,
  rethrowIfFault,
  retryAtMs,
} from '../runtime/messenger-deps.js'
import { lookUpIfRegistered } from '../runtime/step-with-lookups.js'
import { firstReceiptTimeoutMs, jitteredBackoffMs } from '../runtime/timings.js'
import type { WorkQueue } from '../runtime/work-queues.js'
import type { Delivery, HistoryRow } from '../store/rows/history-rows.js'
import type { OutboxRow } from '../store/rows/queue-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { awaitsNewDevice, waitForNewDevice } from './awaited-devices.js'
import { directAddressOf } from './direct-mode.js'
import {
  hasHeardFrom,
  mayHaveMissedWelcome,
  reinviteAfterExpiredWelcome,
  reinviteSilentMember,
  removeUninvitableDevices,
} from './invitations.js'
import { outgoingEnvelopeOf, queueRedundantCopy } from './outgoing-envelopes.js'
import { copyDueAtOf, isWaitingCopy } from './own-copies.js'
import {
  failAsUnreadable,
  finaliseUnconfirmedDelivery,
  hasResendsLeft,
  isFetchedButUnreadable,
  isRetentionEndingOrOver,
  recordUndeliverable,
  resendMessage,
  restartDirectConversation,
  revertToUnconfirmed,
  wasFetched,
} from './resend.js'
import { dropSuspendedRecipient } from './suspended-recipients.js'
import {
  assertHasMailbox,
  hasOwnQueue,
  isNoMailboxOrDeviceError,
  nextUnreachableRetry,
  retryDueAtOf,
  shouldWaitForUser,
} from './unreachable-names.js'

/**
 * The prefix of the work queue that tracks one sent envelope. Each has its own, apart from the queue of its
 * conversation.
 */
const rowQueuePrefix = 'row '

export function outboxDueTimes(deps: MessengerDeps): WorkQueue[] {
  const { timings } = deps
  const delayMsMax = {
    taken: timings.checkMaxMs,
    direct: timings.directPatienceMs,
    fetched: timings.confirmMs * 2 ** resendsMax,
    unfetched: timings.inviteAgainMs,
  }
  const heads = new Map<string, OutboxRow>()
  const queues: WorkQueue[] = []
  for (const row of deps.transactions.list('outbox')) {
    if (row.stage !== 'waiting') {
      const dueAtMs = clampDueTime(deps, row.dueAtMs, delayMsMax[row.stage])
      // The check of an envelope that a home node has stored can be delayed. Any other envelope may turn out to need
      // resending.
      const extraDelayMs = row.envelope.length === 0 ? timings.loginPatienceMs : 0
      queues.push({ queue: rowQueuePrefix + row.key, dueAtMs: dueAtMs + extraDelayMs })
      continue
    }
    const head = heads.get(row.lane)
    if (head === undefined || (row.place ?? 0) < (head.place ?? 0)) heads.set(row.lane, row)
  }
  const inOrder = [...heads.values()].sort((a, b) => (a.place ?? 0) - (b.place ?? 0))
  const first = inOrder.map((row) => {
    const dueAtMs = isWaitingCopy(row) ? copyDueAtOf(deps, row) : retryDueAtOf(deps, row)
    return { queue: row.lane, dueAtMs }
  })
  return [...first, ...queues]
}

export async function processNextOutboxRow(deps: MessengerDeps, queue: string): Promise<void> {
  const { transactions } = deps
  const row = queue.startsWith(rowQueuePrefix)
    ? transactions.find('outbox', queue.slice(rowQueuePrefix.length))
    : transactions
        .list('outbox')
        .filter((one) => one.lane === queue && one.stage === 'waiting')
        .sort((a, b) => (a.place ?? 0) - (b.place ?? 0))[0]
  if (row === undefined) return
  try {
    if (row.stage === 'taken') await queryEnvelopeStatus(deps, row)
    else if (row.stage === 'fetched') await resendUnconfirmed(deps, row)
    else if (row.stage === 'unfetched') {
      await withCurrentRowIfPresent(deps, row, (transaction, current) =>
        reinviteAfterExpiredWelcome(deps, transaction, current),
      )
    } else await sendEnvelope(deps, row)
  } catch (error) {
    if (deps.signal.aborted) return
    await handleSendFailure(deps, row, error)
  }
}

/**
 * Resends a message that was fetched but never confirmed. The name is looked up first, because it may have new devices
 * to encrypt for.
 */
async function resendUnconfirmed(deps: MessengerDeps, row: OutboxRow): Promise<void> {
  await lookUpIfRegistered(deps, row.recipient, newRequestDeadline(deps), { isFresh: true })
  await withCurrentRowIfPresent(deps, row, async (transaction, current) => {
    await reinviteSilentMember(deps, transaction, current)
    await resendOrStop(deps)(transaction, current)
  })
}

/**
 * Runs `work` on the current version of an outbox row, if it still exists. A receipt can remove the row before the node
 * has answered.
 */
function withCurrentRowIfPresent(
  deps: MessengerDeps,
  row: OutboxRow,
  work: (transaction: Transaction, current: OutboxRow) => Promise<void>,
): Promise<void> {
  return deps.transactions.step(async (transaction) => {
    const current = transaction.find('outbox', row.key)
    if (current !== undefined && current.place === row.place) await work(transaction, current)
  })
}

/**
 * Whether the delivery of an envelope is tracked. Only messages and Welcomes to other names are, because nothing else
 * is confirmed.
 */
function isDeliveryTracked(
  { name }: MessengerDeps,
  { text, invited, recipient }: OutboxRow,
): boolean {
  return (text !== undefined || invited !== undefined) && recipient !== name
}

async function recordDelivery(
  transaction: Transaction,
  row: OutboxRow,
  delivery: Delivery,
): Promise<void> {
  if (row.text !== undefined)
    await recordDeliveryReport(transaction, row.text, row.recipient, delivery)
}

async function sendEnvelope(deps: MessengerDeps, row: OutboxRow): Promise<void> {
  const { mail, nameCache, clock, timings } = deps
  if (row.text !== undefined) assertNotSuspended(deps)
  if (row.text !== undefined && row.stage === 'waiting') {
    const address = directAddressOf(deps, row)
    if (address !== undefined) {
      await withCurrentRowIfPresent(deps, row, async (transaction, current) => {
        const dueAtMs = clock.nowMs() + timings.directPatienceMs
        transaction.put('outbox', { ...current, stage: 'direct', dueAtMs })
        await recordDelivery(transaction, current, { state: 'sent' })
        await startOwnExpiry(deps, transaction, current.text)
      })
      // A failure is ignored, because the envelope goes to the home node if no receipt arrives.
      return mail.sendDirect(address, outgoingEnvelopeOf(row.recipient, row)).catch(() => undefined)
    }
  }
  if (row.text !== undefined) {
    // An envelope that waits for a commit needs no further lookups, which would cost a request for each message and retry.
    if (!(hasOwnQueue(row) && awaitsNewDevice(deps.transactions, row))) {
      // No message is sent to a name that has no mailbox or an unaccepted key.
      assertHasMailbox(await nameCache.lookUpAndNotify(row.recipient, newRequestDeadline(deps)))
      assertKeysTrusted(deps.transactions, [row.recipient])
    }
    if (awaitsNewDevice(deps.transactions, row)) {
      return withCurrentRowIfPresent(deps, row, (transaction, current) =>
        waitForNewDevice(deps, transaction, current),
      )
    }
  }
  if (row.attempts === 0 && row.text !== undefined && row.stage === 'waiting') {
    await withCurrentRowIfPresent(deps, row, (transaction, current) =>
      recordDelivery(transaction, current, { state: 'sent' }),
    )
  }
  const { alreadyAt } = row
  const outgoing = { ...outgoingEnvelopeOf(row.recipient, row), ...(alreadyAt && { alreadyAt }) }
  const posted = await mail.post(outgoing, newRequestDeadline(deps))
  await withCurrentRowIfPresent(deps, row, (transaction, current) =>
    handleSendResult(deps, transaction, current, posted),
  )
}

async function handleSendResult(
  deps: MessengerDeps,
  transaction: Transaction,
  row: OutboxRow,
  { outcome, node, untilMs }: PostResult,
): Promise<void> {
  await recordDelivery(transaction, row, { state: outcome })
  // A copy for our other devices does not start the expiry timer, because it may be sent before the message itself.
  if (row.recipient !== deps.name) await startOwnExpiry(deps, transaction, row.text)
  const isStored = outcome === 'stored'
  if (isStored && row.needsSpare) queueRedundantCopy(deps, transaction, row, node)
  const isSettled = isStored ? !isDeliveryTracked(deps, row) : row.isExpendable
  // A relay can promise any time, so its promise is capped.
  const keptUntilMs = isStored ? untilMs : Math.min(untilMs, row.madeAtMs + deps.timings.outboxMs)
  if (isSettled) return transaction.remove('outbox', row.key)
  transaction.put('outbox', {
    ...row,
    stage: 'taken',
    attempts: 0,
    takenBy: node,
    postedAtMs: deps.timeMs(),
    untilMs: keptUntilMs,
    // The bytes of an envelope that a mailbox has stored are dropped, because it need not be posted again.
    envelope: isStored ? new Uint8Array() : row.envelope,
    dueAtMs:
      isStored && isInDirectConversation(transaction, row)
        ? firstCheckAtMs(deps)
        : checkAtMs(deps, 0),
  })
}

/**
 * Gives up an envelope that will not arrive. If the peer of a direct conversation has never written, it may lack the
 * Welcome too, so the conversation is recreated with the unconfirmed messages. A Welcome to a group is repeated.
 * @param isForGood True if later envelopes will fail too, in which case the invitation is withdrawn instead.
 */
async function giveUpEnvelope(
  deps: MessengerDeps,
  transaction: Transaction,
  row: OutboxRow,
  { isForGood = false } = {},
): Promise<void> {
  transaction.remove('outbox', row.key)
  const group = transaction.find('groups', row.group)
  if (group === undefined || row.isExpendable) return
  if (isInDirectConversation(transaction, row) && !group.isConfirmed)
    await restartDirectConversation(deps, transaction, group)
  else if (row.invited === undefined) return
  else if (isForGood) await removeUninvitableDevices(deps, transaction, group, row)
  else await reinviteAfterExpiredWelcome(deps, transaction, row)
}

function isInDirectConversation(reading: RowReader, { group, recipient }: OutboxRow): boolean {
  return reading.find('groups', group)?.conversation === directConversationKey(recipient)
}

/**
 * Returns the time of the first status check in a direct conversation. It is so soon that the Nym client that posted
 * the envelope is still open and can be reused.
 */
function firstCheckAtMs({ clock, timings, random }: MessengerDeps): number {
  return clock.nowMs() + jitteredBackoffMs(0, timings.firstCheckMs, timings.firstCheckMs, random)
}

function checkAtMs({ clock, timings, random }: MessengerDeps, attempts: number): number {
  return (
    clock.nowMs() + jitteredBackoffMs(attempts, timings.checkFromMs, timings.checkMaxMs, random)
  )
}

/**
 * Asks the nodes now about the messages of a conversation that have no receipt yet, because the user is looking at
 * them.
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
  const asked = rows.map((row) =>
    queryEnvelopeStatus(deps, row, { isExtra: true }).catch((error: unknown) => {
      // The check is repeated at its regular time.
      if (!signal.aborted) rethrowIfFault(error)
    }),
  )
  await Promise.all(asked)
}

/**
 * Asks the nodes for the status of an envelope that has no receipt.
 * @param isExtra True for an additional check, which leaves the time of the next regular one unchanged.
 */
async function queryEnvelopeStatus(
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

async function handleStatus(
  deps: MessengerDeps,
  transaction: Transaction,
  row: OutboxRow,
  state: MailState,
  isExtra: boolean,
): Promise<void> {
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
  if (!isRetentionEndingOrOver(deps, row) && hasResendsLeft(row))
    return resendMessage(deps, transaction, row)
  const reason = describeReason({ code: 'recipient-away', name: row.recipient })
  await recordUndeliverable(deps, transaction, row, { state: 'expired', reason })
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
  const reason = describeReason({ code: 'node-confirmed-recipient-pending', name: row.recipient })
  const members = transaction.find('groups', row.group)?.members
  const text = await transaction.get('history', row.text)
  const isOfGroup = text !== undefined && !text.conversation.startsWith('@')
  if (members === undefined && isOfGroup) return settleAfterLeaving(transaction, row, text)
  // A name that is out of the group may never have joined it, and then has no keys for the message.
  const isOut = members !== undefined && !members.some(({ name }) => name === row.recipient)
  if (isOut && (await wasFetched(transaction, row))) return failAsUnreadable(transaction, row)
  // While our name is suspended, recipients fetch our messages only to hide them.
  const isHidden = suspensionOf(deps, deps.name) !== undefined
  if (isHidden || (await isFetchedButUnreadable(deps, transaction, row)))
    await revertToUnconfirmed(transaction, row)
  else if (!isOut) await recordDelivery(transaction, row, { state: 'delivered', reason })
  const { clock, timings } = deps
  const confirmMs = (await mayHaveMissedWelcome(transaction, row))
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
    reason: wasActive
      ? `Confirmed by the home node of '${recipient}'.`
      : describeReason({ code: 'received-after-own-leave', name: recipient }),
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
    return resendOrStop(deps)(transaction, row)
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

function resendOrStop(deps: MessengerDeps) {
  return async (transaction: Transaction, row: OutboxRow): Promise<void> => {
    if (hasResendsLeft(row)) return resendMessage(deps, transaction, row)
    return finaliseUnconfirmedDelivery(deps, transaction, row)
  }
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
  const isKept = state === 'stored'
  if (isKept && !isDeliveryTracked(deps, row)) return transaction.remove('outbox', row.key)
  if (!isKept && isPastRetention(deps, row)) return handleExpired(deps, transaction, row)
  if (!isKept && row.attempts >= outboxQueuedChecksMax && row.envelope.length > 0) {
    // The relay is not forwarding the envelope.
    return requeueSameEnvelope(deps, transaction, row)
  }
  if (isKept) await recordDelivery(transaction, row, { state: 'stored' })
  const envelope = isKept ? new Uint8Array() : row.envelope
  if (isExtra) return transaction.put('outbox', { ...row, envelope })
  const attempts = row.attempts + 1
  transaction.put('outbox', { ...row, attempts, envelope, dueAtMs: checkAtMs(deps, attempts) })
}

async function handleSendFailure(
  deps: MessengerDeps,
  row: OutboxRow,
  error: unknown,
): Promise<void> {
  const reason = errorMessageOf(error)
  const isRepeatable = isRetryable(error)
  await withCurrentRowIfPresent(deps, row, async (transaction, current) => {
    const attempts = current.attempts + 1
    const message = current.text && (await transaction.get('history', current.text))
    const shouldWait = shouldWaitForUser(error, current, message || undefined)
    if (current.stage === 'taken' || current.stage === 'fetched') {
      // The recipient's home node may be gone for good, and the envelope with it.
      if (isPastRetention(deps, current) && hasOutboxExpired(deps, current.madeAtMs)) {
        return handleEnvelopeUnknownToNodes(deps, transaction, current)
      }
      transaction.put('outbox', { ...current, attempts, dueAtMs: checkAtMs(deps, attempts) })
    } else if (!shouldWait && !isRepeatable) {
      const isSuspended = error instanceof ClientError && error.code === 'suspended'
      if (!isSuspended || !(await dropSuspendedRecipient(deps, transaction, current)))
        await recordUndeliverable(deps, transaction, current, { state: 'failed', reason })
      // A suspension can be lifted, so an invitation is repeated later.
      await giveUpEnvelope(deps, transaction, current, { isForGood: !isSuspended })
    } else if (hasOutboxExpired(deps, current.madeAtMs)) {
      await recordUndeliverable(deps, transaction, current, { state: 'expired', reason })
      await giveUpEnvelope(deps, transaction, current)
    } else if (shouldWait) {
      // An envelope that waits for the user to accept a key moves to a queue of its own, so that commits are not held
      // up behind it.
      const lane = isNoMailboxOrDeviceError(error) ? current.lane : current.key
      transaction.put('outbox', { ...current, lane, ...nextUnreachableRetry(deps, current) })
      await recordDelivery(transaction, current, { state: 'waiting', reason })
    } else {
      const dueAtMs = retryAtMs(deps, attempts)
      transaction.put('outbox', { ...current, attempts, dueAtMs, unreadyAtMs: undefined })
    }
  })
}
