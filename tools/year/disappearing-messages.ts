/** Checks that disappearing messages are removed from every device on time, and not earlier. */

import type { Conversation, Message, MessengerEvent } from '../../client/messaging/events.js'
import { expiryUnreadMsMax } from '../../client/messaging/runtime/timings.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { SimulationContext } from './contact-decisions.js'
import type { Device } from './device.js'
import { deliveryDeadlineMs, shortAbsenceMs } from './released-promises.js'
import { deviceSubject } from './rights.js'
import { hourMs, minuteMs } from './simulated-time.js'
import { firstLineOf, forgedPrefix } from './traces.js'

type MessageRemovedEvent = Extract<MessengerEvent, { kind: 'message-removed' }>

interface SentMessageLifetime {
  readonly ms: number
  readonly writtenAtMs: number
  readonly device: Device
  /** Whether the lifetime is uncertain, because a user has set another one that the sender's client did not know of. */
  isUncertain: boolean
  /** The time at which a node accepted the message. */
  leftAtMs?: number
  /** The key of its conversation, from `sharedKey`. */
  readonly conversation: string
  /** The wall-clock time of the first timer with a forged time that was sent after the message was written. */
  forgedTimerAtMs?: number
}

interface ShownMessage {
  /** Whether the reader had not accepted the sender's key, and so has kept its own timer. */
  readonly isDoubtful: boolean
  /** On a client of 0.3.0, the timer at the message's arrival. That client applies it even to a message that it has overtaken. */
  readonly overtakingMs: number | undefined
  /**
   * The timer at the arrival of an edit from 0.3.0 that replaces a message which this device never got. A client must apply it if
   * the author may not change the timer, because any message could otherwise pose as the edit of an earlier one.
   */
  readonly editLifetimeMs: number | undefined
  /** Whether the reader runs 0.3.0 and has missed the group's timer. It keeps its own if the author may not set one. */
  readonly hasOutdatedTimer: boolean
  /** Whether the reader runs 0.3.0 and has just joined. It keeps a member's message that overtakes the timer from its inviter. */
  readonly mayPrecedeTimer: boolean
  readonly head: string
  readonly device: Device
  readonly key: string
  /** Whether the message was sent by the device's own name, rather than by another name. */
  readonly isOwn: boolean
  /** The time at which the message arrived on the device. `readAtMs` is the time at which the user read it. */
  readonly atMs: number
  readAtMs: number | undefined
  /** The wall-clock time at which the message reached the mailbox. */
  readonly arrivedAtMs: number
  /**
   * The time of the user's reply, if they replied on another device before the message arrived on this one. This device
   * may know of that, or show the message as unread.
   */
  repliedAtMs: number | undefined
  /** When the device stopped showing the message with a wrong clock, until its store has been checked. */
  hiddenAtMs?: number
}

/**
 * The tolerance for a message that disappears early. Clients randomise some of their timings, and nodes differ by as
 * much.
 */
const slackMs = hourMs

export class LifetimeChecker {
  readonly #simulation: SimulationContext
  /** The lifetime of each message as the sender's client knew it, by the message's first line. */
  readonly #lifetimes = new Map<string, SentMessageLifetime>()
  /**
   * The lifetime that was last set in each conversation, by a key that is the same for all participants (`sharedKey`).
   */
  readonly #currentLifetimes = new Map<string, number>()
  readonly #setAtMs = new Map<string, number>()
  readonly #shortestLifetimes = new Map<string, number>()
  readonly #shown = new Map<string, ShownMessage>()
  /** The device and time of each message that a user has sent, by name and conversation. */
  readonly #replies = new Map<string, { readonly device: Device; readonly atMs: number }[]>()
  /** The time at which each user first read a message on any device, or it first counts as read, by name and message key. */
  readonly #firstReadAtMs = new Map<string, number>()
  /** The wall-clock time at which each device's Welcome reached its mailbox, by device and group. */
  readonly #joinedAtMs = new Map<string, number>()
  /** The number of messages that have disappeared, counted once for each device. */
  gone = 0

  constructor(simulation: SimulationContext) {
    this.#simulation = simulation
  }

  recordLifetimeSetting(device: Device, conversation: string, lifetimeMs: number): void {
    const key = this.#sharedKey(device, conversation)
    this.#currentLifetimes.set(key, lifetimeMs)
    this.#setAtMs.set(key, this.#nowMs)
    const shortestMs = this.#shortestLifetimes.get(key) ?? Infinity
    if (lifetimeMs > 0) this.#shortestLifetimes.set(key, Math.min(lifetimeMs, shortestMs))
  }

