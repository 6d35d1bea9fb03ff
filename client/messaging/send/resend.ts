/**
 * Resends messages that get no receipt. Only the recipient's client can confirm a message. A resent message keeps its
 * id, so a recipient that has it shows it once and confirms it again. If the peer of a direct conversation may have
 * missed our Welcome, or can no longer decrypt our messages, the conversation is recreated first.
 */

import { explain } from '../../../proto/reasons.js'
import type { Reporter } from '../conversations/delivery-states.js'
import { recordDeliveryReport } from '../conversations/history.js'
import { activeGroupOf, hasKey, loadMlsState, memberDevicesOf } from '../membership/group-states.js'
import { isDeliverableTo } from '../membership/removed-senders.js'
import type { Member } from '../mls/group.js'
import { supportsMessageStates } from '../mls/leaf-capabilities.js'
import { resendsMax } from '../runtime/limits.js'
import { directConversationKey, type MessengerDeps } from '../runtime/messenger-deps.js'
import { resendAgeMsMax, resendExpiryMarginMs } from '../runtime/timings.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Delivery } from '../store/rows/history-rows.js'
import type { OutboxRow } from '../store/rows/queue-rows.js'
import type { Transaction } from '../store/transactions.js'
import { scheduleRequest } from '../streams/gap-requests.js'
import { queueForLaterEncryption } from './drafts.js'
import { behindSinceMs } from './outdated-messages.js'
import { encryptAndQueueMessage, queueHistoryRow } from './outgoing-messages.js'
import { isWaitingCopy } from './own-copies.js'
import { makePostponedWorkDueNow } from './retry-now.js'

/** Whether the envelope carries a message that has resends left. */
export function hasResendsLeft({ text, timesAgain = 0 }: OutboxRow): boolean {
  return text !== undefined && timesAgain < resendsMax
}

/** Resends the message of an envelope that got no receipt. */
export async function resendMessage(
  deps: MessengerDeps,
  transaction: Transaction,
  row: OutboxRow,
): Promise<void> {
  transaction.remove('outbox', row.key)
  const text = row.text === undefined ? undefined : await transaction.get('history', row.text)
  const conversation = text && transaction.find('conversations', text.conversation)
  const group = activeGroupOf(transaction, conversation)
  if (text === undefined || conversation === undefined) return
  if (conversation.standing !== 'open') {
    if (conversation.kind === 'pair') return
    const reason = explain({ code: 'unconfirmed-after-own-leave', name: row.recipient })
    const unsure = { state: 'stored', ...reason } as const
    // This overrides the home node's report that the message was fetched, because a recipient that had not joined yet
    // could not decrypt it.
    const reporter = (await wasFetched(transaction, row)) ? 'recipient' : 'node'
    return recordDeliveryReport(transaction, text.key, row.recipient, unsure, reporter)
  }
  const timesAgain = (row.timesAgain ?? 0) + 1
  if (conversation.kind === 'pair') {
    // If the peer has never written, or this is the second resend, it may be unable to decrypt messages of this group.
    // A current client that has not fetched it is merely away, and catches up by itself.
    const isIgnored = timesAgain > 1 && (!group?.upkeep || (await wasFetched(transaction, row)))
    const mayBeUnreadable = group?.key === row.group && (!group.isConfirmed || isIgnored)
    if (mayBeUnreadable) await restartDirectConversation(deps, transaction, group)
    return queueForLaterEncryption(deps, transaction, text, timesAgain)
  }
  if (group === undefined) return
  if (isDeliverableTo(transaction, group, row.recipient))
    return encryptAndQueueMessage(deps, transaction, group, text, [row.recipient], timesAgain)
  if (await wasFetched(transaction, row)) return failAsUnreadable(transaction, row)
  const reason = explain({ code: 'recipient-left', name: row.recipient })
  await recordDeliveryReport(transaction, text.key, row.recipient, { state: 'expired', ...reason })
}

/**
 * Whether a device has fetched a message again without ever confirming it. Its client has run in between, and would
 * have sent a receipt if it could decrypt the message. It may lack a commit or its Welcome.
 */
export async function isFetchedButUnreadable(
  deps: MessengerDeps,
  transaction: Transaction,
  row: OutboxRow,
): Promise<boolean> {
  if (!row.timesAgain) return false
  const isAgain = !hasResendsLeft(row) || (await wasFetched(transaction, row))
  return isAgain && reportsEveryOutcome(deps, transaction, row)
}

/** Whether a home node has reported that this envelope, or an earlier one with the same message, was fetched. */
export async function wasFetched(transaction: Transaction, row: OutboxRow): Promise<boolean> {
  if (row.stage === 'fetched') return true
  const text = await transaction.get('history', row.text ?? '')
  return text?.deliveries?.[row.recipient]?.state === 'delivered'
}

/**
 * Records that an envelope will not arrive. A message that only a home node had reported as delivered becomes
 * `expired`, because it can no longer be confirmed.
 */
