/** Checks that disappearing messages are removed from every device on time, and not earlier. */

import { unreadMsMax } from '../../client/messaging/conversations/endings.js'
import type { Message, MessengerEvent } from '../../client/messaging/events.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Surroundings } from './decisions.js'
import type { Device } from './device.js'
import { patienceMs } from './ledger.js'
import { deviceSubject } from './rights.js'
import { hourMs } from './simulated-time.js'
import { forgedPrefix, headOf } from './traces.js'

type Removed = Extract<MessengerEvent, { kind: 'message-removed' }>

interface Lifetime {
  readonly ms: number
  readonly writtenAtMs: number
  readonly device: Device
  /** Whether the lifetime is uncertain, because a user has set another one that the sender's client did not know of. */
  isOpen: boolean
  /** The time at which a node accepted the message. */
  leftAtMs?: number
}

interface Shown {
  readonly head: string
  readonly device: Device
  readonly key: string
  /** Whether the message was sent by the device's own name, rather than by another name. */
  readonly isOwn: boolean
  /** The time at which the message arrived on the device. `readAtMs` is the time at which the user read it. */
  readonly atMs: number
  readAtMs: number | undefined
  /**
   * The time of the user's reply, if they replied on another device before the message arrived on this one. This device
   * may know of that, or show the message as unread.
   */
  readonly answeredAtMs: number | undefined
}

/**
 * The tolerance for a message that disappears early. Clients randomise some of their timings, and nodes differ by as
 * much.
 */
const slackMs = hourMs

export class Lifetimes {
  readonly #life: Surroundings
  /** The lifetime of each message as the sender's client knew it, by the message's first line. */
  readonly #lifetimes = new Map<string, Lifetime>()
  /**
   * The lifetime that was last set in each conversation, by a key that is the same for all participants (`sharedKey`).
   */
  readonly #set = new Map<string, number>()
  readonly #shown = new Map<string, Shown>()
  /** The device and time of each message that a user has sent, by name and conversation. */
  readonly #answers = new Map<string, { readonly device: Device; readonly atMs: number }[]>()
  /** The time at which each user first read a message on any device, by name and message key. */
  readonly #firstReadAtMs = new Map<string, number>()
  /** The number of messages that have disappeared, counted once for each device. */
  gone = 0

  constructor(life: Surroundings) {
    this.#life = life
  }

  set(device: Device, conversation: string, lifetimeMs: number): void {
    this.#set.set(sharedKey(device, conversation), lifetimeMs)
  }

  /**
   * Records a timer with a forged time, which may or may not replace the current timer. Earlier messages must keep
   * their lifetimes.
   */
  unsettle(name: string, conversation: string): void {
    this.#set.set(sharedKey({ name }, conversation), Number.NaN)
  }

  /**
   * Records a sent message.
   * @param lifetimeMs The lifetime that the conversation had on the sending device.
   */
  wrote(device: Device, message: Message, lifetimeMs: number): void {
    const writtenAtMs = this.#nowMs
    const { conversation } = message
    const isOpen = (this.#set.get(sharedKey(device, conversation)) ?? 0) !== lifetimeMs
    this.#lifetimes.set(headOf(message.text), { ms: lifetimeMs, writtenAtMs, device, isOpen })
    const answers = this.#answersOf(device, conversation)
    answers.push({ device, atMs: writtenAtMs })
    this.#answers.set(`${device.name} ${conversation}`, answers)
    for (const one of this.#shown.values()) {
      if (one.device.name !== device.name || !one.key.startsWith(`${conversation}/`)) continue
      if (!one.isOwn && one.device !== device) one.readAtMs ??= writtenAtMs
    }
    this.show(device, message)
  }

  /** Handles a new delivery state on the sending device, to record when the message first reached a node. */
  told(device: Device, message: Message): void {
    const one = this.#lifetimes.get(headOf(message.text))
    const states = Object.values(message.deliveries ?? {}).map(({ state }) => state)
    const hasLeft = states.some((state) =>
      ['queued', 'stored', 'delivered', 'held'].includes(state),
    )
    if (one?.device !== device || !hasLeft || one.leftAtMs !== undefined) return
    one.leftAtMs = this.#nowMs
    // A message with a file is sent later than it was written, and gets any lifetime that was set in the meantime.
    one.isOpen ||= (this.#set.get(sharedKey(device, message.conversation)) ?? 0) !== one.ms
  }

  #answersOf({ name }: Device, conversation: string) {
    return this.#answers.get(`${name} ${conversation}`) ?? []
  }

  /**
   * Returns the time at which the user first replied to a message on another device, if they did. A reply marks earlier
   * messages as read, and the user's other devices learn that. Reads on this device are tracked separately.
   */
  #answeredAtMs(
    { device, head, isOwn }: Pick<Shown, 'device' | 'head' | 'isOwn'>,
    conversation: string,
  ): number | undefined {
    const { writtenAtMs = 0 } = this.#lifetimes.get(head) ?? {}
    const answers = isOwn ? [] : this.#answersOf(device, conversation)
    return answers.find((one) => one.device !== device && one.atMs > writtenAtMs)?.atMs
  }

