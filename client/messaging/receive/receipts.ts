/**
 * Schedules and sends receipts, which tell a sender what became of its messages: they arrived, they are withheld
 * (`held`) because the user has not accepted the sender, or they cannot be shown (`refused`). Pending receipts are
 * stored in the table `owed`.
 *
 * A receipt covers several messages and is delayed, so that nodes do not see one mailbox answer another. Receipts
 * themselves get no receipts.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { receiptIdsMax } from '../../../proto/limits.js'
import { tellProfile } from '../contacts/tell-profile.js'
import type { Content } from '../content/content.js'
import { answeringGroup, openGroup } from '../groups/group-states.js'
import { knowsTextStates } from '../mls/versions.js'
import { heldIdsMax, wantedTriesMax } from '../runtime/limits.js'
import { dueWithin, type MessengerParts } from '../runtime/messenger-parts.js'
import { backoffMs, longestDelayMs, randomDelayMs } from '../runtime/timings.js'
import type { WorkQueue } from '../runtime/work-queues.js'
import { queueReactions } from '../send/outgoing-amendments.js'
import { queueContent } from '../send/outgoing-messages.js'
import type { GroupRow, OwedRow } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'

/** A received message that needs a receipt. */
export interface Come {
  readonly conversation: string
  readonly sender: string
  readonly id: Uint8Array
  readonly isByEarlierVersion: boolean
}

/**
 * Schedules the delivery receipt for a message. It is stored in the same transaction as the message, so a crash cannot
 * lose it.
 */
export function owe(parts: MessengerParts, transaction: Transaction, come: Come): void {
  const { conversation, sender, isByEarlierVersion } = come
  const { clock, random, timings } = parts
  const toldUntilMs = transaction.find('contacts', sender)?.toldUntilMs ?? 0
  const isAwaited = isByEarlierVersion || toldUntilMs > clock.nowMs()
  const averageMs = isAwaited
    ? Math.min(timings.soonReceiptDelayMs, timings.receiptDelayMs)
    : timings.receiptDelayMs
  const drawnAtMs = clock.nowMs() + randomDelayMs(averageMs, random)
  const before = transaction.find('owed', `${conversation}/${sender}`)
  // The id joins a pending receipt and keeps its due time, unless the sender needs a quick answer.
  const earlierAtMs = before?.dueAtMs ?? drawnAtMs
  const dueAtMs = isAwaited ? Math.min(earlierAtMs, drawnAtMs) : earlierAtMs
  transaction.put('owed', withId(before, come, { key: `${conversation}/${sender}`, dueAtMs }))
  noteCome(transaction, come)
}

/**
 * Removes a message from those that we ask its sender to resend. The requests stop once all withheld messages have
 * arrived.
 */
export function noteCome(
  transaction: Transaction,
  { conversation, sender, id }: Omit<Come, 'isByEarlierVersion'>,
): void {
  const row = transaction.find('owed', wantedKey(conversation, sender))
  const ids = row?.ids.filter((one) => !equalBytes(one, id)) ?? []
  if (row === undefined || ids.length === row.ids.length) return
  if (ids.length > 0 || row.about === 'wanted-later') transaction.put('owed', { ...row, ids })
  else transaction.remove('owed', row.key)
}

/**
 * Schedules a `held` receipt for a message that was not stored, and remembers its id so that it can be requested if the
 * user accepts the sender.
 */
export function hold(parts: MessengerParts, transaction: Transaction, come: Come): void {
  const { conversation, sender: name } = come
  const { clock, random, timings } = parts
  const key = heldKey(conversation, name)
  const before = transaction.find('owed', key)
  const drawnAtMs = clock.nowMs() + randomDelayMs(timings.receiptDelayMs, random)
  const dueAtMs = before?.dueAtMs ?? drawnAtMs
  transaction.put('owed', { ...withId(before, come, { key, dueAtMs }), about: 'held' })
  const laterKey = wantedKey(conversation, name)
  const row = withId(transaction.find('owed', laterKey), come, { key: laterKey, dueAtMs: 0 })
  const isDeleted = transaction.find('conversations', conversation) === undefined
  const about = isDeleted ? 'deleted' : 'wanted-later'
  transaction.put('owed', { ...row, ids: row.ids.slice(-heldIdsMax), about })
}

