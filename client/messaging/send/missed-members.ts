/** Sends a message to the members who had joined before it was written, although this device did not know that yet. */

import { hasReceipt } from '../conversations/delivery-states.js'
import { deliveryTo, putDeliveries } from '../conversations/history.js'
import { memberNamesOf } from '../membership/group-states.js'
import { readerNamesOf } from '../membership/removed-senders.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { reorderingMs } from '../runtime/timings.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { MissedMember } from '../store/rows/stream-rows.js'
import type { Transaction } from '../store/transactions.js'
import { findOwnPosition } from '../streams/journal.js'
import { streamsRowOf, updateStreamsRow } from '../streams/streams.js'
import { queueHistoryRow } from './outgoing-messages.js'

/**
 * Records which of our messages the new names of a group should have got. They are sent once this device has caught up,
 * because the next commit may remove those names again.
 * @param joinedAtMs The latest time at which the names can have joined.
 */
export async function recordMissedMembers(
  deps: MessengerDeps,
  transaction: Transaction,
  before: GroupRow,
  after: GroupRow,
  joinedAtMs: number,
): Promise<void> {
  const key = after.conversation
  const known = memberNamesOf(before)
  const added = memberNamesOf(after).filter((name) => !known.includes(name))
  if (added.length === 0 || key.startsWith('@')) return
  const newest = await transaction.readNewestHistory(key)
  // A home node can backdate a commit. A receipt that was readable without the commit shows that the message came first.
  const messages = newest
    .filter(({ arrivedAtMs }) => arrivedAtMs > joinedAtMs)
    .filter(({ deliveries }) => deliveries && !Object.values(deliveries).some(hasReceipt))
    .map((row) => row.key)
    .reverse()
  const { missedMembers = [] } = streamsRowOf(transaction, key)
  if (messages.length + missedMembers.length === 0) return
  const dueAtMs = deps.clock.nowMs() + reorderingMs
  updateStreamsRow(transaction, key, {
    missedMembers: [
      ...missedMembers.filter(({ name }) => !added.includes(name)),
      ...added.map((name) => ({ name, messages, dueAtMs })),
    ],
  })
}

export async function sendToMissedMember(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  { name, messages }: MissedMember,
): Promise<void> {
  const isMember = readerNamesOf(transaction, group).includes(name)
  let listedAtMs: number | undefined
  for (const key of isMember ? messages : []) {
    const row = await transaction.get('history', key)
    if (row === undefined || row.isDeleted || deliveryTo(row, name)) continue
    // The device that wrote a message sends it.
    if ((await findOwnPosition(deps, transaction, row)) === undefined) continue
    listedAtMs ??= row.arrivedAtMs
    await putDeliveries(transaction, row, { ...row.deliveries, [name]: { state: 'waiting' } })
    const current = transaction.find('groups', group.key) ?? group
    await queueHistoryRow(deps, transaction, current, row, { names: [name], text: key })
  }
  const { readers, missedMembers = [] } = streamsRowOf(transaction, group.conversation)
  updateStreamsRow(transaction, group.conversation, {
    missedMembers: missedMembers.filter((one) => one.name !== name),
    readers: readers.map((one) => (listedAtMs && one.name === name ? { ...one, listedAtMs } : one)),
  })
}
