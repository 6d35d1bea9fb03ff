/** Checks that each message is shown on each device in time (promises 1 and 2). */

import type { Device } from '../device.js'
import type { TrackedMessage } from '../ledger.js'
import { dayMs, hourMs } from '../simulated-time.js'
import {
  hasDisappearedFor,
  hasWriterLeft,
  isInErasedGroup,
  isRejoiningWithoutSequencer,
  isRepairCutOff,
  waiverBySuccessor,
} from './excuse-conditions.js'
import { type Arrival, type Facts, isDirect, keyOf } from './facts.js'
import { awake, running } from './online-times.js'
import {
  isResentInOldEpoch,
  lacksCommitOfReleased,
  lacksExpiredWelcome,
  lacksUndatedTakeover,
} from './released-faults.js'
import {
  type Excuse,
  joinMs,
  outboxMs,
  type Postponement,
  releasedSuccessorMs,
  repairAnswersMax,
  repairCharactersMax,
  requestLimits,
  showMs,
  turnMs,
  type Waiver,
} from './rules.js'
import { describeMessage, type Expectation, type Verdicts } from './verdicts.js'

export interface WrittenMessage extends TrackedMessage {
  readonly writer: Device
  /** The names that must get the message, including its author. */
  readonly names: readonly string[]
  /** The devices that those names had when the message was written. */
  readonly readers: readonly Device[]
  /** The names that may get the message, which includes those whose invitation or removal was under way. */
  readonly permitted: readonly string[]
  readonly characters: number
}

interface ExpectedMessage extends Expectation {
  readonly message: WrittenMessage
  readonly reader: Device
  /** Envelopes that the reader fetched before this time do not count: it held them back, or lost them with its folder. */
  fetchedSinceMs: number
}

interface Repair {
  readonly atMs: number
  readonly characters: number
}

export class DeliveryChecks {
  readonly #expected = new Map<string, ExpectedMessage>()
  /** The messages that each name has sent to each chat, and their characters. */
  readonly #volumes = new Map<string, { readonly messages: number; readonly characters: number }>()
  /** The missed messages that have been supplied, by reader, author and chat. */
  readonly #repairs = new Map<string, Repair[]>()

  constructor(
    private readonly facts: Facts,
    private readonly verdicts: Verdicts,
  ) {}

