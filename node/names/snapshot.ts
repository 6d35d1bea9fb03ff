/**
 * The snapshot format: all that a node knows about names, in one file that anyone can verify.
 *
 * The file has a header line, then records of manifests by rising epoch, then records of certificates by rising (name,
 * sequence), and a last record with the SHA-256 of everything before it. A record is its kind (one byte), its length
 * (four bytes, big-endian) and its bytes.
 */
import { createHash } from 'node:crypto'
import { uint32BigEndianBytes } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import { certifiedManifestBytesMax, hashBytes } from '../../proto/limits.js'
import {
  type CertifiedManifest,
  decodeCertifiedManifest,
  encodeCertifiedManifest,
  type ManifestChain,
} from '../../proto/members/manifest.js'
import {
  type Certificate,
  decodeCertificate,
  openCertificate,
} from '../../proto/names/certificate.js'
import type { SignatureVerifier, Verified } from '../../proto/signatures/signatures.js'
import { verifyStoredChain } from '../membership/federation.js'

export const snapshotFirstLine = 'rookery names 1\n'
const firstLine = Buffer.from(snapshotFirstLine)
const recordKinds = { end: 0, manifest: 1, certificate: 2 } as const
export const recordHeaderBytes = 5

export class SnapshotError extends Error {
  override readonly name = 'SnapshotError'
}

export interface SnapshotSource {
  manifests(): readonly CertifiedManifest[]
  certificates(): IterableIterator<Uint8Array>
}

/** Yields the bytes of a snapshot file in chunks. */
export function* encodeSnapshotWithHash(source: SnapshotSource): Generator<Uint8Array> {
  const hash = createHash('sha256')
  for (const chunk of encodeSnapshotBody(source)) {
    hash.update(chunk)
    yield chunk
  }
  yield encodeRecord(recordKinds.end, hash.digest())
}

function* encodeSnapshotBody(source: SnapshotSource): Generator<Uint8Array> {
  yield firstLine
  for (const one of source.manifests()) {
    yield encodeRecord(recordKinds.manifest, encodeCertifiedManifest(one))
  }
  for (const bytes of source.certificates()) yield encodeRecord(recordKinds.certificate, bytes)
}

export function encodeRecord(kind: number, bytes: Uint8Array): Uint8Array {
  return Buffer.concat([Uint8Array.of(kind), uint32BigEndianBytes(bytes.length), bytes])
}

export interface SnapshotInfo {
  readonly federationId: Uint8Array
  /** The epoch of the newest manifest. */
  readonly epoch: number
  readonly certificates: number
}

export type SnapshotItem =
  | { readonly kind: 'chain'; readonly chain: ManifestChain }
  | { readonly kind: 'certificate'; readonly certificate: Verified<Certificate> }

/**
 * Verifies a snapshot: its hash, its chain of manifests, and every certificate.
 * @param federationId The expected federation. If it is omitted, the snapshot's own id is trusted.
 * @throws SnapshotError with a message that says what is invalid, and where
 */
export async function verifySnapshot(
  chunks: AsyncIterable<Uint8Array>,
  signatures: SignatureVerifier,
  federationId?: Uint8Array,
): Promise<SnapshotInfo> {
  let info: SnapshotInfo | undefined
  for await (const item of readAndVerifySnapshot(chunks, signatures, federationId)) {
    if (item.kind === 'chain') {
      const [{ manifest }] = item.chain
      const epoch = item.chain.length - 1
      info = { federationId: manifest.federationId, epoch, certificates: 0 }
    } else if (info !== undefined) info = { ...info, certificates: info.certificates + 1 }
  }
  if (info === undefined) throw new Error('A snapshot that was read has a chain')
  return info
}

/**
 * Reads a snapshot, and yields its verified chain first, then each verified certificate. The file's hash is checked
 * only at the end, so the file is not known to be intact before then.
 * @param federationId The expected federation. If it is omitted, the snapshot's own id is trusted.
 * @throws SnapshotError with a message that says what is invalid, and where
 */
