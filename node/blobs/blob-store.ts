/**
 * Stores encrypted files in chunks until they expire. The node does not record who has fetched a file. On the wire and
 * on disk, the blob store is called `shelf` and a chunk `piece`.
 */
import type Database from 'better-sqlite3'
import { asPlainUint8Array, equalBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { fileBytesMax, fileChunkBytesMax } from '../../proto/limits.js'
import type { StoredFileState, UploadChunkBody } from '../../proto/requests/files.js'
import type { MailboxDatabase } from '../mailboxes/database.js'
import { isOpenToNewNames, isWithinFairShare, type SeniorityOf } from '../mailboxes/fair-share.js'
import { roundUpToHour } from '../mailboxes/message-traces.js'
import { withStoreFault } from '../store/fault.js'
import { databaseKeyOfFileId } from './blob-keys.js'
import type { BlobStoreSettings } from './settings.js'
import { blobStoreExpiredRetryMs, blobStoreFullRetryMs } from './settings.js'

export interface NewChunk extends Omit<UploadChunkBody, 'kind'> {
  /**
   * Whether the file counts against the strangers' share of the name's quota. The first chunk decides this for the
   * whole file.
   */
  readonly isByStranger: boolean
}

export interface BlobCounts {
  /** The number of files that have at least one chunk stored. */
  readonly files: number
  readonly bytes: number
  /** The percentage of the node's space for files that is in use. */
  readonly percentFull: number
}

export interface BlobStoreParts {
  readonly database: MailboxDatabase
  readonly settings: Pick<BlobStoreSettings, 'bytesPerName' | 'strangersPart' | 'bytesMax'>
  /** By default, all names are established. */
  readonly seniorityOf?: SeniorityOf | undefined
  /** Returns the database key for a name. See blob-keys.ts. */
  readonly ownerKey: (name: string) => Uint8Array
}

/** The disk overhead of a chunk in addition to its content. For short chunks, this is most of their size. */
export const chunkOverheadBytes = 512
/** The maximum number of chunks removed in one transaction. Each may have 65 KB that must be overwritten. */
const removalBatchSize = 32

interface FileRow {
  readonly file: number
  readonly ownerKey: Uint8Array
  readonly pieces: number
  /** The number of chunks stored so far. `bytes` is their total size. */
  readonly there: number
  readonly bytes: number
  readonly untilMs: number
}

const diskBytesOf = ({ there, bytes }: Pick<FileRow, 'there' | 'bytes'>) =>
  bytes + there * chunkOverheadBytes

/**
 * The store of file chunks. Every method may throw or reject with a StoreFault, after which the store must not be used.
 */
export class BlobStore {
  readonly #deps: BlobStoreParts
  readonly #statements: ReturnType<typeof prepareStatements>
  readonly #totals: { files: number; there: number; bytes: number }

  constructor(deps: BlobStoreParts) {
    this.#deps = deps
    this.#statements = prepareStatements(deps.database.sql)
    this.#totals = this.#statements.all.get() ?? { files: 0, there: 0, bytes: 0 }
  }

  /**
   * Returns the file's expiry if exactly this chunk is already stored, and undefined if the chunk is new.
   * @throws RefusedError `malformed` if a different chunk or file has this number or id, `busy` if the file has expired
   */
  expiryMsIfAlreadyStored(piece: NewChunk, nowMs: number): number | undefined {
    return withReadFaults(() => {
      const file = this.#existingFileOfChunk(piece, nowMs)
      return file && this.#hasIdenticalChunk(file, piece) ? file.untilMs : undefined
    })
  }

  /**
   * Stores a chunk. Once it is on disk, resolves with the file's expiry.
   * @throws RefusedError `malformed`, `busy`, `oversized` or `mailbox-full`. Nothing has changed in these cases.
   */
  async storeChunkAndGetExpiryMs(
    piece: NewChunk,
    nowMs: number,
    retentionMs: number,
  ): Promise<number> {
    const { database } = this.#deps
    database.assertQueueHasSpace()
    return database.write(
      () => this.#storeChunkInTransaction(piece, nowMs, retentionMs),
      piece.piece.length,
    )
  }

  /**
   * Returns a chunk of a file, or undefined if the file exists but this chunk has not been uploaded yet.
   * @throws RefusedError `stale` if no file has this id, `malformed` if the file has fewer chunks
   */
  readChunk(fileId: Uint8Array, number: number, nowMs: number): Uint8Array | undefined {
    return withReadFaults(() => {
      const file = this.#findFileRow(fileId)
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
  storedFileState(fileId: Uint8Array, nowMs: number): StoredFileState | undefined {
    return withReadFaults(() => {
      const file = this.#findFileRow(fileId)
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
  async sweepOneStep(nowMs: number): Promise<boolean> {
    const { database } = this.#deps
    const due = withReadFaults(() => this.#statements.due.get(nowMs))
    if (due === undefined) return database.reclaimSpaceOneStep()
    await database.write(() => this.#removeChunkBatch(due))
    return true
  }

  /**
   * Lets all files for a name expire now, including those whose chunks are still queued for writing. The sweep then
   * removes them.
   */
  async expireFilesOf(name: string): Promise<void> {
    const { database } = this.#deps
    const owners = Object.values(this.#quotaOwnerKeysOf(name))
    const hasFiles = withReadFaults(() => owners.some((key) => this.#bytesUsedByOwner(key) > 0))
    if (!hasFiles && !database.isBusy) return
    await database.write(() => {
      for (const key of owners) this.#statements.expireOfOwner.run(key)
    })
  }

  /** Whether files from the name's contacts exceed the part of its quota that strangers cannot use. */
  isFullOfContacts(name: string): boolean {
    const { bytesPerName, strangersPart } = this.#deps.settings
    return (
      withReadFaults(() => this.#bytesUsedByOwner(this.#quotaOwnerKeysOf(name).contacts)) >
      bytesPerName * (1 - strangersPart)
    )
  }

  counts(): BlobCounts {
    const { files, bytes } = this.#totals
    const filled = diskBytesOf(this.#totals) / this.#deps.settings.bytesMax
    return { files, bytes, percentFull: Math.floor(filled * 100) }
  }

  #findFileRow(fileId: Uint8Array): FileRow | undefined {
    return this.#statements.file.get(databaseKeyOfFileId(fileId))
  }

  /** Returns the stored file that a chunk belongs to, or undefined if this is the file's first chunk. */
  #existingFileOfChunk({ name, fileId, pieces }: NewChunk, nowMs: number): FileRow | undefined {
    const file = this.#findFileRow(fileId)
    if (file === undefined) return undefined
    if (file.untilMs <= nowMs) {
      throw new RefusedError('busy', 'This file has expired.', blobStoreExpiredRetryMs)
    }
    const isOfName = Object.values(this.#quotaOwnerKeysOf(name)).some((key) =>
      equalBytes(asPlainUint8Array(file.ownerKey), key),
    )
    if (isOfName && file.pieces === pieces) return file
    throw new RefusedError('malformed', 'There is already another file with this id.')
  }

  #hasIdenticalChunk({ file }: FileRow, { number, piece }: NewChunk): boolean {
    const there = this.#statements.piece.get(file, number)?.content
    if (there === undefined) return false
    if (equalBytes(asPlainUint8Array(there), piece)) return true
    throw new RefusedError(
      'malformed',
      'This piece of the file already exists with another content.',
    )
  }

  /** Stores a chunk within a transaction. All checks come before the first write. */
  #storeChunkInTransaction(chunk: NewChunk, nowMs: number, retentionMs: number): number {
    const { length } = chunk.piece
    const existing = this.#existingFileOfChunk(chunk, nowMs)
    if (existing !== undefined && this.#hasIdenticalChunk(existing, chunk)) return existing.untilMs
    if ((existing?.bytes ?? 0) + length > fileBytesMax) {
      throw new RefusedError('oversized', `A file has at most ${fileBytesMax} bytes.`)
    }
    const { contacts, strangers } = this.#quotaOwnerKeysOf(chunk.name)
    const isByStranger = existing
      ? equalBytes(asPlainUint8Array(existing.ownerKey), strangers)
      : chunk.isByStranger
    this.#assertWithinQuota({ ...chunk, isByStranger }, existing === undefined)
    const { insertFile, insertPiece, addPiece, addToOwner } = this.#statements
    const ownerKey = isByStranger ? strangers : contacts
    const untilMs = existing?.untilMs ?? roundUpToHour(nowMs + retentionMs)
    const file =
      existing?.file ??
      insertFile.run(databaseKeyOfFileId(chunk.fileId), ownerKey, chunk.pieces, untilMs)
        .lastInsertRowid
    insertPiece.run(file, chunk.number, chunk.piece)
    addPiece.run(length, file)
    addToOwner.run(ownerKey, length + chunkOverheadBytes)
    this.#addToTotals(existing === undefined ? 1 : 0, 1, length)
    return untilMs
  }

  /**
   * Checks the quotas of the name and the node. A new file needs space for all its chunks, because refusing an upload
   * is better than storing half of it.
   */
  #assertWithinQuota({ name, pieces, piece, isByStranger }: NewChunk, isNewFile: boolean): void {
    const { bytesPerName, strangersPart, bytesMax } = this.#deps.settings
    const chunkCostBytes = piece.length + chunkOverheadBytes
    const fileCostBytesMax = fileBytesMax + pieces * chunkOverheadBytes
    const more = isNewFile ? Math.min(fileCostBytesMax, pieces * chunkCostBytes) : chunkCostBytes
    const { contacts, strangers } = this.#quotaOwnerKeysOf(name)
    const [contactBytes, strangerBytes] = [
      this.#bytesUsedByOwner(contacts),
      this.#bytesUsedByOwner(strangers),
    ]
    const own = contactBytes + strangerBytes
    const taken = diskBytesOf(this.#totals)
    const isShareFull = isByStranger && strangerBytes + more > bytesPerName * strangersPart
    if (isShareFull || own + more > bytesPerName) {
      throw new RefusedError(
        'mailbox-full',
        'The file storage of this name is full.',
        blobStoreFullRetryMs,
      )
    }
    // A nearly full node keeps a small share for each name, and strangers must not use up that share either.
    const room = { max: bytesMax, taken, own, more }
    const hasRoom = isByStranger
      ? isWithinFairShare({ ...room, part: strangersPart })
      : isWithinFairShare(room) ||
        isWithinFairShare({ ...room, own: contactBytes, part: 1 - strangersPart })
    const isTooNew =
      !isOpenToNewNames(taken + more, bytesMax) && this.#deps.seniorityOf?.(name) === 'new'
    if (taken + more > bytesMax || !hasRoom || isTooNew) {
      throw new RefusedError(
        'mailbox-full',
        'This node has no space for more files.',
        blobStoreFullRetryMs,
      )
    }
  }

  /** Removes a batch of a file's chunks within a transaction. The file's row is removed with the last batch. */
  #removeChunkBatch({ file, ownerKey, there, bytes }: FileRow): void {
    const { removePieces, removeFile, addToOwner, removeOwner } = this.#statements
    const { changes } = removePieces.run(file, removalBatchSize)
    this.#deps.database.countWrittenOver(changes * fileChunkBytesMax)
    if (changes === removalBatchSize) return
    removeFile.run(file)
    addToOwner.run(ownerKey, -diskBytesOf({ there, bytes }))
    removeOwner.run(ownerKey)
    this.#addToTotals(-1, -there, -bytes)
  }

  #addToTotals(files: number, there: number, bytes: number): void {
    this.#totals.files += files
    this.#totals.there += there
    this.#totals.bytes += bytes
  }

  /**
   * Returns the two owner keys of a name. Files from strangers count under a second owner, whose label is not a valid
   * name.
   */
  #quotaOwnerKeysOf(name: string): Record<'contacts' | 'strangers', Uint8Array> {
    const { ownerKey } = this.#deps
    return { contacts: ownerKey(name), strangers: ownerKey(`${name}/strangers`) }
  }

  #bytesUsedByOwner(ownerKey: Uint8Array): number {
    return this.#statements.owner.get(ownerKey)?.bytes ?? 0
  }
}

/**
 * Opens the blob store.
 * @throws StoreFault
 */
export function openBlobStore(deps: BlobStoreParts): BlobStore {
  return withReadFaults(() => new BlobStore(deps))
}

/** Runs a database read. Turns any error into a StoreFault, except for a RefusedError, which is rethrown. */
function withReadFaults<Result>(read: () => Result): Result {
  try {
    return read()
  } catch (error) {
    if (error instanceof RefusedError) throw error
    return withStoreFault('The file storage cannot be read', () => {
      throw error
    })
  }
}

const fileColumns = 'file, owner_key AS ownerKey, pieces, there, bytes, expires_at_ms AS untilMs'

function prepareStatements(sql: Database.Database) {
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
    expireOfOwner: sql.prepare('UPDATE files SET expires_at_ms = 0 WHERE owner_key = ?'),
    removeOwner: sql.prepare('DELETE FROM owners WHERE owner_key = ? AND bytes <= 0'),
    removePieces: sql.prepare(
      'DELETE FROM pieces WHERE piece IN (SELECT piece FROM pieces WHERE file = ? LIMIT ?)',
    ),
    removeFile: sql.prepare('DELETE FROM files WHERE file = ?'),
  }
}
