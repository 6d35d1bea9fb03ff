/** The node's database of names: manifests, certificates, and the consensus state that a member must never forget. */

import type Database from 'better-sqlite3'
import { openSqlite } from '../../client/platform/sqlite/sqlite.js'
import type { SlotTable } from '../../cluster/checkpoints/frozen-set.js'
import type { CheckpointStore } from '../../cluster/checkpoints/own-sets.js'
import type { EncodedCertificate } from '../../cluster/messages.js'
import type {
  BatchNumber,
  CloseWithContent,
  MemberStore,
  StoredCertificate,
  TurnWrites,
  WrittenCertificate,
} from '../../cluster/ports.js'
import type { RangeSet } from '../../cluster/rules/range-set.js'
import type { Slot } from '../../cluster/rules/slot.js'
import { asPlainUint8Array, equalBytes, hexToBytes } from '../../proto/basics/bytes.js'
import { RecentEntries } from '../../proto/basics/recent-entries.js'
import type { Checkpoint } from '../../proto/checkpoints/checkpoint.js'
import type { CertifiedList, CertifiedSlot } from '../../proto/decisions/epoch-close.js'
import type { Evidence } from '../../proto/decisions/evidence.js'
import {
  type CertifiedManifest,
  decodeCertifiedManifest,
  encodeCertifiedManifest,
  manifestSlotId,
} from '../../proto/members/manifest.js'
import type { Voucher } from '../../proto/members/voucher.js'
import { decodeCertificate, encodeCertificate } from '../../proto/names/certificate.js'
import { StoreFault, withStoreFault } from './fault.js'
import { cachedAbsentNamesMax } from './limits.js'
import { createMemberState, type MemberState } from './member-state.js'
import { checkSchemaVersion, migrateToLatestSchema } from './migrations.js'
import { openRangeDigests, type RangeDigests } from './range-digests.js'
import { splitSlotPairs } from './range-hashes.js'
import type { OwnMembership } from './undecided-slots.js'
import { WriteAheadLog } from './write-ahead-log.js'

export interface StoreOptions {
  /**
   * This node's 32-byte key, which identifies its own votes: only those are stored for undecided slots. Needed only to
   * store slots.
   */
  readonly nodeKey?: Uint8Array
  /** The number of names whose newest certificate is cached in decoded form, at about 3 KiB each. */
  readonly cachedNamesMax?: number
  /** The number of new certificates after which the range digests are written again. For tests. */
  readonly freshSlotsMax?: number
  /** The average number of names in a bucket of slots before buckets are split. For tests. */
  readonly bucketNamesMax?: number
  /** Opens the store for inspection without the lock. Nothing is written, and the database must already exist. */
  readonly readonly?: boolean
}

/** The database of names. Every method may throw a StoreFault, after which the store must not be used. */
export interface NameStore extends MemberStore, CheckpointStore {
  /** Returns whether a registration with this id is certified, under any name. It scans all certificates. */
  hasCertified(registrationId: Uint8Array): boolean
  /** Returns the ids of all certified registrations of a name. */
  registrationIdsOf(name: string): readonly Uint8Array[]
  /**
   * Checks up to `namesMax` names in sorted order, starting behind `after`. It bypasses the cache.
   * @returns Those whose newest certificate is a RETIRE, and the last name checked, which is undefined if none was left.
   */
  retiredNamesAfter(after: string, namesMax: number): RetiredNamesPage
  /** Returns the names whose first certificate was stored after `afterMs`, oldest first. It reads all certificates. */
  namesFirstStoredAfter(afterMs: number, namesMax: number): readonly NewName[]
  /** Returns up to `countMax` certified registrations behind `after`, sorted by name and sequence. */
  registrationsAfter(after: NameAndSequence, countMax: number): readonly NameAndSequence[]
  /** Adds the next epoch's manifest, durably. */
  addManifest(manifest: CertifiedManifest): void
  /** Returns the number of names that have a certificate, and the number of certificates. */
  counts(): { readonly names: number; readonly certificates: number }
  /** Returns the 32-byte digest of the whole `rangeSet`. Equal roots mean equal sets of certified slots. */
  namesRoot(): Uint8Array
  /** Updates up to `partsMax` of the 256 parts of the names root, and returns whether it is up to date. */
  advanceNamesRoot(partsMax: number): boolean
  /**
   * Truncates a write-ahead log that has grown because of a long reader in another process, once that reader has
   * finished.
   */
  shrinkWriteAheadLog(): void
  /** Yields the encoding of every certificate, sorted by (name, sequence), as of the start of the iteration. */
  certificates(): IterableIterator<Uint8Array>
  close(): void
}

