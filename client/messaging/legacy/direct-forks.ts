/**
 * A client up to 0.3.0 commits before it has read its mailbox. If the sequencer has changed meanwhile, both commits get a slot, and
 * the direct conversation is forked. Only a new MLS group ends that.
 */

import { dayMs } from '../../../proto/basics/days.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { creationTimes } from '../store/group-records.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader } from '../store/transactions.js'

/** Whether an undecryptable message calls for a new group. The peer can forge one, so a group is not replaced on its first day. */
export function mayBeForkedByOlderClient(
  deps: MessengerDeps,
  reading: RowReader,
  { key, conversation, upkeep, isSuperseded, epoch }: GroupRow,
): boolean {
  const { kind, standing } = reading.find('conversations', conversation) ?? {}
  if (kind !== 'pair' || standing !== 'open' || upkeep || isSuperseded || epoch < 2) return false
  if (reading.find('contacts', conversation.slice(1))?.isBlocked || reading.find('resyncs', key))
    return false
  return deps.timeMs() - (creationTimes.find(reading, key)?.atMs ?? 0) > dayMs
}
