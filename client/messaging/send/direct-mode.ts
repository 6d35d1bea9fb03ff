/**
 * Implements direct mode: two contacts exchange their mixnet addresses inside their conversation, and send messages
 * there without a node in between. Only the receipt confirms such a message, so the same envelope goes to the home node
 * if none arrives. The recipient recognizes the duplicate by its id.
 */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { assertKeysTrusted } from '../contacts/contacts.js'
import { suspensionOf } from '../contacts/suspended-names.js'
import { activeGroupOf, memberDevicesOf } from '../membership/group-states.js'
import {
  clampDueTime,
  directConversationKey,
  type MessengerDeps,
} from '../runtime/messenger-deps.js'
import type { WorkQueue } from '../runtime/work-queues.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { OutboxRow } from '../store/rows/queue-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { encryptAndQueueContent } from './outgoing-messages.js'

/**
 * Returns the recipient's mixnet address, or undefined if the envelope must go to a home node. Direct mode needs a
 * direct conversation with a recipient that has one device, because only a mailbox delivers to several. Only the
 * recipient must have a single device: the sender may have any number.
 */
export function directAddressOf(deps: MessengerDeps, row: OutboxRow): string | undefined {
  const { transactions, clock, isDirect } = deps
  const group = transactions.find('groups', row.group)
  if (!isDirect || group?.conversation !== directConversationKey(row.recipient)) return undefined
  if (suspensionOf(deps, row.recipient) !== undefined) return undefined
  const [device, ...others] = memberDevicesOf(group, row.recipient)
  if (device === undefined || others.length > 0) return undefined
  const announced = transactions.find('contacts', row.recipient)?.addresses[bytesToHex(device)]
  if (announced === undefined || announced.untilMs <= clock.nowMs()) return undefined
  assertKeysTrusted(transactions, [row.recipient])
  return announced.address
}

/**
 * Returns when each contact is due to be sent our address. Only contacts who have written in an open direct
 * conversation get it.
 */
export function addressAnnouncementDueTimes(deps: MessengerDeps): WorkQueue[] {
  if (!deps.isDirect) return []
  return confirmedDirectConversations(deps.transactions).flatMap(({ key }) => {
    const contact = deps.transactions.find('contacts', key.slice(1))
    if (contact === undefined) return []
    const halfMs = deps.timings.directLifetimeMs / 2
    const dueAtMs = clampDueTime(deps, contact.toldUntilMs - halfMs, halfMs)
    return [{ queue: key, dueAtMs }]
  })
}

function confirmedDirectConversations(reading: RowReader): ConversationRow[] {
  return reading
    .list('conversations')
    .filter((row) => row.kind === 'pair' && row.standing === 'open')
    .filter((row) => activeGroupOf(reading, row)?.isConfirmed)
}

export async function runAddressAnnouncement(deps: MessengerDeps, key: string): Promise<void> {
  const { mail, clock, timings } = deps
  await deps.transactions.step(async (transaction: Transaction) => {
    const name = key.slice(1)
    const contact = transaction.find('contacts', name)
    const group = activeGroupOf(transaction, transaction.find('conversations', key))
    if (contact === undefined || group === undefined) return
    const expiresAtMs = clock.nowMs() + timings.directLifetimeMs
    const content = { kind: 'direct-address', address: mail.address, expiresAtMs } as const
    transaction.put('contacts', { ...contact, toldUntilMs: expiresAtMs })
    await encryptAndQueueContent(deps, transaction, group, content, { names: [name] })
  })
}
