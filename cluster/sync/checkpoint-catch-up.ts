/**
 * Makes this node's certificates of closed epochs equal to those of a current checkpoint. Every checkpoint contains all
 * decisions of earlier epochs, so the node fetches what it lacks, and discards the rest as forged. This runs after each
 * start and each change of epoch. See docs/protocol/old-keys.md, "Sealing".
 */
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import type { Checkpoint } from '../../proto/checkpoints/checkpoint.js'
import type { CertifiedSlot } from '../../proto/decisions/epoch-close.js'
import { firstValidEpochOf } from '../../proto/members/manifest.js'
import type { Certificate } from '../../proto/names/certificate.js'
import type { MessageOf } from '../messages.js'
import type { DriverDeps, NodeId } from '../ports.js'
import type { Hex } from '../rules/slot.js'
import type { CertifiedNames } from '../state/certified-names.js'
import type { OwnMembership } from '../state/own-membership.js'
import type { Turn } from '../state/turn.js'
import type { CheckpointOffer, CheckpointOffers } from './checkpoint-offers.js'
import { PeerComparison } from './peer-comparison.js'

export interface CheckpointCatchUpDeps {
  readonly driver: Pick<DriverDeps, 'store' | 'settings'>
  readonly membership: OwnMembership
  readonly certified: CertifiedNames
  readonly offers: CheckpointOffers
  readonly discard: (forged: Certificate, turn: Turn) => void
  /** Called when this node has exactly the checkpoint's certificates of closed epochs. */
  readonly onComplete: (checkpoint: Checkpoint, turn: Turn) => void
}

interface Attempt extends CheckpointOffer {
  readonly comparison: PeerComparison
  /** The ids of the slots that the checkpoint is proven to have, and that this node has not stored yet. */
  readonly missing: Map<Hex, Uint8Array>
  /**
   * The stored slots of closed epochs that the answers so far lack. A digest does not bind the position of a subtree, so a
   * peer can call a range empty and show its content elsewhere. Only the complete comparison proves an absence.
   */
  readonly surplus: Uint8Array[]
  hasStored: boolean
}

export class CheckpointCatchUp {
  readonly #deps: CheckpointCatchUpDeps
  #attempt: Attempt | undefined
  /** The newest epoch for which a catch-up has completed since the start. */
  #completedEpoch: number
  #repetition: 'none' | 'at-next-checkpoint' | 'due' = 'none'
  /** Whether the next attempt waits for the retry timer, so that a peer cannot make this node ask without a pause. */
  #isPaused = false

  constructor(deps: CheckpointCatchUpDeps) {
    this.#deps = deps
    this.#completedEpoch = firstValidEpochOf(deps.membership.chain)
  }

  get comparison(): PeerComparison | undefined {
    return this.#attempt?.comparison
  }

  /** Whether the stored certificates of closed epochs are known to be genuine. */
  get isComplete(): boolean {
    return this.#completedEpoch === this.#deps.membership.current.epoch
  }

  /** Whether the checkpoint is proven to contain a registration that this node lacks. */
  includes({ slot, id }: CertifiedSlot): boolean {
    const listed = this.#attempt?.missing.get(bytesToHex(slot))
    return listed !== undefined && equalBytes(listed, id)
  }

