/** Invitations to groups that are not followed: the group is told, and another member takes us out again. */

import type { MessengerParts } from '../runtime/messenger-parts.js'
import { drawnBelow } from '../runtime/timings.js'
import { queueContent } from '../send/outgoing-messages.js'
import type { Transaction } from '../store/transactions.js'

/**
 * Says that we leave. The group's keys stay until we are out of it: whoever writes there meanwhile is told that the text is held.
 */
export async function decline(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
): Promise<void> {
  const group = transaction.find('groups', key)
  if (group === undefined) return
  const { timings, random } = parts
  // Not at once: nodes would see one mailbox answer another.
  const delayMs = drawnBelow(Math.min(timings.receiptDelayMs, timings.repeatMaxMs), random)
  const content = { kind: 'group-note', note: 'left', text: '' } as const
  await queueContent(parts, transaction, group, content, { delayMs })
}
