/** Messages, conversations and join requests in the JSON form that programs receive. */
import { base64 } from '@scure/base'
import { showTime } from '../../../proto/basics/show-time.js'
import type { Conversation, Joining, Message } from '../../library/index.js'

export function messageToJson(message: Message) {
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
    deliveries,
    isDoubtful,
    isAfterRemoval: message.isAfterRemoval,
    isBrought,
    file: fileMetadataWithoutKey(message),
    upload,
    edited: editHistoryToJson(message),
    reactions,
  }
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
  return { at: showTime(atMs), earlier: texts, state, deliveries }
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
    title,
    creator,
    standing,
    isAwaited,
    members,
    ownDevices,
    successor,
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
