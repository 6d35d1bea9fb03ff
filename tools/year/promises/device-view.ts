/** Mirrors what one device shows to its user, from the rows that it saves. This module does no I/O. */
import { messageFromRow } from '../../../client/messaging/conversations/history.js'
import type { Contact, Conversation, Message } from '../../../client/messaging/events.js'
import type { RowChange } from '../../../client/messaging/store/message-store.js'
import type { GroupRow, PendingCommitRow } from '../../../client/messaging/store/rows/group-rows.js'
import type { HistoryRow } from '../../../client/messaging/store/rows/history-rows.js'
import type { Stream, StreamsRow } from '../../../client/messaging/store/rows/stream-rows.js'
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { firstLineOf, forgedPrefix } from '../traces.js'

/** One message on one device. */
export interface Copy {
  readonly message: Message
  readonly shownAtMs: number
  readonly hasLifetime: boolean
  /** True if the message has disappeared, or was deleted with its chat. */
  readonly isRemoved: boolean
}

function isOwnNameAdmin({ members, ownLeaf, roles }: GroupRow): boolean {
  return members.some(
    ({ leafIndex, name }) => leafIndex === ownLeaf && roles?.admins.includes(name),
  )
}

export class DeviceView {
  /** The lists that the library returned when the device was last open. */
  chats: readonly Conversation[] = []
  contacts: readonly Contact[] = []
  /** Every message that the device has shown, by the first line of its original text. */
  readonly copies = new Map<string, Copy>()
  /** The conversation of each note about a gap, by the note's key. */
  readonly gapNotes = new Map<string, string>()
  /** The keys of the unread messages. */
  readonly unread = new Set<string>()
  readonly streams = new Map<string, readonly Stream[]>()
  /** The members whose answers the notes for unreadable messages wait for, by conversation. */
  readonly awaitedNames = new Map<string, readonly string[]>()
  readonly groups = new Map<string, GroupRow>()
  /** The first lines of messages that were stored twice, and of those that came back after their deletion. */
  readonly doubled = new Set<string>()
  readonly revived = new Set<string>()
  /** The first lines of the messages that were stored or changed since their order was last checked. */
  readonly unchecked = new Set<string>()
  /** The first line of each message, by its key. */
  readonly heads = new Map<string, string>()
  /** When the device last sent a numbered content in each conversation, which includes reactions and settings. */
  readonly sentAtMs = new Map<string, number>()
  /** The chats that the device had before its folder was restored. */
  chatsBeforeRestore: ReadonlySet<string> = new Set()
  /** The first lines of the messages that restores have taken from the device. It uses the numbers of its own ones again. */
  forgotten: ReadonlySet<string> = new Set()
  /** The date of the user's own last change of a title or timer, by note and conversation. */
  readonly ownSettings = new Map<string, number>()
  /** When the device last created a commit in each MLS group. */
  readonly committedAtMs = new Map<string, number>()
  /** The devices that this one has added or renewed, with the epoch that its commit ended. */
  readonly additions: {
    readonly group: string
    readonly epoch: number
    readonly device: string
    readonly atMs: number
  }[] = []
  /** The epoch in which the device made its name an admin, by MLS group. Only groups with 0.3.0 count, whose commits state no time. */
  readonly takeovers = new Map<string, number>()
  /** The groups in which a restore has taken a commit from the device that made it. MLS cannot process such a commit again. */
  groupsWithLostCommit: ReadonlySet<string> = new Set()
  /** The MLS groups that the device had joined or created, and that its restored folder lacks. */
  erasedGroups: ReadonlySet<string> = new Set()
  /** The keys (hex) of all devices that this one has ever seen in a registration. */
  readonly knownDevices = new Set<string>()
  /** When the device reached each epoch of an MLS group. */
  readonly #epochs = new Map<string, { readonly epoch: number; readonly atMs: number }[]>()
  readonly #lastCommits = new Map<string, PendingCommitRow>()
  /** The results of `countShownIn` since the last transaction. */
  readonly #counts = new Map<string, number>()
  readonly #requests = new Set<string>()
  readonly #dismissed = new Set<string>()

  /** @param sinceMs The time at which the device was created, or its folder was restored. */
  constructor(readonly sinceMs: number) {}

  /** Returns the message if the device still shows its text. */
  shown(head: string): Message | undefined {
    const copy = this.copies.get(head)
    return copy?.isRemoved === false && copy.message.kind === 'text' ? copy.message : undefined
  }

  countShownIn(conversation: string): number {
    const count =
      this.#counts.get(conversation) ??
      [...this.copies.values()].filter(
        ({ message, isRemoved }) => !isRemoved && message.conversation === conversation,
      ).length
    this.#counts.set(conversation, count)
    return count
  }

  /** Returns the epoch in which the device first joined an MLS group. */
  firstEpochOf(group: string): number | undefined {
    return this.#epochs.get(group)?.[0]?.epoch
  }

  joinedAtMs(group: string): number | undefined {
    return this.#epochs.get(group)?.[0]?.atMs
  }

