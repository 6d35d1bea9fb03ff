/**
 * The invitations that are good at this member: who may show one, and for which registration it vouches then.
 * docs/protocol/names.md, "Codes".
 */

import { randomBytes } from 'node:crypto'
import { notInvited } from '../../cluster/rules/vouching.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import { dayOf } from '../../proto/basics/days.js'
import type { RefusedError } from '../../proto/errors.js'
import { formatInvitationCode, invitationHash } from '../../proto/invites/invitation-code.js'
import { invitationSecretBytes, invitationsOfMonthMax } from '../../proto/limits.js'
import type { Voucher } from '../../proto/members/voucher.js'
import type { Certificate } from '../../proto/names/certificate.js'
import type { Registration } from '../../proto/names/registration.js'
import { describeReason, type Reason } from '../../proto/reasons.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { monthOf } from '../limits/months.js'
import { LateTables } from '../store/late-tables.js'
import { invitationSchema } from './database.js'
import { VoucherNumbers } from './voucher-numbers.js'

/** Registrations for which one code is good, one after the other: names that others got first. */
const registrationsOfCodeMax = 8
/** Codes that an operator prints at once. */
export const codesAtOnceMax = 1_000
const hourMs = 3_600_000

export interface InvitationsParts {
  /** Made with the first code. */
  readonly path: string
  readonly federationId: Uint8Array
  readonly nodeKey: Signer
  /** How old a registration may be that a node takes: one that was vouched for before cannot be handed in any more. */
  readonly issuedAtAgeMs: number
  /** Epoch that members take the oldest registrations of. */
  readonly oldestEpoch: () => number
  readonly names: {
    certificateAt(name: string, sequence: number): { readonly certificate: Certificate } | undefined
    hasCertified(registrationId: Uint8Array): boolean
  }
}

export interface InvitationCounts {
  /** Printed by the operator, and left by members: those that nobody has used. */
  readonly open: number
  readonly openOfMembers: number
  readonly used: number
  /** First names for which this member vouched today. */
  readonly vouchedToday: number
  /** Names that may leave no more codes; `all` where nobody may. */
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

export interface ShownCode {
  readonly code: Uint8Array
  readonly registrationId: Uint8Array
  readonly replaced?: Registration | undefined
}

export class Invitations {
  readonly #parts: InvitationsParts
  readonly #tables: LateTables
  readonly #numbers: VoucherNumbers
  /** Registrations that this member has vouched for, and whose outcome is not known. */
  readonly #awaited = new Set<string>()
  /** Those from before the start: one may have been certified when nobody listened. */
  readonly #unsure = new Set<string>()

  constructor(parts: InvitationsParts) {
    this.#parts = parts
    this.#tables = new LateTables(parts.path, invitationSchema)
    this.#numbers = new VoucherNumbers({ ...parts, tables: this.#tables })
    if (!this.#tables.areThere) return
    const rows = this.#tables.all<{ id: Uint8Array }>(
      `SELECT last_registration AS id FROM codes WHERE state = 'open' AND last_registration IS NOT NULL`,
    )
    for (const { id } of rows) {
      this.#awaited.add(bytesToHex(id))
      this.#unsure.add(bytesToHex(id))
    }
  }

  // ---------------------------------------------------------------- where codes come from

  /** Codes of the operator, as text. They are nowhere else. */
  make(count: number): readonly string[] {
    const secrets = Array.from(
      { length: count },
      () => new Uint8Array(randomBytes(invitationSecretBytes)),
    )
    const add = (secret: Uint8Array) => this.#add(invitationHash(secret), { isOfMembers: false })
    this.#tables.together(() => secrets.forEach(add))
    return secrets.map((secret) => formatInvitationCode(secret, this.#parts.nodeKey.publicKey))
  }

  #add(hash: Uint8Array, { isOfMembers }: { readonly isOfMembers: boolean }): void {
    this.#tables.run(
      `INSERT OR IGNORE INTO codes VALUES (?, ?, 'open', 0, NULL, NULL)`,
      hash,
      isOfMembers ? 1 : 0,
    )
  }