export interface NameAndSequence {
  readonly name: string
  readonly sequence: number
}

export interface RetiredNamesPage {
  readonly retired: readonly string[]
  readonly last: string | undefined
}

export interface NewName {
  readonly name: string
  readonly sinceMs: number
}

interface CertificateRow {
  readonly bytes: Uint8Array
  readonly stored_at_ms: number
}

/** The default size of the cache: about 30 MiB. It covers most lookups at a node with a few thousand active names. */
const cachedNamesDefault = 10_000

/**
 * Opens or creates a store. Writes are durable when they return, except those marked `mayBeLost`: the store uses WAL
 * with synchronous=NORMAL, and flushes the log itself.
 * @throws StoreFault if the database belongs to another program or a newer version, or is damaged
 */
export function openNameStore(path: string, options: StoreOptions = {}): NameStore {
  return withStoreFault('The store cannot be opened', () => {
    const readonly = options.readonly ?? false
    const database = openSqlite(path, { readonly, fileMustExist: readonly })
    try {
      // Check this first, so that a database that cannot be used is not changed, not even its journal mode.
      checkSchemaVersion(database)
      if (!readonly) database.pragma('journal_mode = WAL')
      database.pragma('synchronous = FULL')
      database.pragma('trusted_schema = OFF')
      if (!readonly) {
        migrateToLatestSchema(database)
        database.pragma('synchronous = NORMAL')
      }
      return new SqliteStore(database, options)
    } catch (error) {
      database.close()
      throw error
    }
  })
}

class SqliteStore implements NameStore {
  readonly #database: Database.Database
  readonly #statements: ReturnType<typeof prepareStatements>
  readonly #newest: RecentEntries<string, StoredCertificate>
  /** The names known to be absent. This is a separate cache, so that lookups of unknown names evict no certificates. */
  readonly #absent = new RecentEntries<string, true>(cachedAbsentNamesMax)
  readonly #options: StoreOptions
  #digests: RangeDigests | undefined
  readonly #commit: (writes: TurnWrites) => readonly WrittenCertificate[]
  readonly #namesRoot: () => Uint8Array
  #member: MemberState | undefined
  #manifests: readonly CertifiedManifest[] | undefined
  #counts: { names: number; certificates: number } | undefined
  readonly #log: WriteAheadLog

