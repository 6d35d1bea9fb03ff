/**
 * Records which commit slots are taken. A commit slot is a position in the order of a group's MLS commits (`places` in
 * the database). Slots are remembered for longer than any device stays offline. Otherwise a returning device could take
 * a slot that looks free, and fork the group.
 *
 * The winning commit is kept too while there is space, so that such a device can apply it and catch up.
 * message-traces.ts describes what an attacker with the disk learns. Methods that write must run inside a transaction.
 */
import type Database from 'better-sqlite3'
import type { MailboxDatabase } from './database.js'
import {
  type CommitSlotKeys,
  monthMs,
  openWinningCommit,
  type SealedCommit,
  sealWinningCommit,
  type WinningCommit,
} from './message-traces.js'
import { UsageByOwner } from './owner-usage.js'
import type { MailboxSettings } from './settings.js'
import { commitSlotEvictionsMax } from './settings.js'
import { messageOverheadBytes } from './totals.js'

/** The fraction of the node's quota that kept commits may use. Waiting messages have priority, and may use it too. */
const quotaFraction = 1 / 4

export interface CommitSlotsParts {
  readonly database: Pick<MailboxDatabase, 'sql' | 'countWrittenOver'>
  readonly limits: Pick<
    MailboxSettings,
    'placesPerName' | 'placesMax' | 'placesKnownMs' | 'commitBytesPerName' | 'bytesMax'
  >
  /** Returns the bytes of the node's quota used by data that cannot be evicted: waiting messages and key packages. */
  readonly bytesTaken: () => number
}

interface KeptCommitRow {
  readonly number: number
  readonly owner: number
  readonly bytes: number
}

export class CommitSlots {
  readonly #deps: CommitSlotsParts
  readonly #statements: ReturnType<typeof prepareStatements>
  /** The number and size of the kept commits, in total and by owner. */
  readonly #commitUsage: UsageByOwner
  /** The number of slots that each owner has taken since the node started. */
  readonly #slotsTakenByOwner = new Map<number, number>()
  #count: number

  constructor(deps: CommitSlotsParts) {
    this.#deps = deps
    addTimeColumnIfMissing(deps.database.sql)
    this.#statements = prepareStatements(deps.database.sql)
    this.#commitUsage = new UsageByOwner(this.#statements.kept.get())
    this.#count = this.#statements.count.get() ?? 0
  }

  /** The number of slots that are known to be taken. */
  get count(): number {
    return this.#count
  }

  /** The total size of the kept commits. */
  get bytes(): number {
    return this.#commitUsage.all.bytes
  }

