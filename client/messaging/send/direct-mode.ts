/**
 * Direct mode: two people tell each other, inside their conversation, at which mixnet address they are, and
 * texts go there without a node between. Nobody says that one arrived but its receipt, so the same letter is
 * posted when none comes; it is known by its id, and told once.
 */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { expectTrusted } from '../contacts/contacts.js'
import { leavesOf, writingGroup } from '../groups/group-states.js'
import { dueWithin, type MessengerParts, pairKey } from '../runtime/messenger-parts.js'
import type { WorkQueue } from '../runtime/work-queues.js'
import type { ConversationRow, OutboxRow } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'
import { queueContent } from './outgoing-messages.js'

/** Undefined: post it. Direct is for two people with one device each, since a mailbox copies for all devices. */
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

/** Contacts who should hear our address: those who have written to us in an open conversation. */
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
