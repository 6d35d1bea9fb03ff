/**
 * Tracks group changes that users have requested. Each must eventually be applied, or be refused with a warning. This
 * module does no I/O.
 */
import type { Conversation } from '../../client/messaging/events.js'
import type { SimulationFault } from './rights.js'
import { dayMs } from './simulated-time.js'

export interface RequestedChange {
  readonly description: string
  readonly device: string
  /** The key of the group, or of its first predecessor if it is an automatic successor (`Rights.originOf`). */
  readonly group: string
  /** The member or setting that changes. A later change of the same one replaces this change. */
  readonly topic: string
  readonly atMs: number
  isMade(group: Conversation): boolean
}

/** The state of the device that requested a change. */
export interface ChangeProgress {
  /** The group or its current successor. Undefined if the device is no longer a member. */
  readonly group: Conversation | undefined
  /** The time for which the device has been online since it requested the change. */
  readonly onlineMs: number
  /** Whether the sequencer is off, and only an admin may move the group. The judge counts this as `node off`. */
  readonly needsAdmin: boolean
  /** Whether the device was restored, and no member has been online for long enough to add it again. */
  readonly needsMember?: boolean
}

/**
 * The maximum time that a change may take while its device is online. A device that was offline waits two days for a
 * response, and then a day for the sequencer, before it creates a successor group.
 */
export const changeMsMax = 4.5 * dayMs

export class GroupChanges {
  readonly #reportFault: (fault: SimulationFault) => void
  #pending: RequestedChange[] = []

  constructor(fault: (fault: SimulationFault) => void) {
    this.#reportFault = fault
  }

  get pending(): readonly RequestedChange[] {
    return this.#pending
  }

  trackRequestedChange(change: RequestedChange): void {
    this.stopTrackingChange(change.group, change.topic)
    this.#pending.push(change)
  }

  stopTrackingChange(group: string, topic: string): void {
    this.#pending = this.#pending.filter((one) => one.group !== group || one.topic !== topic)
  }

  /** Records that a device has warned its user that it gave up a change of the group. */
  recordChangeGivenUp(device: string, group: string): void {
    this.#pending = this.#pending.filter((one) => one.group !== group || one.device !== device)
  }

  /**
   * Reports changes that are overdue, and stops tracking those that are finished.
   * @param progressOf Returns the state of the requesting device, or undefined while that device is closed.
   */
  async reportOverdueChanges(
    progressOf: (change: RequestedChange) => Promise<ChangeProgress | undefined>,
  ): Promise<void> {
    for (const change of this.#pending) {
      const progress = await progressOf(change)
      if (progress === undefined) continue
      const { group, onlineMs, needsAdmin, needsMember } = progress
      if (group !== undefined && !change.isMade(group)) {
        if (needsAdmin || needsMember || onlineMs <= changeMsMax) continue
        const day = Math.floor(change.atMs / dayMs) + 1
        const sentence = `'${change.description}' of day ${day} was never made on ${change.device}`
        this.#reportFault({ kind: 'not changed', sentence, about: `not changed ${change.group}` })
      }
      this.#pending = this.#pending.filter((one) => one !== change)
    }
  }
}
