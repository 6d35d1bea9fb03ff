/**
 * The file format of a backup: `rookery backup 2\n`, the scrypt cost (three bytes: log2 of N, r, p), a salt (16 bytes),
 * a probe that distinguishes a wrong passphrase from damage (60 bytes), and the content in chunks of 1 MiB, of which
 * the last is shorter.
 *
 * The probe and the chunks are encrypted with AES-256-GCM under the scrypt key of the passphrase. Each chunk
 * authenticates all bytes before the first chunk, its own number, and whether it is the last. So no chunk can be
 * omitted, changed or moved.
 *
 * Format 1 has its whole content in one chunk of any length, and can still be read.
 */
import { asciiBytes, bytesToHex, concatBytes } from '../../proto/basics/bytes.js'
import { systemRandom } from '../core/ports.js'
import { ByteSource } from './byte-source.js'
import {
  type Cipher,
  isBearable,
  type ScryptCost,
  saltBytes,
  scryptCostDefault,
  sealedBytesMore,
} from './cipher.js'
import { HomeError } from './errors.js'

const magic = 'rookery backup 2\n'
const magicAnyVersion = /^rookery backup (\d{1,9})\n/
const formats = ['1', '2'] as const
const costBytes = 3
const probeContent = new Uint8Array(32)
const probeBytes = probeContent.length + sealedBytesMore
const headBytes = magic.length + costBytes + saltBytes
const pieceBytes = 1_048_576
/** The size limit of a backup in format 1, which must be decrypted in memory. */
const wholeBytesMax = 268_435_456

/**
 * Encrypts a backup.
 * @returns The bytes of the file as a stream, which buffers only one chunk.
 */
export async function* sealBackupBy(
  cipher: Cipher,
  content: AsyncIterable<Uint8Array>,
  passphrase: string,
  { costLog2, blockSize, parallelism }: ScryptCost = scryptCostDefault,
): AsyncGenerator<Uint8Array, void, undefined> {
  const salt = systemRandom(saltBytes)
  const cost = Uint8Array.of(costLog2, blockSize, parallelism)
  const head = concatBytes(asciiBytes(magic), cost, salt)
  const key = await cipher.deriveKey(passphrase, salt, { costLog2, blockSize, parallelism })
  const probe = cipher.seal(key, probeContent, probeLabel(head))
  yield concatBytes(head, probe)
  const source = new ByteSource(content)
  for (let number = 0, isLast = false; !isLast; number++) {
    const piece = await source.take(pieceBytes)
    isLast = await source.isEmpty()
    yield cipher.seal(key, piece, pieceLabel(head, probe, number, isLast))
  }
}

export interface SealedBackup {
  readonly format: (typeof formats)[number]
  /**
   * Returns the decrypted content as a stream. The content is complete only if the stream ends without an error: it
   * throws HomeError `backup` if a chunk was changed, reordered or cut off.
   * @throws HomeError `passphrase`, `backup`
   */
  open(passphrase: string): Promise<AsyncIterable<Uint8Array>>
}

/**
 * Reads the unencrypted header of a backup file.
 * @param what The name of the file in error messages.
 * @throws HomeError `backup` if the file is not a backup, or has a newer format
 */
export async function readBackupBy(
  cipher: Cipher,
  file: AsyncIterable<Uint8Array>,
  what: string,
): Promise<SealedBackup> {
  const source = new ByteSource(file)
  const begin = await source.take(headBytes + probeBytes)
  const format = formatOf(begin, what)
  if (begin.length < headBytes + probeBytes) throw cutOff(what, begin.length)
  const head = begin.subarray(0, headBytes)
  const probe = begin.subarray(headBytes)
  const cost = costOf(head, what)
  return {
    format,
    async open(passphrase) {
      const key = await keyOf(cipher, { passphrase, salt: head.subarray(-saltBytes), cost, what })
      const unseal = (sealed: Uint8Array, label: string) => cipher.unseal(key, sealed, label)
      if (unseal(probe, probeLabel(head)) === undefined) {
        const sentence = `${what} cannot be opened: wrong passphrase, or the file is damaged.`
        throw new HomeError('passphrase', sentence)
      }
      const openAll = format === '1' ? openWhole : openPieces
      return openAll(source, { unseal, head, probe, what })
    },
  }
}

