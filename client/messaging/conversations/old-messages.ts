/**
 * Messages that another device of ours had before this one came. They take their places among those that are here, and nobody is told
 * of them. What came here by itself is not changed by them: it was checked, and of these we have only the word of the other device.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { contactOf, isChanged, pinContact } from '../contacts/contacts.js'
import { formerNamesMax } from '../content/group-door.js'
import { awaitedGroup } from '../groups/awaited-groups.js'
import { groupsOf, namesOf, writingGroup } from '../groups/group-states.js'
import { unseenSequence } from '../groups/pending-changes.js'
import { takeDecision, takeUp } from '../receive/strangers.js'
import { conversationsMax, historyPageMax } from '../runtime/limits.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import { NotAsked } from '../runtime/name-cache.js'
import type { ContactRow, ConversationRow, Delivery, HistoryRow } from '../store/message-store.js'
import { placeMax } from '../store/places.js'
import type { Transaction } from '../store/transactions.js'
import { saidAtMs } from './delete-conversation.js'
import { nextDelivery } from './delivery-states.js'
import { takeEarlyAmendments } from './early-amendments.js'
import { answerBefore } from './early-answers.js'
import { msOf, putEnding } from './endings.js'
import { putAmended } from './history.js'
import { eraseContent } from './message-removal.js'
import { withReaction } from './reactions.js'
import { versionsOf, withoutText, withVersion } from './text-versions.js'
import { conversationOf } from './views.js'

export type OldConversation = Pick<
  ConversationRow,
  | ('key' | 'kind' | 'title' | 'creator' | 'standing' | 'successor')
  | ('lifetime' | 'isAssumed' | 'formerMembers')
>
export type OldContact = Pick<
  ContactRow,
  'key' | 'pinnedKey' | 'ownerKey' | 'firstSeenMs' | 'isBlocked' | 'blockedAtMs'
>

export interface OldMessages {
  readonly conversations: readonly OldConversation[]
  readonly contacts: readonly OldContact[]
  /** Of any conversations. */
  readonly messages: readonly HistoryRow[]
  /** Nothing follows: groups that have not let this device in yet are shown, too. */
  readonly isLast: boolean
}

/** So many are saved at a time: texts that come meanwhile do not wait long. */
const savedAtOnce = 100
/** Of each the last messages are read. */
const conversationsAtOnce = 10
/** Two devices date the same event by the clocks of their home nodes. */
const sameEventMs = 3_600_000
const placesPerMs = 1_000

/** Once more changes nothing. @throws ClientError `memory`: some of them may be here */
export async function addOldMessages(
  parts: MessengerParts,
  { conversations, contacts, messages, isLast }: OldMessages,
): Promise<void> {
  const { transactions } = parts
  await transactions.step(async (transaction) => {
    for (const contact of contacts) await addContact(parts, transaction, contact)
  })
  const byConversation = new Map<string, HistoryRow[]>()
  for (const row of messages) {
    const rows = byConversation.get(row.conversation)
    if (rows === undefined) byConversation.set(row.conversation, [row])
    else rows.push(row)
  }
  for (const rows of byConversation.values()) {
    for (let from = 0; from < rows.length; from += savedAtOnce) {
      const some = rows.slice(from, from + savedAtOnce)
      await transactions.step((transaction) => addSome(parts, transaction, some))
    }
  }
  // At last, so that a conversation is not shown without its messages.
  for (let from = 0; from < conversations.length; from += conversationsAtOnce) {
    const some = conversations.slice(from, from + conversationsAtOnce)
    await transactions.step(async (transaction) => {
      for (const one of some) await addConversation(parts, transaction, one, isLast)
    })
  }
}

async function addConversation(
  parts: MessengerParts,
  transaction: Transaction,
  brought: OldConversation,
  isLast: boolean,
): Promise<void> {
  const { key, kind, standing } = brought
  const isOpenGroup = kind === 'group' && standing === 'open'
  if (transaction.find('conversations', key) !== undefined) {
    return addToKnown(parts, transaction, brought)
  }
  const isFull = transaction.list('conversations').length >= conversationsMax
  // This device is let into it while the messages come.
  if (isFull || (isOpenGroup && !isLast)) return
  put(parts, transaction, {
    ...brought,
    ...(isOpenGroup && awaitedGroup),
    groups: groupsOf(transaction, key),
    requestTexts: 0,
    // Some of what was brought may have to go.
    nextEndMs: 0,
  })
}

