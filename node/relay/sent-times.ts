/**
 * Converts the send times of relayed messages. Nodes exchange calendar time, from clocks that may be wrong. Each node
 * stores its own steady time, which never jumps (mailboxes/steady-clock.ts).
 */

import { clockToleranceMs } from '../mailboxes/settings.js'
import type { SteadyClock } from '../mailboxes/steady-clock.js'

export interface SentTimes {
  /** Converts a stored steady time to the calendar time that is sent to another node. */
  toDate(timeMs: number): number
  /** Converts a calendar time from another node to steady time. */
  ofDate(dateMs: number): number
}

/**
 * Creates the converter.
 * @param retentionMs Returns the message retention. No node relays a message that is older.
 */
export function createSentTimes(
  clock: Pick<SteadyClock, 'now' | 'lead' | 'doubt'>,
  retentionMs: () => number,
): SentTimes {
  return {
    // Err on the late side, because other nodes refuse messages that look too old.
    toDate: (timeMs) => timeMs + clock.lead().atMostMs,
    ofDate(dateMs) {
      const nowMs = clock.now()
      const ageMs = nowMs + clock.lead().byClockMs - dateMs
      // Otherwise one of the two clocks is wrong. Treat the message as new, so that it does not expire early.
      const isPlausible = clock.doubt() === undefined && ageMs < retentionMs() + clockToleranceMs
      return isPlausible ? nowMs - ageMs : nowMs
    },
  }
}