  /**
   * Takes the hashes of codes that a name gives to friends. Nothing is kept of which are whose.
   * @returns how many more it may leave this month
   * @throws RefusedError `not-invited` when there are too many
   */
  leave(name: string, hashes: readonly Uint8Array[], nowMs: number): number {
    const month = monthOf(nowMs)
    const isStopped = this.#tables.count(
      `SELECT count(*) AS count FROM stopped WHERE name IN (?, '')`,
      name,
    )
    const fresh = hashes.filter(
      (hash) =>
        this.#tables.count('SELECT count(*) AS count FROM codes WHERE hash = ?', hash) === 0,
    )
    const left = this.#tables.count(
      'SELECT sum(codes) AS count FROM inviters WHERE name = ? AND month = ?',
      name,
      month,
    )
    const room = isStopped > 0 ? 0 : invitationsOfMonthMax - left
    if (fresh.length > room) {
      const reason: Reason =
        room === 0
          ? { code: 'invitations-used-up' }
          : { code: 'invitations-limited', count: String(room) }
      throw notInvited(describeReason(reason))
    }
    if (fresh.length === 0) return room
    this.#tables.together(() => {
      for (const hash of fresh) this.#add(hash, { isOfMembers: true })
      this.#tables.run('DELETE FROM inviters WHERE month < ?', month)
      this.#tables.run(
        `INSERT INTO inviters VALUES (?, ?, ?)
           ON CONFLICT DO UPDATE SET codes = codes + excluded.codes`,
        name,
        month,
        fresh.length,
      )
    })
    // Whoever has the disk must not see which codes came with which name.
    this.#tables.emptyLog()
    return room - fresh.length
  }

  /** @returns how many codes were open */
  stopCodes(secrets: readonly Uint8Array[]): number {
    const stop = `UPDATE codes SET state = 'stopped' WHERE hash = ? AND state = 'open'`
    return secrets.reduce((sum, secret) => sum + this.#tables.run(stop, invitationHash(secret)), 0)
  }

  /** From now on they leave no codes; those that they have left are anybody's. */
  stopNames(names: readonly string[]): void {
    for (const name of names) this.#tables.run('INSERT OR IGNORE INTO stopped VALUES (?)', name)
  }

  /** Every code that is open, and whatever members would leave. @returns how many codes were open */
  stopAll(): number {
    this.stopNames([''])
    return this.#tables.run(`UPDATE codes SET state = 'stopped' WHERE state = 'open'`)
  }

  /** Names may leave codes again. */
  allow(names: readonly string[] | 'all'): void {
    if (names === 'all') this.#tables.run('DELETE FROM stopped')
    else for (const name of names) this.#tables.run('DELETE FROM stopped WHERE name = ?', name)
  }

  // ---------------------------------------------------------------- who shows one

  /**
   * The voucher for a registration by whoever shows a code: the same one as before, if it was for the same registration.
   * @throws RefusedError `not-invited`, `busy`
   */
  vouch({ code, registrationId, replaced }: ShownCode, nowMs: number): Voucher {
    const hash = invitationHash(code)
    const row = this.#row(hash)
    if (row === undefined) {
      throw notInvited(describeReason({ code: 'invitation-invalid' }))
    }
    if (row.state === 'stopped') throw notInvited(describeReason({ code: 'invitation-cancelled' }))
    const last = row.last_registration
    const isSame = last !== null && equalBytes(last, registrationId)
    if (row.state === 'open' && last !== null && !isSame)
      this.#expectOver(row, last, replaced, nowMs)
    if (row.state === 'used' && !isSame) throw used()
    if (!isSame && row.registrations >= registrationsOfCodeMax) {
      throw notInvited(describeReason({ code: 'invitation-tried-too-often' }))
    }
    return this.#numbers.vouchFor(
      registrationId,
      { nowMs, isOfMembers: row.of_members === 1 },
      () => {
        this.#tables.run(
          'UPDATE codes SET registrations = registrations + ?, last_registration = ?, last_at_ms = ? WHERE hash = ?',
          isSame ? 0 : 1,
          registrationId,
          nowMs,
          hash,
        )
        this.#awaited.add(bytesToHex(registrationId))
      },
    )
  }

  /** For a registration of the operator's own, without a code. @throws RefusedError `busy` */
  vouchForOperator(registrationId: Uint8Array, nowMs: number): Voucher {
    return this.#numbers.vouchFor(registrationId, { nowMs, isOfMembers: false }, () => undefined)
  }

  #row(hash: Uint8Array): CodeRow | undefined {
    if (!this.#tables.areThere) return undefined
    return this.#tables.all<CodeRow>('SELECT * FROM codes WHERE hash = ?', hash)[0]
  }

  /** Only one registration at a time has a chance by one code. @throws RefusedError `not-invited` */
  #expectOver(
    { hash, last_at_ms: atMs }: CodeRow,
    last: Uint8Array,
    replaced: Registration | undefined,
    nowMs: number,
  ): void {
    const { names, issuedAtAgeMs, oldestEpoch } = this.#parts
    // Once for each: whoever has a code may ask again and again.
    if (this.#unsure.delete(bytesToHex(last)) && names.hasCertified(last)) {
      this.#tables.run(`UPDATE codes SET state = 'used' WHERE hash = ?`, hash)
      throw used()
    }
    // Nobody can hand it in any more; or the clock was ahead then, and nobody knows when that was.
    if (Math.abs(nowMs - (atMs ?? 0)) > issuedAtAgeMs + hourMs) return
    if (replaced !== undefined && equalBytes(replaced.id, last)) {
      if (replaced.epoch < oldestEpoch()) return
      const winner = names.certificateAt(replaced.name, replaced.sequence)?.certificate.registration
      if (winner !== undefined && !equalBytes(winner.id, last)) return
    }
    throw notInvited(describeReason({ code: 'invitation-in-use' }))
  }

  /** A code is used up when a registration that it vouched for is certified. */
  onCertified({ registration }: Certificate): void {
    if (this.#awaited.size === 0 || !this.#awaited.delete(bytesToHex(registration.id))) return
    this.#tables.run(`UPDATE codes SET state = 'used' WHERE last_registration = ?`, registration.id)
  }

  // ---------------------------------------------------------------- for the operator

  counts(nowMs: number): InvitationCounts {
    const none = { open: 0, openOfMembers: 0, used: 0, vouchedToday: 0, stopped: [] }
    if (!this.#tables.areThere) return none
    const inState = (state: string, ofMembers: number) =>
      this.#tables.count(
        'SELECT count(*) AS count FROM codes WHERE state = ? AND of_members = ?',
        state,
        ofMembers,
      )
    const stopped = this.#tables.all<{ name: string }>('SELECT name FROM stopped ORDER BY name')
    return {
      open: inState('open', 0),
      openOfMembers: inState('open', 1),
      used: inState('used', 0) + inState('used', 1),
      vouchedToday: this.#tables.count(
        'SELECT count(*) AS count FROM numbers WHERE day = ?',
        dayOf(nowMs),
      ),
      stopped: stopped.map(({ name }) => name || 'all'),
    }
  }

  close(): void {
    this.#tables.close()
  }
}

function used(): RefusedError {
  return notInvited(describeReason({ code: 'invitation-used' }))
}
