/** Texts that disappear: whether each goes in its time on every device, and no sooner. */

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
  /** Somebody has set another one, of which its writer's program did not know. */
  isOpen: boolean
  /** Since when a node has it. */
  leftAtMs?: number
}

interface Shown {
  readonly head: string
  readonly device: Device
  readonly key: string
  /** It is of another device of the same name, or of another name. */
  readonly isOwn: boolean
  /** Since when it is there, and since when its owner has seen it. */
  readonly atMs: number
  readAtMs: number | undefined
  /** Its owner had answered elsewhere before it was here. This device may know that, or show it as new. */
  readonly answeredAtMs: number | undefined
}

/** Programs draw some moments, and nodes differ by as much. */
const slackMs = hourMs

export class Lifetimes {
  readonly #life: Surroundings
  /** By the first line of a text, as its writer's program had it. */
  readonly #lifetimes = new Map<string, Lifetime>()
  /** By what both sides of a conversation call it. */
  readonly #set = new Map<string, number>()
  readonly #shown = new Map<string, Shown>()
  /** What people wrote, by name and conversation. */
  readonly #answers = new Map<string, { readonly device: Device; readonly atMs: number }[]>()
  /** When each person first read a message on any device, by name and message key. */
  readonly #firstReadAtMs = new Map<string, number>()
  /** How many have gone. */
  gone = 0

  constructor(life: Surroundings) {
    this.#life = life
  }

  set(device: Device, conversation: string, lifetimeMs: number): void {
    this.#set.set(sharedKey(device, conversation), lifetimeMs)
  }

  /** Records a timer with a forged time, which may or may not win. Earlier messages must keep their lifetimes. */
  unsettle(name: string, conversation: string): void {
    this.#set.set(sharedKey({ name }, conversation), Number.NaN)
  }

  /** @param lifetimeMs of its conversation, where it was written */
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

  /** Its writer reads how far it is. */
  told(device: Device, message: Message): void {
    const one = this.#lifetimes.get(headOf(message.text))
    const states = Object.values(message.deliveries ?? {}).map(({ state }) => state)
    const hasLeft = states.some((state) =>
      ['queued', 'stored', 'delivered', 'held'].includes(state),
    )
    if (one?.device !== device || !hasLeft || one.leftAtMs !== undefined) return
    one.leftAtMs = this.#nowMs
    // A file leaves later than it was written: it has the time that somebody has set meanwhile.
    one.isOpen ||= (this.#set.get(sharedKey(device, message.conversation)) ?? 0) !== one.ms
  }

  #answersOf({ name }: Device, conversation: string) {
    return this.#answers.get(`${name} ${conversation}`) ?? []
  }

  /** Whoever answers has read what came before, and his other devices learn that. This one knows what was read here. */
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
    // An attacker chooses the lifetime of its own messages.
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
    // Its writer's program says nothing more of it.
    if (one.isOwn) this.#life.ledger.delete(one.head)
    const endMs = this.#earliestEndMs(one)
    if (this.#nowMs + slackMs >= endMs) return
    const early = Number.isFinite(endMs)
      ? `${hoursOf(endMs - this.#nowMs)} hours early`
      : 'for no reason'
    const sentence = `'${one.head}' has disappeared on ${device.id} ${early}`
    this.#life.fault({ kind: 'vanished', sentence, about: `vanished ${device.id}` })
  }

  /** People look at some of what came. */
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

  /** Whether any device still shows what should be gone. */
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

  /** When it may go; Infinity: never. */
  #earliestEndMs(one: Shown): number {
    const { ms = 0, writtenAtMs = 0, isOpen = false } = this.#lifetimes.get(one.head) ?? {}
    if (isOpen) return 0
    if (ms === 0) return Number.POSITIVE_INFINITY
    if (one.isOwn) return writtenAtMs + ms
    const readAtMs = this.#firstReadAtMs.get(`${one.device.name} ${one.key}`)
    const hereAtMs = one.answeredAtMs ?? countsAsReadAtMs(one)
    return Math.min(hereAtMs, readAtMs ?? hereAtMs) + ms
  }

  /** When it has to go; Infinity: never, or not yet. */
  #latestEndMs(one: Shown): number {
    const { ms, device, isOpen, leftAtMs } = this.#lifetimes.get(one.head) ?? {}
    if (!ms || isOpen) return Number.POSITIVE_INFINITY
    if (!one.isOwn) return countsAsReadAtMs(one) + ms
    // Where it was written, its time begins when it leaves; a copy may come later.
    return (device === one.device ? (leftAtMs ?? Number.POSITIVE_INFINITY) : one.atMs) + ms
  }

  get #nowMs(): number {
    return this.#life.town.time.elapsedMs
  }
}

/** Also when somebody reads it later. */
const countsAsReadAtMs = ({ atMs, readAtMs = Number.POSITIVE_INFINITY }: Shown) =>
  Math.min(readAtMs, atMs + unreadMsMax)

/** Two who write to each other call that by the other name. */
const sharedKey = ({ name }: Pick<Device, 'name'>, conversation: string) =>
  conversation.startsWith('@') ? [name, conversation.slice(1)].sort().join() : conversation

const hoursOf = (ms: number) => (ms / hourMs).toFixed(0)
