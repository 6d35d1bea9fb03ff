/**
 * Imports the history that another of our devices has transferred. The messages are merged into the local history, and
 * none is announced as new. They never change a message that this device received itself: that one was authenticated,
 * whereas transferred ones rest only on the other device's claim. `isBrought` marks a transferred row.
 */

import { equalBytes } from '../../../proto/basics/bytes.js'
import {
  contactFromRow,
  hasKeyChanged,
  pinOwnerKeyIfNewContact,
  putUnseenContact,
} from '../contacts/contacts.js'
import { formerNamesMax } from '../content/group-link-content.js'
import { putConversationAndEmit } from '../conversations/conversation-view.js'
import { sameEventMs, wasDeleted } from '../conversations/deleted-for-me.js'
import { deliveryAfterReport } from '../conversations/delivery-states.js'
import { consumeEarlyUpdates } from '../conversations/early-message-updates.js'
import { deliveryFromEarlyReceipt } from '../conversations/early-receipts.js'
import { deliveryTo, putChangedMessage } from '../conversations/history.js'
import { lifetimeMsOf, putWithExpiry } from '../conversations/message-expiry.js'
import { positionsPerMs } from '../conversations/message-positions.js'
import { eraseDeletedMessage } from '../conversations/message-removal.js'
import { messageTimeMs } from '../conversations/message-times.js'
import { mergeReactionIfNewer } from '../conversations/reactions.js'
import { marksOf, type StoredMarks, withoutMarks } from '../conversations/stored-marks.js'
import { awaitedGroup } from '../membership/awaited-groups.js'
import { activeGroupOf, memberNamesOf, mlsGroupRowKeysOf } from '../membership/group-states.js'
import { conversationsMax, historyPageMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { LookupNeeded } from '../runtime/name-cache.js'
import {
  tombstoneOf,
  versionsOf,
  withLostEdit,
  withVersionIfNew,
} from '../store/message-versions.js'
import { positionMax } from '../store/positions.js'
import type { ContactRow } from '../store/rows/contact-rows.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { Delivery, HistoryRow } from '../store/rows/history-rows.js'
import type { Transaction } from '../store/transactions.js'
import { type InheritedStream, inheritStream } from '../streams/inherited-streams.js'
import { findByDevice, putStream, streamsRowOf } from '../streams/streams.js'
import { mergeMarks } from './marks.js'
import { applyOwnDeviceDecision, markRequestAccepted } from './requests-and-blocking.js'

export type TransferredConversation = Pick<
  ConversationRow,
  | ('key' | 'kind' | 'title' | 'creator' | 'standing' | 'successor')
  | ('lifetime' | 'isAssumed' | 'formerMembers')
> &
  StoredMarks
export type TransferredContact = Pick<
  ContactRow,
  'key' | 'pinnedKey' | 'ownerKey' | 'firstSeenMs' | 'isBlocked' | 'blockedAtMs'
>

export interface TransferredHistory {
  readonly conversations: readonly TransferredConversation[]
  readonly contacts: readonly TransferredContact[]
  /** The messages, which may belong to any conversations. */
  readonly messages: readonly HistoryRow[]
  /** In the last part, what the user has written and some reader has not acknowledged. */
  readonly streams?: readonly InheritedStream[]
  /** True for the last part of a transfer. Groups that have not added this device yet are then shown too. */
  readonly isLast: boolean
}

/** The number of messages per transaction. It is small so that incoming messages do not wait long. */
const messagesPerBatch = 100
/** The number of conversations per transaction. It is small because the latest messages of each one are read. */
const conversationsPerBatch = 10

/**
 * Imports one part of a transferred history. Importing the same part again changes nothing.
 * @throws ClientError `memory`, in which case some of the messages may have been stored
 */
export async function importHistoryPart(
  deps: MessengerDeps,
  { conversations, contacts, messages, streams = [], isLast }: TransferredHistory,
): Promise<void> {
  const { transactions } = deps
  await transactions.step(async (transaction) => {
    for (const contact of contacts) await importContact(deps, transaction, contact)
  })
  const byConversation = new Map<string, HistoryRow[]>()
  for (const row of messages) {
    const rows = byConversation.get(row.conversation)
    if (rows === undefined) byConversation.set(row.conversation, [row])
    else rows.push(row)
  }
  for (const rows of byConversation.values()) {
    for (let from = 0; from < rows.length; from += messagesPerBatch) {
      const batch = rows.slice(from, from + messagesPerBatch)
      await transactions.step((transaction) => importRows(deps, transaction, batch))
    }
  }
  // Conversations are stored last, so that none is shown without its messages.
  for (let from = 0; from < conversations.length; from += conversationsPerBatch) {
    const batch = conversations.slice(from, from + conversationsPerBatch)
    await transactions.step(async (transaction) => {
      for (const one of batch) {
        await importConversation(deps, transaction, withoutMarks(one), isLast)
        const marks = marksOf(one)
        const archivedUntilMs = marks.archived.setAtMs
        await mergeMarks(deps, transaction, { conversation: one.key, ...marks, archivedUntilMs })
      }
    })
  }
  for (const stream of streams)
    await transactions.step((transaction) => importStream(deps, transaction, stream))
}

async function importStream(
  deps: MessengerDeps,
  transaction: Transaction,
  inherited: InheritedStream,
): Promise<void> {
  const { conversation: key, device } = inherited
  const { standing, isDeleted } = transaction.find('conversations', key) ?? {}
  const known = findByDevice(streamsRowOf(transaction, key).streams, device)
  const isOtherOwn =
    (known?.name ?? deps.name) === deps.name && !equalBytes(device, deps.engine.deviceKey)
  if (standing === undefined || isDeleted || !isOtherOwn) return
  const { stream, rows } = inheritStream(deps.name, inherited, known)
  putStream(deps, transaction, key, stream)
  for (const row of rows)
    if ((await transaction.get('journal', row.key)) === undefined) transaction.put('journal', row)
}

async function importConversation(
  deps: MessengerDeps,
  transaction: Transaction,
  transferred: TransferredConversation,
  isLast: boolean,
): Promise<void> {
  const { key, kind, standing } = transferred
  const isOpenGroup = kind === 'group' && standing === 'open'
  if (transaction.find('conversations', key) !== undefined) {
    return mergeConversation(deps, transaction, transferred)
  }
  const isFull = transaction.list('conversations').length >= conversationsMax
  // An open group waits for the last part, because a member normally adds this device during the transfer.
  if (isFull || (isOpenGroup && !isLast)) return
  putConversationAndEmit(deps, transaction, {
    ...transferred,
    ...(isOpenGroup && awaitedGroup),
    groups: mlsGroupRowKeysOf(transaction, key),
    requestTexts: 0,
    // Some of the transferred messages may have expired already.
    nextEndMs: 0,
  })
}

/** Merges a transferred conversation into one that this device has already joined. */
async function mergeConversation(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, kind, title, standing, isAssumed, formerMembers }: TransferredConversation,
): Promise<void> {
  // The user has accepted this message request on the other device.
  if (standing === 'open' && !isAssumed) markRequestAccepted(deps, transaction, key)
  await removeJoinedLaterNotes(deps, transaction, key)
  await scheduleExpiryCheck(transaction, key)
  if (formerMembers !== undefined) importFormerMembers(transaction, key, formerMembers)
  const known = transaction.find('conversations', key)
  // A Welcome carries only the original title of a group, so the transferred title may be newer.
  const isRenamed = kind === 'group' && standing === 'open' && known && known.title !== title
  if (isRenamed && !(await hasSeenRename(transaction, key)))
    putConversationAndEmit(deps, transaction, { ...known, title })
}

