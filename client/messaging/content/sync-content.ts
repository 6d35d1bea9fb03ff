/** The contents by which a device gets what it has missed. They must be sent only to devices with the capability 0xF534. */

import { expectLength, expectTimestampMs } from '../../../proto/codec.js'
import { groupIdBytes, messageIdBytes } from '../../../proto/limits.js'
import { expectNormalName } from '../../../proto/names/names.js'
import type * as wire from '../../../proto/wire.js'
import type { NumberRange } from './content-extensions.js'
import { expectAscendingRanges, expectStreamDevice, rangeFromWire } from './content-extensions.js'
import type { DeletedMessage } from './own-device-content.js'
import { malformedError } from './read-fields.js'

/** The maximum number of entries in one answer, and of contents in its snapshot. */
export const answerEntriesMax = 256
/** The maximum number of groups that one answer lists. */
export const answerGroupsMax = 64
/** The maximum number of departed names, and of awaited ones, that one answer lists. */
export const answerDepartedMax = 16

/** Asks for everything that the content's `report` does not list, and for a snapshot of the settings. */
export interface GapRequestContent {
  readonly kind: 'gap-request'
  /** Whether the recipient has encrypted a message with a key that was used before, as a restored device does. */
  readonly isKeyReused: boolean
}

/** An edit whose text is not available. */
export interface LostEdit {
  /** The id of the edited message. */
  readonly of: Uint8Array
  readonly editedAtMs: number
}

/** Settles one or more numbers of a stream. */
export interface StreamEntry extends NumberRange {
  readonly previousTag: number
  /** The encoded content. It is absent if the numbers hold nothing for the recipient. */
  readonly content?: Uint8Array
  /** True if the numbers held contents that the sender no longer supplies. */
  readonly isLost?: boolean
  /** An edit that the sender cannot supply: the content of this number, or an edit of the message that is passed on. */
  readonly lostEdit?: LostEdit
  /** True if a message that is passed on came with a key that the user had not accepted. */
  readonly isDoubtful?: boolean
  /** For the user's own message, its recipients with and without a receipt. */
  readonly confirmedBy?: string[]
  readonly unconfirmedBy?: string[]
  /** For a message that is passed on, when the sender got it, and when it last got the message or an edit. Otherwise 0. */
  readonly arrivedAtMs?: number
  readonly changedAtMs?: number
}

export interface StreamPart {
  readonly name: string
  readonly device: Uint8Array
  readonly entries: readonly StreamEntry[]
  /** Whether the author has used numbers twice, so that the recipient must forget those that it has. */
  readonly isReset: boolean
}

export interface GapAnswerContent {
  readonly kind: 'gap-answer'
  readonly parts: readonly StreamPart[]
  /** Encoded contents that state the current settings. */
  readonly snapshot: readonly Uint8Array[]
  /** Whether another request would bring more. */
  readonly hasMore: boolean
  /** Other MLS groups that contain both devices. The recipient may have lost their Welcomes. */
  readonly groupIds?: Uint8Array[]
  /** Names that have left, and whose devices no commit has removed yet. */
  readonly departed?: string[]
  /** The members that have no device in the group. */
  readonly awaited?: string[]
  /** True if the sender is an admin, and no other admin has vouched for its settings since it has joined. */
  readonly isUnvouched?: true | undefined
  /** In the last answer to a request, since when the sender has had every envelope of the conversation. */
  readonly completeSinceMs?: number
}

/** Asks the user's other devices which of these messages were read there. */
export interface UnreadListContent {
  readonly kind: 'unread-list'
  readonly messages: readonly DeletedMessage[]
  /** Set for a closed conversation, whose list travels in another one. */
  readonly conversation?: string
}

export type SyncContent = GapRequestContent | GapAnswerContent | UnreadListContent

/** Whether an encoded content begins with the key of the field `gap_answer`. */
export function isGapAnswer(bytes: Uint8Array): boolean {
  return bytes[0] === 0xa2 && bytes[1] === 0x01
}

export function gapAnswerToWire({
  parts,
  snapshot,
  hasMore,
  groupIds = [],
  departed = [],
  awaited = [],
  isUnvouched,
  completeSinceMs,
}: GapAnswerContent): wire.GapAnswer.$Properties {
  return {
    parts: parts.map((part) => ({
      ...part,
      entries: part.entries.map((entry) => ({ ...entry, range: entry })),
    })),
    snapshot: [...snapshot],
    hasMore,
    groupIds,
    departed,
    awaited,
    ...(isUnvouched && { isUnvouched }),
    ...(completeSinceMs && { completeSinceMs }),
  }
}

/** Reads an answer. Its inner contents are decoded later, so that an unreadable one does not hide the others. */
export function gapAnswerFromWire(answer: wire.GapAnswer.$Properties): GapAnswerContent {
  const parts = (answer.parts ?? []).map(({ name, device, entries, isReset }) => ({
    name: expectNormalName(name ?? ''),
    device: expectStreamDevice(device),
    entries: expectAscendingRanges((entries ?? []).map(entryFromWire), answerEntriesMax),
    isReset: !!isReset,
  }))
  const snapshot = answer.snapshot ?? []
  if (
    Math.max(parts.length, parts.flatMap(({ entries }) => entries).length, snapshot.length) >
    answerEntriesMax
  )
    throw malformedError('Gap answer: too many entries.')
  const groupIds = (answer.groupIds ?? []).map((id) => expectLength(id, groupIdBytes, 'Group'))
  if (groupIds.length > answerGroupsMax) throw malformedError('Gap answer: too many groups.')
  const departed = (answer.departed ?? []).map((name) => expectNormalName(name))
  const awaited = (answer.awaited ?? []).map((name) => expectNormalName(name))
  if (Math.max(departed.length, awaited.length) > answerDepartedMax)
    throw malformedError('Gap answer: too many names.')
  const completeSinceMs = expectTimestampMs(answer.completeSinceMs, 'Complete since')
  return {
    kind: 'gap-answer',
    parts,
    snapshot,
    hasMore: !!answer.hasMore,
    ...(groupIds.length > 0 && { groupIds }),
    ...(departed.length > 0 && { departed }),
    ...(awaited.length > 0 && { awaited }),
    ...(answer.isUnvouched && { isUnvouched: true }),
    ...(completeSinceMs > 0 && { completeSinceMs }),
  }
}

function entryFromWire(entry: wire.StreamEntry.$Properties): StreamEntry {
  const range = rangeFromWire(entry.range ?? {})
  const content = entry.content?.length ? entry.content : undefined
  if (content && range.first !== range.last)
    throw malformedError('Gap answer: a content has one number.')
  return {
    ...range,
    previousTag: entry.previousTag ?? 0,
    ...(content && { content }),
    isLost: !!entry.isLost,
    ...(entry.lostEdit && { lostEdit: lostEditFromWire(entry.lostEdit) }),
    ...(entry.isDoubtful && { isDoubtful: true }),
    arrivedAtMs: expectTimestampMs(entry.arrivedAtMs, 'Arrived at'),
    changedAtMs: expectTimestampMs(entry.changedAtMs, 'Changed at'),
    confirmedBy: (entry.confirmedBy ?? []).map((name) => expectNormalName(name)),
    unconfirmedBy: (entry.unconfirmedBy ?? []).map((name) => expectNormalName(name)),
  }
}

function lostEditFromWire({ of, editedAtMs }: wire.LostEdit.$Properties): LostEdit {
  return {
    of: expectLength(of ?? new Uint8Array(), messageIdBytes, 'Edited message'),
    editedAtMs: expectTimestampMs(editedAtMs, 'Edited at'),
  }
}
