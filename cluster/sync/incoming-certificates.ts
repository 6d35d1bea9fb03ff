/**
 * Verifies the certificates that peers send, and stores those that count: a certificate must follow from its
 * predecessor, and one of a closed epoch must be vouched for. See docs/protocol/names.md, "Certificates".
 */

import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { faultsTolerated } from '../../proto/decisions/quorum.js'
import { catchRefusal } from '../../proto/errors.js'
import { manifestAtEpoch } from '../../proto/members/manifest.js'
import {
  type Certificate,
  decodeCertificate,
  decodeTrustedCertificate,
  expectValidPrecommitQuorum,
  openCertificate,
} from '../../proto/names/certificate.js'
import { isRotationBy, type Registration } from '../../proto/names/registration.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import type { ClosedEpochs } from '../epochs/closed-epochs.js'
import { lateRetireMs } from '../limits.js'
import type { MessageOf } from '../messages.js'
import type { DriverDeps, NodeId, StoredCertificate, WrittenCertificate } from '../ports.js'
import type { Hex } from '../rules/slot.js'
import { expectSuccession } from '../rules/validity.js'
import type { OpenSlots } from '../slots/open-slots.js'
import type { SlotMessages } from '../slots/slot-messages.js'
import type { CertifiedNames } from '../state/certified-names.js'
import type { OwnMembership } from '../state/own-membership.js'
import { StoredTimes } from '../state/stored-times.js'
import type { Turn } from '../state/turn.js'
import type { Reconciler } from './reconciler.js'
import {
  missingSlotsBefore,
  type ReceivedCertificate,
  slotBefore,
  WaitingSuccessors,
} from './waiting-successors.js'

export interface IncomingCertificatesDeps {
  readonly membership: OwnMembership
  readonly certified: CertifiedNames
  readonly slotMessages: SlotMessages
  readonly openSlots: Pick<OpenSlots, 'get'>
  readonly reconciler: Reconciler
  readonly closedEpochs: ClosedEpochs
  readonly driver: Pick<DriverDeps, 'onForgery'>
  readonly signatures: SignatureVerifier
  readonly certify: (stored: WrittenCertificate, turn: Turn) => void
}

export class IncomingCertificates {
  readonly #deps: IncomingCertificatesDeps
  readonly #contradicted = new Set<Hex>()
  readonly #waiting = new WaitingSuccessors()
  readonly #storedTimes = new StoredTimes()

  constructor(deps: IncomingCertificatesDeps) {
    this.#deps = deps
  }

  /**
   * The number of slots with two different certificates, which means that more members are faulty than the federation
   * tolerates.
   */
  get contradicted(): number {
    return this.#contradicted.size
  }

  /** Handles certificates that this node requested. If one is invalid, the comparison with that peer is abandoned. */
  onRequestedCertificates(
    { certificates }: MessageOf<'certificates'>,
    from: NodeId,
    turn: Turn,
    verdicts: readonly boolean[] = [],
  ): void {
    const { reconciler } = this.#deps
    if (!reconciler.awaitsCertificatesFrom(from)) return
    const refusal = catchRefusal(() => {
      for (const [i, { bytes, storedAtMs }] of certificates.entries()) {
        const isVerified = verdicts[i] === true
        const certificate = isVerified ? decodeTrustedCertificate(bytes) : decodeCertificate(bytes)
        const { slot } = certificate.registration
        if (reconciler.comparisonsAwaiting(slot, from).length === 0) continue
        this.handlePeerCertificate(
          { certificate, from, storedAtMs, encoded: bytes },
          turn,
          isVerified,
        )
        reconciler.onCertificateHandled(slot, from)
      }
    })
    if (refusal !== undefined) reconciler.onInvalidAnswer(from, turn)
    else reconciler.resumeComparison(turn)
  }

