/**
 * Simulates users who accept, block or delete contacts. As in real life, a user decides on one device only, and the
 * simulation checks that their other devices learn of the decision soon.
 */

import type { Device } from './device.js'
import type { DeliveryLedger, SimulationFault, TrackedMessage } from './ledger.js'
import { deliveryDeadlineMs, syncWindowMs } from './released-promises.js'
import { contactSubject } from './rights.js'
import type { SeededRandom } from './seeded-random.js'
import type { SimulatedUser } from './simulated-user.js'
import type { SimulatedFederation } from './town.js'

/** The parts of the simulation that its checkers need. */
export interface SimulationContext {
  readonly town: SimulatedFederation
  readonly chance: SeededRandom
  readonly ledger: DeliveryLedger
  readonly here: readonly SimulatedUser[]
  readonly people: readonly SimulatedUser[]
  readonly judge?: { check(): Promise<void> } | undefined
  reportFault(fault: SimulationFault): void
  runAndReportErrorAsFault(what: string, work: () => Promise<unknown>): Promise<unknown>
}

type Answer = 'accept' | 'block' | 'unblock'

interface ContactDecision {
  readonly answer: Answer
  readonly atMs: number
  /** The devices on which the decision was made, or on which it has been checked. */
  readonly known: Set<Device>
  /** The devices that have yet to be checked for the decision. */
  readonly open: Set<Device>
}

/** A decision waits for ten minutes on average before it leaves for the other devices. */
const unsentMs = 3_600_000
const isDirect = (conversation: string) => conversation.startsWith('@')
const keyOf = (person: string, conversation: string) => `${person} ${conversation}`