export async function recordUndeliverable(
  deps: MessengerDeps,
  transaction: Transaction,
  row: OutboxRow,
  delivery: Delivery,
): Promise<void> {
  const { text, recipient } = row
  if (text === undefined) return
  if (
    !((await wasFetched(transaction, row)) && (await reportsEveryOutcome(deps, transaction, row)))
  ) {
    return recordDeliveryReport(transaction, text, recipient, delivery)
  }
  const reason = explain({ code: 'received-never-confirmed', name: recipient })
  await recordDeliveryReport(
    transaction,
    text,
    recipient,
    { state: 'expired', ...reason },
    'recipient',
  )
}

/** Moves a message that only the home node reported as delivered back to `stored`. A receipt can still arrive. */
export function revertToUnconfirmed(
  transaction: Transaction,
  { text = '', recipient }: OutboxRow,
): Promise<void> {
  const reason = explain({ code: 'received-not-yet-confirmed', name: recipient })
  return recordDeliveryReport(
    transaction,
    text,
    recipient,
    { state: 'stored', ...reason },
    'recipient',
  )
}

/**
 * Sets the final state of a message that is still unconfirmed after its last resend. The user can retry an expired one.
 */
export async function finaliseUnconfirmedDelivery(
  deps: MessengerDeps,
  transaction: Transaction,
  row: OutboxRow,
): Promise<void> {
  transaction.remove('outbox', row.key)
  const { text, recipient, stage } = row
  if (text === undefined) return
  const report = (delivery: Delivery, reporter?: Reporter) =>
    recordDeliveryReport(transaction, text, recipient, delivery, reporter)
  if (stage !== 'fetched') {
    const reason = explain({ code: 'recipient-unconfirmed', name: recipient })
    return recordUndeliverable(deps, transaction, row, { state: 'expired', ...reason })
  }
  if (await reportsEveryOutcome(deps, transaction, row)) {
    const reason = explain({ code: 'received-never-confirmed', name: recipient })
    await report({ state: 'expired', ...reason }, 'recipient')
    const group = transaction.find('groups', row.group)
    const isUnknownToPeer =
      group?.conversation === directConversationKey(recipient) && !group.isConfirmed
    // The peer may not know this MLS group, so the next message creates another one.
    return isUnknownToPeer && !group.isSuperseded
      ? restartDirectConversation(deps, transaction, group)
      : undefined
  }
  const reason = explain({ code: 'node-confirmed-recipient-never', name: recipient })
  return report({ state: 'delivered', ...reason })
}

/** Whether the recipient's client reports the outcome of every message. Older clients drop some silently. */
async function reportsEveryOutcome(
  deps: MessengerDeps,
  transaction: Transaction,
  { group: key, recipient }: OutboxRow,
): Promise<boolean> {
  const row = transaction.find('groups', key)
  if (row === undefined) return false
  const group = await loadMlsState(deps, transaction, key)
  const leaves = row.members.filter(({ name }) => name === recipient)
  return leaves.some(({ leafIndex }) => supportsMessageStates(group, leafIndex))
}

/**
 * Marks a message as failed because its recipient is out of the group and never confirmed it. Whatever the nodes
 * report, the recipient could not decrypt it: a client that can sends its receipt within minutes, and before it leaves.
 */
export async function failAsUnreadable(transaction: Transaction, row: OutboxRow): Promise<void> {
  transaction.remove('outbox', row.key)
  if (row.text === undefined) return
  const { recipient } = row
  const reason = explain({ code: 'recipient-left-unread', name: recipient })
  await recordDeliveryReport(
    transaction,
    row.text,
    recipient,
    { state: 'failed', ...reason },
    'recipient',
  )
}

/**
 * Fails the unconfirmed messages to a name that has left a group. Its client sends its receipts before the leave note, and shows
 * nothing afterwards. A receipt that arrives late still corrects the state.
 */
export async function failMessagesToLeaver(
  transaction: Transaction,
  group: string,
  name: string,
): Promise<void> {
  for (const row of transaction.list('outbox')) {
    if (row.group === group && row.recipient === name && row.text !== undefined)
      await failAsUnreadable(transaction, row)
  }
}

/**
 * Resends messages to devices or names that a commit has re-added, because they cannot decrypt what was sent before.
 * Only unconfirmed, recent messages are resent, so that a message for a member who stays away is not repeated for ever.
 * An envelope that was not posted before the commit is replaced at any age.
 * @param before The group before the commit.
 */
