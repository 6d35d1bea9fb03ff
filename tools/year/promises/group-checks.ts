/** Checks that every device of every member is in the group, and that the group stays one chat (promise 5). */

import type { Conversation } from '../../../client/messaging/events.js'
import type { Device } from '../device.js'
import { isAloneSinceRestore } from './excuse-conditions.js'
import { type Facts, isDirect } from './facts.js'
import { running } from './online-times.js'
import { formerMemberMs, joinMs, outboxMs, turnMs } from './rules.js'
import type { Expectation, Verdicts } from './verdicts.js'

const settings = ['title', 'lifetimeMs', 'entry', 'isMuted', 'isPinned'] as const
const pageLength = 200

export class GroupChecks {
  /** The unmet expectations in this round of checks, and in the one before. */
  #unmet = new Map<string, Expectation>()
  #earlier = new Map<string, Expectation>()
  /** Each group as each device last showed it. */
  readonly #lastSeen = new Map<string, Conversation>()
  /** The members of each group and successor when it first appeared, in that order. */
  readonly #founders = new Map<string, readonly string[]>()
  /** The members of each group in the previous round of checks, by its origin. */
  readonly #earlierMembers = new Map<string, readonly string[]>()
  readonly #firstSeenAtMs = new Map<string, number>()
  /** The groups that a user has recreated by hand. The only devices that knew it may be gone. */
  readonly #ended = new Set<string>()

  constructor(
    private readonly facts: Facts,
    private readonly verdicts: Verdicts,
  ) {}

  async check(): Promise<void> {
    const { facts } = this
    this.#earlier = this.#unmet
    this.#unmet = new Map()
    const keys = facts.devices.flatMap((device) => facts.chatsOn(device)).map(({ key }) => key)
    for (const key of new Set(keys)) {
      if (!this.#firstSeenAtMs.has(key)) this.#firstSeenAtMs.set(key, facts.nowMs)
      if (isDirect(key) || this.#founders.get(key)?.length) continue
      // An invitation can itself cause the successor, and be complete by now.
      const earlier = this.#earlierMembers.get(facts.originOf(key))
      this.#founders.set(
        key,
        this.#settledMembersOf(key).filter((name) => earlier?.includes(name) ?? true),
      )
    }
    for (const group of new Set(
      keys.filter((key) => !isDirect(key)).map((key) => facts.originOf(key)),
    )) {
      this.#earlierMembers.set(group, this.#settledMembersOf(group))
      const members = facts.membersOf(group).flatMap((name) => facts.devicesOf(name))
      for (const { name } of members.filter(({ isReleased }) => isReleased))
        this.#doubtIfDeclined(name, group, members)
      for (const device of facts.devices.filter(({ isReleased }) => !isReleased)) {
        this.#checkMembership(device, group, members)
        if (device.isOpen) await this.#checkIsOneChat(device, group)
      }
    }
    this.#checkRequestedChanges()
  }

  /** Returns the members except those whose invitation waits for the sequencer. It may be made only in a successor. */
  #settledMembersOf(key: string): string[] {
    const { facts } = this
    const invited = facts.simulation.ledger.changes.pending
      .filter(({ group }) => group === facts.originOf(key))
      .map(({ topic }) => topic)
    return facts.membersOf(key).filter((name) => !invited.includes(name))
  }

