/**
 * Simulates users who accept, block or delete contacts. As in real life, a user decides on one device only, and the
 * simulation checks that their other devices learn of the decision soon.
 */
import type { Device } from './device.js'
import { type Fault, type Ledger, patienceMs, type Written } from './ledger.js'
import type { Resident } from './resident.js'
import type { Chance } from './seeded-chance.js'
import { dayMs } from './simulated-time.js'
import type { Town } from './town.js'

/** The parts of the simulation that its checkers need. */
export interface Surroundings {
  readonly town: Town
  readonly chance: Chance
  readonly ledger: Ledger
  readonly here: readonly Resident[]
  readonly people: readonly Resident[]
  fault(fault: Fault): void
  attempt(what: string, work: () => Promise<unknown>): Promise<unknown>
}

type Answer = 'accept' | 'block' | 'unblock'

interface Decision {
  readonly answer: Answer
  readonly atMs: number
  /** The devices on which the decision was made, or on which it has been checked. */
  readonly known: Set<Device>
  /** The devices that have yet to be checked for the decision. */
  readonly open: Set<Device>
}

/**
 * The time within which a device must come online to learn of a decision. A device that was offline for longer may have
 * missed it for good.
 */
const toldWithinMs = 10 * dayMs
const isPair = (conversation: string) => conversation.startsWith('@')
const keyOf = (person: string, conversation: string) => `${person} ${conversation}`

async function say(device: Device, conversation: string, answer: Answer): Promise<unknown> {
  if (!isPair(conversation)) return device.do((one) => one.groups.accept(conversation))
  const name = conversation.slice(1)
  return device.do(async ({ contacts }) => {
    if (answer === 'accept') await contacts.accept(name)
    else if (answer === 'block') await contacts.block(name)
    else await contacts.unblock(name)
  })
}

/**
 * Returns whether a device has applied a decision.
 * @returns Undefined if the device does not have the conversation or contact, so that the decision cannot be made
 *   there.
 */
async function isKnown(device: Device, conversation: string, answer: Answer) {
  if (answer === 'accept') {
    const all = await device.do((one) => one.conversations())
    const row = all.find(({ key }) => key === conversation)
    return row && row.standing !== 'request'
  }
  const contacts = await device.do((one) => one.contacts.list())
  const contact = contacts.find(({ name }) => conversation === `@${name}`)
  return contact && contact.isBlocked === (answer === 'block')
}

export class Decisions {
  readonly #life: Surroundings
  /** The latest decision, by user and conversation. */
  readonly #made = new Map<string, Decision>()
  readonly #wantedSinceMs = new Map<string, number>()

  constructor(life: Surroundings) {
    this.#life = life
  }

  isBlocked(person: string, name: string): boolean {
    return this.#made.get(keyOf(person, `@${name}`))?.answer === 'block'
  }

  /**
   * Returns whether a name was unblocked on another device so recently that this device may not know yet. The daily
   * check verifies that it learns of it.
   */
  mayStillBlock(device: Device, name: string): boolean {
    const made = this.#made.get(keyOf(device.name, `@${name}`))
    return made?.answer === 'unblock' && made.open.has(device)
  }

