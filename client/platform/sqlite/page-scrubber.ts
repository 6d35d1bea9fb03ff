/**
 * Zeroes the unallocated region of every b-tree page of an open SQLite database (sqlite.org/fileformat2.html, section 1.6).
 *
 * When SQLite rebalances pages, it can leave copies of the rows that it has moved in that region, and `secure_delete` later erases
 * only the row itself. SQLite 3.55 erases more, but not in the files that older versions have written.
 * VACUUM would remove the copies too, but it blocks for seconds and needs space for two more copies of the database.
 * SQLite never reads the region, so zeroing it needs no journal and can be interrupted at any point.
 */
import { closeSync, openSync, readSync, writeSync } from 'node:fs'
import type Database from 'better-sqlite3'

/** The size of the header of a b-tree page, by the page's first byte. */
const headerBytesByType: Readonly<Record<number, number>> = { 2: 12, 5: 12, 10: 8, 13: 8 }
/** Overflow and freelist pages begin with a page number. Below this limit its first byte is never a b-tree page's type. */
const pagesMax = 2 ** 25
/** SQLite takes its locks on the page at this offset, which therefore cannot be read on Windows. */
const lockOffset = 2 ** 30
/** The size of one read. It divides `lockOffset`, and every page size divides it. */
const sliceBytes = 2 ** 20
/** A step takes about 2 ms if the system has cached the file. */
const slicesPerStep = 4

export class PageScrubber {
  readonly #database: Database.Database
  readonly #file: number
  readonly #changes: Database.Statement<[], number>
  /** Undefined at first, because the last process may have been killed, or may have been an older version. */
  #changesSeen: number | undefined
  #nextSlice = 0
  #slicesLeft = 0
  #isClosed = false

  constructor(database: Database.Database) {
    this.#database = database
    this.#changes = database.prepare<[], number>('SELECT total_changes()').pluck()
    this.#file = openSync(database.name, 'r+')
  }

  /** Whether some pages have not been scrubbed since the last write. */
  get hasWork(): boolean {
    return this.#slicesLeft > 0 || this.#changes.get() !== this.#changesSeen
  }

  /**
   * Scrubs the next 4 MiB. The steps go round the file until they have covered it since the last write. The caller must ensure that
   * the file holds every committed page, and that no other connection writes to it during the call.
   * @throws Error if the file cannot be read or written. The next call repeats that slice.
   */
  scrubNextSlice(): void {
    if (!this.hasWork) return
    const layout = readPageLayout(this.#database)
    const slices = Math.ceil((layout.pages * layout.pageBytes) / sliceBytes)
    const changes = this.#changes.get()
    if (changes !== this.#changesSeen) this.#slicesLeft = layout.pages < pagesMax ? slices : 0
    this.#changesSeen = changes
    const buffer = Buffer.allocUnsafe(Math.min(sliceBytes, layout.pages * layout.pageBytes))
    for (let done = 0; done < slicesPerStep && this.#slicesLeft > 0; done++) {
      if (this.#nextSlice >= slices) this.#nextSlice = 0
      this.#scrubSlice(layout, buffer)
      this.#nextSlice += 1
      this.#slicesLeft -= 1
    }
  }

  /** Must be called after the database is closed: POSIX drops a process's locks on a file when it closes any descriptor of it. */
  close(): void {
    if (!this.#isClosed) closeSync(this.#file)
    this.#isClosed = true
  }

  #scrubSlice(layout: DatabasePageLayout, buffer: Buffer): void {
    const { pageBytes, pages } = layout
    const begin = this.#nextSlice * sliceBytes
    const start = begin === lockOffset ? begin + pageBytes : begin
    const end = Math.min(begin + sliceBytes, pages * pageBytes)
    const length = readSync(this.#file, buffer, 0, end - start, start)
    const zeros = Buffer.alloc(pageBytes)
    let isCacheDropped = false
    for (let at = 0; at + pageBytes <= length; at += pageBytes) {
      if (isPointerMap(layout, (start + at) / pageBytes + 1)) continue
      const region = unallocatedRegion(buffer.subarray(at, at + pageBytes))
      if (region === undefined) continue
      const [from, to] = [at + region.from, at + region.to]
      if (zeros.compare(buffer, from, to, 0, to - from) === 0) continue
      // SQLite would write the stale bytes back with its next change to a cached page.
      if (!isCacheDropped) this.#database.pragma('shrink_memory')
      isCacheDropped = true
      writeSync(this.#file, zeros, 0, to - from, start + from)
    }
  }
}

interface DatabasePageLayout {
  readonly pageBytes: number
  readonly pages: number
  readonly hasPointerMaps: boolean
}

function readPageLayout(database: Database.Database): DatabasePageLayout {
  const read = (name: string): number => Number(database.pragma(name, { simple: true }))
  return {
    pageBytes: read('page_size'),
    pages: read('page_count'),
    hasPointerMaps: read('auto_vacuum') !== 0,
  }
}

/** Pointer map pages (section 1.8) can begin with the same byte as a b-tree page, so they are recognised by their number. */
function isPointerMap(
  { pageBytes, hasPointerMaps }: DatabasePageLayout,
  pageNumber: number,
): boolean {
  if (!hasPointerMaps) return false
  const usual = pageNumber - ((pageNumber - 2) % (Math.floor(pageBytes / 5) + 1))
  const lockPage = lockOffset / pageBytes + 1
  return pageNumber === (usual === lockPage ? usual + 1 : usual)
}

/** Returns the region between the cell pointers and the cells. Returns undefined for other pages, and for page 1 (the schema). */
function unallocatedRegion(page: Buffer): { from: number; to: number } | undefined {
  const headerBytes = headerBytesByType[page.readUInt8(0)]
  if (headerBytes === undefined) return undefined
  const from = headerBytes + 2 * page.readUInt16BE(3)
  const to = page.readUInt16BE(5) || 65_536
  return from < to && to <= page.length ? { from, to } : undefined
}