/**
 * Remembers the id of content that was deleted here, so that it is requested again if the user accepts its sender
 * later.
 */
export function want(transaction: Transaction, come: Omit<Come, 'isByEarlierVersion'>): void {
  const key = wantedKey(come.conversation, come.sender)
  const before = transaction.find('owed', key)
  const about = before?.about ?? 'deleted'
  transaction.put('owed', { ...before, ...withId(before, come, { key, dueAtMs: 0 }), about })
}

/** Schedules a `refused` receipt for a message that this client cannot show. */
export function refuse(parts: MessengerParts, transaction: Transaction, come: Come): void {
  const { clock, random, timings } = parts
  const key = `${come.conversation}/${come.sender}/refused`
  const before = transaction.find('owed', key)
  const drawnAtMs = clock.nowMs() + randomDelayMs(timings.receiptDelayMs, random)
  const row = withId(before, come, { key, dueAtMs: before?.dueAtMs ?? drawnAtMs })
  transaction.put('owed', { ...row, about: 'refused' })
}

function withId(
  before: OwedRow | undefined,
  { conversation, sender: name, id }: Omit<Come, 'isByEarlierVersion'>,
  row: Pick<OwedRow, 'key' | 'dueAtMs'>,
): OwedRow {
  const ids = (before?.ids ?? []).filter((one) => !equalBytes(one, id))
  return { ...row, conversation, name, ids: [...ids, id] }
}

function heldKey(conversation: string, name: string): string {
  return `${conversation}/${name}/held`
}

function wantedKey(conversation: string, name: string): string {
  return `${conversation}/${name}/wanted`
}

/**
 * Whether messages of a name are already withheld in a conversation. Later ones are then withheld too, so that none
 * overtakes them.
 */
export function isHolding(reading: Reading, conversation: string, name: string): boolean {
  return reading.find('owed', wantedKey(conversation, name))?.about === 'wanted-later'
}

/**
 * Asks the senders to resend their withheld messages, after the user has accepted the conversation. Pending `held`
 * receipts are dropped, because they could arrive after the request and undo it.
 */
export function wantHeld(
  parts: MessengerParts,
  transaction: Transaction,
  conversation: string,
): void {
  const { clock, random, timings } = parts
  for (const row of transaction.list('owed')) {
    if (row.conversation !== conversation || !isUndecided(row)) continue
    const dueAtMs = clock.nowMs() + randomDelayMs(timings.soonReceiptDelayMs, random)
    transaction.put('owed', { ...row, about: 'wanted', attempts: 0, dueAtMs })
    transaction.remove('owed', heldKey(conversation, row.name))
  }
}

/** Whether the row lists withheld messages that the user has not accepted yet. */
function isUndecided({ about }: OwedRow): boolean {
  return about === 'wanted-later' || about === 'deleted'
}

/**
 * Stops requesting withheld messages after the user has blocked their sender, because they would only be withheld
 * again.
 */
export function wantLater(transaction: Transaction, conversation: string): void {
  markWanted(transaction, conversation, 'wanted-later')
}

/**
 * Stops requesting withheld messages after the user has deleted their conversation, until the user accepts a later
 * request.
 */
export function forgetHeld(transaction: Transaction, conversation: string): void {
  markWanted(transaction, conversation, 'deleted')
}

function markWanted(
  transaction: Transaction,
  conversation: string,
  about: 'wanted-later' | 'deleted',
): void {
  for (const row of transaction.list('owed')) {
    const isOfHeld = row.about === 'wanted' || isUndecided(row)
    if (row.conversation === conversation && isOfHeld) transaction.put('owed', { ...row, about })
  }
}

export function dueReceipts(parts: MessengerParts): WorkQueue[] {
  const { receiptDelayMs, soonReceiptDelayMs, loginPatienceMs, wantedMaxMs } = parts.timings
  const delayMsMax = longestDelayMs(Math.max(receiptDelayMs, soonReceiptDelayMs))
  const owed = parts.transactions.list('owed').filter((row) => !isUndecided(row))
  return owed.map(({ key, ids, dueAtMs, about }) => {
    const isWanted = about === 'wanted'
    const isFull = !isWanted && ids.length >= receiptIdsMax
    const dueSoonestMs = isFull
      ? 0
      : dueWithin(parts, dueAtMs, isWanted ? Math.max(delayMsMax, wantedMaxMs) : delayMsMax)
    // Read receipts are sent when message copies are, even from a command that logs in only briefly.
    return { queue: key, dueAtMs: dueSoonestMs + (about === 'read' ? 0 : loginPatienceMs) }
  })
}

