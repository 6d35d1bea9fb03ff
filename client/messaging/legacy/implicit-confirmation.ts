/** Confirms our state of a group through members whose clients do not answer rejoin requests. */

import type { Content } from '../content/content.js'
import type { Member } from '../mls/group.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader } from '../store/transactions.js'

/** A member's decrypted message, with the details that a resync needs. */
export interface MemberMessage {
  readonly sender: Member
  readonly content: Content
  readonly epoch: number
  /** Whether the sender's client answers rejoin requests. */
  readonly answersRejoinRequests: boolean
  readonly arrivedAtMs: number
}

/**
 * Whether an older client's message is in our epoch, and so recent that a later commit would still be in our mailbox.
 * Messages of newer clients prove nothing, because those members may have been away too.
 */
export function confirmsStateImplicitly(
  { name, timings }: MessengerDeps,
  reading: RowReader,
  group: GroupRow,
  { sender, content, epoch, answersRejoinRequests, arrivedAtMs }: MemberMessage,
): boolean {
  const resync = reading.find('resyncs', group.key)
  if (!resync || answersRejoinRequests || epoch !== group.epoch || sender.name === name)
    return false
  return content.kind === 'text'
    ? Math.min(content.sentAtMs, arrivedAtMs) >= resync.sinceMs - timings.awayMs
    : arrivedAtMs >= resync.sinceMs
}
