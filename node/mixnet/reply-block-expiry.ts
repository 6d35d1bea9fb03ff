/** Computes when the reply blocks (SURBs) that come with a message expire. */
import { replyBlockLifetimeMsMax } from './limits.js'

/** Returns the expiry time of reply blocks that arrived at a given time. Both are in milliseconds since 1970. */
export type ReplyBlockExpiry = (receivedAtMs: number) => number

/**
 * Returns the expiry time of reply blocks that have just arrived.
 * @param keysEndMs The time at which the current keys of the mix nodes expire, if the transport knows it.
 */
export function replyBlockExpiry(receivedAtMs: number, keysEndMs?: number): number {
  const latestMs = receivedAtMs + replyBlockLifetimeMsMax
  // An expiry time in the past belongs to earlier keys.
  const isKnown = keysEndMs !== undefined && keysEndMs > receivedAtMs
  return isKnown ? Math.min(latestMs, keysEndMs) : latestMs
}