export async function resendToRejoined(
  deps: MessengerDeps,
  transaction: Transaction,
  before: GroupRow,
  added: readonly Pick<Member, 'name' | 'deviceKey'>[],
  arrivedAtMs: number,
): Promise<void> {
  const back = added.filter(({ name, deviceKey }) => {
    const had = memberDevicesOf(before, name)
    return had.length === 0 || hasKey(had, deviceKey)
  })
  const names = new Set(back.map(({ name }) => name))
  const behindMs = behindSinceMs(transaction, before.key, arrivedAtMs)
  const rows = transaction
    .list('outbox')
    .filter(({ group, recipient, text }) => group === before.key && names.has(recipient) && text)
    .sort((a, b) => (a.place ?? 0) - (b.place ?? 0))
  for (const row of rows) {
    const text = await transaction.get('history', row.text ?? '')
    const group = transaction.find('groups', before.key)
    if (text === undefined || group === undefined || row.recipient === deps.name) continue
    const hasHadChance = row.stage !== 'waiting' && (row.postedAtMs ?? 0) < behindMs
    const isOld = hasHadChance && text.sentAtMs < deps.earliestTimeMs() - resendAgeMsMax
    if (row.stage === 'taken' && isRetentionEndingOrOver(deps, row)) {
      // The envelope is expiring and we may have been away, so the nodes are asked first whether it was fetched.
      transaction.put('outbox', { ...row, dueAtMs: deps.clock.nowMs() })
    } else if (row.stage === 'taken' && isOld) {
      transaction.remove('outbox', row.key)
      const reason = explain({ code: 'recipient-away', name: row.recipient })
      await recordUndeliverable(deps, transaction, row, { state: 'expired', ...reason })
    } else if (!isOld) {
      const { recipient, timesAgain } = row
      await queueHistoryRow(deps, transaction, group, text, {
        names: [recipient],
        text: text.key,
        timesAgain,
      })
    }
  }
}

/** Whether an envelope's retention has ended or is about to, so that its message is left to expire. */
export function isRetentionEndingOrOver(
  { earliestTimeMs }: MessengerDeps,
  { untilMs }: OutboxRow,
): boolean {
  return untilMs !== undefined && untilMs <= earliestTimeMs() + resendExpiryMarginMs
}

/**
 * Marks the MLS group of a direct conversation as superseded, so that the next message creates a new one. Unconfirmed
 * messages become drafts, and are resent there in their order.
 */
export async function restartDirectConversation(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
): Promise<void> {
  transaction.put('groups', { ...group, isSuperseded: true })
  const rows = transaction
    .list('outbox')
    // Copies stay queued, because our other devices keep reading the old group.
    .filter((row) => row.group === group.key && !isWaitingCopy(row))
    // A message that is about to expire in a mailbox is not resent.
    .filter((row) => row.stage === 'fetched' || !isRetentionEndingOrOver(deps, row))
    .sort((a, b) => (a.place ?? 0) - (b.place ?? 0))
  const isPeer = ({ recipient }: OutboxRow) =>
    directConversationKey(recipient) === group.conversation
  const isUnsentWelcome = ({ invited, stage }: OutboxRow) =>
    invited !== undefined && stage === 'waiting'
  const isKnownToPeer = !rows.some((row) => isPeer(row) && isUnsentWelcome(row))
  for (const row of rows) {
    // Unsent Welcomes for our own devices stay queued. A peer who knows the old group may still write in it, and all
    // our devices must be able to read that.
    if (isKnownToPeer && isUnsentWelcome(row)) continue
    const isText = isPeer(row) && row.text !== undefined
    // A message without resends left stays in the outbox, and is tracked to its final state.
    if (isText && row.stage !== 'waiting' && !hasResendsLeft(row)) continue
    transaction.remove('outbox', row.key)
    if (!isText) continue
    const text = await transaction.get('history', row.text ?? '')
    const timesAgain = row.stage === 'waiting' ? row.timesAgain : (row.timesAgain ?? 0) + 1
    if (text !== undefined) queueForLaterEncryption(deps, transaction, text, timesAgain)
  }
}

/** Sends what has waited for a name's new key. If the name has also replaced all devices, nobody reads our direct conversation. */
export async function resumeAfterKeyChange(
  deps: MessengerDeps,
  transaction: Transaction,
  name: string,
): Promise<void> {
  const conversation = transaction.find('conversations', directConversationKey(name))
  const isUnread = conversation?.standing === 'open' && !activeGroupOf(transaction, conversation)
  for (const key of isUnread ? conversation.groups : []) {
    const group = transaction.find('groups', key)
    if (group && !group.isSuperseded) await restartDirectConversation(deps, transaction, group)
  }
  // A stale direct conversation could not be recreated meanwhile.
  for (const key of conversation?.groups ?? []) {
    const resync = transaction.find('resyncs', key)
    if (resync) transaction.put('resyncs', { ...resync, dueAtMs: deps.clock.nowMs() })
  }
  // Its lifetimes and deletions were ignored meanwhile. Only our other devices have those of a device that it has lost.
  for (const { key, streams } of transaction.list('streams')) {
    const sources = streams.some((stream) => stream.name === name) ? [name, deps.name] : [name]
    for (const source of sources) scheduleRequest(deps, transaction, key, source, { isProbe: true })
  }
  makePostponedWorkDueNow(deps, transaction)
}