interface KeyParts {
  readonly passphrase: string
  readonly salt: Uint8Array
  readonly cost: ScryptCost
  readonly what: string
}

/**
 * Derives the key of a backup.
 * @throws HomeError `backup` if memory runs out: a browser may have less than the program that wrote the backup
 */
async function keyOf(
  cipher: Cipher,
  { passphrase, salt, cost, what }: KeyParts,
): Promise<Uint8Array> {
  try {
    return await cipher.deriveKey(passphrase, salt, cost)
  } catch (cause) {
    if (!(cause instanceof RangeError)) throw cause
    const sentence = `${what} cannot be opened: not enough memory.`
    throw new HomeError('backup', sentence, { cause })
  }
}

interface Opening {
  readonly unseal: (sealed: Uint8Array, label: string) => Uint8Array | undefined
  readonly head: Uint8Array
  readonly probe: Uint8Array
  readonly what: string
}

async function* openPieces(
  source: ByteSource,
  { unseal, head, probe, what }: Opening,
): AsyncGenerator<Uint8Array, void, undefined> {
  for (let number = 0, isLast = false; !isLast; number++) {
    const sealed = await source.take(pieceBytes + sealedBytesMore)
    isLast = await source.isEmpty()
    const piece = unseal(sealed, pieceLabel(head, probe, number, isLast))
    if (piece === undefined) throw changed(what)
    yield piece
  }
}

/** Decrypts the content of a backup in format 1. */
async function* openWhole(
  source: ByteSource,
  { unseal, head, probe, what }: Opening,
): AsyncGenerator<Uint8Array, void, undefined> {
  const sealed = await source.take(wholeBytesMax)
  if (!(await source.isEmpty())) {
    const sentence = `${what} is damaged: it is longer than ${wholeBytesMax} bytes.`
    throw new HomeError('backup', sentence)
  }
  if (sealed.length < sealedBytesMore) throw cutOff(what, headBytes + probeBytes + sealed.length)
  const content = unseal(sealed, wholeLabel(head, probe))
  if (content === undefined) throw changed(what)
  yield content
}

/**
 * Reads the format version from the first bytes of the file.
 * @throws HomeError `backup`
 */
function formatOf(begin: Uint8Array, what: string): SealedBackup['format'] {
  const text = String.fromCharCode(...begin.subarray(0, 32))
  const version = magicAnyVersion.exec(text)?.[1]
  if (version === undefined) throw new HomeError('backup', `${what} is not a Rookery backup.`)
  const format = formats.find((one) => one === version)
  if (format !== undefined) return format
  const sentence = `${what} was made with a newer version of Rookery. Update Rookery to open it.`
  throw new HomeError('backup', sentence)
}

/**
 * Reads the scrypt cost from the header, and refuses an excessive one.
 * @throws HomeError `backup`
 */
function costOf(head: Uint8Array, what: string): ScryptCost {
  const [costLog2 = 0, blockSize = 0, parallelism = 0] = head.subarray(magic.length)
  const cost = { costLog2, blockSize, parallelism }
  if (isBearable(cost)) return cost
  throw new HomeError('backup', `${what} is damaged: its header is not valid.`)
}

function cutOff(what: string, length: number): HomeError {
  return new HomeError('backup', `${what} is incomplete: it has only ${length} bytes.`)
}

function changed(what: string): HomeError {
  const sentence = `${what} is damaged or incomplete. Nothing was changed.`
  return new HomeError('backup', sentence)
}

function probeLabel(head: Uint8Array): string {
  return `rookery backup probe ${bytesToHex(head)}`
}

function pieceLabel(head: Uint8Array, probe: Uint8Array, number: number, isLast: boolean): string {
  const place = `${number} ${isLast ? 'last' : 'more'}`
  return `rookery backup piece ${place} ${bytesToHex(head)} ${bytesToHex(probe)}`
}

/** Returns the authenticated label of the single chunk in format 1. */
function wholeLabel(head: Uint8Array, probe: Uint8Array): string {
  return `rookery backup content ${bytesToHex(head)} ${bytesToHex(probe)}`
}
