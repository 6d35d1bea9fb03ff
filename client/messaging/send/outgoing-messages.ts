/**
 * Encrypts outgoing content for a group and puts its envelopes into the outbox, in the same transaction as the new MLS
 * state.
 */

import { describeReason } from '../../../proto/reasons.js'
import { ClientError } from '../../core/errors.js'
import { isReacting, reactingNames } from '../contacts/reacting-devices.js'
import { type Content, encodeContent, type TextContent } from '../content/content.js'
import { textInstead } from '../content/earlier-content.js'
import { forEarlierVersions } from '../content/earlier-text.js'
import { dropDeliveries } from '../conversations/amendments.js'
import { putDelivery } from '../conversations/history.js'
import { lastEdit } from '../conversations/text-versions.js'
import {
  hasKey,
  keepAfterMessage,
  leavesOf,
  namesOf,
  olderNames,
  openGroup,
  writingGroup,
} from '../groups/group-states.js'
import { isRemoved } from '../groups/membership.js'
import { putChange } from '../groups/pending-changes.js'
import { repeatOwnUpdates } from '../groups/resync/missed-updates.js'
import { keepSetting } from '../groups/sent-settings.js'
import type { Group } from '../mls/group.js'
import { encrypt } from '../mls/messages.js'
import { takesWholeTexts } from '../mls/versions.js'
import { encryptedMax } from '../runtime/limits.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import type { ConversationRow, GroupRow, HistoryRow } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { type Mailing, putLetters } from './letters.js'

export interface Addressing {
  /** The recipients. Defaults to all members of the group. */
  readonly names?: readonly string[]
  /** Restricts the recipients to these devices. */
  readonly devices?: readonly Uint8Array[]
  /** If true, names whose removal has been announced get the message too. */
  readonly includesRemoved?: boolean
  readonly isCopy?: boolean
  readonly isAside?: boolean
  readonly text?: string
  readonly isExpendable?: boolean
  readonly timesAgain?: number | undefined
  readonly delayMs?: number
}

/** Encrypts a content for the group and queues an envelope for each recipient. */
export async function queueContent(
  parts: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
  content: Content,
  addressing: Addressing = {},
): Promise<void> {
  const { devices, text, isExpendable, isCopy, isAside, timesAgain, delayMs } = addressing
  const names = await withoutRemoved(transaction, group, addressing)
  const keysOf = (name: string) =>
    leavesOf(group, name).filter((key) => devices === undefined || hasKey(devices, key))
  const opened = await openGroup(parts, transaction, group.key)
  const said = withOwnWord(parts, transaction, { group, opened, names }, content)
  const bytes = encodeContent(takesWholeTexts(opened) ? said : forEarlierVersions(said))
  const encrypted = await encrypt(parts.engine, opened, bytes)
  keepAfterMessage(parts, transaction, encrypted.group, {
    ...group,
    encrypted: group.encrypted + 1,
  })
  if (group.encrypted + 1 === encryptedMax) {
    putChange(parts, transaction, group.key, { want: 'refresh', name: parts.name })
  }
  const mailing: Mailing = {
    conversation: group.conversation,
    group: group.key,
    message: encrypted.message,
    recipients: new Map(names.map((name) => [name, keysOf(name)])),
    ...(text !== undefined && { text }),
    ...(isExpendable && { isExpendable }),
    ...(isCopy && { isCopy }),
    ...(isAside && { isAside }),
    ...(timesAgain && { timesAgain }),
    ...(delayMs && { delayMs }),
  }
  await putLetters(parts, transaction, mailing)
  if (devices === undefined) keepSetting(parts, transaction, group, content, names)
  if (!isExpendable && names.some((name) => name !== parts.name))
    await repeatOwnUpdates(parts, transaction, transaction.find('groups', group.key) ?? group)
}

/** Returns the recipients without names whose removal is announced. A message that still waited for one of them fails. */
async function withoutRemoved(
  transaction: Transaction,
  group: GroupRow,
  { names = namesOf(group), text, includesRemoved }: Addressing,
): Promise<string[]> {
  const current = transaction.find('groups', group.key) ?? group
  const removed = includesRemoved ? [] : names.filter((name) => isRemoved(current, name))
  if (text !== undefined) {
    for (const name of removed) {
      const reason = describeReason({ code: 'recipient-left', name })
      await putDelivery(transaction, text, name, { state: 'failed', reason })
    }
  }
  return names.filter((name) => !removed.includes(name))
}

