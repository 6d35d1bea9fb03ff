/**
 * Allocates the numbers of this member's vouchers. Each number is for one registration, and is on disk before the
 * voucher is sent.
 */
import { dayMs, utcDayNumberOf } from '../../proto/basics/days.js'
import { RefusedError } from '../../proto/errors.js'
import { vouchersPerDayMax } from '../../proto/limits.js'
import { signVoucher, type Voucher } from '../../proto/members/voucher.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { userInviteesPerDayMax } from '../settings.js'
import type { LazyDatabase } from '../store/lazy-database.js'

/**
 * The age in days after which a voucher is replaced by a new one. Members accept a voucher for a week, and a node
 * accepts it from its owner for a day less.
 */
const voucherReuseDays = 5
/** The number of past days whose voucher numbers are kept. Only days with newcomers count. */
const keptDays = 30

export interface VoucherNumbersDeps {
  readonly tables: LazyDatabase
  readonly federationId: Uint8Array
  readonly nodeKey: Signer
}

interface VoucherRequest {
  readonly nowMs: number
  /** Whether a user, rather than the operator, has invited the newcomer. */
  readonly isOfMembers: boolean
}

export class VoucherNumbers {
  readonly #deps: VoucherNumbersDeps

  constructor(deps: VoucherNumbersDeps) {
    this.#deps = deps
  }

  /**
   * Signs a voucher. The same registration gets the same voucher again, unless that has become too old.
   * @param alsoWrite Runs in the same transaction that records the number.
   * @throws RefusedError `busy` if the day's numbers are used up
   */
  signOrReuseVoucher(
    registrationId: Uint8Array,
    request: VoucherRequest,
    alsoWrite: () => void,
  ): Voucher {
    const { tables, federationId, nodeKey } = this.#deps
    const number = tables.inTransaction(() => {
      const next = this.#allocateVoucherNumber(registrationId, request)
      if (next !== undefined) alsoWrite()
      return next
    })
    if (number === undefined) {
      const message = 'This node has reached its limit of new names for today. Try again tomorrow.'
      const leftMs = (utcDayNumberOf(request.nowMs) + 1) * dayMs - request.nowMs
      throw new RefusedError('busy', message, leftMs)
    }
    const content = { federationId, nodeKey: nodeKey.publicKey, registrationId, ...number }
    return signVoucher(content, nodeKey)
  }

  #allocateVoucherNumber(registrationId: Uint8Array, { nowMs, isOfMembers }: VoucherRequest) {
    const { tables } = this.#deps
    const today = utcDayNumberOf(nowMs)
    // Use the first day after a restore only if it is tomorrow. A later day comes from a wrong clock, and members would
    // reject its vouchers.
    const day = this.#firstDay === today + 1 ? this.#firstDay : today
    // Prune by the number of days stored, not by date. Otherwise an hour with a clock that is ahead would delete
    // today's numbers, and they would be used twice.
    tables.runAndCountChanges(
      `DELETE FROM numbers
       WHERE day < (SELECT DISTINCT day FROM numbers ORDER BY day DESC LIMIT 1 OFFSET ?)`,
      keptDays,
    )
    // Detach the registration from a number that is too old or comes from a clock that was ahead. The number stays
    // used.
    tables.runAndCountChanges(
      `UPDATE numbers SET registration = randomblob(32)
       WHERE registration = ? AND (day < ? OR day > ?)`,
      registrationId,
      day - voucherReuseDays,
      day + 1,
    )
    const [known] = tables.all<{ day: number; number: number }>(
      'SELECT day, number FROM numbers WHERE registration = ?',
      registrationId,
    )
    if (known !== undefined) return known
    const last = tables.queryCount('SELECT max(number) AS count FROM numbers WHERE day = ?', day)
    const friends = tables.queryCount(
      'SELECT count(*) AS count FROM numbers WHERE day = ? AND of_members = 1',
      day,
    )
    if (last >= vouchersPerDayMax || (isOfMembers && friends >= userInviteesPerDayMax))
      return undefined
    const number = last + 1
    const of = isOfMembers ? 1 : 0
    tables.runAndCountChanges(
      'INSERT INTO numbers VALUES (?, ?, ?, ?)',
      day,
      number,
      registrationId,
      of,
    )
    return { day, number }
  }

  /**
   * The first day whose numbers are safe to use after a restore. Those of earlier days may have been used since the
   * backup.
   */
  get #firstDay(): number {
    return this.#deps.tables.queryCount(
      `SELECT value AS count FROM settings WHERE key = 'first_day'`,
    )
  }
}