  /** Forgets all decisions of a user, because a recovered name has no contacts: docs/messages.md, "24 words". */
  forget(person: string): void {
    for (const map of [this.#made, this.#wantedSinceMs]) {
      for (const key of map.keys()) if (key.startsWith(`${person} `)) map.delete(key)
    }
  }

  /**
   * Returns whether a device must hide the messages of `name`, because it knows that its user has blocked that name.
   */
  isHidden(person: string, device: string, name: string): boolean {
    const made = this.#made.get(keyOf(person, `@${name}`))
    return made?.answer === 'block' && [...made.known].some(({ id }) => id === device)
  }

  /**
   * Returns for how long the recipient `name` has had the message's conversation accepted and unblocked, or 0 if it is
   * not.
   */
  wantedMs({ from, conversation }: Written, name: string): number {
    const key = keyOf(name, isPair(conversation) ? `@${from}` : conversation)
    const sinceMs = this.#wantedSinceMs.get(key)
    return sinceMs === undefined ? 0 : this.#life.town.time.elapsedMs - sinceMs
  }

  async answer(
    person: Resident,
    conversation: string,
    answer: Answer,
    device = this.#life.chance.pick(person.open),
  ): Promise<void> {
    if (device === undefined) return
    if (answer === 'block') await this.#forgetRequest(person, device, conversation)
    try {
      await say(device, conversation, answer)
    } finally {
      this.#note(person, conversation, answer, device)
    }
  }

  async delete(person: Resident, name: string): Promise<void> {
    const device = this.#life.chance.pick(person.open)
    if (device === undefined) return
    await this.#forgetRequest(person, device, `@${name}`)
    await device.do((one) => one.contacts.dismiss(name))
  }

  /**
   * Records that a user has sent a message in a conversation. That accepts the conversation, unless there is an earlier
   * decision.
   */
  wrote(person: Resident, conversation: string, device: Device): void {
    if (this.#made.has(keyOf(person.name, conversation))) return
    this.#note(person, conversation, 'accept', device)
  }

  #note({ name, owned }: Resident, conversation: string, answer: Answer, device: Device): void {
    const atMs = this.#life.town.time.elapsedMs
    const others = owned.filter((one) => one.device !== device && one.joinedAtMs < atMs)
    const open = new Set(others.map((one) => one.device))
    // Record the block at once: the user may go offline before the next daily check would notice it.
    if (answer === 'block') this.#wantedSinceMs.delete(keyOf(name, conversation))
    this.#made.set(keyOf(name, conversation), { answer, atMs, known: new Set([device]), open })
  }

  async #forgetRequest(person: Resident, device: Device, conversation: string): Promise<void> {
    const all = await device.do((one) => one.conversations())
    const row = all.find(({ key }) => key === conversation)
    if (row?.standing === 'request') this.#life.ledger.forget(conversation.slice(1), person.name)
  }

  /**
   * Runs once a day: checks that decisions have reached all devices, and lets online users accept some of their pending
   * requests. Requests from strangers are left to the `stranger` event.
   */
  async look(): Promise<void> {
    const { here, people, chance } = this.#life
    for (const person of here) {
      await this.#lookAtDevices(person)
      const wanted = new Set<string>()
      for (const device of person.open) {
        for (const row of await device.do((one) => one.conversations())) {
          const { key, standing, creator } = row
          if (standing === 'open') wanted.add(key)
          if (standing !== 'request') continue
          const made = this.#made.get(keyOf(person.name, key))
          const maker = people.find(({ name }) => name === creator)
          if (made?.open.has(device) || made?.answer === 'block') continue
          // The blocked strangers of `hostile-outsiders.ts` are not in `people`, so they are recognised by their names.
          if (maker?.isStranger || creator.startsWith('pest-') || chance.oneIn(3)) continue
          await this.#life.attempt(`${person.name} accepts`, () =>
            this.answer(person, key, 'accept', device),
          )
        }
      }
      this.#noteWanted(person.name, wanted)
    }
  }

  #noteWanted(person: string, wanted: ReadonlySet<string>): void {
    const now = new Set<string>()
    for (const conversation of wanted) {
      const isHidden = isPair(conversation) && this.isBlocked(person, conversation.slice(1))
      if (!isHidden) now.add(keyOf(person, conversation))
    }
    for (const key of this.#wantedSinceMs.keys()) {
      if (key.startsWith(`${person} `) && !now.has(key)) this.#wantedSinceMs.delete(key)
    }
    const nowMs = this.#life.town.time.elapsedMs
    for (const key of now) if (!this.#wantedSinceMs.has(key)) this.#wantedSinceMs.set(key, nowMs)
  }

  /** Reports decisions that a user made on one device and that have not reached their other devices in time. */
  async #lookAtDevices(person: Resident): Promise<void> {
    const { time } = this.#life.town
    for (const [key, { answer, atMs, known, open }] of this.#made) {
      if (!key.startsWith(`${person.name} `)) continue
      for (const device of open) {
        if (!person.owned.some((one) => one.device === device)) open.delete(device)
        if (device.openedAtMs === undefined) continue
        if (device.openedAtMs - atMs > toldWithinMs) open.delete(device)
        if (time.elapsedMs - Math.max(atMs, device.openedAtMs) <= patienceMs) continue
        open.delete(device)
        known.add(device)
        const conversation = key.slice(person.name.length + 1)
        if ((await isKnown(device, conversation, answer)) !== false) continue
        const [first] = known
        const sentence = `${first?.id} was told to ${answer} ${conversation.slice(0, 12)}, and ${device.id} does not know it`
        this.#life.fault({ kind: 'on one device', sentence, about: `${answer} on one device` })
        // A real user would repeat the decision on this device.
        await this.#life.attempt(`${person.name} says it again`, () =>
          say(device, conversation, answer),
        )
      }
    }
  }
}