  /**
   * Handles one certificate from a peer.
   * @param isVerified Whether it has already been verified.
   */
  handlePeerCertificate(received: ReceivedCertificate, turn: Turn, isVerified = false): void {
    const { certified, membership, closedEpochs, slotMessages } = this.#deps
    const { from } = received
    const { epoch, registration } = received.certificate
    const ours = certified.certificateOfSlot(registration.slot, turn)
    if (ours !== undefined && equalBytes(ours.certificate.registration.id, registration.id)) {
      this.#onCopyOfStored(ours, received, turn)
      return
    }
    if (!membership.hasManifestElseAskPeer(epoch, from, turn)) return
    const certificate = isVerified ? received.certificate : this.#verify(received.certificate)
    if (
      !closedEpochs.admits(certificate, from, turn) &&
      !this.#waiting.isPredecessor(registration)
    ) {
      closedEpochs.onRefused(certificate, from)
      return
    }
    // A thief of old keys can sign a genuine registration again, with any batch numbers.
    if (
      epoch === membership.current.epoch ||
      closedEpochs.handover.accepts(epoch, from, turn.nowMs)
    )
      slotMessages.recordPrecommitBatchNumbers(certificate)
    // The encoding belongs to the sender's copy of the registration, which `#verify` may have replaced.
    const encoded = certificate === received.certificate ? received.encoded : undefined
    if (ours === undefined) this.#storeWithSuccessors({ ...received, certificate, encoded }, turn)
    else if (membership.settled) this.#contradicted.add(bytesToHex(registration.slot))
  }

  /** Forgets the certificates that wait for a predecessor, because the rules under which they counted have changed. */
  forgetWaiting(): void {
    this.#waiting.clear()
  }

