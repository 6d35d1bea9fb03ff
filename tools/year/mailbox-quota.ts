/** The mailbox quota in the simulation, and the number of messages that exceed it. */
import { envelopeBuckets, homeNodesMax } from '../../proto/limits.js'

/** The quota of each name at each home node. It is small enough to be filled while the user is offline. */
export const mailboxQuota = { messagesPerName: 1_000, bytesPerName: 2 * 2 ** 20 }

/**
 * Returns how many texts of this size fill a name's mailboxes, plus five that must wait. A sender uses the next home
 * node when one is full, so the texts have to fill all of them.
 */
export function countTextsToOverflow(textBytes: number): number {
  const envelopeBytes = envelopeBuckets.find((bytes) => bytes > textBytes) ?? textBytes
  return homeNodesMax * Math.floor(mailboxQuota.bytesPerName / envelopeBytes) + 5
}
