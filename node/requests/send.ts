/**
 * Handles Send, which sends a message to a name, and Status, which asks for its delivery state. See
 * docs/protocol/messages.md, "Path of a message".
 *
 * Limits: `mailboxes.recipientMessagesPerSecond` to one name from all senders together, `mailboxes.statesPerMinute` for
 * one sender, and the quotas of the mailboxes (mailboxes/settings.ts) and the outbox (relay/outbox.ts).
 *
 * Refusals:
 * - Both: `rate-limited`.
 * - Send: also `unknown-name`, `not-ready`, `not-home`, `malformed` (another message has its id), `superseded`,
 *   `stale`, `mailbox-full`, `busy`, and `not-owner` for a suspended name.
 */
import { lookUpDeliveryState } from '../messages/delivery-state.js'
import { enforceRateLimit } from '../messages/message-rates.js'
import type { Handler } from './context.js'

export const answerSend: Handler<'send'> = async ({ messages }, _request, body) => {
  const { recipient, messageId, envelope, receiptHash, order } = body
  const message = { recipient, messageId, envelope, receiptHash, sentAtMs: messages.now() }
  return { kind: 'send', ...(await messages.take(message, order)) }
}

export const answerStatus: Handler<'status'> = ({ messages }, { senderTag, nowMs }, body) => {
  const { recipient, messageId, receiptKey } = body
  enforceRateLimit(messages.rates.states, senderTag, nowMs, 'Too many requests about messages.')
  return { kind: 'status', state: lookUpDeliveryState(messages, recipient, messageId, receiptKey) }
}
