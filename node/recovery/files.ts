/**
 * The files that operators exchange in a recovery. They have the layout of a snapshot (names/snapshot.ts), with their own
 * first lines and further kinds of records. The finished recovery is an ordinary snapshot.
 */
import { createHash } from 'node:crypto'
import {
  closeSync,
  existsSync,
  fsyncSync,
  openSync,
  readSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname } from 'node:path'
import {
  fsyncDirectory,
  renameFile,
  temporaryPathOf,
} from '../../client/platform/system/file-system.js'
import { type BaseEntry, isLock, RecoveryError } from '../../cluster/recovery/base.js'
import { asPlainUint8Array, equalBytes } from '../../proto/basics/bytes.js'
import {
  decodeCloseContentPart,
  encodeCloseContentPart,
} from '../../proto/decisions/epoch-close.js'
import { RefusedError } from '../../proto/errors.js'
import { certifiedManifestBytesMax, hashBytes } from '../../proto/limits.js'
import {
  type CertifiedManifest,
  decodeCertifiedManifest,
  encodeCertifiedManifest,
  type ManifestChain,
} from '../../proto/members/manifest.js'
import {
  decodePresence,
  encodePresence,
  type Presence,
  verifyPresenceSignature,
} from '../../proto/members/presence.js'
import { decodeCertificate, encodeCertificate } from '../../proto/names/certificate.js'
import { nodeSignatures } from '../keys/signatures.js'
import { hasShapeOfCard } from '../membership/card.js'
import { FederationError, verifyStoredChain } from '../membership/federation.js'
import { encodeRecord, recordHeaderBytes, snapshotFirstLine } from '../names/snapshot.js'

const fileKinds = {
  export: { line: 'rookery recovery export 1\n', what: 'an export (from recover export)' },
  plan: { line: 'rookery recovery plan 1\n', what: 'a plan (from recover prepare)' },
  approval: { line: 'rookery recovery approval 1\n', what: 'an approval (from recover approve)' },
  names: { line: snapshotFirstLine, what: 'a list of names (from recover combine or export)' },
} as const

export type FileKind = keyof typeof fileKinds

export const recordKinds = {
  end: 0,
  manifest: 1,
  certificate: 2,
  lock: 3,
  /** A node's card, with the voting key that it offers for the new epoch. */
  card: 4,
  /** The node key of an approval. */
  signer: 5,
  /** The signature of one batch of the base. */
  precommit: 6,
} as const

export interface FileRecord {
  readonly kind: number
  readonly bytes: Uint8Array
}

/** The most manifests in a file: a change of the members every day for 27 years. */
const epochsMax = 10_000
const chunkBytes = 2 ** 20
const endRecordBytes = recordHeaderBytes + hashBytes

export function manifestRecord(one: CertifiedManifest): FileRecord {
  return { kind: recordKinds.manifest, bytes: encodeCertifiedManifest(one) }
}

export function cardRecord(card: Presence): FileRecord {
  return { kind: recordKinds.card, bytes: encodePresence(card) }
}

export function entryRecord(entry: BaseEntry): FileRecord {
  return isLock(entry)
    ? { kind: recordKinds.lock, bytes: encodeCloseContentPart({ certified: [], locks: [entry] }) }
    : { kind: recordKinds.certificate, bytes: encodeCertificate(entry) }
}

/** Writes a file, which appears only once it is complete. A repeated call replaces the leftovers of a crash. */
export function writeRecordFile(path: string, kind: FileKind, records: Iterable<FileRecord>): void {
  const temporary = temporaryPathOf(path, '.new')
  const file = openSync(temporary, 'w', 0o600)
  try {
    const hash = createHash('sha256')
    let pending: Uint8Array[] = [Buffer.from(fileKinds[kind].line)]
    const flush = () => {
      const chunk = Buffer.concat(pending)
      hash.update(chunk)
      writeFileSync(file, chunk)
      pending = []
    }
    for (const record of records) {
      if (pending.push(encodeRecord(record.kind, record.bytes)) >= 1_000) flush()
    }
    flush()
    writeFileSync(file, encodeRecord(recordKinds.end, hash.digest()))
    fsyncSync(file)
    renameFile(temporary, path)
    fsyncDirectory(dirname(path))
  } finally {
    closeSync(file)
    rmSync(temporary, { force: true })
  }
}

/** Yields the bytes of a file from `from` up to `to`. It keeps the file open only while it reads. */
function* readChunks(path: string, from: number, to: number): Generator<Buffer> {
  for (let at = from; at < to;) {
    const chunk = Buffer.allocUnsafe(Math.min(chunkBytes, to - at))
    const file = openSync(path, 'r')
    try {
      const length = readSync(file, chunk, 0, chunk.length, at)
      if (length === 0) return
      at += length
      yield chunk.subarray(0, length)
    } finally {
      closeSync(file)
    }
  }
}

