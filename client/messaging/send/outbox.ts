/**
 * Sends the envelopes in the outbox and tracks their delivery. There is one queue (`lane`) per conversation and
 * recipient, which sends its next envelope only when a node has accepted the previous one. A message is tracked until
 * the recipient's client sends a receipt, or a node reports that it expired unfetched. `resend.ts` handles the case in
 * which neither happens.
 */
import { describeReason } from '../../../proto/reasons.js'
import type { DeliveryState as MailState } from '../../../proto/requests/messages.js'
import { expectTrusted } from '../contacts/contacts.js'
import { beginEnding } from '../conversations/endings.js'
import { putDelivery } from '../conversations/history.js'
import type { Posted } from '../mail/mail.js'
import { timesAgainMax } from '../runtime/limits.js'
import {
  callDeadline,
  canRepeat,
  dueWithin,
  isPast,
  type MessengerParts,
  pairKey,
  repeatAtMs,
  sentenceOf,
} from '../runtime/messenger-parts.js'
import { askIfHeld } from '../runtime/step-asking.js'
import { backoffMs } from '../runtime/timings.js'
import type { WorkQueue } from '../runtime/work-queues.js'
import type { Delivery, HistoryRow, OutboxRow } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'
import { directAddressOf } from './direct-mode.js'
import { inviteUnheard, isHeard, repeatInvitation, takeBack } from './invitations.js'
import { letterOf, putSpare } from './letters.js'
import { copyDueAtOf, isWaitingCopy } from './own-copies.js'
import {
  beginAnew,
  isExpiring,
  isFetchedInVain,
  isToResend,
  putEnd,
  putUnconfirmed,
  resend,
  settleUnconfirmed,
  settleUnread,
  wasFetched,
} from './repeats.js'
import { askLater, dueAtOf, expectMailbox, isForLater, isUnreachable } from './unreachable-names.js'

/**
 * The prefix of the work queue that tracks one sent envelope. Each has its own, apart from the queue of its
 * conversation.
 */
const rowQueue = 'row '

/** The number of status checks after which an envelope that is still queued at a relay is sent again. */
const queuedChecksMax = 2

export function dueLetters(parts: MessengerParts): WorkQueue[] {
  const { timings } = parts
  const delayMsMax = {
    taken: timings.checkMaxMs,
    direct: timings.directPatienceMs,
    fetched: timings.confirmMs * 2 ** timesAgainMax,
    unfetched: timings.inviteAgainMs,
  }
  const heads = new Map<string, OutboxRow>()
  const queues: WorkQueue[] = []
  for (const row of parts.transactions.list('outbox')) {
    if (row.stage !== 'waiting') {
      const dueAtMs = dueWithin(parts, row.dueAtMs, delayMsMax[row.stage])
      // The check of an envelope that a home node has stored can be delayed. Any other envelope may turn out to need
      // resending.
      const patienceMs = row.envelope.length === 0 ? timings.loginPatienceMs : 0
      queues.push({ queue: rowQueue + row.key, dueAtMs: dueAtMs + patienceMs })
      continue
    }
    const head = heads.get(row.lane)
    if (head === undefined || (row.place ?? 0) < (head.place ?? 0)) heads.set(row.lane, row)
  }
  const inOrder = [...heads.values()].sort((a, b) => (a.place ?? 0) - (b.place ?? 0))
  const first = inOrder.map((row) => {
    const dueAtMs = isWaitingCopy(row) ? copyDueAtOf(parts, row) : dueAtOf(parts, row)
    return { queue: row.lane, dueAtMs }
  })
  return [...first, ...queues]
}

export async function runLetters(parts: MessengerParts, queue: string): Promise<void> {
  const { transactions } = parts
  const row = queue.startsWith(rowQueue)
    ? transactions.find('outbox', queue.slice(rowQueue.length))
    : transactions
        .list('outbox')
        .filter((one) => one.lane === queue && one.stage === 'waiting')
        .sort((a, b) => (a.place ?? 0) - (b.place ?? 0))[0]
  if (row === undefined) return
  try {
    if (row.stage === 'taken') await askAfter(parts, row)
    else if (row.stage === 'fetched') await resendUnconfirmed(parts, row)
    else if (row.stage === 'unfetched') {
      await withRow(parts, row, (transaction, current) =>
        repeatInvitation(parts, transaction, current),
      )
    } else await send(parts, row)
  } catch (error) {
    if (parts.signal.aborted) return
    await putOff(parts, row, error)
  }
}

/**
 * Resends a message that was fetched but never confirmed. The name is looked up first, because it may have new devices
 * to encrypt for.
 */
