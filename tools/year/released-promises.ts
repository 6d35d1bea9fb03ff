/**
 * The weaker delivery promises of 0.3.0 (`cc07c4f`), with the allowances that its manual made. They apply to messages
 * from and to its clients, and with `--promises 0.3.0` to all messages. Add no allowance for a fault of the current version.
 */

import { hasKey } from '../../client/messaging/membership/group-states.js'
import type { Roles } from '../../client/messaging/mls/roles.js'
import type { RowChange } from '../../client/messaging/store/message-store.js'
import type { Device } from './device.js'
import { SkippedKeys } from './promises/skipped-keys.js'
import type { RightsLedger } from './rights.js'
import { dayMs } from './simulated-time.js'
import type { OwnedDevice, SimulatedUser } from './simulated-user.js'
import type { SimulatedFederation } from './town.js'
import type { DeliveryRecord, ReportedState, TrackedMessage } from './tracked-message.js'

/**
 * Describes whether the clients of a sender and a recipient have had the chance to deliver a message. All times are in
 * milliseconds; Infinity means that the time does not matter.
 */
export interface DeliveryConditions {
  readonly nowMs: number
  /** The length of the leap that has just ended. The sender has had no time for the status requests that became due in it. */
  readonly leapMs?: number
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
  /** Its writer runs 0.3.0 and is no longer in the group. That version then keeps a state that rests on a node's report. */
  readonly isReleasedWriterOut?: boolean
  /** Its reader has left the group or was removed, and has not been invited again. */
  readonly isReaderOut?: boolean
  readonly isNodeOff?: boolean
  /**
   * Whether the receipt may have waited for weeks, at a node that was off or on a closed device of 0.3.0. A writer on 0.3.0 has
   * deleted its keys by then.
   */
  readonly mayLackReceipt?: boolean
  /** Whether a reader on 0.3.0 has since been away for weeks. It sends its receipt once, in an epoch whose keys are deleted. */
  readonly isReleasedReaderBack?: boolean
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
const unconfirmedMs = 7.5 * dayMs
/** The minimum time before a client or node may give up on a message. */
const giveUpMsMin = 13 * dayMs
/** The age after which a message is no longer resent to recipients that come online later (`resend.ts`). */
const resendAgeMsMax = 28 * dayMs

/**
 * The longest absence after which a device must still receive every message. One that was offline for longer may have
 * missed messages that its mailboxes no longer keep.
 */
export const shortAbsenceMs = 10 * dayMs

/**
 * The time within which a device must come online to learn of a decision. A device that was offline for longer may have
 * missed it for good.
 */
export const syncWindowMs = 10 * dayMs
/**
 * The time that all members may need to follow a group again, after its creator has moved away from a node that is gone
 * for good.
 */
const groupRecoveryMs = 3 * dayMs

const newDeviceReason = /has a new device that has not been added/

/** A `delivered` with a reason rests only on the word of the recipient's home node, so it may be taken back. */
export const restsOnNodeReport = ({ reason }: ReportedState): boolean => reason !== undefined

/**
 * Checks the delivery of one message to one recipient.
 * @returns A description of the fault, or undefined as long as nothing is wrong.
 */
export function findDeliveryFault(
  {
    shown,
    told: reported,
    cutOff = [],
    isResent,
    firstShownAtMs = 0,
  }: Pick<DeliveryRecord, 'shown' | 'told' | 'cutOff' | 'isResent' | 'firstShownAtMs'>,
  conditions: DeliveryConditions,
  sentAtMs: number,
): string | undefined {
  const {
    nowMs,
    leapMs = 0,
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
  // docs/devices.md, "24 words": "Each of your groups invites you again when a member accepts the new key."
  const isUnreadable =
    isStoredButUnconfirmed(reported) || (shown.size === 0 && awaitsNewDevice(reported))
  if (isUnreadable && reportedForMs < unconfirmedMs) return undefined
  if (isResent && state === 'stored' && reportedForMs < deliveryDeadlineMs) return undefined
  if (shown.size === 0) {
    const isByNode = reported !== undefined && restsOnNodeReport(reported)
    if (state === 'delivered' && isByNode && conditions.isReleasedWriterOut) return undefined
    if (state === 'delivered' && (!isByNode || reportedForMs - leapMs > deliveredByNodeMs)) {
      return 'was never shown, and is called delivered'
    }
    if (state === 'expired' && cutOff.length > 0) return undefined
    // A writer who has missed a leave note waits in vain for the leaver's new device.
    if (conditions.isReaderOut && newDeviceReason.test(reported?.reason ?? '')) return undefined
    if (state === 'expired' || state === 'failed') {
      const reportedAtMs = reported?.atMs ?? 0
      const lostAtMs = Math.min(reportedAtMs, sentAtMs + resendAgeMsMax)
      const hadTimeToArrive = togetherMs - (nowMs - lostAtMs) > deliveryDeadlineMs
      const isToldOut = / is no longer in the group\.$/.test(reported?.reason ?? '')
      // The manual of 0.3.0, "Admins": "A member who leaves stays in the list until an admin is online, but reads no more messages."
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
  if (state === 'expired' && (sentAtMs < writerBackAtMs || conditions.mayLackReceipt))
    return undefined
  if (reported?.isShownAsUnconfirmed && conditions.isReleasedReaderBack) return undefined
  // The sender has resent the message, and the node with that copy is off.
  if (state === 'stored' && sentAtMs < writerBackAtMs && conditions.isNodeOff) return undefined
  // The sender has just resent the message, because the receipt was lost with a node.
  if (state === 'stored' && reportedForMs < deliveryDeadlineMs) return undefined
  // The new device has just been added and has shown the message. Its receipt is on its way.
  if (awaitsNewDevice(reported) && nowMs - firstShownAtMs < deliveryDeadlineMs) return undefined
  if (state !== 'delivered') return `was shown, and is called ${state}`
  // A device that was offline may show the message before it learns that the sender is blocked, while the other devices
  // hide it.
  if (wantedMs <= deliveryDeadlineMs) return undefined
  const missing = devices.filter((device) => !shown.has(device) && !cutOff.includes(device))
  return missing.length > 0 ? `is missing on ${missing.join(' and ')}` : undefined
}

export function isStoredButUnconfirmed(reported: ReportedState | undefined): boolean {
  return (
    reported?.state === 'stored' &&
    /has not confirmed that it can read it/.test(reported.reason ?? '')
  )
}

export function awaitsNewDevice(reported: ReportedState | undefined): boolean {
  const hasReason = newDeviceReason.test(reported?.reason ?? '')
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

/** Offline devices must show a message once they are back, unless they stay offline for too long. */
function devicesExpecting(user: SimulatedUser | undefined, sentAtMs: number): Device[] {
  return (user?.owned ?? [])
    .filter((one) => one.joinedAtMs < sentAtMs && one.returnedAtMs < sentAtMs)
    .map(({ device }) => device)
}

/** The parts of the simulation that `ReleasedAllowances` needs. */
interface AllowanceContext {
  readonly town: SimulatedFederation
  readonly people: readonly SimulatedUser[]
  readonly stableSinceMs: number
  readonly nodeLostAtMs: number
  readonly retired: ReadonlySet<string>
  readonly ledger: {
    readonly rights: RightsLedger
    isGone(conversation: string, name: string): boolean
  }
  readonly judge:
    | Record<
        'isLostInFullMailbox' | 'isOvertakenByCommits',
        (text: string, reader: Device) => boolean
      >
    | undefined
  readonly decisions: { acceptedDurationMs(message: TrackedMessage, name: string): number }
}

/** Works out which allowances apply to a message. */
export class ReleasedAllowances {
  /** The name of each group's creator, by group key. */
  readonly #creators = new Map<string, string>()
  /** The roles and device keys of each group with admins, from the latest epoch that a device has saved. */
  readonly #roles = new Map<
    string,
    Roles & { readonly epoch: number; readonly keys: Uint8Array[] }
  >()
  /** Each entry is a device and the key of a group that it has ever joined. */
  readonly #joined = new Set<string>()
  /** The groups that continue in a successor. */
  readonly #replaced = new Set<string>()
  /** The times of the messages that a name has written in a group with admins, by name and group key. */
  readonly #writtenAtMs = new Map<string, Set<number>>()
  /** The starts of the node outages that have outlasted a message. */
  readonly #longOutages = new Set<number>()
  readonly #skippedKeys = new SkippedKeys()

  constructor(private readonly simulation: AllowanceContext) {}

  recordCreator(group: string, name: string): void {
    this.#creators.set(group, name)
  }

  recordSaved(id: string, changes: readonly RowChange[]): void {
    this.#skippedKeys.recordSaved(id, changes, this.simulation.town.time.elapsedMs)
    for (const change of changes) {
      if (
        change.table === 'history' &&
        'put' in change &&
        change.put.deliveries &&
        this.#roles.has(change.put.conversation)
      ) {
        const key = `${change.put.sender} ${change.put.conversation}`
        this.#writtenAtMs.set(
          key,
          (this.#writtenAtMs.get(key) ?? new Set<number>()).add(change.put.sentAtMs),
        )
      }
      if (change.table === 'conversations' && 'put' in change && change.put.successor)
        this.#replaced.add(change.put.key)
      if (change.table !== 'groups' || !('put' in change)) continue
      const { key, roles, epoch, members } = change.put
      this.#joined.add(`${id} ${key}`)
      if (roles !== undefined && epoch >= (this.#roles.get(key)?.epoch ?? 0))
        this.#roles.set(key, { ...roles, epoch, keys: members.map(({ deviceKey }) => deviceKey) })
    }
  }

  devicesToRecheckForMessage(tracked: TrackedMessage, name: string, nowMs: number): LateDevices {
    const recipient = this.simulation.people.find((one) => one.name === name)
    const { atMs } = tracked
    const isKept = nowMs - atMs < giveUpMsMin && atMs > this.simulation.nodeLostAtMs
    const hasRecipientLeft = this.simulation.ledger.isGone(tracked.conversation, name)
    if (recipient === undefined || !isKept || hasRecipientLeft) return { expected: [], back: [] }
    const stableMs = Math.min(
      nowMs - this.simulation.stableSinceMs,
      this.simulation.decisions.acceptedDurationMs(tracked, name),
    )
    const isStable =
      stableMs > deliveryDeadlineMs &&
      this.simulation.town.nodes.every((one) => one.isOn || one.isGone)
    const back = isStable ? this.devicesDueToShow(recipient, tracked, nowMs) : []
    return { expected: devicesExpecting(recipient, atMs).map(({ id }) => id), back }
  }

  deliveryConditionsOf(tracked: TrackedMessage, name: string, nowMs: number): DeliveryConditions {
    const { from, device, atMs } = tracked
    const sender = this.simulation.people.find((one) => one.name === from)
    const sendingDevice = sender?.owned.find((one) => one.device.id === device)
    const recipient = this.simulation.people.find((one) => one.name === name)
    const hasRecipientLeft = this.simulation.ledger.isGone(tracked.conversation, name)
    const hasSenderLeft = this.simulation.ledger.isGone(tracked.conversation, from)
    const { rights } = this.simulation.ledger
    // Devices of 0.3.0 do not pass on what one of them has fetched from a node that is now gone.
    const isLostWithNode = atMs < this.simulation.nodeLostAtMs && recipient?.first.isReleased
    const isReleasedReaderBack = (recipient?.owned ?? []).some(
      (one) => one.device.isReleased && one.returnedAtMs > atMs,
    )
    const isLateBetweenReleased = isReleasedReaderBack && sendingDevice?.device.isReleased === true
    const sinceMs = Math.max(
      atMs,
      this.simulation.stableSinceMs,
      sendingDevice?.device.openedAtMs ?? Number.POSITIVE_INFINITY,
      recipient?.onlineSinceMs ?? Number.POSITIVE_INFINITY,
    )
    return {
      nowMs,
      togetherMs: Math.max(0, nowMs - sinceMs),
      wantedMs: this.simulation.decisions.acceptedDurationMs(tracked, name),
      devices:
        hasRecipientLeft || isLostWithNode ? [] : this.devicesDueToShow(recipient, tracked, nowMs),
      writerBackAtMs: hasSenderLeft ? Number.POSITIVE_INFINITY : sendingDevice?.returnedAtMs,
      isNodeOff: this.simulation.town.nodes.some(({ isOn, isGone }) => !isOn && !isGone),
      mayLackReceipt: this.#precedesLongOutage(atMs, nowMs) || isLateBetweenReleased,
      isReleasedReaderBack,
      isReleasedWriterOut: hasSenderLeft && sendingDevice?.device.isReleased === true,
      isReaderOut:
        hasRecipientLeft && rights.isRevoked(rights.membershipRightOf(tracked.conversation, name)),
      cutOff: [
        ...this.#cutOffDevices(tracked, sendingDevice, recipient, nowMs),
        ...this.#devicesAwaitingAdminInvite(tracked, recipient, nowMs),
        ...(sendingDevice?.device.isReleased ? this.#devicesLeftOutside(tracked, recipient) : []),
      ],
    }
  }

  /** Returns the ids of a user's devices that should show a message by now. */
  devicesDueToShow(
    user: SimulatedUser | undefined,
    tracked: TrackedMessage,
    nowMs: number,
  ): string[] {
    return devicesExpecting(user, tracked.atMs)
      .filter(({ openedAtMs = nowMs }) => nowMs - openedAtMs > deliveryDeadlineMs)
      .filter((device) => !this.#skippedKeys.mayBeDeleted(tracked, device))
      .filter((device) => !this.simulation.judge?.isLostInFullMailbox(tracked.text, device))
      .filter((device) => !this.simulation.judge?.isOvertakenByCommits(tracked.text, device))
      .map(({ id }) => id)
  }

  #precedesLongOutage(sentAtMs: number, nowMs: number): boolean {
    for (const { isOn, stoppedAtMs } of this.simulation.town.nodes)
      if (!isOn && nowMs - stoppedAtMs > giveUpMsMin) this.#longOutages.add(stoppedAtMs)
    return [...this.#longOutages].some((atMs) => atMs > sentAtMs && atMs - sentAtMs < giveUpMsMin)
  }

  /** Returns the devices of a reader who never joined a replaced group. Nobody adds her there, and 0.3.0 resends only there. */
  #devicesLeftOutside(
    { conversation }: TrackedMessage,
    reader: SimulatedUser | undefined,
  ): string[] {
    if (!reader || !this.#replaced.has(conversation) || this.#hasJoined(reader, conversation))
      return []
    return reader.owned.map(({ device }) => device.id)
  }

  #hasJoined({ owned }: SimulatedUser, group: string): boolean {
    return owned.some(({ device }) => this.#joined.has(`${device.id} ${group}`))
  }

  /**
   * Returns the devices of a reader who has none in a group whose admins are all away. The manual of 0.3.0, "Admins": "Only an
   * admin's client repeats an invitation that has expired after 14 days", and "A member's new device is added by their other
   * device, or by an admin." If no admin has a device there, the longest-standing member counts: "Until that member is online,
   * the group has no admin."
   */
  #devicesAwaitingAdminInvite(
    { conversation }: TrackedMessage,
    recipient: SimulatedUser | undefined,
    nowMs: number,
  ): string[] {
    const roles = this.#roles.get(conversation)
    if (roles === undefined || recipient === undefined) return []
    // A member whose invitation has expired has a leaf, and so comes before later members.
    const hasLeaf = ({ owned }: SimulatedUser) =>
      owned.some(({ device: { signer } }) => signer && hasKey(roles.keys, signer.publicKey))
    const { rights } = this.simulation.ledger
    const members = roles.seniority
      .filter((name) => !rights.isRevoked(rights.membershipRightOf(conversation, name)))
      .flatMap((name) =>
        this.simulation.people.filter(
          (one) => one.name === name && (this.#hasJoined(one, conversation) || hasLeaf(one)),
        ),
      )
    const admins = members.filter(({ name }) => roles.admins.includes(name))
    const inCharge = admins.length > 0 ? admins : members.slice(0, 1)
    // An admin on 0.3.0 notices that an invitation has expired only when her own message gets no receipt.
    const returnedAtMs = Math.min(...recipient.owned.map((one) => one.returnedAtMs))
    // Unlike a later client, 0.3.0 cannot ask the other members for the invitation that it lacks.
    const canAct = (one: SimulatedUser): boolean =>
      this.#hasJoined(one, conversation) || one.owned.some(({ device }) => !device.isReleased)
    const canNotice = ({ name, owned }: SimulatedUser): boolean =>
      returnedAtMs === 0 ||
      owned.some(({ device }) => !device.isReleased) ||
      [...(this.#writtenAtMs.get(`${name} ${conversation}`) ?? [])].some(
        (atMs) => atMs > returnedAtMs && nowMs - atMs > unconfirmedMs,
      )
    if (this.#hasJoined(recipient, conversation))
      return inCharge.some((one) => one.isHere)
        ? []
        : this.#devicesAwaitingSuccessor(conversation, recipient)
    if (inCharge.some((one) => one.isHere && canAct(one) && canNotice(one))) return []
    return recipient.owned.map(({ device }) => device.id)
  }

  /**
   * Returns the further devices on 0.3.0 that cannot join a group because its creator has retired. The manual of 0.3.0 says that
   * the members then move to a new group, and: "In a group with admins, only an admin's client does either."
   */
  #devicesAwaitingSuccessor(group: string, { owned }: SimulatedUser): string[] {
    if (!this.simulation.retired.has(this.#creators.get(group) ?? '')) return []
    return owned
      .filter(({ device }) => device.isReleased && !this.#joined.has(`${device.id} ${group}`))
      .map(({ device }) => device.id)
  }

  /**
   * Returns the recipient's devices that a node outage may keep from receiving a message. A device that joins a group
   * or comes back online while the group's sequencer is down may have to wait for that node.
   */
  #cutOffDevices(
    { conversation, atMs }: TrackedMessage,
    sendingDevice: OwnedDevice | undefined,
    recipient: SimulatedUser | undefined,
    nowMs: number,
  ): string[] {
    const stoppedNode = this.simulation.town.nodes.find(({ isOn }) => !isOn)
    if (stoppedNode === undefined) return []
    const cameDuringOutage = (one: OwnedDevice | undefined) =>
      (one?.cameAtMs ?? 0) >= stoppedNode.stoppedAtMs
    if (conversation.startsWith('@')) {
      // docs/messages.md, "Home nodes": the message may be stored at the node that is down.
      const mayWait = !stoppedNode.isGone && atMs < stoppedNode.stoppedAtMs
      return (mayWait ? (recipient?.owned ?? []) : [])
        .filter(cameDuringOutage)
        .map(({ device }) => device.id)
    }
    const creator = this.simulation.people.find(
      ({ name }) => name === this.#creators.get(conversation),
    )
    if (stoppedNode.isGone && nowMs - (creator?.movedAtMs ?? 0) > groupRecoveryMs) return []
    // A user who has left the group remains a member until its sequencer is back.
    const affectsAllDevices =
      cameDuringOutage(sendingDevice) ||
      this.simulation.ledger.isGone(conversation, recipient?.name ?? '')
    const cut = recipient?.owned.filter((one) => affectsAllDevices || cameDuringOutage(one)) ?? []
    return cut.map(({ device }) => device.id)
  }
}
