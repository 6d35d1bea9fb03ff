/** Responses are sent with single-use reply blocks, one for each mixnet packet. */
import { provenLookupPackets, replyPacketBytes } from '../limits.js'

/**
 * Returns the number of packets, and so of reply blocks, that a response needs.
 * @param bytes The size of the response, including all framing.
 */
export function countReplyPackets(bytes: number): number {
  return Math.max(1, Math.ceil(bytes / replyPacketBytes))
}

/**
 * Returns the number of reply packets that the answer to a lookup with proofs may fill with further names. An answer
 * with an inclusion is a little larger than one packet.
 */
export function provenLookupPacketsOf({
  withInclusion,
  more = [],
}: {
  readonly withInclusion?: boolean | undefined
  readonly more?: readonly string[] | undefined
}): number {
  return provenLookupPackets + (withInclusion ? more.length : 0)
}
