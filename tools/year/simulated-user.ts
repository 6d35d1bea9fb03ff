/**
 * A simulated user with one or two devices, who reads and sends messages, goes on holiday, and leaves a device unused
 * for months.
 */

import type { RookeryEvent } from '../../client/library/rookery.js'
import type { Conversation, Message } from '../../client/messaging/events.js'
import type { MemberRight } from '../../client/messaging/mls/roles.js'
import type { Device } from './device.js'

export interface OwnedDevice {
  readonly device: Device
  /** The time from which the user can expect every new message to arrive on this device. */
  readonly joinedAtMs: number
  /** The day until which the device stays closed, as if it were left in a drawer. */
  unusedUntilDay: number
  closedAtMs: number
  /** The time at which the device was added, or last came back online. */
  cameAtMs: number
  /** The time at which the device last came back from an absence longer than `shortAbsenceMs`, or was restored. */
  returnedAtMs: number
}

export class SimulatedUser {
  readonly owned: OwnedDevice[] = []
  /** The day until which the user is on holiday, with all devices closed. */
  awayUntilDay = 0
  /** Whether the user is a stranger, whose requests the other users do not routinely accept. */
  isStranger = false
  /**
   * The time at which the user moved away from a home node that is gone for good. Infinity while that move is pending.
   */
  movedAtMs = 0

  constructor(readonly name: string) {}

  get isHere(): boolean {
    return this.owned.some(({ device }) => device.isOpen)
  }

  /** The user's first device, which holds the owner key. */
  get first(): Device {
    const [first] = this.owned
    if (first === undefined) throw new Error(`${this.name} has no device.`)
    return first.device
  }

  get open(): readonly Device[] {
    return this.owned.map(({ device }) => device).filter(({ isOpen }) => isOpen)
  }

  /** The earliest time at which one of the user's open devices was opened. Infinity if none is open. */
  get onlineSinceMs(): number {
    return Math.min(...this.open.map(({ openedAtMs }) => openedAtMs ?? Number.POSITIVE_INFINITY))
  }

  add(device: Device, joinedAtMs: number): void {
    const times = { joinedAtMs, cameAtMs: joinedAtMs, closedAtMs: 0, returnedAtMs: 0 }
    this.owned.push({ device, unusedUntilDay: 0, ...times })
  }

  remove(device: Device): void {
    const index = this.owned.findIndex((one) => one.device === device)
    if (index !== -1) this.owned.splice(index, 1)
  }

  /** Starts a day: closes the devices that are not used on it, and opens the others. */
  async openAndCloseDevicesForDay(
    day: number,
    nowMs: number,
    shortAbsenceMs: number,
  ): Promise<void> {
    for (const one of this.owned) {
      const isUsed = this.awayUntilDay <= day && one.unusedUntilDay <= day
      if (one.device.isOpen && !isUsed) {
        await one.device.close()
        one.closedAtMs = nowMs
      }
      if (!one.device.isOpen && isUsed) {
        await one.device.open()
        one.cameAtMs = nowMs
        if (nowMs - one.closedAtMs > shortAbsenceMs) one.returnedAtMs = nowMs
      }
    }
  }
}

/** Passes the events of a device that the ledger needs to the given handlers. */
export function listenToDevice(
  device: Device,
  handlers: {
    /** Called for a message from another name, or from another device of the same name. */
    readonly shown: (message: Message) => void
    readonly told: (message: Message) => void
    readonly removed: (event: Extract<RookeryEvent, { kind: 'message-removed' }>) => void
    readonly warned: (code: string, sentence: string, conversation?: string) => void
  },
): void {
  device.onEvent = (event: RookeryEvent) => {
    if (event.kind === 'message') handlers.shown(event.message)
    if (event.kind === 'message-removed') handlers.removed(event)
    if (event.kind === 'state-change') handlers.told(event.message)
    if (event.kind === 'warning') handlers.warned(event.code, event.sentence, event.conversation)
    if (event.kind === 'misbehaviour') handlers.warned(event.kind, String(event.reason))
  }
}

/**
 * Returns whether a member has a right in a group, according to docs/messages.md, "Admins". Only admins can `manage`.
 */
export function hasRight(
  { roles }: Conversation,
  name: string,
  right: MemberRight | 'manage',
): boolean {
  if (roles === undefined || roles.admins.includes(name)) return true
  return right !== 'manage' && roles.rights.includes(right)
}

/** Returns the groups in which a device can send messages. */
export async function listOpenGroups(device: Device): Promise<readonly Conversation[]> {
  const all = await device.runInSimulatedTime((rookery) => rookery.groups.list())
  return all.filter(
    ({ standing, successor, members }) =>
      standing === 'open' && successor === undefined && members.length > 0,
  )
}