/**
 * Records the members that were removed before this device joined, so that the join link does not admit them
 * automatically.
 */
function importFormerMembers(
  transaction: Transaction,
  key: string,
  transferred: readonly string[],
): void {
  const known = transaction.find('conversations', key)
  const group = activeGroupOf(transaction, known)
  if (known === undefined || group === undefined) return
  const { formerMembers = [] } = known
  const members = memberNamesOf(group)
  const added = transferred.filter((name) => ![...members, ...formerMembers].includes(name))
  if (added.length === 0) return
  const all = [...added, ...formerMembers].slice(-formerNamesMax)
  transaction.put('conversations', { ...known, formerMembers: all })
}

/** Schedules an expiry check if disappearing messages were imported before their conversation existed. */
async function scheduleExpiryCheck(transaction: Transaction, key: string): Promise<void> {
  const known = transaction.find('conversations', key)
  if (known === undefined || known.nextEndMs !== undefined) return
  const endings = await transaction.readPage('expiries', key, Number.MAX_SAFE_INTEGER, 1)
  if (endings.length > 0) transaction.put('conversations', { ...known, nextEndMs: 0 })
}

/**
 * Removes the notes that say that this device joined late. They are obsolete once the earlier messages are imported.
 */
async function removeJoinedLaterNotes(
  { name }: MessengerDeps,
  transaction: Transaction,
  conversation: string,
): Promise<void> {
  const last = await transaction.readNewestHistory(conversation)
  for (const { key, note, names } of last) {
    if (note !== 'joined-later' || !names?.includes(name)) continue
    for (const table of ['history', 'unread'] as const) transaction.remove(table, key)
  }
}

