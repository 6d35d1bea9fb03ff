/** Collects what really happened: who was online, what reached which mailbox, and what each device shows. */

import { randomBytes } from 'node:crypto'
import type { Conversation } from '../../../client/messaging/events.js'
import { standbyNodesOf } from '../../../client/messaging/send/log-copies.js'
import type { RowChange } from '../../../client/messaging/store/message-store.js'
import type { GroupRow } from '../../../client/messaging/store/rows/group-rows.js'
import type { SenderTag } from '../../../client/mixnet/transport.js'
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { decodeResponse, encodeRequest } from '../../../proto/requests/requests.js'
import type { ContactDecisions, SimulationContext } from '../contact-decisions.js'
import type { Device } from '../device.js'
import type { LifetimeChecker } from '../disappearing-messages.js'
import type { TrackedMessage } from '../ledger.js'
import type { MessageUpdates } from '../message-updates.js'
import { dayMs, minuteMs } from '../simulated-time.js'
import { DeviceView } from './device-view.js'
import { MailboxLosses } from './mailbox-losses.js'
import type { MailboxWatch, QueueChange } from './mailbox-watch.js'
import { OnlineTimes } from './online-times.js'
import type { Excuse } from './rules.js'

export interface JudgedSimulation extends SimulationContext {
  readonly retired: ReadonlySet<string>
  readonly decisions: ContactDecisions
  readonly updates: MessageUpdates
  readonly lifetimes: LifetimeChecker
}

/** The stay of one message in one device's mailbox. */
export interface Arrival {
  /** The data directory of the node, which also names it in `OnlineTimes`. */
  readonly node: string
  readonly atMs: number
  /** The MLS group and the epoch for which the message was encrypted. */
  readonly group: string
  readonly epoch: number
  /** The time at which the node dropped the envelope, although the device had not fetched it. */
  droppedAtMs: number
  isWaiting: boolean
  /** The time at which the envelope left the device's queue, for whatever reason. */
  removedAtMs?: number
  /** True if a full mailbox has dropped the envelope, because another device of the name had fetched it. */
  isEvicted?: boolean
  /** Why the device could not use the envelope in time. */
  excuse?: Excuse | undefined
}

/** An envelope that contains a message or a repair. */
interface Envelope extends Pick<Arrival, 'group' | 'epoch'> {
  readonly head: string
  readonly sender: Device
  /** The keys of the devices for which it was encrypted. */
  readonly keys: readonly string[]
}

/** What decides which node gives out the slots of an MLS group. */
type Ordering = Pick<GroupRow, 'key' | 'creator' | 'sequencer'>

/** Returns the nodes that have given out a group's slots. Once the creator has left the latest sequencer, another of her home nodes does. */
export function logNodesOf(
  sequencers: readonly Ordering[],
  homeNodes: ReadonlyMap<string, readonly Uint8Array[]>,
): Uint8Array[] {
  const latest = sequencers.at(-1)
  if (latest === undefined) return []
  const homes = homeNodes.get(latest.creator) ?? []
  const standby = standbyNodesOf(homes, latest.key, latest.sequencer)
  const hasLeft = standby.length === homes.length
  return [...sequencers.map(({ sequencer }) => sequencer), ...(hasLeft ? standby.slice(0, 1) : [])]
}

export const isDirect = (conversation: string): boolean => conversation.startsWith('@')
export const keyOf = ({ signer }: Device): string =>
  bytesToHex(signer?.publicKey ?? new Uint8Array())

const repairPrefix = 'repair by '
/** Stands for a message's first line in the arrivals of a device's lasting gap requests and answers. */
const repairHeadOf = ({ id }: Device, conversation: string): string =>
  `${repairPrefix}${id} ${conversation}`

