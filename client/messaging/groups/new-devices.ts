/**
 * A name has a new device, and members learn of it some time later. What they wrote in between was not sealed for it: they
 * say it again to that name, whose other devices know the texts by their ids. So they do when one of several devices comes in
 * again that has missed the group's changes, and when a pair is made anew: perhaps for such a device.
 */
import type { Member } from '../mls/group.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import { queueRow } from '../send/outgoing-messages.js'
import { amendmentsShelf } from '../store/amendment-shelf.js'
import type { GroupRow } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { hasKey, leavesOf, namesOf } from './group-states.js'

/** Of the last ones. */
const textsMax = 20

/** @param before the group before a change, `after` with it; `added` devices came in by it */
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
    // A device that its name had from the first may come later all the same: it was off, or a pair was made anew without it.
    const sinceMs = isBack
      ? parts.timeMs() - parts.timings.waitingMs
      : (contact.devicesSinceMs ?? 0)
    await resendLast(parts, transaction, after, name, sinceMs)
  }
}

/** @param before the pair that the new one takes the place of */
export async function resendInNewPair(
  parts: MessengerParts,
  transaction: Transaction,
  before: GroupRow,
  pair: GroupRow,
): Promise<void> {
  const peer = pair.conversation.slice(1)
  const had = leavesOf(before, peer)
  const has = leavesOf(pair, peer)
  // What a single device has not confirmed is said again anyway.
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

/** Our last texts and what we said about others, but for those that are to be said again by themselves. */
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
