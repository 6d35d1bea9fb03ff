/**
 * Checks a claim against the clock and the current policy (epoch, quarantine, voucher) before a first prevote, and a
 * manifest against the operator's approvals. See docs/protocol/names.md, "What members check", and epochs.md, "Voting on
 * a manifest".
 */
import { assert } from '../../proto/basics/assert.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { catchRefusal, RefusedError } from '../../proto/errors.js'
import type { Manifest } from '../../proto/members/manifest.js'
import type { Claim } from '../../proto/names/claim.js'
import type { DriverDeps, StoredCertificate } from '../ports.js'
import { expectLiveEpoch, expectQuarantineOver, isFormerOwner } from '../rules/validity.js'
import type { CertifiedNames } from '../state/certified-names.js'
import type { OwnMembership } from '../state/own-membership.js'
import type { Turn } from '../state/turn.js'
import type { Vouchers } from '../state/vouchers.js'

type ClaimTimingDeps = Pick<DriverDeps, 'keepsOutFormerOwners' | 'isApprovedByOperator'>

export class ClaimTiming {
  readonly #membership: OwnMembership
  readonly #certified: CertifiedNames
  readonly #vouchers: Vouchers
  readonly #deps: ClaimTimingDeps

  constructor(
    membership: OwnMembership,
    certified: CertifiedNames,
    vouchers: Vouchers,
    deps: ClaimTimingDeps,
  ) {
    this.#membership = membership
    this.#certified = certified
    this.#vouchers = vouchers
    this.#deps = deps
  }

  /**
   * Throws unless the claim may get a first prevote now.
   * @throws RefusedError `old-epoch`, `unknown-epoch`, `quarantined`, `not-invited`, or `not-ready` without a voucher
   *   or the operator's approval
   */
  expectMayPrevoteNow(claim: Claim, turn: Turn): void {
    const { epoch, policy } = this.#membership.current
    if (claim.kind === 'manifest') {
      this.#expectMayPrevoteManifest(claim.manifest, epoch)
      return
    }
    expectLiveEpoch(claim.registration, epoch)
    const retired = this.#precedingRetirementOf(claim, turn)
    if (retired !== undefined && !this.#isReclaimByFormerOwner(claim, retired)) {
      expectQuarantineOver(retired.storedAtMs, policy.quarantineMs, turn.nowMs)
    }
    if (this.#needsVoucher(claim, turn))
      this.#vouchers.expectValidVoucherFor(claim.registration, turn.nowMs)
  }

  /**
   * Requires the approval of this node's own operator. The approvals in the claim do not suffice: backups contain the
   * node keys, so a thief of q backups could sign them all and replace every member.
   */
  #expectMayPrevoteManifest(manifest: Manifest, epoch: number): void {
    if (manifest.epoch !== epoch + 1) {
      throw new RefusedError('old-epoch', `Epoch ${epoch} decides about the next manifest only.`)
    }
    const { isApprovedByOperator } = this.#deps
    if (isApprovedByOperator?.(manifest)) return
    throw new RefusedError('not-ready', 'The operator of this node has not approved the change.')
  }

  /** Whether a claim needs a voucher that has not arrived yet. Vouchers travel between nodes as separate messages. */
  isRequiredVoucherMissing(claim: Claim, turn: Turn): boolean {
    if (claim.kind === 'manifest' || !this.#needsVoucher(claim, turn)) return false
    return this.#vouchers.receivedForRegistration(bytesToHex(claim.registration.id)) === undefined
  }

  /**
   * Whether a claim needs a voucher: the current policy is by invitation, and the claimant is not the name's former
   * owner.
   */
  #needsVoucher(claim: Claim, turn: Turn): boolean {
    if (claim.kind === 'manifest' || claim.registration.action !== 'claim') return false
    if (this.#membership.current.policy.isByInvitation !== true) return false
    const retired = this.#precedingRetirementOf(claim, turn)
    return retired === undefined || !this.#isReclaimByFormerOwner(claim, retired)
  }

  /**
   * Whether the claimed name is still in quarantine, so that only its former owner can claim it. Members of older
   * versions would not accept such a claim yet.
   */
  isDuringQuarantine(claim: Claim, turn: Turn): boolean {
    const retired = this.#precedingRetirementOf(claim, turn)
    if (retired === undefined) return false
    const { quarantineMs } = this.#membership.current.policy
    const refusal = catchRefusal(() => {
      expectQuarantineOver(retired.storedAtMs, quarantineMs, turn.nowMs)
    })
    return refusal !== undefined
  }

  #precedingRetirementOf(claim: Claim, turn: Turn): StoredCertificate | undefined {
    if (claim.kind === 'manifest') return undefined
    const { name, sequence, action } = claim.registration
    if (sequence === 0 || action !== 'claim') return undefined
    const before = this.#certified.certificateAtSequence(name, sequence - 1, turn)
    assert(before !== undefined, 'a valid claim supersedes a certified one')
    return before
  }

  #isReclaimByFormerOwner(claim: Claim, { certificate }: StoredCertificate): boolean {
    if (claim.kind === 'manifest' || this.#deps.keepsOutFormerOwners === true) return false
    return isFormerOwner(claim.registration, certificate.registration)
  }

  mayPrevoteNow(claim: Claim, turn: Turn): boolean {
    return catchRefusal(() => this.expectMayPrevoteNow(claim, turn)) === undefined
  }
}
