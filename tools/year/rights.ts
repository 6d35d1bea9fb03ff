/**
 * The ledger's record of read and write permissions. It detects messages that are shown to non-members, and forged
 * content that takes effect. Every exception quotes the manual. This module does no I/O.
 */
import type { PromiseNumber } from './promises/rules.js'
import { dayMs, hourMs, minuteMs } from './simulated-time.js'

export interface SimulationFault {
  /** The promise that the fault breaks. Absent for the other checks, such as those of rights and files. */
  readonly promise?: PromiseNumber | undefined
  readonly kind: string
  readonly sentence: string
  /**
   * The key by which faults are deduplicated. A fault often repeats, and all faults with the same `about` are reported
   * once.
   */
  readonly about: string
}

/**
 * Identifies a right that can be revoked: a name's membership of a group, a device's listing under its name, or a
 * name's permission to contact a user.
 */
export type RevocableRight = `member ${string}` | `device ${string}` | `contact ${string}`

export const deviceSubject = (deviceKey: string): RevocableRight => `device ${deviceKey}`
export const contactSubject = (person: string, name: string): RevocableRight =>
  `contact ${person} ${name}`

/** A device at the moment when it sends or stores something. */
export interface DeviceMoment {
  readonly device: string
  readonly nowMs: number
  /** The time since which the device has been open, with a working network and correct clocks. */
  readonly onlineSinceMs: number
}

export interface TrackedForgery {
  /** Describes the sender and the content, for use in a fault message. */
  readonly description: string
  /** The traces (see `traces.ts`) that appear in a device's saved rows if it accepts the forgery. */
  readonly traces: readonly string[]
  readonly sentAtMs: number
  /** The id of the attacker's own device, if its client stores what it sends. That device is not checked. */
  readonly device?: string
  /** The right that the sender has lost. Absent if the sender never had the right to send this content. */
  readonly subject?: RevocableRight | undefined
  /**
   * Whether members forward this content in good faith. docs/devices.md, "A lost or stolen device": "A title, timer or join link that
   * a member accepted from the device before learning of the loss stays, and that member's client passes it on."
   */
  readonly isRelayed?: boolean
  /** Called when a device accepts the forgery without being at fault, because it could not know of the revocation. */
  readonly onExcused?: () => void
}

interface Revocation {
  readonly atMs: number
  /** The time online after which a device must know of the revocation. */
  readonly noticeMs: number
  /** The time at which the notice of the revocation reached each device that has it, by device id. */
  readonly arrivals: Map<string, number>
  /** The name that the device belonged to, if the revocation is of a lost device. */
  readonly name: string | undefined
  /** The time at which the record of that name was last changed after the loss. */
  changedAtMs?: number
}

/**
 * The time after a revocation in which messages are still shown, with a mark: docs/messages.md, "Groups", and docs/devices.md, "A lost or
 * stolen device". The value is not imported from the client, so that a change there makes this check fail.
 */
const graceMs = 15 * minuteMs
/**
 * The time online after which a device must know of a lost device: "It learns of it from your remaining device, or at
 * its own check within six hours." The extra hour is for timers, which fire late after a leap in simulated time.
 */
export const lossNoticeMs = 7 * hourMs
/**
 * The time online after which a device must know of a removal or a block. The notice is a message, and has as long to
 * arrive as any other.
 */
export const noticeMs = 1.5 * dayMs
/** The prefix for the trace of a message that is shown with the mark `isAfterRemoval`. */
export const markedPrefix = 'marked '

export class RightsLedger {
  readonly #reportFault: (fault: SimulationFault) => void
  /** Maps an automatic successor to the group that it continues. */
  readonly #predecessors = new Map<string, string>()
  readonly #sequences = new Map<string, number>()
  readonly #everMembers = new Set<RevocableRight>()
  readonly #revocations = new Map<RevocableRight, Revocation>()
  /** The memberships that have been revoked and then granted again. */
  readonly #regranted = new Set<RevocableRight>()
  /**
   * The forgeries by trace. `judged` lists the devices that have been checked already, because a row is saved again
   * whenever it changes.
   */
  readonly #forgeries = new Map<string, TrackedForgery & { readonly judged: Set<string> }>()
  /** The traces of genuine changes that are still in force. That of a removal maps to the membership that it has ended. */
  readonly #genuine = new Map<string, RevocableRight | undefined>()
  /** The last epoch in which a device has stored the roles of each trace while nobody had forged them. */
  readonly #lastGenuineEpochs = new Map<string, number>()
  /** The number of forgeries sent, all of which devices had to refuse. */
  forged = 0

