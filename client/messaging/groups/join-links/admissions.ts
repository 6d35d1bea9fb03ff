/**
 * Shares the rule by which a join request was approved. Only the member who added the name knows it, and tells the
 * others once its commit has won. The others' `added` note names that member, with or without the rule.
 */

import type { MessageContext } from '../../account/message-context.js'
import type { GroupEntry, JoinRequestContent } from '../../content/group-link-content.js'
import { putChangedMessage } from '../../conversations/history.js'
import { namesSupportingUpdates } from '../../legacy/update-support.js'
import { memberNamesOf } from '../../membership/group-states.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { encryptAndQueueContent } from '../../send/outgoing-messages.js'
import type { StoredJoinRequest } from '../../store/rows/conversation-rows.js'
import type { GroupRow } from '../../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../../store/transactions.js'

/**
 * The number of rows that are searched for the `added` note. The rule follows its commit at once, so the note is among
 * the latest rows.
 */
const rowsSearched = 50

export type Admission = StoredJoinRequest & { readonly admitted: GroupEntry }

/** Returns the join requests that our own commit has fulfilled. Call it before `settleJoinRequests` removes them. */
export function fulfilledJoinRequestsOf(reading: RowReader, after: GroupRow): readonly Admission[] {
  const joinRequests = reading.find('conversations', after.conversation)?.door?.knocks ?? []
  const members = memberNamesOf(after)
  return joinRequests.filter(
    (one): one is Admission => 'admitted' in one && members.includes(one.name),
  )
}

export async function announceAdmissions(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  admissions: readonly Admission[],
): Promise<void> {
  for (const { id, name, deviceKey, atMs, admitted } of admissions) {
    const group = transaction.find('groups', key)
    if (group === undefined) return
    const others = memberNamesOf(group).filter((one) => one !== name)
    const names = await namesSupportingUpdates(deps, transaction, group, others)
    const content: JoinRequestContent = {
      kind: 'knock',
      id,
      name,
      deviceKey,
      sentAtMs: atMs,
      admitted,
    }
    await encryptAndQueueContent(deps, transaction, group, content, { names })
  }
}

/** Adds the rule of an admission to its `added` note. Only the member who added the name can supply it. */
export async function addAdmissionRuleToNote(
  transaction: Transaction,
  { conversation, sender }: Pick<MessageContext, 'conversation' | 'sender'>,
  name: string,
  admitted: GroupEntry,
): Promise<void> {
  const rows = await transaction.readHistoryPage(
    conversation.key,
    Number.MAX_SAFE_INTEGER,
    rowsSearched,
  )
  const note = rows.find(
    (row) => row.note === 'added' && row.sender === sender.name && `${row.names}` === name,
  )
  if (note?.text === '') putChangedMessage(transaction, { ...note, text: admitted })
}
