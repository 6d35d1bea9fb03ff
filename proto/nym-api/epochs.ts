/**
 * The epochs of a Nym network, and the rotations of mix keys to which they belong. See docs/protocol/nym.md, "nym-api".
 */

/** The key rotation from which epochs are counted. All later epochs and rotations follow from the clock. */
export interface EpochOrigin {
  readonly rotationId: number
  /** The first epoch of that rotation. */
  readonly epochId: number
  readonly startMs: number
  readonly epochMs: number
  readonly rotationEpochs: number
}

export interface NymEpoch {
  readonly id: number
  readonly startMs: number
  readonly rotationId: number
  /** The first epoch of this epoch's key rotation. */
  readonly firstEpochId: number
  readonly isFirst: boolean
  readonly isLast: boolean
}

/** Returns the epoch at a given time. A time before the origin gives the origin's first epoch. */
export function epochAt(origin: EpochOrigin, nowMs: number): NymEpoch {
  const { epochMs, rotationEpochs } = origin
  const passed = Math.max(0, Math.floor((nowMs - origin.startMs) / epochMs))
  const position = passed % rotationEpochs
  const id = origin.epochId + passed
  return {
    id,
    startMs: origin.startMs + passed * epochMs,
    rotationId: origin.rotationId + Math.floor(passed / rotationEpochs),
    firstEpochId: id - position,
    isFirst: position === 0,
    isLast: position === rotationEpochs - 1,
  }
}

/** Returns the epoch in which rotation 0 would have begun, so that rotation = (epoch - result) / `rotationEpochs`. */
export function initialEpochId({ epochId, rotationId, rotationEpochs }: EpochOrigin): number {
  return epochId - rotationId * rotationEpochs
}
