/**
 * Old messages as they travel in one file: a line of JSON for conversations and contacts, one for each message, as backups have
 * them, and all of it compressed.
 */
import { concatBytes } from '../../../proto/basics/bytes.js'
import { chunksOf } from '../../../proto/basics/stream-chunks.js'
import { ClientError } from '../../core/errors.js'
import type {
  OldContact,
  OldConversation,
  OldMessages,
} from '../../messaging/conversations/old-messages.js'
import { textKey } from '../../messaging/runtime/messenger-parts.js'
import type { HistoryRow } from '../../messaging/store/message-store.js'
import { placeOnShelf } from '../../messaging/store/places.js'
import { readConversation, readHistory } from '../../store/backup-content.js'
import { decodeBytesJson, encodeBytesJson } from '../../store/bytes-json.js'
import { JsonReader } from '../../store/json-reader.js'

export interface PartFacts {
  readonly conversations: readonly OldConversation[]
  readonly contacts: readonly OldContact[]
}

/** Beyond it nobody made it who meant well. */
const contentBytesMax = 64 * 1_024 * 1_024
const lineEnd = 0x0a

/** What follows from the rest is left out. */
export function messageLine(row: HistoryRow): Uint8Array {
  const { key: _, shelf: __, direction: ___, ...said } = row
  return encodeBytesJson(said)
}

/** @param messages of `messageLine` */
export async function encodePart(
  facts: PartFacts,
  messages: readonly Uint8Array[],
): Promise<Uint8Array> {
  const lines = [encodeBytesJson(facts), ...messages].flatMap((line) => [
    line,
    Uint8Array.of(lineEnd),
  ])
  return piped(concatBytes(...lines), new CompressionStream('gzip'))
}

/**
 * Messages of a kind that only later programs know are left out.
 * @throws ClientError `misbehaviour`: it is no such part
 */
export async function decodePart(part: Uint8Array): Promise<Omit<OldMessages, 'isLast'>> {
  try {
    const content = await piped(part, new DecompressionStream('gzip'))
    const [first = new Uint8Array(), ...lines] = linesOf(content)
    const facts = new JsonReader(decodeBytesJson(first), 'facts')
    return {
      conversations: facts.list('conversations', readOldConversation),
      contacts: facts.list('contacts', readContact),
      messages: lines.flatMap((line) => messageIn(line) ?? []),
    }
  } catch (cause) {
    const sentence =
      'The other device runs a newer version of Rookery. Update this one to receive earlier messages.'
    throw new ClientError('misbehaviour', sentence, {}, { cause })
  }
}

function linesOf(content: Uint8Array): Uint8Array[] {
  const lines: Uint8Array[] = []
  let from = 0
  for (let at = content.indexOf(lineEnd); at !== -1; at = content.indexOf(lineEnd, from)) {
    lines.push(content.subarray(from, at))
    from = at + 1
  }
  return lines
}

function messageIn(line: Uint8Array): HistoryRow | undefined {
  const said = decodeBytesJson(line) as Partial<HistoryRow>
  const { conversation = '', sender = '', id = new Uint8Array() } = said
  const derived = { key: textKey(conversation, sender, id), shelf: conversation, direction: 'in' }
  try {
    const row = readHistory(new JsonReader({ ...said, ...derived }, 'message'))
    // No memory would take it elsewhere.
    placeOnShelf(row)
    return row
  } catch (error) {
    if (error instanceof RangeError) return undefined
    throw error
  }
}

function readOldConversation(conversation: JsonReader): OldConversation {
  const isAssumed = conversation.maybe('isAssumed', (one) => one.flag('isAssumed'))
  const formerMembers = conversation.maybe('formerMembers', (one) => one.textList('formerMembers'))
  return {
    ...readConversation(conversation),
    ...(isAssumed && { isAssumed }),
    ...(formerMembers && { formerMembers }),
  }
}

function readContact(contact: JsonReader): OldContact {
  const isBlocked = contact.maybe('isBlocked', (one) => one.flag('isBlocked'))
  const blockedAtMs = contact.maybe('blockedAtMs', (one) => one.number('blockedAtMs'))
  return {
    key: contact.text('key'),
    pinnedKey: contact.bytes('pinnedKey'),
    ownerKey: contact.bytes('ownerKey'),
    firstSeenMs: contact.number('firstSeenMs'),
    ...(isBlocked !== undefined && { isBlocked }),
    ...(blockedAtMs !== undefined && { blockedAtMs }),
  }
}

/** @throws RangeError when it is too long */
async function piped(
  bytes: Uint8Array,
  transform: CompressionStream | DecompressionStream,
): Promise<Uint8Array> {
  const stream = new Blob([new Uint8Array(bytes)]).stream().pipeThrough(transform)
  const chunks: Uint8Array[] = []
  let length = 0
  for await (const chunk of chunksOf(stream)) {
    length += chunk.length
    if (length > contentBytesMax) throw new RangeError('It is too long.')
    chunks.push(chunk)
  }
  return concatBytes(...chunks)
}
