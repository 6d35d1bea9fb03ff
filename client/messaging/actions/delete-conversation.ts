/**
 * Deletes conversations. A deleted conversation keeps its MLS keys, so a later message
 * reopens it with an empty history.
 */

import { sendDecisionToOwnDevices } from '../account/own-devices.js'
import {
  dismissMessageRequest,
  handleDeclinedElsewhere,
  markRequestAccepted,
} from '../account/requests-and-blocking.js'
import type { DecisionContent } from '../content/content.js'
import { rememberDeletedMessages } from '../conversations/early-message-updates.js'
import { requireConversation } from '../conversations/hidden-conversations.js'
import { positionFromTimestamps } from '../conversations/message-positions.js'
import { clearHistory } from '../conversations/message-removal.js'
import {
  knownUntilMs,
  messageTimeMs,
  recentStartPosition,
  rowsPossiblyArrivedAfter,
} from '../conversations/message-times.js'
import { marksOf } from '../conversations/stored-marks.js'
import { leaveGroupAndPredecessors } from '../groups/change-group.js'
import { predecessorsOf } from '../legacy/successor-chain.js'
import {
  deletedMessageIdsMax,
  historyPageMax,
  snapshotDeletedGroupsMax,
} from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { deletionFetchDelayMs } from '../runtime/timings.js'
import { otherOwnDevices } from '../send/sync-own-devices.js'
import { groupPictures } from '../store/group-records.js'
import type { HistoryRow } from '../store/rows/history-rows.js'
import type { Transaction } from '../store/transactions.js'
import { endStreams } from '../streams/streams.js'
import { informOwnDevices } from '../sync/reports.js'

/**
 * Deletes a conversation on this device and tells our other devices to do the same. A group is left first.
 * @throws ClientError `unknown-name`
 */
export async function deleteConversationOnOwnDevices(
  deps: MessengerDeps,
  key: string,
): Promise<void> {
  if (requireConversation(deps.transactions, key).standing === 'request')
    return dismissMessageRequest(deps, key)
  await deps.transactions.step(async (transaction) => {
    const row = requireConversation(transaction, key)
    const atMs = await knownUntilMs(deps, transaction, key)
    const isPair = row.kind === 'pair'
    const name = isPair ? key.slice(1) : ''
    const content = { kind: 'decision', decision: 'cleared', name, atMs } as const
    await sendDecisionToOwnDevices(deps, transaction, key, content, { isUrgent: !isPair })
    if (!isPair) {
      rememberDeletedGroup(deps, transaction, key, atMs)
      await leaveGroupAndPredecessors(deps, transaction, row)
      // A device that has already read our removal cannot decrypt the decision.
      informOwnDevices(deps, transaction)
    }
    await clearHistoryAndDeleteIfEmpty(deps, transaction, key, Number.POSITIVE_INFINITY, atMs)
  })
}

/**
 * Handles the deletion of a conversation on another of our devices. Messages after `atMs` stay, because that device may
 * not have had them.
 */
export async function handleConversationCleared(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
  { name, atMs }: DecisionContent,
): Promise<void> {
  const key = name === '' ? conversation : `@${name}`
  const isRequest = transaction.find('conversations', key)?.standing === 'request'
  if (isRequest && name === '') return handleDeclinedElsewhere(transaction, key)
  markRequestAccepted(deps, transaction, key)
  const row = transaction.find('conversations', key)
  // A snapshot repeats a deletion that this device may have applied already.
  if (row === undefined || (row.kind === 'pair' && atMs <= (row.deletedUntilMs ?? -1))) return
  if (row.kind === 'group') rememberDeletedGroup(deps, transaction, key, atMs)
  // The other device has already sent the leave note to the group.
  if (row.kind === 'group' && row.standing === 'open') {
    transaction.put('conversations', { ...row, standing: 'left' })
  }
  await clearHistoryAndDeleteIfEmpty(deps, transaction, key, atMs, atMs)
}

/**
 * Handles the deletion of a group that every snapshot repeats. It never makes us leave, because the user may be a member again.
 * @throws LookupNeeded
 */
