/**
 * Protects this node against the voting keys of closed epochs: it decides which of their certificates count, discards
 * forged ones, and seals those epochs once a checkpoint vouches for their decisions. See docs/protocol/old-keys.md.
 */

import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Checkpoint } from '../../proto/checkpoints/checkpoint.js'
import { faultsTolerated } from '../../proto/decisions/quorum.js'
import { manifestAtEpoch, newestManifestOf } from '../../proto/members/manifest.js'
import type { Certificate } from '../../proto/names/certificate.js'
import { nameSlotId } from '../../proto/names/registration.js'
import type { DriverDeps, NodeId } from '../ports.js'
import type { OpenSlots } from '../slots/open-slots.js'
import type { CertifiedNames } from '../state/certified-names.js'
import type { OwnMembership } from '../state/own-membership.js'
import type { Turn } from '../state/turn.js'
import { CheckpointCatchUp } from '../sync/checkpoint-catch-up.js'
import type { CheckpointOffers } from '../sync/checkpoint-offers.js'
import type { EpochChange } from './epoch-change.js'
import type { Handover } from './handover.js'

export interface ClosedEpochsDeps {
  readonly driver: DriverDeps
  readonly membership: OwnMembership
  readonly certified: CertifiedNames
  readonly openSlots: OpenSlots
  readonly offers: CheckpointOffers
  readonly handover: Handover
  readonly epochChange: EpochChange
  /** Called when this node has caught up with a checkpoint for the first time in its epoch. */
  readonly onSealed: (turn: Turn) => void
}

export class ClosedEpochs {
  readonly handover: Handover
  readonly catchUp: CheckpointCatchUp
  readonly #deps: ClosedEpochsDeps
  readonly offers: CheckpointOffers

  constructor(deps: ClosedEpochsDeps) {
    this.#deps = deps
    this.offers = deps.offers
    this.handover = deps.handover
    this.catchUp = new CheckpointCatchUp({
      ...deps,
      discard: (forged, turn) => this.#discard(forged, turn),
      onComplete: (checkpoint, turn) => this.#seal(checkpoint, turn),
    })
  }

  onNextEpoch(turn: Turn): void {
    this.offers.onNextEpoch()
    this.handover.onNextEpoch(turn)
    this.catchUp.restart(turn)
  }

  /** Whether a verified certificate counts. One of a closed epoch needs more than its own signatures. */
  admits(certificate: Certificate, from: NodeId, turn: Turn): boolean {
    const { membership } = this.#deps
    const { epoch, registration } = certificate
    if (epoch === membership.current.epoch || this.catchUp.includes(registration)) return true
    if (this.handover.hasSealed(epoch) || !this.handover.isOpen(turn.nowMs)) return false
    return this.#isCovered(certificate, from, turn)
  }

  /**
   * Handles a verified certificate of a closed epoch that does not count. A settled node has a certificate or a lock for
   * every decision of those epochs, so any other is forged.
   */
  onRefused(certificate: Certificate, from: NodeId): void {
    const { driver, membership } = this.#deps
    if (!membership.settled || this.#isLockedOn(certificate)) return
    const { epoch, registration } = certificate
    driver.onForgery?.({ kind: 'certificate', epoch, name: registration.name, from })
    if (membership.isCurrentMember(from)) this.catchUp.repeatAtNextCheckpoint()
  }

  /** Notes that this node holds a certificate. */
  onCertified({ epoch, registration }: Certificate, turn: Turn): void {
    const isOld = epoch < this.#deps.membership.current.epoch
    if (this.catchUp.includes(registration)) this.catchUp.onCertified(registration)
    else if (isOld && this.catchUp.comparison && this.handover.isOpen(turn.nowMs))
      this.catchUp.restart(turn)
  }

  #isLockedOn({ registration: { slot, id } }: Certificate): boolean {
    return this.#deps.openSlots.get(bytesToHex(slot))?.locked?.value === bytesToHex(id)
  }

  /**
   * Whether the epoch closes cover a certificate, during the handover.
   *
   * One close suffices for the epoch that has just ended, since only one member may have seen the decision. A lock
   * suffices too: the members that have the certificate no longer vote in its slot, so the others might never decide it.
   *
   * An older certificate needs f + 1 closes, or a faulty member could list a forgery. Only the members that decided the
   * manifest count, because one that has been away may have been misled.
   */
  #isCovered(certificate: Certificate, from: NodeId, turn: Turn): boolean {
    const { membership, epochChange } = this.#deps
    const { epoch, registration } = certificate
    const closed = manifestAtEpoch(membership.chain, membership.current.epoch - 1)
    const isLocked = this.#isLockedOn(certificate) && this.handover.accepts(epoch, from, turn.nowMs)
    if (membership.settled && !isLocked) return false
    const listings = epochChange.listingsOf(registration)
    if (!isLocked && !listings.some(({ isCertified }) => isCertified)) return false
    if (epoch === closed.epoch) return true
    const { precommits } = newestManifestOf(membership.chain)
    const isDecider = (member: number | undefined) =>
      precommits.some((one) => one.member === member)
    if (isLocked && isDecider(membership.ownMemberIndexIn(closed))) return true
    return (
      listings.filter(({ member }) => isDecider(member)).length >
      faultsTolerated(closed.members.length)
    )
  }

  #discard({ epoch, registration }: Certificate, turn: Turn): void {
    const { driver, membership, openSlots } = this.#deps
    const { federationId, name, sequence, slot } = registration
    turn.discarded.push(slot)
    driver.onForgery?.({ kind: 'certificate', epoch, name, from: undefined })
    // The claims in the next slot were checked against the forgery. A member that may have voted there must keep it.
    const next = bytesToHex(nameSlotId(federationId, name, sequence + 1))
    if (!membership.settled && openSlots.get(next)) openSlots.dropFromMemoryAndDisk(next, turn)
  }

  #seal(checkpoint: Checkpoint, turn: Turn): void {
    const { epochChange, onSealed } = this.#deps
    if (this.handover.isSealed) return
    this.handover.sealWith(checkpoint, turn)
    epochChange.onSealed(turn)
    onSealed(turn)
  }
}