/** Whether this device has itself seen the group being renamed since it joined. */
async function hasSeenRename(transaction: Transaction, conversation: string): Promise<boolean> {
  const last = await transaction.readNewestHistory(conversation)
  return last.some(({ note, isBrought }) => note === 'renamed' && !isBrought)
}

/**
 * Imports the key that the user trusts for a contact on the other device, and whether the contact is blocked. The key
 * can raise a key-change warning but never clear one. Regardless of the imported data, the registration is looked up
 * before anything is sent to the contact.
 */
async function importContact(
  deps: MessengerDeps,
  transaction: Transaction,
  transferred: TransferredContact,
): Promise<void> {
  const {
    key: name,
    pinnedKey,
    ownerKey,
    firstSeenMs,
    isBlocked = false,
    blockedAtMs,
  } = transferred
  if (name === deps.name) return
  try {
    pinOwnerKeyIfNewContact(deps, transaction, name)
  } catch (error) {
    if (!(error instanceof LookupNeeded)) throw error
  }
  const known = transaction.find('contacts', name)
  if (known === undefined) {
    putUnseenContact(transaction, {
      key: name,
      pinnedKey,
      ownerKey,
      firstSeenMs,
      isPinBrought: true,
    })
  } else if (!known.isPinBrought) {
    const isOther = !hasKeyChanged(known) && !equalBytes(pinnedKey, known.ownerKey)
    const after = { ...known, isPinBrought: true, ...(isOther && { pinnedKey }) }
    transaction.put('contacts', after)
    if (isOther)
      transaction.emitAfterCommit({ kind: 'contact-changed', contact: contactFromRow(after) })
  }
  if (!isBlocked) return
  const decided = { kind: 'decision', decision: 'blocked', name, atMs: blockedAtMs ?? 1 } as const
  await applyOwnDeviceDecision(deps, transaction, name, decided)
}

/**
 * Imports a batch of history rows.
 * @param rows Rows of a single conversation.
 */
async function importRows(
  deps: MessengerDeps,
  transaction: Transaction,
  rows: readonly HistoryRow[],
): Promise<void> {
  const near = await storedRowsNearPositions(transaction, rows)
  const taken = new Set(near.map(({ place }) => place))
  const { deletedUntilMs = 0 } =
    transaction.find('conversations', rows[0]?.conversation ?? '') ?? {}
  for (const row of rows) {
    const before = await transaction.get('history', row.key)
    if (before !== undefined) {
      const merged = mergeTransferredRow(before, row)
      if (merged.isDeleted && !before.isDeleted) {
        await eraseDeletedMessage(deps, transaction, before)
        putChangedMessage(transaction, merged)
      } else if (merged !== before) transaction.put('history', merged)
      continue
    }
    if (row.kind === 'note' && near.some((one) => isSameEvent(one, row))) continue
    if (row.kind === 'note' && (await wasDeleted(transaction, row))) continue
    const added = await withEarlyUpdates(deps, transaction, row)
    // The user has deleted the conversation on this device, and the other device may not know that yet.
    if (added === undefined || messageTimeMs(added) <= deletedUntilMs) continue
    let { place = 0 } = added
    while (taken.has(place) && place < positionMax) place += 1
    taken.add(place)
    const placed = { ...added, place }
    const endsAtMs = placed.endsAtMs ?? unsentExpiryMs(deps, placed)
    if (endsAtMs === undefined) transaction.put('history', placed)
    else putWithExpiry(transaction, placed, endsAtMs)
  }
}

