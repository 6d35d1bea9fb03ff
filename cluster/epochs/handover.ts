/**
 * Decides whether signatures by the voting keys of a closed epoch count. Those keys may be in a thief's hands, so they
 * count only from members, and only during the handover: until the new epoch has its first checkpoint. See
 * docs/protocol/old-keys.md, "The handover".
 */

import { equalBytes } from '../../proto/basics/bytes.js'
import type { Checkpoint } from '../../proto/checkpoints/checkpoint.js'
import type { Evidence } from '../../proto/decisions/evidence.js'
import { manifestAtEpoch, manifestSlotId } from '../../proto/members/manifest.js'
import { heardIntervalsMax, postponedPerMemberMax } from '../limits.js'
import type { PeerMessage } from '../messages.js'
import type { DriverDeps, NodeId } from '../ports.js'
import type { OwnMembership } from '../state/own-membership.js'
import type { Turn } from '../state/turn.js'
import type { CheckpointOffers } from '../sync/checkpoint-offers.js'

export interface HandoverDeps {
  readonly driver: Pick<DriverDeps, 'store' | 'settings'>
  readonly membership: OwnMembership
  readonly offers: Pick<CheckpointOffers, 'isOfferedByMember' | 'isServedHere'>
}

export class Handover {
  readonly #deps: HandoverDeps
  /** The checkpoint with which this node has sealed all earlier epochs. */
  #seal: Checkpoint | undefined
  readonly #heardAtMs = new Map<NodeId, number>()
  /** The messages that arrived before this node knew whether the handover is still going on. */
  readonly #postponed = new Map<NodeId, PeerMessage[]>()

  constructor(deps: HandoverDeps) {
    this.#deps = deps
    this.#seal = deps.driver.store.seal()
  }

  /** Whether all closed epochs are sealed. */
  get isSealed(): boolean {
    return this.#seal?.epoch === this.#deps.membership.current.epoch
  }

  hasSealed(epoch: number): boolean {
    return epoch < (this.#seal?.epoch ?? 0)
  }

  get seal(): Checkpoint | undefined {
    return this.#seal
  }

  sealWith(checkpoint: Checkpoint, turn: Turn): void {
    this.#seal = checkpoint
    turn.seal = checkpoint
    this.#postponed.clear()
  }

  /**
   * The checkpoint to send to a peer before anything else, because this node serves none, as after a restart. The peer
   * would otherwise conclude that the handover is still going on.
   */
  get unannouncedSeal(): Checkpoint | undefined {
    return this.#deps.offers.isServedHere ? undefined : this.#seal
  }

  /** Forgets whom this node has heard before this turn. The node may have been cut off since. */
  onNextEpoch(turn: Turn): void {
    for (const [peer, atMs] of this.#heardAtMs) {
      if (atMs !== turn.nowMs) this.#heardAtMs.delete(peer)
    }
    this.#postponed.clear()
  }

  recordMessageFrom(peer: NodeId, turn: Turn): void {
    if (this.#deps.membership.isCurrentMember(peer)) this.#heardAtMs.set(peer, turn.nowMs)
  }

  /**
   * Whether the handover is still going on. A node that returns after weeks cannot tell that from the old epoch's
   * messages. But members announce their checkpoint as soon as they connect, so it waits until it hears from a quorum.
   */
  isOpen(nowMs: number): boolean {
    const { driver, membership, offers } = this.#deps
    if (this.isSealed || offers.isOfferedByMember) return false
    const recentMs = heardIntervalsMax * driver.settings.reconcileMs
    const heard = [...this.#heardAtMs].flatMap(([peer, atMs]) =>
      Math.abs(nowMs - atMs) <= recentMs ? peer : [],
    )
    const members = [membership.nodeId, ...heard].filter((one) => membership.isCurrentMember(one))
    return new Set(members).size >= membership.current.quorum
  }

  /** Whether signatures of this closed epoch count now, if they come from this peer. */
  accepts(epoch: number, from: NodeId, nowMs: number): boolean {
    return this.#mayAccept(epoch, from) && this.isOpen(nowMs)
  }

  /** Whether a message can never count. The driver neither queues nor forwards it. */
  refuses(message: PeerMessage, from: NodeId): boolean {
    const epoch = this.#closedEpochOf(message)
    if (epoch === undefined) return false
    const { membership } = this.#deps
    const closed = manifestAtEpoch(membership.chain, membership.current.epoch - 1)
    // A newcomer cannot know whether the epochs before the last one are sealed. Only a lock can have survived from there.
    const isLock = message.kind === 'polka' || message.kind === 'proposal'
    if (epoch < closed.epoch && !(isLock && membership.ownMemberIndexIn(closed) !== undefined))
      return true
    return !this.#mayAccept(epoch, from) || this.#isAboutNextManifest(message)
  }

  /** Whether a message may be handled now. One that may still count later is postponed. */
  admitOrPostpone(message: PeerMessage, from: NodeId, turn: Turn): boolean {
    if (this.#closedEpochOf(message) === undefined) return true
    if (this.refuses(message, from)) return false
    if (this.isOpen(turn.nowMs)) return true
    // The content of an epoch close may be huge, and can be requested again.
    const kept =
      message.kind === 'closing' ? { kind: message.kind, closing: message.closing } : message
    const earlier = this.#postponed.get(from) ?? []
    this.#postponed.set(from, [...earlier, kept].slice(-postponedPerMemberMax))
    return false
  }

  /** Removes and returns the postponed messages, once the handover is known to be open. */
  takePostponed(turn: Turn): (readonly [NodeId, PeerMessage])[] {
    if (this.#postponed.size === 0 || !this.isOpen(turn.nowMs)) return []
    const all = [...this.#postponed].flatMap(([from, some]) =>
      some.map((one) => [from, one] as const),
    )
    this.#postponed.clear()
    return all
  }

  #mayAccept(epoch: number, from: NodeId): boolean {
    return this.#deps.membership.wasMemberLately(from) && !this.hasSealed(epoch)
  }

  /** No closed epoch has voted on the next manifest. A forged polka would stand in for the operators' approval. */
  #isAboutNextManifest(message: PeerMessage): boolean {
    const { federationId, current } = this.#deps.membership
    const about = message.kind === 'proposal' ? message.offer.proposal : message
    return (
      'slot' in about && equalBytes(about.slot, manifestSlotId(federationId, current.epoch + 1))
    )
  }

  #closedEpochOf(message: PeerMessage): number | undefined {
    const epoch = oldestSigningEpochOf(message)
    return epoch !== undefined && epoch < this.#deps.membership.current.epoch ? epoch : undefined
  }
}

/** Returns the oldest epoch whose voting keys a message relies on. Certificates have rules of their own. */
function oldestSigningEpochOf(message: PeerMessage): number | undefined {
  switch (message.kind) {
    case 'batch':
      return message.batch.epoch
    case 'votes':
      return Math.min(...message.votes.map(({ vote }) => vote.epoch))
    case 'polka':
      return message.epoch
    case 'proposal':
      return (message.offer.proposal.validRound ?? message.offer.proposal).epoch
    case 'closing':
      return message.closing.epoch
    case 'batch-number':
      return message.vote?.vote.epoch
    case 'evidence':
      return epochOfEvidence(message.evidence)
    default:
      return undefined
  }
}

function epochOfEvidence(evidence: Evidence): number {
  if (evidence.kind === 'hidden-lock') return evidence.closing.epoch
  return evidence.kind === 'votes' ? evidence.first.vote.epoch : evidence.first.epoch
}