async function applyDecision(
  device: Device,
  conversation: string,
  answer: Answer,
): Promise<unknown> {
  if (!isDirect(conversation))
    return device.runInSimulatedTime((one) => one.groups.accept(conversation))
  const name = conversation.slice(1)
  return device.runInSimulatedTime(async ({ contacts }) => {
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
async function hasAppliedDecision(device: Device, conversation: string, answer: Answer) {
  if (answer === 'accept') {
    const all = await device.runInSimulatedTime((one) => one.conversations())
    const row = all.find(({ key }) => key === conversation)
    return row && row.standing !== 'request'
  }
  const contacts = await device.runInSimulatedTime((one) => one.contacts.list())
  const contact = contacts.find(({ name }) => conversation === `@${name}`)
  return contact && contact.isBlocked === (answer === 'block')
}

export class ContactDecisions {
  readonly #simulation: SimulationContext
  /** The latest decision, by user and conversation. */
  readonly #latest = new Map<string, ContactDecision>()
  readonly #acceptedSinceMs = new Map<string, number>()
  readonly #restores = new Map<Device, { readonly atMs: number; readonly savedAtMs: number }>()

  constructor(simulation: SimulationContext) {
    this.#simulation = simulation
  }

  isBlocked(person: string, name: string): boolean {
    return this.#latest.get(keyOf(person, `@${name}`))?.answer === 'block'
  }

  wasBlockedSince(person: string, name: string, sinceMs: number): boolean {
    const { answer, atMs = 0 } = this.#latest.get(keyOf(person, `@${name}`)) ?? {}
    return answer === 'block' || (answer === 'unblock' && atMs >= sinceMs)
  }

  /**
   * Handles the decisions that a restored folder has lost. A user with one device makes them again. Otherwise the
   * other device has to supply them.
   */
  async repeatAfterRestore(
    person: SimulatedUser,
    device: Device,
    savedAtMs: number,
  ): Promise<void> {
    this.#restores.set(device, { atMs: this.#simulation.town.time.elapsedMs, savedAtMs })
    for (const [key, { answer, atMs, known, open }] of this.#latest) {
      if (!key.startsWith(`${person.name} `) || atMs < savedAtMs) continue
      const conversation = key.slice(person.name.length + 1)
      if (person.open.length > 1) {
        known.delete(device)
        open.add(device)
      } else if ((await hasAppliedDecision(device, conversation, answer)) === undefined) {
        this.#latest.delete(key)
        this.#simulation.ledger.rights.recordBlockLost(
          contactSubject(person.name, conversation.slice(1)),
        )
      } else {
        // An acceptance may have followed an unblocking that is lost too.
        if (answer === 'accept' && (await hasAppliedDecision(device, conversation, 'block')))
          await applyDecision(device, conversation, 'unblock')
        await applyDecision(device, conversation, answer)
      }
    }
  }

  /**
   * Returns whether a name was unblocked on another device so recently that this device may not know yet. The daily
   * check verifies that it learns of it.
   */
  mayStillBlock(device: Device, name: string): boolean {
    const decision = this.#latest.get(keyOf(device.name, `@${name}`))
    return decision?.answer === 'unblock' && decision.open.has(device)
  }

  /** Forgets all decisions of a user, because a recovered name has no contacts: docs/devices.md, "24 words". */
  forgetAllDecisionsOf(person: string): void {
    for (const map of [this.#latest, this.#acceptedSinceMs]) {
      for (const key of map.keys()) if (key.startsWith(`${person} `)) map.delete(key)
    }
  }

  /**
   * Repeats a user's recent decisions on their remaining devices after a device is lost. A decision of the last hour,
   * such as blocking a name, may not have reached those devices: docs/devices.md, "A lost or stolen device".
   * That also holds for the decisions that a device has lost in a restore during that hour.
   */
  async repeatAfterLoss(person: SimulatedUser, lost: Device): Promise<void> {
    for (const device of person.open) {
      const restore = this.#restores.get(device)
      if (restore && this.#simulation.town.time.elapsedMs - restore.atMs <= unsentMs)
        await this.repeatAfterRestore(person, device, restore.savedAtMs)
    }
    for (const [key, { answer, atMs, known, open }] of this.#latest) {
      const [first] = known
      if (first !== lost || this.#simulation.town.time.elapsedMs - atMs > unsentMs) continue
      const conversation = key.slice(person.name.length + 1)
      for (const device of person.open.filter((one) => open.has(one))) {
        const isApplied = await hasAppliedDecision(device, conversation, answer)
        if (isApplied === false)
          await this.applyAndRecordDecision(person, conversation, answer, device)
        // The lost device's Welcome is refused. The chat then comes from its other name, as a request that the user accepts.
        else if (isApplied === undefined && answer === 'accept') open.delete(device)
      }
    }
  }

  /**
   * Returns whether a device must hide the messages of `name`, because it knows that its user has blocked that name.
   */
  mustHideBlockedSender(person: string, device: string, name: string): boolean {
    const decision = this.#latest.get(keyOf(person, `@${name}`))
    return decision?.answer === 'block' && [...decision.known].some(({ id }) => id === device)
  }

  /**
   * Returns for how long the recipient `name` has had the message's conversation accepted and unblocked, or 0 if it is
   * not.
   */
  acceptedDurationMs({ from, conversation }: TrackedMessage, name: string): number {
    const key = keyOf(name, isDirect(conversation) ? `@${from}` : conversation)
    const sinceMs = this.#acceptedSinceMs.get(key)
    return sinceMs === undefined ? 0 : this.#simulation.town.time.elapsedMs - sinceMs
  }

  async applyAndRecordDecision(
    person: SimulatedUser,
    conversation: string,
    answer: Answer,
    device = this.#simulation.chance.pick(person.open),
  ): Promise<void> {
    if (device === undefined) return
    // A recovery since the block has erased the contact.
    if (
      answer === 'unblock' &&
      !this.#latest.has(keyOf(person.name, conversation)) &&
      (await hasAppliedDecision(device, conversation, answer)) === undefined
    )
      return
    // The judge has to see which messages were held back until now.
    if (isDirect(conversation)) await this.#simulation.judge?.check()
    if (answer === 'block') await this.#excuseMessagesOfRequest(person, device, conversation)
    try {
      await applyDecision(device, conversation, answer)
    } finally {
      this.#recordDecision(person, conversation, answer, device)
    }
  }

  async dismissContact(person: SimulatedUser, name: string): Promise<void> {
    const device = this.#simulation.chance.pick(person.open)
    if (device === undefined) return
    await this.#excuseMessagesOfRequest(person, device, `@${name}`)
    await device.runInSimulatedTime((one) => one.contacts.dismiss(name))
  }

  /**
   * Records that a user has sent a message in a conversation. That accepts the conversation, unless there is an earlier
   * decision.
   */
  recordSend(person: SimulatedUser, conversation: string, device: Device): void {
    if (this.#latest.has(keyOf(person.name, conversation))) return
    this.#recordDecision(person, conversation, 'accept', device)
  }

  #recordDecision(
    { name, owned }: SimulatedUser,
    conversation: string,
    answer: Answer,
    device: Device,
  ): void {
    const atMs = this.#simulation.town.time.elapsedMs
    const others = owned.filter((one) => one.device !== device && one.joinedAtMs < atMs)
    const open = new Set(others.map((one) => one.device))
    // Record the block at once: the user may go offline before the next daily check would notice it.
    if (answer === 'block') this.#acceptedSinceMs.delete(keyOf(name, conversation))
    this.#latest.set(keyOf(name, conversation), { answer, atMs, known: new Set([device]), open })
  }

  async #excuseMessagesOfRequest(
    person: SimulatedUser,
    device: Device,
    conversation: string,
  ): Promise<void> {
    const all = await device.runInSimulatedTime((one) => one.conversations())
    const row = all.find(({ key }) => key === conversation)
    if (row?.standing === 'request')
      this.#simulation.ledger.forget(conversation.slice(1), person.name)
  }

  /**
   * Runs once a day: checks that decisions have reached all devices, and lets online users accept some of their pending
   * requests. Requests from strangers are left to the `stranger` event.
   */
  async checkSyncAndAcceptRequests(): Promise<void> {
    const { here, people, chance } = this.#simulation
    for (const person of here) {
      await this.#checkOtherDevices(person)
      const accepted = new Set<string>()
      for (const device of person.open) {
        for (const row of await device.runInSimulatedTime((one) => one.conversations())) {
          const { key, standing, creator } = row
          if (standing === 'open') accepted.add(key)
          if (standing !== 'request') continue
          const decision = this.#latest.get(keyOf(person.name, key))
          const initiator = people.find(({ name }) => name === creator)
          if (decision?.open.has(device) || decision?.answer === 'block') continue
          // The blocked strangers of `hostile-outsiders.ts` are not in `people`, so they are recognised by their names.
          if (initiator?.isStranger || creator.startsWith('pest-') || chance.oneIn(3)) continue
          await this.#simulation.runAndReportErrorAsFault(`${person.name} accepts`, () =>
            this.applyAndRecordDecision(person, key, 'accept', device),
          )
        }
      }
      this.#recordAccepted(person.name, accepted)
    }
  }

  #recordAccepted(person: string, accepted: ReadonlySet<string>): void {
    const now = new Set<string>()
    for (const conversation of accepted) {
      const isHidden = isDirect(conversation) && this.isBlocked(person, conversation.slice(1))
      if (!isHidden) now.add(keyOf(person, conversation))
    }
    for (const key of this.#acceptedSinceMs.keys()) {
      if (key.startsWith(`${person} `) && !now.has(key)) this.#acceptedSinceMs.delete(key)
    }
    const nowMs = this.#simulation.town.time.elapsedMs
    for (const key of now)
      if (!this.#acceptedSinceMs.has(key)) this.#acceptedSinceMs.set(key, nowMs)
  }

  /** Reports decisions that a user made on one device and that have not reached their other devices in time. */
  async #checkOtherDevices(person: SimulatedUser): Promise<void> {
    const { time } = this.#simulation.town
    for (const [key, { answer, atMs, known, open }] of this.#latest) {
      if (!key.startsWith(`${person.name} `)) continue
      for (const device of open) {
        if (!person.owned.some((one) => one.device === device)) open.delete(device)
        if (device.openedAtMs === undefined) continue
        if (device.openedAtMs - atMs > syncWindowMs) open.delete(device)
        if (time.elapsedMs - Math.max(atMs, device.openedAtMs) <= deliveryDeadlineMs) continue
        open.delete(device)
        known.add(device)
        const conversation = key.slice(person.name.length + 1)
        if ((await hasAppliedDecision(device, conversation, answer)) !== false) continue
        const [first] = known
        const sentence = `${first?.id} was told to ${answer} ${conversation.slice(0, 12)}, and ${device.id} does not know it`
        this.#simulation.reportFault({
          kind: 'on one device',
          sentence,
          about: `${answer} on one device`,
        })
        // A real user would repeat the decision on this device.
        await this.#simulation.runAndReportErrorAsFault(`${person.name} says it again`, () =>
          applyDecision(device, conversation, answer),
        )
      }
    }
  }
}
