/**
 * Encrypts outgoing content for a group and puts its envelopes into the outbox, in the same transaction as the new MLS
 * state.
 */

import { textLengthMax } from '../../../proto/limits.js'
import { explain } from '../../../proto/reasons.js'
import { ClientError } from '../../core/errors.js'
import { type Content, encodeContent, withoutExtensions } from '../content/content.js'
import type { StreamPosition, StreamReport } from '../content/content-extensions.js'
import type { StreamEntry } from '../content/sync-content.js'
import { recordDeliveryReport } from '../conversations/history.js'
import { removeDeliveryStates } from '../conversations/message-updates.js'
import { fallbackTextForOlderClients, withoutPresentation } from '../legacy/fallback-content.js'
import { repeatOwnLeafUpdates } from '../legacy/missed-leaf-updates.js'
import { adaptContentForOlderClients } from '../legacy/older-client-text.js'
import { namesSupportingUpdates, supportsMessageUpdates } from '../legacy/update-support.js'
import {
  activeGroupOf,
  hasKey,
  loadMlsState,
  memberDevicesOf,
  memberNamesOf,
  namesWithOlderClients,
  peekMlsState,
  saveGroupAfterMessage,
} from '../membership/group-states.js'
import { hasUncommittedRemoval, possibleMembersWithoutDevice } from '../membership/membership.js'
import { queueGroupChange } from '../membership/pending-changes.js'
import { signIfAdminSetting } from '../membership/relayed-settings.js'
import { isDeliverableTo, readerNamesOf } from '../membership/removed-senders.js'
import type { MlsGroupHandle } from '../mls/group.js'
import {
  groupAcceptsFullText,
  supportsAlbumsAndSync,
  supportsStreams,
} from '../mls/leaf-capabilities.js'
import { encryptApplicationMessage } from '../mls/messages.js'
import { messagesPerLeafKeyMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { lastEdit } from '../store/message-versions.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { GroupRow, LeafRow } from '../store/rows/group-rows.js'
import type { HistoryRow } from '../store/rows/history-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { appendToOwnStream, findOwnPosition, messageFieldsOf } from '../streams/journal.js'
import { reportFor, streamsRowOf, supportingDevicesOf } from '../streams/streams.js'
import { type OutgoingMessage, sealAndQueueEnvelopes } from './outgoing-envelopes.js'
import { loadStateWithUnusedKeys } from './used-keys.js'

export interface ContentSendOptions {
  /** The recipients. Defaults to all members of the group. */
  readonly names?: readonly string[]
  /** Restricts the recipients to these devices. */
  readonly devices?: readonly Uint8Array[]
  /** If true, names whose removal has been announced get the message too. */
  readonly includesRemoved?: boolean
  readonly isCopy?: boolean
  readonly isAside?: boolean
  readonly allowsOldLookup?: boolean
  readonly isLasting?: boolean
  readonly text?: string
  readonly isExpendable?: boolean
  readonly timesAgain?: number | undefined
  readonly delayMs?: number
  /** The position of the content in our stream, if it has one. */
  readonly position?: StreamPosition | undefined
  readonly report?: StreamReport | undefined
}

/** Encrypts a content for the group and queues an envelope for each recipient. Older clients get it without extensions. */
export async function encryptAndQueueContent(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  content: Content,
  addressing: ContentSendOptions = {},
): Promise<void> {
  const { names = memberNamesOf(group), devices } = addressing
  const { position = addressing.position, report = addressing.report } = content
  const plain = withoutExtensions(content)
  if (plain === content && !position && !report)
    return encryptAndQueue(deps, transaction, group, content, addressing)
  const state = await peekMlsState(deps, transaction, group.key)
  const isOlder = ({ leafIndex, deviceKey }: LeafRow): boolean =>
    leafIndex !== group.ownLeaf &&
    !supportsStreams(state, leafIndex) &&
    (devices === undefined || hasKey(devices, deviceKey))
  const older = memberNamesOf({ members: group.members.filter(isOlder) })
  for (const isExtended of [true, false]) {
    const some = names.filter((name) => older.includes(name) !== isExtended)
    const current = transaction.find('groups', group.key) ?? group
    const payload = isExtended
      ? { ...signIfAdminSetting(deps, group, content), position, report }
      : plain
    if (some.length > 0)
      await encryptAndQueue(deps, transaction, current, payload, { ...addressing, names: some })
  }
}

async function encryptAndQueue(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  content: Content,
  addressing: ContentSendOptions,
): Promise<void> {
  const { devices, text, isExpendable, isCopy, isAside, timesAgain, delayMs } = addressing
  const names = await dropAndFailRemovedRecipients(transaction, group, addressing)
  // The envelope for a member without a device only keeps the message's place in the outbox (`awaited-devices.ts`).
  const keysOf = (name: string) =>
    text !== undefined && possibleMembersWithoutDevice(group).includes(name)
      ? (transaction.find('contacts', name)?.devices ?? [])
      : memberDevicesOf(group, name).filter((key) => devices === undefined || hasKey(devices, key))
  const opened = await loadStateWithUnusedKeys(deps, transaction, group)
  const payload = withContactToken(deps, transaction, { group, opened, names }, content)
  const bytes = encodeContent(
    groupAcceptsFullText(opened) ? payload : adaptContentForOlderClients(payload),
  )
  // The hint has no forward secrecy. So in a group, whose id does not tell the sender, only a repeated message has it.
  const hasHint = group.upkeep && text && (timesAgain || group.conversation.startsWith('@'))
  const encrypted = await encryptApplicationMessage(
    deps.engine,
    opened,
    bytes,
    hasHint ? deps.name : '',
  )
  saveGroupAfterMessage(deps, transaction, encrypted.group, {
    ...group,
    encrypted: group.encrypted + 1,
  })
  if (group.encrypted + 1 === messagesPerLeafKeyMax) {
    queueGroupChange(deps, transaction, group.key, { want: 'refresh', name: deps.name })
  }
  const outgoing: OutgoingMessage = {
    conversation: group.conversation,
    group: group.key,
    message: encrypted.message,
    recipients: new Map(names.map((name) => [name, keysOf(name)])),
    ...(text !== undefined && { text }),
    ...(isExpendable && { isExpendable }),
    ...(isCopy && { isCopy }),
    ...(isAside && { isAside }),
    ...(addressing.allowsOldLookup && { allowsOldLookup: true }),
    ...(addressing.isLasting && { isLasting: true }),
    // A commit can depend on a leave note, so both have to survive the outage of one home node.
    ...(content.kind === 'group-note' && content.note === 'left' && { needsSpare: true }),
    ...(timesAgain && { timesAgain }),
    ...(delayMs && { delayMs }),
  }
  await sealAndQueueEnvelopes(deps, transaction, outgoing)
  if (!isExpendable && names.some((name) => name !== deps.name))
    await repeatOwnLeafUpdates(deps, transaction, transaction.find('groups', group.key) ?? group)
}

/**
 * Returns the recipients without names whose removal is announced. Names that have left get no messages either, but still get
 * the notes that they need to follow the group until their removal. A message fails for every name that is no member any more.
 */
async function dropAndFailRemovedRecipients(
  transaction: Transaction,
  group: GroupRow,
  { names = memberNamesOf(group), text, includesRemoved }: ContentSendOptions,
): Promise<string[]> {
  const current = transaction.find('groups', group.key) ?? group
  const isOut = (name: string) =>
    hasUncommittedRemoval(current, name) ||
    (text !== undefined && !isDeliverableTo(transaction, current, name))
  const removed = includesRemoved ? [] : names.filter(isOut)
  if (text !== undefined) {
    for (const name of removed) {
      const reason = explain({ code: 'recipient-left', name })
      await recordDeliveryReport(transaction, text, name, { state: 'failed', ...reason })
    }
  }
  return names.filter((name) => !removed.includes(name))
}

/** Attaches our contact token to a message, if every recipient's client supports it. */
function withContactToken(
  { name }: MessengerDeps,
  transaction: Transaction,
  { group, opened, names }: { group: GroupRow; opened: MlsGroupHandle; names: readonly string[] },
  content: Content,
): Content {
  const [contactWord] = transaction.find('contactTokens', name)?.words ?? []
  if (content.kind !== 'text' || contactWord === undefined) return content
  const allSupportTokens = names.every((one) =>
    supportsMessageUpdates(transaction, group, opened, one),
  )
  return allSupportTokens ? { ...content, contactWord } : content
}

/** Converts a history row to the content that is sent for it. */
export function contentFromHistoryRow(row: HistoryRow): Content {
  const { id, text, sentAtMs, amends } = row
  const payload = messageFieldsOf(row)
  if (amends === undefined) {
    const edit = lastEdit(row)
    if (edit === undefined) return { kind: 'text', id, sentAtMs, ...payload }
    return { kind: 'edit', id: edit.id, of: id, sentAtMs, editedAtMs: edit.atMs, ...payload }
  }
  const { what, writer, id: of } = amends
  if (what === 'reaction') return { kind: 'reaction', id, writer, of, emoji: text, sentAtMs }
  if (what === 'deletion')
    return { kind: 'deletion', id, of, ...(writer !== row.sender && { writer }) }
  if (what === 'lifetime') {
    const set = { seconds: Number(text), setAtMs: sentAtMs }
    return { kind: 'lifetime', id, lifetime: set, isKnown: false }
  }
  return { kind: 'edit', id, of, sentAtMs: amends.sentAtMs, editedAtMs: sentAtMs, ...payload }
}

/**
 * Encrypts and queues a history row, always under the row's own id. Names whose clients do not support its content get
 * a fallback instead, if there is one.
 */
export async function queueHistoryRow(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  row: HistoryRow,
  options: ContentSendOptions & Required<Pick<ContentSendOptions, 'names'>>,
): Promise<void> {
  // A lost device of our name wrote this message. Resent from here, it would arrive without its after-removal mark.
  if (row.isAfterRemoval) return
  if (row.isDeleted) return
  const addressing = {
    ...options,
    position: await findOwnPosition(deps, transaction, row),
    report: reportInReplyOf(deps, transaction, row),
  }
  const content = contentFromHistoryRow(row)
  const isText = content.kind === 'text' || content.kind === 'edit'
  if (!isText || !(content.isForwarded || content.album))
    return queueContentOrPlainText(deps, transaction, group, row, content, addressing)
  const opened = await loadMlsState(deps, transaction, group.key)
  const isOlder = (name: string) =>
    group.members.some(
      (leaf) =>
        leaf.name === name &&
        leaf.leafIndex !== group.ownLeaf &&
        !supportsAlbumsAndSync(opened, leaf.leafIndex),
    )
  const older = addressing.names.filter(isOlder)
  const names = addressing.names.filter((name) => !older.includes(name))
  if (names.length > 0)
    await encryptAndQueueContent(deps, transaction, group, content, { ...addressing, names })
  if (older.length === 0) return
  const current = transaction.find('groups', group.key) ?? group
  await queueContentOrPlainText(deps, transaction, current, row, withoutPresentation(content), {
    ...addressing,
    names: older,
  })
}

/** Returns the cumulative receipt that a direct message carries, so that a reply confirms the messages before it. */
function reportInReplyOf(
  deps: MessengerDeps,
  reading: RowReader,
  { conversation, text }: HistoryRow,
): StreamReport | undefined {
  // The longest texts leave no room for it.
  if (!conversation.startsWith('@') || text.length > textLengthMax / 2) return undefined
  const { streams } = reportFor(deps, streamsRowOf(reading, conversation), conversation.slice(1))
  return streams.length > 0 ? { streams } : undefined
}

/** Queues a row's content for the names that support message updates, and a plain text for the others. */
async function queueContentOrPlainText(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  row: HistoryRow,
  content: Content,
  addressing: ContentSendOptions & Required<Pick<ContentSendOptions, 'names'>>,
): Promise<void> {
  if (content.kind === 'text' && content.file === undefined && content.lifetime === undefined) {
    return encryptAndQueueContent(deps, transaction, group, content, addressing)
  }
  const { names } = addressing
  const older = content.kind === 'deletion' && content.writer ? namesWithOlderClients(group) : []
  const able = names.filter((name) => !older.includes(name))
  const supporting = await namesSupportingUpdates(deps, transaction, group, able)
  const others = names.filter((name) => !supporting.includes(name))
  if (supporting.length > 0) {
    await encryptAndQueueContent(deps, transaction, group, content, {
      ...addressing,
      names: supporting,
    })
  }
  if (others.length === 0) return
  const text = fallbackTextForOlderClients(row, content)
  if (text === undefined) return removeDeliveryStates(transaction, row.key, others)
  const current = transaction.find('groups', group.key) ?? group
  await encryptAndQueueContent(deps, transaction, current, text, { ...addressing, names: others })
}

/**
 * Encrypts and queues a stored message, and tracks its delivery.
 * @param names The recipients that do not have it yet.
 * @param timesAgain How often it has been resent. Our other devices get a copy only the first time.
 */
export async function encryptAndQueueMessage(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  row: HistoryRow,
  names: readonly string[],
  timesAgain = 0,
): Promise<void> {
  const all = timesAgain === 0 ? [...names, deps.name] : names
  const isNew =
    timesAgain === 0 &&
    !row.isAfterRemoval &&
    !row.isDeleted &&
    !(await findOwnPosition(deps, transaction, row))
  const position =
    isNew && (await appendToOwnStream(deps, transaction, group, contentFromHistoryRow(row), row.id))
  const hasOwnCopy =
    timesAgain === 0 && (await queueCopyWithRecipients(deps, transaction, group, row))
  await queueHistoryRow(deps, transaction, transaction.find('groups', group.key) ?? group, row, {
    names: hasOwnCopy ? names : all,
    text: row.key,
    timesAgain,
  })
  if (!position) return
  // The other members do not get this content, as with the edit of a message from before they joined.
  const others = readerNamesOf(transaction, group).filter((name) => !all.includes(name))
  await queueEmptyEntry(deps, transaction, group.key, position, others)
}

/**
 * Sends our other devices a message or an edit as an entry that names its recipients, if those are not all names of the MLS
 * group. They would otherwise pass it on to a name that was no member when it was written.
 * @returns False if the ordinary copy has to be sent.
 */
async function queueCopyWithRecipients(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  row: HistoryRow,
): Promise<boolean> {
  const { name } = deps
  const own = streamsRowOf(transaction, group.conversation).readers.filter(
    (one) => one.name === name,
  )
  const unconfirmedBy = Object.keys(row.deliveries ?? {})
  if (row.amends && row.amends.what !== 'edit') return false
  if (own.length === 0 || own.some(({ isSupported }) => !isSupported)) return false
  if (memberNamesOf(group).every((one) => one === name || unconfirmedBy.includes(one))) return false
  const position = await findOwnPosition(deps, transaction, row)
  if (position === undefined || row.isDeleted || row.isAfterRemoval) return false
  const content = encodeContent(contentFromHistoryRow(row))
  const answer = singleEntryAnswerOf(deps, position, { content, unconfirmedBy })
  await encryptAndQueue(deps, transaction, group, answer, { names: [name], text: row.key })
  return true
}

/** Returns a gap answer that settles one number of our stream. */
function singleEntryAnswerOf(
  { name, engine }: MessengerDeps,
  { number, tag, previousTag }: StreamPosition,
  fields: Pick<StreamEntry, 'content' | 'unconfirmedBy'> = {},
): Content {
  const entries = [{ first: number, last: number, tag, previousTag, ...fields }]
  const parts = [{ name, device: engine.deviceKey, entries, isReset: false }]
  return { kind: 'gap-answer', parts, snapshot: [], hasMore: false }
}

/** Tells some members that a number of our stream holds nothing for them, so that they see no gap. */
export async function queueEmptyEntry(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  position: StreamPosition,
  names: readonly string[],
): Promise<void> {
  const group = transaction.find('groups', key)
  if (group === undefined) return
  const devices = names.flatMap((name) =>
    supportingDevicesOf(streamsRowOf(transaction, group.conversation), name),
  )
  if (devices.length === 0) return
  const content = singleEntryAnswerOf(deps, position)
  const isCopy = names.includes(deps.name)
  await encryptAndQueue(deps, transaction, group, content, {
    names,
    devices,
    isCopy,
    isExpendable: true,
  })
}

/** Sends a new title or join link. It gets a number, so that a member who misses it asks for a snapshot. */
export async function encryptAndQueueSetting(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  content: Content,
  addressing: ContentSendOptions = {},
): Promise<void> {
  const position = await appendToOwnStream(deps, transaction, group, content)
  await encryptAndQueueContent(deps, transaction, group, { ...content, position }, addressing)
}

/**
 * Returns the MLS group in which to write in a conversation.
 * @throws ClientError `refused` if we are not a member, or the group has been replaced
 */
export function requireWritableGroup(
  transaction: Transaction,
  conversation: ConversationRow,
): GroupRow {
  // Only a successor that we have joined closes this group, because any member can name one that does not exist.
  const { successor } = conversation
  if (successor !== undefined && transaction.find('conversations', successor) !== undefined) {
    throw new ClientError('refused', { code: 'group-replaced' })
  }
  const group = activeGroupOf(transaction, conversation)
  if (conversation.standing === 'open' && group !== undefined) return group
  const code = conversation.standing === 'request' ? 'not-in-conversation' : 'not-in-group'
  throw new ClientError('refused', { code })
}