export async function handleGroupDeleted(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  untilMs: number,
): Promise<void> {
  const row = transaction.find('conversations', key)
  if (row?.kind !== 'group' || row.isDeleted || untilMs < (row.deletedUntilMs ?? 0)) return
  const staysListed = row.standing === 'open' || row.standing === 'request'
  // We may have learned of our departure only after we had deleted the messages.
  const hasWork =
    untilMs === row.deletedUntilMs
      ? !staysListed &&
        !(await transaction.readNewestHistory(key)).some(({ kind }) => kind === 'text')
      : (await transaction.readHistoryPage(key, positionFromTimestamps(untilMs, untilMs, 0), 1))
          .length > 0
  if (!hasWork) return
  // The sender may have been stolen.
  deps.nameCache.requireRecentLookup(deps.name)
  await clearHistoryAndDeleteIfEmpty(deps, transaction, key, untilMs, untilMs, { staysListed })
}

function rememberDeletedGroup(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
  untilMs: number,
): void {
  const own = transaction.find('contacts', deps.name)
  if (own === undefined || otherOwnDevices(deps, transaction).length === 0 || untilMs < 1) return
  const others = (own.deletedGroups ?? []).filter((one) => one.conversation !== conversation)
  const deletedGroups = [
    ...others,
    { conversation, clearedUntilMs: Math.floor(Math.min(untilMs, deps.timeMs())) },
  ].slice(-snapshotDeletedGroupsMax)
  transaction.put('contacts', { ...own, deletedGroups })
}

/**
 * Returns the rows before a position, about as many as can be remembered as deleted. They must be remembered because
 * their authors can edit them at any time.
 */
async function rowsToRememberAsDeleted(
  transaction: Transaction,
  key: string,
  place: number,
): Promise<HistoryRow[]> {
  const rows: HistoryRow[] = []
  while (rows.length < deletedMessageIdsMax) {
    const page = await transaction.readHistoryPage(key, rows.at(-1)?.place ?? place, historyPageMax)
    rows.push(...page)
    if (page.length < historyPageMax) break
  }
  return rows
}

/**
 * Clears the history of a conversation, and marks the conversation as deleted if no message remains.
 * @param untilMs Later messages stay.
 * @param deletedUntilMs Copies of our own messages up to this time are dropped, whenever they arrive.
 */
async function clearHistoryAndDeleteIfEmpty(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  untilMs: number,
  deletedUntilMs: number,
  { staysListed = false } = {},
): Promise<void> {
  for (const earlier of predecessorsOf(transaction, key))
    await clearHistoryAndDeleteIfEmpty(deps, transaction, earlier.key, untilMs, deletedUntilMs)
  const rows = await rowsPossiblyArrivedAfter(deps, transaction, key, untilMs)
  const clearsAll =
    !staysListed && !rows.some((row) => row.kind === 'text' && messageTimeMs(row) > untilMs)
  const gone = clearsAll ? rows : rows.filter((row) => messageTimeMs(row) <= untilMs)
  const staying = clearsAll ? [] : rows.filter((row) => messageTimeMs(row) > untilMs)
  const below = recentStartPosition(deps, untilMs)
  rememberDeletedMessages(transaction, [
    ...gone,
    ...(await rowsToRememberAsDeleted(transaction, key, below)),
  ])
  await clearHistory(transaction, key, { gone, staying, below, untilMs })
  const row = transaction.find('conversations', key)
  if (row === undefined) return
  const { archived, heldBy: _, ...others } = row
  // A snapshot can bring a deletion after a later archiving.
  const staysArchived =
    archived && !clearsAll && marksOf(row).archived.setAtMs > untilMs + deletionFetchDelayMs
  const after = {
    ...others,
    ...(staysArchived && { archived }),
    deletedUntilMs: Math.max(deletedUntilMs, row.deletedUntilMs ?? 0),
  }
  if (!clearsAll) transaction.put('conversations', after)
  // Without an MLS group, no message can ever reopen the conversation.
  else if (row.kind === 'group' && row.groups.length === 0) transaction.remove('conversations', key)
  else transaction.put('conversations', { ...after, isDeleted: true })
  if (clearsAll) groupPictures.remove(transaction, key)
  if (clearsAll && row.groups.length === 0) endStreams(transaction, key, deps.engine.deviceKey)
  transaction.emitAfterCommit({ kind: 'conversation-deleted', conversation: key })
}
