/**
 * Vouchers that have come here in the last week, where names are by invitation. The first one of each number of a member's
 * day passes, until a second registration with the same number is known: then neither does. Two quorums share an honest
 * member, which votes for one of them at most, so a number gives one name at most. docs/protocol/names.md, "Vouchers".
 */

import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { dayOf } from '../../proto/basics/days.js'
import type { RefusedError } from '../../proto/errors.js'
import { expectFederation } from '../../proto/members/manifest.js'
import { type Voucher, verifyVoucher } from '../../proto/members/voucher.js'
import type { Registration } from '../../proto/names/registration.js'
import type { Signatures } from '../../proto/signatures/signatures.js'
import type { MemberStore, NodeId, VouchersOfMember } from '../ports.js'
import type { PlantedFault } from '../rules/planted-faults.js'
import type { Hex } from '../rules/slot.js'
import { expectVoucher, expectVoucherDay, notInvited, voucherDays } from '../rules/vouching.js'
import type { OwnMembership } from './own-membership.js'
import type { Turn } from './turn.js'

export interface VouchersParts {
  readonly store: Pick<MemberStore, 'vouchers'>
  readonly membership: OwnMembership
  readonly signatures: Signatures
  readonly planted: PlantedFault | undefined
}

export class Vouchers {
  readonly #parts: VouchersParts
  /** One, or the two that show that their member lies or has lost its memory. */
  readonly #byNumber = new Map<string, readonly Voucher[]>()
  readonly #byRegistration = new Map<Hex, Voucher>()
  #firstDay = 0

  constructor(parts: VouchersParts) {
    this.#parts = parts
    for (const one of parts.store.vouchers()) this.#keep(one)
  }

  get isEmpty(): boolean {
    return this.#byNumber.size === 0
  }

  /** That a registration came with, whether it passes or not. */
  of(registration: Hex): Voucher | undefined {
    return this.#byRegistration.get(registration)
  }

  /**
   * Those that go ahead of a claim: its own, and the other one under the same number. If only some members knew that neither
   * passes, they and the others would refuse each other's proposals round after round.
   */
  aheadOf(registration: Hex): readonly Voucher[] {
    const own = this.of(registration)
    return own === undefined ? [] : (this.#byNumber.get(numberOf(own)) ?? [own])
  }

  /** For how many registrations members have vouched lately, as far as it is known here. */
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
   * @returns whether it is new here
   * @throws RefusedError `wrong-federation`, `bad-signature`; `not-invited` when it is out of date, of no member, or of a
   *   number that has been used twice
   */
  take(voucher: Voucher, turn: Turn): boolean {
    const { membership, signatures, planted } = this.#parts
    const known = this.#byNumber.get(numberOf(voucher)) ?? []
    if (known.length > 1) throw usedTwice()
    if (known.some((one) => equalBytes(one.registrationId, voucher.registrationId))) return false
    expectFederation(voucher.federationId, membership.chain, 'voucher')
    if (planted !== 'vouchers-never-expire') expectVoucherDay(voucher, turn.nowMs, voucherDays)
    if (!membership.wasMemberLately(bytesToHex(voucher.nodeKey))) {
      throw notInvited('The invitation was confirmed by a node that is not a member.')
    }
    if (known.length > 0 && planted === 'number-stays-good') throw usedTwice()
    if (planted === 'vouchers-are-counted' && this.#hasVouched(voucher)) {
      throw notInvited('The member that confirmed the invitation has confirmed too many.')
    }
    verifyVoucher(voucher, signatures)
    this.#forget(dayOf(turn.nowMs) - voucherDays - 1)
    this.#keep(voucher)
    turn.vouchers.push(voucher)
    turn.firstVoucherDay = this.#firstDay
    // Whoever knows only one of the two would propose it, and waste a round.
    if (known.length > 0)
      for (const one of [...known, voucher]) turn.send({ kind: 'voucher', voucher: one })
    return true
  }

  /** @throws RefusedError `not-ready` while none has come; `not-invited` */
  expect({ id, epoch }: Registration, nowMs: number): void {
    const manifest = this.#parts.membership.chain[epoch]?.manifest
    const voucher = this.of(bytesToHex(id))
    if (manifest !== undefined && !this.#overlooks(voucher, nowMs)) {
      expectVoucher(manifest, voucher, nowMs)
    }
    if (voucher !== undefined) this.expectOnce(voucher)
  }

  /** @throws RefusedError `not-invited` when its number was used for another registration too */
  expectOnce(voucher: Voucher): void {
    if (this.#parts.planted === 'number-gives-two-names') return
    if ((this.#byNumber.get(numberOf(voucher))?.length ?? 0) > 1) throw usedTwice()
  }

  /** Only a planted fault does. */
  #overlooks(voucher: Voucher | undefined, nowMs: number): boolean {
    const { planted } = this.#parts
    if (voucher === undefined) return false
    if (planted === 'former-members-vouch') return true
    return planted === 'vouchers-never-expire' && voucher.day < dayOf(nowMs) - voucherDays
  }

  #hasVouched({ nodeKey }: Voucher): boolean {
    return [...this.#byNumber.values()].some(([one]) => one && equalBytes(one.nodeKey, nodeKey))
  }

  #keep(voucher: Voucher): void {
    const key = numberOf(voucher)
    this.#byNumber.set(key, [...(this.#byNumber.get(key) ?? []), voucher])
    const registration = bytesToHex(voucher.registrationId)
    const known = this.#byRegistration.get(registration)
    if (known === undefined || known.day <= voucher.day) {
      this.#byRegistration.set(registration, voucher)
    }
  }

  /** The day may also go back: after a clock that was ahead, all that comes would be forgotten on disk at once. */
  #forget(before: number): void {
    if (before === this.#firstDay) return
    this.#firstDay = before
    for (const [key, [one]] of this.#byNumber) {
      if (one === undefined || one.day < before) this.#byNumber.delete(key)
    }
    for (const [key, one] of this.#byRegistration) {
      if (one.day < before) this.#byRegistration.delete(key)
    }
  }
}

function numberOf({ nodeKey, day, number }: Voucher): string {
  return `${bytesToHex(nodeKey)}/${day}/${number}`
}

function usedTwice(): RefusedError {
  return notInvited(
    'The member that confirmed the invitation used its number twice. Neither registration is valid.',
  )
}