  /** Returns whether the device has had any epoch from `first` to `last`. */
  hasHadEpochBetween(group: string, first: number, last: number): boolean {
    return (this.#epochs.get(group) ?? []).some(({ epoch }) => epoch >= first && epoch <= last)
  }

  /** Returns when the device first reached a later epoch, or Infinity if it has not. */
  epochEndedAtMs(group: string, epoch: number): number {
    return this.#epochs.get(group)?.find((one) => one.epoch > epoch)?.atMs ?? Infinity
  }

  /** Applies one transaction. Removals come last, so that a row that moves to another key is not taken as deleted. */
  apply(changes: readonly RowChange[], nowMs: number): void {
    this.#counts.clear()
    for (const change of changes) {
      if (change.table === 'news' && 'remove' in change) this.unread.delete(change.remove)
      if (!('put' in change)) continue
      if (change.table === 'history') this.#put(change.put, nowMs)
      if (change.table === 'contacts')
        for (const key of change.put.devices) this.knownDevices.add(bytesToHex(key))
      if (change.table === 'news') this.unread.add(change.put.key)
      if (change.table === 'pendings') {
        this.committedAtMs.set(change.put.key, nowMs)
        this.#lastCommits.set(change.put.key, change.put)
      }
      if (change.table === 'streams') this.#putStreams(change.put)
      if (change.table === 'groups') this.#putGroup(change.put, nowMs)
      if (change.table !== 'conversations') continue
      if (change.put.standing === 'request') this.#requests.add(change.put.key)
      if (change.put.standing === 'open') this.#requests.delete(change.put.key)
    }
    for (const change of changes) {
      if (change.table !== 'history') continue
      if ('remove' in change) this.#remove(change.remove)
      if ('removeBelow' in change) this.#removeBelow(change.shelf, change.removeBelow)
    }
  }

  #putStreams({ key, streams, readers, unreadable }: StreamsRow): void {
    this.streams.set(key, streams)
    const awaited = readers.filter(({ device }) =>
      unreadable?.devices.some((one) => equalBytes(one, device)),
    )
    this.awaitedNames.set(
      key,
      awaited.map(({ name }) => name),
    )
  }

  #putGroup(row: GroupRow, atMs: number): void {
    const { key, epoch } = row
    const before = this.groups.get(key)
    if (before?.epoch !== epoch)
      this.#epochs.set(key, [...(this.#epochs.get(key) ?? []), { epoch, atMs }])
    this.groups.set(key, row)
    const commit = this.#lastCommits.get(key)
    if (before === undefined || commit?.epoch !== before.epoch) return
    for (const { deviceKey } of epoch > before.epoch ? commit.added : [])
      this.additions.push({ group: key, epoch: before.epoch, device: bytesToHex(deviceKey), atMs })
    if (!before.upkeep && !isOwnNameAdmin(before) && isOwnNameAdmin(row))
      this.takeovers.set(key, before.epoch)
  }

  #put(row: HistoryRow, nowMs: number): void {
    // Any member may send such a note about itself, so that of a hostile member need not stand for a gap.
    if (row.note === 'messages-lost' && !row.text.startsWith(forgedPrefix))
      this.gapNotes.set(row.key, row.conversation)
    if (row.direction === 'out' && (row.note === 'renamed' || row.note === 'lifetime'))
      this.ownSettings.set(`${row.note} ${row.conversation}`, row.sentAtMs)
    if (row.kind !== 'text' || row.amends !== undefined) return
    const head = this.heads.get(row.key) ?? firstLineOf(row.text)
    if (head === '') return
    const before = this.copies.get(head)
    const shown = this.shown(head)
    // A user who dismisses a request and accepts its sender later gets the messages again.
    const isDismissed = this.#dismissed.delete(head)
    if (before && !shown && !row.isDeleted && !isDismissed) this.revived.add(head)
    if (shown?.conversation === row.conversation && shown.key !== row.key) this.doubled.add(head)
    this.heads.set(row.key, head)
    this.unchecked.add(head)
    const shownAtMs = before?.shownAtMs ?? nowMs
    const hasLifetime = (row.lifetime?.seconds ?? 0) > 0
    this.copies.set(head, {
      message: messageFromRow(row),
      shownAtMs,
      hasLifetime,
      isRemoved: false,
    })
  }

  #remove(key: string): void {
    this.gapNotes.delete(key)
    const head = this.heads.get(key) ?? ''
    const copy = this.copies.get(head)
    if (copy?.message.key !== key) return
    this.copies.set(head, { ...copy, isRemoved: true })
    this.unchecked.add(head)
    if (this.#requests.has(copy.message.conversation)) this.#dismissed.add(head)
  }

  #removeBelow(conversation: string, place: number): void {
    for (const [key, chat] of this.gapNotes) if (chat === conversation) this.gapNotes.delete(key)
    for (const { message } of this.copies.values())
      if (message.conversation === conversation && message.place < place) this.#remove(message.key)
  }
}
