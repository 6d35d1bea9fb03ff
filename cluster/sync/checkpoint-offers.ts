/** The checkpoints that peers have announced, and the order in which this node asks those peers for their sets. */
import { type Checkpoint, verifyCheckpoint } from '../../proto/checkpoints/checkpoint.js'
import { catchRefusal } from '../../proto/errors.js'
import { fruitlessOffersMax } from '../limits.js'
import type { DriverDeps, NodeId } from '../ports.js'
import type { OwnMembership } from '../state/own-membership.js'

export interface CheckpointOffer {
  readonly peer: NodeId
  readonly checkpoint: Checkpoint
  /** The number of earlier attempts. Non-members share one count, because identities cost nothing. */
  readonly attempts: number
}

export class CheckpointOffers {
  readonly #deps: Pick<DriverDeps, 'signatures' | 'overlay'>
  readonly #membership: OwnMembership
  /** The latest checkpoint of each peer. Those of the current epoch are verified, and later ones await their manifest. */
  readonly #offers = new Map<NodeId, Checkpoint>()
  readonly #attempts = new Map<NodeId, number>()
  readonly #fruitlessAttempts = new Map<NodeId, number>()

  constructor(deps: Pick<DriverDeps, 'signatures' | 'overlay'>, membership: OwnMembership) {
    this.#deps = deps
    this.#membership = membership
  }

  add(peer: NodeId, checkpoint: Checkpoint): void {
    const connected = [this.#membership.nodeId, ...this.#deps.overlay.peers()]
    for (const other of this.#offers.keys()) {
      if (!connected.includes(other) && !this.#membership.isCurrentMember(other))
        this.#offers.delete(other)
    }
    if (this.#isValidOrLater(checkpoint)) this.#offers.set(peer, checkpoint)
  }

  onNextEpoch(): void {
    this.#attempts.clear()
    this.#fruitlessAttempts.clear()
    for (const [peer, checkpoint] of this.#offers) {
      if (!this.#isValidOrLater(checkpoint)) this.#offers.delete(peer)
    }
  }

  /** The verified offers of the current epoch. */
  get current(): CheckpointOffer[] {
    return [...this.#offers].flatMap(([peer, checkpoint]) =>
      checkpoint.epoch === this.#membership.current.epoch
        ? { peer, checkpoint, attempts: this.#attempts.get(this.#countKeyOf(peer)) ?? 0 }
        : [],
    )
  }

  /** Whether this node itself serves a checkpoint of the current epoch. */
  get isServedHere(): boolean {
    return this.current.some(({ peer }) => peer === this.#membership.nodeId)
  }

  get newest(): Checkpoint | undefined {
    return this.current.map(({ checkpoint }) => checkpoint).sort((a, b) => b.timeMs - a.timeMs)[0]
  }

  /**
   * Whether a current member offers a checkpoint of this or a later epoch. A member that keeps failing to deliver the set
   * or the manifest does not count. Otherwise a faulty proposer could show a checkpoint that no other node has, and keep
   * this node from settling.
   */
  get isOfferedByMember(): boolean {
    return [...this.#offers.keys()].some(
      (peer) =>
        this.#isOtherMember(peer) && (this.#fruitlessAttempts.get(peer) ?? 0) < fruitlessOffersMax,
    )
  }

  /** Returns the offer with the fewest attempts, preferring members, and counts another attempt. */
  takeNext(): CheckpointOffer | undefined {
    const rankOf = ({ peer, attempts }: CheckpointOffer) =>
      2 * attempts + (this.#isOtherMember(peer) ? 0 : 1)
    const [next] = this.current
      .filter(({ peer }) => peer !== this.#membership.nodeId)
      .sort((a, b) => rankOf(a) - rankOf(b))
    if (next === undefined) return undefined
    this.#attempts.set(this.#countKeyOf(next.peer), next.attempts + 1)
    // Moving the offer to the end lets the non-members take turns.
    this.#offers.delete(next.peer)
    this.#offers.set(next.peer, next.checkpoint)
    return next
  }

  /** Runs at each resend tick. By then, a peer with a checkpoint of a later epoch should have sent the manifest. */
  onTick(): void {
    for (const [peer, { epoch }] of this.#offers) {
      if (epoch > this.#membership.current.epoch) this.recordFruitlessAttempt(peer)
    }
  }

  recordFruitlessAttempt(peer: NodeId): void {
    const key = this.#countKeyOf(peer)
    this.#fruitlessAttempts.set(key, (this.#fruitlessAttempts.get(key) ?? 0) + 1)
  }

  #isValidOrLater(checkpoint: Checkpoint): boolean {
    const { chain, current } = this.#membership
    if (checkpoint.epoch > current.epoch) return true
    return !catchRefusal(() => verifyCheckpoint(checkpoint, chain, this.#deps.signatures))
  }

  #isOtherMember(peer: NodeId): boolean {
    return peer !== this.#membership.nodeId && this.#membership.isCurrentMember(peer)
  }

  #countKeyOf(peer: NodeId): NodeId {
    return this.#isOtherMember(peer) ? peer : 'others'
  }
}
