/**
 * Records which messages were sent, on which devices they were shown, and which delivery states their senders saw. It
 * reports messages that break the delivery guarantee. This module does no I/O.
 */
import { resendsMax } from '../../client/messaging/runtime/limits.js'
import { defaultTimings } from '../../client/messaging/runtime/timings.js'
import type { DeliveryState } from '../../client/messaging/store/rows/history-rows.js'
import { GroupChanges } from './group-changes.js'
import { type RevocableRight, RightsLedger, type SimulationFault } from './rights.js'
import { dayMs } from './simulated-time.js'

export type { SimulationFault }

export interface ReportedState {
  readonly state: DeliveryState | 'held'
  readonly reason?: string | undefined
  readonly atMs: number
}

/**
 * Describes whether the clients of a sender and a recipient have had the chance to deliver a message. All times are in
 * milliseconds; Infinity means that the time does not matter.
 */
export interface DeliveryConditions {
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
  /** Its reader has left the group or was removed, and has not been invited again. */
  readonly isReaderOut?: boolean
  /** The devices that may be unable to follow the message's group until a node is back. */
  readonly cutOff?: readonly string[]
}

/**
 * The devices of a recipient that should show a message, although they were offline when the recipient's other devices
 * showed it.
 */
export interface LateDevices {
  /** All devices that may still receive the message. */
  readonly expected: readonly string[]
  /** The expected devices that have been back online for long enough to show the message. */
  readonly back: readonly string[]
}

interface DeliveryRecord {
  /** The number of times that each device has shown the message, by device id. */
  readonly shown: Map<string, number>
  told: ReportedState | undefined
  isSettled: boolean
  /** Whether a device of the recipient may have been offline, and may still have to show the message. */
  isAwaited: boolean
  /**
   * All devices that were ever cut off from the message by a node outage. They need not show it, provided that the
   * sender sees a truthful delivery state.
   */
  cutOff?: readonly string[]
}

export interface TrackedMessage {
  readonly text: string
  readonly from: string
  /** The id of the sending device. */
  readonly device: string
  readonly conversation: string
  readonly atMs: number
  /** The removals and lost devices that the sending device knew of. Absent if there were none. */
  readonly revoked?: ReadonlySet<RevocableRight>
  readonly fates: ReadonlyMap<string, DeliveryRecord>
}

/**
 * The delivery deadline. Once the sender and the recipient have both been online for this long, every message must have
 * arrived, and its sender must know that.
 */
export const deliveryDeadlineMs = 1.5 * dayMs
/**
 * The time for which a sender may see `delivered` on the word of the recipient's home node alone. A message that was
 * fetched but not confirmed is resent after a day and a half, and its recipient is invited again if they never joined
 * the group.
 */
const deliveredByNodeMs = 3.5 * dayMs
/**
 * The longest wait for the receipt of a message that was fetched. For this long, the sender may see the message as
 * unconfirmed.
 */
const unconfirmedMs = defaultTimings.confirmMs * 2 ** resendsMax + deliveryDeadlineMs
/** The minimum time before a client or node may give up on a message. */
export const giveUpMsMin = 13 * dayMs
/** The age after which a message is no longer resent to recipients that come online later (`resend.ts`). */
const resendAgeMsMax = 28 * dayMs

const stateRanks = { waiting: 0, sent: 1, queued: 2, stored: 3, held: 3, delivered: 4 } as const

/** Returns whether a sender may see the delivery state `after` following the state `before`. */
export function isValidTransition(before: ReportedState, after: ReportedState): boolean {
  if (before.state === after.state) return true
  // A `delivered` with a reason rests only on the word of the recipient's home node, so it may be taken back.
  if (before.state === 'delivered') return before.reason !== undefined
  if (before.state === 'held' || after.state === 'held') return true
  if (before.state === 'expired' || before.state === 'failed') return after.state === 'delivered'
  if (after.state === 'expired' || after.state === 'failed') return true
  return stateRanks[after.state] > stateRanks[before.state]
}

/**
 * Checks the delivery of one message to one recipient.
 * @returns A description of the fault, or undefined as long as nothing is wrong.
 */
