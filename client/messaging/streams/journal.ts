/** Numbers our contents, records which message each number stands for, and rebuilds contents from the history. */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import type { Content } from '../content/content.js'
import type { NumberRange, StreamPosition } from '../content/content-extensions.js'
import { presentationOf } from '../content/message-presentation.js'
import type { TextContent } from '../content/text-content.js'
import { journalRowsMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { lastEdit, versionsOf } from '../store/message-versions.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { HistoryRow } from '../store/rows/history-rows.js'
import type { JournalRow, Setting, Stream } from '../store/rows/stream-rows.js'
import type { Transaction } from '../store/transactions.js'
import { refreshReaders } from './readers.js'
import {
  journalPartitionOf,
  ownStreamOf,
  putStream,
  streamsRowOf,
  updateStreamsRow,
} from './streams.js'

/** The only note in a stream is the title. */
const settingByKind: Partial<Record<Content['kind'], Setting>> = {
  'group-note': 'rename',
  'group-picture': 'rename',
  lifetime: 'timer',
  'group-link': 'manage',
}

/** Returns the position of a content that this device has sent before. */
export async function findOwnPosition(
  deps: MessengerDeps,
  transaction: Transaction,
  { conversation, id }: HistoryRow,
): Promise<StreamPosition | undefined> {
  const shelf = journalPartitionOf(conversation, deps.engine.deviceKey)
  const row = await transaction.get('journal', `${shelf}/${bytesToHex(id)}`)
  const { first } = streamsRowOf(transaction, conversation)
  return row && { number: row.place ?? 0, tag: row.tag, previousTag: row.previousTag, first }
}

/** Returns the journal rows of the contents that this device has sent. Only those are stored under their ids. */
export async function findOwnJournalRows(
  transaction: Transaction,
  sent: readonly HistoryRow[],
): Promise<JournalRow[]> {
  const keys = sent.flatMap(({ conversation, id }) =>
    streamsRowOf(transaction, conversation).streams.map(
      ({ device }) => `${journalPartitionOf(conversation, device)}/${bytesToHex(id)}`,
    ),
  )
  const rows = await Promise.all(keys.map((key) => transaction.get('journal', key)))
  return rows.filter((row) => row !== undefined)
}

/** Gives a new content the next position of our stream. */
export async function appendToOwnStream(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  content: Content,
  id: Uint8Array | undefined = undefined,
): Promise<StreamPosition> {
  await refreshReaders(deps, transaction, group)
  const row = streamsRowOf(transaction, group.conversation)
  const own = ownStreamOf(deps, row)
  const number = own.highest + 1
  const tag = deps.random(4).reduce((value, byte) => value * 256 + byte, 0) || 1
  const position = { number, tag, previousTag: own.received[0]?.tag ?? 0, first: row.first }
  putStream(deps, transaction, row.key, {
    ...own,
    highest: number,
    received: [{ first: 1, last: number, tag }],
  })
  putJournalRow(transaction, row.key, own, { ...position, content, atMs: deps.timeMs(), ownId: id })
  if (content.kind === 'text')
    updateStreamsRow(transaction, row.key, { lastSentAtMs: content.sentAtMs })
  const setting = settingByKind[content.kind]
  const change = { atMs: deps.timeMs(), epoch: group.epoch }
  if (setting)
    updateStreamsRow(transaction, row.key, { ownChanges: { ...row.ownChanges, [setting]: change } })
  return position
}

interface NumberedContent extends Omit<StreamPosition, 'first'> {
  readonly content: Content
  readonly atMs: number
  /** The id of our own history row, by which a resend finds its number. */
  readonly ownId?: Uint8Array | undefined
}

export function putJournalRow(
  transaction: Transaction,
  conversation: string,
  { name, device }: Stream,
  { number, tag, previousTag, content, atMs, ownId }: NumberedContent,
): void {
  const shelf = journalPartitionOf(conversation, device)
  const index = streamsRowOf(transaction, conversation).nextIndex
  updateStreamsRow(transaction, conversation, { nextIndex: index + 1 })
  const id = ownId ?? ('id' in content ? content.id : undefined)
  const target = targetOf(name, content)
  const key = `${shelf}/${ownId ? bytesToHex(ownId) : number}`
  transaction.put('journal', {
    key,
    shelf,
    place: number,
    tag,
    previousTag,
    index,
    atMs,
    ...(id && { id }),
    ...(target && { target }),
  })
  if (number > journalRowsMax)
    transaction.removeBelowPosition('journal', shelf, number - journalRowsMax + 1)
}

/** Returns the message that a content is or changes, if any. */
export function targetOf(author: string, content: Content): JournalRow['target'] {
  if (content.kind === 'text') return { what: 'version', writer: author, id: content.id }
  if (content.kind === 'edit')
    return { what: 'version', writer: author, id: content.of, editedAtMs: content.editedAtMs }
  if (content.kind !== 'reaction' && content.kind !== 'deletion') return undefined
  return { what: content.kind, writer: content.writer ?? author, id: content.of }
}

/** Returns up to `limit` rows of a stream within a range, the highest first. */
export async function readJournal(
  transaction: Transaction,
  conversation: string,
  device: Uint8Array,
  { first, last }: Omit<NumberRange, 'tag'>,
  limit: number,
): Promise<JournalRow[]> {
  if (last < first) return []
  const shelf = journalPartitionOf(conversation, device)
  const rows = await transaction.readPage(
    'journal',
    shelf,
    last + 1,
    Math.min(limit, last - first + 1),
  )
  return rows.filter(({ place = 0 }) => place >= first)
}

/**
 * Rebuilds the content of a journal row from the present state of its message.
 * @returns Undefined if the message is gone, unless the content is its deletion.
 */
export function rebuildContent(
  author: string,
  { id, target }: JournalRow,
  message: HistoryRow | undefined,
): Content | undefined {
  if (id === undefined || target === undefined) return undefined
  const { what, writer, id: of } = target
  if (what === 'deletion') return { kind: 'deletion', id, of, ...(writer !== author && { writer }) }
  if (message?.kind !== 'text' || message.isDeleted || message.amends) return undefined
  if (what === 'reaction') return rebuildReaction(author, { id, target }, message)
  const version = versionsOf(message).find((one) => equalBytes(one.id, id)) ?? lastEdit(message)
  if (version === undefined) return undefined
  const fields = {
    ...messageFieldsOf(message),
    id: version.id,
    text: version.text,
    sentAtMs: message.sentAtMs,
  }
  if (equalBytes(version.id, of)) return { kind: 'text', ...fields }
  return { kind: 'edit', ...fields, of, editedAtMs: version.atMs }
}

/** Rebuilds a reaction from its message, or from the updates that wait for that message. */
export function rebuildReaction(
  author: string,
  { id, target }: Pick<JournalRow, 'id' | 'target'>,
  { reactions = {} }: Pick<HistoryRow, 'reactions'>,
): Content | undefined {
  const reaction = new Map(Object.entries(reactions)).get(author)
  if (!id || !target || !reaction) return undefined
  const { writer, id: of } = target
  return { kind: 'reaction', id, writer, of, emoji: reaction.emoji, sentAtMs: reaction.atMs }
}

/** Returns the fields of a history row that a message and its edits have in common. */
export function messageFieldsOf(row: HistoryRow): Omit<TextContent, 'kind' | 'id' | 'sentAtMs'> {
  const { text, replyTo, file, lifetime } = row
  return {
    text,
    ...(replyTo && { replyTo }),
    ...(file && { file }),
    ...(lifetime && { lifetime }),
    ...presentationOf(row),
  }
}