/** Returns the kind of a file, or undefined if it is not one of a recovery. */
export function fileKindOf(path: string): FileKind | undefined {
  if (!statSync(path).isFile()) return undefined
  const [start] = readChunks(path, 0, 64)
  const kinds = Object.keys(fileKinds) as FileKind[]
  return kinds.find((kind) => start?.toString('latin1').startsWith(fileKinds[kind].line))
}

/** A file whose kind and hash have been checked. Its content is not trusted. */
export class RecordFile {
  readonly path: string
  readonly kind: FileKind
  readonly #end: number

  /** @throws RecoveryError if the file is missing, of another kind, or damaged */
  constructor(path: string, expected: readonly [FileKind, ...FileKind[]]) {
    if (!existsSync(path)) throw new RecoveryError(`${path} does not exist.`)
    const kind = fileKindOf(path)
    if (kind === undefined || !expected.includes(kind)) {
      const is = kind === undefined ? 'not a file of a recovery' : fileKinds[kind].what
      throw new RecoveryError(`${path} is ${is}. This step needs ${fileKinds[expected[0]].what}.`)
    }
    this.path = path
    this.kind = kind
    this.#end = Math.max(0, statSync(path).size - endRecordBytes)
    const hash = createHash('sha256')
    for (const chunk of readChunks(path, 0, this.#end)) hash.update(chunk)
    const [last = Buffer.alloc(0)] = readChunks(path, this.#end, this.#end + endRecordBytes)
    if (!last.equals(encodeRecord(recordKinds.end, hash.digest()))) {
      throw new RecoveryError(`${path} is damaged or incomplete. Copy it again.`)
    }
  }

  *records(): Generator<FileRecord> {
    let rest: Buffer = Buffer.alloc(0)
    for (const chunk of readChunks(this.path, fileKinds[this.kind].line.length, this.#end)) {
      rest = Buffer.concat([rest, chunk])
      while (rest.length >= recordHeaderBytes) {
        const end = recordHeaderBytes + rest.readUInt32BE(1)
        if (end > recordHeaderBytes + certifiedManifestBytesMax) {
          throw this.invalid('A record is too long.')
        }
        if (rest.length < end) break
        const bytes = asPlainUint8Array(rest.subarray(recordHeaderBytes, end))
        yield { kind: rest.readUInt8(0), bytes }
        rest = rest.subarray(end)
      }
    }
    if (rest.length > 0) throw this.invalid('Its last record is incomplete.')
  }

  /** Returns the records of a kind that come before the first certificate or lock. */
  headRecords(kind: number, countMax: number): Uint8Array[] {
    const found: Uint8Array[] = []
    for (const record of this.records()) {
      if (record.kind === recordKinds.certificate || record.kind === recordKinds.lock) break
      if (record.kind === kind && found.push(record.bytes.slice()) > countMax) {
        throw this.invalid('It has too many records.')
      }
    }
    return found
  }

  /**
   * Returns the file's verified chain. The caller decides whether to trust its recoveries.
   * @throws RecoveryError, also if the chain is that of another federation
   */
  chain(federationId: Uint8Array): ManifestChain {
    const manifests = this.headRecords(recordKinds.manifest, epochsMax)
    const chain = this.check(() =>
      verifyStoredChain(manifests.map(decodeCertifiedManifest), nodeSignatures),
    )
    if (equalBytes(chain[0].manifest.federationId, federationId)) return chain
    throw new RecoveryError(`${this.path} is from another federation.`)
  }

  /**
   * Returns the file's cards, with verified signatures.
   * @throws RecoveryError if one is from another federation, or is a presence that a running node has published
   */
  cards(countMax: number, federationId: Uint8Array): Presence[] {
    return this.headRecords(recordKinds.card, countMax).map((bytes) => {
      const card = this.check(() => verifyPresenceSignature(decodePresence(bytes), nodeSignatures))
      if (equalBytes(card.federationId, federationId) && hasShapeOfCard(card)) return card
      throw this.invalid('It has a card that is not an offer to be a member of this federation.')
    })
  }

  /** Yields the file's certificates and locks, without verifying them. */
  *entries(): Generator<BaseEntry> {
    for (const { kind, bytes } of this.records()) {
      if (kind === recordKinds.certificate) yield this.check(() => decodeCertificate(bytes))
      if (kind === recordKinds.lock) yield* this.check(() => decodeCloseContentPart(bytes)).locks
    }
  }

  /** Runs a check of the file's content, and names the file if it fails. */
  check<Value>(run: () => Value): Value {
    try {
      return run()
    } catch (cause) {
      if (!(cause instanceof RefusedError || cause instanceof FederationError)) throw cause
      throw this.invalid(cause.message)
    }
  }

  invalid(reason: string): RecoveryError {
    return new RecoveryError(`${this.path} is not valid: ${reason}`)
  }
}