  onCheckpoint(checkpoint: Checkpoint, from: NodeId): void {
    // The first epoch has no closed one before it.
    if (checkpoint.epoch <= firstValidEpochOf(this.#deps.membership.chain)) return
    this.#deps.offers.add(from, checkpoint)
    if (this.#repetition === 'at-next-checkpoint') this.#repetition = 'due'
  }

  /** Compares again with the next checkpoint. A quorum of older versions may have accepted what this node has refused. */
  repeatAtNextCheckpoint(): void {
    if (this.#repetition === 'none') this.#repetition = 'at-next-checkpoint'
  }

  /** Abandons the running attempt, because the ranges that it has compared may have changed. */
  restart(turn: Turn): void {
    this.#attempt = undefined
    turn.needsRecheck = true
  }

  /** @throws RefusedError if the answer does not match the request or the checkpoint. */
  onRanges({ namesRoot, ranges }: MessageOf<'checkpoint-ranges'>, from: NodeId, turn: Turn): void {
    const attempt = this.#attempt
    if (attempt?.peer !== from || !equalBytes(namesRoot, attempt.checkpoint.namesRoot)) return
    const found = attempt.comparison.onRangesAnswer(ranges, turn.nowMs)
    if (found === undefined) return
    for (const { slot, id } of found.missingHere) attempt.missing.set(bytesToHex(slot), id)
    if (this.isComplete) return
    for (const { slot, there } of found.contradictions) attempt.missing.set(bytesToHex(slot), there)
    // The checkpoint is proven to have another registration in these slots, which needs their place.
    this.#discardOld(
      found.contradictions.map(({ slot }) => slot),
      turn,
    )
    for (const { slot } of found.missingThere)
      if (this.#oldCertificateOf(slot)) attempt.surplus.push(slot)
  }

  /** Returns a stored certificate of a closed epoch. One of the current epoch may simply be newer than the checkpoint. */
  #oldCertificateOf(slot: Uint8Array): Certificate | undefined {
    const ours = this.#deps.certified.certificateOfSlot(slot)?.certificate
    return ours && ours.epoch < this.#deps.membership.current.epoch ? ours : undefined
  }

  #discardOld(slots: readonly Uint8Array[], turn: Turn): void {
    for (const one of slots.flatMap((slot) => this.#oldCertificateOf(slot) ?? []))
      this.#deps.discard(one, turn)
  }

  onCertified(registration: CertifiedSlot): void {
    if (this.#attempt === undefined || !this.includes(registration)) return
    this.#attempt.missing.delete(bytesToHex(registration.slot))
    this.#attempt.hasStored = true
  }

  /** Repeats unanswered requests, and ends an attempt that has had its time. That time grows with each attempt. */
  retry(turn: Turn, retryMs: number): void {
    this.#isPaused = false
    const attempt = this.#attempt
    if (attempt === undefined) return
    const { comparison, attempts } = attempt
    const limitMs = (1 + attempts) * this.#deps.driver.settings.reconcileMs
    if (Math.abs(turn.nowMs - comparison.startedAtMs) > limitMs) comparison.giveUp()
    else comparison.retryUnansweredRequests(turn, retryMs)
  }

  /** Runs at the end of each turn: continues the running attempt, and starts one if that is due. */
  advance(turn: Turn): void {
    if (this.#attempt !== undefined) this.#continue(this.#attempt, turn)
    const isDue = !this.isComplete || this.#repetition === 'due'
    if (isDue && this.#attempt === undefined && !this.#isPaused) this.#start(turn)
  }

  #continue(
    { comparison, missing, surplus, peer, checkpoint, hasStored }: Attempt,
    turn: Turn,
  ): void {
    comparison.sendRequestsOrFinish(turn)
    if (comparison.state === 'under-way') return
    this.restart(turn)
    if (comparison.state === 'completed') this.#discardOld(surplus, turn)
    if (comparison.state === 'completed' && missing.size === 0) this.#complete(checkpoint, turn)
    else if (!hasStored) {
      this.#deps.offers.recordFruitlessAttempt(peer)
      this.#isPaused = true
    }
  }

  #start(turn: Turn): void {
    const { driver, membership, offers } = this.#deps
    const { newest } = offers
    if (newest === undefined) return
    // The store's digests do not cover the changes of this turn yet.
    if (turn.changesCertificatesBefore(membership.current.epoch)) {
      turn.needsRecheck = true
      return
    }
    const set = driver.store.rangeSet()
    if (equalBytes(newest.namesRoot, set.summary('').digest)) {
      this.#complete(newest, turn)
      return
    }
    const offer = offers.takeNext()
    if (offer === undefined) return
    const comparison = new PeerComparison({
      peer: offer.peer,
      set,
      namesRoot: offer.checkpoint.namesRoot,
      askedAtMs: turn.nowMs,
      number: offer.attempts,
      // The service for checkpoints may be asking the same peer, and both see all answers.
      strays: Number.POSITIVE_INFINITY,
    })
    this.#attempt = { ...offer, comparison, missing: new Map(), surplus: [], hasStored: false }
    comparison.sendRequestsOrFinish(turn)
  }

  #complete(checkpoint: Checkpoint, turn: Turn): void {
    this.#completedEpoch = this.#deps.membership.current.epoch
    this.#repetition = 'none'
    this.#deps.onComplete(checkpoint, turn)
  }
}