  #expectationOf(subject: string): Expectation {
    const expectation = this.#earlier.get(subject) ?? { sinceMs: this.facts.nowMs }
    this.#unmet.set(subject, expectation)
    return expectation
  }

  /** A name that has blocked a member, and has not joined, may have declined the invitation. */
  #doubtIfDeclined(name: string, group: string, members: readonly Device[]): void {
    const { facts } = this
    const { ledger, decisions } = facts.simulation
    if (!members.some((one) => decisions.isBlocked(name, one.name))) return
    if (!facts.devicesOf(name).some((one) => facts.chatOn(one, group)))
      ledger.doubtMembership(group, name)
  }

  /** A device must know whether it is a member one turn after it has been online for a day with any member that is in the group. */
  #checkMembership(device: Device, group: string, members: readonly Device[]): void {
    const { facts, verdicts } = this
    const { ledger } = facts.simulation
    const { id, name } = device
    const isMember = members.includes(device)
    if (isMember === (facts.chatOn(device, group) !== undefined)) return
    // A user has recreated the group by hand, which starts a new chat on purpose.
    const isReplaced = ({ key, successor }: Conversation): boolean =>
      successor !== undefined &&
      facts.originOf(key) === group &&
      facts.originOf(successor) !== group
    if (members.some((one) => facts.viewOf(one).chats.some(isReplaced))) this.#ended.add(group)
    if (this.#ended.has(group)) return
    const subject = `${id} in ${group.slice(0, 8)}`
    if (isMember) this.#doubtIfDeclined(name, group, members)
    const isInDoubt = ledger.isMembershipInDoubt(group, name)
    if (isInDoubt || members.some(({ isReleased }) => isReleased)) {
      verdicts.excuse(isInDoubt ? 'declined' : '0.3.0', subject)
      return
    }
    const expectation = this.#expectationOf(`${subject} ${isMember}`)
    const inside = members.filter((one) => one !== device && facts.chatOn(one, group))
    const awaitsKey = inside.some((one) => facts.awaitsKeyDecision(one, [name]))
    // `GroupChanges` has the deadline of an invitation that waits for a node.
    const isUnconfirmed = ledger.changes.pending.some(
      (one) => one.group === group && one.topic === name,
    )
    const admins = facts.chatOn(device, group)?.roles?.admins
    const needsAdmin =
      admins !== undefined && !inside.some((one) => one.isOpen && admins.includes(one.name))
    const pending = isUnconfirmed && needsAdmin ? 'removal pending' : undefined
    const isSequencerOff = inside.some((one) => facts.isPresentSequencerOff(one, group))
    const excuse = isUnconfirmed && isSequencerOff ? 'node off' : pending
    if (verdicts.postpone(expectation, awaitsKey ? 'key changed' : excuse, subject)) return
    const deadlines = inside.map((one) =>
      facts.online.afterTurns(
        [id],
        facts.online.afterTogether([id, one.id], expectation.sinceMs, joinMs),
        turnMs,
      ),
    )
    if (!verdicts.isOverdue(Math.min(...deadlines))) return
    if (isMember) verdicts.report(5, 'member kept outside', subject, subject)
    else verdicts.report(3, 'former member still inside', subject, subject)
  }

  async #checkIsOneChat(device: Device, group: string): Promise<void> {
    const { facts, verdicts } = this
    const subject = `${group.slice(0, 8)} on ${device.id}`
    const [chat, other] = facts.chatsOn(device).filter(({ key }) => facts.originOf(key) === group)
    if (chat === undefined) return
    // A device that joins shows that its user's invitation was not declined.
    if (!this.#lastSeen.has(`${device.id} ${group}`))
      facts.simulation.ledger.confirmMembership(group, device.name)
    const before = this.#lastSeen.get(`${device.id} ${group}`) ?? chat
    const faults = other === undefined ? [] : ['is listed twice']
    const apart = before.key === chat.key ? [] : this.#replacedWithout(device.name, group)
    if (apart.includes(before.key)) verdicts.excuse('0.3.0', subject)
    else if (before.key !== chat.key) {
      for (const key of settings) if (before[key] && !chat[key]) faults.push(`has lost ${key}`)
      if (!(await this.#hasHistory(device, chat, group, apart))) faults.push('has lost its history')
    }
    if (faults.length > 0) {
      const { sinceMs } = this.#expectationOf(subject)
      const isOnlyListedTwice = other !== undefined && faults.length === 1
      const parties = isOnlyListedTwice
        ? this.#partiesToFindSuccessor(device, group, sinceMs)
        : [[device.id]]
      const deadlines = parties.map((ids) => facts.online.afterTurns(ids, sinceMs, turnMs))
      if (!verdicts.isOverdue(Math.min(...deadlines))) return
      verdicts.report(5, 'group split', group, `${subject} ${faults.join(', ')}`)
    }
    this.#lastSeen.set(`${device.id} ${group}`, chat)
  }

  /** Returns who must be online for a device to learn of a successor. Another member is needed once the announcement may have expired. */
  #partiesToFindSuccessor(device: Device, group: string, sinceMs: number): string[][] {
    const { facts } = this
    const keys = [...this.#firstSeenAtMs.keys()].filter((key) => facts.originOf(key) === group)
    const replacedAtMs = Math.max(...keys.map((key) => this.#firstSeenAtMs.get(key) ?? 0))
    if (sinceMs - replacedAtMs < outboxMs) return [[device.id]]
    const others = facts.devices.filter((one) => one !== device && facts.isOwned(one))
    const members = others.filter(
      (one) => facts.membersOf(group).includes(one.name) && facts.chatOn(one, group),
    )
    const listed = facts.chatsOn(device).filter(({ key }) => keys.includes(key))
    const knownBy = (one: Device): Conversation[] =>
      facts.viewOf(one).chats.filter((chat) => listed.some(({ key }) => key === chat.key))
    // A device that has joined only the successor cannot tell which group that replaces.
    const informed = members.filter((one) => knownBy(one).length === listed.length)
    if (informed.length > 0) return informed.map((one) => [device.id, one.id, device.id])
    // If no member knows both groups, a former member has to answer. Without one, the finding stands.
    const needsFormerMember = facts.nowMs - sinceMs < formerMemberMs
    const oldest = keys.find((key) => listed.some((chat) => chat.key === key))
    const former = (needsFormerMember ? others : []).filter(
      (one) =>
        !one.isReleased && !members.includes(one) && knownBy(one).some(({ key }) => key === oldest),
    )
    if (former.length > 0)
      this.verdicts.excuse('former member', `${group.slice(0, 8)} on ${device.id}`)
    return (former.length > 0 ? former : members).map((one) => [device.id, one.id, device.id])
  }

  /** Returns the groups before the last successor that was created while a name was no member. 0.3.0 announces it to members only. */
  #replacedWithout(name: string, group: string): string[] {
    const chain = [...this.#founders].filter(([key]) => this.facts.originOf(key) === group)
    const last = chain.findLastIndex(([, names]) => names.length > 0 && !names.includes(name))
    return chain.slice(0, Math.max(0, last)).map(([key]) => key)
  }

  /** Returns whether the history of a chat has every message that the device stores for the group and its successors. */
  async #hasHistory(
    device: Device,
    { key }: Conversation,
    group: string,
    apart: readonly string[],
  ): Promise<boolean> {
    const { facts } = this
    const ids = new Set<string>()
    for (let before: number | undefined = Number.MAX_SAFE_INTEGER; before !== undefined;) {
      const options: { limit: number; before: number } = { limit: pageLength, before }
      const page = await device.runInSimulatedTime((rookery) => rookery.history(key, options))
      for (const { id } of page) ids.add(id)
      before = page[0]?.place
    }
    return [...facts.viewOf(device).copies.values()].every(
      ({ message, isRemoved }) =>
        isRemoved ||
        apart.includes(message.conversation) ||
        facts.originOf(message.conversation) !== group ||
        ids.has(message.id),
    )
  }

  /** A change takes one turn while the group's sequencer is on. `GroupChanges` has the deadline that also holds in an outage. */
  #checkRequestedChanges(): void {
    const { facts, verdicts } = this
    const { ledger } = facts.simulation
    for (const { description, device: id, group, isMade } of ledger.changes.pending) {
      const device = facts.devices.find((one) => one.id === id && !one.isReleased)
      const chat = device && facts.chatOn(device, group)
      if (device === undefined || chat === undefined || isMade(chat)) continue
      const expectation = this.#expectationOf(description)
      const alone = isAloneSinceRestore(facts, device, group, turnMs) ? 'alone' : undefined
      const awaitsKey = facts.awaitsKeyDecision(device, facts.membersOf(group))
      const excuse = facts.isPresentSequencerOff(device, group) ? 'node off' : alone
      if (verdicts.postpone(expectation, awaitsKey ? 'key changed' : excuse, description)) continue
      if (
        verdicts.isOverdue(facts.online.afterTogether([id, running], expectation.sinceMs, turnMs))
      )
        verdicts.report(5, 'change not made', group, `'${description}' on ${id}`)
    }
  }
}