export function findDeliveryFault(
  { shown, told: reported, cutOff = [] }: Pick<DeliveryRecord, 'shown' | 'told' | 'cutOff'>,
  conditions: DeliveryConditions,
  sentAtMs: number,
): string | undefined {
  const {
    nowMs,
    togetherMs,
    wantedMs,
    devices,
    writerBackAtMs = 0,
    cutOff: cutOffNow = [],
  } = conditions
  // The message waits until the sender decides whether to trust the recipient's new key, and the sender has been told
  // so.
  if (/^The key of .* has changed/.test(reported?.reason ?? '')) return undefined
  const isOverdue = togetherMs > deliveryDeadlineMs
  const state = reported?.state ?? 'waiting'
  const reportedForMs = Math.min(togetherMs, nowMs - (reported?.atMs ?? 0))
  // docs/messages.md, "24 words": "Each of your groups invites you again when a member accepts the new key."
  const isUnreadable =
    isStoredButUnconfirmed(reported) || (shown.size === 0 && awaitsNewDevice(reported))
  if (isUnreadable && reportedForMs < unconfirmedMs) return undefined
  if (shown.size === 0) {
    if (
      state === 'delivered' &&
      (reported?.reason === undefined || reportedForMs > deliveredByNodeMs)
    ) {
      return 'was never shown, and is called delivered'
    }
    if (state === 'expired' && cutOff.length > 0) return undefined
    if (state === 'expired' || state === 'failed') {
      const reportedAtMs = reported?.atMs ?? 0
      const lostAtMs = Math.min(reportedAtMs, sentAtMs + resendAgeMsMax)
      const hadTimeToArrive = togetherMs - (nowMs - lostAtMs) > deliveryDeadlineMs
      const isToldOut = / is no longer in the group\.$/.test(reported?.reason ?? '')
      // docs/messages.md, "Admins": "A member who leaves stays in the list until an admin is online, but reads no more messages."
      if (isToldOut && conditions.isReaderOut) return undefined
      if (reportedAtMs - sentAtMs > giveUpMsMin) {
        return hadTimeToArrive
          ? `was given up: ${state}, although both were there before`
          : undefined
      }
      // A recipient that never joined the group, or has left it, will not read the messages that wait there.
      if (isToldOut) return undefined
      return `was given up early: ${state}, ${reported?.reason ?? 'without a reason'}`
    }
    if (isUnconfirmableAfterLeaving(reported) || state === 'delivered' || cutOffNow.length > 0)
      return undefined
    if (state !== 'held') return isOverdue ? `never came; its writer is told '${state}'` : undefined
    const isAccepted = isOverdue && wantedMs > deliveryDeadlineMs
    return isAccepted ? 'is held, although its writer was accepted long ago' : undefined
  }
  if (!isOverdue || isUnconfirmableAfterLeaving(reported)) return undefined
  // The receipt expired while the sender was offline, so the sender rightly sees the message as not confirmed.
  if (state === 'expired' && sentAtMs < writerBackAtMs) return undefined
  if (state !== 'delivered') return `was shown, and is called ${state}`
  // A device that was offline may show the message before it learns that the sender is blocked, while the other devices
  // hide it.
  if (wantedMs <= deliveryDeadlineMs) return undefined
  const missing = devices.filter((device) => !shown.has(device) && !cutOff.includes(device))
  return missing.length > 0 ? `is missing on ${missing.join(' and ')}` : undefined
}

function isStoredButUnconfirmed(reported: ReportedState | undefined): boolean {
  return (
    reported?.state === 'stored' &&
    /has not confirmed that it can read it/.test(reported.reason ?? '')
  )
}

function awaitsNewDevice(reported: ReportedState | undefined): boolean {
  const hasReason = /has a new device that has not been added/.test(reported?.reason ?? '')
  return hasReason && (reported?.state === 'waiting' || reported?.state === 'stored')
}

/**
 * Returns whether the sender has left the group, and has been told that delivery can therefore no longer be confirmed.
 */
function isUnconfirmableAfterLeaving(reported: ReportedState | undefined): boolean {
  const hasLeftReason = /cannot confirm it: you are no longer in the group\.$/.test(
    reported?.reason ?? '',
  )
  return reported?.state === 'stored' && hasLeftReason
}

/**
 * Compares how several devices show one message.
 * @param views The message as each device shows it, by device id.
 * @returns A description of the difference, or undefined if all devices show the same.
 */
export function describeDifferingDeviceViews(
  views: ReadonlyMap<string, string>,
): string | undefined {
  if (new Set(views.values()).size < 2) return undefined
  return [...views].map(([device, view]) => `${device} shows '${view}'`).join('; ')
}

/** Marks a delivery as settled: the ledger expects nothing further of it. */
function markDeliverySettled(delivery: DeliveryRecord | undefined): void {
  if (delivery !== undefined) Object.assign(delivery, { isSettled: true, isAwaited: false })
}

export class DeliveryLedger {
  readonly #unsettled = new Map<string, TrackedMessage>()
  /**
   * The messages of which nothing further is expected. They are kept because they could still be shown twice, or their
   * delivery state could go backwards.
   */
  readonly #settled = new Map<string, TrackedMessage>()
  /** The messages with a settled delivery that some device, which was offline, may still have to show. */
  readonly #late = new Map<string, TrackedMessage>()
  readonly #onFault: (fault: SimulationFault) => void
  /** The names that have left a conversation, as strings of the conversation's origin and the name. */
  readonly #departures = new Set<string>()
  readonly rights: RightsLedger
  readonly changes: GroupChanges
  written = 0
  shown = 0

