/**
 * Imports the history that another of our devices has transferred. The messages are merged into the local history, and
 * none is announced as new. They never change a message that this device received itself: that one was authenticated,
 * whereas transferred ones rest only on the other device's claim. `isBrought` marks a transferred row.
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
  /** The messages, which may belong to any conversations. */
  readonly messages: readonly HistoryRow[]
  /** True for the last part of a transfer. Groups that have not added this device yet are then shown too. */
  readonly isLast: boolean
}

/** The number of messages per transaction. It is small so that incoming messages do not wait long. */
const savedAtOnce = 100
/** The number of conversations per transaction. It is small because the latest messages of each one are read. */
const conversationsAtOnce = 10
/** The allowed difference between the times at which two devices date the same event, each by its home node's clock. */
const sameEventMs = 3_600_000
const placesPerMs = 1_000

/**
 * Imports one part of a transferred history. Importing the same part again changes nothing.
 * @throws ClientError `memory`, in which case some of the messages may have been stored
 */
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
  // Conversations are stored last, so that none is shown without its messages.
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
  // An open group waits for the last part, because a member normally adds this device during the transfer.
  if (isFull || (isOpenGroup && !isLast)) return
  put(parts, transaction, {
    ...brought,
    ...(isOpenGroup && awaitedGroup),
    groups: groupsOf(transaction, key),
    requestTexts: 0,
    // Some of the transferred messages may have expired already.
    nextEndMs: 0,
  })
}

/** Merges a transferred conversation into one that this device has already joined. */
async function addToKnown(
  parts: MessengerParts,
  transaction: Transaction,
  { key, kind, title, standing, isAssumed, formerMembers }: OldConversation,
): Promise<void> {
  // The user has accepted this message request on the other device.
  if (standing === 'open' && !isAssumed) takeUp(parts, transaction, key)
  await forgetComing(parts, transaction, key)
  await awaitEndings(transaction, key)
  if (formerMembers !== undefined) noteFormerMembers(transaction, key, formerMembers)
  const known = transaction.find('conversations', key)
  // A Welcome carries only the original title of a group, so the transferred title may be newer.
  const isRenamed = kind === 'group' && standing === 'open' && known && known.title !== title
  if (isRenamed && !(await isNamed(transaction, key))) put(parts, transaction, { ...known, title })
}

/**
 * Records the members that were removed before this device joined, so that the join link does not admit them
 * automatically.
 */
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

/** Schedules an expiry check if disappearing messages were imported before their conversation existed. */
async function awaitEndings(transaction: Transaction, key: string): Promise<void> {
  const known = transaction.find('conversations', key)
  if (known === undefined || known.nextEndMs !== undefined) return
  const endings = await transaction.endings(key, Number.MAX_SAFE_INTEGER, 1)
  if (endings.length > 0) transaction.put('conversations', { ...known, nextEndMs: 0 })
}

/**
 * Removes the notes that say that this device joined late. They are obsolete once the earlier messages are imported.
 */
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

/** Whether this device has itself seen the group being renamed since it joined. */
async function isNamed(transaction: Transaction, conversation: string): Promise<boolean> {
  const last = await transaction.page(conversation, Number.MAX_SAFE_INTEGER, historyPageMax)
  return last.some(({ note, isBrought }) => note === 'renamed' && !isBrought)
}

/**
 * Imports the key that the user trusts for a contact on the other device, and whether the contact is blocked. The key
 * can raise a key-change warning but never clear one. Regardless of the imported data, the registration is looked up
 * before anything is sent to the contact.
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

/**
 * Imports a batch of history rows.
 * @param rows Rows of a single conversation.
 */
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
    // The user has deleted the conversation on this device, and the other device may not know that yet.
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

/**
 * Returns an expiry time for our own message that the other device had not sent yet, and that therefore has none. The
 * timer starts now, because this device is never told when the message is sent.
 */
function endOfWaiting({ timeMs }: MessengerParts, { lifetime }: HistoryRow): number | undefined {
  return lifetime?.seconds ? timeMs() + msOf(lifetime) : undefined
}

/** Returns the stored rows whose positions lie among or near those of `rows`. */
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
  // The text of an `added` note is ignored, because one device may have missed the reason for the admission.
  const isSame =
    one.note === note && one.sender === sender && (note === 'added' || one.text === text)
  return isNear && isSame && `${one.names}` === `${names}`
}

/**
 * Returns a transferred row with the reactions and receipts that reached this device before it.
 * @returns Undefined if the message has been deleted.
 */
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

/**
 * Merges a transferred row into the stored row of the same message.
 * @returns The same object `before` if nothing changes.
 */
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

/** Adopts the delivery states of our own message that are more advanced on the other device. */
function withFurtherDeliveries(before: HistoryRow, { deliveries = {} }: HistoryRow): HistoryRow {
  let after = before
  for (const [name, told] of Object.entries(deliveries)) {
    const known = after.deliveries?.[name]
    const next = known && nextDelivery(known, told, 'node')
    if (next !== undefined) after = { ...after, deliveries: { ...after.deliveries, [name]: next } }
  }
  return after
}
