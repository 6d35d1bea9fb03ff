/**
 * Verifies the claims, votes, polkas and proposals that peers send, and feeds them to their slots. See
 * docs/protocol/deciding.md.
 */
import { bytesToHex } from '../../proto/basics/bytes.js'
import { compareRounds } from '../../proto/decisions/rounds.js'
import type { ProvenVote, VoteProof } from '../../proto/decisions/votes.js'
import { catchRefusal } from '../../proto/errors.js'
import { expectSameFederation, manifestAtEpoch } from '../../proto/members/manifest.js'
import { type Certificate, precommitVoteOf } from '../../proto/names/certificate.js'
import { type Claim, slotIdOfClaim } from '../../proto/names/claim.js'
import { nameSlotId, type Registration } from '../../proto/names/registration.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import type { MessageOf, PolkaMessage } from '../messages.js'
import type { NodeId } from '../ports.js'
import type { Hex } from '../rules/slot.js'
import { expectProofOfWork } from '../rules/validity.js'
import type { BatchNumbers } from '../state/batch-numbers.js'
import type { CertifiedNames } from '../state/certified-names.js'
import type { OwnMembership } from '../state/own-membership.js'
import type { Turn } from '../state/turn.js'
import type { Vouchers } from '../state/vouchers.js'
import type { ClaimTiming } from './claim-timing.js'
import type { OpenSlots } from './open-slots.js'
import {
  toKnownVote,
  validateClaim,
  verifyPeerBatch,
  verifyPeerPolka,
  verifyPeerProposal,
  verifyPeerVote,
} from './signature-checks.js'
import { WaitingClaims } from './waiting-claims.js'

export interface SlotMessagesDeps {
  readonly membership: OwnMembership
  readonly certified: CertifiedNames
  readonly claimTiming: ClaimTiming
  readonly vouchers: Vouchers
  readonly openSlots: OpenSlots
  readonly numbers: BatchNumbers
  readonly signatures: SignatureVerifier
}

/**
 * The handlers for consensus messages. Every method may throw a RefusedError, in which case the invalid message has
 * changed nothing.
 */
export class SlotMessages {
  readonly #deps: SlotMessagesDeps
  readonly #waitingClaims = new WaitingClaims()

  constructor(deps: SlotMessagesDeps) {
    this.#deps = deps
  }

  /** Retries the claims that were waiting for this slot's certificate as their predecessor. */
  onCertified(key: Hex, turn: Turn): void {
    for (const registration of this.#waitingClaims.takeClaimsWaitingFor(key)) {
      this.#handleClaimIgnoringRefusal({ kind: 'registration', registration }, undefined, turn)
    }
  }

  /**
   * Handles a claim from a peer.
   * @throws RefusedError
   */
  onClaim(claim: Claim, from: NodeId | undefined, turn: Turn): void {
    const slot = slotIdOfClaim(claim)
    const open = this.#deps.openSlots.get(bytesToHex(slot))
    if (open === undefined) {
      if (this.sendDecisionIfDecided(slot, from, turn)) return
    } else if (!this.#deps.openSlots.acceptsRivalClaim(open, claim, turn)) return
    const superseded =
      claim.kind === 'manifest'
        ? undefined
        : this.#findSupersededRegistration(claim.registration, turn)
    if (superseded === 'missing') {
      this.#bufferAndRequestPredecessor(claim, from, turn)
      return
    }
    if (open === undefined && this.#bufferIfVoucherMissing(claim, from, turn)) return
    // Verify the signature last, because it is the most expensive check.
    if (open === undefined) this.#deps.openSlots.expectMayOpen(claim, turn)
    this.#deps.openSlots.openSlotOrAddClaim(validateClaim(claim, superseded, this.#verifier), turn)
  }

  /** Handles a claim and ignores a refusal, so that the rest of the message or list that it came with still counts. */
  #handleClaimIgnoringRefusal(claim: Claim, from: NodeId | undefined, turn: Turn): void {
    catchRefusal(() => this.onClaim(claim, from, turn))
  }

  #findSupersededRegistration(
    { name, sequence }: Registration,
    turn: Turn,
  ): Registration | 'missing' | undefined {
    if (sequence === 0) return undefined
    return (
      this.#deps.certified.certificateAtSequence(name, sequence - 1, turn)?.certificate
        .registration ?? 'missing'
    )
  }

  /**
   * Buffers a claim and requests its missing predecessor. The proof of work is checked before anything is kept.
   * @throws RefusedError
   */
  #bufferAndRequestPredecessor(claim: Claim, from: NodeId | undefined, turn: Turn): void {
    if (claim.kind === 'manifest' || from === undefined) return
    const { registration } = claim
    const { name, sequence } = registration
    this.#expectProofOfWork(registration)
    const slot = nameSlotId(this.#deps.membership.federationId, name, sequence - 1)
    this.#waitingClaims.add(from, bytesToHex(slot), registration)
    turn.queueSend({ kind: 'want-certificate', slot }, from)
  }