  constructor(fault: (fault: SimulationFault) => void) {
    this.#onFault = fault
    this.rights = new RightsLedger(fault)
    this.changes = new GroupChanges(fault)
  }

  write(message: Omit<TrackedMessage, 'fates'>, to: readonly string[]): void {
    const fates = new Map(
      to.map((name) => [
        name,
        { shown: new Map(), told: undefined, isSettled: false, isAwaited: false },
      ]),
    )
    this.#unsettled.set(message.text, { ...message, fates })
    this.written += 1
  }

  /** Forgets a message that the client refused to send. The sender knows of the refusal, so no delivery is expected. */
  withdraw(text: string): void {
    if (this.#unsettled.delete(text)) this.written -= 1
  }

  /**
   * Records that a device has shown a message. Reports a fault if the device must not read it, or has shown it before.
   * @param listing The device's right to read on behalf of its name, which is revoked when the device is lost.
   */
  show(text: string, name: string, device: string, listing?: RevocableRight): void {
    const message = this.find(text)
    if (message === undefined) return
    const { conversation, from, revoked = new Set() } = message
    const isMember = conversation.startsWith('@')
      ? name === from || conversation === `@${name}`
      : this.rights.mayRead(conversation, name, revoked)
    if (!isMember)
      this.#reportFault(
        'shown to a non-member',
        message,
        name,
        `was shown to a non-member on ${device}`,
      )
    if (listing !== undefined && revoked.has(listing)) {
      this.#reportFault(
        'shown on a lost device',
        message,
        name,
        `was shown on the lost device ${device}`,
      )
    }
    const delivery = message.fates.get(name)
    if (delivery === undefined) return
    const times = (delivery.shown.get(device) ?? 0) + 1
    delivery.shown.set(device, times)
    this.shown += 1
    if (times === 2) this.#reportFault('shown twice', message, name, `was shown twice on ${device}`)
  }

  /**
   * Records the delivery state that the sender sees for one recipient, and reports a state that goes backwards.
   * @param device The reporting device. Only the sending device counts, because the sender's other devices know less
   *   about the delivery.
   */
  tell(text: string, name: string, device: string, reported: ReportedState): void {
    const message = this.find(text)
    const delivery = message?.fates.get(name)
    if (message === undefined || delivery === undefined || device !== message.device) return
    if (delivery.told !== undefined && !isValidTransition(delivery.told, reported)) {
      const { state, reason } = delivery.told
      const was = reason === undefined ? state : `${state} (${reason})`
      const sentence = `was ${was} and then ${reported.state} (${reported.reason ?? 'no reason'})`
      this.#reportFault('state went back', message, name, sentence)
    }
    // An event repeats the states of all recipients when anything about the message changes. A state keeps its first time.
    const isRepeated =
      delivery.told?.state === reported.state && delivery.told.reason === reported.reason
    if (!isRepeated) delivery.told = reported
  }

  /** Records that a name is no longer in a conversation, and so need not receive the messages that were sent there. */
  leave(conversation: string, name: string): void {
    const origin = this.rights.firstGroupInSuccessorChain(conversation)
    this.#departures.add(`${origin} ${name}`)
    for (const message of this.#unsettledAndLateMessages()) {
      if (this.rights.firstGroupInSuccessorChain(message.conversation) === origin)
        markDeliverySettled(message.fates.get(name))
    }
  }

  /** Records that a name has left a group or was removed. After that it must neither read nor change anything there. */
  remove(group: string, name: string, atMs: number): void {
    this.leave(group, name)
    this.changes.stopTrackingChange(this.rights.firstGroupInSuccessorChain(group), name)
    this.rights.revoke(this.rights.membershipRightOf(group, name), atMs)
  }

  /**
   * Records that a name has lost all its devices, and with them the messages in flight: docs/protocol/messages.md,
   * "Mailboxes".
   */
  recordAllDevicesLost(name: string): void {
    for (const message of this.#unsettledAndLateMessages()) {
      for (const [recipient, delivery] of message.fates)
        if (recipient === name || message.from === name) markDeliverySettled(delivery)
    }
  }

  /** Returns whether a name has ever left a conversation, even if it has rejoined since. */
  isGone(conversation: string, name: string): boolean {
    return this.#departures.has(`${this.rights.firstGroupInSuccessorChain(conversation)} ${name}`)
  }

  /** Records that a text was not addressed to a name, because its writer knew of that name's removal. */
  skip(text: string, name: string): void {
    markDeliverySettled(this.find(text)?.fates.get(name))
  }

  /** Records that the sender has deleted a message, so that no recipient needs to receive it. */
  delete(text: string): void {
    for (const delivery of this.find(text)?.fates.values() ?? []) markDeliverySettled(delivery)
  }

  /**
   * Records that the recipient `name` has deleted the direct conversation with `from`. Messages that were withheld
   * there need not arrive.
   */
  forget(from: string, name: string): void {
    for (const message of this.#unsettledAndLateMessages()) {
      if (message.from === from && message.conversation === `@${name}`)
        markDeliverySettled(message.fates.get(name))
    }
  }

  /**
   * Records that a sender has deleted a whole group chat, and so sees no further delivery states for their messages in
   * it.
   */
  drop(from: string, group: string): void {
    for (const message of this.#unsettledAndLateMessages()) {
      if (message.from !== from || message.conversation !== group) continue
      for (const delivery of message.fates.values()) markDeliverySettled(delivery)
    }
  }

  /** Counts the deliveries from a device that are still in flight or withheld, one for each message and recipient. */
  countInFlight(device: string): number {
    let count = 0
    for (const message of [...this.#unsettled.values(), ...this.#settled.values()]) {
      if (message.device !== device) continue
      for (const { isSettled, told: reported } of message.fates.values()) {
        if (!isSettled || reported?.state === 'held') count++
      }
    }
    return count
  }

  /** Checks every delivery that is not settled, and settles those that are complete, faulty or given up. */
  check(conditionsOf: (message: TrackedMessage, name: string) => DeliveryConditions): void {
    for (const [text, message] of this.#unsettled) {
      for (const [name, delivery] of message.fates) {
        if (delivery.isSettled) continue
        const conditions = conditionsOf(message, name)
        delivery.cutOff = [...new Set([...(delivery.cutOff ?? []), ...(conditions.cutOff ?? [])])]
        const fault = findDeliveryFault(delivery, conditions, message.atMs)
        if (fault !== undefined)
          this.#reportFault(fault.replace(/[:;].*| on .*/, ''), message, name, fault)
        const isOverdue = conditions.togetherMs > deliveryDeadlineMs
        const isComplete =
          isOverdue && delivery.shown.size > 0 && !isStoredButUnconfirmed(delivery.told)
        delivery.isSettled =
          fault !== undefined || isComplete || this.#isGivenUp(delivery, conditions)
        if (fault !== undefined || !isComplete) continue
        delivery.isAwaited = true
        this.#late.set(text, message)
      }
      if (![...message.fates.values()].every(({ isSettled }) => isSettled)) continue
      this.#unsettled.delete(text)
      this.#settled.set(text, message)
    }
  }

  /**
   * Rechecks messages that one device of the recipient has shown, to verify that devices which were offline show them
   * too.
   */
  checkDeliveryToLateDevices(
    lateDevicesOf: (message: TrackedMessage, name: string) => LateDevices,
  ): void {
    for (const [text, message] of this.#late) {
      for (const [name, delivery] of message.fates) {
        if (!delivery.isAwaited) continue
        const { expected, back } = lateDevicesOf(message, name)
        const isDue = (device: string) =>
          !delivery.shown.has(device) && !delivery.cutOff?.includes(device)
        const missing = back.filter(isDue)
        if (missing.length > 0) {
          const sentence = `is missing on ${missing.join(' and ')}, which was away`
          this.#reportFault('is missing after an absence', message, name, sentence)
        }
        delivery.isAwaited = missing.length === 0 && expected.some(isDue)
      }
      if (![...message.fates.values()].some(({ isAwaited }) => isAwaited)) this.#late.delete(text)
    }
  }

  #unsettledAndLateMessages(): readonly TrackedMessage[] {
    return [...this.#unsettled.values(), ...this.#late.values()]
  }

  find(text: string): TrackedMessage | undefined {
    return this.#unsettled.get(text) ?? this.#settled.get(text)
  }

  /**
   * Returns whether the sender has seen the message as expired or failed for long enough that this is final. Until then
   * the ledger watches that it is not shown after all.
   */
  #isGivenUp(
    { told: reported }: DeliveryRecord,
    { nowMs, togetherMs }: DeliveryConditions,
  ): boolean {
    if (reported?.state !== 'expired' && reported?.state !== 'failed') return false
    return togetherMs > deliveryDeadlineMs && nowMs - reported.atMs > deliveryDeadlineMs
  }

  #reportFault(kind: string, message: TrackedMessage, name: string, what: string): void {
    const { text, from, conversation, atMs } = message
    const day = Math.floor(atMs / dayMs) + 1
    const where = conversation.startsWith('@') ? '' : ` in ${conversation.slice(0, 8)}`
    const sentence = `'${text}' of day ${day} for ${name}${where} ${what}`
    this.#onFault({ kind, sentence, about: `${kind} ${from} ${name} ${where}` })
  }
}
