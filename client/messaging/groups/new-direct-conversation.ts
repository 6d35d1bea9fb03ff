/**
 * Creates direct conversations, whose stored kind is `pair`. The first message triggers that, and waits as a draft
 * until the MLS group exists or cannot be created.
 */

import { explainError } from '../../core/errors.js'
import { syncNewOwnDevices } from '../account/own-devices.js'
import { assertKeysTrusted } from '../contacts/contacts.js'
import { recordDeliveryReport } from '../conversations/history.js'
import { resendInNewDirectGroup } from '../legacy/resend-to-new-devices.js'
import { surplusGroupsOf } from '../membership/direct-group-order.js'
import { activeGroupOf, mlsGroupRowKeysOf } from '../membership/group-states.js'
import {
  directConversationKey,
  hasOutboxExpired,
  isRetryable,
  type MessengerDeps,
  newRequestDeadline,
  retryAtMs,
} from '../runtime/messenger-deps.js'
import { stepWithLookups } from '../runtime/step-with-lookups.js'
import { earliestPerQueue, type WorkQueue } from '../runtime/work-queues.js'
import { draftsOf, encryptOldestDrafts, isOutboxFull, runGroupDrafts } from '../send/drafts.js'
import { nextUnreachableRetry, retryDueAtOf, shouldWaitForUser } from '../send/unreachable-names.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { probeAllMembers } from '../streams/gap-requests.js'
import { refreshReaders } from '../streams/readers.js'
import { removeMlsGroupRows } from './group-removal.js'
import { createMlsGroup, gatherKeyPackages } from './new-group.js'

export function draftDueTimes(deps: MessengerDeps): WorkQueue[] {
  const { transactions } = deps
  const queues = earliestPerQueue(
    transactions.list('drafts').map((draft) => {
      return { queue: draft.conversation, dueAtMs: retryDueAtOf(deps, draft) }
    }),
  )
  return queues.filter(({ queue }) => {
    const group = activeGroupOf(transactions, transactions.find('conversations', queue))
    return group === undefined || !isOutboxFull(transactions, group.key)
  })
}

/**
 * Encrypts the drafts of a conversation. For a direct conversation without an MLS group, it creates the group first.
 */
export async function ensureGroupAndEncryptDrafts(deps: MessengerDeps, key: string): Promise<void> {
  if (!key.startsWith('@')) return runGroupDrafts(deps, key)
  const peer = key.slice(1)
  try {
    const hasGroup = await deps.transactions.step((transaction) =>
      encryptOldestDrafts(deps, transaction, key),
    )
    if (hasGroup) return
    // Each attempt would otherwise use up a key package of every device.
    assertKeysTrusted(deps.transactions, [peer])
    const members = await gatherKeyPackages(deps, [peer], newRequestDeadline(deps))
    await stepWithLookups(deps, async (transaction) => {
      assertKeysTrusted(transaction, [peer])
      if (await encryptOldestDrafts(deps, transaction, key)) return
      await createDirectGroup(deps, transaction, peer, members)
      await encryptOldestDrafts(deps, transaction, key)
    })
  } catch (error) {
    if (deps.signal.aborted) return
    await postponeOrFailDrafts(deps, key, error)
  }
}

export async function createDirectGroup(
  deps: MessengerDeps,
  transaction: Transaction,
  peer: string,
  members: Parameters<typeof createMlsGroup>[2]['members'],
): Promise<void> {
  const key = directConversationKey(peer)
  const row = await createMlsGroup(deps, transaction, {
    kind: 'pair',
    title: '',
    members,
    conversation: key,
  })
  const before =
    transaction.find('conversations', key) ?? newDirectConversation(deps, transaction, peer)
  const others = before.groups.filter((one) => one !== row.key)
  const surplus = surplusGroupsOf(transaction, others)
  const kept = others.filter((one) => !surplus.includes(one))
  // A resync also recreates a conversation that the user has not accepted.
  const standing = before.standing === 'request' ? 'request' : 'open'
  transaction.put('conversations', { ...before, standing, groups: [...kept, row.key] })
  const former = transaction.find('groups', others.at(-1) ?? '')
  await refreshReaders(deps, transaction, row)
  // A device with a leaf in the former group may never have joined it.
  const added = row.members.filter(({ leafIndex }) => leafIndex !== row.ownLeaf)
  if (standing === 'request') await syncNewOwnDevices(deps, transaction, row.key, added)
  if (former !== undefined) probeAllMembers(deps, transaction, row.conversation)
  if (former !== undefined) await resendInNewDirectGroup(deps, transaction, former, row)
  for (const one of surplus) removeMlsGroupRows(transaction, one)
}

/** Returns the row for a direct conversation that the user starts, or resumes after deleting it. */
export function newDirectConversation(
  { name }: MessengerDeps,
  reading: RowReader,
  peer: string,
): ConversationRow {
  const key = directConversationKey(peer)
  return {
    key,
    kind: 'pair',
    title: '',
    creator: name,
    standing: 'open',
    groups: mlsGroupRowKeysOf(reading, key),
    requestTexts: 0,
  }
}

/**
 * Schedules a retry of the drafts if waiting can help. Otherwise marks their messages as failed or expired, with the
 * reason.
 */
async function postponeOrFailDrafts(
  deps: MessengerDeps,
  key: string,
  error: unknown,
): Promise<void> {
  const peer = key.slice(1)
  const reason = explainError(error)
  const isRepeatable = isRetryable(error)
  await deps.transactions.step(async (transaction) => {
    for (const draft of draftsOf(transaction, key)) {
      const attempts = draft.attempts + 1
      const message = await transaction.get('history', draft.key)
      // The user cannot repeat a deletion, and nobody can ask for a draft, which has no number yet.
      const hasTime =
        message?.amends?.what === 'deletion' || !hasOutboxExpired(deps, draft.madeAtMs)
      const shouldWait = shouldWaitForUser(error, draft, message)
      if (shouldWait && hasTime) {
        transaction.put('drafts', { ...draft, ...nextUnreachableRetry(deps, draft) })
        await recordDeliveryReport(transaction, draft.key, peer, { state: 'waiting', ...reason })
      } else if (isRepeatable && hasTime) {
        const dueAtMs = retryAtMs(deps, attempts)
        transaction.put('drafts', { ...draft, attempts, dueAtMs, unreadyAtMs: undefined })
      } else {
        transaction.remove('drafts', draft.key)
        const state = shouldWait || isRepeatable ? 'expired' : 'failed'
        await recordDeliveryReport(transaction, draft.key, peer, { state, ...reason })
      }
    }
  })
}
