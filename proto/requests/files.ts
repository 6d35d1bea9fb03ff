/**
 * Requests for a node's blob store. It holds files as encrypted chunks, under a random id that only the sender and the
 * recipients know. On the wire the blob store is called `shelf`, and a chunk `piece`. See docs/protocol/messages.md,
 * "Files".
 */
import { hasBit, packIndicesIntoBitSet } from '../basics/bits.js'
import { expectLength, expectTimestampMs } from '../codec.js'
import { RefusedError } from '../errors.js'
import { fileChunkBytesMax, fileChunksMax, fileIdBytes } from '../limits.js'
import { expectNormalName } from '../names/names.js'
import type * as wire from '../wire.js'

/** Uploads one chunk of a file to the blob store. */
export interface UploadChunkBody {
  readonly kind: 'shelve'
  /** The name whose storage quota the file counts against. */
  readonly name: string
  /** The file's id, 32 random bytes. */
  readonly fileId: Uint8Array
  /** The index of the chunk, counted from 0. */
  readonly number: number
  /** The total number of chunks in the file, from 1 to `fileChunksMax`. */
  readonly pieces: number
  /** The encrypted chunk, 1 to `fileChunkBytesMax` bytes. */
  readonly piece: Uint8Array
}

export interface DownloadChunkBody {
  readonly kind: 'take-piece'
  readonly fileId: Uint8Array
  readonly number: number
  /** The largest size that the chunk can have. The request carries enough reply blocks for this size. */
  readonly bytesMax: number
}

export interface FileStateBody {
  readonly kind: 'shelf-state'
  readonly fileId: Uint8Array
}

export type FileRequestBody = UploadChunkBody | DownloadChunkBody | FileStateBody

export interface StoredFileState {
  /** For each chunk, whether the node has it. */
  readonly isThere: readonly boolean[]
  /** The time until which the node keeps the file, by its own clock. */
  readonly untilMs: number
}

export type FileResponseBody =
  | { readonly kind: 'shelve'; readonly untilMs: number }
  /** `piece` is undefined if this chunk has not been uploaded yet, although others of the file have. */
  | { readonly kind: 'take-piece'; readonly piece?: Uint8Array | undefined }
  /** `file` is undefined if the node has no file with this id. */
  | { readonly kind: 'shelf-state'; readonly file?: StoredFileState | undefined }

// ---------------------------------------------------------------- requests, to and from the wire

export function fileRequestToWire(body: FileRequestBody): Omit<wire.Request.$Properties, 'id'> {
  switch (body.kind) {
    case 'shelve': {
      const { name, fileId, number, pieces, piece } = body
      return { shelve: { name, fileId, number, pieces, piece } }
    }
    case 'take-piece': {
      const { fileId, number, bytesMax } = body
      return { takePiece: { fileId, number, bytesMax } }
    }
    case 'shelf-state':
      return { shelfState: { fileId: body.fileId } }
  }
}

/**
 * Converts a file request from its wire form. Returns undefined for any other kind of request.
 * @throws RefusedError `malformed`, `oversized`, `invalid-name`
 */
export function readFileRequest(one: wire.Request): FileRequestBody | undefined {
  if (one.shelve) return readUploadChunk(one.shelve)
  if (one.takePiece) {
    const { fileId, number, bytesMax } = one.takePiece
    return {
      kind: 'take-piece',
      fileId: readFileId(fileId),
      number: readChunkIndex(number, fileChunksMax),
      bytesMax: readBytesMax(bytesMax),
    }
  }
  if (one.shelfState) return { kind: 'shelf-state', fileId: readFileId(one.shelfState.fileId) }
  return undefined
}

function readUploadChunk(one: wire.ShelveRequest.$Properties): UploadChunkBody {
  const pieces = readChunkCount(one.pieces)
  return {
    kind: 'shelve',
    name: expectNormalName(one.name ?? ''),
    fileId: readFileId(one.fileId),
    number: readChunkIndex(one.number, pieces),
    pieces,
    piece: expectValidChunkSize(one.piece),
  }
}