export class Facts {
  readonly online = new OnlineTimes()
  readonly losses = new MailboxLosses(this.online)
  /** The time at which a node last refused an envelope for a name whose mailbox was full. */
  readonly fullAtMs = new Map<string, number>()
  /** The time at which a full mailbox last dropped an envelope without a message, such as a commit, by device key. */
  readonly evictedAtMs = new Map<string, number>()
  /** The names in the group when each message was first encrypted, by the message's first line. */
  readonly firstAudiences = new Map<string, readonly string[]>()
  /** The time at which any device last changed its history. */
  changedAtMs = 0
  /** The number of times that a message has entered the mailbox of a device. */
  arrivalCount = 0
  /** The chats in which a restore has destroyed the author's only copy of some contents. */
  readonly ownLosses: Pick<TrackedMessage, 'from' | 'conversation'>[] = []
  /** The messages that were among those contents, or whose edit or deletion was. */
  readonly lostUpdates = new Set<string>()
  /** The group that has replaced each group, as last seen on any device. */
  readonly successors = new Map<string, string>()
  readonly #views = new Map<Device, DeviceView>()
  readonly #envelopes = new Map<string, Envelope>()
  /** The times at which a full mailbox refused a message, by its sending device and the mailbox's name. */
  readonly #refusals = new Map<string, number[]>()
  /** The senders of Welcomes with the time of their last one, by MLS group and invited device. */
  readonly #inviters = new Map<string, Map<Device, number>>()
  /** The present and former sequencers of each MLS group, by the node's key. */
  readonly #sequencers = new Map<string, Map<string, Ordering>>()
  /** The home nodes of each name, as of the last check at which a node was off. */
  readonly #homeNodes = new Map<string, readonly Uint8Array[]>()
  readonly #arrivals = new Map<string, Arrival[]>()

  constructor(
    readonly simulation: JudgedSimulation,
    mailboxes: MailboxWatch,
  ) {
    mailboxes.onQueueChange = (change) => this.#recordQueueChange(change)
    mailboxes.onFull = (name, envelope) => this.#recordRefusal(name, envelope)
    simulation.town.time.beforeAdvance((leapMs) => {
      this.#recordWhoIsOnline()
      if (leapMs > 0) this.online.recordLeap(this.nowMs, leapMs)
    })
  }

  get nowMs(): number {
    return this.simulation.town.time.elapsedMs
  }

  /** The devices that users own now. */
  get devices(): Device[] {
    return this.simulation.people.flatMap(({ owned }) => owned.map(({ device }) => device))
  }

