/** Holds every device of the current version to the six promises of `rules.ts`. */

import type { RowChange } from '../../../client/messaging/store/message-store.js'
import type { Device } from '../device.js'
import type { TrackedMessage } from '../ledger.js'
import { hourMs, minuteMs } from '../simulated-time.js'
import { AgreementChecks } from './agreement-checks.js'
import { DeliveryChecks } from './delivery-checks.js'
import { Facts, isDirect, type JudgedSimulation, keyOf } from './facts.js'
import { GroupChecks } from './group-checks.js'
import { HistoryChecks } from './history-checks.js'
import type { MailboxWatch } from './mailbox-watch.js'
import { countedLeapMs } from './online-times.js'
import { ReceiptChecks } from './receipt-checks.js'
import { isBeingSupplied, isLostInFullMailbox, isOvertakenByCommits } from './released-faults.js'
import { ownCopyMs, showMs } from './rules.js'
import { type Expectation, Verdicts } from './verdicts.js'

/** The longest wait for deadlines at one time. It exceeds the four turns of a repair. */
const waitMsMax = 4 * hourMs
/** The time after each leap in which programs do the work that has become due. */
const workMs = minuteMs / 3

export class Judge {
  readonly facts: Facts
  readonly verdicts: Verdicts
  readonly #deliveries: DeliveryChecks
  readonly #receipts: ReceiptChecks
  readonly #histories: HistoryChecks
  readonly #agreement: AgreementChecks
  readonly #groups: GroupChecks

  constructor(simulation: JudgedSimulation, mailboxes: MailboxWatch) {
    const facts = new Facts(simulation, mailboxes)
    const verdicts = new Verdicts(simulation.town.time, (fault) => simulation.reportFault(fault))
    this.facts = facts
    this.verdicts = verdicts
    this.#deliveries = new DeliveryChecks(facts, verdicts)
    this.#receipts = new ReceiptChecks(facts, verdicts)
    this.#histories = new HistoryChecks(facts, verdicts, (message, reader) =>
      this.#deliveries.isHeld(message, reader),
    )
    this.#agreement = new AgreementChecks(facts, verdicts, (message, reader) =>
      this.#deliveries.isInLargeGap(message, reader),
    )
    this.#groups = new GroupChecks(facts, verdicts)
  }

  /** The expected messages and receipts that are neither met, waived nor overdue. */
  get undecided(): {
    readonly messages: readonly Expectation[]
    readonly receipts: readonly Expectation[]
  } {
    return { messages: this.#deliveries.open, receipts: this.#receipts.open }
  }

  /** Whether a full mailbox has cost a reader the message with that first line: for good on 0.3.0, and otherwise for one turn. */
  isLostInFullMailbox(text: string, reader: Device): boolean {
    const { facts } = this
    const evictedAtMs = facts.evictedAtMs.get(keyOf(reader))
    return facts
      .arrivalsOf(text, reader)
      .some(
        (arrival) =>
          isLostInFullMailbox(reader, facts.viewOf(reader), arrival, evictedAtMs) ||
          isBeingSupplied(facts.online, reader.id, arrival, facts.nowMs),
      )
  }

  /** Whether commits have overtaken every envelope of the message with that first line, for a reader on 0.3.0. */
  isOvertakenByCommits(text: string, reader: Device): boolean {
    const arrivals = this.facts.arrivalsOf(text, reader)
    const view = this.facts.viewOf(reader)
    return arrivals.length > 0 && arrivals.every((one) => isOvertakenByCommits(reader, view, one))
  }

  recordWritten(tracked: TrackedMessage, writer: Device, characters: number): void {
    const { facts } = this
    const { conversation, from, fates } = tracked
    const listed = [from, ...fates.keys()]
    const members = isDirect(conversation) ? listed : facts.membersOf(conversation)
    // A member counts once the writer lists it or it has joined, so a writer with an outdated list excuses nothing.
    // A closed device still shows the group of an earlier membership while a new invitation is pending.
    const { pending } = facts.simulation.ledger.changes
    const hasJoined = (name: string): boolean =>
      !pending.some(
        ({ group, topic }) => group === facts.originOf(conversation) && topic === name,
      ) &&
      facts.devicesOf(name).some((device) => facts.chatOn(device, facts.originOf(conversation)))
    const isRightful = members.includes(from)
    if (!isRightful) this.verdicts.excuse('writer left', tracked.text)
    const names = members.filter((name) => isRightful && (listed.includes(name) || hasJoined(name)))
    const readers = names.flatMap((name) => facts.devicesOf(name))
    const permitted = [...new Set([...listed, ...members])]
    const message = { ...tracked, writer, names, readers, permitted, characters }
    for (const checks of [this.#deliveries, this.#receipts, this.#histories])
      checks.recordWritten(message)
  }

  /** Records that a device has only these rows now, and expects the messages that it has lost to come again. */
  recordRestore(device: Device, rows: readonly RowChange[], savedAtMs: number): void {
    const { facts } = this
    facts.recordRestore(device, rows, savedAtMs)
    for (const message of this.#histories.messages) {
      if (message.readers.includes(device) && !facts.viewOf(device).copies.has(message.text))
        this.#deliveries.expect(message, device, facts.nowMs)
    }
  }

  /** Waits for a message that was just written to appear on its author's other device, which is in use (promise 6). */
  async expectOwnCopy(head: string, device: Device): Promise<void> {
    const { facts } = this
    const { time, nodes } = facts.simulation.town
    const isShown = (): boolean => facts.viewOf(device).copies.has(head)
    await time.pass(ownCopyMs)
    // A client notices by a timeout that a node has just stopped, and by its next retry that one is back.
    const isNodeBack = nodes.some(
      ({ stoppedAtMs, startedAtMs }) => stoppedAtMs > 0 && facts.nowMs - startedAtMs < showMs,
    )
    const isNodeOff = nodes.some(
      ({ isOn, stoppedAtMs }) => !isOn && facts.nowMs - stoppedAtMs <= hourMs,
    )
    // A node whose clock jumps forward ends its sessions, like one that restarts.
    const isClockSet = nodes.some(
      ({ clockSetAtMs = -Infinity }) => facts.nowMs - clockSetAtMs < showMs,
    )
    if (!isShown() && (isClockSet || isNodeBack || isNodeOff)) {
      this.verdicts.excuse('node off', `own copy ${head}`)
      await time.pass(showMs)
    }
    if (isShown()) return
    if (device.isReleased) this.verdicts.excuse('0.3.0', `own copy ${head}`)
    else this.verdicts.report(6, 'own message late', device.name, `'${head}' on ${device.id}`)
  }

  async check(): Promise<void> {
    await this.facts.refresh()
    this.verdicts.nextDeadlineMs = Infinity
    await this.#groups.check()
    this.#deliveries.check()
    this.#receipts.check()
    this.#histories.check()
    this.#agreement.check(this.#histories.messages)
  }

  /**
   * Advances the clock until everything that is due within `withinMs` has happened or is reported. The clock leaps only
   * while no device is busy with messages and no deadline is near, because programs do no work during a leap.
   */
  async awaitDeadlines(withinMs: number = waitMsMax): Promise<void> {
    const { facts, verdicts } = this
    const { time } = facts.simulation.town
    const endMs = facts.nowMs + withinMs
    for (await this.check(); verdicts.nextDeadlineMs <= endMs; await this.check()) {
      if (verdicts.nextDeadlineMs > facts.nowMs + showMs) await time.leap(countedLeapMs)
      do await time.pass(workMs)
      while (facts.nowMs - facts.changedAtMs < workMs / 4 && facts.nowMs < endMs)
    }
  }
}
