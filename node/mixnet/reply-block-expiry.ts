/** Computes when the reply blocks (SURBs) that come with a message expire. */

/** The longest lifetime of a reply block. The mix nodes rotate their keys at least this often. */
const lifetimeMsMax = 24 * 3_600_000

/** Returns the expiry time of reply blocks that arrived at a given time. Both are in milliseconds since 1970. */
export type ReplyBlockExpiry = (receivedAtMs: number) => number

/**
 * Returns the expiry time of reply blocks that have just arrived.
 * @param keysEndMs The time at which the current keys of the mix nodes expire, if the transport knows it.
 */
export function replyBlockExpiry(receivedAtMs: number, keysEndMs?: number): number {
  const latestMs = receivedAtMs + lifetimeMsMax
  // An expiry time in the past belongs to earlier keys.
  const isKnown = keysEndMs !== undefined && keysEndMs > receivedAtMs
  return isKnown ? Math.min(latestMs, keysEndMs) : latestMs
}