  /** All devices that users have ever had. */
  get allDevices(): Device[] {
    return [...this.#views.keys()]
  }

  /** Returns whether a node was stopped after `sinceMs`, and has yet to come back with the envelopes that it holds. */
  isNodeOffSince(sinceMs: number): boolean {
    const { nodes } = this.simulation.town
    return nodes.some(({ isOn, isGone, stoppedAtMs }) => !isOn && !isGone && stoppedAtMs >= sinceMs)
  }

  /** Returns whether a node is off or gone that has a part of the log of an MLS group. */
  isSequencerOff(group: string): boolean {
    return this.#isOff([...(this.#sequencers.get(group)?.values() ?? [])])
  }

  /** Returns whether the sequencer is off that a device uses for a group now. */
  isPresentSequencerOff(device: Device, origin: string): boolean {
    const row = this.viewOf(device).groups.get(this.chatOn(device, origin)?.key ?? '')
    return row !== undefined && this.#isOff([row])
  }

  #isOff(rows: readonly Ordering[]): boolean {
    const keys = logNodesOf(rows, this.#homeNodes).map(bytesToHex)
    return this.simulation.town.nodes.some(({ isOn, key }) => !isOn && keys.includes(key))
  }

  /** Returns whether a device has been back for less than a day at `atMs`, from an absence in which envelopes expire. */
  hasJustReturned({ id }: Device, atMs: number): boolean {
    return this.online.afterTogether([id], atMs - 15 * dayMs, dayMs) >= atMs
  }

  devicesOf(name: string): Device[] {
    const person = this.simulation.people.find((one) => one.name === name)
    return person?.owned.map(({ device }) => device) ?? []
  }

  isOwned(device: Device): boolean {
    return this.devicesOf(device.name).includes(device)
  }

  /** Returns whether the full mailbox of a name has refused a message from `sender` in the day before `untilMs`. */
  wasRefusedInDayBefore(sender: Device, name: string, untilMs: number): boolean {
    const times = this.#refusals.get(`${sender.id} ${name}`) ?? []
    return times.some((atMs) => atMs > untilMs - dayMs && atMs <= untilMs)
  }

  wasInvitedByReleasedClient(reader: Device, group: string): boolean {
    const inviters = this.#inviters.get(`${group} ${keyOf(reader)}`)?.keys() ?? []
    return [...inviters].some(({ isReleased }) => isReleased)
  }

  /** Returns whether a device that is no longer listed has sent a Welcome, since which the reader was hardly online. */
  wasInvitedByFormerDevice(reader: Device, group: string, untilMs: number): boolean {
    return [...(this.#inviters.get(`${group} ${keyOf(reader)}`) ?? [])].some(
      ([inviter, atMs]) =>
        !this.isOwned(inviter) && this.online.afterTogether([reader.id], atMs, dayMs) > untilMs,
    )
  }

  get formerViews(): DeviceView[] {
    return [...this.#views].flatMap(([one, view]) => (this.isOwned(one) ? [] : view))
  }

  /** Returns the views of all devices that a name has had, oldest first. */
  allViewsOf(name: string): DeviceView[] {
    return [...this.#views].filter(([device]) => device.name === name).map(([, view]) => view)
  }

  viewOf(device: Device): DeviceView {
    const view = this.#views.get(device) ?? new DeviceView(this.nowMs)
    this.#views.set(device, view)
    return view
  }

  /** Returns the key of a chat that stays the same when a group gets an automatic successor. */
  originOf(conversation: string): string {
    return this.simulation.ledger.rights.firstGroupInSuccessorChain(conversation)
  }

  /** Returns the key under which a reader has the chat of a message. */
  chatKeyFor(
    { name }: Device,
    { conversation, from }: Pick<TrackedMessage, 'from' | 'conversation'>,
  ): string {
    return isDirect(conversation) && name !== from ? `@${from}` : this.originOf(conversation)
  }

  /** Returns the chats in which a device takes part. */
  chatsOn(device: Device): Conversation[] {
    return this.viewOf(device).chats.filter(
      ({ standing, successor }) => !successor && (standing === 'open' || standing === 'request'),
    )
  }

  chatOn(device: Device, origin: string): Conversation | undefined {
    return this.chatsOn(device).find(({ key }) => this.originOf(key) === origin)
  }

  isRequestOn(device: Device, origin: string): boolean {
    return this.chatOn(device, origin)?.standing === 'request'
  }

  /** Returns the names that were invited to a group, and have neither left nor been removed. */
  membersOf(group: string): string[] {
    const { people, ledger } = this.simulation
    return people.map(({ name }) => name).filter((name) => ledger.rights.isMember(group, name))
  }

  isEitherBlocked(one: string, other: string): boolean {
    const { decisions } = this.simulation
    return decisions.isBlocked(one, other) || decisions.isBlocked(other, one)
  }

  /** Returns whether a device asks its user to accept the changed key of one of these names. */
  awaitsKeyDecision(device: Device, names: readonly string[]): boolean {
    const { contacts } = this.viewOf(device)
    return contacts.some(({ name, state }) => state === 'changed' && names.includes(name))
  }

  arrivalsOf(head: string, device: Device): readonly Arrival[] {
    return this.#arrivals.get(`${head} ${keyOf(device)}`) ?? []
  }

  repairArrivalsOf(sender: Device, conversation: string, reader: Device): readonly Arrival[] {
    return this.arrivalsOf(repairHeadOf(sender, conversation), reader)
  }

  /** Returns the number of repairs from `sender` that have entered the reader's mailboxes since that time. */
  countRepairsSince(sender: Device, conversation: string, reader: Device, sinceMs: number): number {
    const arrivals = this.repairArrivalsOf(sender, conversation, reader)
    return arrivals.filter(({ atMs }) => atMs >= sinceMs).length
  }

  recordSaved(device: Device, changes: readonly RowChange[]): void {
    const view = this.viewOf(device)
    for (const change of changes) {
      if (change.table !== 'groups' || !('put' in change)) continue
      const before = view.groups.get(change.put.key)
      if (before?.epoch !== change.put.epoch)
        this.losses.recordEpoch(device.id, before, change.put, this.nowMs)
    }
    view.apply(changes, this.nowMs)
    for (const change of changes) {
      if (change.table === 'journal' && 'put' in change) {
        const [conversation = '', author = ''] = change.put.key.split('/')
        if (keyOf(device).startsWith(author)) view.sentAtMs.set(conversation, this.nowMs)
      }
      if (change.table === 'groups' && 'put' in change) {
        const { key, creator, sequencer } = change.put
        const known = this.#sequencers.get(key) ?? new Map<string, Ordering>()
        this.#sequencers.set(key, known.set(bytesToHex(sequencer), { key, creator, sequencer }))
      }
      if (change.table === 'history') this.changedAtMs = this.nowMs
      if (change.table !== 'outbox' || !('put' in change)) continue
      const { text = '', messageId, group, epoch = Infinity, invited = [] } = change.put
      const madeAtMs = this.nowMs - (Date.now() - change.put.madeAtMs)
      for (const key of invited.map((one) => `${group} ${bytesToHex(one)}`))
        this.#inviters.set(
          key,
          (this.#inviters.get(key) ?? new Map<Device, number>()).set(device, madeAtMs),
        )
      const isRepair = change.put.wantsLongRetention && change.put.lane.endsWith('>aside')
      const head = isRepair
        ? repairHeadOf(device, view.groups.get(group)?.conversation ?? '')
        : view.heads.get(text)
      const envelope = bytesToHex(messageId)
      if (head === undefined || this.#envelopes.has(envelope)) continue
      const leaves = view.groups.get(group)?.members ?? []
      this.#envelopes.set(envelope, {
        head,
        sender: device,
        group,
        epoch,
        keys: leaves.map((one) => bytesToHex(one.deviceKey)),
      })
      if (!this.firstAudiences.has(head))
        this.firstAudiences.set(
          head,
          leaves.map(({ name }) => name),
        )
    }
  }

  /** Replaces the view of a device with the rows of its restored folder. */
  recordRestore(device: Device, rows: readonly RowChange[], savedAtMs: number): void {
    const before = this.viewOf(device)
    this.losses.recordLoss(device.id, this.nowMs)
    this.#views.delete(device)
    const after = this.viewOf(device)
    after.apply(rows, this.nowMs)
    // The rows lack the messages that had disappeared before the copy was made.
    for (const [head, copy] of before.copies)
      if (copy.isRemoved && copy.shownAtMs < savedAtMs && !after.copies.has(head))
        after.copies.set(head, copy)
    after.chatsBeforeRestore = new Set([
      ...before.chatsBeforeRestore,
      ...before.chats.map(({ key }) => key),
    ])
    const lost = [...before.committedAtMs].filter(([, atMs]) => atMs >= savedAtMs)
    after.groupsWithLostCommit = new Set([
      ...before.groupsWithLostCommit,
      ...lost.map(([key]) => this.originOf(key)),
    ])
    after.erasedGroups = new Set(
      [...before.erasedGroups, ...before.groups.keys()].filter((key) => !after.groups.has(key)),
    )
    const forgotten = [...before.copies.keys()].filter((head) => !after.copies.has(head))
    after.forgotten = new Set([...before.forgotten, ...forgotten])
    const hasWitness = this.devicesOf(device.name).some(
      (one) => one.isOpen && this.viewOf(one).sinceMs < savedAtMs,
    )
    if (hasWitness) return
    for (const [key, atMs] of before.sentAtMs)
      if (atMs >= savedAtMs) this.ownLosses.push({ from: device.name, conversation: key })
    for (const [head, { message }] of before.copies) {
      if (message.sender === device.name && message.text !== after.copies.get(head)?.message.text)
        this.lostUpdates.add(head)
      if (after.shown(head)) this.simulation.ledger.forgetOwnDeletion(head, device.name)
    }
  }

  /** Reads the lists of chats and contacts from every open device. */
  async refresh(): Promise<void> {
    this.#recordWhoIsOnline()
    await this.#lookUpHomeNodes()
    for (const device of this.devices) {
      if (!device.isOpen || device.disk !== 'works') continue
      const view = this.viewOf(device)
      await device.runInSimulatedTime(async (rookery) => {
        view.chats = await rookery.conversations()
        view.contacts = await rookery.contacts.list()
      })
      for (const { key, successor } of view.chats)
        if (successor) this.successors.set(key, successor)
    }
  }

  async #lookUpHomeNodes(): Promise<void> {
    const { nodes, time } = this.simulation.town
    const running = nodes.find(({ isOn }) => isOn)?.running
    if (running === undefined || nodes.every(({ isOn }) => isOn)) return
    for (const { name } of this.simulation.people) {
      const request = encodeRequest({ id: randomBytes(16), body: { kind: 'lookup', name } })
      const response = await time.outcome(running.handle(request, 'judge' as SenderTag))
      const body = response && decodeResponse(response).body
      if (body?.kind === 'lookup' && body.outcome === 'found')
        this.#homeNodes.set(name, body.certificate.registration.homeNodes)
    }
  }

  /** A machine with a failing disk or a wrong clock counts as offline. */
  #recordWhoIsOnline(): void {
    const { nodes, isReachable } = this.simulation.town
    const { nowMs } = this
    for (const { id, isOpen, disk, aheadMs } of this.#views.keys()) {
      const isOnline = isReachable && isOpen && disk === 'works' && aheadMs === 0
      this.online.record(id, nowMs, { isOnline })
    }
    for (const { directory, isOn, aheadMs } of nodes)
      this.online.record(directory, nowMs, { isOnline: isOn && aheadMs === 0 })
  }

  #recordRefusal(name: string, envelope: string): void {
    this.fullAtMs.set(name, this.nowMs)
    const sender = this.#envelopes.get(envelope)?.sender
    if (sender === undefined) return
    const times = this.#refusals.get(`${sender.id} ${name}`) ?? []
    this.#refusals.set(`${sender.id} ${name}`, times)
    times.push(this.nowMs)
  }

