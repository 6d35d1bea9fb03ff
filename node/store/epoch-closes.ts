/**
 * Stores every valid epoch close (CLOSE) with its content (docs/protocol/epochs.md, "Settling"). The database calls
 * these "closings", and the content a "cover". The content may be as large as the whole directory, so it is stored in
 * the same parts in which streams carry it, written a few at a time and read one after another.
 */
import type Database from 'better-sqlite3'
import type { CloseContentPage, CloseWithContent } from '../../cluster/ports.js'
import { asPlainUint8Array, equalBytes } from '../../proto/basics/bytes.js'
import {
  type CertifiedList,
  type CertifiedSlot,
  type CloseContentPart,
  decodeCloseContentPart,
  decodeEpochClose,
  encodeCloseContentPart,
  encodeEpochClose,
  type SlotLock,
} from '../../proto/decisions/epoch-close.js'
import { partCertifiedMax } from '../../proto/limits.js'
import { markAsVerified } from '../../proto/signatures/signatures.js'
import { StoreFault, withStoreFault } from './fault.js'

/** The number of locks in one stored part. A lock takes up to 15 KiB. */
const locksPerPart = 48
/** The number of parts of past epochs that one transaction deletes, which is a few MB. */
const partsDeletedMax = 8

export class EpochCloseStore {
  readonly #statements: ReturnType<typeof prepareStatements>
  /** The epoch before which parts may still have to be deleted. Undefined if none are left. */
  #droppedBefore: number | undefined

  /** @param settled The newest epoch in which the node has settled. */
  constructor(database: Database.Database, settled: number) {
    this.#statements = prepareStatements(database)
    this.#droppedBefore = settled - 1
  }

  /**
   * Stores a page of certified slots ahead of the CLOSE that it belongs to. A repeated page replaces the stored one.
   */
  addCertifiedSlotsPage({ epoch, member, from, certified }: CloseContentPage): void {
    if (from % partCertifiedMax !== 0) throw new StoreFault(`A page that begins at ${from}.`)
    const bytes = encodeCloseContentPart({ certified, locks: [] })
    this.#statements.addPart.run(epoch, member, from / partCertifiedMax, bytes)
  }

  /**
   * Stores a CLOSE with its content. Only a member's first CLOSE of an epoch is kept: a different second one is
   * evidence against it.
   */
  add({ closing, cover }: CloseWithContent): void {
    const { add, addPart, dropFrom } = this.#statements
    const { epoch, member } = closing
    if (add.run(epoch, member, encodeEpochClose(closing)).changes === 0) return
    const { certified, locks } = cover
    const pageCount = pageCountOf(certified.length)
    // A crash may have left parts of an earlier attempt.
    dropFrom.run(epoch, member, isStoredUnder(certified, member) ? pageCount : 0)
    // A list that is read from stored pages needs no copy. The pages may belong to another member that closed with the
    // same names.
    for (let page = 0; page < pageCount && !(certified instanceof StoredCertifiedList); page++) {
      const from = page * partCertifiedMax
      const pairs = certified.slice(from, from + partCertifiedMax)
      addPart.run(epoch, member, page, encodeCloseContentPart({ certified: pairs, locks: [] }))
    }
    for (let from = 0; from < locks.length; from += locksPerPart) {
      const batch = locks.slice(from, from + locksPerPart)
      const bytes = encodeCloseContentPart({ certified: [], locks: batch })
      addPart.run(epoch, member, pageCount + from / locksPerPart, bytes)
    }
  }

  /** Returns the CLOSEs of an epoch with their content, sorted by member. */
  closesOfEpoch(epoch: number): CloseWithContent[] {
    const { of, hasParts } = this.#statements
    const all = of.all(epoch).map(({ bytes }) => decodeEpochClose(asPlainUint8Array(bytes)))
    const paged = all.filter(({ member }) => hasParts.get(epoch, member) !== undefined)
    return all.map((closing) => {
      const { member, certifiedCount, certifiedRoot } = closing
      const holder = paged.includes(closing)
        ? closing
        : paged.find((one) => equalBytes(one.certifiedRoot, certifiedRoot))
      const certified = this.lazyCertifiedSlotList(epoch, holder?.member ?? member, certifiedCount)
      const locks = this.#readLocksFromPartsOnward(epoch, member, pageCountOf(certifiedCount))
      return { closing: markAsVerified(closing), cover: markAsVerified({ certified, locks }) }
    })
  }

