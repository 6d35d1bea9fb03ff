/**
 * Handles Send, which sends a message to a name, Status, which asks for its delivery state, and ReadCommit. See
 * docs/protocol/messages.md, "Path of a message".
 *
 * Limits: `mailboxes.recipientMessagesPerSecond` to one name from all senders together, `mailboxes.statesPerMinute` for
 * one sender, and the quotas of the mailboxes (mailboxes/settings.ts) and the outbox (relay/outbox.ts).
 *
 * Refusals:
 * - All: `rate-limited`.
 * - ReadCommit: also `superseded`, and for a free slot `unknown-name`, `not-ready` and `not-home`.
 * - Send: also `unknown-name`, `not-ready`, `not-home`, `malformed` (another message has its id), `superseded`,
 *   `stale`, `mailbox-full`, `busy`, and `not-owner` for a suspended name.
 */

import { RefusedError } from '../../proto/errors.js'
import { notHomeError } from '../mailboxes/home-node.js'
import { lookUpDeliveryState } from '../messages/delivery-state.js'
import { enforceRateLimit } from '../messages/message-rates.js'
import type { Handler } from './context.js'
import { unsettledRetryMs } from './limits.js'

export const answerSend: Handler<'send'> = async ({ messages }, { entrance }, body) => {
  const { recipient, messageId, envelope, receiptHash, order, isLasting } = body
  // Nobody would learn that an old claim has won. The group may have gone on at another node, and this slot would split it.
  if (order !== undefined && entrance.mayGetOldRequests())
    throw new RefusedError('not-ready', 'This node is still connecting.', unsettledRetryMs)
  const message = { recipient, messageId, envelope, receiptHash, sentAtMs: messages.now() }
  return { kind: 'send', ...(await messages.take({ ...message, isLasting }, order)) }
}

export const answerStatus: Handler<'status'> = ({ messages }, { senderTag, nowMs }, body) => {
  const { recipient, messageId, receiptKey } = body
  enforceRateLimit(messages.rates.states, senderTag, nowMs, 'Too many requests about messages.')
  return { kind: 'status', state: lookUpDeliveryState(messages, recipient, messageId, receiptKey) }
}

/** Returns the commit in a slot. Only a node that could give the slot away says that it is free. */
export const answerReadCommit: Handler<'read-commit'> = (
  { messages },
  _request,
  { recipient, order },
) => {
  const { mailboxes, home, lead } = messages
  const commit = mailboxes.readCommit(recipient, order, lead())
  if (commit === undefined && !home.isHomeOf(home.registration(recipient)))
    throw notHomeError('This node is not a home node of this name.')
  return { kind: 'read-commit', commit }
}
