/**
 * Handles Fetch and Acknowledge, which work on the queue of the logged-in device. See docs/protocol/messages.md,
 * "Mailboxes".
 *
 * Limits: one Fetch returns at most `fetchedMessagesMax` messages and `fetchedBytesMax` bytes (mailboxes/settings.ts).
 *
 * Refusals: `no-session` for both, and `busy` for Acknowledge.
 */

import { type Handler, requireSession } from './context.js'
import { congestedPageBytesMax } from './limits.js'

export const answerFetch: Handler<'fetch'> = async (deps, request, { after, bytesMax }) => {
  const { name, device } = requireSession(deps, request)
  const { mailboxes, now, lead } = deps.messages
  await mailboxes.recordDeviceActive(name, device, now())
  // Clear the hint before reading the queue, so that any message that arrives later triggers a new one.
  deps.routes.clearFetchHint(request.senderTag)
  const pageBytes = request.entrance.backlog.isCongested
    ? Math.min(bytesMax, congestedPageBytesMax)
    : bytesMax
  return { kind: 'fetch', ...mailboxes.fetch(name, device, after, pageBytes, lead()) }
}

/**
 * Removes messages from the device's queue. It is idempotent: an id that is not in the queue was acknowledged or has
 * expired.
 */
export const answerAcknowledge: Handler<'acknowledge'> = async (deps, request, { messageIds }) => {
  const { name, device } = requireSession(deps, request)
  const waiting = await deps.messages.mailboxes.acknowledge(name, device, messageIds)
  return { kind: 'acknowledge', waiting }
}