// ---------------------------------------------------------------- answers, to and from the wire

export function fileResponseToWire(
  body: FileResponseBody,
): Omit<wire.Response.$Properties, 'requestId'> {
  switch (body.kind) {
    case 'shelve':
      return { shelve: { untilMs: body.untilMs } }
    case 'take-piece':
      return { takePiece: { piece: body.piece ?? new Uint8Array() } }
    case 'shelf-state': {
      if (body.file === undefined) return { shelfState: {} }
      const { isThere, untilMs } = body.file
      return { shelfState: { pieces: isThere.length, isThere: packBitSet(isThere), untilMs } }
    }
  }
}

/**
 * Converts the response to a file request from its wire form. Returns undefined for any other kind of response.
 * @throws RefusedError `malformed`, `oversized`
 */
export function readFileResponse(one: wire.Response): FileResponseBody | undefined {
  if (one.shelve) return { kind: 'shelve', untilMs: expectExpiryTimeMs(one.shelve.untilMs) }
  if (one.takePiece) {
    const { piece } = one.takePiece
    return { kind: 'take-piece', piece: piece?.length ? expectValidChunkSize(piece) : undefined }
  }
  if (one.shelfState) return { kind: 'shelf-state', file: readStoredFileState(one.shelfState) }
  return undefined
}

function readStoredFileState(one: wire.ShelfStateAnswer.$Properties): StoredFileState | undefined {
  const bits = one.isThere ?? new Uint8Array()
  if (!one.pieces) {
    if (bits.length === 0 && !one.untilMs) return undefined
    throw new RefusedError('malformed', 'Of a file that is not there nothing is said.')
  }
  return {
    isThere: unpackBitSet(bits, readChunkCount(one.pieces)),
    untilMs: expectExpiryTimeMs(one.untilMs),
  }
}

function packBitSet(all: readonly boolean[]): Uint8Array {
  return packIndicesIntoBitSet(
    all.flatMap((one, i) => (one ? [i] : [])),
    all.length,
  )
}

/**
 * Unpacks a bit set of `count` bits.
 * @throws RefusedError `malformed` if it has the wrong length, or a bit beyond the last one is set.
 */
function unpackBitSet(bits: Uint8Array, count: number): readonly boolean[] {
  expectLength(bits, Math.ceil(count / 8), 'Pieces that are there')
  const all = Array.from({ length: bits.length * 8 }, (_, i) => hasBit(bits, i))
  if (!all.includes(true, count)) return all.slice(0, count)
  throw new RefusedError('malformed', 'More pieces are there than the file has.')
}

// ---------------------------------------------------------------- fields

function readFileId(bytes: Uint8Array | null | undefined): Uint8Array {
  return expectLength(bytes ?? new Uint8Array(), fileIdBytes, 'File id')
}

function readChunkCount(pieces: number | null | undefined): number {
  if (pieces && pieces <= fileChunksMax) return pieces
  throw new RefusedError('malformed', `A file has 1 to ${fileChunksMax} pieces.`)
}

function readChunkIndex(number: number | null | undefined, pieces: number): number {
  const read = number ?? 0
  if (read < pieces) return read
  throw new RefusedError('malformed', `The last of ${pieces} pieces has number ${pieces - 1}.`)
}

function expectValidChunkSize(piece: Uint8Array | null | undefined): Uint8Array {
  if (!piece?.length) throw new RefusedError('malformed', 'Piece of a file: missing.')
  if (piece.length <= fileChunkBytesMax) return piece
  throw new RefusedError('oversized', `A piece has at most ${fileChunkBytesMax} bytes.`)
}

function readBytesMax(bytesMax: number | null | undefined): number {
  if (bytesMax && bytesMax <= fileChunkBytesMax) return bytesMax
  throw new RefusedError('malformed', `A piece has 1 to ${fileChunkBytesMax} bytes.`)
}

function expectExpiryTimeMs(untilMs: number | null | undefined): number {
  return expectTimestampMs(untilMs, 'Time until which a file is kept')
}
