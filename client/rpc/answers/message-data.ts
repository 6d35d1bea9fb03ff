/** Messages, conversations and join requests in the JSON form that programs receive. */
import { base64 } from '@scure/base'
import { showTime } from '../../../proto/basics/show-time.js'
import { displayTitleOf, mentionsName } from '../../library/helpers.js'
import type { Conversation, FileProgress, Joining, Message } from '../../library/index.js'

/**
 * Converts a message to JSON, including its position `place`, which `history` accepts as `before`.
 * @param ownName The user's name, whose mentions are reported.
 */
export function messageDataWithPosition(message: Message, ownName: string | undefined) {
  const { key, id, conversation, kind, direction, sender, text, note, names, replyTo } = message
  const { sentAtMs, arrivedAtMs, state, deliveries, isDoubtful, isBrought, upload, reactions } =
    message
  return {
    key,
    id,
    conversation,
    kind,
    direction,
    sender,
    text,
    note,
    names,
    replyTo,
    sentAt: showTime(sentAtMs),
    arrivedAt: showTime(arrivedAtMs),
    state,
    deliveries: deliveriesToJson(deliveries),
    isDoubtful,
    isAfterRemoval: message.isAfterRemoval,
    isBrought,
    isForwarded: message.isForwarded,
    isMention: isMentionOf(message, ownName) || undefined,
    album: message.album,
    file: fileMetadataWithoutKey(message),
    upload: upload && uploadToJson(upload),
    edited: editHistoryToJson(message),
    isEditMissing: message.isEditMissing,
    reactions,
    place: message.place,
  }
}

function deliveriesToJson(deliveries: Message['deliveries']) {
  if (deliveries === undefined) return undefined
  const entries = Object.entries(deliveries)
  return Object.fromEntries(entries.map(([name, { translatable: _, ...json }]) => [name, json]))
}

function uploadToJson({ translatable: _, ...json }: NonNullable<Message['upload']>) {
  return json
}

export function sentMessageToJson({ reason, ...message }: Message & { readonly reason?: string }) {
  return {
    ...messageDataWithPosition(message, message.sender),
    ...(reason !== undefined && { reason }),
  }
}

export function fileProgressData({ kind, ...progress }: FileProgress) {
  return progress
}

/** Returns whether another member of a group mentions this name in the message. A forwarded text addresses nobody. */
export function isMentionOf(
  message: Pick<Message, 'kind' | 'direction' | 'conversation' | 'text'> & {
    readonly isForwarded?: true | undefined
  },
  name: string | undefined,
): boolean {
  const { kind, direction, conversation, text, isForwarded } = message
  if (kind !== 'text' || direction !== 'in' || conversation.startsWith('@') || isForwarded)
    return false
  return name !== undefined && mentionsName(text, name)
}

/**
 * Returns the metadata of a message's file without its decryption key. Other programs have no use for the key, and it
 * would end up in their logs.
 */
function fileMetadataWithoutKey({ file }: Message) {
  if (file === undefined) return undefined
  const { name, type, size, width, height, durationMs, preview } = file
  const small = preview && base64.encode(preview)
  return { name, type, size, width, height, durationMs, preview: small }
}

function editHistoryToJson({ edited }: Message) {
  if (edited === undefined) return undefined
  const { atMs, earlier, state, deliveries } = edited
  const texts = earlier.map((one) => ({ text: one.text, at: showTime(one.atMs) }))
  return { at: showTime(atMs), earlier: texts, state, deliveries: deliveriesToJson(deliveries) }
}

export function conversationToJson(conversation: Conversation) {
  const { key, kind, title, creator, standing, members, ownDevices } = conversation
  const { successor, changesWaiting, isArchived, isAwaited, lifetimeMs, entry } = conversation
  const knocks = conversation.knocks?.map(({ name, atMs, isComing }) => {
    return { name, at: showTime(atMs), isComing }
  })
  return {
    key,
    kind,
    title: conversation.isNotes ? displayTitleOf(conversation) : title,
    picture: conversation.picture,
    isNotes: conversation.isNotes,
    creator,
    standing,
    isAwaited,
    members,
    ownDevices,
    successor,
    continuedIn: conversation.continuedIn,
    changesWaiting,
    isArchived,
    isMuted: conversation.isMuted,
    isPinned: conversation.isPinned,
    lifetimeMs,
    entry,
    knocks,
    roles: conversation.roles,
  }
}

export function joinRequestData({ key, title, names, askedAtMs, state }: Joining) {
  return { key, title, names, askedAt: showTime(askedAtMs), state }
}