export async function* readAndVerifySnapshot(
  chunks: AsyncIterable<Uint8Array>,
  signatures: SignatureVerifier,
  federationId?: Uint8Array,
): AsyncGenerator<SnapshotItem> {
  const manifests: CertifiedManifest[] = []
  let chain: ManifestChain | undefined
  let certificates = 0
  for await (const { kind, bytes } of readRecordsAndCheckHash(chunks)) {
    if (kind === recordKinds.manifest && chain === undefined) {
      manifests.push(orSnapshotError('A manifest', () => decodeCertifiedManifest(bytes)))
      continue
    }
    if (kind !== recordKinds.certificate) {
      throw new SnapshotError(`A record of kind ${kind} is out of place.`)
    }
    if (chain === undefined) {
      chain = verifyChain(manifests, federationId, signatures)
      yield { kind: 'chain', chain }
    }
    const known = chain
    certificates += 1
    const certificate = orSnapshotError(`Certificate ${certificates}`, () =>
      openCertificate(decodeCertificate(bytes), known, signatures),
    )
    yield { kind: 'certificate', certificate }
  }
  if (chain !== undefined) return
  yield { kind: 'chain', chain: verifyChain(manifests, federationId, signatures) }
}

function orSnapshotError<Value>(what: string, open: () => Value): Value {
  try {
    return open()
  } catch (cause) {
    if (!(cause instanceof RefusedError)) throw cause
    throw new SnapshotError(`${what} is not valid: ${cause.message}`, { cause })
  }
}

function verifyChain(
  manifests: readonly CertifiedManifest[],
  federationId: Uint8Array | undefined,
  signatures: SignatureVerifier,
): ManifestChain {
  if (manifests.length === 0) throw new SnapshotError('The file has no genesis.')
  const chain = openSnapshotChain(manifests, signatures)
  const [{ manifest }] = chain
  if (federationId !== undefined && Buffer.compare(manifest.federationId, federationId) !== 0) {
    throw new SnapshotError('The file is from another federation.')
  }
  return chain
}

function openSnapshotChain(
  manifests: readonly CertifiedManifest[],
  signatures: SignatureVerifier,
): ManifestChain {
  try {
    return verifyStoredChain(manifests, signatures)
  } catch (cause) {
    if (!(cause instanceof RefusedError)) throw cause
    throw new SnapshotError(`The chain of manifests is not valid: ${cause.message}`, { cause })
  }
}

/** Splits a stream of chunks into records, and checks the hash in the last record. */
async function* readRecordsAndCheckHash(
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<{ readonly kind: number; readonly bytes: Uint8Array }> {
  const hash = createHash('sha256')
  let rest = Buffer.alloc(0)
  let state: 'start' | 'inside' | 'end' = 'start'
  for await (const chunk of chunks) {
    rest = Buffer.concat([rest, chunk])
    if (state === 'start') {
      if (rest.length < firstLine.length) continue
      assertFirstLine(rest)
      hash.update(firstLine)
      rest = rest.subarray(firstLine.length)
      state = 'inside'
    }
    while (state === 'inside') {
      const one = parseNextRecordIfComplete(rest)
      if (one === undefined) break
      const length = recordHeaderBytes + one.bytes.length
      if (one.kind === recordKinds.end) {
        assertHash(hash.digest(), one.bytes)
        state = 'end'
      } else {
        hash.update(rest.subarray(0, length))
        yield one
      }
      rest = rest.subarray(length)
    }
  }
  if (state !== 'end') throw new SnapshotError('The file is incomplete.')
  if (rest.length > 0) throw new SnapshotError('The file has extra data at its end.')
}

function assertFirstLine(bytes: Buffer): void {
  if (bytes.subarray(0, firstLine.length).equals(firstLine)) return
  throw new SnapshotError('This is not an export of names.')
}

function assertHash(computed: Buffer, expected: Uint8Array): void {
  if (computed.equals(expected)) return
  throw new SnapshotError('The file is damaged: its hash does not match.')
}

function parseNextRecordIfComplete(
  rest: Buffer,
): { readonly kind: number; readonly bytes: Uint8Array } | undefined {
  if (rest.length < recordHeaderBytes) return undefined
  const kind = rest.readUInt8(0)
  const length = rest.readUInt32BE(1)
  const lengthMax = kind === recordKinds.end ? hashBytes : certifiedManifestBytesMax
  if (length > lengthMax) throw new SnapshotError(`A record of ${length} bytes is too long.`)
  if (rest.length < recordHeaderBytes + length) return undefined
  return {
    kind,
    bytes: new Uint8Array(rest.subarray(recordHeaderBytes, recordHeaderBytes + length)),
  }
}
