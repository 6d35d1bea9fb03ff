/**
 * The vouchers that this node has received in the last week, if names are by invitation.
 *
 * A voucher is identified by its issuer, day and number. The first one with that identity is valid until a second
 * registration uses the same; then neither is. Two quorums share an honest member, which votes for at most one of the
 * two, so one number yields at most one name. See docs/protocol/names.md, "Vouchers".
 */

import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { utcDayNumberOf } from '../../proto/basics/days.js'
import type { RefusedError } from '../../proto/errors.js'
import { expectSameFederation } from '../../proto/members/manifest.js'
import { type Voucher, verifyVoucherSignature } from '../../proto/members/voucher.js'
import type { Registration } from '../../proto/names/registration.js'
import type { SignatureVerifier } from '../../proto/signatures/signatures.js'
import type { MemberStore, NodeId, VouchersOfMember } from '../ports.js'
import type { Hex } from '../rules/slot.js'
import {
  expectCurrentMemberVoucher,
  expectVoucherDay,
  notInvitedError,
  voucherDays,
  vouchingManifestAt,
} from '../rules/voucher-validity.js'
import type { OwnMembership } from './own-membership.js'
import type { Turn } from './turn.js'

export interface VouchersDeps {
  readonly store: Pick<MemberStore, 'vouchers'>
  readonly membership: OwnMembership
  readonly signatures: SignatureVerifier
}

export class Vouchers {
  readonly #deps: VouchersDeps
  /**
   * The vouchers by issuer, day and number: usually one, or two that show that the issuer is dishonest or has lost its
   * data.
   */
  readonly #byNumber = new Map<string, readonly Voucher[]>()
  readonly #byRegistration = new Map<Hex, Voucher>()
  #firstDay = 0

  constructor(deps: VouchersDeps) {
    this.#deps = deps
    for (const one of deps.store.vouchers()) this.#addToIndexes(one)
  }

  get isEmpty(): boolean {
    return this.#byNumber.size === 0
  }

  /** Returns the voucher that was received for a registration, whether it is valid or not. */
  receivedForRegistration(registration: Hex): Voucher | undefined {
    return this.#byRegistration.get(registration)
  }

  /**
   * Returns the vouchers to send ahead of a claim: its own, and any other with the same number. If only some members
   * knew that neither is valid, they and the rest would refuse each other's proposals round after round.
   */
  toSendAheadOf(registration: Hex): readonly Voucher[] {
    const own = this.receivedForRegistration(registration)
    return own === undefined ? [] : (this.#byNumber.get(voucherKeyOf(own)) ?? [own])
  }

  /** The number of registrations for which each member has recently issued vouchers, as far as this node knows. */
  get byMember(): readonly VouchersOfMember[] {
    const members = new Map<NodeId, { given: number; usedTwice: number }>()
    for (const [one, other] of this.#byNumber.values()) {
      if (one === undefined) continue
      const member = bytesToHex(one.nodeKey)
      const { given, usedTwice } = members.get(member) ?? { given: 0, usedTwice: 0 }
      const isTwice = other !== undefined
      members.set(member, { given: given + 1, usedTwice: usedTwice + (isTwice ? 1 : 0) })
    }
    return [...members].map(([member, counts]) => ({ member, ...counts }))
  }

  /**
   * Verifies and stores a voucher.
   * @returns Whether it is new to this node.
   * @throws RefusedError `wrong-federation` or `bad-signature`; `not-invited` if it is out of date, its issuer is not a
   *   member, or its number has been used twice.
   */
  verifyAndStoreIfNew(voucher: Voucher, turn: Turn): boolean {
    const { membership, signatures } = this.#deps
    const known = this.#byNumber.get(voucherKeyOf(voucher)) ?? []
    if (known.length > 1) throw usedTwiceError()
    if (known.some((one) => equalBytes(one.registrationId, voucher.registrationId))) return false
    expectSameFederation(voucher.federationId, membership.chain, 'voucher')
    expectVoucherDay(voucher, turn.nowMs, voucherDays)
    if (!membership.wasMemberLately(bytesToHex(voucher.nodeKey))) {
      throw notInvitedError('The invitation was confirmed by a node that is not a member.')
    }
    verifyVoucherSignature(voucher, signatures)
    this.#forgetVouchersBeforeDay(utcDayNumberOf(turn.nowMs) - voucherDays - 1)
    this.#addToIndexes(voucher)
    turn.vouchers.push(voucher)
    turn.firstVoucherDay = this.#firstDay
    // Broadcast both vouchers: a member that knows only one of them would propose its claim and waste a round.
    if (known.length > 0)
      for (const one of [...known, voucher]) turn.queueSend({ kind: 'voucher', voucher: one })
    return true
  }

  /**
   * Checks that a registration has a valid voucher.
   * @throws RefusedError `not-ready` while none has arrived, or `not-invited`.
   */
  expectValidVoucherFor({ id, epoch }: Registration, nowMs: number): void {
    const { chain } = this.#deps.membership
    const voucher = this.receivedForRegistration(bytesToHex(id))
    if (epoch < chain.length) {
      expectCurrentMemberVoucher(vouchingManifestAt(chain, epoch), voucher, nowMs)
    }
    if (voucher !== undefined) this.expectNumberUsedOnce(voucher)
  }

  /**
   * Checks that a voucher's number was used only once.
   * @throws RefusedError `not-invited` if it was also used for another registration.
   */
  expectNumberUsedOnce(voucher: Voucher): void {
    if ((this.#byNumber.get(voucherKeyOf(voucher))?.length ?? 0) > 1) throw usedTwiceError()
  }

  #addToIndexes(voucher: Voucher): void {
    const key = voucherKeyOf(voucher)
    this.#byNumber.set(key, [...(this.#byNumber.get(key) ?? []), voucher])
    const registration = bytesToHex(voucher.registrationId)
    const known = this.#byRegistration.get(registration)
    if (known === undefined || known.day <= voucher.day) {
      this.#byRegistration.set(registration, voucher)
    }
  }

  /**
   * Forgets the vouchers of days before `firstDay`. That day may also move backwards. Otherwise, after the clock had
   * been ahead, every new voucher would be deleted from disk immediately.
   */
  #forgetVouchersBeforeDay(firstDay: number): void {
    if (firstDay === this.#firstDay) return
    this.#firstDay = firstDay
    for (const [key, [one]] of this.#byNumber) {
      if (one === undefined || one.day < firstDay) this.#byNumber.delete(key)
    }
    for (const [key, one] of this.#byRegistration) {
      if (one.day < firstDay) this.#byRegistration.delete(key)
    }
  }
}

function voucherKeyOf({ nodeKey, day, number }: Voucher): string {
  return `${bytesToHex(nodeKey)}/${day}/${number}`
}

function usedTwiceError(): RefusedError {
  return notInvitedError(
    'The member that confirmed the invitation used its number twice. Neither registration is valid.',
  )
}