  show(device: Device, message: Message): void {
    const { key, kind } = message
    // Skip forged messages: an attacker can choose any lifetime for them.
    if (headOf(message.text).includes(forgedPrefix)) return
    if (kind !== 'text' || this.#shown.has(`${device.id} ${key}`)) return
    const isOwn = message.sender === device.name
    const facts = { head: headOf(message.text), device, key, isOwn, atMs: this.#nowMs }
    const answeredAtMs = this.#answeredAtMs(facts, message.conversation)
    this.#shown.set(`${device.id} ${key}`, { ...facts, readAtMs: undefined, answeredAtMs })
  }

  remove(device: Device, { key }: Removed): void {
    const one = this.#shown.get(`${device.id} ${key}`)
    if (one === undefined) return
    this.#shown.delete(`${device.id} ${key}`)
    this.gone += 1
    // The sender's client reports no further delivery states for a message that has disappeared.
    if (one.isOwn) this.#life.ledger.delete(one.head)
    const endMs = this.#earliestEndMs(one)
    if (this.#nowMs + slackMs >= endMs) return
    const early = Number.isFinite(endMs)
      ? `${hoursOf(endMs - this.#nowMs)} hours early`
      : 'for no reason'
    const sentence = `'${one.head}' has disappeared on ${device.id} ${early}`
    this.#life.fault({ kind: 'vanished', sentence, about: `vanished ${device.id}` })
  }

  /** Lets users read their unread disappearing messages, on a random half of the open devices. */
  async read(): Promise<void> {
    const { here, chance } = this.#life
    for (const device of here.flatMap(({ open }) => open)) {
      if (device.disk !== 'works' || !chance.oneIn(2)) continue
      const all = await device.do((one) => one.conversations())
      for (const { key, lifetimeMs, standing } of all) {
        if (lifetimeMs === 0 || standing !== 'open') continue
        const news = await device.do((one) => one.newMessages(key, { limit: 200 }))
        await device.do((one) => one.markRead(news))
        for (const message of news) {
          const shown = this.#shown.get(`${device.id} ${message.key}`)
          if (shown !== undefined) shown.readAtMs ??= this.#nowMs
          const read = `${device.name} ${message.key}`
          if (!this.#firstReadAtMs.has(read)) this.#firstReadAtMs.set(read, this.#nowMs)
        }
      }
    }
  }

  /** Reports messages that a device still stores although they should have disappeared. */
  async check(): Promise<void> {
    for (const [id, one] of this.#shown) {
      const { device, head, key } = one
      const lateMs = this.#nowMs - this.#latestEndMs(one)
      const isThere = this.#nowMs - (device.openedAtMs ?? this.#nowMs) > patienceMs
      if (!isThere || lateMs <= patienceMs) continue
      this.#shown.delete(id)
      // docs/messages.md: "Old messages stay on the lost device, even disappearing ones."
      const subject = deviceSubject(bytesToHex(device.signer?.publicKey ?? new Uint8Array()))
      if (this.#life.ledger.rights.isRevoked(subject)) continue
      if ((await device.memory?.get('history', key)) === undefined) continue
      const sentence = `'${head}' is still on ${device.id}, ${hoursOf(lateMs)} hours after its time`
      this.#life.fault({ kind: 'outlives', sentence, about: `outlives ${device.id}` })
    }
  }

  /** Returns the earliest time at which a message may disappear, or Infinity if it must stay. */
  #earliestEndMs(one: Shown): number {
    const { ms = 0, writtenAtMs = 0, isOpen = false } = this.#lifetimes.get(one.head) ?? {}
    if (isOpen) return 0
    if (ms === 0) return Number.POSITIVE_INFINITY
    if (one.isOwn) return writtenAtMs + ms
    const readAtMs = this.#firstReadAtMs.get(`${one.device.name} ${one.key}`)
    const hereAtMs = one.answeredAtMs ?? countsAsReadAtMs(one)
    return Math.min(hereAtMs, readAtMs ?? hereAtMs) + ms
  }

  /**
   * Returns the time by which a message must have disappeared. Infinity if it has no certain lifetime, or that has not
   * started yet.
   */
  #latestEndMs(one: Shown): number {
    const { ms, device, isOpen, leftAtMs } = this.#lifetimes.get(one.head) ?? {}
    if (!ms || isOpen) return Number.POSITIVE_INFINITY
    if (!one.isOwn) return countsAsReadAtMs(one) + ms
    // On the sending device, the lifetime starts when the message reaches a node. On the sender's other devices it
    // starts when their copy arrives, which may be later.
    return (device === one.device ? (leftAtMs ?? Number.POSITIVE_INFINITY) : one.atMs) + ms
  }

  get #nowMs(): number {
    return this.#life.town.time.elapsedMs
  }
}

/**
 * Returns the time at which a message counts as read: when it was read, but at most `unreadMsMax` after its arrival,
 * even if the user reads it later.
 */
const countsAsReadAtMs = ({ atMs, readAtMs = Number.POSITIVE_INFINITY }: Shown) =>
  Math.min(readAtMs, atMs + unreadMsMax)

/**
 * Returns a key for a conversation that is the same for all participants. The usual key of a direct conversation is
 * not, because each side uses the other's name.
 */
const sharedKey = ({ name }: Pick<Device, 'name'>, conversation: string) =>
  conversation.startsWith('@') ? [name, conversation.slice(1)].sort().join() : conversation

const hoursOf = (ms: number) => (ms / hourMs).toFixed(0)
