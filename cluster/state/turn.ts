/**
 * A turn is one iteration of the driver's loop. It collects what the driver must write, then send, then run, in this
 * order.
 */

import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Checkpoint } from '../../proto/checkpoints/checkpoint.js'
import type { Evidence } from '../../proto/decisions/evidence.js'
import type { CertifiedManifest } from '../../proto/members/manifest.js'
import type { Voucher } from '../../proto/members/voucher.js'
import type { PeerMessage } from '../messages.js'
import type {
  BatchNumber,
  CloseContentPage,
  CloseWithContent,
  NodeId,
  StoredCertificate,
  TurnWrites,
  WrittenCertificate,
} from '../ports.js'
import type { Hex, RoundTimer, Slot, UnsignedProposal, UnsignedVote } from '../rules/slot.js'

/** An output of the rules (an unsigned vote, a proposal or a timer) with the slot and epoch to which it belongs. */
export interface ForSlot<Statement> {
  readonly key: Hex
  readonly epoch: number
  readonly statement: Statement
}

export class Turn {
  readonly nowMs: number
  casts: ForSlot<UnsignedVote>[] = []
  proposes: ForSlot<UnsignedProposal>[] = []
  /**
   * The next manifest, decided or received in this turn. Its epoch is entered once all votes of the turn are signed.
   */
  manifest: CertifiedManifest | undefined
  settled: number | undefined
  seal: Checkpoint | undefined
  /** The slots of stored certificates that have turned out to be forged. */
  readonly discarded: Uint8Array[] = []
  readonly slots = new Map<Hex, Slot>()
  readonly dropped = new Set<Hex>()
  readonly manifests: CertifiedManifest[] = []
  readonly closings: CloseWithContent[] = []
  readonly coverPages: CloseContentPage[] = []
  readonly evidence: Evidence[] = []
  readonly vouchers: Voucher[] = []
  firstVoucherDay = 0
  readonly timers: ForSlot<RoundTimer>[] = []
  sends: { readonly to: NodeId | undefined; readonly message: PeerMessage }[] = []
  readonly afterDurable: (() => void)[] = []
  /** Whether this member signed votes in this turn. */
  hasVoted = false
  /** Whether a sync request is outstanding, so that the driver must schedule a check for its answer. */
  needsRecheck = false
  /** Whether the next turn compares the names with those of all members, without waiting for the interval. */
  needsReconcile = false
  /** The peers that were sent our epoch status in this turn. Once per turn is enough. */
  readonly #sentStatusTo = new Set<NodeId | undefined>()
  readonly #certificates = new Map<Hex, WrittenCertificate>()

  constructor(nowMs: number) {
    this.nowMs = nowMs
  }

  /**
   * Queues a message for sending.
   * @param to The recipient, or undefined to broadcast.
   */
  queueSend(message: PeerMessage, to?: NodeId): void {
    if (message.kind === 'standing' && this.#sentStatusTo.has(to)) return
    if (message.kind === 'standing') this.#sentStatusTo.add(to)
    this.sends.push({ to, message })
  }

  /**
   * Queues a message for each recipient.
   * @param recipients The recipients, or undefined to broadcast.
   */
  sendToEach(message: PeerMessage, recipients: Iterable<NodeId> | undefined): void {
    if (recipients === undefined) this.queueSend(message)
    else for (const node of recipients) this.queueSend(message, node)
  }

  queueSlotWrite(slot: Slot): void {
    this.slots.set(slot.key, slot)
    this.dropped.delete(slot.key)
  }

  queueSlotDeletion(key: Hex): void {
    this.slots.delete(key)
    this.dropped.add(key)
  }

  queueCertificateWrite(stored: WrittenCertificate): void {
    const key = bytesToHex(stored.certificate.registration.slot)
    this.slots.delete(key)
    this.dropped.delete(key)
    this.#certificates.set(key, stored)
  }

  certificateOf(key: Hex): StoredCertificate | undefined {
    return this.#certificates.get(key)
  }

  certificateAt(name: string, sequence: number): StoredCertificate | undefined {
    for (const stored of this.#certificates.values()) {
      const { registration } = stored.certificate
      if (registration.name === name && registration.sequence === sequence) return stored
    }
    return undefined
  }

  /** Whether this turn stores or discards a certificate of an earlier epoch. */
  changesCertificatesBefore(epoch: number): boolean {
    return (
      this.discarded.length > 0 ||
      [...this.certificates].some(({ certificate }) => certificate.epoch < epoch)
    )
  }

  get certificates(): Iterable<StoredCertificate> {
    return this.#certificates.values()
  }

  /**
   * Returns the changes to commit, or undefined if there are none.
   *
   * A write that has only certificates may be lost in a power failure, because their voters have the certificates or
   * their locks on disk (docs/protocol/README.md, "Promises"). The same is allowed for pages written ahead of an epoch
   * close, and for vouchers whose claims have no votes yet.
   * @param takeUnsaved Returns the batch numbers that have increased since the last commit. It is called at most once.
   */
  collectWritesToCommit(takeUnsaved: () => readonly BatchNumber[]): TurnWrites | undefined {
    const mustBeDurable =
      this.hasVoted ||
      this.slots.size > 0 ||
      this.dropped.size > 0 ||
      this.manifests.length > 0 ||
      this.closings.length > 0 ||
      this.settled !== undefined ||
      this.seal !== undefined ||
      this.discarded.length > 0 ||
      this.evidence.length > 0
    const hasOtherWrites = this.coverPages.length > 0 || this.vouchers.length > 0
    if (!mustBeDurable && this.#certificates.size === 0 && !hasOtherWrites) return undefined
    return {
      batchNumbers: takeUnsaved(),
      slots: [...this.slots.values()],
      dropped: [...this.dropped],
      certificates: [...this.#certificates.values()],
      manifests: this.manifests,
      coverPages: this.coverPages,
      closings: this.closings,
      settled: this.settled,
      seal: this.seal,
      discarded: this.discarded,
      evidence: this.evidence,
      ...(this.vouchers.length > 0 && {
        vouchers: { taken: this.vouchers, firstDay: this.firstVoucherDay },
      }),
      mayBeLost: !mustBeDurable,
    }
  }
}