/** This device has come into it by itself. */
async function addToKnown(
  parts: MessengerParts,
  transaction: Transaction,
  { key, kind, title, standing, isAssumed, formerMembers }: OldConversation,
): Promise<void> {
  // The user has accepted there whoever began it.
  if (standing === 'open' && !isAssumed) takeUp(parts, transaction, key)
  await forgetComing(parts, transaction, key)
  await awaitEndings(transaction, key)
  if (formerMembers !== undefined) noteFormerMembers(transaction, key, formerMembers)
  const known = transaction.find('conversations', key)
  // Whoever is let into a group learns only how it was called first.
  const isRenamed = kind === 'group' && standing === 'open' && known && known.title !== title
  if (isRenamed && !(await isNamed(transaction, key))) put(parts, transaction, { ...known, title })
}

/** Who was taken out before this device came, whom no link lets in by itself. */
function noteFormerMembers(
  transaction: Transaction,
  key: string,
  brought: readonly string[],
): void {
  const known = transaction.find('conversations', key)
  const group = writingGroup(transaction, known)
  if (known === undefined || group === undefined) return
  const { formerMembers = [] } = known
  const members = namesOf(group)
  const added = brought.filter((name) => ![...members, ...formerMembers].includes(name))
  if (added.length === 0) return
  const all = [...added, ...formerMembers].slice(-formerNamesMax)
  transaction.put('conversations', { ...known, formerMembers: all })
}

/** Texts that go may have been here before their conversation. */
async function awaitEndings(transaction: Transaction, key: string): Promise<void> {
  const known = transaction.find('conversations', key)
  if (known === undefined || known.nextEndMs !== undefined) return
  const endings = await transaction.endings(key, Number.MAX_SAFE_INTEGER, 1)
  if (endings.length > 0) transaction.put('conversations', { ...known, nextEndMs: 0 })
}

/** That this device came later is of no use any more: what was said before is here. */
async function forgetComing(
  { name }: MessengerParts,
  transaction: Transaction,
  conversation: string,
): Promise<void> {
  const last = await transaction.page(conversation, Number.MAX_SAFE_INTEGER, historyPageMax)
  for (const { key, note, names } of last) {
    if (note !== 'joined-later' || !names?.includes(name)) continue
    for (const table of ['history', 'news'] as const) transaction.remove(table, key)
  }
}

function put(parts: MessengerParts, transaction: Transaction, row: ConversationRow): void {
  transaction.put('conversations', row)
  const conversation = conversationOf(transaction, row, parts.name)
  transaction.tell({ kind: 'group-changed', conversation })
}

/** Whether this device has heard itself how a group is called since it came. */
async function isNamed(transaction: Transaction, conversation: string): Promise<boolean> {
  const last = await transaction.page(conversation, Number.MAX_SAFE_INTEGER, historyPageMax)
  return last.some(({ note, isBrought }) => note === 'renamed' && !isBrought)
}

/**
 * Whom the user trusts there. That can only warn of a changed key, and never calm: whatever else is said of a contact, nodes are asked
 * before anything is written to it.
 */
async function addContact(
  parts: MessengerParts,
  transaction: Transaction,
  brought: OldContact,
): Promise<void> {
  const { key: name, pinnedKey, ownerKey, firstSeenMs, isBlocked = false, blockedAtMs } = brought
  if (name === parts.name) return
  try {
    pinContact(parts, transaction, name)
  } catch (error) {
    if (!(error instanceof NotAsked)) throw error
  }
  const known = transaction.find('contacts', name)
  if (known === undefined) {
    const unknown = { sequence: unseenSequence, devices: [], addresses: {}, toldUntilMs: 0 }
    const trusted = { key: name, pinnedKey, ownerKey, firstSeenMs, isPinBrought: true }
    transaction.put('contacts', { ...trusted, ...unknown })
  } else if (!known.isPinBrought) {
    const isOther = !isChanged(known) && !equalBytes(pinnedKey, known.ownerKey)
    const after = { ...known, isPinBrought: true, ...(isOther && { pinnedKey }) }
    transaction.put('contacts', after)
    if (isOther) transaction.tell({ kind: 'contact-changed', contact: contactOf(after) })
  }
  if (!isBlocked) return
  const decided = { kind: 'decision', decision: 'blocked', name, atMs: blockedAtMs ?? 1 } as const
  await takeDecision(parts, transaction, name, decided)
}

