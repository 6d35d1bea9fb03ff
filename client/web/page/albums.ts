/** Decides which messages the page shows as one. The library stores and sends each picture of an album separately. */
import { type Message, readOpenPoll, shownAtMs } from '../../library/browser.js'
import { isSameDay } from './today.js'

/** One message, the pictures of one album, or the equal notices that deleting an album leaves. */
export interface LogEntry {
  /** The messages in the order in which they are shown. */
  readonly messages: [Message, ...Message[]]
  /** The number of pictures that the sender put into the album. Undefined if the entry is no album. */
  readonly count: number | undefined
}

export function hasPicture({ kind, file }: Message): boolean {
  return kind === 'text' && file?.type.startsWith('image/') === true
}

/**
 * Gathers consecutive pictures of an album. Any other message ends the album, except the notice that its sender has
 * deleted something. A late picture therefore appears where it arrived, and a sender who reuses an id cannot place a
 * picture above a reply, or among the pictures of someone else.
 */
export function logEntriesOf(messages: readonly Message[]): LogEntry[] {
  const entries: LogEntry[] = []
  let open: LogEntry | undefined
  for (const message of messages) {
    // The reactions to a poll are its votes, and must not mix with those to other pictures.
    const count =
      hasPicture(message) && !readOpenPoll(message.text) ? message.album?.count : undefined
    if (count !== undefined && open?.messages.every((part) => areSiblings(part, message))) {
      open.messages.push(message)
      open.messages.sort((a, b) => (a.album?.index ?? 0) - (b.album?.index ?? 0))
      continue
    }
    const last = entries.at(-1)?.messages
    if (last && areEqualDeletions(last[0], message)) {
      last.push(message)
      continue
    }
    const entry: LogEntry = { messages: [message], count }
    entries.push(entry)
    if (message.note === 'deleted' && message.sender === open?.messages[0]?.sender) continue
    open = count === undefined ? undefined : entry
  }
  return entries
}

/** Returns the message that stands for an entry: the part with the caption, with the reactions and warnings of all parts. */
export function messageOfEntry({ messages: parts }: LogEntry): Message {
  if (parts.length === 1) return parts[0]
  const reactions = parts.flatMap((part) => part.reactions ?? [])
  const replyTo = parts.find((part) => part.replyTo)?.replyTo
  return {
    ...(parts.find(hasCaption) ?? parts[0]),
    reactions: [...new Map(reactions.map((one) => [`${one.name} ${one.emoji}`, one])).values()],
    isDoubtful: parts.some((part) => part.isDoubtful),
    ...(parts.some((part) => part.isAfterRemoval) && { isAfterRemoval: true }),
    ...(parts.some((part) => part.isEditMissing) && { isEditMissing: true }),
    ...(parts.some((part) => part.isBrought) && { isBrought: true }),
    ...(replyTo && { replyTo }),
  }
}

function hasCaption({ text, edited }: Message): boolean {
  return text !== '' || edited !== undefined
}

/** The first name of such a notice is the admin who has deleted the message, if any. */
function areEqualDeletions(a: Message, b: Message): boolean {
  return (
    a.note === 'deleted' &&
    b.note === 'deleted' &&
    a.sender === b.sender &&
    a.names?.[0] === b.names?.[0] &&
    isSameDay(shownAtMs(a), shownAtMs(b))
  )
}

/**
 * Whether two messages are different parts of one album. Distinct indexes limit an album to its `count`. An album shows
 * one caption, so a picture with another caption begins a new entry.
 */
function areSiblings(a: Message, b: Message): boolean {
  return (
    a.sender === b.sender &&
    a.isForwarded === b.isForwarded &&
    !(hasCaption(a) && hasCaption(b)) &&
    a.album?.id === b.album?.id &&
    a.album?.count === b.album?.count &&
    a.album?.index !== b.album?.index &&
    isSameDay(shownAtMs(a), shownAtMs(b))
  )
}
