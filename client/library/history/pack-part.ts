/** Takes what is in the history, part by part, as another device of ours is to get it. */

import type { OldContact, OldConversation } from '../../messaging/conversations/old-messages.js'
import { standingElsewhere } from '../../messaging/groups/awaited-groups.js'
import type {
  Delivery,
  HistoryRow,
  MessageMemory,
  TransferRounds,
} from '../../messaging/store/message-store.js'
import { newestFirst } from './newest-first.js'
import { encodePart, messageLine } from './part-content.js'

type Reader = Pick<MessageMemory, 'all' | 'get' | 'page'>

export interface PackedPart {
  readonly content: Uint8Array
  /** How many are in it that no part before had. */
  readonly messages: number
  readonly isLast: boolean
  /** Where the next part begins. */
  readonly next: Pick<TransferRounds, 'before' | 'until'>
}

/** The first part is small, so that something is there soon. Of the others there are not to be too many. */
const firstBytes = 128 * 1_024
const bytesMax = 4 * 1_024 * 1_024
/** A text that came late stands where it was written: nodes keep it for two weeks. What the other device has already is there once. */
const latePlaces = 14 * 86_400_000 * 1_000

/** @param number of the part, from 1 */
export async function packPart(
  memory: Reader,
  name: string,
  number: number,
  { before, until, begunAt }: Pick<TransferRounds, 'before' | 'until' | 'begunAt'>,
): Promise<PackedPart> {
  const conversations = await conversationsOf(memory)
  const enough = Math.min(bytesMax, firstBytes * 2 ** (number - 1))
  const lines: Uint8Array[] = []
  const met = new Set<string>()
  const senders = new Set<string>()
  let [bytes, messages] = [0, 0]
  let last = before
  let isMore = false
  const keys = conversations.map(({ key }) => key)
  for await (const row of newestFirst(memory, keys, before)) {
    const { place = 0 } = row
    if (place < until) break
    // Several may share a place.
    if (bytes >= enough && place !== last) {
      isMore = true
      break
    }
    last = place
    const going = await asItGoes(memory, name, row)
    if (going === undefined) continue
    const line = messageLine(going)
    lines.push(line)
    bytes += line.length
    // The others were in the first round, but for a few.
    if (until === 0 || place >= begunAt) messages += 1
    met.add(row.conversation)
    senders.add(row.sender)
  }
  const isLast = !isMore && until > 0
  const facts = {
    conversations: conversations.filter(({ key }) => isLast || met.has(key)),
    contacts: (await contactsOf(memory)).filter(({ key, isBlocked }) => {
      return senders.has(key) || met.has(`@${key}`) || (isLast && isBlocked)
    }),
  }
  const secondUntil = Math.max(1, begunAt - latePlaces)
  const secondRound = { before: Number.MAX_SAFE_INTEGER, until: secondUntil }
  return {
    content: await encodePart(facts, lines),
    messages,
    isLast,
    next: isMore || isLast ? { before: last, until } : secondRound,
  }
}

export interface HistorySize {
  readonly messages: number
  /** As they are packed, before they are compressed. */
  readonly bytes: number
}

export async function measureHistory(memory: Reader, name: string): Promise<HistorySize> {
  const keys = (await conversationsOf(memory)).map(({ key }) => key)
  let [messages, bytes] = [0, 0]
  for await (const row of newestFirst(memory, keys, Number.MAX_SAFE_INTEGER)) {
    const going = await asItGoes(memory, name, row)
    if (going === undefined) continue
    messages += 1
    bytes += messageLine(going).length
  }
  return { messages, bytes }
}

/** Those that the user has not accepted are asked about on the other device, too. Of deleted ones nothing is left but their keys. */
async function conversationsOf(memory: Reader): Promise<readonly OldConversation[]> {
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
        standing: standingElsewhere(row),
        ...(successor && { successor }),
        ...(lifetime && { lifetime }),
        ...(isAssumed && { isAssumed }),
        ...(formerMembers && { formerMembers }),
      }
    })
}

async function contactsOf(memory: Reader): Promise<readonly OldContact[]> {
  const all = await memory.all('contacts')
  return all.map(({ key, pinnedKey, ownerKey, firstSeenMs, isBlocked, blockedAtMs }) => {
    const known = { key, pinnedKey, ownerKey, firstSeenMs }
    if (!isBlocked) return known
    return { ...known, isBlocked, ...(blockedAtMs !== undefined && { blockedAtMs }) }
  })
}

/** @returns undefined: it means nothing there, or comes by itself */
async function asItGoes(
  memory: Reader,
  name: string,
  { upload: _, editDeliveries: __, isBrought: ___, ...row }: HistoryRow,
): Promise<HistoryRow | undefined> {
  // The format has no field for the mark.
  if (row.isAfterRemoval) return undefined
  // An older client refuses a whole part that has a note of an unknown kind.
  if (row.note === 'promoted' || row.note === 'demoted' || row.note === 'rights') return undefined
  // When this device came.
  if (row.note === 'joined-later' && row.names?.includes(name)) return undefined
  const { deliveries } = row
  const isWaiting = Object.values(deliveries ?? {}).some(({ state }) => state === 'waiting')
  if (deliveries === undefined || !isWaiting) return row
  // It is encrypted for the other device as well when it leaves.
  if ((await memory.get('drafts', row.key)) !== undefined) return undefined
  const told = Object.entries(deliveries).map(([to, delivery]): [string, Delivery] => {
    return [to, delivery.state === 'waiting' ? { state: 'sent' } : delivery]
  })
  return { ...row, deliveries: Object.fromEntries(told) }
}
