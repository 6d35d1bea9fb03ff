/** The contents that keep a user's devices alike. They must be sent only to own devices with the capability 0xF533. */
import { expectTimestampMs } from '../../../proto/codec.js'
import { expectNormalName } from '../../../proto/names/names.js'
import type * as wire from '../../../proto/wire.js'
import type { DeviceLabelsContent } from './device-labels.js'
import { type ProfileContent, profileFromWire } from './profile.js'
import { expectMessageId, malformedError } from './read-fields.js'

/** The maximum number of messages in one `LocalDeletionContent`. */
export const locallyDeletedMax = 200

/** Identifies a message that the user has deleted on another device. */
export interface DeletedMessage {
  /** The name of the author. */
  readonly writer: string
  /** The id of a message. For a system message, whose id differs between devices, it is a digest of the event. */
  readonly id: Uint8Array
  /** The time of a system message, or 0 for any other message. */
  readonly noteAtMs: number
}

/** Deletes messages on the user's devices, and for nobody else. */
export interface LocalDeletionContent {
  readonly kind: 'local-deletion'
  readonly conversation: string
  readonly messages: readonly DeletedMessage[]
  /** Set instead of `messages` if the user has deleted a whole group. Older clients refuse it, so only snapshots have it. */
  readonly clearedUntilMs?: number
}

/** The settings of a conversation that follow to the user's other devices. */
export const markNames = ['pinned', 'muted', 'archived'] as const
export type MarkName = (typeof markNames)[number]

export interface Mark {
  /** 0 for off and 1 for on. For `archived`, 1 lasts until the next message, and 2 is permanent. */
  readonly value: number
  /** When the user changed the setting, or 0 if the user never has. */
  readonly setAtMs: number
}

export type Marks = Readonly<Record<MarkName, Mark>>

/** Says whether a conversation is pinned, muted and archived. */
export interface MarksContent extends Marks {
  readonly kind: 'marks'
  readonly conversation: string
  /** Messages up to this time do not take the conversation out of the archive, because the sender had them. */
  readonly archivedUntilMs: number
}

/** Passes on the profile of the contact in whose direct conversation it is sent. */
export interface ContactProfileContent extends Omit<ProfileContent, 'kind'> {
  readonly kind: 'contact-profile'
}

export type OwnDeviceContent =
  LocalDeletionContent | MarksContent | ContactProfileContent | DeviceLabelsContent

export function localDeletionFromWire(
  content: wire.LocalDeletionContent.$Properties,
): LocalDeletionContent {
  const common = { kind: 'local-deletion', conversation: expectConversation(content) } as const
  const clearedUntilMs = expectTimestampMs(content.clearedUntilMs, 'Cleared until')
  if (!clearedUntilMs)
    return { ...common, messages: readMessageList(content.messages, 'Local deletion') }
  if (content.messages?.length) throw malformedError('Local deletion: both messages and a time.')
  return { ...common, messages: [], clearedUntilMs }
}

export function readMessageList(
  list: readonly wire.DeletedMessage.$Properties[] | null | undefined,
  what: string,
): DeletedMessage[] {
  const messages = (list ?? []).map(({ writer, id, noteAtMs }) => ({
    writer: expectNormalName(writer ?? ''),
    id: expectMessageId(id, what),
    noteAtMs: expectTimestampMs(noteAtMs, 'System message at'),
  }))
  if (messages.length === 0 || messages.length > locallyDeletedMax) {
    throw malformedError(`${what}: must list 1 to ${locallyDeletedMax} messages.`)
  }
  return messages
}

export function marksFromWire(content: wire.MarksContent.$Properties): MarksContent {
  return {
    kind: 'marks',
    conversation: expectConversation(content),
    pinned: markFromWire(content.pinned, 1),
    muted: markFromWire(content.muted, 1),
    archived: markFromWire(content.archived, 2),
    archivedUntilMs: expectTimestampMs(content.archivedUntilMs, 'Archived until'),
  }
}

export function contactProfileFromWire(
  content: wire.ProfileContent.$Properties,
): ContactProfileContent {
  return { ...profileFromWire(content), kind: 'contact-profile' }
}

function markFromWire(mark: wire.Mark.$Properties | null | undefined, valueMax: number): Mark {
  const value = mark?.value ?? 0
  if (value > valueMax) throw malformedError('Marks: unknown value.')
  return { value, setAtMs: expectTimestampMs(mark?.setAtMs, 'Mark set at') }
}

export function expectConversation({
  conversation,
}: {
  readonly conversation?: string | null
}): string {
  const key = conversation ?? ''
  if (key.startsWith('@')) return `@${expectNormalName(key.slice(1))}`
  if (/^[0-9a-f]{64}$/.test(key)) return key
  throw malformedError('Conversation: neither a name nor a group.')
}
