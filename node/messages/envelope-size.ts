/**
 * The size that an envelope counts for against quotas. It is rounded up, so tiny envelopes cannot fill a mailbox
 * cheaply.
 */
import { RefusedError } from '../../proto/errors.js'
import { envelopeBuckets } from '../../proto/limits.js'

/** The first byte of an envelope from a Rookery client. */
const sealedVersion = 1

/**
 * Returns the size that an envelope counts for. Envelopes of Rookery's clients must have one of a few fixed sizes.
 * Others, such as those of nymCHAT, count as the next larger of these sizes.
 * @throws RefusedError `malformed` if an envelope of a Rookery client has another size
 */
export function countedEnvelopeBytes(envelope: Uint8Array): number {
  const { length } = envelope
  const counted = envelopeBuckets.find((size) => size >= length) ?? length
  if (envelope[0] === sealedVersion && counted !== length) {
    throw new RefusedError('malformed', `No envelope has ${length} bytes.`)
  }
  return counted
}
