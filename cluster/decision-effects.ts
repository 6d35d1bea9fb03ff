/**
 * Carries out the consequences of a decision, whether this member reached it or received its certificate: stores the
 * certificate, answers waiting owners, notifies other nodes, and resumes the work that depended on it. See
 * docs/protocol/deciding.md, "4. Decide".
 */
import { bytesToHex } from '../proto/basics/bytes.js'
import { manifestAtEpoch } from '../proto/members/manifest.js'
import type { Certificate } from '../proto/names/certificate.js'
import type { ClosedEpochs } from './epochs/closed-epochs.js'
import type { EpochChange } from './epochs/epoch-change.js'
import type { DriverDeps, WrittenCertificate } from './ports.js'
import { proposerIndexOf } from './rules/proposer.js'
import type { Slot, SlotDecision } from './rules/slot.js'
import type { OpenSlots } from './slots/open-slots.js'
import type { SlotMessages } from './slots/slot-messages.js'
import type { VoteRecipients } from './slots/vote-recipients.js'
import type { WaitingOwners } from './slots/waiting-owners.js'
import { certificateMessage } from './state/certified-names.js'
import type { OwnMembership } from './state/own-membership.js'
import type { Turn } from './state/turn.js'
import type { Reconciler } from './sync/reconciler.js'

export interface DecisionEffectsDeps {
  readonly driver: Pick<DriverDeps, 'overlay' | 'onCertified'>
  readonly membership: OwnMembership
  readonly openSlots: OpenSlots
  readonly slotMessages: SlotMessages
  readonly voteRecipients: VoteRecipients
  readonly waitingOwners: WaitingOwners
  readonly epochChange: EpochChange
  readonly closedEpochs: ClosedEpochs
  readonly reconciler: Reconciler
}

export class DecisionEffects {
  readonly #deps: DecisionEffectsDeps

  constructor(deps: DecisionEffectsDeps) {
    this.#deps = deps
  }

  /** Handles a decision that the consensus rules reached for one of this node's open slots. */
  onDecided(slot: Slot, { claim, round, precommits }: SlotDecision, turn: Turn): void {
    if (claim.kind === 'manifest') {
      const { manifest, approvals } = claim
      turn.manifest = { manifest, approvals, round, precommits }
      return
    }
    const { registration } = claim
    const certificate: Certificate = { registration, epoch: slot.epoch, round, precommits }
    const stored = { certificate, storedAtMs: turn.nowMs }
    const isUnannounced = this.#deps.voteRecipients.untrackDecidedSlot(slot.key)
    this.recordCertificateAndNotify(stored, turn)
    this.#publishToNonVotersIfProposer(slot, stored, isUnannounced, turn)
  }

  /**
   * Publishes a new certificate to the nodes that do not vote. Only one member does so: the proposer of the deciding
   * round. Members that lag behind request the certificate, or get it in reply to their votes.
   *
   * If the slot was never broadcast, its coordinator publishes the certificate and also sends it to each member.
   */
  #publishToNonVotersIfProposer(
    slot: Slot,
    stored: WrittenCertificate,
    isUnannounced: boolean,
    turn: Turn,
  ): void {
    const { membership, driver } = this.#deps
    const { members } = manifestAtEpoch(membership.chain, slot.epoch)
    const announcer = proposerIndexOf(slot.slot, stored.certificate.round, members.length)
    if (isUnannounced || membership.nodeIdOfMember(announcer, slot.epoch) === membership.nodeId) {
      turn.queueSend(certificateMessage(stored))
    }
    if (!isUnannounced) return
    for (const peer of driver.overlay.peers()) {
      if (membership.isCurrentMember(peer)) turn.queueSend(certificateMessage(stored), peer)
    }
  }

  /**
   * Records a certificate, closes its slot, and notifies the owners and components that wait for it.
   * @param stored A certificate that was verified, or assembled from verified votes.
   */
  recordCertificateAndNotify(stored: WrittenCertificate, turn: Turn): void {
    const { openSlots, slotMessages, voteRecipients, waitingOwners, epochChange, reconciler } =
      this.#deps
    const { certificate } = stored
    const { slot, id } = certificate.registration
    const key = bytesToHex(slot)
    const value = bytesToHex(id)
    turn.queueCertificateWrite(stored)
    openSlots.removeDecidedFromMemory(key, turn)
    voteRecipients.untrackDecidedSlot(key)
    reconciler.onCertified(slot, turn)
    this.#deps.closedEpochs.onCertified(certificate, turn)
    const { onCertified } = this.#deps.driver
    if (onCertified !== undefined) turn.afterDurable.push(() => onCertified(certificate))
    waitingOwners.answerAllOnceDurable(key, turn, (waiter) => ({
      outcome: waiter.value === value ? 'certified' : 'taken',
      certificate,
    }))
    slotMessages.onCertified(key, turn)
    epochChange.onCertificate(key, id, turn)
  }
}
