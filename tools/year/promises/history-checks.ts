/** Checks a device's history: the order of its messages, those that must not be there, and the notes about gaps. */

import type { Message } from '../../../client/messaging/events.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { Device } from '../device.js'
import { dayMs } from '../simulated-time.js'
import type { WrittenMessage } from './delivery-checks.js'
import type { DeviceView } from './device-view.js'
import {
  countUnansweredLosses,
  hasDisappearedFor,
  hasWriterLeft,
  isLostWithItsWriter,
  lacksNumbersOfFormerDevice,
  waitsForAbandonedMember,
} from './excuse-conditions.js'
import { type Arrival, type Facts, isDirect, keyOf } from './facts.js'
import { running } from './online-times.js'
import { mayBeResentToNewDevice } from './released-faults.js'
import { type Excuse, turnMs } from './rules.js'
import { describeMessage, type Verdicts } from './verdicts.js'

/** The messages that one device has written to one chat, oldest first. */
type Stream = readonly WrittenMessage[]

interface Gaps {
  /** The number of runs of messages that the device lacks, whatever the reason. */
  count: number
  /** A missing message that the device can know of, because it shows a later one from the same writer. */
  noticeable?: WrittenMessage | undefined
  /**
   * The same if no number reveals the gap, so that only the writer's answer can. Her restored device has used that number again,
   * or her later message is in a successor of the group, which has its own numbers.
   */
  hidden?: WrittenMessage | undefined
  /** A missing message at the end of a stream whose writer will never answer. Only the reader's absence hints at it. */
  last?: WrittenMessage | undefined
}

/** The time since which a chat of a device has had too few or too many notes, and the parties that can correct that. */
interface WrongCount {
  readonly sinceMs: number
  readonly ids: readonly string[]
}

export class HistoryChecks {
  readonly #streams = new Map<string, WrittenMessage[]>()
  readonly #streamsByText = new Map<string, Stream>()
  #wrongCounts = new Map<string, WrongCount>()

  constructor(
    private readonly facts: Facts,
    private readonly verdicts: Verdicts,
    private readonly isHeld: (message: WrittenMessage, reader: Device) => boolean,
  ) {}

  get messages(): WrittenMessage[] {
    return [...this.#streams.values()].flat()
  }

  recordWritten(message: WrittenMessage): void {
    const key = `${message.writer.id} ${this.facts.originOf(message.conversation)}`
    const stream = this.#streams.get(key) ?? []
    this.#streams.set(key, stream)
    stream.push(message)
    this.#streamsByText.set(message.text, stream)
  }

  check(): void {
    const { facts } = this
    const before = this.#wrongCounts
    this.#wrongCounts = new Map()
    for (const device of facts.devices.filter(({ isReleased, isOpen }) => isOpen && !isReleased)) {
      const gaps = new Map<string, Gaps>()
      const view = facts.viewOf(device)
      for (const stream of this.#takeChangedStreams(view)) this.#checkShown(stream, device, view)
      for (const stream of this.#streams.values()) this.#addGaps(stream, device, gaps)
      for (const { key } of facts.chatsOn(device)) {
        const chat = facts.originOf(key)
        this.#checkNotes(device, chat, gaps.get(chat) ?? { count: 0 }, before)
      }
    }
  }

  #takeChangedStreams({ unchecked }: DeviceView): Set<Stream> {
    const streams = new Set<Stream>()
    for (const text of unchecked) {
      const stream = this.#streamsByText.get(text)
      // A device can show a message before its sending has been recorded.
      if (stream === undefined) continue
      streams.add(stream)
      unchecked.delete(text)
    }
    return streams
  }

  #checkShown(stream: Stream, { id, name }: Device, view: DeviceView): void {
    let previous: Message | undefined
    for (const message of stream) {
      const { text, permitted } = message
      const shown = view.shown(text)
      if (shown === undefined) continue
      const report = (promise: 1 | 2, kind: string): void =>
        this.verdicts.report(promise, kind, id, `${describeMessage(message)} on ${id}`)
      if (view.doubled.has(text)) report(1, 'stored twice')
      if (previous?.conversation === shown.conversation && previous.place >= shown.place)
        report(1, 'out of order')
      if (view.revived.has(text)) report(2, 'back after its deletion')
      if (!permitted.includes(name) && !this.facts.firstAudiences.get(text)?.includes(name)) {
        if (mayBeResentToNewDevice(message, this.facts.allViewsOf(name)))
          this.verdicts.excuse('0.3.0', `audience ${text} ${id}`)
        else report(2, 'from a time without membership')
      }
      previous = shown
    }
  }

  #addGaps(stream: Stream, device: Device, all: Map<string, Gaps>): void {
    const { facts } = this
    const { copies } = facts.viewOf(device)
    const own = stream.filter(({ permitted }) => permitted.includes(device.name))
    if (own[0] === undefined) return
    const chat = facts.chatKeyFor(device, own[0])
    const gaps = all.get(chat) ?? { count: 0 }
    all.set(chat, gaps)
    let isInGap = false
    let missing: WrittenMessage | undefined
    let renumbered: WrittenMessage | undefined
    for (const message of own) {
      const isMissing = !copies.has(message.text)
      if (isMissing && !isInGap) gaps.count += 1
      isInGap = isMissing
      if (!isMissing) {
        if (this.#isKnownOnlyFromEdit(message, device)) continue
        const isInSameGroup = missing?.conversation === message.conversation
        if (isInSameGroup) gaps.noticeable ??= missing
        gaps.hidden ??= renumbered ?? (isInSameGroup ? undefined : missing)
      } else if (
        missing?.conversation !== message.conversation &&
        this.#needsNote(message, device)
      ) {
        if (facts.viewOf(message.writer).forgotten.has(message.text)) renumbered ??= message
        else missing = message
      }
    }
    if (!isInGap || !missing || !isLostWithItsWriter(facts, missing, device)) return
    // A reader refuses the invitation of a device that is no longer listed, and so never learns which chat it was for.
    const key = isDirect(chat) ? chat : missing.conversation
    if (facts.losses.hasSharedChat(device.id, key, keyOf(missing.writer))) gaps.last ??= missing
    else this.verdicts.excuse('device gone', `note ${missing.text} ${device.id}`)
  }

  /** Whether an edit from the author's other device has replaced a missed message. It has no number of the writer's stream. */
  #isKnownOnlyFromEdit({ text, writer }: WrittenMessage, reader: Device): boolean {
    const { copies, streams } = this.facts.viewOf(reader)
    const { edited, conversation = '' } = copies.get(text)?.message ?? {}
    const known = streams.get(conversation) ?? []
    return edited !== undefined && !known.some(({ device }) => bytesToHex(device) === keyOf(writer))
  }

