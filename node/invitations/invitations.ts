/**
 * Manages the invitation codes that are valid at this member, and decides which registration it vouches for when a code
 * is presented. See docs/protocol/names.md, "Codes".
 */

import { randomBytes } from 'node:crypto'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { utcDayNumberOf } from '../../proto/basics/days.js'
import type { RefusedError } from '../../proto/errors.js'
import { formatInvitationCode, hashInvitationSecret } from '../../proto/invites/invitation-code.js'
import { invitationSecretBytes, invitationsPerMonthMax } from '../../proto/limits.js'
import type { Voucher } from '../../proto/members/voucher.js'
import type { Certificate } from '../../proto/names/certificate.js'
import type { Registration } from '../../proto/names/registration.js'
import type { Reason } from '../../proto/reasons.js'
import { RefusedWithReason } from '../../proto/requests/refusal-reasons.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { utcMonthIndexOf } from '../limits/months.js'
import { registrationsPerCodeMax } from '../settings.js'
import { LazyDatabase } from '../store/lazy-database.js'
import { invitationSchema } from './database.js'
import { VoucherNumbers } from './voucher-numbers.js'

const hourMs = 3_600_000

export interface InvitationsDeps {
  /** The path of the database, which is created with the first code. */
  readonly path: string
  readonly federationId: Uint8Array
  readonly nodeKey: Signer
  /**
   * The maximum age of a registration that nodes accept. One that was vouched for longer ago can no longer be
   * submitted.
   */
  readonly issuedAtAgeMs: number
  /** Returns the oldest epoch whose registrations members still accept. */
  readonly oldestEpoch: () => number
  readonly names: {
    certificateAt(name: string, sequence: number): { readonly certificate: Certificate } | undefined
    hasCertified(registrationId: Uint8Array): boolean
  }
}

export interface InvitationCounts {
  /** The number of unused codes created by the operator. `openOfMembers` counts those created by users. */
  readonly open: number
  readonly openOfMembers: number
  readonly used: number
  /** The number of new names that this member has vouched for today. */
  readonly vouchedToday: number
  /** The names that may not create codes. It includes `all` if no name may. */
  readonly stopped: readonly string[]
}

interface CodeRow {
  readonly hash: Uint8Array
  readonly of_members: number
  readonly state: 'open' | 'used' | 'stopped'
  readonly registrations: number
  readonly last_registration: Uint8Array | null
  readonly last_at_ms: number | null
}

export interface PresentedCode {
  readonly code: Uint8Array
  readonly registrationId: Uint8Array
  readonly replaced?: Registration | undefined
}

export class InvitationCodeStore {
  readonly #deps: InvitationsDeps
  readonly #tables: LazyDatabase
  readonly #numbers: VoucherNumbers
  /** The ids of registrations that this member has vouched for and whose outcome is not yet known. */
  readonly #pendingRegistrations = new Set<string>()
  /**
   * The pending registrations from before this start. They may have been certified without this class being notified.
   */
  readonly #pendingBeforeStart = new Set<string>()
  /** Whether the file may hold copies of erased rows, which `secure_delete` misses. */
  #needsRewrite = false

  constructor(deps: InvitationsDeps) {
    this.#deps = deps
    this.#tables = new LazyDatabase(deps.path, invitationSchema)
    this.#numbers = new VoucherNumbers({ ...deps, tables: this.#tables })
    if (!this.#tables.exists) return
    const rows = this.#tables.all<{ id: Uint8Array }>(
      `SELECT last_registration AS id FROM codes WHERE state = 'open' AND last_registration IS NOT NULL`,
    )
    for (const { id } of rows) {
      this.#pendingRegistrations.add(bytesToHex(id))
      this.#pendingBeforeStart.add(bytesToHex(id))
    }
  }

  // ---------------------------------------------------------------- creating and cancelling codes

  /** Creates codes for the operator, and returns them as text. Only their hashes are stored. */
  make(count: number): readonly string[] {
    const secrets = Array.from(
      { length: count },
      () => new Uint8Array(randomBytes(invitationSecretBytes)),
    )
    const add = (secret: Uint8Array) =>
      this.#insertOpenCode(hashInvitationSecret(secret), { isOfMembers: false })
    this.#tables.inTransaction(() => secrets.forEach(add))
    return secrets.map((secret) => formatInvitationCode(secret, this.#deps.nodeKey.publicKey))
  }

  #insertOpenCode(hash: Uint8Array, { isOfMembers }: { readonly isOfMembers: boolean }): void {
    this.#tables.runAndCountChanges(
      `INSERT OR IGNORE INTO codes VALUES (?, ?, 'open', 0, NULL, NULL)`,
      hash,
      isOfMembers ? 1 : 0,
    )
  }

