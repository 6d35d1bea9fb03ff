/**
 * The file format of one part of a history transfer. It is gzipped JSON lines: one line for the conversations and
 * contacts, and then one for each message, in the form that backups use.
 */
import { concatBytes } from '../../../proto/basics/bytes.js'
import { iterateStreamChunks } from '../../../proto/basics/stream-chunks.js'
import { ClientError } from '../../core/errors.js'
import type {
  TransferredContact,
  TransferredConversation,
  TransferredHistory,
} from '../../messaging/account/import-history.js'
import { messageKeyOf } from '../../messaging/runtime/messenger-deps.js'
import { positionInPartition } from '../../messaging/store/positions.js'
import type { HistoryRow } from '../../messaging/store/rows/history-rows.js'
import type { InheritedStream } from '../../messaging/streams/inherited-streams.js'
import { parseConversationInfo } from '../../store/backup-content.js'
import { decodeBytesJson, encodeBytesJson } from '../../store/bytes-json.js'
import { JsonReader } from '../../store/json-reader.js'
import { parseHistoryRow } from '../../store/parse-history-row.js'
import { parseInheritedStreams } from '../../store/parse-inherited-streams.js'

export interface PartHeader {
  readonly conversations: readonly TransferredConversation[]
  readonly contacts: readonly TransferredContact[]
  readonly streams?: readonly InheritedStream[]
}

/** The maximum size of a decompressed part. No honest client produces a larger one. */
const contentBytesMax = 64 * 1_024 * 1_024
const lineEnd = 0x0a

/** Encodes a message as one line of JSON. It omits the fields that the receiver can derive from the others. */
export function encodeMessageLine(row: HistoryRow): Uint8Array {
  const { key: _, shelf: __, direction: ___, ...fields } = row
  return encodeBytesJson(fields)
}

/**
 * Joins the header and the messages, and compresses them.
 * @param messages Lines from `encodeMessageLine`.
 */
export async function encodeAndCompressPart(
  header: PartHeader,
  messages: readonly Uint8Array[],
): Promise<Uint8Array> {
  const lines = [encodeBytesJson(header), ...messages].flatMap((line) => [
    line,
    Uint8Array.of(lineEnd),
  ])
  return pipeThroughTransform(concatBytes(...lines), new CompressionStream('gzip'))
}

/**
 * Decodes a part, and skips messages of kinds that only newer clients know.
 * @throws ClientError `misbehaviour` if the part is malformed
 */
export async function decompressAndDecodePart(
  part: Uint8Array,
): Promise<Omit<TransferredHistory, 'isLast'>> {
  try {
    const content = await pipeThroughTransform(part, new DecompressionStream('gzip'))
    const [first = new Uint8Array(), ...lines] = splitLines(content)
    const header = new JsonReader(decodeBytesJson(first), 'facts')
    return {
      conversations: header.list('conversations', readOldConversation),
      contacts: header.list('contacts', parseTransferredContact),
      streams: parseInheritedStreams(header),
      messages: lines.flatMap((line) => decodeMessageLine(line) ?? []),
    }
  } catch (cause) {
    const errorMessage =
      'The other device runs a newer version of Rookery. Update this one to receive earlier messages.'
    throw new ClientError('misbehaviour', errorMessage, {}, { cause })
  }
}

function splitLines(content: Uint8Array): Uint8Array[] {
  const lines: Uint8Array[] = []
  let from = 0
  for (let at = content.indexOf(lineEnd); at !== -1; at = content.indexOf(lineEnd, from)) {
    lines.push(content.subarray(from, at))
    from = at + 1
  }
  return lines
}

function decodeMessageLine(line: Uint8Array): HistoryRow | undefined {
  const fields = decodeBytesJson(line) as Partial<HistoryRow>
  const { conversation = '', sender = '', id = new Uint8Array() } = fields
  const derived = {
    key: messageKeyOf(conversation, sender, id),
    shelf: conversation,
    direction: 'in',
  }
  try {
    const row = parseHistoryRow(new JsonReader({ ...fields, ...derived }, 'message'))
    // Throws for a row with an invalid position, which the message store would refuse.
    positionInPartition(row)
    return row
  } catch (error) {
    if (error instanceof RangeError) return undefined
    throw error
  }
}

function readOldConversation(conversation: JsonReader): TransferredConversation {
  const isAssumed = conversation.readIfPresent('isAssumed', (one) =>
    one.requireBoolean('isAssumed'),
  )
  const formerMembers = conversation.readIfPresent('formerMembers', (one) =>
    one.requireStringList('formerMembers'),
  )
  return {
    ...parseConversationInfo(conversation),
    ...(isAssumed && { isAssumed }),
    ...(formerMembers && { formerMembers }),
  }
}

function parseTransferredContact(contact: JsonReader): TransferredContact {
  const isBlocked = contact.readIfPresent('isBlocked', (one) => one.requireBoolean('isBlocked'))
  const blockedAtMs = contact.readIfPresent('blockedAtMs', (one) =>
    one.requireInteger('blockedAtMs'),
  )
  return {
    key: contact.text('key'),
    pinnedKey: contact.bytes('pinnedKey'),
    ownerKey: contact.bytes('ownerKey'),
    firstSeenMs: contact.requireInteger('firstSeenMs'),
    ...(isBlocked !== undefined && { isBlocked }),
    ...(blockedAtMs !== undefined && { blockedAtMs }),
  }
}

/**
 * Passes bytes through a compression or decompression stream.
 * @throws RangeError if the output is too long
 */
async function pipeThroughTransform(
  bytes: Uint8Array,
  transform: CompressionStream | DecompressionStream,
): Promise<Uint8Array> {
  const stream = new Blob([new Uint8Array(bytes)]).stream().pipeThrough(transform)
  const chunks: Uint8Array[] = []
  let length = 0
  for await (const chunk of iterateStreamChunks(stream)) {
    length += chunk.length
    if (length > contentBytesMax) throw new RangeError('It is too long.')
    chunks.push(chunk)
  }
  return concatBytes(...chunks)
}