  #needsNote(message: WrittenMessage, device: Device): boolean {
    const { writer, readers } = message
    if (writer.isReleased || writer === device || !readers.includes(device)) return false
    const { facts } = this
    // If the only copy was lost in a restore, nothing is left that could reveal the message. A reader on 0.3.0 reports no numbers.
    const isUntraceable =
      facts.lostUpdates.has(message.text) &&
      !facts.devices.some((one) => !one.isReleased && facts.viewOf(one).copies.has(message.text))
    if (isUntraceable) {
      this.verdicts.excuse('no copy', `note ${message.text} ${device.id}`)
      return false
    }
    // An invitation from 0.3.0 expires. Its repeat looks like a first one, so only the writer knows whom the message was for.
    const isBeforeJoin = ({ group, epoch }: Arrival): boolean =>
      epoch < (facts.viewOf(device).firstEpochOf(group) ?? 0) &&
      facts.wasInvitedByReleasedClient(device, group)
    if (
      facts.arrivalsOf(message.text, device).some(isBeforeJoin) &&
      (!facts.isOwned(writer) || hasWriterLeft(facts, message))
    ) {
      this.verdicts.excuse('expired invitation', `note ${message.text} ${device.id}`)
      return false
    }
    // An author answers for a message that she has deleted with its chat as for any deleted message.
    const isDeletedByAuthor = facts.simulation.ledger.isDeletedBy(message, writer.name)
    if (isDeletedByAuthor || hasDisappearedFor(facts, device.name, message.text)) {
      this.verdicts.excuse('deleted', `note ${message.text} ${device.id}`)
      return false
    }
    const waiver = facts.simulation.ledger.waiverOf(message, device.name)
    return waiver === undefined && !this.isHeld(message, device)
  }

  /** Returns whether two devices exchange no requests and answers, because one has yet to accept the other's changed key. */
  #awaitsKey(one: Device, other: Device): boolean {
    const { facts } = this
    return facts.awaitsKeyDecision(one, [other.name]) || facts.awaitsKeyDecision(other, [one.name])
  }

  /** Returns why a device cannot learn from all others that nothing is missing. */
  #excuseForNote(device: Device, chat: string, names: readonly string[]): Excuse | undefined {
    const { facts } = this
    const all = names.flatMap((name) => facts.devicesOf(name))
    // A client of 0.3.0 never states what it has written. Its retirement does not end that doubt.
    const retired = facts.allDevices.filter(
      ({ name }) => names.includes(name) && facts.simulation.retired.has(name),
    )
    if ([...all, ...retired].some(({ isReleased }) => isReleased)) return '0.3.0'
    if (all.some((one) => this.#awaitsKey(device, one))) return 'key changed'
    if (isDirect(chat) && facts.isEitherBlocked(device.name, chat.slice(1))) return 'held'
    if (all.some((one) => facts.isRequestOn(one, chat))) return 'not accepted'
    // A device cannot answer before it is in the group. `GroupChecks` has the deadline for that.
    const isJoining = (one: Device): boolean =>
      facts.chatOn(one, chat) === undefined &&
      facts.membersOf(chat).includes(one.name) &&
      !facts.simulation.ledger.isMembershipInDoubt(chat, one.name)
    return !isDirect(chat) && all.some(isJoining) ? 'joining' : undefined
  }

  #checkNotes(
    device: Device,
    chat: string,
    { count, noticeable, hidden, last }: Gaps,
    before: ReadonlyMap<string, WrongCount>,
  ): void {
    const { facts, verdicts } = this
    const scope = `${device.id} ${chat}`
    const wrongSinceMs = (kind: string, ids: readonly string[]): number => {
      const earlier = before.get(`${kind} ${scope}`)
      // The note may rightly have waited for a device that has just been removed.
      const sinceMs = earlier?.ids.every((id) => ids.includes(id)) ? earlier.sinceMs : facts.nowMs
      this.#wrongCounts.set(`${kind} ${scope}`, { sinceMs, ids })
      return sinceMs
    }
    const isOverdue = (kind: string, parties: readonly Device[], ms: number): boolean => {
      const ids = [running, ...parties.map(({ id }) => id)]
      return verdicts.isOverdue(facts.online.afterTogether(ids, wrongSinceMs(kind, ids), ms))
    }
    const isAnswerOverdue = ({ writer }: WrittenMessage): boolean => {
      if (!facts.isOwned(writer)) verdicts.excuse('device gone', `note ${scope}`)
      else if (this.#awaitsKey(device, writer)) {
        verdicts.excuse('key changed', `note ${scope}`)
        return false
      }
      const turns = [device.id, writer.id, device.id]
      return verdicts.isOverdue(
        facts.online.afterTurns(turns, wrongSinceMs('hidden', turns), turnMs),
      )
    }
    // The reader learns that the writer is gone from a commit, or from its next lookup.
    const isDayOverdue = (): boolean =>
      verdicts.isOverdue(facts.online.afterTogether([device.id], wrongSinceMs('last', []), dayMs))
    const reportMissingNote = (message: WrittenMessage): void =>
      verdicts.report(2, 'gap without a note', scope, `${describeMessage(message)} on ${device.id}`)
    const noted = [...facts.viewOf(device).gapNotes.values()]
    const notes = noted.filter((key) => facts.originOf(key) === chat).length
    if (notes === 0 && noticeable !== undefined && isOverdue('few', [device], turnMs))
      reportMissingNote(noticeable)
    else if (notes === 0 && hidden !== undefined && isAnswerOverdue(hidden))
      reportMissingNote(hidden)
    else if (notes === 0 && last !== undefined && facts.isRequestOn(device, chat))
      verdicts.excuse('not accepted', `note ${scope}`)
    else if (notes === 0 && last !== undefined && isDayOverdue()) reportMissingNote(last)
    if (notes <= count) return
    const losses = facts.ownLosses.filter((one) => facts.chatKeyFor(device, one) === chat)
    if (notes <= count + losses.length) {
      verdicts.excuse('no copy', `note ${scope}`)
      return
    }
    // A note may stand for a missed edit or reaction, so every device of the chat gets the time to supply that.
    const names = [device.name, ...(facts.chatOn(device, chat)?.members ?? [])]
    const devices = names.flatMap((name) => facts.devicesOf(name))
    // `count` already has the loss that has cost the device a last message.
    const unanswered = Math.max(0, countUnansweredLosses(facts, device, chat) - (last ? 1 : 0))
    const excess = notes - count - losses.length - unanswered
    const mayBePermanent =
      excess <= 0 ||
      (excess === 1 &&
        (lacksNumbersOfFormerDevice(facts, device, chat) ||
          waitsForAbandonedMember(facts, device, chat)))
    const excuse = mayBePermanent ? 'device gone' : this.#excuseForNote(device, chat, names)
    if (excuse !== undefined) verdicts.excuse(excuse, `note ${scope}`)
    if (excuse !== undefined || !isOverdue('many', devices, 4 * turnMs)) return
    const details = `${device.id} has ${notes} for ${count} gaps in ${chat.slice(0, 8)}`
    verdicts.report(2, 'too many notes', scope, details)
  }
}
