/**
 * Records which messages were sent, on which devices they were shown, and which delivery states their senders saw. It
 * reports what no version may do, and applies `released-promises.ts` to the clients of 0.3.0. This module does no I/O.
 */

import { GroupChanges } from './group-changes.js'
import type { PromiseNumber, Waiver } from './promises/rules.js'
import {
  awaitsNewDevice,
  type DeliveryConditions,
  deliveryDeadlineMs,
  findDeliveryFault,
  isStoredButUnconfirmed,
  type LateDevices,
  restsOnNodeReport,
} from './released-promises.js'
import { type RevocableRight, RightsLedger, type SimulationFault } from './rights.js'
import { dayMs } from './simulated-time.js'
import type { DeliveryRecord, ReportedState, TrackedMessage } from './tracked-message.js'

export type { ReportedState, SimulationFault, TrackedMessage }

const promiseByKind: Readonly<Record<string, PromiseNumber>> = {
  'shown twice': 1,
  'shown to a non-member': 2,
  'state went back': 4,
}

const stateRanks = { waiting: 0, sent: 1, queued: 2, stored: 3, held: 3, delivered: 4 } as const

/** Returns whether a sender may see the delivery state `after` following the state `before`. */
export function isValidTransition(before: ReportedState, after: ReportedState): boolean {
  if (before.isConfirmed) return after.state === 'delivered' && after.isConfirmed === true
  if (before.state === after.state) return true
  if (before.state === 'delivered') return before.isConfirmed === false || restsOnNodeReport(before)
  if (before.state === 'held' || after.state === 'held') return true
  if (before.state === 'expired' || before.state === 'failed') return after.state === 'delivered'
  if (after.state === 'expired' || after.state === 'failed') return true
  return stateRanks[after.state] > stateRanks[before.state]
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
  readonly #isHeldToRelease: (name: string) => boolean
  /** The value of `written` when a name last left a conversation, by the conversation's origin and the name. */
  readonly #departures = new Map<string, number>()
  /** The value of `written` when a direct conversation was last deleted, by writer and conversation. */
  readonly #deletedChats = new Map<string, number>()
  readonly #deleted = new Set<string>()
  /** The messages that their authors have deleted for everybody. */
  readonly deletedForAll = new Set<string>()
  /** Each entry is a name and a message that it has deleted for itself, or that one of its devices has shown. */
  readonly #ownDeletions = new Set<string>()
  /** The deliveries that a restore or a loss of devices has settled, although an outbox may still have them. */
  readonly #settledEarly = new Set<DeliveryRecord>()
  readonly #everShown = new Set<string>()
  readonly #doubtfulMemberships = new Set<RevocableRight>()
  readonly #forgingMembers = new Set<RevocableRight>()
  readonly rights: RightsLedger
  readonly changes: GroupChanges
  written = 0
  shown = 0

  /** @param isHeldToRelease Whether the messages from and to a name are judged by the promises of 0.3.0. */
  constructor(
    fault: (fault: SimulationFault) => void,
    isHeldToRelease: (name: string) => boolean = () => true,
  ) {
    this.#isHeldToRelease = isHeldToRelease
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
    this.#unsettled.set(message.text, { ...message, fates, serial: this.written })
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
    this.#everShown.add(`${name} ${text}`)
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
    const startsOver = delivery.isRetried && reported.state !== delivery.told?.state
    if (startsOver) delivery.isRetried = false
    else if (delivery.told !== undefined && !isValidTransition(delivery.told, reported)) {
      const { state, reason } = delivery.told
      const was = reason === undefined ? state : `${state} (${reason})`
      const sentence = `was ${was} and then ${reported.state} (${reported.reason ?? 'no reason'})`
      this.#reportFault('state went back', message, name, sentence)
    }
    // An event repeats the states of all recipients when anything about the message changes. A state keeps its first time.
    const isRepeated =
      delivery.told?.state === reported.state &&
      delivery.told.reason === reported.reason &&
      delivery.told.isConfirmed === reported.isConfirmed
    if (isRepeated) return
    delivery.isResent = isStoredButUnconfirmed(delivery.told)
    delivery.told = reported
  }

  /** Records that the user sends a message again, so that its failed and expired deliveries start over. */
  recordRetry(text: string): void {
    for (const delivery of this.find(text)?.fates.values() ?? [])
      if (['failed', 'expired'].includes(delivery.told?.state ?? '')) delivery.isRetried = true
  }

  /** Records that a name is no longer in a conversation, and so need not receive the messages that were sent there. */
  leave(conversation: string, name: string): void {
    const origin = this.rights.firstGroupInSuccessorChain(conversation)
    this.#departures.set(`${origin} ${name}`, this.written)
    for (const message of this.#unsettledAndLateMessages()) {
      if (this.rights.firstGroupInSuccessorChain(message.conversation) === origin)
        markDeliverySettled(message.fates.get(name))
    }
  }

  /**
   * Records the invitation of a name that the inviter does not list. If the name may have declined an earlier invitation,
   * this shows that it has, and declining is leaving.
   */
  invite(group: string, name: string): void {
    if (this.isMembershipInDoubt(group, name)) this.leave(group, name)
    this.rights.recordMembersAdded(group, [name])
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
      for (const [recipient, delivery] of message.fates) {
        if (recipient !== name && message.from !== name) continue
        if (!delivery.isSettled) this.#settledEarly.add(delivery)
        markDeliverySettled(delivery)
      }
    }
  }

  /** Returns whether a name has ever left a conversation, even if it has rejoined since. */
  isGone(conversation: string, name: string): boolean {
    return this.#departures.has(`${this.rights.firstGroupInSuccessorChain(conversation)} ${name}`)
  }

  hasLeftSince({ conversation, serial = 0 }: TrackedMessage, name: string): boolean {
    const origin = this.rights.firstGroupInSuccessorChain(conversation)
    return serial < (this.#departures.get(`${origin} ${name}`) ?? 0)
  }

  hasDeletedChat(name: string, other: string): boolean {
    return this.#deletedChats.has(`${other} @${name}`)
  }

  wasShown(text: string, name: string): boolean {
    return this.#everShown.has(`${name} ${text}`)
  }

  recordOwnDeletion(name: string, texts: readonly string[]): void {
    for (const text of texts) this.#ownDeletions.add(`${name} ${text}`)
  }

  isDeletedBy({ text }: Pick<TrackedMessage, 'text'>, name: string): boolean {
    return this.#ownDeletions.has(`${name} ${text}`)
  }

  /** Records that a restore has undone a deletion of which no other device knew. */
  forgetOwnDeletion(text: string, name: string): void {
    this.#ownDeletions.delete(`${name} ${text}`)
  }

  /** Records that the simulation cannot tell whether an invitation or a removal has taken effect. */
  doubtMembership(group: string, name: string): void {
    this.#doubtfulMemberships.add(this.rights.membershipRightOf(group, name))
  }

  confirmMembership(group: string, name: string): void {
    this.#doubtfulMemberships.delete(this.rights.membershipRightOf(group, name))
  }

  isMembershipInDoubt(group: string, name: string): boolean {
    return this.#doubtfulMemberships.has(this.rights.membershipRightOf(group, name))
  }

  /** Records that a member has sent content to a group past its own clients, which therefore do not know of it. */
  recordForgingMember(group: string, name: string): void {
    this.#forgingMembers.add(this.rights.membershipRightOf(group, name))
  }

  isForgingMember(group: string, name: string): boolean {
    return this.#forgingMembers.has(this.rights.membershipRightOf(group, name))
  }

  /** Returns why a name need not get a message, judging by what the users have done since it was written. */
  waiverOf(message: TrackedMessage, name: string): Waiver | undefined {
    const { text, from, conversation, serial = 0 } = message
    const isChatDeleted = serial < (this.#deletedChats.get(`${from} ${conversation}`) ?? 0)
    if (isChatDeleted || this.#deleted.has(text)) return 'deleted'
    if (this.hasLeftSince(message, name)) return 'reader left'
    return this.isMembershipInDoubt(conversation, name) ? 'declined' : undefined
  }

  /** Records that a device's folder was restored, so that it may show messages and delivery states a second time. */
  recordRestore({ id, name }: { readonly id: string; readonly name: string }): void {
    this.recordAllDevicesLost(name)
    this.rights.forgetNotices(id)
    for (const { group } of this.changes.pending) this.recordChangesGivenUp(id, group)
    for (const { device, fates } of [...this.#unsettled.values(), ...this.#settled.values()]) {
      fates.get(name)?.shown.delete(id)
      if (device === id) for (const delivery of fates.values()) delivery.told = undefined
    }
  }

  /** Records that a device will not make its pending changes of a group, and that its user knows. */
  recordChangesGivenUp(device: string, group: string): void {
    const origin = this.rights.firstGroupInSuccessorChain(group)
    for (const change of this.changes.pending)
      if (change.device === device && change.group === origin)
        this.doubtMembership(origin, change.topic)
    this.changes.recordChangeGivenUp(device, origin)
  }

  /** Records that a text was not addressed to a name, because its writer knew of that name's removal. */
  skip(text: string, name: string): void {
    markDeliverySettled(this.find(text)?.fates.get(name))
  }

  /** Records that the sender has deleted a message, so that no recipient needs to receive it. */
  delete(text: string): void {
    this.#deleted.add(text)
    for (const delivery of this.find(text)?.fates.values() ?? []) markDeliverySettled(delivery)
  }

  /**
   * Records that the recipient `name` has deleted the direct conversation with `from`. Messages that were withheld
   * there need not arrive.
   */
  forget(from: string, name: string): void {
    this.#deletedChats.set(`${from} @${name}`, this.written)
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
      for (const delivery of message.fates.values()) {
        const mayBeQueued = this.#settledEarly.has(delivery) && delivery.shown.size === 0
        if (!delivery.isSettled || mayBeQueued || delivery.told?.state === 'held') count++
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
        if (delivery.shown.size > 0) delivery.firstShownAtMs ??= conditions.nowMs
        const isJudged = [message.from, name].some(this.#isHeldToRelease)
        const fault = isJudged ? findDeliveryFault(delivery, conditions, message.atMs) : undefined
        if (fault !== undefined)
          this.#reportFault(fault.replace(/[:;].*| on .*/, ''), message, name, fault)
        const isOverdue = conditions.togetherMs > deliveryDeadlineMs
        const awaitsReceipt =
          isStoredButUnconfirmed(delivery.told) ||
          (isJudged && awaitsNewDevice(delivery.told)) ||
          (delivery.isResent && delivery.told?.state === 'stored')
        const isComplete = isOverdue && delivery.shown.size > 0 && !awaitsReceipt
        delivery.isSettled =
          fault !== undefined || isComplete || this.#isGivenUp(delivery, conditions)
        if (fault !== undefined || !isComplete || !isJudged) continue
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
    this.#onFault({
      promise: promiseByKind[kind],
      kind,
      sentence,
      about: `${kind} ${from} ${name} ${where}`,
    })
  }
}