  /**
   * Stores the hashes of codes that a user has created for friends. The node does not record which codes belong to
   * which name.
   * @returns How many more codes the name may create this month.
   * @throws RefusedError `not-invited` if that limit would be exceeded
   */
  leave(name: string, hashes: readonly Uint8Array[], nowMs: number): number {
    const month = utcMonthIndexOf(nowMs)
    const isStopped = this.#tables.queryCount(
      `SELECT count(*) AS count FROM stopped WHERE name IN (?, '')`,
      name,
    )
    const fresh = hashes.filter(
      (hash) =>
        this.#tables.queryCount('SELECT count(*) AS count FROM codes WHERE hash = ?', hash) === 0,
    )
    const createdThisMonth = this.#tables.queryCount(
      'SELECT sum(codes) AS count FROM inviters WHERE name = ? AND month = ?',
      name,
      month,
    )
    const remaining = isStopped > 0 ? 0 : invitationsPerMonthMax - createdThisMonth
    if (fresh.length > remaining) {
      const reason: Reason =
        remaining === 0
          ? { code: 'invitations-used-up' }
          : { code: 'invitations-limited', count: String(remaining) }
      throw new RefusedWithReason('not-invited', reason)
    }
    if (fresh.length === 0) return remaining
    this.#tables.inTransaction(() => {
      for (const hash of fresh) this.#insertOpenCode(hash, { isOfMembers: true })
      this.#tables.runAndCountChanges('DELETE FROM inviters WHERE month < ?', month)
      this.#tables.runAndCountChanges(
        `INSERT INTO inviters VALUES (?, ?, ?)
           ON CONFLICT DO UPDATE SET codes = codes + excluded.codes`,
        name,
        month,
        fresh.length,
      )
    })
    // Empty the write-ahead log, which would show an attacker with the disk which codes arrived with which name.
    this.#tables.tryEmptyWriteAheadLog()
    return remaining - fresh.length
  }

  /** Cancels these codes, and returns how many of them were still open. */
  cancelCodes(secrets: readonly Uint8Array[]): number {
    const stop = `UPDATE codes SET state = 'stopped' WHERE hash = ? AND state = 'open'`
    return secrets.reduce(
      (sum, secret) => sum + this.#tables.runAndCountChanges(stop, hashInvitationSecret(secret)),
      0,
    )
  }

  /** Stops these names from creating codes. Their existing codes stay valid, because codes are not linked to names. */
  barNamesFromInviting(names: readonly string[]): void {
    for (const name of names)
      this.#tables.runAndCountChanges('INSERT OR IGNORE INTO stopped VALUES (?)', name)
  }

  /** Cancels all open codes, and stops all names from creating new ones. Returns how many codes were open. */
  cancelAllCodesAndBarAllNames(): number {
    this.barNamesFromInviting([''])
    return this.#tables.runAndCountChanges(
      `UPDATE codes SET state = 'stopped' WHERE state = 'open'`,
    )
  }

  /** Lets these names create codes again. */
  allow(names: readonly string[] | 'all'): void {
    if (names === 'all') this.#tables.runAndCountChanges('DELETE FROM stopped')
    else
      for (const name of names)
        this.#tables.runAndCountChanges('DELETE FROM stopped WHERE name = ?', name)
  }

  // ---------------------------------------------------------------- redeeming codes

  /**
   * Returns a voucher for the registration of a client that presents a code. A repeated request for the same
   * registration gets the same voucher.
   * @throws RefusedError `not-invited`, `busy`
   */
  vouch({ code, registrationId, replaced }: PresentedCode, nowMs: number): Voucher {
    const hash = hashInvitationSecret(code)
    const row = this.#findCodeRow(hash)
    if (row === undefined) {
      throw new RefusedWithReason('not-invited', { code: 'invitation-invalid' })
    }
    if (row.state === 'stopped')
      throw new RefusedWithReason('not-invited', { code: 'invitation-cancelled' })
    const last = row.last_registration
    const isSame = last !== null && equalBytes(last, registrationId)
    if (row.state === 'open' && last !== null && !isSame)
      this.#assertPreviousAttemptEnded(row, last, replaced, nowMs)
    if (row.state === 'used' && !isSame) throw alreadyUsedError()
    if (!isSame && row.registrations >= registrationsPerCodeMax) {
      throw new RefusedWithReason('not-invited', { code: 'invitation-tried-too-often' })
    }
    return this.#numbers.signOrReuseVoucher(
      registrationId,
      { nowMs, isOfMembers: row.of_members === 1 },
      () => {
        this.#tables.runAndCountChanges(
          'UPDATE codes SET registrations = registrations + ?, last_registration = ?, last_at_ms = ? WHERE hash = ?',
          isSame ? 0 : 1,
          registrationId,
          nowMs,
          hash,
        )
        this.#pendingRegistrations.add(bytesToHex(registrationId))
      },
    )
  }

  /**
   * Returns a voucher for the operator's own registration, which needs no code.
   * @throws RefusedError `busy`
   */
  vouchForOperator(registrationId: Uint8Array, nowMs: number): Voucher {
    return this.#numbers.signOrReuseVoucher(
      registrationId,
      { nowMs, isOfMembers: false },
      () => undefined,
    )
  }

  #findCodeRow(hash: Uint8Array): CodeRow | undefined {
    if (!this.#tables.exists) return undefined
    return this.#tables.all<CodeRow>('SELECT * FROM codes WHERE hash = ?', hash)[0]
  }

  /**
   * Checks that the code's previous registration can no longer be certified. A code may back only one live registration
   * at a time.
   * @throws RefusedError `not-invited`
   */
  #assertPreviousAttemptEnded(
    { hash, last_at_ms: atMs }: CodeRow,
    last: Uint8Array,
    replaced: Registration | undefined,
    nowMs: number,
  ): void {
    const { names, issuedAtAgeMs, oldestEpoch } = this.#deps
    // Search the store only once per registration, because the holder of a code can repeat the request at will.
    if (this.#pendingBeforeStart.delete(bytesToHex(last)) && names.hasCertified(last)) {
      this.#tables.runAndCountChanges(`UPDATE codes SET state = 'used' WHERE hash = ?`, hash)
      throw alreadyUsedError()
    }
    // The previous registration is too old to be submitted. Or the clock was ahead at the time, so that its age is
    // unknown.
    if (Math.abs(nowMs - (atMs ?? 0)) > issuedAtAgeMs + hourMs) return
    if (replaced !== undefined && equalBytes(replaced.id, last)) {
      if (replaced.epoch < oldestEpoch()) return
      const winner = names.certificateAt(replaced.name, replaced.sequence)?.certificate.registration
      if (winner !== undefined && !equalBytes(winner.id, last)) return
    }
    throw new RefusedWithReason('not-invited', { code: 'invitation-in-use' })
  }

  /** Marks a code as used when the registration that it was redeemed for is certified. */
  onCertified({ registration }: Certificate): void {
    if (
      this.#pendingRegistrations.size === 0 ||
      !this.#pendingRegistrations.delete(bytesToHex(registration.id))
    )
      return
    this.#tables.runAndCountChanges(
      `UPDATE codes SET state = 'used' WHERE last_registration = ?`,
      registration.id,
    )
  }

  // ---------------------------------------------------------------- erasing

  /**
   * Erases which code and voucher number a retired name was registered with. Both stay used.
   *
   * The name's count for this month stays, and so does an operator's ban. Otherwise its owner could reset both by
   * retiring the name and claiming it again.
   * @param registrationIds Returns the ids of all of the name's registrations.
   */
  unlinkRetiredName(registrationIds: () => readonly Uint8Array[]): void {
    const tables = this.#tables
    if (!tables.exists) return
    const ids = JSON.stringify(registrationIds().map(bytesToHex))
    const ofName = 'IN (SELECT unhex(value) FROM json_each(?))'
    tables.runAndCountChanges(
      `UPDATE codes SET last_registration = NULL, last_at_ms = NULL,
         state = iif(state = 'open', 'used', state) WHERE last_registration ${ofName}`,
      ids,
    )
    tables.runAndCountChanges(
      `UPDATE numbers SET registration = randomblob(32) WHERE registration ${ofName}`,
      ids,
    )
    // This is set even if no row has changed, because the last run may have crashed before its rewrite.
    this.#needsRewrite = true
  }

  /** Deletes the counts of past months, and removes the copies of erased rows from the file. */
  sweep(nowMs: number): void {
    const tables = this.#tables
    if (!tables.exists) return
    const month = utcMonthIndexOf(nowMs)
    const deleted = tables.runAndCountChanges('DELETE FROM inviters WHERE month < ?', month)
    if (deleted === 0 && !this.#needsRewrite) return
    this.#needsRewrite = !(tables.rewriteInKeyOrder() && tables.tryEmptyWriteAheadLog())
  }

  // ---------------------------------------------------------------- statistics for the operator

  counts(nowMs: number): InvitationCounts {
    const none = { open: 0, openOfMembers: 0, used: 0, vouchedToday: 0, stopped: [] }
    if (!this.#tables.exists) return none
    const inState = (state: string, ofMembers: number) =>
      this.#tables.queryCount(
        'SELECT count(*) AS count FROM codes WHERE state = ? AND of_members = ?',
        state,
        ofMembers,
      )
    const stopped = this.#tables.all<{ name: string }>('SELECT name FROM stopped ORDER BY name')
    return {
      open: inState('open', 0),
      openOfMembers: inState('open', 1),
      used: inState('used', 0) + inState('used', 1),
      vouchedToday: this.#tables.queryCount(
        'SELECT count(*) AS count FROM numbers WHERE day = ?',
        utcDayNumberOf(nowMs),
      ),
      stopped: stopped.map(({ name }) => name || 'all'),
    }
  }

  close(): void {
    this.#tables.close()
  }
}

function alreadyUsedError(): RefusedError {
  return new RefusedWithReason('not-invited', { code: 'invitation-used' })
}