  constructor(fault: (fault: SimulationFault) => void) {
    this.#reportFault = fault
  }

  /** Returns the first group in the chain of automatic successors to which `group` belongs. */
  firstGroupInSuccessorChain(group: string): string {
    const predecessor = this.#predecessors.get(group)
    return predecessor === undefined ? group : this.firstGroupInSuccessorChain(predecessor)
  }

  recordSuccessor(group: string, successor: string): void {
    const [origin, other] = [
      this.firstGroupInSuccessorChain(group),
      this.firstGroupInSuccessorChain(successor),
    ]
    if (origin !== other) this.#predecessors.set(other, origin)
  }

  membershipRightOf(group: string, name: string): RevocableRight {
    return `member ${this.firstGroupInSuccessorChain(group)} ${name}`
  }

  /** Records that a member has created a group with these names, or invited them. */
  recordMembersAdded(group: string, names: readonly string[]): void {
    for (const name of names) {
      const subject = this.membershipRightOf(group, name)
      this.#everMembers.add(subject)
      if (this.#revocations.delete(subject)) this.#regranted.add(subject)
      for (const [trace, ended] of this.#genuine) if (ended === subject) this.#genuine.delete(trace)
    }
  }

  revoke(subject: RevocableRight, atMs: number, withinMs = noticeMs, name?: string): void {
    if (this.#revocations.has(subject)) return
    this.#revocations.set(subject, { atMs, noticeMs: withinMs, arrivals: new Map(), name })
  }

  /**
   * Records a change of a name's record, which extends the grace period for its lost devices: "If you have changed your
   * name again before a contact learns of it, that contact cannot tell when the device was lost."
   */
  recordNameChange(name: string, atMs: number): void {
    for (const revocation of this.#revocations.values()) {
      if (revocation.name === name) revocation.changedAtMs = atMs
    }
  }

  /** Records a registration when the first device stores it. Clients also make one by themselves, to replace a home node. */
  recordRegistrationSeen(name: string, sequence: number, atMs: number): void {
    if (sequence <= (this.#sequences.get(name) ?? -1)) return
    this.#sequences.set(name, sequence)
    this.recordNameChange(name, atMs)
  }

  /**
   * Records that a user has recovered their name, so that their new devices cannot know whom they had blocked:
   * docs/devices.md, "24 words": "The new device does not know whom you had blocked, so block them again."
   * Devices that have learned of a block are still checked.
   */
  recordBlocksLost(person: string): void {
    for (const subject of this.#revocations.keys())
      if (subject.startsWith(contactSubject(person, ''))) this.recordBlockLost(subject)
  }

  /** Records that no device in use has a block any more, as after the only one was restored from an earlier copy. */
  recordBlockLost(subject: RevocableRight): void {
    const revocation = this.#revocations.get(subject)
    if (revocation) this.#revocations.set(subject, { ...revocation, noticeMs: Infinity })
  }

  isMember(group: string, name: string): boolean {
    const subject = this.membershipRightOf(group, name)
    return this.#everMembers.has(subject) && !this.isRevoked(subject)
  }

  /** Records that a device's folder was restored, so that it has to learn of the revocations again. */
  forgetNotices(device: string): void {
    for (const { arrivals } of this.#revocations.values()) arrivals.delete(device)
  }

  isRevoked(subject: RevocableRight): boolean {
    return this.#revocations.has(subject)
  }

  /** Records that a device has stored the notice of a revocation, which reached its mailbox at `arrivedAtMs`. */
  notice(subject: RevocableRight, device: string, arrivedAtMs = 0): void {
    const revocation = this.#revocations.get(subject)
    if (revocation === undefined || revocation.arrivals.has(device)) return
    revocation.arrivals.set(device, Math.max(revocation.atMs, arrivedAtMs))
  }

  /** Records that a device has seen a member return. If she really was invited again, its notice was of her earlier removal. */
  noticeReturn(subject: RevocableRight, device: string): void {
    if (this.#regranted.has(subject)) this.#revocations.get(subject)?.arrivals.delete(device)
  }

  /** Returns the revocations that a device knows or must know: "Members stop sending … as soon as they hear of the removal." */
  revocationsKnownTo(witness: DeviceMoment): ReadonlySet<RevocableRight> {
    const subjects = [...this.#revocations.keys()]
    return new Set(
      subjects.filter((subject) => this.#rightEndedAtMsForDevice(subject, witness) !== undefined),
    )
  }

  /**
   * Returns whether a name may read a message in a group.
   * @param known The revocations that the sending device knew of when it sent the message.
   */
  mayRead(group: string, name: string, known: ReadonlySet<RevocableRight>): boolean {
    const subject = this.membershipRightOf(group, name)
    return this.#everMembers.has(subject) && !(known.has(subject) && this.isRevoked(subject))
  }

  trackForgery(forgery: TrackedForgery): void {
    for (const trace of forgery.traces) {
      if (this.#genuine.has(trace)) continue
      const judged = this.#forgeries.get(trace)?.judged ?? new Set([forgery.device ?? ''])
      this.#forgeries.set(trace, { ...forgery, judged })
    }
    this.forged += 1
  }

  /**
   * Stops treating a trace as forged, because a user with the right is making the same change that a forger tried
   * earlier.
   */
  allow(trace: string): void {
    this.#forgeries.delete(trace)
  }

  /**
   * Records a user's own deletion or removal. A device that was away stores it later, even if a thief has forged it since.
   * @param ended The membership that a removal ends. The trace can be forged again once the name is invited again.
   */
  recordGenuine(trace: string, ended?: RevocableRight): void {
    this.allow(trace)
    this.#genuine.set(trace, ended)
  }

  /** Allows the removal of a name that has left a group, or all groups. A former forger may be the admin who commits it. */
  allowRemovalsOf(name: string, group = ''): void {
    for (const trace of this.#forgeries.keys()) {
      const [kind, , removed, key = ''] = trace.split(' ')
      if (kind === 'removal' && removed === name && key.startsWith(group)) this.allow(trace)
    }
  }

  /**
   * Checks one trace of a row that a device has saved, and reports a fault if it comes from a forgery that the device
   * had to refuse.
   * @param epoch The epoch of a trace of roles. A device that catches up passes through earlier roles, which a forgery may repeat.
   */
  observe(seen: string, witness: DeviceMoment, epoch?: number): void {
    if (epoch !== undefined) {
      if (epoch <= (this.#lastGenuineEpochs.get(seen) ?? -1)) return
      if (!this.#forgeries.has(seen)) this.#lastGenuineEpochs.set(seen, epoch)
    }
    const isMarked = seen.startsWith(markedPrefix)
    const trace = isMarked ? seen.slice(markedPrefix.length) : seen
    const forgery = this.#forgeries.get(trace)
    if (forgery === undefined || forgery.judged.has(witness.device)) return
    forgery.judged.add(witness.device)
    const { subject, sentAtMs, description } = forgery
    const endMs =
      subject === undefined
        ? Number.NEGATIVE_INFINITY
        : this.#rightEndedAtMsForDevice(subject, witness)
    // "Content that arrived earlier is accepted", and so is content on a device that cannot know yet.
    if (endMs === undefined || sentAtMs < endMs) {
      if (forgery.isRelayed) for (const one of forgery.traces) this.allow(one)
      forgery.onExcused?.()
      return
    }
    const changedAtMs = (subject && this.#revocations.get(subject)?.changedAtMs) ?? endMs
    if (isMarked && sentAtMs <= Math.max(endMs, changedAtMs) + graceMs) return
    const sentence = `${witness.device} has accepted ${description}: ${seen.slice(0, 80)}`
    this.#reportFault({ kind: 'forgery accepted', sentence, about: `accepted ${description}` })
  }

  /**
   * Returns the time at which a right ended from a device's point of view. Undefined if the right still holds, or the
   * device cannot know yet that it has ended.
   */
  #rightEndedAtMsForDevice(
    subject: RevocableRight,
    { device, nowMs, onlineSinceMs }: DeviceMoment,
  ): number | undefined {
    const revocation = this.#revocations.get(subject)
    if (revocation === undefined) return undefined
    const dueMs = Math.max(revocation.atMs, onlineSinceMs) + revocation.noticeMs
    return revocation.arrivals.get(device) ?? (nowMs > dueMs ? revocation.atMs : undefined)
  }
}