/** Attaches our contact token to a message, if every recipient's client supports it. */
function withOwnWord(
  { name }: MessengerParts,
  transaction: Transaction,
  { group, opened, names }: { group: GroupRow; opened: Group; names: readonly string[] },
  content: Content,
): Content {
  const [contactWord] = transaction.find('words', name)?.words ?? []
  if (content.kind !== 'text' || contactWord === undefined) return content
  const areKnowing = names.every((one) => isReacting(transaction, group, opened, one))
  return areKnowing ? { ...content, contactWord } : content
}

/** Converts a history row to the content that is sent for it. */
function contentOf(row: HistoryRow): Content {
  const { id, text, sentAtMs, replyTo, file, amends, lifetime } = row
  const said = {
    text,
    ...(replyTo && { replyTo }),
    ...(file && { file }),
    ...(lifetime && { lifetime }),
  }
  if (amends === undefined) {
    const edit = lastEdit(row)
    if (edit === undefined) return { kind: 'text', id, sentAtMs, ...said }
    return { kind: 'edit', id: edit.id, of: id, sentAtMs, editedAtMs: edit.atMs, ...said }
  }
  const { what, writer, id: of } = amends
  if (what === 'reaction') return { kind: 'reaction', id, writer, of, emoji: text, sentAtMs }
  if (what === 'deletion')
    return { kind: 'deletion', id, of, ...(writer !== row.sender && { writer }) }
  if (what === 'lifetime') {
    const set = { seconds: Number(text), setAtMs: sentAtMs }
    return { kind: 'lifetime', id, lifetime: set, isKnown: false }
  }
  return { kind: 'edit', id, of, sentAtMs: amends.sentAtMs, editedAtMs: sentAtMs, ...said }
}

/** Returns the plain text that older clients get instead of a content, or undefined if they get nothing. */
function plainTextOf(row: HistoryRow, content: Content): TextContent | undefined {
  if (content.kind !== 'text' && content.kind !== 'edit') return undefined
  if (row.amends !== undefined || content.kind === 'text') return textInstead(content)
  // The edited message is sent under its original id. Recipients that have it ignore it, and the others get the current
  // text.
  return textInstead({ ...content, kind: 'text', id: row.id })
}

/**
 * Encrypts and queues a history row, always under the row's own id. Names whose clients do not support its content get
 * a plain text instead, if there is one.
 */
export async function queueRow(
  parts: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
  row: HistoryRow,
  addressing: Addressing & Required<Pick<Addressing, 'names'>>,
): Promise<void> {
  // A lost device of our name wrote this message. Resent from here, it would arrive without its after-removal mark.
  if (row.isAfterRemoval) return
  if (row.isDeleted) return
  const content = contentOf(row)
  if (content.kind === 'text' && content.file === undefined && content.lifetime === undefined) {
    return queueContent(parts, transaction, group, content, addressing)
  }
  const { names } = addressing
  const older = content.kind === 'deletion' && content.writer ? olderNames(group) : []
  const able = names.filter((name) => !older.includes(name))
  const knowing = await reactingNames(parts, transaction, group, able)
  const others = names.filter((name) => !knowing.includes(name))
  if (knowing.length > 0) {
    await queueContent(parts, transaction, group, content, { ...addressing, names: knowing })
  }
  if (others.length === 0) return
  const text = plainTextOf(row, content)
  if (text === undefined) return dropDeliveries(transaction, row.key, others)
  const current = transaction.find('groups', group.key) ?? group
  await queueContent(parts, transaction, current, text, { ...addressing, names: others })
}

/**
 * Encrypts and queues a stored message, and tracks its delivery.
 * @param names The recipients that do not have it yet.
 * @param timesAgain How often it has been resent. Our other devices get a copy only the first time.
 */
export async function queueText(
  parts: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
  row: HistoryRow,
  names: readonly string[],
  timesAgain = 0,
): Promise<void> {
  const all = timesAgain === 0 ? [...names, parts.name] : names
  await queueRow(parts, transaction, group, row, { names: all, text: row.key, timesAgain })
}

/**
 * Returns the MLS group in which to write in a conversation.
 * @throws ClientError `refused` if we are not a member, or the group has been replaced
 */
export function expectWriting(transaction: Transaction, conversation: ConversationRow): GroupRow {
  // Only a successor that we have joined closes this group, because any member can name one that does not exist.
  const { successor } = conversation
  if (successor !== undefined && transaction.find('conversations', successor) !== undefined) {
    throw new ClientError('refused', { code: 'group-replaced' })
  }
  const group = writingGroup(transaction, conversation)
  if (conversation.standing === 'open' && group !== undefined) return group
  throw new ClientError('refused', { code: 'not-in-group' })
}
