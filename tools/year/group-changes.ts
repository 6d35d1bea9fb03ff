/** Changes of groups that a user has asked for. Each must be made in the end, or be refused with a warning (pure). */
import type { Conversation } from '../../client/messaging/events.js'
import type { Fault } from './rights.js'
import { dayMs } from './simulated-time.js'

export interface RequestedChange {
  readonly description: string
  readonly device: string
  /** The origin of the group (`Rights.originOf`). */
  readonly group: string
  /** The member or setting that changes. A later change of the same one replaces this change. */
  readonly topic: string
  readonly atMs: number
  isMade(group: Conversation): boolean
}

/** The state of the device that has asked for a change. */
export interface Progress {
  /** The group or its current successor. Undefined: the device is no longer in it. */
  readonly group: Conversation | undefined
  /** How long the device has been online since it asked. */
  readonly onlineMs: number
  /** A node is off, and the user is no admin: "In a group with admins, only an admin's program does either." */
  readonly needsAdmin: boolean
}

/** A device that was away waits two days for an answer, and then a day for the sequencer, before it creates a successor. */
export const changeMsMax = 4.5 * dayMs

export class GroupChanges {
  readonly #fault: (fault: Fault) => void
  #open: RequestedChange[] = []

  constructor(fault: (fault: Fault) => void) {
    this.#fault = fault
  }

  request(change: RequestedChange): void {
    this.withdraw(change.group, change.topic)
    this.#open.push(change)
  }

  withdraw(group: string, topic: string): void {
    this.#open = this.#open.filter((one) => one.group !== group || one.topic !== topic)
  }

  /** Records that a device has told its user that a change of the group was given up. */
  refused(device: string, group: string): void {
    this.#open = this.#open.filter((one) => one.group !== group || one.device !== device)
  }

  /** @param progressOf returns undefined while the device is closed */
  async check(
    progressOf: (change: RequestedChange) => Promise<Progress | undefined>,
  ): Promise<void> {
    for (const change of this.#open) {
      const progress = await progressOf(change)
      if (progress === undefined) continue
      const { group, onlineMs, needsAdmin } = progress
      if (group !== undefined && !change.isMade(group)) {
        if (needsAdmin || onlineMs <= changeMsMax) continue
        const day = Math.floor(change.atMs / dayMs) + 1
        const sentence = `'${change.description}' of day ${day} was never made on ${change.device}`
        this.#fault({ kind: 'not changed', sentence, about: `not changed ${change.group}` })
      }
      this.#open = this.#open.filter((one) => one !== change)
    }
  }
}
