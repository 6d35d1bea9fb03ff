/** Tells the operator whether this node can prove that its answers are fresh, and if not, the likely cause. */
import type { NodeId } from '../../cluster/ports.js'
import { checkpointFreshMs } from '../../proto/limits.js'
import type { QuorumAssessment } from './quorum.js'

/**
 * The state of a node's newest checkpoint.
 * - `fresh`: clients accept it.
 * - `late`: the next one is overdue, and clients will soon refuse this one.
 * - `stale`: the node has none that clients accept.
 * - `waiting`: the node has just started or entered an epoch, and expects one.
 * - `inactive`: too few members have upgraded to sign one.
 */
export type CheckpointState = 'fresh' | 'late' | 'stale' | 'waiting' | 'inactive'

/** The newest checkpoint, with which a node proves that its answers are fresh. */
export interface CheckpointStatus {
  readonly state: CheckpointState
  /** The checkpoint's time in ISO 8601, or null if the node has none. */
  readonly time: string | null
  /** Its age by this node's clock, or null if the node has none. It is usually between 30 and 90. */
  readonly ageSeconds: number | null
  /** An explanation of a state that needs no warning. */
  readonly note: string | undefined
}

/** A checkpoint counts as late from this age, so that the operator learns of it before clients refuse it. */
const lateMs = checkpointFreshMs / 2
/** The time in which a node expects a checkpoint: two intervals. */
const graceMs = 120_000

/** What a node knows at one moment. */
export interface CheckpointObservation {
  readonly nowMs: number
  /** A monotonic clock. */
  readonly elapsedMs: number
  readonly epoch: number
  readonly quorum: number
  /** The time of the newest checkpoint. */
  readonly timeMs: number | undefined
  readonly isClockBehind: boolean
  /** All members. Whether one has a version with checkpoints is undefined while it is not connected. */
  readonly members: readonly { readonly node: NodeId; readonly isUpgraded: boolean | undefined }[]
}

/** The other parts of the status that can explain a missing checkpoint. */
export interface CheckpointSurroundings {
  /** Whether there are other members, and this node is connected to none of them. */
  readonly isCutOff: boolean
  readonly quorum: Pick<QuorumAssessment, 'canVote'>
  readonly hasDifferentOrders: boolean
}

export interface CheckpointAssessment extends CheckpointStatus {
  readonly warning: string | undefined
}

/** Remembers what one observation cannot show. The node also calls `record` while nobody reads its status. */
export class CheckpointWatch {
  readonly #observe: () => CheckpointObservation
  #last: CheckpointObservation
  #epochSinceMs: number
  #hasHadCheckpoint = false
  /** When a newer checkpoint last replaced another, by the monotonic clock. */
  #renewedAtMs = Number.NEGATIVE_INFINITY
  /** Whether each member was upgraded when it was last connected. */
  #upgraded = new Map<NodeId, boolean | undefined>()

  constructor(observe: () => CheckpointObservation) {
    this.#observe = observe
    this.#last = observe()
    this.#epochSinceMs = this.#last.elapsedMs
  }

  record(): void {
    const now = this.#observe()
    const { epoch, timeMs = Number.POSITIVE_INFINITY } = this.#last
    if (now.epoch !== epoch) this.#epochSinceMs = now.elapsedMs
    if (now.timeMs !== undefined && now.timeMs > timeMs) this.#renewedAtMs = now.elapsedMs
    this.#hasHadCheckpoint ||= now.timeMs !== undefined || now.isClockBehind
    this.#upgraded = new Map(
      now.members.map(({ node, isUpgraded }) => [node, isUpgraded ?? this.#upgraded.get(node)]),
    )
    this.#last = now
  }

