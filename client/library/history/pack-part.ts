/** Packs the message history into parts, for a transfer to another device of the same name. */

import type {
  TransferredContact,
  TransferredConversation,
} from '../../messaging/account/import-history.js'
import { storedMarksOf } from '../../messaging/conversations/stored-marks.js'
import { membershipSeenByOwnDevices } from '../../messaging/membership/awaited-groups.js'
import type { MessageStore } from '../../messaging/store/message-store.js'
import type {
  Delivery,
  HistoryRow,
  TransferRounds,
} from '../../messaging/store/rows/history-rows.js'
import { collectUnacknowledged } from '../../messaging/streams/inherited-streams.js'
import { historyFirstPartBytes, historyPartBytesMax } from '../limits.js'
import { iterateMessagesNewestFirst } from './newest-first.js'
import { encodeAndCompressPart, encodeMessageLine } from './part-format.js'

type Reader = Pick<MessageStore, 'all' | 'get' | 'page'>

export interface PackedPart {
  readonly content: Uint8Array
  /** The number of messages in this part that no earlier part had. */
  readonly messages: number
  readonly isLast: boolean
  /** The range of history positions from which the next part is packed. */
  readonly next: Pick<TransferRounds, 'before' | 'until'>
}

/**
 * How far the second round reaches back, in history positions (microseconds). A late message is inserted at the time
 * when it was written, and nodes keep messages for two weeks. The other device ignores the duplicates.
 */
const secondRoundSpan = 14 * 86_400_000 * 1_000

/**
 * Packs the next part of the history.
 * @param number The number of the part, counted from 1.
 */
export async function packNextHistoryPart(
  memory: Reader,
  name: string,
  number: number,
  { before, until, begunAt }: Pick<TransferRounds, 'before' | 'until' | 'begunAt'>,
): Promise<PackedPart> {
  const conversations = await conversationsToTransfer(memory)
  const targetBytes = Math.min(historyPartBytesMax, historyFirstPartBytes * 2 ** (number - 1))
  const lines: Uint8Array[] = []
  const includedConversations = new Set<string>()
  const senders = new Set<string>()
  let [bytes, messages] = [0, 0]
  let last = before
  let hasMore = false
  const keys = conversations.map(({ key }) => key)
  for await (const row of iterateMessagesNewestFirst(memory, keys, before)) {
    const { place = 0 } = row
    if (place < until) break
    // Several messages may share a position, and a part must not end between them.
    if (bytes >= targetBytes && place !== last) {
      hasMore = true
      break
    }
    last = place
    const transferred = await toTransferredRow(memory, name, row)
    if (transferred === undefined) continue
    const line = encodeMessageLine(transferred)
    lines.push(line)
    bytes += line.length
    // In the second round, count only the new messages. Nearly all older ones were sent in the first round.
    if (until === 0 || place >= begunAt) messages += 1
    includedConversations.add(row.conversation)
    senders.add(row.sender)
  }
  const isLast = !hasMore && until > 0
  const header = {
    conversations: conversations.filter(({ key }) => isLast || includedConversations.has(key)),
    contacts: (await contactsToTransfer(memory)).filter(({ key, isBlocked }) => {
      return senders.has(key) || includedConversations.has(`@${key}`) || (isLast && isBlocked)
    }),
    ...(isLast && {
      streams: (await collectUnacknowledged(memory, name)).filter((one) =>
        keys.includes(one.conversation),
      ),
    }),
  }
  const secondUntil = Math.max(1, begunAt - secondRoundSpan)
  const secondRound = { before: Number.MAX_SAFE_INTEGER, until: secondUntil }
  return {
    content: await encodeAndCompressPart(header, lines),
    messages,
    isLast,
    next: hasMore || isLast ? { before: last, until } : secondRound,
  }
}

export interface HistorySize {
  readonly messages: number
  /** The size of the packed messages before compression. */
  readonly bytes: number
}

export async function measureHistoryToTransfer(memory: Reader, name: string): Promise<HistorySize> {
  const keys = (await conversationsToTransfer(memory)).map(({ key }) => key)
  let [messages, bytes] = [0, 0]
  for await (const row of iterateMessagesNewestFirst(memory, keys, Number.MAX_SAFE_INTEGER)) {
    const transferred = await toTransferredRow(memory, name, row)
    if (transferred === undefined) continue
    messages += 1
    bytes += encodeMessageLine(transferred).length
  }
  return { messages, bytes }
}

/**
 * Returns the conversations to transfer. It skips message requests, because the other device asks the user about them
 * itself, and deleted conversations, of which only the keys remain.
 */
async function conversationsToTransfer(
  memory: Reader,
): Promise<readonly TransferredConversation[]> {
  const all = await memory.all('conversations')
  return all
    .filter(({ standing, isDeleted }) => standing !== 'request' && !isDeleted)
    .map((row) => {
      const { key, kind, title, creator, successor } = row
      const { lifetime, isAssumed, formerMembers } = row
      return {
        key,
        kind,
        title,
        creator,
        standing: membershipSeenByOwnDevices(row),
        ...(successor && { successor }),
        ...(lifetime && { lifetime }),
        ...(isAssumed && { isAssumed }),
        ...(formerMembers && { formerMembers }),
        ...storedMarksOf(row),
      }
    })
}

async function contactsToTransfer(memory: Reader): Promise<readonly TransferredContact[]> {
  const all = await memory.all('contacts')
  return all.map(({ key, pinnedKey, ownerKey, firstSeenMs, isBlocked, blockedAtMs }) => {
    const known = { key, pinnedKey, ownerKey, firstSeenMs }
    if (!isBlocked) return known
    return { ...known, isBlocked, ...(blockedAtMs !== undefined && { blockedAtMs }) }
  })
}

/**
 * Returns a message in the form in which it is transferred. Returns undefined if it is meaningless on the other device,
 * or will arrive there anyway.
 */
async function toTransferredRow(
  memory: Reader,
  name: string,
  { upload: _, editDeliveries: __, isBrought: ___, arrivals: ____, ...row }: HistoryRow,
): Promise<HistoryRow | undefined> {
  // The transfer format has no field to mark a message that arrived after its sender was removed.
  if (row.isAfterRemoval) return undefined
  // An older client refuses a whole part that has a system message of an unknown kind.
  if (['promoted', 'demoted', 'rights', 'picture'].includes(row.note ?? '')) return undefined
  // This system message records when this device joined, which does not apply to the other device.
  if (row.note === 'joined-later' && row.names?.includes(name)) return undefined
  const { deliveries } = row
  const isWaiting = Object.values(deliveries ?? {}).some(({ state }) => state === 'waiting')
  if (deliveries === undefined || !isWaiting) return row
  // An unsent message is also encrypted for the other device when it is sent.
  if ((await memory.get('drafts', row.key)) !== undefined) return undefined
  const adjusted = Object.entries(deliveries).map(([to, delivery]): [string, Delivery] => {
    return [to, delivery.state === 'waiting' ? { state: 'sent' } : delivery]
  })
  return { ...row, deliveries: Object.fromEntries(adjusted) }
}
