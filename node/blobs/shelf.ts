/**
 * Stores encrypted files in chunks until they expire. The node does not record who has fetched a file. On the wire and
 * on disk, the blob store is called `shelf` and a chunk `piece`.
 */
import type Database from 'better-sqlite3'
import { equalBytes, plainBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { fileBytesMax, pieceBytesMax } from '../../proto/limits.js'
import type { FileOnShelf, ShelveBody } from '../../proto/requests/files.js'
import type { MailboxDatabase } from '../mailboxes/database.js'
import { toWholeHours } from '../mailboxes/message-traces.js'
import { leavesRoom } from '../mailboxes/shared-room.js'
import { faulting } from '../store/fault.js'
import type { ShelfSettings } from './settings.js'
import { fileKey } from './shelf-keys.js'

export interface NewPiece extends Omit<ShelveBody, 'kind'> {
  /**
   * Whether the file counts against the strangers' share of the name's quota. The first chunk decides this for the
   * whole file.
   */
  readonly isByStranger: boolean
}

export interface ShelfCounts {
  /** The number of files that have at least one chunk stored. */
  readonly files: number
  readonly bytes: number
  /** The percentage of the node's space for files that is in use. */
  readonly percentFull: number
}

export interface ShelfParts {
  readonly database: MailboxDatabase
  readonly settings: Pick<ShelfSettings, 'bytesPerName' | 'strangersPart' | 'bytesMax'>
  /** Returns the database key for a name. See blob-keys.ts. */
  readonly ownerKey: (name: string) => Uint8Array
}

/** The disk overhead of a chunk in addition to its content. For short chunks, this is most of their size. */
export const pieceRowBytes = 512
/** The retry delay suggested when the store is full. Files expire on the hour, which frees space. */
const fullRetryMs = 3_600_000
/** The retry delay suggested for the id of an expired file, which is removed within seconds. */
const expiredRetryMs = 10_000
/** The maximum number of chunks removed in one transaction. Each may have 65 KB that must be overwritten. */
const removedMax = 32

interface FileRow {
  readonly file: number
  readonly ownerKey: Uint8Array
  readonly pieces: number
  /** The number of chunks stored so far. `bytes` is their total size. */
  readonly there: number
  readonly bytes: number
  readonly untilMs: number
}

const takenBy = ({ there, bytes }: Pick<FileRow, 'there' | 'bytes'>) =>
  bytes + there * pieceRowBytes

/**
 * The store of file chunks. Every method may throw or reject with a StoreFault, after which the store must not be used.
 */
export class Shelf {
  readonly #parts: ShelfParts
  readonly #statements: ReturnType<typeof prepare>
  readonly #all: { files: number; there: number; bytes: number }

  constructor(parts: ShelfParts) {
    this.#parts = parts
    this.#statements = prepare(parts.database.sql)
    this.#all = this.#statements.all.get() ?? { files: 0, there: 0, bytes: 0 }
  }

  /**
   * Returns the file's expiry if exactly this chunk is already stored, and undefined if the chunk is new.
   * @throws RefusedError `malformed` if a different chunk or file has this number or id, `busy` if the file has expired
   */
  earlier(piece: NewPiece, nowMs: number): number | undefined {
    return reading(() => {
      const file = this.#fileOf(piece, nowMs)
      return file && this.#isThere(file, piece) ? file.untilMs : undefined
    })
  }

  /**
   * Stores a chunk. Once it is on disk, resolves with the file's expiry.
   * @throws RefusedError `malformed`, `busy`, `oversized` or `mailbox-full`. Nothing has changed in these cases.
   */
  async put(piece: NewPiece, nowMs: number, retentionMs: number): Promise<number> {
    const { database } = this.#parts
    database.expectRoom()
    return database.write(() => this.#put(piece, nowMs, retentionMs), piece.piece.length)
  }

  /**
   * Returns a chunk of a file, or undefined if the file exists but this chunk has not been uploaded yet.
   * @throws RefusedError `stale` if no file has this id, `malformed` if the file has fewer chunks
   */
  take(fileId: Uint8Array, number: number, nowMs: number): Uint8Array | undefined {
    return reading(() => {
      const file = this.#find(fileId)
      if (file === undefined || file.untilMs <= nowMs) {
        throw new RefusedError('stale', 'File not found. It may have expired.')
      }
      if (number >= file.pieces) {
        throw new RefusedError('malformed', 'The file has fewer pieces.')
      }
      return this.#statements.piece.get(file.file, number)?.content
    })
  }

  /** Returns which chunks of a file are stored and when it expires, or undefined if no unexpired file has this id. */
  state(fileId: Uint8Array, nowMs: number): FileOnShelf | undefined {
    return reading(() => {
      const file = this.#find(fileId)
      if (file === undefined || file.untilMs <= nowMs) return undefined
      const there = new Set(this.#statements.numbers.all(file.file).map(({ number }) => number))
      const isThere = Array.from({ length: file.pieces }, (_, number) => there.has(number))
      return { isThere, untilMs: file.untilMs }
    })
  }

  /**
   * Removes some chunks of an expired file or, if there is none, returns free space to the file system.
   * @returns Whether there is more to do.
   */
  async sweep(nowMs: number): Promise<boolean> {
    const { database } = this.#parts
    const due = reading(() => this.#statements.due.get(nowMs))
    if (due === undefined) return database.tidy()
    await database.write(() => this.#removeSome(due))
    return true
  }

  /** Whether files from the name's contacts exceed the part of its quota that strangers cannot use. */
  isFullOfContacts(name: string): boolean {
    const { bytesPerName, strangersPart } = this.#parts.settings
    return (
      reading(() => this.#usedBy(this.#owners(name).contacts)) > bytesPerName * (1 - strangersPart)
    )
  }

  counts(): ShelfCounts {
    const { files, bytes } = this.#all
    const filled = takenBy(this.#all) / this.#parts.settings.bytesMax
    return { files, bytes, percentFull: Math.floor(filled * 100) }
  }

  #find(fileId: Uint8Array): FileRow | undefined {
    return this.#statements.file.get(fileKey(fileId))
  }

  /** Returns the stored file that a chunk belongs to, or undefined if this is the file's first chunk. */
  #fileOf({ name, fileId, pieces }: NewPiece, nowMs: number): FileRow | undefined {
    const file = this.#find(fileId)
    if (file === undefined) return undefined
    if (file.untilMs <= nowMs) {
      throw new RefusedError('busy', 'This file has expired.', expiredRetryMs)
    }
    const isOfName = Object.values(this.#owners(name)).some((key) =>
      equalBytes(plainBytes(file.ownerKey), key),
    )
    if (isOfName && file.pieces === pieces) return file
    throw new RefusedError('malformed', 'There is already another file with this id.')
  }

  #isThere({ file }: FileRow, { number, piece }: NewPiece): boolean {
    const there = this.#statements.piece.get(file, number)?.content
    if (there === undefined) return false
    if (equalBytes(plainBytes(there), piece)) return true
    throw new RefusedError(
      'malformed',
      'This piece of the file already exists with another content.',
    )
  }

  /** Stores a chunk within a transaction. All checks come before the first write. */
  #put(one: NewPiece, nowMs: number, retentionMs: number): number {
    const { length } = one.piece
    const before = this.#fileOf(one, nowMs)
    if (before !== undefined && this.#isThere(before, one)) return before.untilMs
    if ((before?.bytes ?? 0) + length > fileBytesMax) {
      throw new RefusedError('oversized', `A file has at most ${fileBytesMax} bytes.`)
    }
    const { contacts, strangers } = this.#owners(one.name)
    const isByStranger = before
      ? equalBytes(plainBytes(before.ownerKey), strangers)
      : one.isByStranger
    this.#expectRoom({ ...one, isByStranger }, before === undefined)
    const { insertFile, insertPiece, addPiece, addToOwner } = this.#statements
    const ownerKey = isByStranger ? strangers : contacts
    const untilMs = before?.untilMs ?? toWholeHours(nowMs + retentionMs)
    const file =
      before?.file ??
      insertFile.run(fileKey(one.fileId), ownerKey, one.pieces, untilMs).lastInsertRowid
    insertPiece.run(file, one.number, one.piece)
    addPiece.run(length, file)
    addToOwner.run(ownerKey, length + pieceRowBytes)
    this.#count(before === undefined ? 1 : 0, 1, length)
    return untilMs
  }

  /**
   * Checks the quotas of the name and the node. A new file needs space for all its chunks, because refusing an upload
   * is better than storing half of it.
   */
  #expectRoom({ name, pieces, piece, isByStranger }: NewPiece, isNewFile: boolean): void {
    const { bytesPerName, strangersPart, bytesMax } = this.#parts.settings
    const ofOne = piece.length + pieceRowBytes
    const most = fileBytesMax + pieces * pieceRowBytes
    const more = isNewFile ? Math.min(most, pieces * ofOne) : ofOne
    const { contacts, strangers } = this.#owners(name)
    const [ofContacts, ofStrangers] = [this.#usedBy(contacts), this.#usedBy(strangers)]
    const own = ofContacts + ofStrangers
    const taken = takenBy(this.#all)
    const isShareFull = isByStranger && ofStrangers + more > bytesPerName * strangersPart
    if (isShareFull || own + more > bytesPerName) {
      throw new RefusedError('mailbox-full', 'The file storage of this name is full.', fullRetryMs)
    }
    // A nearly full node keeps a small share for each name, and strangers must not use up that share either.
    const room = { max: bytesMax, taken, own, more }
    const hasRoom = isByStranger
      ? leavesRoom({ ...room, part: strangersPart })
      : leavesRoom(room) || leavesRoom({ ...room, own: ofContacts, part: 1 - strangersPart })
    if (taken + more > bytesMax || !hasRoom) {
      throw new RefusedError('mailbox-full', 'This node has no space for more files.', fullRetryMs)
    }
  }

  /** Removes a batch of a file's chunks within a transaction. The file's row is removed with the last batch. */
  #removeSome({ file, ownerKey, there, bytes }: FileRow): void {
    const { removePieces, removeFile, addToOwner, removeOwner } = this.#statements
    const { changes } = removePieces.run(file, removedMax)
    this.#parts.database.countWrittenOver(changes * pieceBytesMax)
    if (changes === removedMax) return
    removeFile.run(file)
    addToOwner.run(ownerKey, -takenBy({ there, bytes }))
    removeOwner.run(ownerKey)
    this.#count(-1, -there, -bytes)
  }

  #count(files: number, there: number, bytes: number): void {
    this.#all.files += files
    this.#all.there += there
    this.#all.bytes += bytes
  }

  /**
   * Returns the two owner keys of a name. Files from strangers count under a second owner, whose label is not a valid
   * name.
   */
  #owners(name: string): Record<'contacts' | 'strangers', Uint8Array> {
    const { ownerKey } = this.#parts
    return { contacts: ownerKey(name), strangers: ownerKey(`${name}/strangers`) }
  }

  #usedBy(ownerKey: Uint8Array): number {
    return this.#statements.owner.get(ownerKey)?.bytes ?? 0
  }
}

/**
 * Opens the blob store.
 * @throws StoreFault
 */
export function openShelf(parts: ShelfParts): Shelf {
  return reading(() => new Shelf(parts))
}

/** Runs a database read. Turns any error into a StoreFault, except for a RefusedError, which is rethrown. */
function reading<Result>(read: () => Result): Result {
  try {
    return read()
  } catch (error) {
    if (error instanceof RefusedError) throw error
    return faulting('The file storage cannot be read', () => {
      throw error
    })
  }
}

const fileColumns = 'file, owner_key AS ownerKey, pieces, there, bytes, expires_at_ms AS untilMs'

function prepare(sql: Database.Database) {
  return {
    all: sql.prepare<[], { files: number; there: number; bytes: number }>(
      `SELECT count(*) AS files, coalesce(sum(there), 0) AS there, coalesce(sum(bytes), 0) AS bytes
       FROM files`,
    ),
    file: sql.prepare<[Uint8Array], FileRow>(`SELECT ${fileColumns} FROM files WHERE file_key = ?`),
    due: sql.prepare<[number], FileRow>(
      `SELECT ${fileColumns} FROM files WHERE expires_at_ms <= ? ORDER BY expires_at_ms LIMIT 1`,
    ),
    piece: sql.prepare<[number, number], { content: Uint8Array }>(
      'SELECT content FROM pieces WHERE file = ? AND number = ?',
    ),
    numbers: sql.prepare<[number], { number: number }>('SELECT number FROM pieces WHERE file = ?'),
    insertFile: sql.prepare(
      `INSERT INTO files (file_key, owner_key, pieces, there, bytes, expires_at_ms)
       VALUES (?, ?, ?, 0, 0, ?)`,
    ),
    insertPiece: sql.prepare('INSERT INTO pieces (file, number, content) VALUES (?, ?, ?)'),
    addPiece: sql.prepare('UPDATE files SET there = there + 1, bytes = bytes + ? WHERE file = ?'),
    owner: sql.prepare<[Uint8Array], { bytes: number }>(
      'SELECT bytes FROM owners WHERE owner_key = ?',
    ),
    addToOwner: sql.prepare(
      `INSERT INTO owners (owner_key, bytes) VALUES (?, ?)
       ON CONFLICT (owner_key) DO UPDATE SET bytes = bytes + excluded.bytes`,
    ),
    removeOwner: sql.prepare('DELETE FROM owners WHERE owner_key = ? AND bytes <= 0'),
    removePieces: sql.prepare(
      'DELETE FROM pieces WHERE piece IN (SELECT piece FROM pieces WHERE file = ? LIMIT ?)',
    ),
    removeFile: sql.prepare('DELETE FROM files WHERE file = ?'),
  }
}