  #recordQueueChange({ node, envelope, deviceKey, change, expiresAtMs }: QueueChange): void {
    const content = this.#envelopes.get(envelope)
    if (change === 'evicted' && content === undefined) this.evictedAtMs.set(deviceKey, this.nowMs)
    const isLost = change === 'evicted' || (change === 'removed' && expiresAtMs <= Date.now())
    const loser = isLost && this.devices.find((device) => keyOf(device) === deviceKey)
    if (loser) this.losses.recordLoss(loser.id, this.nowMs)
    if (!content?.keys.includes(deviceKey)) return
    const key = `${content.head} ${deviceKey}`
    const arrivals = this.#arrivals.get(key) ?? []
    this.#arrivals.set(key, arrivals)
    if (change === 'added') {
      const { group, epoch } = content
      arrivals.push({
        node,
        group,
        epoch,
        atMs: this.nowMs,
        droppedAtMs: Infinity,
        isWaiting: true,
      })
      if (!content.head.startsWith(repairPrefix)) this.arrivalCount += 1
      return
    }
    const arrival = arrivals.find((one) => one.node === node && one.isWaiting)
    if (arrival === undefined) return
    arrival.isWaiting = false
    arrival.removedAtMs = this.nowMs
    arrival.isEvicted = change === 'evicted'
    // A device sends its last acknowledgements while it closes.
    const id = this.devices.find((device) => keyOf(device) === deviceKey)?.id ?? ''
    const wasOnline = this.online.afterTogether([id], this.nowMs - minuteMs, 1) <= this.nowMs
    if (!wasOnline || expiresAtMs <= Date.now()) arrival.droppedAtMs = this.nowMs
  }
}
