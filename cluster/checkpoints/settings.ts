/** The timing and the limits of checkpoints. See docs/protocol/checkpoints.md. */

export interface CheckpointSettings {
  /** The interval between checkpoints. */
  readonly intervalMs: number
  /** How far a proposal's time lies in the past. By then, every member should have what the others had at that time. */
  readonly lagMs: number
  /** How long a member waits for the previous one in the rotation before it proposes. */
  readonly takeoverMs: number
}

export const defaultCheckpointSettings: CheckpointSettings = {
  intervalMs: 60_000,
  lagMs: 30_000,
  takeoverMs: 5_000,
}

/** How long a node works on one proposal, or on one peer's checkpoint. */
export const attemptMs = 10_000

/** The interval at which a member checks again whether it may sign a proposal. */
export const recheckMs = 250

/** A node gives up on a set that differs from its own in more slots. At 500 names a second, that is 16 seconds. */
export const differencesMax = 8_192

/** The number of range requests that may await their answers in one search. */
export const requestsInFlightMax = 8

/** The ranges that a node compares with one member in one interval, whoever asks. All other peers share as many. */
export const rangesPerIntervalMax = 16_384

/** The ranges that a connected non-member gets in one interval, even if others have used up the shared allowance. */
export const reservedRanges = 512

/** The number of versions of the orders that a node keeps, because a checkpoint may be older than the newest order. */
export const orderSetsKept = 4