  constructor(database: Database.Database, options: StoreOptions) {
    this.#options = options
    this.#database = database
    this.#log = new WriteAheadLog(database)
    this.#statements = prepareStatements(database)
    this.#newest = new RecentEntries(options.cachedNamesMax ?? cachedNamesDefault)
    this.#commit = database.transaction((writes: TurnWrites) =>
      this.#applyWritesInTransaction(writes),
    )
    this.#namesRoot = database.transaction(() => this.#ranges.summary('').digest)
  }

  /** The member's state. It is prepared on first use, so that a store with an older schema can still be inspected. */
  get #state(): MemberState {
    this.#member ??= createMemberState(this.#database, (epoch) => this.#ownMembershipInEpoch(epoch))
    return this.#member
  }

  /** The range digests. Like `#state`, they are loaded on first use. */
  get #ranges(): RangeDigests {
    this.#digests ??= withStoreFault('Digests cannot be read', () =>
      openRangeDigests(this.#database, this.#options.freshSlotsMax, this.#options.bucketNamesMax),
    )
    return this.#digests
  }

  manifests(): readonly CertifiedManifest[] {
    this.#manifests ??= withStoreFault('Manifests cannot be read', () =>
      this.#statements.manifests
        .all()
        .map(({ bytes }) => decodeCertifiedManifest(asPlainUint8Array(bytes))),
    )
    return this.#manifests
  }

  addManifest(one: CertifiedManifest): void {
    this.#writeOrResetCaches('A manifest cannot be stored', () => {
      this.#addManifest(one)
      this.#log.syncToDisk()
    })
  }

  newest(name: string): StoredCertificate | undefined {
    const cached = this.#newest.get(name)
    if (cached !== undefined) return cached
    if (this.#absent.get(name)) return undefined
    const stored = withStoreFault('A certificate cannot be read', () =>
      decodeCertificateRow(this.#statements.newest.get(name)),
    )
    if (stored === undefined) this.#absent.set(name, true)
    else this.#newest.set(name, stored)
    return stored
  }

  certificateAt(name: string, sequence: number): StoredCertificate | undefined {
    const newest = this.newest(name)
    const newestSequence = newest?.certificate.registration.sequence ?? -1
    if (sequence > newestSequence) return undefined
    if (sequence === newestSequence) return newest
    return withStoreFault('A certificate cannot be read', () =>
      decodeCertificateRow(this.#statements.at.get(name, sequence)),
    )
  }

  hasCertified(registrationId: Uint8Array): boolean {
    return withStoreFault('Certificates cannot be read', () => {
      return this.#statements.hasId.get(registrationId) !== undefined
    })
  }

  namesFirstStoredAfter(afterMs: number, namesMax: number): readonly NewName[] {
    return withStoreFault('Certificates cannot be read', () =>
      this.#statements.firstStoredAfter.all(afterMs, namesMax),
    )
  }

  registrationIdsOf(name: string): readonly Uint8Array[] {
    return withStoreFault('Certificates cannot be read', () => this.#statements.idsOfName.all(name))
  }

  retiredNamesAfter(after: string, namesMax: number): RetiredNamesPage {
    return withStoreFault('Certificates cannot be read', () => {
      const { namesAfter, at } = this.#statements
      const rows = namesAfter.all(after, namesMax)
      // Sequence 0 is always a CLAIM, so most certificates need not be decoded.
      const isRetired = ({ name, sequence }: (typeof rows)[number]) =>
        sequence > 0 &&
        decodeCertificateRow(at.get(name, sequence))?.certificate.registration.action === 'retire'
      return { retired: rows.filter(isRetired).map(({ name }) => name), last: rows.at(-1)?.name }
    })
  }

  registrationsAfter(
    { name, sequence }: NameAndSequence,
    countMax: number,
  ): readonly NameAndSequence[] {
    return withStoreFault('Certificates cannot be read', () =>
      this.#statements.registrationsAfter.all(name, sequence, countMax),
    )
  }

  certificateOf(slot: Uint8Array): StoredCertificate | undefined {
    return withStoreFault('A certificate cannot be read', () =>
      decodeCertificateRow(this.#statements.ofSlot.get(slot)),
    )
  }

  encodedCertificateOfSlot(slot: Uint8Array): EncodedCertificate | undefined {
    return withStoreFault('A certificate cannot be read', () => {
      const row = this.#statements.ofSlot.get(slot)
      return row && { bytes: asPlainUint8Array(row.bytes), storedAtMs: row.stored_at_ms }
    })
  }

  rangeSet(): RangeSet {
    const what = 'Digests cannot be computed'
    const ranges = () => this.#ranges
    return {
      get count() {
        return ranges().count
      },
      summary: (prefix) => withStoreFault(what, () => ranges().summary(prefix)),
      pairs: (prefix) => withStoreFault(what, () => ranges().pairs(prefix)),
    }
  }

  snapshot(): SlotTable {
    return withStoreFault('Digests cannot be computed', () => this.#ranges.snapshot())
  }

  certifiedIdOfSlot(slot: Uint8Array): Uint8Array | undefined {
    return withStoreFault('A certified slot cannot be read', () => {
      const id = this.#statements.idOf.get(slot)
      return id && asPlainUint8Array(id)
    })
  }

  certifiedAfter(after: Uint8Array | undefined, countMax: number): readonly CertifiedSlot[] {
    return withStoreFault('Certified slots cannot be read', () => {
      const text = this.#statements.slotsAfter.get(after ?? new Uint8Array(), countMax)
      return splitSlotPairs(Buffer.from(text ?? '', 'hex'))
    })
  }

  undecidedSlots(): readonly Slot[] {
    return withStoreFault('Undecided slots cannot be read', () => this.#state.slots.all())
  }

  epochCloses(epoch: number): readonly CloseWithContent[] {
    return withStoreFault('Closings cannot be read', () =>
      this.#state.closings.closesOfEpoch(epoch),
    )
  }

  coverPages(epoch: number, member: number, length: number): CertifiedList {
    return withStoreFault('Closings cannot be read', () =>
      this.#state.closings.lazyCertifiedSlotList(epoch, member, length),
    )
  }

  settledEpoch(): number {
    return withStoreFault('The settled epoch cannot be read', () => this.#state.settled())
  }

  seal(): Checkpoint | undefined {
    return withStoreFault('The seal cannot be read', () => this.#state.seal())
  }

  batchNumber(epoch: number, member: number): BatchNumber | undefined {
    return withStoreFault('The batch number cannot be read', () => {
      return this.#state.batchNumber(epoch, member)
    })
  }

  evidence(): readonly Evidence[] {
    return withStoreFault('Evidence cannot be read', () => this.#state.evidence.all())
  }

  vouchers(): readonly Voucher[] {
    return withStoreFault('Vouchers cannot be read', () => this.#state.vouchers.all())
  }

  commit(writes: TurnWrites, onDurable: () => void): void {
    const added = this.#writeOrResetCaches('What was decided cannot be stored', () => {
      const certificates = this.#commit(writes)
      // This also makes all earlier commits durable, because they share one log.
      if (writes.mayBeLost !== true) this.#log.syncToDisk()
      return certificates
    })
    for (const one of added) this.#updateCaches(one)
    onDurable()
  }

  /** Runs a write. If it fails, discards the in-memory state that the failed transaction has changed. */
  #writeOrResetCaches<Result>(what: string, change: () => Result): Result {
    const before = this.#manifests
    try {
      return withStoreFault(what, change)
    } catch (fault) {
      this.#manifests = before
      this.#digests = undefined
      throw fault
    }
  }

  /** Applies the writes inside a transaction, and returns the certificates that are new. */
  #applyWritesInTransaction(writes: TurnWrites): readonly WrittenCertificate[] {
    const state = this.#state
    for (const one of writes.manifests) this.#addManifest(one)
    for (const number of writes.batchNumbers) state.raiseBatchNumber(number)
    for (const slot of writes.slots) state.slots.put(slot)
    for (const slot of writes.dropped) state.slots.drop(hexToBytes(slot))
    for (const { manifest } of writes.manifests) {
      state.slots.drop(manifestSlotId(manifest.federationId, manifest.epoch))
    }
    const added = writes.certificates.filter((one) => this.#addCertificateIfNew(one))
    this.#ranges.add(added.map(({ certificate }) => certificate.registration.slot))
    for (const { certificate } of writes.certificates) {
      state.slots.drop(certificate.registration.slot)
    }
    this.#ranges.remove((writes.discarded ?? []).filter((slot) => this.#deleteCertificate(slot)))
    if (writes.seal !== undefined) state.setSeal(writes.seal)
    for (const page of writes.coverPages ?? []) state.closings.addCertifiedSlotsPage(page)
    for (const one of writes.closings) state.closings.add(one)
    if (writes.settled !== undefined) {
      state.settle(writes.settled)
      state.closings.deleteClosesBeforeEpoch(writes.settled - 1)
    }
    state.closings.dropSomeParts()
    for (const one of writes.evidence) state.evidence.add(one)
    if (writes.vouchers !== undefined) state.vouchers.take(writes.vouchers)
    return added
  }

  #addManifest(one: CertifiedManifest): void {
    const known = this.manifests()
    const { epoch } = one.manifest
    if (epoch !== known.length) {
      throw new StoreFault(`Manifest ${epoch} does not follow ${known.length} others.`)
    }
    this.#statements.addManifest.run(epoch, encodeCertifiedManifest(one))
    this.#manifests = [...known, one]
  }

  /**
   * Stores a certificate.
   * @returns False if the slot is already certified for the same registration. The earlier storage time is then kept.
   * @throws StoreFault if it is certified for another one. Whatever caused that, nothing may be built on it.
   */
  #addCertificateIfNew({
    certificate,
    storedAtMs,
    encoded,
    isRepair,
  }: WrittenCertificate): boolean {
    const { name, sequence, slot, id } = certificate.registration
    const bytes = encoded ?? encodeCertificate(certificate)
    const { addCertificate, at, setStoredAt, setBytes } = this.#statements
    const { changes } = addCertificate.run(name, sequence, slot, id, bytes, storedAtMs)
    if (changes === 1) return true
    const before = decodeCertificateRow(at.get(name, sequence))
    if (before !== undefined && equalBytes(before.certificate.registration.id, id)) {
      if (storedAtMs < before.storedAtMs) setStoredAt.run(storedAtMs, name, sequence)
      if (isRepair) setBytes.run(bytes, name, sequence)
      this.#newest.delete(name)
      return false
    }
    throw new StoreFault(`Registration ${sequence} of a name has two certificates that differ.`)
  }

  /** @returns False if the slot has no certificate. */
  #deleteCertificate(slot: Uint8Array): boolean {
    const name = this.#statements.deleteOfSlot.get(slot)
    if (name === undefined) return false
    this.#newest.delete(name)
    this.#counts = undefined
    return true
  }

  #updateCaches(stored: WrittenCertificate): void {
    const { name, sequence } = stored.certificate.registration
    const cached = this.#newest.get(name)
    // A name that is neither cached nor known to be absent may have a newer certificate on disk.
    const isNewest =
      cached === undefined
        ? this.#absent.get(name)
        : cached.certificate.registration.sequence < sequence
    // A certificate that arrived encoded is a view of a much larger buffer, which the cache must not keep alive.
    if (stored.encoded !== undefined) this.#newest.delete(name)
    else if (isNewest) this.#newest.set(name, stored)
    this.#absent.delete(name)
    if (this.#counts === undefined) return
    this.#counts.certificates += 1
    if (sequence === 0) this.#counts.names += 1
  }

  #ownMembershipInEpoch(epoch: number): OwnMembership {
    const manifest = this.manifests()[epoch]?.manifest
    const { nodeKey } = this.#options
    if (manifest === undefined)
      throw new StoreFault(`A slot of epoch ${epoch}, which is not stored.`)
    if (nodeKey === undefined) throw new Error('A store that keeps slots is told the node key')
    const member = manifest.members.findIndex((one) => equalBytes(one.nodeKey, nodeKey))
    return { federationId: manifest.federationId, member: member === -1 ? undefined : member }
  }

  counts(): { readonly names: number; readonly certificates: number } {
    this.#counts ??= withStoreFault('Names cannot be counted', () => {
      const row = this.#statements.counts.get()
      return { names: row?.names ?? 0, certificates: row?.certificates ?? 0 }
    })
    return { ...this.#counts }
  }

  /** Computes the root inside one transaction, because the node that owns a read-only store may be writing to it. */
  namesRoot(): Uint8Array {
    return withStoreFault('The names root cannot be computed', () => this.#namesRoot())
  }

  advanceNamesRoot(partsMax: number): boolean {
    return withStoreFault('The names root cannot be computed', () => this.#ranges.advance(partsMax))
  }

  shrinkWriteAheadLog(): void {
    withStoreFault('The log cannot be emptied', () => this.#log.truncateIfOversized())
  }

  *certificates(): IterableIterator<Uint8Array> {
    for (const { bytes } of this.#statements.all.iterate()) yield asPlainUint8Array(bytes)
  }

  close(): void {
    try {
      if (!this.#database.readonly) this.#digests?.leave()
    } catch {
      // The disk may be full, for example. No committed data is lost; the next start only reads some names again.
    }
    this.#log.close()
    this.#database.close()
  }
}

function prepareStatements(database: Database.Database) {
  return {
    manifests: database.prepare<[], { bytes: Buffer }>(
      'SELECT bytes FROM manifests ORDER BY epoch',
    ),
    addManifest: database.prepare<[number, Uint8Array]>(
      'INSERT INTO manifests (epoch, bytes) VALUES (?, ?)',
    ),
    newest: database.prepare<[string], CertificateRow>(
      'SELECT bytes, stored_at_ms FROM certificates WHERE name = ? ORDER BY sequence DESC LIMIT 1',
    ),
    at: database.prepare<[string, number], CertificateRow>(
      'SELECT bytes, stored_at_ms FROM certificates WHERE name = ? AND sequence = ?',
    ),
    firstStoredAfter: database.prepare<[number, number], NewName>(
      `SELECT name, stored_at_ms AS sinceMs FROM certificates WHERE sequence = 0 AND stored_at_ms > ?
       ORDER BY stored_at_ms, rowid LIMIT ?`,
    ),
    idsOfName: database
      .prepare<[string], Buffer>('SELECT id FROM certificates WHERE name = ?')
      .pluck(),
    namesAfter: database.prepare<[string, number], { name: string; sequence: number }>(
      `SELECT name, max(sequence) AS sequence FROM certificates WHERE name > ?
       GROUP BY name ORDER BY name LIMIT ?`,
    ),
    registrationsAfter: database.prepare<
      [string, number, number],
      { name: string; sequence: number }
    >(
      `SELECT name, sequence FROM certificates WHERE (name, sequence) > (?, ?)
       ORDER BY name, sequence LIMIT ?`,
    ),
    ofSlot: database.prepare<[Uint8Array], CertificateRow>(
      'SELECT bytes, stored_at_ms FROM certificates WHERE slot = ?',
    ),
    idOf: database
      .prepare<[Uint8Array], Buffer>('SELECT id FROM certificates WHERE slot = ?')
      .pluck(),
    hasId: database.prepare<[Uint8Array]>('SELECT 1 FROM certificates WHERE id = ? LIMIT 1'),
    // Select one string for all rows, because returning each row takes three times as long.
    slotsAfter: database
      .prepare<[Uint8Array, number], string | null>(
        `SELECT group_concat(hex(slot) || hex(id), '' ORDER BY slot)
         FROM (SELECT slot, id FROM certificates WHERE slot > ? ORDER BY slot LIMIT ?)`,
      )
      .pluck(),
    addCertificate: database.prepare<[string, number, Uint8Array, Uint8Array, Uint8Array, number]>(
      `INSERT INTO certificates (name, sequence, slot, id, bytes, stored_at_ms)
       VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING`,
    ),
    setStoredAt: database.prepare<[number, string, number]>(
      'UPDATE certificates SET stored_at_ms = ? WHERE name = ? AND sequence = ?',
    ),
    setBytes: database.prepare<[Uint8Array, string, number]>(
      'UPDATE certificates SET bytes = ? WHERE name = ? AND sequence = ?',
    ),
    deleteOfSlot: database
      .prepare<[Uint8Array], string>('DELETE FROM certificates WHERE slot = ? RETURNING name')
      .pluck(),
    counts: database.prepare<[], { names: number; certificates: number }>(
      `SELECT count(*) AS certificates, coalesce(sum(sequence = 0), 0) AS names FROM certificates`,
    ),
    all: database.prepare<[], { bytes: Buffer }>(
      'SELECT bytes FROM certificates ORDER BY name, sequence',
    ),
  }
}

function decodeCertificateRow(row: CertificateRow | undefined): StoredCertificate | undefined {
  if (row === undefined) return undefined
  const certificate = decodeCertificate(asPlainUint8Array(row.bytes))
  return { certificate, storedAtMs: row.stored_at_ms }
}
