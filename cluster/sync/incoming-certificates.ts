/**
 * Verifies the certificates that peers send, unless that was done before they were queued, and stores them. A second,
 * different certificate for a slot violates the agreement guarantee. See docs/protocol/names.md, "Certificates".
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
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import { lateRetireMs } from '../limits.js'
import type { MessageOf } from '../messages.js'
import type { NodeId, StoredCertificate, WrittenCertificate } from '../ports.js'
import type { Hex } from '../rules/slot.js'
import type { OpenSlots } from '../slots/open-slots.js'
import type { SlotMessages } from '../slots/slot-messages.js'
import type { CertifiedNames } from '../state/certified-names.js'
import type { OwnMembership } from '../state/own-membership.js'
import { StoredTimes } from '../state/stored-times.js'
import type { Turn } from '../state/turn.js'
import type { Reconciler } from './reconciler.js'

export interface IncomingCertificatesDeps {
  readonly membership: OwnMembership
  readonly certified: CertifiedNames
  readonly slotMessages: SlotMessages
  readonly openSlots: Pick<OpenSlots, 'get'>
  readonly reconciler: Reconciler
  readonly signatures: SignatureVerifier
  readonly certify: (stored: WrittenCertificate, turn: Turn) => void
}

export class IncomingCertificates {
  readonly #deps: IncomingCertificatesDeps
  readonly #contradicted = new Set<Hex>()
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
        if (!reconciler.isCertificateAwaited(slot)) continue
        this.handlePeerCertificate(
          { certificate, storedAtMs, encoded: bytes },
          from,
          turn,
          isVerified,
        )
        if (reconciler.isCertificateAwaited(slot)) reconciler.onCertificateRefused(slot)
      }
    })
    if (refusal !== undefined) reconciler.onInvalidAnswer(from, turn)
    else reconciler.resumeComparison(turn)
  }

  /**
   * Handles one certificate from a peer.
   * @param isVerified Whether it has already been verified.
   */
  handlePeerCertificate(
    {
      certificate: received,
      storedAtMs,
      encoded,
    }: Omit<MessageOf<'certificate'>, 'kind'> & { readonly encoded?: Uint8Array },
    from: NodeId,
    turn: Turn,
    isVerified = false,
  ): void {
    const { slot, id } = received.registration
    const ours = this.#deps.certified.certificateOfSlot(slot, turn)
    if (ours !== undefined && equalBytes(ours.certificate.registration.id, id)) {
      this.#deps.reconciler.onCertified(slot, turn)
      if (storedAtMs !== undefined) this.#onStoredTime(ours, from, storedAtMs, turn)
      return
    }
    if (!this.#deps.membership.hasManifestElseAskPeer(received.epoch, from, turn)) return
    const certificate = isVerified ? received : this.#verify(received)
    this.#deps.slotMessages.recordPrecommitBatchNumbers(certificate)
    if (ours !== undefined) {
      this.#contradicted.add(bytesToHex(slot))
      return
    }
    const fetched = { certificate, storedAtMs: turn.nowMs, encoded }
    this.#deps.certify(fetched, turn)
    if (storedAtMs !== undefined) this.#onStoredTime(fetched, from, storedAtMs, turn)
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
    if (agreedMs < ours.storedAtMs)
      turn.queueCertificateWrite({ certificate, storedAtMs: agreedMs })
  }
}
