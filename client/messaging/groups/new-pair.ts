/**
 * Creates direct conversations, whose stored kind is `pair`. The first message triggers that, and waits as a draft
 * until the MLS group exists or cannot be created.
 */

import { expectTrusted } from '../contacts/contacts.js'
import { putDelivery } from '../conversations/history.js'
import { pairGroupsMax } from '../runtime/limits.js'
import {
  callDeadline,
  canRepeat,
  isPast,
  type MessengerParts,
  pairKey,
  repeatAtMs,
  sentenceOf,
} from '../runtime/messenger-parts.js'
import { stepAsking } from '../runtime/step-asking.js'
import { soonest, type WorkQueue } from '../runtime/work-queues.js'
import { draftsOf, isCrowded, queueDrafts, runGroupDrafts } from '../send/drafts.js'
import { askLater, dueAtOf, isForLater } from '../send/unreachable-names.js'
import type { ConversationRow } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'
import { dropGroup, groupsOf, writingGroup } from './group-states.js'
import { resendInNewPair } from './new-devices.js'
import { foundGroup, gatherPackages } from './new-group.js'

export function dueDrafts(parts: MessengerParts): WorkQueue[] {
  const { transactions } = parts
  const queues = soonest(
    transactions.list('drafts').map((draft) => {
      return { queue: draft.conversation, dueAtMs: dueAtOf(parts, draft) }
    }),
  )
  return queues.filter(({ queue }) => {
    const group = writingGroup(transactions, transactions.find('conversations', queue))
    return group === undefined || !isCrowded(transactions, group.key)
  })
}

/**
 * Encrypts the drafts of a conversation. For a direct conversation without an MLS group, it creates the group first.
 */
export async function runDrafts(parts: MessengerParts, key: string): Promise<void> {
  if (!key.startsWith('@')) return runGroupDrafts(parts, key)
  const peer = key.slice(1)
  try {
    const isThere = await parts.transactions.step((transaction) =>
      queueDrafts(parts, transaction, key),
    )
    if (isThere) return
    const members = await gatherPackages(parts, [peer], callDeadline(parts))
    await stepAsking(parts, async (transaction) => {
      expectTrusted(transaction, [peer])
      if (await queueDrafts(parts, transaction, key)) return
      await foundPair(parts, transaction, peer, members)
      await queueDrafts(parts, transaction, key)
    })
  } catch (error) {
    if (parts.signal.aborted) return
    await putOff(parts, key, error)
  }
}

export async function foundPair(
  parts: MessengerParts,
  transaction: Transaction,
  peer: string,
  members: Parameters<typeof foundGroup>[2]['members'],
): Promise<void> {
  const key = pairKey(peer)
  const row = await foundGroup(parts, transaction, {
    kind: 'pair',
    title: '',
    members,
    conversation: key,
  })
  const before = transaction.find('conversations', key) ?? newPair(parts, transaction, peer)
  const others = before.groups.filter((one) => one !== row.key)
  const kept = others.slice(-pairGroupsMax)
  transaction.put('conversations', { ...before, standing: 'open', groups: [...kept, row.key] })
  const former = transaction.find('groups', others.at(-1) ?? '')
  if (former !== undefined) await resendInNewPair(parts, transaction, former, row)
  for (const one of others.slice(0, -pairGroupsMax)) dropGroup(transaction, one)
}

/** Returns the row for a direct conversation that the user starts, or resumes after deleting it. */
export function newPair({ name }: MessengerParts, reading: Reading, peer: string): ConversationRow {
  const key = pairKey(peer)
  return {
    key,
    kind: 'pair',
    title: '',
    creator: name,
    standing: 'open',
    groups: groupsOf(reading, key),
    requestTexts: 0,
  }
}

/**
 * Schedules a retry of the drafts if waiting can help. Otherwise marks their messages as failed or expired, with the
 * reason.
 */
async function putOff(parts: MessengerParts, key: string, error: unknown): Promise<void> {
  const peer = key.slice(1)
  const reason = sentenceOf(error)
  const isRepeatable = canRepeat(error)
  await parts.transactions.step(async (transaction) => {
    for (const draft of draftsOf(transaction, key)) {
      const attempts = draft.attempts + 1
      const hasTime = !isPast(parts, draft.madeAtMs)
      const isLater = isForLater(error, draft, await transaction.get('history', draft.key))
      if (isLater && hasTime) {
        transaction.put('drafts', { ...draft, ...askLater(parts, draft) })
        await putDelivery(transaction, draft.key, peer, { state: 'waiting', reason })
      } else if (isRepeatable && hasTime) {
        const dueAtMs = repeatAtMs(parts, attempts)
        transaction.put('drafts', { ...draft, attempts, dueAtMs, unreadyAtMs: undefined })
      } else {
        transaction.remove('drafts', draft.key)
        const state = isLater || isRepeatable ? 'expired' : 'failed'
        await putDelivery(transaction, draft.key, peer, { state, reason })
      }
    }
  })
}
