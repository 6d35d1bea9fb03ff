/**
 * Resends recent messages to a name that has a new device. Members learn of the device only after a while, and their
 * messages in between were not encrypted for it. The name's other devices recognize the repeats by their ids.
 *
 * Messages are also resent when one of several devices is re-added after missing commits, and when a direct
 * conversation is recreated, which may have happened for such a device.
 */
import type { Member } from '../mls/group.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import { queueRow } from '../send/outgoing-messages.js'
import { amendmentsShelf } from '../store/amendment-shelf.js'
import type { GroupRow } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { hasKey, leavesOf, namesOf } from './group-states.js'

/** The maximum number of recent messages, and of recent message updates, that are resent. */
const textsMax = 20

/**
 * Resends our recent messages to each member that a commit has given a further device.
 * @param before The group before the commit.
 * @param after The group after the commit.
 * @param added The devices that the commit added.
 */
export async function resendToNewDevices(
  parts: MessengerParts,
  transaction: Transaction,
  before: GroupRow,
  after: GroupRow,
  added: readonly Pick<Member, 'name' | 'deviceKey'>[],
): Promise<void> {
  for (const name of namesOf(after)) {
    const had = leavesOf(before, name)
    const keys = added.filter((one) => one.name === name).map(({ deviceKey }) => deviceKey)
    const isOtherThere = had.some((key) => !hasKey(keys, key))
    const contact = transaction.find('contacts', name)
    if (name === parts.name || keys.length === 0 || !isOtherThere || !contact) continue
    const isBack = keys.some((key) => hasKey(had, key))
    // Even a device that the name always had can join late, if it was offline or a direct conversation was recreated
    // without it.
    const sinceMs = isBack
      ? parts.timeMs() - parts.timings.waitingMs
      : (contact.devicesSinceMs ?? 0)
    await resendLast(parts, transaction, after, name, sinceMs)
  }
}

/**
 * Resends our recent messages in a recreated direct conversation, if the peer has several devices.
 * @param before The MLS group that `pair` replaces.
 */
export async function resendInNewPair(
  parts: MessengerParts,
  transaction: Transaction,
  before: GroupRow,
  pair: GroupRow,
): Promise<void> {
  const peer = pair.conversation.slice(1)
  const had = leavesOf(before, peer)
  const has = leavesOf(pair, peer)
  // With a single device, unconfirmed messages are resent anyway.
  if (has.length < 2) return
  const contact = transaction.find('contacts', peer)
  const isNew = has.some((key) => !hasKey(had, key))
  const sinceMs = parts.timeMs() - parts.timings.waitingMs
  await resendLast(
    parts,
    transaction,
    pair,
    peer,
    isNew ? Math.max(sinceMs, contact?.devicesSinceMs ?? 0) : sinceMs,
  )
}

/**
 * Resends our latest messages and message updates to one name. Drafts are skipped, because they will be sent anyway.
 */
async function resendLast(
  parts: MessengerParts,
  transaction: Transaction,
  { key, conversation }: GroupRow,
  name: string,
  sinceMs: number,
): Promise<void> {
  const last = await Promise.all(
    [amendmentsShelf(conversation), conversation].map((shelf) =>
      transaction.page(shelf, Number.MAX_SAFE_INTEGER, textsMax),
    ),
  )
  const missed = last.flat().filter(({ key: text, kind, sender, arrivedAtMs }) => {
    const isDraft = transaction.find('drafts', text) !== undefined
    return kind === 'text' && sender === parts.name && arrivedAtMs >= sinceMs && !isDraft
  })
  for (const text of missed.reverse()) {
    const group = transaction.find('groups', key)
    if (group === undefined) return
    await queueRow(parts, transaction, group, text, { names: [name], isExpendable: true })
  }
}
