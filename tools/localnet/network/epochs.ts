import { type EpochOrigin, epochAt, type NymEpoch } from '../../../proto/nym-api/epochs.js'
import type { Clock } from './counters.js'

export interface EpochLengths {
  readonly epochMs: number
  readonly rotationEpochs: number
}

/**
 * The first rotation and epoch. Older versions always reported rotation 1 and epoch 1000, and clients must not see the
 * ids go backwards.
 */
const firstRotationId = 2
const firstEpochId = 1001

/**
 * The schedule of epochs, which have a fixed length and a fixed number per key rotation. A network with a data
 * directory resumes its saved schedule. Clients derive the rotation from the epoch by division, so the two ids must be
 * consistent: see `initialEpochId`.
 */
export class EpochSchedule {
  readonly #clock: Clock
  #origin: EpochOrigin
  #current: NymEpoch
  /** Whether to keep the current schedule and ignore that of an external nym-api. */
  isKept = false

  /**
   * @param saved The value of `origin` in the previous run. If the lengths have changed since, a new rotation begins.
   */
  constructor(clock: Clock, lengths: EpochLengths, saved: EpochOrigin | undefined) {
    this.#clock = clock
    this.#origin =
      saved ?? scheduleOriginForRotation(firstRotationId, firstEpochId, clock(), lengths)
    this.#current = epochAt(this.#origin, clock())
    const { epochMs, rotationEpochs } = this.#origin
    const hasSameLengths = epochMs === lengths.epochMs && rotationEpochs === lengths.rotationEpochs
    if (!hasSameLengths) this.#beginRotation(lengths)
  }

  get origin(): EpochOrigin {
    return this.#origin
  }

  /** Returns the current epoch. It is the same object until the next epoch begins. */
  current(): NymEpoch {
    const nowMs = this.#clock()
    const { id, startMs } = this.#current
    if (nowMs < startMs || nowMs >= startMs + this.#origin.epochMs) {
      const next = epochAt(this.#origin, nowMs)
      if (next.id !== id) this.#current = next
    }
    return this.#current
  }

  /** Starts the next key rotation immediately. */
  rotate(): void {
    this.#beginRotation(this.#origin)
  }

  /** Adopts another schedule, such as that of an external nym-api. */
  follow(origin: EpochOrigin): void {
    this.#origin = origin
    this.#current = epochAt(origin, this.#clock())
  }

  #beginRotation(lengths: EpochLengths): void {
    const { id, rotationId } = this.current()
    this.follow(scheduleOriginForRotation(rotationId + 1, id + 1, this.#clock(), lengths))
  }
}

/**
 * Returns the origin of a schedule in which rotation `rotationId` begins at `startMs`.
 * @param epochIdMin The epoch id to use. It is raised if rotation 0 would otherwise have begun before epoch 0.
 */
function scheduleOriginForRotation(
  rotationId: number,
  epochIdMin: number,
  startMs: number,
  { epochMs, rotationEpochs }: EpochLengths,
): EpochOrigin {
  const epochId = Math.max(epochIdMin, rotationId * rotationEpochs)
  return { rotationId, epochId, startMs, epochMs, rotationEpochs }
}