  assess(surroundings: CheckpointSurroundings): CheckpointAssessment {
    this.record()
    const { nowMs, timeMs } = this.#last
    const ageMs = timeMs === undefined ? undefined : nowMs - timeMs
    const state = this.#stateAt(ageMs ?? Number.POSITIVE_INFINITY)
    const isOverdue = state === 'late' || state === 'stale'
    return {
      state,
      time: timeMs === undefined ? null : new Date(timeMs).toISOString(),
      ageSeconds: ageMs === undefined ? null : Math.max(0, Math.round(ageMs / 1_000)),
      note: this.#noteOn(state, ageMs),
      warning: isOverdue ? this.#warningOn(state, ageMs, surroundings) : undefined,
    }
  }

  #stateAt(ageMs: number): CheckpointState {
    const { elapsedMs, isClockBehind } = this.#last
    // By a clock that is behind, an old checkpoint looks recent.
    if (ageMs <= lateMs && !isClockBehind) return 'fresh'
    if (!this.#hasHadCheckpoint && this.#describeOlderMembers() !== undefined) return 'inactive'
    if (elapsedMs - this.#epochSinceMs < graceMs) return 'waiting'
    return ageMs <= checkpointFreshMs ? 'late' : 'stale'
  }

  #noteOn(state: CheckpointState, ageMs = 0): string | undefined {
    if (state === 'waiting')
      return 'The node waits for a checkpoint, as after every start and epoch change.'
    if (state === 'inactive')
      return `Checkpoints begin once enough members have upgraded. Until then, clients use answers without a proof of freshness. ${this.#describeOlderMembers()}`
    if (state !== 'fresh' || ageMs >= 0) return undefined
    return `The checkpoint lies ${Math.ceil(-ageMs / 1_000)} s in the future: correct the clock of this machine.`
  }

  #warningOn(
    state: 'late' | 'stale',
    ageMs: number | undefined,
    surroundings: CheckpointSurroundings,
  ): string {
    if (this.#last.isClockBehind) {
      return (
        'This node ignores new checkpoints, because its clock is over 10 minutes behind, so clients cannot confirm ' +
        'its answers and ask other nodes. Correct the clock of this machine.'
      )
    }
    const problem =
      ageMs === undefined
        ? 'This node has no checkpoint.'
        : `The newest checkpoint is ${Math.floor(ageMs / 60_000)} min old.`
    const when = state === 'late' ? 'From 10 min on, clients' : 'Clients'
    return (
      `${problem} ${when} cannot confirm this node's answers and ask other nodes. If none has a fresh checkpoint, ` +
      `chats go on with a notice. ${this.#likelyCause(surroundings)}`
    )
  }

  #likelyCause({ isCutOff, quorum, hasDifferentOrders }: CheckpointSurroundings): string {
    if (isCutOff) return 'This node is cut off from all other members: check the connections.'
    if (quorum.canVote === 'no') return 'This node reaches no quorum that can sign one.'
    if (this.#last.elapsedMs - this.#renewedAtMs < graceMs)
      return 'New checkpoints do arrive, so the clock of this machine is probably ahead: correct it.'
    const older = this.#describeOlderMembers()
    if (older !== undefined) return `Too few members run a version that signs checkpoints. ${older}`
    if (hasDifferentOrders)
      return 'The members do not have the same suspensions: keep all of them running until they have.'
    return 'Check that the members have the same names and the right time, and are connected to each other.'
  }

  /** Returns undefined unless some members are known to be older, and fewer than a quorum to be upgraded. */
  #describeOlderMembers(): string | undefined {
    const { quorum, members } = this.#last
    const keysOf = (wanted: boolean) =>
      [...this.#upgraded].flatMap(([node, is]) => (is === wanted ? node.slice(0, 8) : []))
    const [upgraded, older] = [keysOf(true), keysOf(false)]
    if (older.length === 0 || upgraded.length >= quorum) return undefined
    return `Members known to be upgraded: ${upgraded.length} of ${members.length}, and ${quorum} are needed. Older version: ${older.join(', ')}.`
  }
}
