/** Sanitises a transport's error reasons for logs and terminals, because a gateway may have written part of them. */

import { senderTagToBytes } from '../../client/mixnet/address.js'
import { truncateEnd } from '../../proto/basics/truncate.js'

const reasonLengthMax = 300
/** Matches base58 text, which may be a sender tag. Sender tags must never be logged, whatever a transport reports. */
const tagLike = /[1-9A-HJ-NP-Za-km-z]+/g

/**
 * Returns the reason as one line of limited length, without sender tags or a final full stop, for use within a
 * sentence.
 */
export function sanitizeReason(reason: string): string {
  const line = reason
    .replace(/[\p{C}\s]+/gu, ' ')
    .trim()
    .replace(/\.$/, '')
  const untagged = line.replace(tagLike, (word) => (senderTagToBytes(word) ? '…' : word))
  return untagged.length > reasonLengthMax ? `${truncateEnd(untagged, reasonLengthMax)}…` : untagged
}
