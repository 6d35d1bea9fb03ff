/**
 * Records which messages were sent, on which devices they were shown, and which delivery states their senders saw. It
 * reports messages that break the delivery guarantee. This module does no I/O.
 */
import { timesAgainMax } from '../../client/messaging/runtime/limits.js'
import { defaultTimings } from '../../client/messaging/runtime/timings.js'
import type { DeliveryState } from '../../client/messaging/store/message-store.js'
import { GroupChanges } from './group-changes.js'
import { type Fault, Rights, type Subject } from './rights.js'
import { dayMs } from './simulated-time.js'

export type { Fault }

export interface Told {
  readonly state: DeliveryState | 'held'
  readonly reason?: string | undefined
  readonly atMs: number
}

/**
 * Describes whether the clients of a sender and a recipient have had the chance to deliver a message. All times are in
 * milliseconds; Infinity means that the time does not matter.
 */
export interface Circumstances {
  readonly nowMs: number
  /** The time for which the sender and the recipient have both been online, with a working network between them. */
  readonly togetherMs: number
  /**
   * The time for which the recipient has had the conversation accepted. It is 0 if the recipient has not accepted it,
   * or has blocked the sender.
   */
  readonly wantedMs: number
  /** The recipient's devices that should show the message by now. */
  readonly devices: readonly string[]
  /**
   * The time at which the sender last returned from an absence of weeks, during which receipts expired. Infinity if the
   * sender has left the group.
   */
  readonly writerBackAtMs?: number | undefined
  /** The devices that may be unable to follow the message's group until a node is back. */
  readonly cutOff?: readonly string[]
}

/**
 * The devices of a recipient that should show a message, although they were offline when the recipient's other devices
 * showed it.
 */
export interface Latecomers {
  /** All devices that may still receive the message. */
  readonly expected: readonly string[]
  /** The expected devices that have been back online for long enough to show the message. */
  readonly back: readonly string[]
}

interface Fate {
  /** The number of times that each device has shown the message, by device id. */
  readonly shown: Map<string, number>
  told: Told | undefined
  isSettled: boolean
  /** Whether a device of the recipient may have been offline, and may still have to show the message. */
  isAwaited: boolean
  /**
   * All devices that were ever cut off from the message by a node outage. They need not show it, provided that the
   * sender sees a truthful delivery state.
   */
  cutOff?: readonly string[]
}

export interface Written {
  readonly text: string
  readonly from: string
  /** The id of the sending device. */
  readonly device: string
  readonly conversation: string
  readonly atMs: number
  /** The removals and lost devices that the sending device knew of. Absent if there were none. */
  readonly revoked?: ReadonlySet<Subject>
  readonly fates: ReadonlyMap<string, Fate>
}

/**
 * The delivery deadline. Once the sender and the recipient have both been online for this long, every message must have
 * arrived, and its sender must know that.
 */
export const patienceMs = 1.5 * dayMs
/**
 * The time for which a sender may see `delivered` on the word of the recipient's home node alone. A message that was
 * fetched but not confirmed is resent after a day and a half, and its recipient is invited again if they never joined
 * the group.
 */
const nodesWordMs = 3.5 * dayMs
/**
 * The longest wait for the receipt of a message that was fetched. For this long, the sender may see the message as
 * unconfirmed.
 */
const unconfirmedMs = defaultTimings.confirmMs * 2 ** timesAgainMax + patienceMs
/** The minimum time before a client or node may give up on a message. */
export const keptMsMin = 13 * dayMs
/** The age after which a message is no longer resent to recipients that come online later (`resend.ts`). */
const keptMsMax = 28 * dayMs

const ranks = { waiting: 0, sent: 1, queued: 2, stored: 3, held: 3, delivered: 4 } as const

/** Returns whether a sender may see the delivery state `after` following the state `before`. */
export function mayFollow(before: Told, after: Told): boolean {
  if (before.state === after.state) return true
  // A `delivered` with a reason rests only on the word of the recipient's home node, so it may be taken back.
  if (before.state === 'delivered') return before.reason !== undefined
  if (before.state === 'held' || after.state === 'held') return true
  if (before.state === 'expired' || before.state === 'failed') return after.state === 'delivered'
  if (after.state === 'expired' || after.state === 'failed') return true
  return ranks[after.state] > ranks[before.state]
}