  /**
   * Buffers a claim if its voucher has not arrived. The proof of work is checked before anything is kept.
   * @returns Whether the claim has to wait.
   * @throws RefusedError
   */
  #bufferIfVoucherMissing(claim: Claim, from: NodeId | undefined, turn: Turn): boolean {
    const { claimTiming, openSlots } = this.#deps
    if (claim.kind === 'manifest' || from === undefined) return false
    if (!claimTiming.isRequiredVoucherMissing(claim, turn) || openSlots.hasBufferedPolka(claim))
      return false
    const { registration } = claim
    this.#expectProofOfWork(registration)
    this.#waitingClaims.add(from, bytesToHex(registration.id), registration)
    return true
  }

  #expectProofOfWork(registration: Registration): void {
    const { chain } = this.#deps.membership
    expectSameFederation(registration.federationId, chain, 'registration')
    expectProofOfWork(registration, manifestAtEpoch(chain, registration.epoch))
  }

  /**
   * Stores a voucher, retries the claims that were waiting for it, and re-evaluates the open slots that hold its claim.
   */
  onVoucher({ voucher }: MessageOf<'voucher'>, turn: Turn): void {
    if (!this.#deps.vouchers.verifyAndStoreIfNew(voucher, turn)) return
    const value = bytesToHex(voucher.registrationId)
    for (const registration of this.#waitingClaims.takeClaimsWaitingFor(value)) {
      this.#handleClaimIgnoringRefusal({ kind: 'registration', registration }, undefined, turn)
    }
    this.#deps.openSlots.reevaluateClaim(value, turn)
  }

  /**
   * Sends a peer the certificate or manifest of a slot, if there is one.
   * @returns Whether the slot is decided.
   */
  sendDecisionIfDecided(slot: Uint8Array, to: NodeId | undefined, turn: Turn): boolean {
    const decision = this.#deps.certified.decisionMessageOf(slot, turn)
    if (decision === undefined) return false
    if (to !== undefined) turn.queueSend(decision, to)
    return true
  }

  get #verifier() {
    const { membership, signatures } = this.#deps
    return { chain: membership.chain, signatures }
  }

  onVoteBatch({ batch }: MessageOf<'batch'>, from: NodeId, turn: Turn): void {
    if (!this.#deps.membership.hasManifestElseAskPeer(batch.epoch, from, turn)) return
    this.#onVotes(verifyPeerBatch(batch, this.#verifier), from, { again: false }, turn)
  }

  onResentVotes(votes: readonly ProvenVote[], from: NodeId, turn: Turn): void {
    const fresh: ProvenVote[] = []
    for (const one of votes) {
      if (!this.#deps.membership.hasManifestElseAskPeer(one.vote.epoch, from, turn)) return
      if (this.#isVoteAlreadyInSlot(one)) continue
      verifyPeerVote(one, this.#verifier)
      fresh.push(one)
    }
    this.#onVotes(fresh, from, { again: true }, turn)
  }

  /** Whether a vote is in its slot already, so that it need not be verified again. */
  #isVoteAlreadyInSlot({ vote, proof }: ProvenVote): boolean {
    const slot = this.#deps.openSlots.get(bytesToHex(vote.slot))
    if (slot === undefined || slot.epoch !== vote.epoch) return false
    const value = vote.value && bytesToHex(vote.value)
    return slot.votes.some(
      (one) =>
        one.member === proof.member &&
        one.round === vote.round &&
        one.phase === vote.phase &&
        one.value === value,
    )
  }

  #onVotes(
    votes: readonly ProvenVote[],
    from: NodeId,
    { again: isResent }: { readonly again: boolean },
    turn: Turn,
  ): void {
    const bySlot = new Map<Hex, ProvenVote[]>()
    for (const one of votes) {
      this.#recordBatchNumber(one)
      const key = bytesToHex(one.vote.slot)
      const list = bySlot.get(key)
      if (list === undefined) bySlot.set(key, [one])
      else list.push(one)
    }
    for (const [key, slotVotes] of bySlot) this.#onSlotVotes(key, slotVotes, from, isResent, turn)
  }

  /**
   * Records the batch number of a verified vote. If the vote is our own and later than any on our disk, the disk is an
   * old copy.
   */
  #recordBatchNumber(one: ProvenVote): void {
    const { membership, numbers } = this.#deps
    const { epoch } = one.vote
    const { member } = one.proof
    if (member !== membership.ownMemberIndexIn(manifestAtEpoch(membership.chain, epoch))) {
      numbers.raiseFromVote(one)
      return
    }
    this.checkOwnProofs(epoch, [one.proof])
  }

  /** Searches verified vote proofs for one by this member that is later than any on its disk. */
  checkOwnProofs(epoch: number, proofs: readonly VoteProof[]): void {
    const { membership, numbers } = this.#deps
    const self = membership.ownMemberIndexIn(manifestAtEpoch(membership.chain, epoch))
    for (const { member, batchNumber } of proofs) {
      if (member !== self) continue
      const ours = numbers.highestKnownOf(epoch, member)?.number ?? 0
      if (batchNumber > ours) membership.onLaterVote(epoch, batchNumber, ours)
    }
  }

  /**
   * Records the batch numbers of the precommits in a verified certificate, which may be the latest known from their
   * voters.
   */
  recordPrecommitBatchNumbers(certificate: Certificate): void {
    const vote = precommitVoteOf(certificate)
    for (const proof of certificate.precommits) this.#recordBatchNumber({ vote, proof })
  }

  #onSlotVotes(
    key: Hex,
    votes: readonly ProvenVote[],
    from: NodeId,
    isResent: boolean,
    turn: Turn,
  ): void {
    const [first] = votes
    if (first === undefined) return
    const { slot } = first.vote
    const open = this.#deps.openSlots.get(key)
    if (open === undefined && this.#deps.certified.isDecided(slot, turn)) {
      // Only a member that has missed the decision resends votes, so reply with the decision.
      if (isResent) this.sendDecisionIfDecided(slot, from, turn)
      return
    }
    const epoch = open?.epoch ?? this.#deps.membership.current.epoch
    const live = votes.filter(({ vote }) => vote.epoch === epoch).map(toKnownVote)
    if (live.length === 0) return
    if (open === undefined) this.#deps.openSlots.bufferVotesForUnopenedSlot(from, slot, live, turn)
    else this.#deps.openSlots.applyInputToSlot(key, { kind: 'votes', votes: live }, turn)
  }

  onPolka(message: PolkaMessage, from: NodeId, turn: Turn): void {
    if (!this.#deps.membership.hasManifestElseAskPeer(message.epoch, from, turn)) return
    const { slot } = message
    const key = bytesToHex(slot)
    const open = this.#deps.openSlots.get(key)
    // A slot that is still in the old epoch ignores a polka of a later one. The polka will be resent.
    if (open !== undefined && message.epoch > open.epoch) return
    if (open?.valid !== undefined && compareRounds(open.valid, message) >= 0) return
    if (open === undefined && this.sendDecisionIfDecided(slot, from, turn)) return
    const polka = verifyPeerPolka(message, this.#verifier)
    this.#recordPolkaBatchNumbers(message)
    if (open?.claims.has(polka.value)) {
      this.#deps.openSlots.applyInputToSlot(key, { kind: 'polka', polka }, turn)
      return
    }
    this.#deps.openSlots.bufferPolka(slot, polka)
    this.#deps.openSlots.requestClaimFromPeer(slot, polka.value, from, turn)
  }

  /**
   * Records the batch numbers in a polka. The voters may have sent these prevotes only to the coordinator, but after a
   * restart they ask other members for their last votes too.
   */
  #recordPolkaBatchNumbers({ slot, value, epoch, round, prevotes }: PolkaMessage): void {
    const { federationId } = this.#deps.membership
    const vote = { federationId, epoch, slot, round, phase: 'prevote', value } as const
    for (const proof of prevotes) this.#recordBatchNumber({ vote, proof })
  }

  onProposal({ offer }: MessageOf<'proposal'>, from: NodeId, turn: Turn): void {
    const { slot, epoch, round, value } = offer.proposal
    if (
      !this.#deps.membership.hasManifestElseAskPeer(epoch, from, turn) ||
      epoch < this.#deps.membership.current.epoch
    )
      return
    const key = bytesToHex(slot)
    const open = this.#deps.openSlots.get(key)
    if (open !== undefined && (open.epoch !== epoch || round < open.round)) return
    if (open === undefined && this.sendDecisionIfDecided(slot, from, turn)) return
    const { known, polka } = verifyPeerProposal(offer, this.#verifier)
    if (polka !== undefined) this.checkOwnProofs(polka.epoch, polka.prevotes)
    if (open === undefined && polka !== undefined) this.#deps.openSlots.bufferPolka(slot, polka)
    if (open === undefined && offer.claim !== undefined)
      this.#handleClaimIgnoringRefusal(offer.claim, from, turn)
    this.#deps.openSlots.applyInputToSlot(key, { kind: 'proposal', proposal: known }, turn)
    // Now that the proposal references the claim, the slot accepts it regardless of earlier votes.
    if (offer.claim !== undefined) this.#handleClaimIgnoringRefusal(offer.claim, from, turn)
    else if (open === undefined)
      this.#deps.openSlots.requestClaimFromPeer(slot, bytesToHex(value), from, turn)
    if (polka !== undefined)
      this.#deps.openSlots.applyInputToSlot(key, { kind: 'polka', polka }, turn)
  }

  onWantClaim(slot: Uint8Array, value: Hex, from: NodeId, turn: Turn): void {
    const claim = this.#deps.openSlots.get(bytesToHex(slot))?.claims.get(value)
    if (claim !== undefined) turn.queueSend({ kind: 'claim', claim }, from)
    else this.sendDecisionIfDecided(slot, from, turn)
  }
}
