/** Checks that the user may write to the members of a conversation. */

import { ClientError } from '../../core/errors.js'
import { activeGroupOf } from '../membership/group-states.js'
import { readerNamesOf } from '../membership/removed-senders.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { assertKeysTrusted } from './contacts.js'
import { assertNotSuspended } from './suspended-names.js'

/**
 * Asserts that the user has not blocked the name.
 * @throws ClientError `refused`
 */
export function assertNotBlocked(reading: RowReader, name: string): void {
  if (!reading.find('contacts', name)?.isBlocked) return
  throw new ClientError('refused', { code: 'contact-blocked', name })
}

/**
 * Returns the other members of a conversation, after checking that we may send to them.
 * @throws ClientError `key-changed`, `refused`, `suspended`
 */
export function requireRecipients(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
): readonly string[] {
  const { name } = deps
  const isPair = conversation.startsWith('@')
  const group = activeGroupOf(transaction, transaction.find('conversations', conversation))
  const members =
    group === undefined ? [] : readerNamesOf(transaction, group).filter((one) => one !== name)
  const names = isPair ? [conversation.slice(1)] : members
  assertKeysTrusted(transaction, names)
  if (isPair) assertNotBlocked(transaction, conversation.slice(1))
  assertNotSuspended(deps, isPair ? names : [])
  return names
}
