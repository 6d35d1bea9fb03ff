/**
 * Answers tell a sender what became of texts: that we have them, or that they are held, since the user has not accepted whoever
 * wrote them, or cannot be shown. Each letter is for several texts, and waits a while, so that nodes do not see one mailbox answer another. There
 * are none for answers.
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

/** A text that came. */
export interface Come {
  readonly conversation: string
  readonly sender: string
  readonly id: Uint8Array
  readonly isByEarlierVersion: boolean
}

/** Notes that we have a text; durable with the text, so that no crash forgets the receipt. */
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
  // Those that are owed already take this one along, unless somebody waits for it.
  const earlierAtMs = before?.dueAtMs ?? drawnAtMs
  const dueAtMs = isAwaited ? Math.min(earlierAtMs, drawnAtMs) : earlierAtMs
  transaction.put('owed', withId(before, come, { key: `${conversation}/${sender}`, dueAtMs }))
  noteCome(transaction, come)
}

/** A text that was held has come again. When all have, nobody is asked for them any more. */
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

/** Notes that a text was not kept, and that its sender is to be told when the user wants it after all. */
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

/** Notes that something was removed here, and is to come again should the user want to hear of its sender after all. */
export function want(transaction: Transaction, come: Omit<Come, 'isByEarlierVersion'>): void {
  const key = wantedKey(come.conversation, come.sender)
  const before = transaction.find('owed', key)
  const about = before?.about ?? 'deleted'
  transaction.put('owed', { ...before, ...withId(before, come, { key, dueAtMs: 0 }), about })
}

/** Notes that a text cannot be shown here, which its sender is to be told. */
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

/** Whether texts of a name are held there already: later ones are, too, so that none overtakes them. */
export function isHolding(reading: Reading, conversation: string, name: string): boolean {
  return reading.find('owed', wantedKey(conversation, name))?.about === 'wanted-later'
}

/**
 * The user has accepted a conversation: whoever wrote texts that were held may send them again. That they are held need not
 * be said any more, and must not: it would come after this.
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

/** Whether the user has not said yet that he wants the texts that were held. */
function isUndecided({ about }: OwedRow): boolean {
  return about === 'wanted-later' || about === 'deleted'
}

/** The user has blocked a name: what is asked for would be held again. */
export function wantLater(transaction: Transaction, conversation: string): void {
  markWanted(transaction, conversation, 'wanted-later')
}

/** The user has deleted a conversation: texts that were held stay so, until he accepts a later one. */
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
    // Read receipts leave when copies do, also from a command that logs in only briefly.
    return { queue: key, dueAtMs: dueSoonestMs + (about === 'read' ? 0 : loginPatienceMs) }
  })
}

/** Puts the answers for one sender into the outbox; they go to its name only. */
export async function runReceipts(parts: MessengerParts, key: string): Promise<void> {
  await parts.transactions.step((transaction) => answer(parts, transaction, key))
}

/** Tells at once all that is owed in a conversation, while we can still say something there. */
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
 * Asks a sender for the texts that were held. It may be away for longer than its mailbox keeps a letter, or its program may
 * not know yet what this means: so it is asked again until they have come.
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

/** Whether the name is still there, with a program that knows such an answer. */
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