/**
 * Returns an expiry time for our own message that the other device had not sent yet, and that therefore has none. The
 * timer starts now, because this device is never told when the message is sent.
 */
function unsentExpiryMs({ timeMs }: MessengerDeps, { lifetime }: HistoryRow): number | undefined {
  return lifetime?.seconds ? timeMs() + lifetimeMsOf(lifetime) : undefined
}

/** Returns the stored rows whose positions lie among or near those of `rows`. */
async function storedRowsNearPositions(
  transaction: Transaction,
  rows: readonly HistoryRow[],
): Promise<readonly HistoryRow[]> {
  const places = rows.map(({ place = 0 }) => place)
  const lowest = Math.min(...places) - sameEventMs * positionsPerMs
  let before = Math.max(...places) + sameEventMs * positionsPerMs
  const found: HistoryRow[] = []
  for (;;) {
    const page = await transaction.readHistoryPage(
      rows[0]?.conversation ?? '',
      before,
      historyPageMax,
    )
    found.push(...page)
    before = page.at(-1)?.place ?? 0
    if (page.length < historyPageMax || before < lowest) return found
  }
}

function isSameEvent(one: HistoryRow, { note, sender, text, names, place = 0 }: HistoryRow) {
  const isNear = Math.abs((one.place ?? 0) - place) < sameEventMs * positionsPerMs
  // The text of an `added` note is ignored, because one device may have missed the reason for the admission.
  const isSame =
    one.note === note && one.sender === sender && (note === 'added' || one.text === text)
  return isNear && isSame && `${one.names}` === `${names}`
}

/**
 * Returns a transferred row with the updates and receipts that reached this device before it.
 * @returns Undefined if the message has been deleted.
 */
async function withEarlyUpdates(
  { name: ownName }: MessengerDeps,
  transaction: Transaction,
  row: HistoryRow,
): Promise<HistoryRow | undefined> {
  const early = await consumeEarlyUpdates(transaction, row.key)
  if (early.isDeleted) return undefined
  const isOwn = row.sender === ownName
  const deliveries: Record<string, Delivery> = {}
  for (const [name, delivery] of Object.entries(isOwn ? (row.deliveries ?? {}) : {})) {
    const reported = await deliveryFromEarlyReceipt(transaction, row.key, name)
    const hasReceipt = reported.state !== 'sent'
    deliveries[name] =
      (hasReceipt && deliveryAfterReport(delivery, reported, 'recipient')) || delivery
  }
  const { deliveries: _, ...others } = row
  return withMergedUpdates(
    {
      ...others,
      direction: isOwn ? 'out' : 'in',
      ...(isOwn && row.deliveries && { deliveries }),
      isBrought: true,
    },
    early,
  )
}

function withMergedUpdates(
  row: HistoryRow,
  { reactions = {}, lostEditAtMs }: Pick<HistoryRow, 'reactions' | 'lostEditAtMs'>,
): HistoryRow {
  let after = withLostEdit(row, lostEditAtMs)
  for (const [name, reaction] of Object.entries(reactions)) {
    const changed = mergeReactionIfNewer(after.reactions, name, reaction)
    if (changed !== undefined) after = { ...after, reactions: changed }
  }
  return after
}

/**
 * Merges a transferred row into the stored row of the same message.
 * @returns The same object `before` if nothing changes.
 */
function mergeTransferredRow(before: HistoryRow, transferred: HistoryRow): HistoryRow {
  if (before.isDeleted || before.kind !== 'text') return before
  const further = withFurtherDeliveries(before, transferred)
  if (!before.isBrought) return further
  if (transferred.isDeleted) return tombstoneOf(before)
  let after = withMergedUpdates(further, transferred)
  const versions = transferred.versions === undefined ? [] : versionsOf(transferred)
  for (const version of versions) after = withVersionIfNew(after, version) ?? after
  return after
}

/** Adopts the delivery states of our own message that are more advanced on the other device. */
function withFurtherDeliveries(before: HistoryRow, { deliveries = {} }: HistoryRow): HistoryRow {
  let after = before
  for (const [name, reported] of Object.entries(deliveries)) {
    const known = deliveryTo(after, name)
    const next = known && deliveryAfterReport(known, reported, 'node')
    if (next !== undefined) after = { ...after, deliveries: { ...after.deliveries, [name]: next } }
  }
  return after
}