async function resendUnconfirmed(parts: MessengerParts, row: OutboxRow): Promise<void> {
  await askIfHeld(parts, row.recipient, callDeadline(parts), { isFresh: true })
  await withRow(parts, row, async (transaction, current) => {
    await inviteUnheard(parts, transaction, current)
    await resendOrStop(parts)(transaction, current)
  })
}

/**
 * Runs `work` on the current version of an outbox row, if it still exists. A receipt can remove the row before the node
 * has answered.
 */
function withRow(
  parts: MessengerParts,
  row: OutboxRow,
  work: (transaction: Transaction, current: OutboxRow) => Promise<void>,
): Promise<void> {
  return parts.transactions.step(async (transaction) => {
    const current = transaction.find('outbox', row.key)
    if (current !== undefined && current.place === row.place) await work(transaction, current)
  })
}

/**
 * Whether the delivery of an envelope is tracked. Only messages and Welcomes to other names are, because nothing else
 * is confirmed.
 */
function isWatched({ name }: MessengerParts, { text, invited, recipient }: OutboxRow): boolean {
  return (text !== undefined || invited !== undefined) && recipient !== name
}

async function deliver(
  transaction: Transaction,
  row: OutboxRow,
  delivery: Delivery,
): Promise<void> {
  if (row.text !== undefined) await putDelivery(transaction, row.text, row.recipient, delivery)
}

async function send(parts: MessengerParts, row: OutboxRow): Promise<void> {
  const { mail, nameCache, clock, timings } = parts
  if (row.text !== undefined && row.stage === 'waiting') {
    const address = directAddressOf(parts, row)
    if (address !== undefined) {
      await withRow(parts, row, async (transaction, current) => {
        const dueAtMs = clock.nowMs() + timings.directPatienceMs
        transaction.put('outbox', { ...current, stage: 'direct', dueAtMs })
        await deliver(transaction, current, { state: 'sent' })
        await beginEnding(parts, transaction, current.text)
      })
      // A failure is ignored, because the envelope goes to the home node if no receipt arrives.
      return mail.sendDirect(address, letterOf(row.recipient, row)).catch(() => undefined)
    }
  }
  if (row.text !== undefined) {
    // No message is sent to a name that has no mailbox or an unaccepted key.
    expectMailbox(await nameCache.ask(row.recipient, callDeadline(parts)))
    expectTrusted(parts.transactions, [row.recipient])
  }
  if (row.attempts === 0 && row.text !== undefined && row.stage === 'waiting') {
    await withRow(parts, row, (transaction, current) =>
      deliver(transaction, current, { state: 'sent' }),
    )
  }
  const { alreadyAt } = row
  const letter = { ...letterOf(row.recipient, row), ...(alreadyAt && { alreadyAt }) }
  const posted = await mail.post(letter, callDeadline(parts))
  await withRow(parts, row, (transaction, current) =>
    takePosted(parts, transaction, current, posted),
  )
}

async function takePosted(
  parts: MessengerParts,
  transaction: Transaction,
  row: OutboxRow,
  { outcome, node, untilMs }: Posted,
): Promise<void> {
  await deliver(transaction, row, { state: outcome })
  // A copy for our other devices does not start the expiry timer, because it may be sent before the message itself.
  if (row.recipient !== parts.name) await beginEnding(parts, transaction, row.text)
  const isStored = outcome === 'stored'
  if (isStored && row.needsSpare) putSpare(parts, transaction, row, node)
  const isSettled = isStored ? !isWatched(parts, row) : row.isExpendable
  // A relay can promise any time, so its promise is capped.
  const keptUntilMs = isStored ? untilMs : Math.min(untilMs, row.madeAtMs + parts.timings.outboxMs)
  if (isSettled) return transaction.remove('outbox', row.key)
  transaction.put('outbox', {
    ...row,
    stage: 'taken',
    attempts: 0,
    takenBy: node,
    postedAtMs: parts.timeMs(),
    untilMs: keptUntilMs,
    // The bytes of an envelope that a mailbox has stored are dropped, because it need not be posted again.
    envelope: isStored ? new Uint8Array() : row.envelope,
    dueAtMs: isStored && isOfPair(transaction, row) ? soonAtMs(parts) : checkAtMs(parts, 0),
  })
}

/**
 * Gives up an envelope that will not arrive. If the peer of a direct conversation has never written, it may lack the
 * Welcome too, so the conversation is recreated with the unconfirmed messages. A Welcome to a group is repeated.
 * @param isForGood True if later envelopes will fail too, in which case the invitation is withdrawn instead.
 */
