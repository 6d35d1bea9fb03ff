/** Responses are sent with single-use reply blocks, one for each mixnet packet. */
import { replyPacketBytes } from '../limits.js'

/**
 * Returns the number of packets, and so of reply blocks, that a response needs.
 * @param bytes The size of the response, including all framing.
 */
export function countReplyPackets(bytes: number): number {
  return Math.max(1, Math.ceil(bytes / replyPacketBytes))
}