/**
 * Checks the delivery of one message to one recipient.
 * @returns A description of the fault, or undefined as long as nothing is wrong.
 */
export function faultOf(
  { shown, told, cutOff = [] }: Pick<Fate, 'shown' | 'told' | 'cutOff'>,
  { nowMs, togetherMs, wantedMs, devices, writerBackAtMs = 0, cutOff: cutNow = [] }: Circumstances,
  writtenAtMs: number,
): string | undefined {
  // The message waits until the sender decides whether to trust the recipient's new key, and the sender has been told
  // so.
  if (/^The key of .* has changed/.test(told?.reason ?? '')) return undefined
  const isTime = togetherMs > patienceMs
  const state = told?.state ?? 'waiting'
  const toldForMs = Math.min(togetherMs, nowMs - (told?.atMs ?? 0))
  if (isUnconfirmed(told) && toldForMs < unconfirmedMs) return undefined
  if (shown.size === 0) {
    if (state === 'delivered' && (told?.reason === undefined || toldForMs > nodesWordMs)) {
      return 'was never shown, and is called delivered'
    }
    if (state === 'expired' && cutOff.length > 0) return undefined
    if (state === 'expired' || state === 'failed') {
      const toldAtMs = told?.atMs ?? 0
      const lostAtMs = Math.min(toldAtMs, writtenAtMs + keptMsMax)
      const wasTime = togetherMs - (nowMs - lostAtMs) > patienceMs
      if (toldAtMs - writtenAtMs > keptMsMin) {
        return wasTime ? `was given up: ${state}, although both were there before` : undefined
      }
      // A recipient that never joined the group, or has left it, will not read the messages that wait there.
      if (/ is no longer in the group\.$/.test(told?.reason ?? '')) return undefined
      return `was given up early: ${state}, ${told?.reason ?? 'without a reason'}`
    }
    if (isLeftOpen(told) || state === 'delivered' || cutNow.length > 0) return undefined
    if (state !== 'held') return isTime ? `never came; its writer is told '${state}'` : undefined
    const isWanted = isTime && wantedMs > patienceMs
    return isWanted ? 'is held, although its writer was accepted long ago' : undefined
  }
  if (!isTime || isLeftOpen(told)) return undefined
  // The receipt expired while the sender was offline, so the sender rightly sees the message as not confirmed.
  if (state === 'expired' && writtenAtMs < writerBackAtMs) return undefined
  if (state !== 'delivered') return `was shown, and is called ${state}`
  // A device that was offline may show the message before it learns that the sender is blocked, while the other devices
  // hide it.
  if (wantedMs <= patienceMs) return undefined
  const missing = devices.filter((device) => !shown.has(device) && !cutOff.includes(device))
  return missing.length > 0 ? `is missing on ${missing.join(' and ')}` : undefined
}

function isUnconfirmed(told: Told | undefined): boolean {
  return told?.state === 'stored' && /has not confirmed that it can read it/.test(told.reason ?? '')
}

/**
 * Returns whether the sender has left the group, and has been told that delivery can therefore no longer be confirmed.
 */
function isLeftOpen(told: Told | undefined): boolean {
  const isSaid = /cannot confirm it: you are no longer in the group\.$/.test(told?.reason ?? '')
  return told?.state === 'stored' && isSaid
}

/**
 * Compares how several devices show one message.
 * @param views The message as each device shows it, by device id.
 * @returns A description of the difference, or undefined if all devices show the same.
 */
export function differenceOf(views: ReadonlyMap<string, string>): string | undefined {
  if (new Set(views.values()).size < 2) return undefined
  return [...views].map(([device, view]) => `${device} shows '${view}'`).join('; ')
}

/** Marks a delivery as settled: the ledger expects nothing further of it. */
function settle(fate: Fate | undefined): void {
  if (fate !== undefined) Object.assign(fate, { isSettled: true, isAwaited: false })
}