/** Queues the pending receipt for one sender. It goes only to that name, not to the whole group. */
export async function runReceipts(parts: MessengerParts, key: string): Promise<void> {
  await parts.transactions.step((transaction) => answer(parts, transaction, key))
}

/** Queues all pending receipts of a conversation at once, while this device can still write in it. */
export async function answerAll(
  parts: MessengerParts,
  transaction: Transaction,
  conversation: string,
): Promise<void> {
  for (const { key, ids, ...owed } of transaction.list('owed')) {
    if (owed.conversation !== conversation || owed.about === 'wanted') continue
    for (let told = 0; told < ids.length; told += receiptIdsMax)
      await answer(parts, transaction, key)
  }
}

async function answer(parts: MessengerParts, transaction: Transaction, key: string): Promise<void> {
  const owed = transaction.find('owed', key)
  if (owed === undefined || isUndecided(owed)) return
  if (owed.about === 'wanted') return askForHeld(parts, transaction, owed)
  if (owed.about === 'reactions') return queueReactions(parts, transaction, owed)
  transaction.remove('owed', key)
  const group = answeringGroup(transaction, owed.conversation)
  if (group === undefined || !(await isUnderstood(parts, transaction, group, owed))) return
  const rest = owed.ids.slice(receiptIdsMax)
  if (rest.length > 0) transaction.put('owed', { ...owed, ids: rest })
  const addressing = { names: [owed.name], isExpendable: true }
  await queueContent(parts, transaction, group, answerOf(owed), addressing)
  const conversation = transaction.find('conversations', owed.conversation)
  const isAccepted = conversation?.standing === 'open' && !conversation.isAssumed
  if (isAccepted && owed.about === undefined) {
    await tellProfile(parts, transaction, owed.conversation)
  }
}

/**
 * Asks a sender to resend the withheld messages. The request is repeated until they have arrived, because the sender
 * may be offline for longer than its mailbox keeps an envelope, or its client may not support the request yet.
 */
async function askForHeld(
  parts: MessengerParts,
  transaction: Transaction,
  owed: OwedRow,
): Promise<void> {
  const { clock, random, timings } = parts
  const { key, conversation, name, ids, attempts = 0 } = owed
  const delayMs = backoffMs(attempts, timings.wantedAgainMs, timings.wantedMaxMs, random)
  const dueAtMs = clock.nowMs() + delayMs
  if (ids.length === 0 || attempts >= wantedTriesMax) transaction.remove('owed', key)
  else transaction.put('owed', { ...owed, attempts: attempts + 1, dueAtMs })
  for (let asked = 0; asked === 0 || asked < ids.length; asked += receiptIdsMax) {
    const group = answeringGroup(transaction, conversation)
    if (group === undefined || !(await isUnderstood(parts, transaction, group, owed))) return
    const some = ids.slice(asked, asked + receiptIdsMax)
    const content = { kind: 'text-state', state: 'wanted', ids: some } as const
    await queueContent(parts, transaction, group, content, { names: [name], isExpendable: true })
  }
}

function answerOf({ about, ids: all }: OwedRow): Content {
  const ids = all.slice(0, receiptIdsMax)
  if (about === 'held' || about === 'refused') return { kind: 'text-state', state: about, ids }
  return { kind: 'receipt', ids, knowsReactions: true }
}

/** Whether the name is still in the group, with a client that supports this kind of receipt. */
async function isUnderstood(
  parts: MessengerParts,
  transaction: Transaction,
  { key, members }: GroupRow,
  { name, about }: OwedRow,
): Promise<boolean> {
  const leaves = members.filter((leaf) => leaf.name === name)
  if (about === undefined || leaves.length === 0) return leaves.length > 0
  const group = await openGroup(parts, transaction, key)
  return leaves.some(({ leafIndex }) => knowsTextStates(group, leafIndex))
}
