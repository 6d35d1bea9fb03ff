/**
 * Implements direct mode: two contacts exchange their mixnet addresses inside their conversation, and send messages
 * there without a node in between. Only the receipt confirms such a message, so the same envelope goes to the home node
 * if none arrives. The recipient recognizes the duplicate by its id.
 */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { expectTrusted } from '../contacts/contacts.js'
import { leavesOf, writingGroup } from '../groups/group-states.js'
import { dueWithin, type MessengerParts, pairKey } from '../runtime/messenger-parts.js'
import type { WorkQueue } from '../runtime/work-queues.js'
import type { ConversationRow, OutboxRow } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'
import { queueContent } from './outgoing-messages.js'

/**
 * Returns the recipient's mixnet address, or undefined if the envelope must go to a home node. Direct mode needs a
 * direct conversation with a recipient that has one device, because only a mailbox delivers to several.
 */
export function directAddressOf(parts: MessengerParts, row: OutboxRow): string | undefined {
  const { transactions, clock, isDirect } = parts
  const group = transactions.find('groups', row.group)
  if (!isDirect || group?.conversation !== pairKey(row.recipient)) return undefined
  const [device, ...others] = leavesOf(group, row.recipient)
  if (device === undefined || others.length > 0) return undefined
  const told = transactions.find('contacts', row.recipient)?.addresses[bytesToHex(device)]
  if (told === undefined || told.untilMs <= clock.nowMs()) return undefined
  expectTrusted(transactions, [row.recipient])
  return told.address
}

/**
 * Returns when each contact is due to be sent our address. Only contacts who have written in an open direct
 * conversation get it.
 */
export function dueAddresses(parts: MessengerParts): WorkQueue[] {
  if (!parts.isDirect) return []
  return pairs(parts.transactions).flatMap(({ key }) => {
    const contact = parts.transactions.find('contacts', key.slice(1))
    if (contact === undefined) return []
    const halfMs = parts.timings.directLifetimeMs / 2
    const dueAtMs = dueWithin(parts, contact.toldUntilMs - halfMs, halfMs)
    return [{ queue: key, dueAtMs }]
  })
}

function pairs(reading: Reading): ConversationRow[] {
  return reading
    .list('conversations')
    .filter((row) => row.kind === 'pair' && row.standing === 'open')
    .filter((row) => writingGroup(reading, row)?.isConfirmed)
}

export async function runAddresses(parts: MessengerParts, key: string): Promise<void> {
  const { mail, clock, timings } = parts
  await parts.transactions.step(async (transaction: Transaction) => {
    const name = key.slice(1)
    const contact = transaction.find('contacts', name)
    const group = writingGroup(transaction, transaction.find('conversations', key))
    if (contact === undefined || group === undefined) return
    const expiresAtMs = clock.nowMs() + timings.directLifetimeMs
    const content = { kind: 'direct-address', address: mail.address, expiresAtMs } as const
    transaction.put('contacts', { ...contact, toldUntilMs: expiresAtMs })
    await queueContent(parts, transaction, group, content, { names: [name] })
  })
}
