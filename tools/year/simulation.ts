/**
 * The main loop of the simulation. Day by day, users send each other messages while random events happen. At the end of
 * each day, the ledger checks every message.
 */

import type { ClientError } from '../../client/core/errors.js'
import { ContactDecisions } from './contact-decisions.js'
import { type ClientBuild, type Device, type StoreKind, storeKinds } from './device.js'
import { LifetimeChecker } from './disappearing-messages.js'
import type { ChangeProgress, RequestedChange } from './group-changes.js'
import { changeMsMax } from './group-changes.js'
import { type DailyWork, findWorkGrowth } from './growth.js'
import { checkRowCounts, logRowCounts, workOfDay } from './growth-checks.js'
import { DeliveryLedger, type SimulationFault } from './ledger.js'
import { MessageUpdates } from './message-updates.js'
import { observeDevice } from './observe-device.js'
import { isAloneSinceRestore, showsLostEdit } from './promises/excuse-conditions.js'
import { Judge } from './promises/judge.js'
import type { MailboxWatch } from './promises/mailbox-watch.js'
import { hasExpiredBeforeJoining } from './promises/released-faults.js'
import { showMs } from './promises/rules.js'
import { ReleasedAllowances, shortAbsenceMs } from './released-promises.js'
import type { DeviceMoment } from './rights.js'
import { createSeededRandom, type SeededRandom } from './seeded-random.js'
import { sendFromDevice } from './send-from-device.js'
import { SentFiles } from './sent-files.js'
import { dayMs, hourMs, minuteMs } from './simulated-time.js'
import { hasRight, listOpenGroups, SimulatedUser } from './simulated-user.js'
import type { LogOptions } from './simulation-state.js'
import type { SimulatedFederation } from './town.js'
import { forgedPrefix } from './traces.js'

/** A random event that happens besides ordinary messaging, such as a holiday or a node outage. */
export interface SimulationEvent {
  readonly name: string
  readonly describe: string
  /** The average number of days between two occurrences. */
  readonly everyDays: number
  /**
   * Performs the event.
   * @returns A description for the log, or undefined if nothing happened because no suitable user or node was
   *   available.
   */
  perform(life: Simulation): Promise<string | undefined>
}

export interface SimulationOptions extends LogOptions {
  readonly days: number
  readonly seed: number
  readonly store: StoreKind | 'mixed'
  readonly buffersRows?: boolean
  readonly people: number
  readonly messagesPerDay: number
  /** The factor by which events are more frequent than usual. */
  readonly often: number
  /** The events that can happen in this run. */
  readonly events: readonly SimulationEvent[]
  /** The watch of the nodes' mailboxes, which the six promises need. Without it, all devices are held to those of 0.3.0. */
  readonly mailboxes?: MailboxWatch | undefined
  /** The client of 0.3.0, which every third user then runs. */
  readonly released?: ClientBuild | undefined
}

/** A fault, with the day on which it first occurred and its number of occurrences. */
export interface CountedFault extends SimulationFault {
  readonly day: number
  times: number
}

const firstNames =
  'alice bob carol dave erin frank grace heidi ivan judy mallory niaj olivia peggy rupert sybil'
const peopleMax = 12
const strangersMax = 6

export class Simulation {
  readonly town: SimulatedFederation
  readonly options: SimulationOptions
  readonly chance: SeededRandom
  readonly people: SimulatedUser[] = []
  readonly faults = new Map<string, CountedFault>()
  readonly happened = new Map<string, number>()
  readonly warnings = new Map<string, number>()
  readonly ledger = new DeliveryLedger(
    (fault) => this.reportFault(fault),
    (name) => this.isHeldToRelease(name),
  )
  readonly allowances: ReleasedAllowances = new ReleasedAllowances(this)
  /** Undefined if all devices are held to the promises of 0.3.0. */
  readonly judge: Judge | undefined
  readonly decisions = new ContactDecisions(this)
  readonly updates = new MessageUpdates(this)
  readonly lifetimes = new LifetimeChecker(this)
  readonly files = new SentFiles(this)
  readonly retired = new Set<string>()
  today = 0
  texts = 0
  /** The time at which the last disruption that affected all users ended, such as an outage or a wrong clock. */
  stableSinceMs = 0
  /** The time at which a node last disappeared for good, with all messages that were stored there. */
  nodeLostAtMs = 0
  readonly #startMs: number
  readonly #scheduled: { readonly day: number; readonly work: () => Promise<unknown> }[] = []
  #markers = 0
  #unusedNames = firstNames.split(' ')

