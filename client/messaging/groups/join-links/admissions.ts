/**
 * Shares the rule by which a join request was approved. Only the member who added the name knows it, and tells the
 * others once its commit has won. The others' `added` note names that member, with or without the rule.
 */

import { reactingNames } from '../../contacts/reacting-devices.js'
import type { GroupEntry, KnockContent } from '../../content/group-door.js'
import { putAmended } from '../../conversations/history.js'
import type { Scene } from '../../receive/scene.js'
import type { MessengerParts } from '../../runtime/messenger-parts.js'
import { queueContent } from '../../send/outgoing-messages.js'
import type { GroupRow, KnockPart } from '../../store/message-store.js'
import type { Reading, Transaction } from '../../store/transactions.js'
import { namesOf } from '../group-states.js'

/**
 * The number of rows that are searched for the `added` note. The rule follows its commit at once, so the note is among
 * the latest rows.
 */
const rowsSearched = 50

export type Admission = KnockPart & { readonly admitted: GroupEntry }

/** Returns the join requests that our own commit has fulfilled. Call it before `settleJoinRequests` removes them. */
export function admissionsOf(reading: Reading, after: GroupRow): readonly Admission[] {
  const knocks = reading.find('conversations', after.conversation)?.door?.knocks ?? []
  const members = namesOf(after)
  return knocks.filter((one): one is Admission => 'admitted' in one && members.includes(one.name))
}

export async function tellAdmissions(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
  admissions: readonly Admission[],
): Promise<void> {
  for (const { id, name, deviceKey, atMs, admitted } of admissions) {
    const group = transaction.find('groups', key)
    if (group === undefined) return
    const others = namesOf(group).filter((one) => one !== name)
    const names = await reactingNames(parts, transaction, group, others)
    const content: KnockContent = { kind: 'knock', id, name, deviceKey, sentAtMs: atMs, admitted }
    await queueContent(parts, transaction, group, content, { names })
  }
}

/** Adds the rule of an admission to its `added` note. Only the member who added the name can supply it. */
export async function takeAdmission(
  transaction: Transaction,
  { conversation, sender }: Pick<Scene, 'conversation' | 'sender'>,
  name: string,
  admitted: GroupEntry,
): Promise<void> {
  const rows = await transaction.page(conversation.key, Number.MAX_SAFE_INTEGER, rowsSearched)
  const note = rows.find(
    (row) => row.note === 'added' && row.sender === sender.name && `${row.names}` === name,
  )
  if (note?.text === '') putAmended(transaction, { ...note, text: admitted })
}
