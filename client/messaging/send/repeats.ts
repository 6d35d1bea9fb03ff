/**
 * Only the recipient's own program can say that it has a text. When no receipt comes, the text is said again: under the same
 * id, so that whoever has it shows it once and answers. In a pair whose other side may never have had our Welcome, or does
 * not understand us any more, that happens in a pair made anew.
 */

import { describeReason } from '../../../proto/reasons.js'
import type { Reporter } from '../conversations/delivery-states.js'
import { putDelivery } from '../conversations/history.js'
import { hasKey, leavesOf, openGroup, writingGroup } from '../groups/group-states.js'
import { activeNames } from '../groups/membership.js'
import type { Member } from '../mls/group.js'
import { knowsTextStates } from '../mls/versions.js'
import { timesAgainMax } from '../runtime/limits.js'
import { type MessengerParts, pairKey } from '../runtime/messenger-parts.js'
import type { Delivery, GroupRow, OutboxRow } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { putDraft } from './drafts.js'
import { queueRow, queueText } from './outgoing-messages.js'
import { isWaitingCopy } from './own-copies.js'

/** Whether the letter's text can be said again, after so many times. */
export function isToResend({ text, timesAgain = 0 }: OutboxRow): boolean {
  return text !== undefined && timesAgain < timesAgainMax
}

/** Says the text of a letter again that nobody has confirmed. */
export async function resend(
  parts: MessengerParts,
  transaction: Transaction,
  row: OutboxRow,
): Promise<void> {
  transaction.remove('outbox', row.key)
  const text = row.text === undefined ? undefined : await transaction.get('history', row.text)
  const conversation = text && transaction.find('conversations', text.conversation)
  const group = writingGroup(transaction, conversation)
  if (text === undefined || conversation === undefined) return
  if (conversation.standing !== 'open') {
    if (conversation.kind === 'pair') return
    const reason = describeReason({ code: 'unconfirmed-after-own-leave', name: row.recipient })
    const unsure = { state: 'stored', reason } as const
    // Its home node has said that it was fetched. Whoever had not come into the group by then could not read it.
    const reporter = (await wasFetched(transaction, row)) ? 'recipient' : 'node'
    return putDelivery(transaction, text.key, row.recipient, unsure, reporter)
  }
  const timesAgain = (row.timesAgain ?? 0) + 1
  if (conversation.kind === 'pair') {
    // The second time it may be that what we say there cannot be read.
    const isDoubtful = group?.key === row.group && (!group.isConfirmed || timesAgain > 1)
    if (isDoubtful) await beginAnew(parts, transaction, group)
    return putDraft(parts, transaction, text, timesAgain)
  }
  if (group === undefined) return
  const isMember = activeNames(group).includes(row.recipient)
  if (isMember) return queueText(parts, transaction, group, text, [row.recipient], timesAgain)
  if (await wasFetched(transaction, row)) return settleUnread(transaction, row)
  const reason = describeReason({ code: 'recipient-left', name: row.recipient })
  await putDelivery(transaction, text.key, row.recipient, { state: 'expired', reason })
}

/**
 * Whether a device has fetched a text once more that it has never confirmed. Its program has run since, and would have said so if
 * it could read it: it may lack a change of the group, or its invitation.
 */
export async function isFetchedInVain(
  parts: MessengerParts,
  transaction: Transaction,
  row: OutboxRow,
): Promise<boolean> {
  if (!row.timesAgain) return false
  const isAgain = !isToResend(row) || (await wasFetched(transaction, row))
  return isAgain && isAnswering(parts, transaction, row)
}

/** Whether a home node has said that this letter was fetched, or an earlier one with the same text. */
export async function wasFetched(transaction: Transaction, row: OutboxRow): Promise<boolean> {
  if (row.stage === 'fetched') return true
  const text = await transaction.get('history', row.text ?? '')
  return text?.deliveries?.[row.recipient]?.state === 'delivered'
}

/** Notes that a letter will not arrive. If only a home node has called its text delivered, nothing can confirm that any more. */
export async function putEnd(
  parts: MessengerParts,
  transaction: Transaction,
  row: OutboxRow,
  delivery: Delivery,
): Promise<void> {
  const { text, recipient } = row
  if (text === undefined) return
  if (!((await wasFetched(transaction, row)) && (await isAnswering(parts, transaction, row)))) {
    return putDelivery(transaction, text, recipient, delivery)
  }
  const reason = describeReason({ code: 'received-never-confirmed', name: recipient })
  await putDelivery(transaction, text, recipient, { state: 'expired', reason }, 'recipient')
}

/** Takes back what its home node has said. A receipt can still come. */
export function putUnconfirmed(
  transaction: Transaction,
  { text = '', recipient }: OutboxRow,
): Promise<void> {
  const reason = describeReason({ code: 'received-not-yet-confirmed', name: recipient })
  return putDelivery(transaction, text, recipient, { state: 'stored', reason }, 'recipient')
}

/** Nobody has confirmed a text, though it was said as often as any. Its sender can send it once more. */
export async function settleUnconfirmed(
  parts: MessengerParts,
  transaction: Transaction,
  row: OutboxRow,
): Promise<void> {
  transaction.remove('outbox', row.key)
  const { text, recipient, stage } = row
  if (text === undefined) return
  const tell = (delivery: Delivery, reporter?: Reporter) =>
    putDelivery(transaction, text, recipient, delivery, reporter)
  if (stage !== 'fetched') {
    const reason = describeReason({ code: 'recipient-unconfirmed', name: recipient })
    return putEnd(parts, transaction, row, { state: 'expired', reason })
  }
  if (await isAnswering(parts, transaction, row)) {
    const reason = describeReason({ code: 'received-never-confirmed', name: recipient })
    await tell({ state: 'expired', reason }, 'recipient')
    const group = transaction.find('groups', row.group)
    const isInVain = group?.conversation === pairKey(recipient) && !group.isConfirmed
    // Perhaps nobody there knows this pair: the next text makes another one.
    return isInVain && !group.isSuperseded ? beginAnew(parts, transaction, group) : undefined
  }
  const reason = describeReason({ code: 'node-confirmed-recipient-never', name: recipient })
  return tell({ state: 'delivered', reason })
}

