/**
 * Handles Fetch and Acknowledge, which work on the queue of the logged-in device. See docs/protocol/messages.md,
 * "Mailboxes".
 *
 * Limits: one Fetch returns at most `fetchedMax` messages and `fetchedBytesMax` bytes (mailboxes/device-queues.ts).
 *
 * Refusals: `no-session` for both, and `busy` for Acknowledge.
 */
import { expectSession, type Handler } from './context.js'

export const answerFetch: Handler<'fetch'> = async (parts, asked, { after, bytesMax }) => {
  const { name, device } = expectSession(parts, asked)
  const { mailboxes, now, lead } = parts.messages
  await mailboxes.see(name, device, now())
  // Clear the hint before reading the queue, so that any message that arrives later triggers a new one.
  parts.routes.followHint(asked.senderTag)
  return { kind: 'fetch', ...mailboxes.fetch(name, device, after, bytesMax, lead()) }
}

/**
 * Removes messages from the device's queue. It is idempotent: an id that is not in the queue was acknowledged or has
 * expired.
 */
export const answerAcknowledge: Handler<'acknowledge'> = async (parts, asked, { messageIds }) => {
  const { name, device } = expectSession(parts, asked)
  const waiting = await parts.messages.mailboxes.acknowledge(name, device, messageIds)
  return { kind: 'acknowledge', waiting }
}