  /** Returns the commit that won a slot, `taken` if that commit is no longer kept, or undefined if the slot is free. */
  winner({ key, secret }: CommitSlotKeys): WinningCommit | 'taken' | undefined {
    if (this.#statements.isTaken.get(key) === undefined) return undefined
    const sealed = this.#statements.sealedAt.get(key)
    return sealed === undefined ? 'taken' : openWinningCommit(secret, sealed)
  }

  /**
   * Marks a slot as taken, and keeps its winning commit in encrypted form.
   * @param untilMs The time at which the winning message would have expired from its mailbox.
   */
  take(
    owner: number,
    { key, secret }: CommitSlotKeys,
    winner: WinningCommit,
    untilMs: number,
  ): void {
    const { insert, insertCommit } = this.#statements
    const { placesPerName, placesMax, placesKnownMs } = this.#deps.limits
    const taken = (this.#slotsTakenByOwner.get(owner) ?? 0) + 1
    this.#slotsTakenByOwner.set(owner, taken)
    // A name that exceeds its quota of slots loses the extra ones first, so that it cannot push out those of other
    // names.
    const knownMs = taken > placesPerName ? 0 : placesKnownMs
    this.#count += insert.run(key, Math.ceil((untilMs + knownMs) / monthMs)).changes
    const { sealed, sealedTime } = sealWinningCommit(secret, winner)
    const bytes = sealed.length + messageOverheadBytes
    insertCommit.run(key, owner, bytes, sealed, sealedTime)
    this.#deps.database.countWrittenOver(sealed.length)
    this.#commitUsage.add(owner, { count: 1, bytes })
    this.#enforceOwnerQuota(owner)
    this.evictToFit()
    if (this.#count > placesMax) this.#deleteSlotsDueByMonth(1, Number.MAX_SAFE_INTEGER)
  }

  /**
   * Evicts the oldest commits until the rest leave enough space for messages and key packages. Their slots stay taken.
   */
  evictToFit(): void {
    const { limits, bytesTaken } = this.#deps
    const availableBytes = Math.min(limits.bytesMax * quotaFraction, limits.bytesMax - bytesTaken())
    for (let i = 0; i < commitSlotEvictionsMax && this.bytes > availableBytes; i++) {
      this.#evictCommit(this.#statements.oldest.get())
    }
  }

  /** Forgets up to `rowsMax` slots whose retention has ended, and returns how many it forgot. */
  forgetDue(nowMs: number, rowsMax: number): number {
    return this.#deleteSlotsDueByMonth(rowsMax, Math.floor(nowMs / monthMs))
  }

  #enforceOwnerQuota(owner: number): void {
    const { commitBytesPerName } = this.#deps.limits
    while (this.#commitUsage.usageOf(owner).bytes > commitBytesPerName) {
      this.#evictCommit(this.#statements.oldestOfOwner.get(owner))
    }
  }

  #deleteSlotsDueByMonth(rowsMax: number, month: number): number {
    const keys = this.#statements.due.all(month, rowsMax)
    for (const key of keys) {
      this.#evictCommit(this.#statements.keptAt.get(key))
      this.#count -= this.#statements.remove.run(key).changes
    }
    return keys.length
  }

  #evictCommit(row: KeptCommitRow | undefined): void {
    if (row === undefined) return
    this.#statements.removeCommit.run(row.number)
    this.#deps.database.countWrittenOver(row.bytes)
    this.#commitUsage.add(row.owner, { count: -1, bytes: -row.bytes })
  }
}

/** This is no migration, so that 0.3.0 can still open the database. */
function addTimeColumnIfMissing(sql: Database.Database): void {
  const column = sql.prepare(
    "SELECT 1 FROM pragma_table_info('kept_commits') WHERE name = 'sealed_time'",
  )
  if (column.get() === undefined) sql.exec('ALTER TABLE kept_commits ADD COLUMN sealed_time BLOB')
}

function prepareStatements(sql: Database.Database) {
  const kept = 'SELECT number, owner, bytes FROM kept_commits'
  return {
    count: sql.prepare<[], number>('SELECT count(*) FROM places').pluck(),
    // The sums come from an index, so that SQLite does not read the commits themselves.
    kept: sql.prepare<[], { count: number; bytes: number }>(
      `SELECT count(*) AS count, coalesce(sum(bytes), 0) AS bytes
       FROM kept_commits INDEXED BY kept_commits_by_owner`,
    ),
    isTaken: sql.prepare<[Uint8Array]>('SELECT 1 FROM places WHERE order_key = ?'),
    insert: sql.prepare('INSERT INTO places (order_key, month) VALUES (?, ?)'),
    remove: sql.prepare<[Uint8Array]>('DELETE FROM places WHERE order_key = ?'),
    due: sql
      .prepare<[number, number], Uint8Array>(
        'SELECT order_key FROM places WHERE month <= ? ORDER BY month LIMIT ?',
      )
      .pluck(),
    sealedAt: sql.prepare<[Uint8Array], SealedCommit>(
      'SELECT sealed, sealed_time AS sealedTime FROM kept_commits WHERE order_key = ?',
    ),
    insertCommit: sql.prepare(
      'INSERT INTO kept_commits (order_key, owner, bytes, sealed, sealed_time) VALUES (?, ?, ?, ?, ?)',
    ),
    removeCommit: sql.prepare<[number]>('DELETE FROM kept_commits WHERE number = ?'),
    keptAt: sql.prepare<[Uint8Array], KeptCommitRow>(`${kept} WHERE order_key = ?`),
    oldest: sql.prepare<[], KeptCommitRow>(`${kept} ORDER BY number LIMIT 1`),
    oldestOfOwner: sql.prepare<[number], KeptCommitRow>(
      `${kept} WHERE owner = ? ORDER BY number LIMIT 1`,
    ),
  }
}