  constructor(town: SimulatedFederation, options: SimulationOptions) {
    this.town = town
    this.options = options
    this.chance = createSeededRandom(options.seed)
    this.#startMs = town.time.elapsedMs
    this.judge = options.mailboxes && new Judge(this, options.mailboxes)
  }

  #releasedBuildOf(name: string): ClientBuild | undefined {
    return firstNames.split(' ').indexOf(name) % 3 === 1 ? this.options.released : undefined
  }

  isHeldToRelease(name: string): boolean {
    return this.judge === undefined || this.#releasedBuildOf(name) !== undefined
  }

  get here(): readonly SimulatedUser[] {
    return this.people.filter(({ isHere }) => isHere)
  }

  reportFault(fault: SimulationFault): void {
    const known = this.faults.get(fault.about)
    if (known !== undefined) {
      known.times += 1
      return
    }
    this.faults.set(fault.about, { ...fault, day: this.today, times: 1 })
    this.options.tell(`day ${this.today}  FAULT  ${fault.sentence}`)
  }

  /** Returns a unique text for an attacker to use as a message or title. */
  nextForgeryMarkerText(): string {
    return `${forgedPrefix}${++this.#markers}`
  }

  /** Schedules `work` for the morning of the day that is `days` days from today. */
  scheduleAfterDays(days: number, work: () => Promise<unknown>): void {
    this.#scheduled.push({ day: this.today + days, work })
  }

  /**
   * Adds a user with one device, registered and online. Returns undefined if the maximum number of users is reached.
   * @param stranger The name of a stranger. Other users get a first name.
   */
  async addRegisteredUser(stranger?: string): Promise<SimulatedUser | undefined> {
    const alike = this.people.filter(({ isStranger }) => isStranger === (stranger !== undefined))
    if (alike.length >= (stranger === undefined ? peopleMax : strangersMax)) return undefined
    const name = stranger ?? this.#unusedNames.shift()
    if (name === undefined) return undefined
    const person = new SimulatedUser(name)
    const device = this.newDevice(name)
    await device.open()
    await device.runInSimulatedTime((rookery) => rookery.register(name))
    person.add(device, this.town.time.elapsedMs)
    this.people.push(person)
    return person
  }

  newDevice(name: string): Device {
    const { store } = this.options
    const device = this.town.device(name, store === 'mixed' ? this.#nextStoreKind() : store)
    device.build = this.#releasedBuildOf(name) ?? device.build
    device.buffersRows = this.options.buffersRows === true
    observeDevice(this, device, () => this.town.time.elapsedMs - this.#startMs)
    return device
  }

  currentMomentOfDevice({ id, openedAtMs }: Device): DeviceMoment {
    const nowMs = Date.now()
    return { device: id, nowMs, onlineSinceMs: nowMs - this.#stableOnlineDurationMs(openedAtMs) }
  }

  #stableOnlineDurationMs(sinceMs: number | undefined): number {
    const { elapsedMs } = this.town.time
    return elapsedMs - Math.max(sinceMs ?? elapsedMs, this.stableSinceMs)
  }

  async #groupChangeProgressOf({
    device: id,
    group: origin,
    atMs,
    isMade,
  }: RequestedChange): Promise<ChangeProgress | undefined> {
    const device = this.here.flatMap(({ open }) => open).find((one) => one.id === id)
    if (device === undefined) return undefined
    const groups = await device.runInSimulatedTime((rookery) => rookery.groups.list())
    const listed = groups.filter(({ key, standing, successor }) => {
      return (
        standing === 'open' &&
        !successor &&
        this.ledger.rights.firstGroupInSuccessorChain(key) === origin
      )
    })
    // 0.3.0 also lists a replaced group if it has missed the successor after that one.
    const group = (device.isReleased && listed.find(isMade)) || listed[0]
    const isNodeOff =
      this.judge?.facts.isPresentSequencerOff(device, origin) ??
      this.town.nodes.some(({ isOn }) => !isOn)
    const needsAdmin = isNodeOff && group !== undefined && !hasRight(group, device.name, 'manage')
    return {
      group,
      needsAdmin,
      needsMember:
        this.judge !== undefined &&
        isAloneSinceRestore(this.judge.facts, device, origin, changeMsMax),
      onlineMs: this.#stableOnlineDurationMs(Math.max(atMs, device.openedAtMs ?? 0)),
    }
  }

  /**
   * Sends a message from one of the user's open devices, and records it in the ledger.
   * @param to The recipient's name, or the key of a group.
   * @param length The minimum length in characters. By default the message is short.
   * @param file The content of a file to attach.
   * @returns The message's first line, which is unique, or undefined if it was not sent.
   */
  async sendAndTrackMessage(
    from: SimulatedUser,
    to: string,
    length = 0,
    file?: Uint8Array,
  ): Promise<string | undefined> {
    const device = this.chance.pick(from.open)
    return device && sendFromDevice(this, from, device, to, length, file)
  }

  /** Runs an action of a user, and reports a fault if it throws. */
  async runAndReportErrorAsFault(what: string, work: () => Promise<unknown>): Promise<void> {
    try {
      await work()
    } catch (error) {
      const { code = '', message } = error as ClientError
      this.reportFault({
        kind: 'failed',
        sentence: `${what}: ${code} ${message}`,
        about: `${what} ${code}`,
      })
    }
  }

  async runAllDays(): Promise<void> {
    const { days, people, events: occasions, tell } = this.options
    const { time } = this.town
    for (let i = 0; i < people; i++) await this.addRegisteredUser()
    const startedMs = time.wallMs()
    const work: DailyWork[] = []
    for (this.today = 1; this.today <= days; this.today++) {
      const stepsBefore = time.steps
      await this.#runDay(occasions)
      work.push(workOfDay(this, time.steps - stepsBefore))
      if (this.today % 30 === 0) await logRowCounts(this)
      if (this.today % 10 === 0 || this.today === days) {
        await checkRowCounts(this)
        const seconds = ((time.wallMs() - startedMs) / 1_000).toFixed(0)
        const facts = [
          `${seconds} s`,
          `${this.texts} texts`,
          `${time.steps - stepsBefore} steps today`,
          `${(process.memoryUsage().heapUsed / 2 ** 20).toFixed(0)} MiB`,
        ]
        tell(`day ${this.today}  ${facts.join(', ')}`)
      }
    }
    await this.#runQuietDaysAndFinalChecks()
    for (const [what, growth] of findWorkGrowth(work)) {
      const sentence = `There are ${growth.toFixed(1)} times as many ${what} as in the beginning.`
      this.reportFault({ kind: 'more work', sentence, about: what })
    }
  }

  async #runDay(events: readonly SimulationEvent[]): Promise<void> {
    const { time } = this.town
    const due = this.#scheduled.filter(({ day }) => day <= this.today)
    for (const one of due) {
      this.#scheduled.splice(this.#scheduled.indexOf(one), 1)
      await one.work()
    }
    for (const { name, everyDays, perform: happen } of events) {
      if (!this.chance.oneIn(everyDays / this.options.often)) continue
      await this.runAndReportErrorAsFault(name, async () => {
        const description = await happen(this)
        if (description === undefined) return
        this.happened.set(name, (this.happened.get(name) ?? 0) + 1)
        this.options.tell(`day ${this.today}  ${name}: ${description}`)
      })
    }
    for (const person of this.people) {
      const what = `${person.name} opens`
      await this.runAndReportErrorAsFault(what, () =>
        person.openAndCloseDevicesForDay(this.today, time.elapsedMs, shortAbsenceMs),
      )
    }
    await this.judge?.awaitDeadlines(showMs)
    await this.decisions.checkSyncAndAcceptRequests()
    await this.lifetimes.readUnreadOnRandomDevices()
    await this.#sendRandomMessagesForDay()
    const nightMs = Math.max(0, this.#startMs + this.today * dayMs - time.elapsedMs)
    await time.leap(nightMs)
    await time.pass(10_000)
    this.#checkDeliveries(nightMs)
    await this.lifetimes.reportOverdueMessages()
    await this.ledger.changes.reportOverdueChanges((change) => this.#groupChangeProgressOf(change))
  }

  async #sendRandomMessagesForDay(): Promise<void> {
    const { time } = this.town
    for (let i = 1; i <= this.options.messagesPerDay; i++) {
      const from = this.chance.pick(this.here)
      if (from === undefined) break
      const device = this.chance.pick(from.open)
      const groups =
        device !== undefined && this.chance.oneIn(3) ? await listOpenGroups(device) : []
      const to = this.chance.pick(this.people.filter((one) => one !== from && !one.isStranger))
      const group = this.chance.pick(groups)
      if (group !== undefined) await this.sendAndTrackMessage(from, group.key)
      else if (to !== undefined) await this.sendAndTrackMessage(from, to.name)
      if (this.chance.oneIn(2)) await this.updates.updateRandomMessage()
      await time.pass(this.chance.below(minuteMs))
      if (i % 4 === 0) await time.leap(this.chance.below(4) * hourMs)
    }
    if (this.judge !== undefined) return this.judge.awaitDeadlines()
    await time.leap(4 * hourMs)
    await time.pass(minuteMs)
  }

  #checkDeliveries(leapMs = 0): void {
    const nowMs = this.town.time.elapsedMs
    this.ledger.check((one, name) => ({
      ...this.allowances.deliveryConditionsOf(one, name, nowMs),
      leapMs,
    }))
    this.ledger.checkDeliveryToLateDevices((one, name) =>
      this.allowances.devicesToRecheckForMessage(one, name, nowMs),
    )
  }

  #storeCount = 0
  #nextStoreKind(): StoreKind {
    return storeKinds[this.#storeCount++ % storeKinds.length] ?? 'sqlite'
  }

  /**
   * Ends the run with four quiet days, in which all users are online, the network works and no new messages are sent.
   * Then runs the final checks.
   */
  async #runQuietDaysAndFinalChecks(): Promise<void> {
    const { time, nodes, network } = this.town
    network.restore()
    for (const node of nodes) if (!node.isOn && !node.isGone) await node.start()
    for (const person of this.people) {
      person.awayUntilDay = 0
      for (const one of person.owned) one.unusedUntilDay = 0
      await this.runAndReportErrorAsFault(`${person.name} opens`, () =>
        person.openAndCloseDevicesForDay(this.today, time.elapsedMs, shortAbsenceMs),
      )
    }
    for (let i = 0; i < 8; i++) {
      for (const device of this.here.flatMap(({ open }) => open))
        await device.acceptChangedContactKeys()
      if (this.judge !== undefined) await this.decisions.checkSyncAndAcceptRequests()
      await this.judge?.awaitDeadlines()
      await time.leap(12 * hourMs)
      // Hundreds of messages may still have to be sent, and none are sent during a leap, which is like a sleeping
      // machine. The judge waits for them only as long as necessary.
      await time.pass((this.judge === undefined ? 15 : 1) * minuteMs)
    }
    await this.judge?.awaitDeadlines()
    this.#checkDeliveries()
    await this.lifetimes.reportOverdueMessages()
    await this.ledger.changes.reportOverdueChanges((change) => this.#groupChangeProgressOf(change))
    await logRowCounts(this)
    // Old keys are deleted after a routine fetch at every home node, and none is made during a leap.
    await time.pass(showMs)
    await checkRowCounts(this, true)
    await this.updates.reportDifferencesOnDevices((update, reader) => {
      const view = this.judge?.facts.viewOf(reader)
      const written = this.ledger.find(update.text)
      if (written && this.judge && showsLostEdit(this.judge.facts, reader, written)) return true
      return view !== undefined && hasExpiredBeforeJoining(update, view)
    })
    await this.files.reportUnfinishedUploads()
  }
}
