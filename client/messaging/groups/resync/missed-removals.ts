/**
 * Keeps a removed member from changing a group through a device that has missed the removal. Such a device still reads the old
 * epoch, would accept the change, and would pass it on. So changes wait until the device has read the log.
 */
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import type { RowReader } from '../../store/transactions.js'
import { resyncStateOf } from './resync-state.js'

/** Aborts the handling of a message, which then waits. */
export class LogReadNeeded extends Error {}

/** Whether commits may have expired in our mailbox, and the log has yet to answer or to fail. */
export function mayHaveMissedRemoval(
  { timeMs, timings }: MessengerDeps,
  reading: RowReader,
  key: string,
): boolean {
  const group = reading.find('groups', key)
  if (!group?.upkeep || group.conversation.startsWith('@')) return false
  // An absence starts a resync only after a mailbox has been read.
  const isReturning = reading
    .list('homes')
    .every(({ readAtMs }) => timeMs() - readAtMs > timings.awayMs)
  return isReturning || resyncStateOf(reading, key) === 'reading-log'
}

export function hasMessagesWaitingForLog(reading: RowReader, key: string): boolean {
  return reading.list('waiting').some(({ group, why }) => group === key && why === 'unread-log')
}