async function giveUp(
  parts: MessengerParts,
  transaction: Transaction,
  row: OutboxRow,
  { isForGood = false } = {},
): Promise<void> {
  transaction.remove('outbox', row.key)
  const group = transaction.find('groups', row.group)
  if (group === undefined || row.isExpendable) return
  if (isOfPair(transaction, row) && !group.isConfirmed) await beginAnew(parts, transaction, group)
  else if (row.invited === undefined) return
  else if (isForGood) await takeBack(parts, transaction, group, row)
  else await repeatInvitation(parts, transaction, row)
}

function isOfPair(reading: Reading, { group, recipient }: OutboxRow): boolean {
  return reading.find('groups', group)?.conversation === pairKey(recipient)
}

/**
 * Returns the time of the first status check in a direct conversation. It is so soon that the Nym client that posted
 * the envelope is still open and can be reused.
 */
function soonAtMs({ clock, timings, random }: MessengerParts): number {
  return clock.nowMs() + backoffMs(0, timings.firstCheckMs, timings.firstCheckMs, random)
}

function checkAtMs({ clock, timings, random }: MessengerParts, attempts: number): number {
  return clock.nowMs() + backoffMs(attempts, timings.checkFromMs, timings.checkMaxMs, random)
}

/**
 * Asks the nodes now about the messages of a conversation that have no receipt yet, because the user is looking at
 * them.
 */
export async function checkDeliveries(parts: MessengerParts, conversation: string): Promise<void> {
  const { transactions, signal } = parts
  const rows = transactions
    .list('outbox')
    .filter(({ stage, text }) => stage === 'taken' && text !== undefined)
    .filter(({ group }) => transactions.find('groups', group)?.conversation === conversation)
  const asked = rows.map((row) =>
    askAfter(parts, row, { isExtra: true }).catch((error: unknown) => {
      // The check is repeated at its regular time.
      if (!signal.aborted) canRepeat(error)
    }),
  )
  await Promise.all(asked)
}

/**
 * Asks the nodes for the status of an envelope that has no receipt.
 * @param isExtra True for an additional check, which leaves the time of the next regular one unchanged.
 */
async function askAfter(
  parts: MessengerParts,
  row: OutboxRow,
  { isExtra = false } = {},
): Promise<void> {
  const { recipient, messageId, receiptKey, takenBy } = row
  const deadline = callDeadline(parts)
  const state = await parts.mail.stateOf({ recipient, messageId }, receiptKey, takenBy, deadline)
  // The name is looked up again, because it may have new devices that the message must be resent to.
  if (state === 'expired') await askIfHeld(parts, recipient, deadline, { isFresh: true })
  await withRow(parts, row, (transaction, current) =>
    takeState(parts, transaction, current, state, isExtra),
  )
}

async function takeState(
  parts: MessengerParts,
  transaction: Transaction,
  row: OutboxRow,
  state: MailState,
  isExtra: boolean,
): Promise<void> {
  switch (state) {
    case 'fetched':
      return takeFetched(parts, transaction, row)
    case 'expired':
      return takeExpired(parts, transaction, row)
    case 'unknown':
      if (!isLastHope(parts, row)) return takeForgotten(parts, transaction, row)
      return checkLater(parts, transaction, row, 'stored', isExtra)
    case 'stored':
    case 'queued':
      return checkLater(parts, transaction, row, state, isExtra)
  }
}

/**
 * Whether a message has no resends left but may still be in a mailbox. While the home node that stored it is down, the
 * other home nodes report it as unknown.
 */
function isLastHope(parts: MessengerParts, row: OutboxRow): boolean {
  const isStored = row.text !== undefined && row.envelope.length === 0
  return isStored && !isToResend(row) && !isOverdue(parts, row) && !isPast(parts, row.madeAtMs)
}

async function takeExpired(
  parts: MessengerParts,
  transaction: Transaction,
  row: OutboxRow,
): Promise<void> {
  // An envelope expires early when the name has replaced the devices that it waited for, so the message is resent.
  if (!isExpiring(parts, row) && isToResend(row)) return resend(parts, transaction, row)
  const reason = describeReason({ code: 'recipient-away', name: row.recipient })
  await putEnd(parts, transaction, row, { state: 'expired', reason })
  await giveUp(parts, transaction, row)
}

/**
 * Handles a home node's report that the envelope was fetched. Only the recipient's client can confirm that it could
 * read the message.
 */
async function takeFetched(
  parts: MessengerParts,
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
  if (isOut && (await wasFetched(transaction, row))) return settleUnread(transaction, row)
  if (await isFetchedInVain(parts, transaction, row)) await putUnconfirmed(transaction, row)
  else if (!isOut) await deliver(transaction, row, { state: 'delivered', reason })
  const { clock, timings } = parts
  const dueAtMs = clock.nowMs() + timings.confirmMs * 2 ** (row.timesAgain ?? 0)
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
  const isHere = !isRemoved && (await isHeard(transaction, conversation, recipient))
  await putDelivery(transaction, key, recipient, {
    state: isHere ? 'delivered' : 'stored',
    reason: isHere
      ? `Confirmed by the home node of '${recipient}'.`
      : describeReason({ code: 'received-after-own-leave', name: recipient }),
  })
}

