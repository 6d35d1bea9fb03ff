/** Somebody with one or two devices, who reads, writes, travels, and forgets things in drawers. */

import type { RookeryEvent } from '../../client/library/rookery.js'
import type { Conversation, Message } from '../../client/messaging/events.js'
import type { MemberRight } from '../../client/messaging/mls/roles.js'
import type { Device } from './device.js'
import { dayMs, hourMs } from './simulated-time.js'

/** A device that was away longer may have missed what no mailbox keeps. */
const shortAbsenceMs = 10 * dayMs

export interface OwnedDevice {
  readonly device: Device
  /** When its owner could expect to find everything new on it. */
  readonly joinedAtMs: number
  /** It lies in a drawer until this day. */
  drawerUntilDay: number
  closedAtMs: number
  /** When it was added, or last came back. */
  cameAtMs: number
  /** When it came back from an absence of weeks. */
  returnedAtMs: number
}

export class Resident {
  readonly owned: OwnedDevice[] = []
  /** On holiday until this day. */
  awayUntilDay = 0
  /** Nobody accepts what strangers write. */
  isStranger = false
  /** Since when the name has no home node that is gone for good. */
  movedAtMs = 0

  constructor(readonly name: string) {}

  get isHere(): boolean {
    return this.owned.some(({ device }) => device.isOpen)
  }

  /** The one with the owner key. */
  get first(): Device {
    const [first] = this.owned
    if (first === undefined) throw new Error(`${this.name} has no device.`)
    return first.device
  }

  get open(): readonly Device[] {
    return this.owned.map(({ device }) => device).filter(({ isOpen }) => isOpen)
  }

  /** Since when somebody has been reading; Infinity: nobody is. */
  get hereSinceMs(): number {
    return Math.min(...this.open.map(({ openedAtMs }) => openedAtMs ?? Number.POSITIVE_INFINITY))
  }

  add(device: Device, joinedAtMs: number): void {
    const times = { joinedAtMs, cameAtMs: joinedAtMs, closedAtMs: 0, returnedAtMs: 0 }
    this.owned.push({ device, drawerUntilDay: 0, ...times })
  }

  remove(device: Device): void {
    const index = this.owned.findIndex((one) => one.device === device)
    if (index !== -1) this.owned.splice(index, 1)
  }

  /** Closes or opens each device, as the day has it. */
  async begin(day: number, nowMs: number): Promise<void> {
    for (const one of this.owned) {
      const isUsed = this.awayUntilDay <= day && one.drawerUntilDay <= day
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

  /** Those that should show a text that was written then. */
  devicesFor(writtenAtMs: number, nowMs: number): string[] {
    return this.#expected(writtenAtMs)
      .filter(({ openedAtMs = nowMs }) => nowMs - openedAtMs > 36 * hourMs)
      .map(({ id }) => id)
  }

  /** The same, and those that will have to once they are back, unless they stay away for too long. */
  expectedFor(writtenAtMs: number): string[] {
    return this.#expected(writtenAtMs).map(({ id }) => id)
  }

  #expected(writtenAtMs: number): Device[] {
    return this.owned
      .filter((one) => one.joinedAtMs < writtenAtMs && one.returnedAtMs < writtenAtMs)
      .map(({ device }) => device)
  }
}

/** What the ledger needs of an event. */
export function listen(
  device: Device,
  hear: {
    /** Of others, or of another device of the same name. */
    readonly shown: (message: Message) => void
    readonly told: (message: Message) => void
    readonly removed: (event: Extract<RookeryEvent, { kind: 'message-removed' }>) => void
    readonly warned: (code: string, sentence: string, conversation?: string) => void
  },
): void {
  device.onEvent = (event: RookeryEvent) => {
    if (event.kind === 'message') hear.shown(event.message)
    if (event.kind === 'message-removed') hear.removed(event)
    if (event.kind === 'state-change') hear.told(event.message)
    if (event.kind === 'warning') hear.warned(event.code, event.sentence, event.conversation)
    if (event.kind === 'misbehaviour') hear.warned(event.kind, String(event.reason))
  }
}

/** Whether a member has a right, by docs/messages.md, "Admins". Only admins can `manage`. */
export function may({ roles }: Conversation, name: string, right: MemberRight | 'manage'): boolean {
  if (roles === undefined || roles.admins.includes(name)) return true
  return right !== 'manage' && roles.rights.includes(right)
}

/** Groups that it can write in. */
export async function groupsOf(device: Device): Promise<readonly Conversation[]> {
  const all = await device.do((rookery) => rookery.groups.list())
  return all.filter(
    ({ standing, successor, members }) =>
      standing === 'open' && successor === undefined && members.length > 0,
  )
}
