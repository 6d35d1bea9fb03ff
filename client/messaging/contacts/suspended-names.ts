/**
 * Follows the suspensions that lookups have verified. The messenger makes no lookups of its own for this: it learns of a
 * suspension from the lookups that precede a receipt or a message, and from the periodic checks of contacts.
 */

import { type Suspension, suspendedError } from '../../core/names/suspensions.js'
import { joinedUnreplacedGroups, syncGroupsWithRegistration } from '../groups/pending-changes.js'
import { startResync } from '../groups/resync/stale-groups.js'
import { requestResendOfWithheld } from '../receive/receipts.js'
import {
  directConversationKey,
  isRetryable,
  type MessengerDeps,
  newRequestDeadline,
} from '../runtime/messenger-deps.js'
import { lookUpIfRegistered } from '../runtime/step-with-lookups.js'
import { revertToUnconfirmed } from '../send/resend.js'
import type { ContactRow } from '../store/rows/contact-rows.js'
import type { Transaction } from '../store/transactions.js'
import { contactFromRow } from './contacts.js'

/** Returns the suspension of a name, as far as this device knows. An offline messenger knows only those of its contacts. */
export function suspensionOf(
  { mail, transactions }: MessengerDeps,
  name: string,
): Suspension | undefined {
  if (mail.suspensions !== undefined) return mail.suspensions.of(name)
  return transactions.find('contacts', name)?.suspension
}

/** @throws ClientError `suspended` if our own name or one of `recipients` is suspended */
export function assertNotSuspended(deps: MessengerDeps, recipients: readonly string[] = []): void {
  for (const name of [deps.name, ...recipients]) {
    const suspension = suspensionOf(deps, name)
    if (suspension !== undefined)
      throw suspendedError(name, suspension, { isOwn: name === deps.name })
  }
}

/** Looks up those of the names that are suspended, because the user wants to write and a lift may have happened since. */
export async function checkForLifts(deps: MessengerDeps, names: readonly string[]): Promise<void> {
  const checks = names
    .filter((name) => suspensionOf(deps, name) !== undefined)
    .map((name) => lookUpIfRegistered(deps, name, newRequestDeadline(deps), { isFresh: true }))
  // If a lookup fails, the known suspension stands. `isRetryable` rethrows bugs and store failures.
  await Promise.all(checks).catch(isRetryable)
}

/**
 * Whether another name is still suspended. A suspension that was not checked within the last minute is checked again,
 * because a message from the name suggests that it was lifted.
 * @throws LookupNeeded
 */
export function isSenderSuspended(deps: MessengerDeps, name: string): boolean {
  if (name === deps.name || suspensionOf(deps, name) === undefined) return false
  deps.nameCache.requireRecentLookup(name)
  return true
}

/** Returns the fields of a contact that repeat the newest verified order about its name. */
export function suspensionFieldsOf(
  { mail }: MessengerDeps,
  name: string,
): Pick<ContactRow, 'suspension' | 'liftedAtMs'> {
  const [suspension, liftedAtMs] = [mail.suspensions?.of(name), mail.suspensions?.liftedAtMs(name)]
  return { ...(suspension && { suspension }), ...(liftedAtMs !== undefined && { liftedAtMs }) }
}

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
