/** Rebuilds the sets of the checkpoints that peers announce, so that this node can prove answers against them. */
import { equalBytes } from '../../proto/basics/bytes.js'
import { type Checkpoint, verifyCheckpoint } from '../../proto/checkpoints/checkpoint.js'
import { checkpointFreshMs } from '../../proto/limits.js'
import { newestManifestOf } from '../../proto/members/manifest.js'
import type { MessageOf } from '../messages.js'
import type { NodeId } from '../ports.js'
import type { CheckpointContext } from './context.js'
import type { FrozenSet } from './frozen-set.js'
import type { SetSearch } from './set-search.js'
import { attemptMs } from './settings.js'

interface Attempt {
  readonly peer: NodeId
  readonly checkpoint: Checkpoint
  readonly search: SetSearch
  readonly cancelTimeout: () => void
}

export class CheckpointFollower {
  readonly #context: CheckpointContext
  /** The verified checkpoint that each peer has announced last, in the order in which the peers are tried. */
  readonly #offers = new Map<NodeId, Checkpoint>()
  /** One search at a member and one at another peer, so that strangers who do not answer cannot delay the former. */
  readonly #attempts = new Map<'member' | 'other', Attempt>()
  #lastAnnouncedMs = Number.NEGATIVE_INFINITY

  constructor(context: CheckpointContext) {
    this.#context = context
  }

  /** Whether the last valid checkpoint that a peer has announced lies too far ahead of this node's clock. */
  get isClockBehind(): boolean {
    return this.#lastAnnouncedMs > this.#context.timers.now() + checkpointFreshMs
  }

  /** @throws RefusedError if the checkpoint is invalid */
  onCheckpoint(from: NodeId, checkpoint: Checkpoint): void {
    const { driver, signatures, newestTimeMs } = this.#context
    const isNew = checkpoint.timeMs > newestTimeMs()
    if (!isNew || this.#offers.get(from)?.timeMs === checkpoint.timeMs) return
    verifyCheckpoint(checkpoint, driver.chain, signatures)
    this.#lastAnnouncedMs = checkpoint.timeMs
    // A checkpoint from the future would displace all correct ones.
    if (this.isClockBehind) return
    this.#offers.set(from, checkpoint)
    this.tryOffers()
  }

  onRanges(from: NodeId, { namesRoot, ranges }: MessageOf<'checkpoint-ranges'>): void {
    for (const [lane, attempt] of this.#attempts) {
      if (attempt.peer !== from) continue
      attempt.search.receive(namesRoot, ranges)
      this.#finishIfOver(lane, attempt)
    }
  }

  /** Adopts a checkpoint whose set is known, or starts a search. After a failure, the next call tries the next peer. */
  tryOffers(): void {
    const { driver, overlay, own, knownSet, memberIndexOf, newestTimeMs } = this.#context
    const { epoch } = newestManifestOf(driver.chain).manifest
    for (const [peer, checkpoint] of [...this.#offers]) {
      const isOutdated = checkpoint.epoch !== epoch || checkpoint.timeMs <= newestTimeMs()
      if (isOutdated || !overlay.peers().includes(peer)) this.#offers.delete(peer)
      else if (own.ordersWithRoot(checkpoint.ordersRoot) !== undefined) {
        const known = knownSet(checkpoint.namesRoot)
        if (known !== undefined) this.#adopt(checkpoint, known)
        else
          this.#startUnlessBusy(
            memberIndexOf(peer) === undefined ? 'other' : 'member',
            peer,
            checkpoint,
          )
      }
    }
  }

  #startUnlessBusy(lane: 'member' | 'other', peer: NodeId, checkpoint: Checkpoint): void {
    const { driver, store, own, timers, startSearch } = this.#context
    if (this.#attempts.has(lane)) return
    // Discarding a certificate would invalidate the snapshot. With the checkpoint's own digest there is none to discard.
    if (driver.mayDiscard && !equalBytes(store.rangeSet().summary('').digest, checkpoint.namesRoot))
      return
    this.#offers.delete(peer)
    this.#offers.set(peer, checkpoint)
    const search = startSearch(peer, own.names(), checkpoint.namesRoot)
    const cancelTimeout = timers.after(attemptMs, () => this.#attempts.delete(lane))
    const attempt = { peer, checkpoint, search, cancelTimeout }
    this.#attempts.set(lane, attempt)
    this.#finishIfOver(lane, attempt)
  }

  /** A failed search keeps its lane until the timeout, so that a peer cannot make this node search without a pause. */
  #finishIfOver(lane: 'member' | 'other', { checkpoint, search, cancelTimeout }: Attempt): void {
    const found = search.result
    if (found === undefined || found === 'failed') return
    cancelTimeout()
    this.#attempts.delete(lane)
    this.#adopt(checkpoint, found.set)
  }

  #adopt(checkpoint: Checkpoint, names: FrozenSet): void {
    const orders = this.#context.own.ordersWithRoot(checkpoint.ordersRoot)
    if (orders !== undefined) this.#context.adopt({ checkpoint, names, orders })
  }
}
