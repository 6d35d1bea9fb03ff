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
  isAcceptableCost,
  type ScryptCost,
  saltBytes,
  scryptCostDefault,
  sealOverheadBytes,
} from './cipher.js'
import { HomeError } from './errors.js'

const magic = 'rookery backup 2\n'
const magicAnyVersion = /^rookery backup (\d{1,9})\n/
const formats = ['1', '2'] as const
const costBytes = 3
const probeContent = new Uint8Array(32)
const probeBytes = probeContent.length + sealOverheadBytes
const headBytes = magic.length + costBytes + saltBytes
const chunkBytes = 1_048_576
/** The size limit of a backup in format 1, which must be decrypted in memory. */
const format1BytesMax = 268_435_456

/**
 * Encrypts a backup.
 * @returns The bytes of the file as a stream, which buffers only one chunk.
 */
export async function* sealBackupWith(
  cipher: Cipher,
  content: AsyncIterable<Uint8Array>,
  passphrase: string,
  { costLog2, blockSize, parallelism }: ScryptCost = scryptCostDefault,
): AsyncGenerator<Uint8Array, void, undefined> {
  const salt = systemRandom(saltBytes)
  const cost = Uint8Array.of(costLog2, blockSize, parallelism)
  const head = concatBytes(asciiBytes(magic), cost, salt)
  const key = await cipher.deriveKey(passphrase, salt, { costLog2, blockSize, parallelism })
  const probe = cipher.seal(key, probeContent, probeSealingLabel(head))
  yield concatBytes(head, probe)
  const source = new ByteSource(content)
  for (let number = 0, isLast = false; !isLast; number++) {
    const chunk = await source.readUpTo(chunkBytes)
    isLast = await source.isAtEnd()
    yield cipher.seal(key, chunk, chunkSealingLabel(head, probe, number, isLast))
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
export async function readBackupWith(
  cipher: Cipher,
  file: AsyncIterable<Uint8Array>,
  what: string,
): Promise<SealedBackup> {
  const source = new ByteSource(file)
  const prefix = await source.readUpTo(headBytes + probeBytes)
  const format = parseFormatVersion(prefix, what)
  if (prefix.length < headBytes + probeBytes) throw truncatedError(what, prefix.length)
  const head = prefix.subarray(0, headBytes)
  const probe = prefix.subarray(headBytes)
  const cost = parseScryptCost(head, what)
  return {
    format,
    async open(passphrase) {
      const key = await deriveBackupKey(cipher, {
        passphrase,
        salt: head.subarray(-saltBytes),
        cost,
        what,
      })
      const unseal = (sealed: Uint8Array, label: string) => cipher.unseal(key, sealed, label)
      if (unseal(probe, probeSealingLabel(head)) === undefined) {
        const errorMessage = `${what} cannot be opened: wrong passphrase, or the file is damaged.`
        throw new HomeError('passphrase', errorMessage)
      }
      const openAll = format === '1' ? decryptFormat1 : decryptChunks
      return openAll(source, { unseal, head, probe, what })
    },
  }
}

interface KeyDeps {
  readonly passphrase: string
  readonly salt: Uint8Array
  readonly cost: ScryptCost
  readonly what: string
}

/**
 * Derives the key of a backup.
 * @throws HomeError `backup` if memory runs out: a browser may have less than the program that wrote the backup
 */
async function deriveBackupKey(
  cipher: Cipher,
  { passphrase, salt, cost, what }: KeyDeps,
): Promise<Uint8Array> {
  try {
    return await cipher.deriveKey(passphrase, salt, cost)
  } catch (cause) {
    if (!(cause instanceof RangeError)) throw cause
    const errorMessage = `${what} cannot be opened: not enough memory.`
    throw new HomeError('backup', errorMessage, { cause })
  }
}

interface DecryptionContext {
  readonly unseal: (sealed: Uint8Array, label: string) => Uint8Array | undefined
  readonly head: Uint8Array
  readonly probe: Uint8Array
  readonly what: string
}

async function* decryptChunks(
  source: ByteSource,
  { unseal, head, probe, what }: DecryptionContext,
): AsyncGenerator<Uint8Array, void, undefined> {
  for (let number = 0, isLast = false; !isLast; number++) {
    const sealed = await source.readUpTo(chunkBytes + sealOverheadBytes)
    isLast = await source.isAtEnd()
    const chunk = unseal(sealed, chunkSealingLabel(head, probe, number, isLast))
    if (chunk === undefined) throw damagedError(what)
    yield chunk
  }
}

/** Decrypts the content of a backup in format 1. */
async function* decryptFormat1(
  source: ByteSource,
  { unseal, head, probe, what }: DecryptionContext,
): AsyncGenerator<Uint8Array, void, undefined> {
  const sealed = await source.readUpTo(format1BytesMax)
  if (!(await source.isAtEnd())) {
    const errorMessage = `${what} is damaged: it is longer than ${format1BytesMax} bytes.`
    throw new HomeError('backup', errorMessage)
  }
  if (sealed.length < sealOverheadBytes)
    throw truncatedError(what, headBytes + probeBytes + sealed.length)
  const content = unseal(sealed, format1SealingLabel(head, probe))
  if (content === undefined) throw damagedError(what)
  yield content
}

/**
 * Reads the format version from the first bytes of the file.
 * @throws HomeError `backup`
 */
function parseFormatVersion(prefix: Uint8Array, what: string): SealedBackup['format'] {
  const text = String.fromCharCode(...prefix.subarray(0, 32))
  const version = magicAnyVersion.exec(text)?.[1]
  if (version === undefined) throw new HomeError('backup', `${what} is not a Rookery backup.`)
  const format = formats.find((one) => one === version)
  if (format !== undefined) return format
  const errorMessage = `${what} was made with a newer version of Rookery. Update Rookery to open it.`
  throw new HomeError('backup', errorMessage)
}

/**
 * Reads the scrypt cost from the header, and refuses an excessive one.
 * @throws HomeError `backup`
 */
function parseScryptCost(head: Uint8Array, what: string): ScryptCost {
  const [costLog2 = 0, blockSize = 0, parallelism = 0] = head.subarray(magic.length)
  const cost = { costLog2, blockSize, parallelism }
  if (isAcceptableCost(cost)) return cost
  throw new HomeError('backup', `${what} is damaged: its header is not valid.`)
}

function truncatedError(what: string, length: number): HomeError {
  return new HomeError('backup', `${what} is incomplete: it has only ${length} bytes.`)
}

function damagedError(what: string): HomeError {
  const errorMessage = `${what} is damaged or incomplete. Nothing was changed.`
  return new HomeError('backup', errorMessage)
}

function probeSealingLabel(head: Uint8Array): string {
  return `rookery backup probe ${bytesToHex(head)}`
}

function chunkSealingLabel(
  head: Uint8Array,
  probe: Uint8Array,
  number: number,
  isLast: boolean,
): string {
  const position = `${number} ${isLast ? 'last' : 'more'}`
  return `rookery backup piece ${position} ${bytesToHex(head)} ${bytesToHex(probe)}`
}

/** Returns the authenticated label of the single chunk in format 1. */
function format1SealingLabel(head: Uint8Array, probe: Uint8Array): string {
  return `rookery backup content ${bytesToHex(head)} ${bytesToHex(probe)}`
}