/** @param rows of one conversation */
async function addSome(
  parts: MessengerParts,
  transaction: Transaction,
  rows: readonly HistoryRow[],
): Promise<void> {
  const near = await rowsAround(transaction, rows)
  const taken = new Set(near.map(({ place }) => place))
  const { deletedUntilMs = 0 } =
    transaction.find('conversations', rows[0]?.conversation ?? '') ?? {}
  for (const row of rows) {
    const before = await transaction.get('history', row.key)
    if (before !== undefined) {
      const merged = merge(before, row)
      if (merged.isDeleted && !before.isDeleted) {
        await eraseContent(parts, transaction, before)
        putAmended(transaction, merged)
      } else if (merged !== before) transaction.put('history', merged)
      continue
    }
    if (row.kind === 'note' && near.some((one) => isSameEvent(one, row))) continue
    const added = await withWhatCame(parts, transaction, row)
    // The user has deleted the conversation here, and the other device may not have heard of it yet.
    if (added === undefined || saidAtMs(added) <= deletedUntilMs) continue
    let { place = 0 } = added
    while (taken.has(place) && place < placeMax) place += 1
    taken.add(place)
    const placed = { ...added, place }
    const endsAtMs = placed.endsAtMs ?? endOfWaiting(parts, placed)
    if (endsAtMs === undefined) transaction.put('history', placed)
    else putEnding(transaction, placed, endsAtMs)
  }
}

/** A text of ours that had not left the other device has no end there yet. Nobody tells this one when it has left. */
function endOfWaiting({ timeMs }: MessengerParts, { lifetime }: HistoryRow): number | undefined {
  return lifetime?.seconds ? timeMs() + msOf(lifetime) : undefined
}

/** What is here and stands among these, or close to them. */
async function rowsAround(
  transaction: Transaction,
  rows: readonly HistoryRow[],
): Promise<readonly HistoryRow[]> {
  const places = rows.map(({ place = 0 }) => place)
  const lowest = Math.min(...places) - sameEventMs * placesPerMs
  let before = Math.max(...places) + sameEventMs * placesPerMs
  const found: HistoryRow[] = []
  for (;;) {
    const page = await transaction.page(rows[0]?.conversation ?? '', before, historyPageMax)
    found.push(...page)
    before = page.at(-1)?.place ?? 0
    if (page.length < historyPageMax || before < lowest) return found
  }
}

function isSameEvent(one: HistoryRow, { note, sender, text, names, place = 0 }: HistoryRow) {
  const isNear = Math.abs((one.place ?? 0) - place) < sameEventMs * placesPerMs
  // One device may not have heard why somebody was let in.
  const isSame =
    one.note === note && one.sender === sender && (note === 'added' || one.text === text)
  return isNear && isSame && `${one.names}` === `${names}`
}

/** With what has been said of it since, which came here first. @returns undefined: its writer has deleted it */
async function withWhatCame(
  { name: ownName }: MessengerParts,
  transaction: Transaction,
  row: HistoryRow,
): Promise<HistoryRow | undefined> {
  const early = await takeEarlyAmendments(transaction, row.key)
  if (early.isDeleted) return undefined
  const isOwn = row.sender === ownName
  const deliveries: Record<string, Delivery> = {}
  for (const [name, delivery] of Object.entries(isOwn ? (row.deliveries ?? {}) : {})) {
    const told = await answerBefore(transaction, row.key, name)
    const isTold = told.state !== 'sent'
    deliveries[name] = (isTold && nextDelivery(delivery, told, 'recipient')) || delivery
  }
  const { deliveries: _, ...others } = row
  return withReactions(
    {
      ...others,
      direction: isOwn ? 'out' : 'in',
      ...(isOwn && row.deliveries && { deliveries }),
      isBrought: true,
    },
    early,
  )
}

function withReactions(row: HistoryRow, { reactions = {} }: Pick<HistoryRow, 'reactions'>) {
  let after = row
  for (const [name, reaction] of Object.entries(reactions)) {
    const changed = withReaction(after.reactions, name, reaction)
    if (changed !== undefined) after = { ...after, reactions: changed }
  }
  return after
}

/** @returns the same row when there is nothing new */
function merge(before: HistoryRow, brought: HistoryRow): HistoryRow {
  if (before.isDeleted || before.kind !== 'text') return before
  const further = withFurtherDeliveries(before, brought)
  if (!before.isBrought) return further
  if (brought.isDeleted) return withoutText(before)
  let after = withReactions(further, brought)
  const versions = brought.versions === undefined ? [] : versionsOf(brought)
  for (const version of versions) after = withVersion(after, version) ?? after
  return after
}

/** How far a text of ours is, another device may have heard first. */
function withFurtherDeliveries(before: HistoryRow, { deliveries = {} }: HistoryRow): HistoryRow {
  let after = before
  for (const [name, told] of Object.entries(deliveries)) {
    const known = after.deliveries?.[name]
    const next = known && nextDelivery(known, told, 'node')
    if (next !== undefined) after = { ...after, deliveries: { ...after.deliveries, [name]: next } }
  }
  return after
}