  /**
   * Returns a member's certified slots as a list that is read from disk on demand. They are the first parts, all full
   * except the last.
   */
  lazyCertifiedSlotList(epoch: number, member: number, length: number): CertifiedList {
    return new StoredCertifiedList(member, length, (page) =>
      withStoreFault(
        'A closing cannot be read',
        () => this.#readPart(epoch, member, page)?.certified,
      ),
    )
  }

  /** Deletes the CLOSEs of epochs before `epoch`. A node that has settled serves only those by which it settled. */
  deleteClosesBeforeEpoch(epoch: number): void {
    this.#statements.drop.run(epoch)
    this.#droppedBefore = epoch
  }

  /** Deletes a few parts of the content of deleted CLOSEs, which may be too large for one transaction. */
  dropSomeParts(): void {
    if (this.#droppedBefore === undefined) return
    const { changes } = this.#statements.dropParts.run(this.#droppedBefore, partsDeletedMax)
    if (changes === 0) this.#droppedBefore = undefined
  }

  #readLocksFromPartsOnward(epoch: number, member: number, from: number): SlotLock[] {
    const locks: SlotLock[] = []
    for (let index = from; ; index++) {
      const read = this.#readPart(epoch, member, index)
      if (read === undefined) return locks
      locks.push(...read.locks)
    }
  }

  #readPart(epoch: number, member: number, index: number): CloseContentPart | undefined {
    const row = this.#statements.part.get(epoch, member, index)
    return row && decodeCloseContentPart(asPlainUint8Array(row.bytes))
  }
}

function prepareStatements(database: Database.Database) {
  return {
    add: database.prepare<[number, number, Uint8Array]>(
      'INSERT INTO closings (epoch, member, bytes) VALUES (?, ?, ?) ON CONFLICT DO NOTHING',
    ),
    addPart: database.prepare<[number, number, number, Uint8Array]>(
      'INSERT OR REPLACE INTO closing_parts (epoch, member, part, bytes) VALUES (?, ?, ?, ?)',
    ),
    of: database.prepare<[number], { member: number; bytes: Buffer }>(
      'SELECT member, bytes FROM closings WHERE epoch = ? ORDER BY member',
    ),
    part: database.prepare<[number, number, number], { bytes: Buffer }>(
      'SELECT bytes FROM closing_parts WHERE epoch = ? AND member = ? AND part = ?',
    ),
    hasParts: database.prepare<[number, number]>(
      'SELECT 1 FROM closing_parts WHERE epoch = ? AND member = ? AND part = 0',
    ),
    dropFrom: database.prepare<[number, number, number]>(
      'DELETE FROM closing_parts WHERE epoch = ? AND member = ? AND part >= ?',
    ),
    dropParts: database.prepare<[number, number]>(
      `DELETE FROM closing_parts WHERE rowid IN
         (SELECT rowid FROM closing_parts WHERE epoch < ? ORDER BY epoch, member, part LIMIT ?)`,
    ),
    drop: database.prepare<[number]>('DELETE FROM closings WHERE epoch < ?'),
  }
}

function isStoredUnder(certified: CertifiedList, member: number): boolean {
  return certified instanceof StoredCertifiedList && certified.member === member
}

function pageCountOf(length: number): number {
  return Math.ceil(length / partCertifiedMax)
}

/** A list of certified slots on disk. Only one page at a time is in memory while it is read. */
class StoredCertifiedList implements CertifiedList {
  /** The member under whose CLOSE the pages are stored. */
  readonly member: number
  readonly length: number
  readonly #read: (page: number) => readonly CertifiedSlot[] | undefined
  #last: { readonly page: number; readonly pairs: readonly CertifiedSlot[] } | undefined

  constructor(
    member: number,
    length: number,
    read: (page: number) => readonly CertifiedSlot[] | undefined,
  ) {
    this.member = member
    this.length = length
    this.#read = read
  }

  /**
   * Returns the slots from `from` up to `to`. Empty if the pages were deleted, since those of past epochs are not
   * needed.
   */
  slice(from: number, to: number): readonly CertifiedSlot[] {
    const pairs: CertifiedSlot[] = []
    const end = Math.min(to, this.length)
    for (let page = Math.floor(from / partCertifiedMax); page * partCertifiedMax < end; page++) {
      const start = page * partCertifiedMax
      if (this.#last?.page !== page) this.#last = { page, pairs: this.#read(page) ?? [] }
      pairs.push(...this.#last.pairs.slice(Math.max(0, from - start), end - start))
    }
    return pairs
  }

  *[Symbol.iterator](): Iterator<CertifiedSlot> {
    for (let from = 0; from < this.length; from += partCertifiedMax) {
      yield* this.slice(from, from + partCertifiedMax)
    }
  }
}