/**
 * Handles an envelope that no node knows any more. It may or may not have been fetched: nodes forget envelopes after a
 * while, and this device may have been offline for longer.
 */
async function takeForgotten(
  parts: MessengerParts,
  transaction: Transaction,
  row: OutboxRow,
): Promise<void> {
  if (row.envelope.length > 0 && !isOverdue(parts, row)) {
    // The relay that was to forward the envelope has lost it.
    return postAgain(parts, transaction, row)
  }
  if (row.text !== undefined) return resendOrStop(parts)(transaction, row)
  // An unanswered Welcome to a direct conversation is repeated. A group member is re-invited only if we have never
  // heard from it.
  if (isOfPair(transaction, row)) return giveUp(parts, transaction, row)
  if (row.invited !== undefined) await inviteUnheard(parts, transaction, row)
  transaction.remove('outbox', row.key)
}

/** Queues the identical envelope again. A recipient that has it already recognizes the duplicate. */
function postAgain({ clock }: MessengerParts, transaction: Transaction, row: OutboxRow): void {
  transaction.put('outbox', { ...row, stage: 'waiting', attempts: 0, dueAtMs: clock.nowMs() })
}

function resendOrStop(parts: MessengerParts) {
  return async (transaction: Transaction, row: OutboxRow): Promise<void> => {
    if (isToResend(row)) return resend(parts, transaction, row)
    return settleUnconfirmed(parts, transaction, row)
  }
}

/** Whether the time has passed until which the node promised to keep the envelope. */
function isOverdue({ earliestTimeMs }: MessengerParts, { untilMs }: OutboxRow): boolean {
  return untilMs !== undefined && untilMs < earliestTimeMs()
}

async function checkLater(
  parts: MessengerParts,
  transaction: Transaction,
  row: OutboxRow,
  state: 'stored' | 'queued',
  isExtra: boolean,
): Promise<void> {
  const isKept = state === 'stored'
  if (isKept && !isWatched(parts, row)) return transaction.remove('outbox', row.key)
  if (!isKept && isOverdue(parts, row)) return takeExpired(parts, transaction, row)
  if (!isKept && row.attempts >= queuedChecksMax && row.envelope.length > 0) {
    // The relay is not forwarding the envelope.
    return postAgain(parts, transaction, row)
  }
  if (isKept) await deliver(transaction, row, { state: 'stored' })
  const envelope = isKept ? new Uint8Array() : row.envelope
  if (isExtra) return transaction.put('outbox', { ...row, envelope })
  const attempts = row.attempts + 1
  transaction.put('outbox', { ...row, attempts, envelope, dueAtMs: checkAtMs(parts, attempts) })
}

async function putOff(parts: MessengerParts, row: OutboxRow, error: unknown): Promise<void> {
  const reason = sentenceOf(error)
  const isRepeatable = canRepeat(error)
  await withRow(parts, row, async (transaction, current) => {
    const attempts = current.attempts + 1
    const said = current.text && (await transaction.get('history', current.text))
    const isLater = isForLater(error, current, said || undefined)
    if (current.stage === 'taken' || current.stage === 'fetched') {
      // The recipient's home node may be gone for good, and the envelope with it.
      if (isOverdue(parts, current) && isPast(parts, current.madeAtMs)) {
        return takeForgotten(parts, transaction, current)
      }
      transaction.put('outbox', { ...current, attempts, dueAtMs: checkAtMs(parts, attempts) })
    } else if (!isLater && !isRepeatable) {
      await putEnd(parts, transaction, current, { state: 'failed', reason })
      await giveUp(parts, transaction, current, { isForGood: true })
    } else if (isPast(parts, current.madeAtMs)) {
      await putEnd(parts, transaction, current, { state: 'expired', reason })
      await giveUp(parts, transaction, current)
    } else if (isLater) {
      // An envelope that waits for the user to accept a key moves to a queue of its own, so that commits are not held
      // up behind it.
      const lane = isUnreachable(error) ? current.lane : current.key
      transaction.put('outbox', { ...current, lane, ...askLater(parts, current) })
      await deliver(transaction, current, { state: 'waiting', reason })
    } else {
      const dueAtMs = repeatAtMs(parts, attempts)
      transaction.put('outbox', { ...current, attempts, dueAtMs, unreadyAtMs: undefined })
    }
  })
}