  get open(): Expectation[] {
    return [...this.#expected.values()]
  }

  recordWritten(message: WrittenMessage): void {
    const key = `${message.from} ${message.conversation}`
    const { messages = 0, characters = 0 } = this.#volumes.get(key) ?? {}
    this.#volumes.set(key, { messages: messages + 1, characters: characters + message.characters })
    for (const reader of message.readers)
      if (reader !== message.writer) this.expect(message, reader, message.atMs)
  }

  expect(message: WrittenMessage, reader: Device, sinceMs: number): void {
    const subject = `${message.text} ${reader.id}`
    if (reader.isReleased) this.verdicts.excuse('0.3.0', subject)
    else this.#expected.set(subject, { message, reader, sinceMs, fetchedSinceMs: sinceMs })
  }

  check(): void {
    for (const [subject, expected] of this.#expected)
      if (this.#isDecided(expected, subject)) this.#expected.delete(subject)
  }

  /** Returns whether a device may hold a message back, because its user does not want to hear from the writer. */
  isHeld(message: WrittenMessage, reader: Device): boolean {
    const { facts } = this
    const { decisions, ledger, updates } = facts.simulation
    const { from, conversation } = message
    if (from === reader.name) return false
    if (
      isDirect(conversation) &&
      decisions.wasBlockedSince(reader.name, from, facts.nowMs - hourMs)
    )
      return true
    const chat = facts.chatOn(reader, facts.chatKeyFor(reader, message))
    if (chat?.standing === 'open') return false
    // The messages and updates of all writers in a group count towards one limit.
    if (
      chat?.kind === 'group' &&
      facts.viewOf(reader).countShownIn(chat.key) + updates.countIn(chat.key) >=
        requestLimits.messages
    )
      return true
    if (isDirect(conversation) && ledger.hasDeletedChat(reader.name, from)) return true
    const { messages = 0, characters = 0 } = this.#volumes.get(`${from} ${conversation}`) ?? {}
    return messages > requestLimits.messages || characters > requestLimits.characters
  }

  /** Returns whether a message has come late, in a gap so large that its edit may still wait for the author's daily limit. */
  isInLargeGap(message: WrittenMessage, reader: Device): boolean {
    const { shownAtMs = 0 } = this.facts.viewOf(reader).copies.get(message.text) ?? {}
    return shownAtMs - message.atMs > dayMs && this.#mayAuthorPause(message, reader)
  }

  #isDecided(expected: ExpectedMessage, subject: string): boolean {
    const { facts, verdicts } = this
    const { message, reader } = expected
    const shownAtMs = facts.viewOf(reader).copies.get(message.text)?.shownAtMs
    const isHeld = this.isHeld(message, reader)
    if (isHeld || expected.postponedBy === 'held') expected.fetchedSinceMs = facts.nowMs
    const fetchDueAtMs = isHeld ? Infinity : this.#fetchDueAtMs(expected)
    if (
      shownAtMs !== undefined &&
      shownAtMs - message.atMs > dayMs &&
      !this.#wasFetched(expected, shownAtMs)
    )
      this.#recentRepairsOf(message, reader).push({
        atMs: shownAtMs,
        characters: message.characters,
      })
    if (shownAtMs !== undefined && shownAtMs <= fetchDueAtMs) return true
    const waiver = this.#waiverOf(expected) ?? this.#repairWaiverOf(expected, fetchDueAtMs)
    if (waiver !== undefined) {
      verdicts.excuse(waiver, subject)
      return true
    }
    const details = `${describeMessage(message)} on ${reader.id}`
    const scope = `${reader.id} ${facts.chatKeyFor(reader, message)}`
    const excuse = isHeld ? 'held' : this.#postponementOf(expected)
    const isPostponed = verdicts.postpone(expected, excuse, subject)
    // A device that has not joined cannot decrypt its envelopes, and gets the deadline of a missed message.
    if (excuse === 'joining') expected.fetchedSinceMs = facts.nowMs
    else if (verdicts.isOverdue(fetchDueAtMs)) {
      verdicts.report(1, 'not shown after five minutes', scope, details)
      expected.fetchedSinceMs = Infinity
    }
    if (shownAtMs !== undefined) return true
    if (isPostponed) return false
    if (this.#isSendingOverdue(expected)) verdicts.report(2, 'not sent', scope, details)
    if (!verdicts.isOverdue(this.#repairDueAtMs(expected))) return false
    verdicts.report(2, 'still missing', scope, details)
    return true
  }

  #wasFetched({ message, reader, fetchedSinceMs }: ExpectedMessage, shownAtMs: number): boolean {
    return this.facts
      .arrivalsOf(message.text, reader)
      .some(
        ({ atMs, droppedAtMs, isWaiting }) =>
          !isWaiting && atMs >= fetchedSinceMs && droppedAtMs > shownAtMs,
      )
  }

  #mayAuthorPause(message: WrittenMessage, reader: Device): boolean {
    const { facts } = this
    const { writer, conversation } = message
    const repairs = this.#recentRepairsOf(message, reader)
    return (
      repairs.reduce((sum, one) => sum + one.characters, 0) > repairCharactersMax ||
      (facts.viewOf(writer).forgotten.size > 0 &&
        facts.countRepairsSince(writer, conversation, reader, facts.nowMs - 2 * dayMs) >
          repairAnswersMax)
    )
  }

  #recentRepairsOf(message: WrittenMessage, reader: Device): Repair[] {
    const key = `${reader.id} ${message.from} ${message.conversation}`
    const recent = (this.#repairs.get(key) ?? []).filter(
      ({ atMs }) => this.facts.nowMs - atMs < 2 * dayMs,
    )
    this.#repairs.set(key, recent)
    return recent
  }

