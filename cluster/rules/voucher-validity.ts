/**
 * Decides whether a voucher admits a first claim, if names are by invitation. See docs/protocol/names.md, "Vouchers".
 *
 * The result depends only on the voucher. Members never count how many vouchers a member has issued: they receive them
 * in different orders, so each would refuse different ones, and names would stay undecided for ever.
 */

import { equalBytes } from '../../proto/basics/bytes.js'
import { utcDayNumberOf } from '../../proto/basics/days.js'
import { RefusedError } from '../../proto/errors.js'
import {
  firstValidEpochOf,
  type Manifest,
  type ManifestChain,
  manifestAtEpoch,
} from '../../proto/members/manifest.js'
import type { Voucher } from '../../proto/members/voucher.js'

/** Members accept a voucher from one day before its date until a week after it. */
const daysAhead = 1
export const voucherDays = 7
/** The retry delay for a claim whose voucher is missing. The two are sent again together. */
const missingRetryMs = 2_000

/**
 * Returns the manifest whose members may vouch for a claim that names this epoch. The members that a recovery has
 * removed may not, because others can have their node keys.
 * @throws RefusedError `unknown-epoch`
 */
export function vouchingManifestAt(chain: ManifestChain, epoch: number): Manifest {
  return manifestAtEpoch(chain, Math.max(epoch, firstValidEpochOf(chain)))
}

/**
 * Checks that a claim has a current voucher from a member.
 * @param manifest The result of `vouchingManifestAt`. Any of its members may vouch for the claim.
 * @param voucher The claim's voucher, or undefined if none has arrived.
 * @throws RefusedError `not-ready` while there is no voucher, or `not-invited`.
 */
export function expectCurrentMemberVoucher(
  manifest: Pick<Manifest, 'members' | 'epoch'>,
  voucher: Pick<Voucher, 'day' | 'nodeKey'> | undefined,
  nowMs: number,
): void {
  if (voucher === undefined) {
    const reason = 'You need an invitation to register a name in this federation.'
    throw new RefusedError('not-ready', reason, missingRetryMs)
  }
  expectVoucherDay(voucher, nowMs, voucherDays)
  if (manifest.members.some(({ nodeKey }) => equalBytes(nodeKey, voucher.nodeKey))) return
  throw notInvitedError(
    `The invitation was confirmed by a node that is not a member in epoch ${manifest.epoch}. Try again.`,
  )
}

/**
 * Checks that a voucher is neither expired nor dated too far ahead.
 * @param days The maximum age. A node allows an owner one day less than members allow, so that the voucher does not
 *   expire while they decide.
 * @throws RefusedError `not-invited`
 */
export function expectVoucherDay({ day }: Pick<Voucher, 'day'>, nowMs: number, days: number): void {
  const today = utcDayNumberOf(nowMs)
  if (day <= today + daysAhead && day >= today - days) return
  throw notInvitedError('The confirmation of the invitation has expired. Try again.')
}

export function notInvitedError(reason: string): RefusedError {
  return new RefusedError('not-invited', reason)
}