export class Ledger {
  readonly #open = new Map<string, Written>()
  /**
   * The messages of which nothing further is expected. They are kept because they could still be shown twice, or their
   * delivery state could go backwards.
   */
  readonly #settled = new Map<string, Written>()
  /** The messages with a settled delivery that some device, which was offline, may still have to show. */
  readonly #late = new Map<string, Written>()
  readonly #fault: (fault: Fault) => void
  /** The names that have left a conversation, as strings of the conversation's origin and the name. */
  readonly #gone = new Set<string>()
  readonly rights: Rights
  readonly changes: GroupChanges
  written = 0
  shown = 0

  constructor(fault: (fault: Fault) => void) {
    this.#fault = fault
    this.rights = new Rights(fault)
    this.changes = new GroupChanges(fault)
  }

  write(one: Omit<Written, 'fates'>, to: readonly string[]): void {
    const fates = new Map(
      to.map((name) => [
        name,
        { shown: new Map(), told: undefined, isSettled: false, isAwaited: false },
      ]),
    )
    this.#open.set(one.text, { ...one, fates })
    this.written += 1
  }

  /** Forgets a message that the client refused to send. The sender knows of the refusal, so no delivery is expected. */
  withdraw(text: string): void {
    if (this.#open.delete(text)) this.written -= 1
  }

  /**
   * Records that a device has shown a message. Reports a fault if the device must not read it, or has shown it before.
   * @param listing The device's right to read on behalf of its name, which is revoked when the device is lost.
   */
  show(text: string, name: string, device: string, listing?: Subject): void {
    const one = this.find(text)
    if (one === undefined) return
    const { conversation, from, revoked = new Set() } = one
    const isMember = conversation.startsWith('@')
      ? name === from || conversation === `@${name}`
      : this.rights.mayRead(conversation, name, revoked)
    if (!isMember)
      this.#tell('shown to a non-member', one, name, `was shown to a non-member on ${device}`)
    if (listing !== undefined && revoked.has(listing)) {
      this.#tell('shown on a lost device', one, name, `was shown on the lost device ${device}`)
    }
    const fate = one.fates.get(name)
    if (fate === undefined) return
    const times = (fate.shown.get(device) ?? 0) + 1
    fate.shown.set(device, times)
    this.shown += 1
    if (times === 2) this.#tell('shown twice', one, name, `was shown twice on ${device}`)
  }

  /**
   * Records the delivery state that the sender sees for one recipient, and reports a state that goes backwards.
   * @param device The reporting device. Only the sending device counts, because the sender's other devices know less
   *   about the delivery.
   */
  tell(text: string, name: string, device: string, told: Told): void {
    const one = this.find(text)
    const fate = one?.fates.get(name)
    if (one === undefined || fate === undefined || device !== one.device) return
    if (fate.told !== undefined && !mayFollow(fate.told, told)) {
      const { state, reason } = fate.told
      const was = reason === undefined ? state : `${state} (${reason})`
      const sentence = `was ${was} and then ${told.state} (${told.reason ?? 'no reason'})`
      this.#tell('state went back', one, name, sentence)
    }
    fate.told = told
  }

  /** Records that a name is no longer in a conversation, and so need not receive the messages that were sent there. */
  leave(conversation: string, name: string): void {
    const origin = this.rights.originOf(conversation)
    this.#gone.add(`${origin} ${name}`)
    for (const one of this.#unfinished()) {
      if (this.rights.originOf(one.conversation) === origin) settle(one.fates.get(name))
    }
  }

  /** Records that a name has left a group or was removed. After that it must neither read nor change anything there. */
  remove(group: string, name: string, atMs: number): void {
    this.leave(group, name)
    this.changes.withdraw(this.rights.originOf(group), name)
    this.rights.revoke(this.rights.memberSubject(group, name), atMs)
  }

  /**
   * Records that a name has lost all its devices, and with them the messages in flight: docs/protocol/messages.md,
   * "Mailboxes".
   */
  loseDevices(name: string): void {
    for (const one of this.#unfinished()) {
      for (const [reader, fate] of one.fates) if (reader === name || one.from === name) settle(fate)
    }
  }

  /** Returns whether a name has ever left a conversation, even if it has rejoined since. */
  isGone(conversation: string, name: string): boolean {
    return this.#gone.has(`${this.rights.originOf(conversation)} ${name}`)
  }

  /** Records that the sender has deleted a message, so that no recipient needs to receive it. */
  delete(text: string): void {
    for (const fate of this.find(text)?.fates.values() ?? []) settle(fate)
  }

  /**
   * Records that the recipient `name` has deleted the direct conversation with `from`. Messages that were withheld
   * there need not arrive.
   */
  forget(from: string, name: string): void {
    for (const one of this.#unfinished()) {
      if (one.from === from && one.conversation === `@${name}`) settle(one.fates.get(name))
    }
  }

  /**
   * Records that a sender has deleted a whole group chat, and so sees no further delivery states for their messages in
   * it.
   */
  drop(from: string, group: string): void {
    for (const one of this.#unfinished()) {
      if (one.from !== from || one.conversation !== group) continue
      for (const fate of one.fates.values()) settle(fate)
    }
  }

  /** Counts the deliveries from a device that are still in flight or withheld, one for each message and recipient. */
  openOf(device: string): number {
    let count = 0
    for (const one of [...this.#open.values(), ...this.#settled.values()]) {
      if (one.device !== device) continue
      for (const { isSettled, told } of one.fates.values()) {
        if (!isSettled || told?.state === 'held') count++
      }
    }
    return count
  }

  /** Checks every delivery that is not settled, and settles those that are complete, faulty or given up. */
  check(circumstancesOf: (one: Written, name: string) => Circumstances): void {
    for (const [text, one] of this.#open) {
      for (const [name, fate] of one.fates) {
        if (fate.isSettled) continue
        const circumstances = circumstancesOf(one, name)
        fate.cutOff = [...new Set([...(fate.cutOff ?? []), ...(circumstances.cutOff ?? [])])]
        const fault = faultOf(fate, circumstances, one.atMs)
        if (fault !== undefined) this.#tell(fault.replace(/[:;].*| on .*/, ''), one, name, fault)
        const isTime = circumstances.togetherMs > patienceMs
        const isComplete = isTime && fate.shown.size > 0 && !isUnconfirmed(fate.told)
        fate.isSettled = fault !== undefined || isComplete || this.#isGivenUp(fate, circumstances)
        if (fault !== undefined || !isComplete) continue
        fate.isAwaited = true
        this.#late.set(text, one)
      }
      if (![...one.fates.values()].every(({ isSettled }) => isSettled)) continue
      this.#open.delete(text)
      this.#settled.set(text, one)
    }
  }

  /**
   * Rechecks messages that one device of the recipient has shown, to verify that devices which were offline show them
   * too.
   */
  checkLate(latecomersOf: (one: Written, name: string) => Latecomers): void {
    for (const [text, one] of this.#late) {
      for (const [name, fate] of one.fates) {
        if (!fate.isAwaited) continue
        const { expected, back } = latecomersOf(one, name)
        const isDue = (device: string) => !fate.shown.has(device) && !fate.cutOff?.includes(device)
        const missing = back.filter(isDue)
        if (missing.length > 0) {
          const sentence = `is missing on ${missing.join(' and ')}, which was away`
          this.#tell('is missing after an absence', one, name, sentence)
        }
        fate.isAwaited = missing.length === 0 && expected.some(isDue)
      }
      if (![...one.fates.values()].some(({ isAwaited }) => isAwaited)) this.#late.delete(text)
    }
  }

  #unfinished(): readonly Written[] {
    return [...this.#open.values(), ...this.#late.values()]
  }

  find(text: string): Written | undefined {
    return this.#open.get(text) ?? this.#settled.get(text)
  }

  /**
   * Returns whether the sender has seen the message as expired or failed for long enough that this is final. Until then
   * the ledger watches that it is not shown after all.
   */
  #isGivenUp({ told }: Fate, { nowMs, togetherMs }: Circumstances): boolean {
    if (told?.state !== 'expired' && told?.state !== 'failed') return false
    return togetherMs > patienceMs && nowMs - told.atMs > patienceMs
  }

  #tell(kind: string, one: Written, name: string, what: string): void {
    const { text, from, conversation, atMs } = one
    const day = Math.floor(atMs / dayMs) + 1
    const where = conversation.startsWith('@') ? '' : ` in ${conversation.slice(0, 8)}`
    const sentence = `'${text}' of day ${day} for ${name}${where} ${what}`
    this.#fault({ kind, sentence, about: `${kind} ${from} ${name} ${where}` })
  }
}