  /**
   * Records a timer with a forged time, which may or may not replace the current timer. Messages that have arrived
   * must keep their lifetimes.
   */
  markLifetimeUncertain(name: string, conversation: string): void {
    const key = this.#sharedKey({ name }, conversation)
    this.#currentLifetimes.set(key, Number.NaN)
    for (const one of this.#lifetimes.values())
      if (one.conversation === key) one.forgedTimerAtMs ??= Date.now()
  }

  /**
   * Records a sent message.
   * @param lifetimeMs The lifetime that the conversation had on the sending device.
   */
  recordSend(device: Device, message: Message, lifetimeMs: number): void {
    const writtenAtMs = this.#nowMs
    const { conversation } = message
    const isUncertain =
      (this.#currentLifetimes.get(this.#sharedKey(device, conversation)) ?? 0) !== lifetimeMs
    this.#lifetimes.set(firstLineOf(message.text), {
      ms: lifetimeMs,
      writtenAtMs,
      device,
      isUncertain,
      conversation: this.#sharedKey(device, conversation),
    })
    this.recordMessageShown(device, message)
    // A reply counts as reading only for a user who has a client of 0.3.0.
    const { owned = [] } = this.#simulation.people.find(({ name }) => name === device.name) ?? {}
    if (!owned.some((one) => one.device.isReleased)) return
    const replies = this.#repliesSentByUserIn(device, conversation)
    replies.push({ device, atMs: writtenAtMs })
    this.#replies.set(`${device.name} ${conversation}`, replies)
    for (const one of this.#shown.values()) {
      if (one.device.name !== device.name || !one.key.startsWith(`${conversation}/`)) continue
      if (!one.isOwn && one.device !== device) one.repliedAtMs ??= writtenAtMs
    }
  }

  /** Handles a new delivery state on the sending device, to record when the message first reached a node. */
  recordDeliveryState(device: Device, message: Message): void {
    const one = this.#lifetimes.get(firstLineOf(message.text))
    const states = Object.values(message.deliveries ?? {}).map(({ state }) => state)
    const hasReachedNode = states.some((state) =>
      ['queued', 'stored', 'delivered', 'held'].includes(state),
    )
    if (one?.device !== device || !hasReachedNode || one.leftAtMs !== undefined) return
    // The timer waits for the upload, which a closed device cannot finish.
    if (message.upload?.state === 'waiting') return
    one.leftAtMs = this.#nowMs
    // A message with a file is sent later than it was written, and gets any lifetime that was set in the meantime.
    one.isUncertain ||=
      (this.#currentLifetimes.get(this.#sharedKey(device, message.conversation)) ?? 0) !== one.ms
  }

  /** Whether a name has written a message whose lifetime has passed since. Its other devices then drop their copies unseen. */
  hasEndedForAuthor(name: string, head: string): boolean {
    const sent = this.#lifetimes.get(head)
    return sent?.device.name === name && sent.ms > 0 && this.#nowMs >= sent.writtenAtMs + sent.ms
  }

  #repliesSentByUserIn({ name }: Device, conversation: string) {
    return this.#replies.get(`${name} ${conversation}`) ?? []
  }

