/**
 * Why somebody was let in who had the group's link. Only the member who added the name knows, and tells the others once its commit
 * has its place. Their note names that member with or without the reason.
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

/** The reason follows its commit at once, so the note is among the last rows. */
const rowsSearched = 50

export type Admission = KnockPart & { readonly admitted: GroupEntry }

/** Those whom our own commit has let in. To be asked before their requests are settled. */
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

/** A member can only give the reason of its own note. */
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
