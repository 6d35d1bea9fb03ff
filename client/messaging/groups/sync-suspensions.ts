/** Applies a suspension or a lift to the stored contacts, groups and messages. */

import { contactFromRow } from '../contacts/contacts.js'
import { suspensionFieldsOf } from '../contacts/suspended-names.js'
import {
  joinedUnreplacedGroups,
  syncGroupsWithRegistration,
} from '../membership/pending-changes.js'
import { directConversationKey, type MessengerDeps } from '../runtime/messenger-deps.js'
import { requestResendOfWithheld } from '../send/receipts.js'
import { revertToUnconfirmed } from '../send/resend.js'
import type { ContactRow } from '../store/rows/contact-rows.js'
import type { Transaction } from '../store/transactions.js'
import { startResync } from './resync/stale-groups.js'

/** Brings the contacts in line with the verified suspensions, including those that were learned while the messenger was closed. */
export async function syncSuspensions(
  deps: MessengerDeps,
  transaction: Transaction,
): Promise<void> {
  if (deps.mail.suspensions === undefined) return
  for (const { suspension, liftedAtMs, ...others } of transaction.list('contacts')) {
    const contact: ContactRow = { ...others, ...suspensionFieldsOf(deps, others.key) }
    const isSame =
      contact.suspension?.sinceMs === suspension?.sinceMs && contact.liftedAtMs === liftedAtMs
    if (isSame) continue
    transaction.put('contacts', contact)
    if (contact.key !== deps.name)
      transaction.emitAfterCommit({ kind: 'contact-changed', contact: contactFromRow(contact) })
    if (contact.suspension === undefined) resumeAfterLift(deps, transaction, contact)
    else if (contact.key === deps.name) await distrustNodeConfirmations(transaction)
  }
}

/** Recipients may have hidden the messages that only their home nodes have confirmed. */
async function distrustNodeConfirmations(transaction: Transaction): Promise<void> {
  for (const row of transaction.list('outbox')) {
    if (row.stage === 'fetched') await revertToUnconfirmed(transaction, row)
  }
}

function resumeAfterLift(deps: MessengerDeps, transaction: Transaction, contact: ContactRow): void {
  syncGroupsWithRegistration(deps, transaction, contact)
  const isOwn = contact.key === deps.name
  for (const { key, conversation, members } of joinedUnreplacedGroups(transaction)) {
    // Nodes have refused the commits for our name, so each group is asked whether it has moved on.
    if (isOwn) startResync(deps, transaction, key, deps.timeMs(), { isAfterAbsence: true })
    const isOpen = transaction.find('conversations', conversation)?.standing === 'open'
    const isBlocked = contact.isBlocked && conversation === directConversationKey(contact.key)
    if (!isOwn && isOpen && !isBlocked && members.some(({ name }) => name === contact.key))
      requestResendOfWithheld(deps, transaction, conversation)
  }
}