  /**
   * Returns the time at which the user first replied to a message on another device, if they did. A reply marks earlier
   * messages as read, and the user's other devices learn that. Reads on this device are tracked separately.
   */
  #repliedAtMs(
    { device, head, isOwn }: Pick<ShownMessage, 'device' | 'head' | 'isOwn'>,
    conversation: string,
  ): number | undefined {
    const { writtenAtMs = 0 } = this.#lifetimes.get(head) ?? {}
    const replies = isOwn ? [] : this.#repliesSentByUserIn(device, conversation)
    return replies.find((one) => one.device !== device && one.atMs > writtenAtMs)?.atMs
  }

  recordMessageShown(device: Device, message: Message): void {
    const { key, kind } = message
    const membership = `${device.id} ${message.conversation}`
    if (message.note === 'joined') this.#joinedAtMs.set(membership, message.arrivedAtMs)
    // Skip forged messages: an attacker can choose any lifetime for them.
    if (firstLineOf(message.text).includes(forgedPrefix)) return
    if (kind !== 'text' || this.#shown.has(`${device.id} ${key}`)) return
    const isOwn = message.sender === device.name
    const facts = { head: firstLineOf(message.text), device, key, isOwn, atMs: this.#nowMs }
    this.#recordRead(device, key, this.#nowMs + expiryUnreadMsMax)
    const answeredAtMs = this.#repliedAtMs(facts, message.conversation)
    const currentMs = this.#currentLifetimes.get(this.#sharedKey(device, message.conversation))
    const isOlderEdit = message.edited && this.#lifetimes.get(facts.head)?.device.isReleased
    this.#shown.set(`${device.id} ${key}`, {
      ...facts,
      readAtMs: undefined,
      arrivedAtMs: message.arrivedAtMs,
      repliedAtMs: answeredAtMs,
      isDoubtful: message.isDoubtful === true,
      overtakingMs: device.isReleased ? currentMs : undefined,
      editLifetimeMs: isOlderEdit ? currentMs : undefined,
      mayPrecedeTimer:
        device.isReleased === true &&
        message.arrivedAtMs - (this.#joinedAtMs.get(membership) ?? -Infinity) < minuteMs,
      hasOutdatedTimer:
        device.isReleased === true && this.#hasMissedTimer(device, message.conversation),
    })
  }

  /** Whether a group's timer was set while a device was closed, and that setting may have expired in its mailbox. */
  #hasMissedTimer(device: Device, conversation: string): boolean {
    const setAtMs = this.#setAtMs.get(this.#sharedKey(device, conversation))
    const { owned = [] } = this.#simulation.people.find(({ name }) => name === device.name) ?? {}
    const times = owned.find((one) => one.device === device)
    if (conversation.startsWith('@') || setAtMs === undefined || times === undefined) return false
    const backAtMs = times.cameAtMs >= times.closedAtMs ? times.cameAtMs : this.#nowMs
    return times.closedAtMs <= setAtMs && backAtMs - setAtMs > shortAbsenceMs
  }

  checkRemovalIsNotEarly(device: Device, { key }: MessageRemovedEvent): void {
    const one = this.#shown.get(`${device.id} ${key}`)
    if (one === undefined) return
    // Without a node, a device cannot tell a clock that is ahead from a long sleep. It may hide the message, but must keep it.
    if (device.aheadMs > 0 && this.#nowMs + slackMs < this.#earliestEndMs(one))
      one.hiddenAtMs ??= this.#nowMs
    else this.#checkRemoval(one, this.#nowMs)
  }

  #checkRemoval(one: ShownMessage, atMs: number): void {
    const { device, key } = one
    this.#shown.delete(`${device.id} ${key}`)
    // The user has deleted the message on another device before this one got it.
    if (this.#simulation.ledger.isDeletedBy({ text: one.head }, device.name)) return
    // Another device of the user may report an unread message as gone before its author's deletion arrives.
    if (this.#simulation.ledger.deletedForAll.has(one.head)) return
    this.gone += 1
    // The sender's client reports no further delivery states for a message that has disappeared.
    if (one.isOwn) this.#simulation.ledger.delete(one.head)
    const endMs = this.#earliestEndMs(one)
    if (atMs + slackMs >= endMs) return
    const early = Number.isFinite(endMs)
      ? `${formatHours(endMs - atMs)} hours early`
      : 'for no reason'
    const sentence = `'${one.head}' has disappeared on ${device.id} ${early}`
    this.#simulation.reportFault({ kind: 'vanished', sentence, about: `vanished ${device.id}` })
  }

  /** Lets users read their unread disappearing messages, on a random half of the open devices. */
  async readUnreadOnRandomDevices(): Promise<void> {
    const { here, chance } = this.#simulation
    for (const device of here.flatMap(({ open }) => open)) {
      if (device.disk !== 'works' || !chance.oneIn(2)) continue
      await this.readChats(device, ({ lifetimeMs }) => lifetimeMs > 0)
    }
  }

  /** Lets a user read the unread messages of the chosen chats on one device. */
  async readChats(device: Device, isChosen: (chat: Conversation) => boolean): Promise<void> {
    const all = await device.runInSimulatedTime((one) => one.conversations())
    for (const { key, standing } of all.filter(isChosen)) {
      if (standing !== 'open') continue
      const unread = await device.runInSimulatedTime((one) => one.newMessages(key, { limit: 200 }))
      await device.runInSimulatedTime((one) => one.markRead(unread))
      for (const message of unread) {
        const shown = this.#shown.get(`${device.id} ${message.key}`)
        if (shown !== undefined) shown.readAtMs ??= this.#nowMs
        this.#recordRead(device, message.key, this.#nowMs)
      }
    }
  }

  #recordRead({ name }: Device, key: string, atMs: number): void {
    const read = `${name} ${key}`
    this.#firstReadAtMs.set(read, Math.min(atMs, this.#firstReadAtMs.get(read) ?? atMs))
  }

  /** Forgets when a device showed and read the messages of others, because its restored folder does not know that either. */
  recordRestore(device: Device, savedAtMs: number): void {
    // A message that is unsent in the copy is sent again, which starts its timer.
    for (const one of this.#lifetimes.values())
      if (one.device === device && (one.leftAtMs ?? 0) > savedAtMs) delete one.leftAtMs
    for (const [key, one] of this.#shown)
      if (one.device === device && !one.isOwn) this.#shown.delete(key)
  }

  /** Reports messages that a device still stores although they should have disappeared, and hidden ones that it has deleted. */
  async reportOverdueMessages(): Promise<void> {
    for (const [id, one] of this.#shown) {
      const { device, head, key, hiddenAtMs } = one
      if (hiddenAtMs !== undefined && device.openedAtMs !== undefined) {
        delete one.hiddenAtMs
        if ((await device.memory?.get('history', key)) === undefined)
          this.#checkRemoval(one, hiddenAtMs)
      }
      const lateMs = this.#nowMs - this.#latestEndMs(one)
      const hasBeenOnline = this.#nowMs - (device.openedAtMs ?? this.#nowMs) > deliveryDeadlineMs
      if (!hasBeenOnline || lateMs <= deliveryDeadlineMs) continue
      this.#shown.delete(id)
      // docs/devices.md: "Old messages stay on the lost device, even disappearing ones."
      const subject = deviceSubject(bytesToHex(device.signer?.publicKey ?? new Uint8Array()))
      if (this.#simulation.ledger.rights.isRevoked(subject)) continue
      if ((await device.memory?.get('history', key)) === undefined) continue
      const sentence = `'${head}' is still on ${device.id}, ${formatHours(lateMs)} hours after its time`
      this.#simulation.reportFault({ kind: 'outlives', sentence, about: `outlives ${device.id}` })
    }
  }

  /** Returns the earliest time at which a message may disappear, or Infinity if it must stay. */
  #earliestEndMs(one: ShownMessage): number {
    const sent = this.#lifetimes.get(one.head)
    const { ms = 0, writtenAtMs = 0, isUncertain = false, forgedTimerAtMs } = sent ?? {}
    if (isUncertain) return 0
    // docs/protocol/messages.md, on a lifetime: "It affects only messages that arrived after it, or that state it."
    if (forgedTimerAtMs !== undefined && one.arrivedAtMs >= forgedTimerAtMs) return 0
    const shortestMs = this.#shortestLifetimes.get(sent?.conversation ?? '')
    const keptMs = one.isDoubtful || one.hasOutdatedTimer ? shortestMs : one.overtakingMs
    if (ms === 0)
      return Math.min(
        writtenAtMs + (keptMs || Infinity),
        one.atMs + (one.editLifetimeMs || Infinity),
      )
    if (one.isOwn) return writtenAtMs + ms
    const readAtMs = this.#firstReadAtMs.get(`${one.device.name} ${one.key}`)
    const hereAtMs = Math.min(one.repliedAtMs ?? Infinity, countsAsReadAtMs(one))
    return (
      Math.min(hereAtMs, readAtMs ?? hereAtMs) + (one.hasOutdatedTimer ? (shortestMs ?? ms) : ms)
    )
  }

  /**
   * Returns the time by which a message must have disappeared. Infinity if it has no certain lifetime, or that has not
   * started yet.
   */
  #latestEndMs(one: ShownMessage): number {
    const { ms, device, isUncertain, leftAtMs } = this.#lifetimes.get(one.head) ?? {}
    if (!ms || isUncertain || one.mayPrecedeTimer) return Number.POSITIVE_INFINITY
    if (!one.isOwn) return countsAsReadAtMs(one) + ms
    // On the sending device, the lifetime starts when the message reaches a node. On the sender's other devices it
    // starts when their copy arrives, which may be later.
    return (device === one.device ? (leftAtMs ?? Number.POSITIVE_INFINITY) : one.atMs) + ms
  }

  /** Returns a key that is the same for both sides of a direct conversation, and for a group and its successors, which keep its timer. */
  #sharedKey({ name }: Pick<Device, 'name'>, conversation: string): string {
    return conversation.startsWith('@')
      ? [name, conversation.slice(1)].sort().join()
      : this.#simulation.ledger.rights.firstGroupInSuccessorChain(conversation)
  }

  get #nowMs(): number {
    return this.#simulation.town.time.elapsedMs
  }
}

/**
 * Returns the time at which a message counts as read: when it was read, but at most `expiryUnreadMsMax` after its arrival,
 * even if the user reads it later.
 */
const countsAsReadAtMs = ({ atMs, readAtMs = Number.POSITIVE_INFINITY }: ShownMessage) =>
  Math.min(readAtMs, atMs + expiryUnreadMsMax)

const formatHours = (ms: number) => (ms / hourMs).toFixed(0)
