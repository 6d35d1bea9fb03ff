/** Files that wait here in pieces, each until its time is over: nobody says who has taken one. */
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
  /** Whether the file takes the strangers' share of the name's quota. The first piece decides that for the whole file. */
  readonly isByStranger: boolean
}

export interface ShelfCounts {
  /** Of which some piece is there. */
  readonly files: number
  readonly bytes: number
  /** Of the room that the node has for them. */
  readonly percentFull: number
}

export interface ShelfParts {
  readonly database: MailboxDatabase
  readonly settings: Pick<ShelfSettings, 'bytesPerName' | 'strangersPart' | 'bytesMax'>
  /** What stands for a name: shelf-keys.ts. */
  readonly ownerKey: (name: string) => Uint8Array
}

/** What a piece takes on disk beside its bytes. For short ones that is most of it. */
export const pieceRowBytes = 512
/** Room comes when files expire, some each hour. */
const fullRetryMs = 3_600_000
/** A file that has expired is removed within some seconds. */
const expiredRetryMs = 10_000
/** Removed in one transaction: each may have 65 KB that are written over. */
const removedMax = 32

interface FileRow {
  readonly file: number
  readonly ownerKey: Uint8Array
  readonly pieces: number
  /** Pieces that are there, and their bytes. */
  readonly there: number
  readonly bytes: number
  readonly untilMs: number
}

const takenBy = ({ there, bytes }: Pick<FileRow, 'there' | 'bytes'>) =>
  bytes + there * pieceRowBytes

/** Every method may throw or reject with a StoreFault, after which the shelf must not be used. */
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
   * @returns until when the file is kept, if this very piece is there already
   * @throws RefusedError `malformed` for another piece, or another file, under its number and id; `busy`
   */
  earlier(piece: NewPiece, nowMs: number): number | undefined {
    return reading(() => {
      const file = this.#fileOf(piece, nowMs)
      return file && this.#isThere(file, piece) ? file.untilMs : undefined
    })
  }

  /**
   * @returns until when the file is kept, once the piece is on disk
   * @throws RefusedError as `earlier`, and `oversized`, `mailbox-full`, having changed nothing
   */
  async put(piece: NewPiece, nowMs: number, retentionMs: number): Promise<number> {
    const { database } = this.#parts
    database.expectRoom()
    return database.write(() => this.#put(piece, nowMs, retentionMs), piece.piece.length)
  }

  /**
   * @returns undefined: it is not there yet, but others of the file are
   * @throws RefusedError `stale` when no file has this id, `malformed` when it has fewer pieces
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

  /** Undefined when no file has this id. */
  state(fileId: Uint8Array, nowMs: number): FileOnShelf | undefined {
    return reading(() => {
      const file = this.#find(fileId)
      if (file === undefined || file.untilMs <= nowMs) return undefined
      const there = new Set(this.#statements.numbers.all(file.file).map(({ number }) => number))
      const isThere = Array.from({ length: file.pieces }, (_, number) => there.has(number))
      return { isThere, untilMs: file.untilMs }
    })
  }

  /** Removes some of what has expired, or gives space back to the disk. @returns whether there is more to do */
  async sweep(nowMs: number): Promise<boolean> {
    const { database } = this.#parts
    const due = reading(() => this.#statements.due.get(nowMs))
    if (due === undefined) return database.tidy()
    await database.write(() => this.#removeSome(due))
    return true
  }

  /** Whether the files of contacts take more than the part of the quota that strangers cannot use. */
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

  /** The file that a piece says it is of; undefined when it is the first. */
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

  /** Part of a transaction: checks everything before it writes. */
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

  /** Of a new file the other pieces need room as well: better no upload than half of one. */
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
    // A nearly full node has a small share for each name, and strangers must not use that up either.
    const room = { max: bytesMax, taken, own, more }
    const hasRoom = isByStranger
      ? leavesRoom({ ...room, part: strangersPart })
      : leavesRoom(room) || leavesRoom({ ...room, own: ofContacts, part: 1 - strangersPart })
    if (taken + more > bytesMax || !hasRoom) {
      throw new RefusedError('mailbox-full', 'This node has no space for more files.', fullRetryMs)
    }
  }

  /** Part of a transaction. The file goes with its last pieces. */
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

  /** The files of strangers are counted under a second owner, which no name can spell. */
  #owners(name: string): Record<'contacts' | 'strangers', Uint8Array> {
    const { ownerKey } = this.#parts
    return { contacts: ownerKey(name), strangers: ownerKey(`${name}/strangers`) }
  }

  #usedBy(ownerKey: Uint8Array): number {
    return this.#statements.owner.get(ownerKey)?.bytes ?? 0
  }
}

/** @throws StoreFault */
export function openShelf(parts: ShelfParts): Shelf {
  return reading(() => new Shelf(parts))
}

/** Turns errors into faults, but passes refusals on. */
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