  /** Returns when the reader has been online for five minutes with a node that had the message for it. */
  #fetchDueAtMs({ message, reader, fetchedSinceMs }: ExpectedMessage): number {
    const { facts } = this
    const deadlines = facts.arrivalsOf(message.text, reader).map((arrival) => {
      if (arrival.atMs < fetchedSinceMs && !arrival.isWaiting) return Infinity
      const sinceMs = Math.max(arrival.atMs, fetchedSinceMs)
      const dueAtMs = facts.online.afterTogether([reader.id, arrival.node, awake], sinceMs, showMs)
      if (dueAtMs >= arrival.droppedAtMs) return Infinity
      const { shownAtMs = facts.nowMs } = facts.viewOf(reader).copies.get(message.text) ?? {}
      if (shownAtMs >= dueAtMs)
        arrival.excuse ??= this.#unreadableExcuseOf(message, reader, arrival, dueAtMs)
      if (arrival.excuse === undefined) return dueAtMs
      this.verdicts.excuse(arrival.excuse, `${message.text} ${reader.id}`)
      return Infinity
    })
    return Math.min(...deadlines)
  }

  /** Returns why a device cannot use an envelope without help. The message then has the deadline of a missed one. */
  #unreadableExcuseOf(
    message: WrittenMessage,
    reader: Device,
    arrival: Arrival,
    dueAtMs: number,
  ): Excuse | undefined {
    const { facts } = this
    const { writer, readers } = message
    const { group, epoch, atMs } = arrival
    const view = facts.viewOf(reader)
    const isBeforeJoin = epoch < (view.firstEpochOf(group) ?? Infinity)
    // Nodes do not keep the Welcome of a client of 0.3.0 for longer than a message.
    if (isBeforeJoin && readers.some(({ isReleased }) => isReleased)) return '0.3.0'
    const released = facts.allDevices
      .filter((one) => one.isReleased)
      .map((one) => facts.viewOf(one))
    const fetchedAtMs = facts.online.afterTogether([reader.id], atMs, showMs)
    if (lacksExpiredWelcome(released, arrival, { device: keyOf(reader), view }, fetchedAtMs))
      return '0.3.0'
    if (isResentInOldEpoch(writer, arrival, view)) return '0.3.0'
    if (facts.isSequencerOff(group) && lacksCommitOfReleased(message, arrival, view, dueAtMs))
      return '0.3.0'
    if (lacksUndatedTakeover(facts.formerViews, arrival, view, dueAtMs)) return '0.3.0'
    if (isInErasedGroup(facts, reader, arrival, [writer, ...readers], dueAtMs)) return 'alone'
    // An envelope from before the join stays unreadable, however long the device then waits for a member to come online.
    const triedAtMs = isBeforeJoin ? fetchedAtMs : dueAtMs
    if (facts.wasInvitedByFormerDevice(reader, group, triedAtMs)) return 'unverifiable'
    if (!facts.isOwned(writer) && !view.knownDevices.has(keyOf(writer))) return 'unverifiable'
    const needsLog = facts.hasJustReturned(reader, dueAtMs) || facts.hasJustReturned(writer, atMs)
    return needsLog && facts.isSequencerOff(group) ? 'log off' : undefined
  }

  /** Returns whether the writer has been online for a turn, and the message has reached no mailbox at all. */
  #isSendingOverdue({ message, reader, sinceMs }: ExpectedMessage): boolean {
    const { facts } = this
    const { text, writer, readers, from } = message
    if (writer.isReleased || reader.name === from || !facts.viewOf(writer).shown(text)) return false
    if (readers.some((one) => facts.arrivalsOf(text, one).length > 0)) return false
    const dueAtMs = facts.online.afterTogether([writer.id, reader.id, running], sinceMs, turnMs)
    if (!this.verdicts.isOverdue(dueAtMs)) return false
    // If the mailbox has refused the writer until a message expired, that message has the deadline of a missed one.
    if (facts.wasRefusedInDayBefore(writer, reader.name, message.atMs + outboxMs)) {
      this.verdicts.excuse('mailbox full', `${text} ${reader.id}`)
      return false
    }
    // The writer learns of a new device only by its next lookup. The deadline of a missed message covers that.
    const isNew = facts.viewOf(reader).sinceMs > message.atMs - hourMs
    if (!isNew || facts.viewOf(writer).knownDevices.has(keyOf(reader))) return true
    this.verdicts.excuse('joining', `${text} ${reader.id}`)
    return false
  }

  /** A repair has four turns: a supplier reveals the gap, the reader asks, the supplier answers, and the reader fetches. */
  #repairDueAtMs(expected: ExpectedMessage): number {
    const { facts } = this
    const { message, reader, sinceMs } = expected
    const deadlines = this.#suppliersOf(expected).map((supplier) => {
      const { shownAtMs = 0 } = facts.viewOf(supplier).copies.get(message.text) ?? {}
      const turns = [supplier.id, reader.id, supplier.id, reader.id]
      return facts.online.afterTurns(turns, Math.max(sinceMs, shownAtMs), turnMs)
    })
    return Math.min(...deadlines)
  }

  /** Returns the devices of the author and of the reader's own name that have the message. */
  #suppliersOf({ message, reader }: ExpectedMessage): Device[] {
    const { facts } = this
    if (message.writer.isReleased) return []
    const names = hasWriterLeft(facts, message) ? [reader.name] : [reader.name, message.from]
    return names
      .flatMap((name) => facts.devicesOf(name))
      .filter((device) => {
        const copy = facts.viewOf(device).shown(message.text)
        return copy !== undefined && !copy.isAfterRemoval
      })
  }

  /** Returns whether the writing device is gone, and all that can supply its message have yet to accept the reader's changed key. */
  #doSuppliersAwaitKey(expected: ExpectedMessage): boolean {
    const { facts } = this
    const { message, reader } = expected
    if (facts.isOwned(message.writer)) return false
    const suppliers = this.#suppliersOf(expected)
    return (
      suppliers.length > 0 && suppliers.every((one) => facts.awaitsKeyDecision(one, [reader.name]))
    )
  }

  #waiverOf(expected: ExpectedMessage): Waiver | undefined {
    const { message, reader } = expected
    // A reader cannot verify a device that its name no longer lists, so another device has to vouch for the message.
    if (!this.facts.isOwned(message.writer) && this.#suppliersOf(expected).length === 0)
      return 'device gone'
    if (!this.facts.isOwned(reader)) return 'device gone'
    if (this.facts.simulation.lifetimes.hasEndedForAuthor(reader.name, message.text))
      return 'deleted'
    return (
      this.facts.simulation.ledger.waiverOf(message, reader.name) ??
      waiverBySuccessor(this.facts, message, reader.name)
    )
  }

  /** Returns why nobody has to supply a message that is in none of the reader's mailboxes. */
  #repairWaiverOf(expected: ExpectedMessage, fetchDueAtMs: number): Waiver | undefined {
    const { facts } = this
    const { message, reader } = expected
    const isWaiting = facts.arrivalsOf(message.text, reader).some((one) => one.isWaiting)
    const mayBeOnItsWay = facts.nowMs - message.atMs < dayMs
    if (isWaiting || mayBeOnItsWay || fetchDueAtMs < Infinity) return undefined
    if (hasDisappearedFor(facts, reader.name, message.text)) return 'deleted'
    if (this.#suppliersOf(expected).length > 0) return undefined
    if (message.writer.isReleased) return '0.3.0'
    return hasWriterLeft(facts, message) ? 'writer left' : 'no copy'
  }

  #needsAbsentAdmin({ message, reader }: ExpectedMessage, chat: string): boolean {
    const { writer, readers, atMs } = message
    const { facts } = this
    const admins = facts.chatOn(writer, chat)?.roles?.admins
    if (admins === undefined || !readers.some(({ isReleased }) => isReleased)) return false
    const needsSuccessor = facts.isPresentSequencerOff(writer, chat)
    const isReplacingSequencer = ({ id, isReleased }: Device): boolean =>
      isReleased &&
      needsSuccessor &&
      facts.online.afterTogether([id], atMs, releasedSuccessorMs) > facts.nowMs
    return !admins
      .flatMap((name) => facts.devicesOf(name))
      .filter((one) => !isReplacingSequencer(one) && !facts.awaitsKeyDecision(one, [reader.name]))
      .some((one) => one.isOpen && facts.chatOn(one, chat))
  }

  /** Returns whether no device of a restored reader's name shares a chat with a writer, who has not written in the lost one since. */
  #isUntraceable(writer: Device, reader: Device, conversation: string): boolean {
    const { facts } = this
    const { sinceMs, chatsBeforeRestore } = facts.viewOf(reader)
    // Another device of the name can also point to a chat that is still a request.
    const knowsWriter = (device: Device): boolean =>
      facts
        .chatsOn(device)
        .some(
          ({ standing, members }) =>
            (standing === 'open' || device !== reader) && members.includes(writer.name),
        )
    return (
      chatsBeforeRestore.size > 0 &&
      (facts.viewOf(writer).sentAtMs.get(conversation) ?? 0) < sinceMs &&
      !facts.devicesOf(reader.name).some(knowsWriter)
    )
  }

  #postponementOf(expected: ExpectedMessage): Postponement | undefined {
    const { message, reader } = expected
    const { facts } = this
    const { text, writer, conversation, from, atMs } = message
    const chat = facts.chatKeyFor(reader, message)
    // A direct chat comes with its first message, unless the device has lost it with its folder.
    const hasJoined =
      facts.chatOn(reader, chat) ||
      (isDirect(conversation) && !facts.viewOf(reader).chatsBeforeRestore.has(chat))
    if (!hasJoined && this.#isUntraceable(writer, reader, conversation)) return 'untraceable'
    const isOnline = facts.online.isOnline(reader.id)
    if (
      !hasJoined &&
      isOnline &&
      facts.online.afterTogether([reader.id], atMs, joinMs) > facts.nowMs
    )
      return 'joining'
    if ([reader, writer].some((one) => isRejoiningWithoutSequencer(facts, one, conversation)))
      return 'rejoining'
    if (
      facts.awaitsKeyDecision(writer, message.permitted) ||
      facts.awaitsKeyDecision(reader, [from]) ||
      this.#doSuppliersAwaitKey(expected)
    )
      return 'key changed'
    if (isDirect(conversation) && facts.simulation.decisions.isBlocked(from, reader.name))
      return 'held'
    if (!hasJoined && this.#needsAbsentAdmin(expected, chat)) return 'older group'
    const isRequest = facts.isRequestOn(reader, chat)
    if (isRequest && reader.isOpen) return 'not accepted'
    const waiting = facts.arrivalsOf(text, reader).filter(({ isWaiting }) => isWaiting)
    const nodesOff = facts.simulation.town.nodes.filter(({ isOn, isGone }) => !isOn && !isGone)
    if (nodesOff.some(({ directory }) => waiting.some(({ node }) => node === directory)))
      return 'node off'
    if (isRepairCutOff(facts, writer, conversation, reader)) return 'node off'
    const needsLog = facts.hasJustReturned(reader, facts.nowMs)
    if (needsLog && facts.arrivalsOf(text, reader).some(({ group }) => facts.isSequencerOff(group)))
      return 'log off'
    if (this.#mayAuthorPause(message, reader)) return 'large gap'
    const isFull = facts.nowMs - (facts.fullAtMs.get(reader.name) ?? -Infinity) < hourMs
    return isFull && waiting.length === 0 ? 'mailbox full' : undefined
  }
}
