/** Checks the proposals of other members, and signs them. See docs/protocol/checkpoints.md, "Signing". */
import { equalBytes } from '../../proto/basics/bytes.js'
import { type Checkpoint, verifyCheckpoint } from '../../proto/checkpoints/checkpoint.js'
import { newestManifestOf } from '../../proto/members/manifest.js'
import type { MessageOf } from '../messages.js'
import type { NodeId } from '../ports.js'
import type { CheckpointContext } from './context.js'
import type { FrozenSet } from './frozen-set.js'
import type { FoundSet, SetSearch } from './set-search.js'
import { attemptMs, recheckMs } from './settings.js'
import { omitsOldSlot, signCheckpoint } from './signing.js'

/** The work on one member's proposal. */
interface Review {
  readonly proposal: Checkpoint
  ageMs: number
  isOver: boolean
  /**
   * This member's state at one moment after the proposal's time. Each slot that it had stored or precommitted by then
   * is in `unstored`, or in the set from which the search starts.
   */
  started?: { readonly search: SetSearch; readonly unstored: readonly Uint8Array[] }
  signed?: FrozenSet
}

export class CheckpointVoter {
  readonly #context: CheckpointContext
  /** The latest proposal of each member. */
  readonly #reviews = new Map<NodeId, Review>()
  /**
   * The members whose next proposal would come too soon. A correct member proposes once in a rotation, and each may do so
   * twice as often. A proposal costs a snapshot, and its checkpoint makes all nodes compare their sets.
   */
  readonly #resting = new Set<NodeId>()

  constructor(context: CheckpointContext) {
    this.#context = context
  }

  /** The sets that this member has signed, and whose checkpoints may still come. */
  get signedSets(): FrozenSet[] {
    return [...this.#reviews.values()].flatMap(({ signed }) => signed ?? [])
  }

  /** @throws RefusedError if the proposal is invalid */
  onProposal(from: NodeId, proposal: Checkpoint): void {
    const { driver, signatures, timers, settings, memberIndexOf, newestTimeMs } = this.#context
    const member = memberIndexOf(from)
    if (member === undefined || proposal.signatures[0]?.member !== member) return
    const { members, epoch } = newestManifestOf(driver.chain).manifest
    // A proposal of another epoch costs nothing, and must not use up the sender's turn.
    if (proposal.epoch !== epoch) return
    if (this.#resting.has(from) || proposal.timeMs <= newestTimeMs()) return
    this.#resting.add(from)
    timers.after((members.length * settings.takeoverMs) / 2, () => this.#resting.delete(from))
    verifyCheckpoint(proposal, driver.chain, signatures, 1)
    const review: Review = { proposal, ageMs: 0, isOver: false }
    this.#reviews.set(from, review)
    this.#checkUntilOver(from, review)
  }

  onRanges(from: NodeId, { namesRoot, ranges }: MessageOf<'checkpoint-ranges'>): void {
    const review = this.#reviews.get(from)
    if (review?.started === undefined || review.isOver || review.started.search.result) return
    review.started.search.receive(namesRoot, ranges)
    this.#check(from, review)
  }

  /** Forgets the proposals that the newest checkpoint has overtaken. */
  dropOutdated(): void {
    for (const [from, { proposal }] of this.#reviews) {
      const isOutdated = proposal.timeMs <= this.#context.newestTimeMs()
      if (isOutdated || this.#context.memberIndexOf(from) === undefined) this.#reviews.delete(from)
    }
  }

  #checkUntilOver(from: NodeId, review: Review): void {
    if (this.#reviews.get(from) !== review || review.isOver) return
    this.#check(from, review)
    review.ageMs += recheckMs
    if (review.isOver) return
    if (review.ageMs > attemptMs) this.#reviews.delete(from)
    else this.#context.timers.after(recheckMs, () => this.#checkUntilOver(from, review))
  }

  /** Signs the proposal if all conditions hold. Those that fail now may hold at the next check. */
  #check(from: NodeId, review: Review): void {
    const { driver, overlay, own, timers, startSearch } = this.#context
    const { proposal } = review
    const state = driver.signingState()
    // A member that has closed its epoch, or has not settled, could vouch for an outdated set.
    if (state?.epoch !== proposal.epoch) return
    // Otherwise the member would vouch for slots that it has yet to precommit.
    if (timers.now() <= proposal.timeMs) return
    review.started ??= {
      unstored: state.unstoredSlots(),
      search: startSearch(from, own.names(), proposal.namesRoot),
    }
    const found = review.started.search.result
    if (found === undefined) return
    if (found === 'failed' || this.#omitsOldSlot(found, review.started.unstored, proposal)) {
      this.#reviews.delete(from)
      return
    }
    if (!equalBytes(own.orders().root, proposal.ordersRoot) || !this.#holdsAll(found)) return
    if (this.#context.isInheritingOrders?.()) return
    review.isOver = true
    review.signed = found.set
    overlay.send(from, {
      kind: 'checkpoint-vote',
      checkpoint: signCheckpoint(driver.chain, proposal, state),
    })
  }

  #omitsOldSlot(
    { set, removed }: FoundSet,
    unstored: readonly Uint8Array[],
    { timeMs }: Checkpoint,
  ): boolean {
    return omitsOldSlot(
      this.#context.driver,
      set,
      [...unstored, ...removed.map(({ slot }) => slot)],
      timeMs,
    )
  }

  /** Whether this member has the certificates that its snapshot lacked. An invented slot would make a name unprovable. */
  #holdsAll({ added }: FoundSet): boolean {
    return added.every(({ slot, id }) => {
      const stored = this.#context.store.certifiedIdOfSlot(slot)
      return stored !== undefined && equalBytes(stored, id)
    })
  }
}