/** Whether the program of the recipient says of every text what becomes of it. Earlier ones drop some in silence. */
async function isAnswering(
  parts: MessengerParts,
  transaction: Transaction,
  { group: key, recipient }: OutboxRow,
): Promise<boolean> {
  const row = transaction.find('groups', key)
  if (row === undefined) return false
  const group = await openGroup(parts, transaction, key)
  const leaves = row.members.filter(({ name }) => name === recipient)
  return leaves.some(({ leafIndex }) => knowsTextStates(group, leafIndex))
}

/**
 * Whoever is out of a group and has not confirmed a text of it for so long could not read it, whatever nodes say: whoever can
 * does so within minutes, and before leaving.
 */
export async function settleUnread(transaction: Transaction, row: OutboxRow): Promise<void> {
  transaction.remove('outbox', row.key)
  if (row.text === undefined) return
  const { recipient } = row
  const reason = describeReason({ code: 'recipient-left-unread', name: recipient })
  await putDelivery(transaction, row.text, recipient, { state: 'failed', reason }, 'recipient')
}

/** As long as a letter can be on its way: at its sender, and then in a mailbox. */
export const saidAgeMsMax = 28 * 86_400_000

/**
 * Devices or names that were in a group have come in again, and cannot read what was said to them before: it is said again.
 * Only what nobody has confirmed, so that a text for somebody who stays away is not repeated for ever.
 * @param before the group before they were added
 */
export async function resendToReturned(
  parts: MessengerParts,
  transaction: Transaction,
  before: GroupRow,
  added: readonly Pick<Member, 'name' | 'deviceKey'>[],
): Promise<void> {
  const back = added.filter(({ name, deviceKey }) => {
    const had = leavesOf(before, name)
    return had.length === 0 || hasKey(had, deviceKey)
  })
  const names = new Set(back.map(({ name }) => name))
  const rows = transaction
    .list('outbox')
    .filter(({ group, recipient, text }) => group === before.key && names.has(recipient) && text)
    .sort((a, b) => (a.place ?? 0) - (b.place ?? 0))
  for (const row of rows) {
    const text = await transaction.get('history', row.text ?? '')
    const group = transaction.find('groups', before.key)
    if (text === undefined || group === undefined || row.recipient === parts.name) continue
    const isOld = text.sentAtMs < parts.earliestTimeMs() - saidAgeMsMax
    if (row.stage === 'taken' && isExpiring(parts, row)) {
      // Its time is over, and we may have been away: only nodes can say whether somebody fetched it before.
      transaction.put('outbox', { ...row, dueAtMs: parts.clock.nowMs() })
    } else if (row.stage === 'taken' && isOld) {
      transaction.remove('outbox', row.key)
      const reason = describeReason({ code: 'recipient-away', name: row.recipient })
      await putEnd(parts, transaction, row, { state: 'expired', reason })
    } else if (!isOld) {
      const { recipient, timesAgain } = row
      await queueRow(parts, transaction, group, text, {
        names: [recipient],
        text: text.key,
        timesAgain,
      })
    }
  }
}

/** Clocks differ, and what expires so soon need not be said again. */
const expiringMs = 3_600_000

/** Whether the time of a letter is over, or nearly: then `expired` is what becomes of it. */
export function isExpiring({ earliestTimeMs }: MessengerParts, { untilMs }: OutboxRow): boolean {
  return untilMs !== undefined && untilMs <= earliestTimeMs() + expiringMs
}

/** The next text makes the pair anew; those that nobody has confirmed are said in it again, in their order. */
export async function beginAnew(
  parts: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
): Promise<void> {
  transaction.put('groups', { ...group, isSuperseded: true })
  const rows = transaction
    .list('outbox')
    // Our other devices go on reading the group, and get what waits for them there.
    .filter((row) => row.group === group.key && !isWaitingCopy(row))
    // What is in a mailbox, and expires now, is not said again.
    .filter((row) => row.stage === 'fetched' || !isExpiring(parts, row))
    .sort((a, b) => (a.place ?? 0) - (b.place ?? 0))
  const isPeer = ({ recipient }: OutboxRow) => pairKey(recipient) === group.conversation
  const isLeaving = ({ invited, stage }: OutboxRow) => invited !== undefined && stage === 'waiting'
  const isKnownToPeer = !rows.some((row) => isPeer(row) && isLeaving(row))
  for (const row of rows) {
    // Whoever knows the group may still write in it: all of our own devices have to be able to read that.
    if (isKnownToPeer && isLeaving(row)) continue
    const isText = isPeer(row) && row.text !== undefined
    // What was said as often as any is followed to its end.
    if (isText && row.stage !== 'waiting' && !isToResend(row)) continue
    transaction.remove('outbox', row.key)
    if (!isText) continue
    const text = await transaction.get('history', row.text ?? '')
    const timesAgain = row.stage === 'waiting' ? row.timesAgain : (row.timesAgain ?? 0) + 1
    if (text !== undefined) putDraft(parts, transaction, text, timesAgain)
  }
}
