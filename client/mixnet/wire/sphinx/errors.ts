/** The error kinds of Nym's `sphinx-packet` crate, plus `UnsupportedVersion`, which is ours. */
export type SphinxErrorKind =
  /** The packet is too short. */
  | 'InvalidPacket'
  /**
   * The MAC is invalid, because the header is for another key or was modified. Also used if α has low order, which the
   * crate accepts.
   */
  | 'InvalidHeader'
  /** The first byte of the routing block is neither 1 nor 2. */
  | 'InvalidRouting'
  /** The payload is too short, or lacks the 16 zero bytes and `01` around the message, or the message does not fit. */
  | 'InvalidPayload'
  /** A reply block has the wrong length, or a route has no hops or too many. */
  | 'InvalidSURB'
  /** Versions 1 and 257 need unclamped scalar multiplication, which no current SDK uses. */
  | 'UnsupportedVersion'

/** A packet, a SURB, or the input for building one violates the Sphinx format. */
export class SphinxError extends Error {
  override readonly name = 'SphinxError'
  constructor(
    readonly kind: SphinxErrorKind,
    message: string,
  ) {
    super(message)
  }
}
