/**
 * Resends recent messages to a name with an older client that has a new device. Members learn of the device only after a while, and their
 * messages in between were not encrypted for it. The name's other devices recognize the repeats by their ids.
 *
 * Messages are also resent when one of several devices is re-added after missing commits, and when a direct
 * conversation is recreated, which may have happened for such a device.
 */

import { deliveryTo } from '../conversations/history.js'
import { hasKey, memberDevicesOf, memberNamesOf } from '../membership/group-states.js'
import type { Member } from '../mls/group.js'
import { resentMessagesMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { queueHistoryRow } from '../send/outgoing-messages.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'
import { updatesPartitionOf } from '../store/update-rows.js'
import { streamsRowOf } from '../streams/streams.js'

/**
 * Resends our recent messages to each member that a commit has given a further device.
 * @param before The group before the commit.
 * @param after The group after the commit.
 * @param added The devices that the commit added.
 */
export async function resendToNewDevices(
  deps: MessengerDeps,
  transaction: Transaction,
  before: GroupRow,
  after: GroupRow,
  added: readonly Pick<Member, 'name' | 'deviceKey'>[],
): Promise<void> {
  for (const name of memberNamesOf(after)) {
    const had = memberDevicesOf(before, name)
    const keys = added.filter((one) => one.name === name).map(({ deviceKey }) => deviceKey)
    const hasOtherDevice = had.some((key) => !hasKey(keys, key))
    const contact = transaction.find('contacts', name)
    if (name === deps.name || keys.length === 0 || !hasOtherDevice || !contact) continue
    const isReadded = keys.some((key) => hasKey(had, key))
    // Even a device that the name always had can join late, if it was offline or a direct conversation was recreated
    // without it.
    const sinceMs = isReadded
      ? deps.timeMs() - deps.timings.waitingMs
      : (contact.devicesSinceMs ?? 0)
    await resendRecentMessagesToName(deps, transaction, after, name, sinceMs)
  }
}

/**
 * Resends our recent messages in a recreated direct conversation, if the peer has several devices.
 * @param before The MLS group that `pair` replaces.
 */
export async function resendInNewDirectGroup(
  deps: MessengerDeps,
  transaction: Transaction,
  before: GroupRow,
  pair: GroupRow,
): Promise<void> {
  const peer = pair.conversation.slice(1)
  const had = memberDevicesOf(before, peer)
  const has = memberDevicesOf(pair, peer)
  // With a single device, unconfirmed messages are resent anyway.
  if (has.length < 2) return
  const contact = transaction.find('contacts', peer)
  const isNew = has.some((key) => !hasKey(had, key))
  const sinceMs = deps.timeMs() - deps.timings.waitingMs
  await resendRecentMessagesToName(
    deps,
    transaction,
    pair,
    peer,
    isNew ? Math.max(sinceMs, contact?.devicesSinceMs ?? 0) : sinceMs,
  )
}

/**
 * Resends our latest messages and message updates to one name. Drafts are skipped, because they will be sent anyway.
 */
async function resendRecentMessagesToName(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, conversation }: GroupRow,
  name: string,
  sinceMs: number,
): Promise<void> {
  const { readers } = streamsRowOf(transaction, conversation)
  if (readers.every((reader) => reader.name !== name || reader.isSupported)) return
  const last = await Promise.all(
    [updatesPartitionOf(conversation), conversation].map((shelf) =>
      transaction.readHistoryPage(shelf, Number.MAX_SAFE_INTEGER, resentMessagesMax),
    ),
  )
  const missed = last.flat().filter(({ key: text, kind, sender, arrivedAtMs }) => {
    const isDraft = transaction.find('drafts', text) !== undefined
    return kind === 'text' && sender === deps.name && arrivedAtMs >= sinceMs && !isDraft
  })
  for (const text of missed.reverse()) {
    // The name was no member when this message was written.
    if (!conversation.startsWith('@') && deliveryTo(text, name) === undefined) continue
    const group = transaction.find('groups', key)
    if (group === undefined) return
    await queueHistoryRow(deps, transaction, group, text, { names: [name], isExpendable: true })
  }
}