  #onCopyOfStored(stored: StoredCertificate, copy: ReceivedCertificate, turn: Turn): void {
    const ours = this.#repairIfCorrupt(stored, copy.certificate.registration, turn)
    const { registration } = ours.certificate
    this.#deps.reconciler.onCertified(registration.slot, turn)
    this.#deps.closedEpochs.catchUp.onCertified(registration)
    if (copy.storedAtMs !== undefined) this.#onStoredTime(ours, copy.from, copy.storedAtMs, turn)
    this.#storeWithSuccessors(this.#waiting.takeSuccessorOf(registration), turn)
  }

  /** Replaces the old owner's signature of a stored rotation if only the copy's is valid. Older versions stored any. */
  #repairIfCorrupt(ours: StoredCertificate, copy: Registration, turn: Turn): WrittenCertificate {
    const { registration } = ours.certificate
    const { previousSignature } = copy
    if (!previousSignature || !registration.previousSignature) return ours
    if (equalBytes(previousSignature, registration.previousSignature)) return ours
    const oldKey = this.#predecessorOf(registration, turn)?.ownerKey
    const isSound = (one: Registration) =>
      oldKey && isRotationBy(one, oldKey, this.#deps.signatures)
    if (isSound(registration) || !isSound(copy)) return ours
    const certificate = {
      ...ours.certificate,
      registration: { ...registration, previousSignature },
    }
    const repaired = { certificate, storedAtMs: ours.storedAtMs, isRepair: true }
    turn.queueCertificateWrite(repaired)
    return repaired
  }

  /** Stores a certificate that follows from its predecessor, and then those that have been waiting for it. */
  #storeWithSuccessors(first: ReceivedCertificate | undefined, turn: Turn): void {
    for (let next = first; next !== undefined && this.#followsElseWait(next, turn);) {
      const { certificate, from, storedAtMs, encoded } = next
      const fetched = { certificate, storedAtMs: turn.nowMs, encoded }
      // A successor's slot may have been decided here while it was waiting.
      if (next !== first && this.#deps.certified.isDecided(certificate.registration.slot, turn))
        return
      this.#deps.certify(fetched, turn)
      if (storedAtMs !== undefined) this.#onStoredTime(fetched, from, storedAtMs, turn)
      next = this.#waiting.takeSuccessorOf(certificate.registration)
    }
  }

  /** Whether a certificate follows from its predecessor. If that is missing, the certificate waits for it. */
  #followsElseWait(received: ReceivedCertificate, turn: Turn): boolean {
    const { driver, signatures } = this.#deps
    const { epoch, registration } = received.certificate
    if (registration.sequence === 0) return true
    const predecessor = this.#predecessorOf(registration, turn)
    if (predecessor === undefined) {
      this.#waiting.add(received)
      this.#requestPredecessors(registration, received.from, turn)
      return false
    }
    const refusal = catchRefusal(() => expectSuccession(registration, predecessor, signatures))
    if (refusal === undefined) return true
    // Any stranger can corrupt the old owner's signature of a genuine rotation, which is no reason for an alarm.
    if (refusal.code !== 'bad-signature' || this.#deps.membership.isCurrentMember(received.from))
      driver.onForgery?.({
        kind: 'succession',
        epoch,
        name: registration.name,
        from: received.from,
      })
    return false
  }

  #predecessorOf(registration: Registration, turn: Turn): Registration | undefined {
    return this.#deps.certified.certificateOfSlot(slotBefore(registration), turn)?.certificate
      .registration
  }

  #requestPredecessors(registration: Registration, from: NodeId, turn: Turn): void {
    const { certified, reconciler } = this.#deps
    const comparisons = reconciler.comparisonsAwaiting(registration.slot, from)
    if (comparisons.length === 0) {
      turn.queueSend({ kind: 'want-certificate', slot: slotBefore(registration) }, from)
      return
    }
    const newest = certified.newestCertificateOf(registration.name)?.certificate.registration
    const slots = missingSlotsBefore(registration, newest?.sequence ?? -1)
    for (const one of comparisons) one.onPredecessorsMissing(registration.slot, slots, turn.nowMs)
  }

  /**
   * Verifies a certificate. If its claim is in an open slot, only the precommits need to be checked.
   * @throws RefusedError
   */
  #verify(certificate: Certificate): Certificate {
    const { chain } = this.#deps.membership
    const { slot, id } = certificate.registration
    const claim = this.#deps.openSlots.get(bytesToHex(slot))?.claims.get(bytesToHex(id))
    if (claim?.kind !== 'registration') {
      return openCertificate(certificate, chain, this.#deps.signatures)
    }
    // Use our copy of the registration, whose owner signatures were verified, instead of the one in the certificate.
    const known = { ...certificate, registration: claim.registration }
    expectValidPrecommitQuorum(known, chain, this.#deps.signatures)
    return known
  }

  /** Asks these members when they stored a slot's certificate. */
  askStoredTimes(slot: Uint8Array, members: readonly NodeId[], turn: Turn): void {
    this.#storedTimes.startCollectingIfNew(bytesToHex(slot))
    turn.sendToEach({ kind: 'want-certificate', slot }, members)
  }

  /**
   * Lowers the stored time of a certificate that was fetched late to the time at which other members had it. For a
   * RETIRE they are asked at once, because of its quarantine. For a claim they are asked only when its age matters,
   * since a new member fetches all claims late.
   */
  #onStoredTime(ours: StoredCertificate, from: NodeId, storedAtMs: number, turn: Turn): void {
    const { certificate } = ours
    const { action, slot } = certificate.registration
    const { membership } = this.#deps
    if (!membership.isCurrentMember(from)) return
    const key = bytesToHex(slot)
    const isLate = storedAtMs + lateRetireMs < ours.storedAtMs
    if (action === 'retire' && isLate && this.#storedTimes.startCollectingIfNew(key)) {
      turn.queueSend({ kind: 'want-certificate', slot })
    }
    if (!this.#storedTimes.addTimeIfCollecting(key, from, storedAtMs)) return
    // After a federation has grown, too few current members may have seen an old claim. So the members of the
    // certificate's epoch also count as a set of witnesses.
    const manifests = [membership.current]
    if (action !== 'retire') manifests.push(manifestAtEpoch(membership.chain, certificate.epoch))
    const times = manifests.map(({ members }) => {
      const nodes = members.map(({ nodeKey }) => bytesToHex(nodeKey))
      return this.#storedTimes.agreedStoredAtMs(key, {
        nodes: nodes.filter((node) => membership.isCurrentMember(node)),
        faults: faultsTolerated(members.length),
      })
    })
    const agreedMs = Math.min(...times)
    if (agreedMs < ours.storedAtMs) turn.queueCertificateWrite({ ...ours, storedAtMs: agreedMs })
  }
}
