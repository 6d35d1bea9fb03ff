/**
 * The ledger's record of who may read and change what. It reports a message that is shown to a non-member, and forged content that
 * takes effect (pure). Every exception quotes the manual.
 */
import { dayMs, hourMs, minuteMs } from './simulated-time.js'

export interface Fault {
  readonly kind: string
  readonly sentence: string
  /** A fault often repeats. Faults with the same `about` are reported once. */
  readonly about: string
}

/** Names a right that can end: a name's membership, a device's listing, or a name's access to a person. */
export type Subject = `member ${string}` | `device ${string}` | `contact ${string}`

export const deviceSubject = (deviceKey: string): Subject => `device ${deviceKey}`
export const contactSubject = (person: string, name: string): Subject => `contact ${person} ${name}`

/** A device at the moment when it writes or stores something. */
export interface Witness {
  readonly device: string
  readonly nowMs: number
  /** Since when it has been open, with a working network and correct clocks. */
  readonly onlineSinceMs: number
}

export interface Forgery {
  /** Names the sender and the content in a fault. */
  readonly description: string
  /** The rows that show it, as `traces.ts` writes them. */
  readonly traces: readonly string[]
  readonly sentAtMs: number
  /** The attacker's own device, if its client stores what it sends. */
  readonly device?: string
  /** The right that its sender has lost. Absent: the sender never had the right to send this. */
  readonly subject?: Subject | undefined
  /** Members pass it on in good faith, as they do with the timer and the link. */
  readonly isRelayed?: boolean
  /** Called when a device that cannot know better accepts it. */
  readonly onExcused?: () => void
}

interface Revocation {
  readonly atMs: number
  /** A device that has been online for this long must know of it. */
  readonly noticeMs: number
  /** When the notice reached each device that has it. */
  readonly arrivals: Map<string, number>
  /** The name of a lost device. */
  readonly name: string | undefined
  /** When that name was last changed after the loss. */
  changedAtMs?: number
}

/** docs/messages.md, "Groups" and "A lost or stolen device". It is not imported, so that a change of the product fails here. */
const graceMs = 15 * minuteMs
/** "It learns of it from your remaining device, or at its own check within six hours." Timers run late after a leap in time. */
export const lossNoticeMs = 7 * hourMs
/** A removal or a block is a message, and has as long to arrive as any other. */
export const noticeMs = 1.5 * dayMs
/** Prefixes the trace of a text that is shown with the mark `isAfterRemoval`. */
export const markedPrefix = 'marked '

export class Rights {
  readonly #fault: (fault: Fault) => void
  /** Maps an automatic successor to the group that it continues. */
  readonly #predecessors = new Map<string, string>()
  readonly #everMembers = new Set<Subject>()
  readonly #revocations = new Map<Subject, Revocation>()
  /** By trace. `judged` lists devices, because a row is saved again whenever it changes. */
  readonly #forgeries = new Map<string, Forgery & { readonly judged: Set<string> }>()
  /** The number of forgeries that had to be refused. */
  forged = 0

  constructor(fault: (fault: Fault) => void) {
    this.#fault = fault
  }

  /** Returns the first of the groups that have automatically continued in each other. */
  originOf(group: string): string {
    const predecessor = this.#predecessors.get(group)
    return predecessor === undefined ? group : this.originOf(predecessor)
  }

  continueIn(group: string, successor: string): void {
    const [origin, other] = [this.originOf(group), this.originOf(successor)]
    if (origin !== other) this.#predecessors.set(other, origin)
  }

  memberSubject(group: string, name: string): Subject {
    return `member ${this.originOf(group)} ${name}`
  }

  /** Records that a member has created a group with these names, or invited them. */
  admit(group: string, names: readonly string[]): void {
    for (const name of names) {
      const subject = this.memberSubject(group, name)
      this.#everMembers.add(subject)
      this.#revocations.delete(subject)
    }
  }

  revoke(subject: Subject, atMs: number, withinMs = noticeMs, name?: string): void {
    if (this.#revocations.has(subject)) return
    this.#revocations.set(subject, { atMs, noticeMs: withinMs, arrivals: new Map(), name })
  }

  /** "If you have changed your name again before a contact learns of it, that contact cannot tell when the device was lost." */
  changeName(name: string, atMs: number): void {
    for (const revocation of this.#revocations.values()) {
      if (revocation.name === name) revocation.changedAtMs = atMs
    }
  }

  isRevoked(subject: Subject): boolean {
    return this.#revocations.has(subject)
  }

  /** Records that a device has stored the notice of a revocation, which reached its mailbox at `arrivedAtMs`. */
  notice(subject: Subject, device: string, arrivedAtMs = 0): void {
    const revocation = this.#revocations.get(subject)
    if (revocation === undefined || revocation.arrivals.has(device)) return
    revocation.arrivals.set(device, Math.max(revocation.atMs, arrivedAtMs))
  }

  /** Returns the revocations that a device knows or must know: "Members stop sending … as soon as they hear of the removal." */
  knownTo(witness: Witness): ReadonlySet<Subject> {
    const subjects = [...this.#revocations.keys()]
    return new Set(subjects.filter((subject) => this.#endMs(subject, witness) !== undefined))
  }

  /** @param known the revocations that the writer's device knew when it wrote the message */
  mayRead(group: string, name: string, known: ReadonlySet<Subject>): boolean {
    const subject = this.memberSubject(group, name)
    return this.#everMembers.has(subject) && !(known.has(subject) && this.isRevoked(subject))
  }

  forbid(forgery: Forgery): void {
    for (const trace of forgery.traces) {
      const judged = this.#forgeries.get(trace)?.judged ?? new Set([forgery.device ?? ''])
      this.#forgeries.set(trace, { ...forgery, judged })
    }
    this.forged += 1
  }

  /** Records that somebody with the right now makes the change that a forger tried before. */
  allow(trace: string): void {
    this.#forgeries.delete(trace)
  }

  /** Checks one trace of a row that a device has saved. */
  observe(seen: string, witness: Witness): void {
    const isMarked = seen.startsWith(markedPrefix)
    const trace = isMarked ? seen.slice(markedPrefix.length) : seen
    const forgery = this.#forgeries.get(trace)
    if (forgery === undefined || forgery.judged.has(witness.device)) return
    forgery.judged.add(witness.device)
    const { subject, sentAtMs, description } = forgery
    const endMs = subject === undefined ? Number.NEGATIVE_INFINITY : this.#endMs(subject, witness)
    // "Content that arrived earlier is accepted", and so is content on a device that cannot know yet.
    if (endMs === undefined || sentAtMs < endMs) {
      if (forgery.isRelayed) for (const one of forgery.traces) this.allow(one)
      forgery.onExcused?.()
      return
    }
    const changedAtMs = (subject && this.#revocations.get(subject)?.changedAtMs) ?? endMs
    if (isMarked && sentAtMs <= Math.max(endMs, changedAtMs) + graceMs) return
    const sentence = `${witness.device} has accepted ${description}: ${seen.slice(0, 80)}`
    this.#fault({ kind: 'forgery accepted', sentence, about: `accepted ${description}` })
  }

  /** Returns when a right ended for a device, or undefined if the right holds or the device cannot know yet. */
  #endMs(subject: Subject, { device, nowMs, onlineSinceMs }: Witness): number | undefined {
    const revocation = this.#revocations.get(subject)
    if (revocation === undefined) return undefined
    const dueMs = Math.max(revocation.atMs, onlineSinceMs) + revocation.noticeMs
    return revocation.arrivals.get(device) ?? (nowMs > dueMs ? revocation.atMs : undefined)
  }
}
