/**
 * Encrypts and decrypts backup files. Format 1 consists of:
 *
 * - the line `rookery node backup 1\n`
 * - whether a passphrase was used (1 byte)
 * - the scrypt cost (3 bytes: log2 of N, r, p)
 * - a salt (16 bytes)
 * - a key check value, which distinguishes a wrong passphrase from damage (16 bytes)
 * - chunks of 1 MiB, the last one shorter
 *
 * Each chunk is encrypted with AES-256-GCM under the key that scrypt derives from the passphrase. The nonce encodes the
 * chunk's index and whether it is the last, and the header (everything before the key check value) is the associated
 * data. Any modified, missing or truncated chunk is therefore detected. Without a passphrase the empty one is used,
 * which only detects damage.
 */
import { createCipheriv, createDecipheriv, randomBytes, scrypt } from 'node:crypto'
import type { FileHandle } from 'node:fs/promises'
import { PathError } from '../../client/platform/files/disk-errors.js'

const magic = 'rookery node backup 1\n'
const magicAnyVersion = /^rookery node backup (\d{1,9})\n/
const cipherName = 'aes-256-gcm'
const saltBytes = 16
const tagBytes = 16
const headerBytes = magic.length + 1 + 3 + saltBytes
/** The size of a plaintext chunk. Only the last chunk is shorter. */
export const backupChunkBytes = 2 ** 20

/** The default scrypt cost (log2 of N): 128 MiB and a third of a second per guess. */
const costLog2Default = 17
/** The highest scrypt cost accepted. Without limits, a modified file could demand any amount of memory and time. */
const costLog2Max = costLog2Default + 1
const blockSize = 8
const parallelism = 1

/** A backup cannot be read or created. The message is meant for the operator. */
export class BackupError extends PathError {
  override readonly name: string = 'BackupError'
}

/** The passphrase is wrong. */
export class WrongPassphraseError extends BackupError {
  override readonly name = 'WrongPassphraseError'
}

/**
 * Encrypts a backup's content, and yields the bytes of the file.
 * @param content The plaintext, in slices of any size.
 * @param costLog2 The scrypt cost of each passphrase guess. Lower values are for tests.
 */
export async function* encryptBackup(
  content: AsyncIterable<Uint8Array>,
  passphrase: Uint8Array | undefined,
  costLog2 = costLog2Default,
): AsyncGenerator<Uint8Array> {
  const parameters = Uint8Array.of(
    passphrase === undefined ? 0 : 1,
    costLog2,
    blockSize,
    parallelism,
  )
  const header = Buffer.concat([Buffer.from(magic), parameters, randomBytes(saltBytes)])
  const key = await deriveKey(passphrase, header)
  yield Buffer.concat([header, computeKeyCheckValue(key, header)])
  let number = 0
  let buffered = Buffer.alloc(0)
  for await (const part of content) {
    buffered = Buffer.concat([buffered, part])
    // A full chunk is never the last one. The last chunk may be empty.
    while (buffered.length >= backupChunkBytes) {
      yield encryptChunk(
        key,
        header,
        { number, isLast: false },
        buffered.subarray(0, backupChunkBytes),
      )
      number += 1
      buffered = buffered.subarray(backupChunkBytes)
    }
  }
  yield encryptChunk(key, header, { number, isLast: true }, buffered)
}

/**
 * Decrypts a backup file, and yields each chunk once it is authenticated.
 * @param label The name of the file in error messages.
 * @throws BackupError if the file is not a backup, has another format, was modified or truncated, or needs another
 *   passphrase
 */
export async function* decryptBackup(
  file: FileHandle,
  passphrase: Uint8Array | undefined,
  label: string,
): AsyncGenerator<Uint8Array> {
  const header = await readHeader(file, label)
  const isUnderPassphrase = header[magic.length] === 1
  if (isUnderPassphrase && passphrase === undefined) {
    throw new BackupError(`${label} is encrypted. Give its passphrase with --passphrase-file.`)
  }
  const key = await deriveKey(isUnderPassphrase ? passphrase : undefined, header)
  const keyCheck = await readUpToBytes(file, tagBytes)
  if (!keyCheck.equals(computeKeyCheckValue(key, header))) {
    if (!isUnderPassphrase) throw new BackupError(`${label} is damaged.`)
    throw new WrongPassphraseError(
      `${label} cannot be opened: wrong passphrase, or the file is damaged.`,
    )
  }
  const { size } = await file.stat()
  let left = size - headerBytes - tagBytes
  for (let number = 0; ; number++) {
    const sealed = await readUpToBytes(file, Math.min(left, backupChunkBytes + tagBytes))
    left -= sealed.length
    const isLast = left === 0
    const chunk = tryDecryptChunk(key, header, { number, isLast }, sealed)
    if (chunk === undefined) {
      throw new BackupError(`${label} is damaged or incomplete.`)
    }
    yield chunk
    if (isLast) return
  }
}

/**
 * Reads and validates the file header.
 * @throws BackupError
 */
async function readHeader(file: FileHandle, label: string): Promise<Buffer> {
  const header = await readUpToBytes(file, headerBytes)
  const version = magicAnyVersion.exec(header.toString('latin1'))?.[1]
  if (version === undefined) throw new BackupError(`${label} is not a backup of a node.`)
  if (!header.subarray(0, magic.length).equals(Buffer.from(magic))) {
    throw new BackupError(
      `${label} was made with a newer version of Rookery. Update Rookery to read it.`,
    )
  }
  const [, costLog2 = 0, ...others] = header.subarray(magic.length, headerBytes - saltBytes)
  const isCostAllowed = costLog2 >= 1 && costLog2 <= costLog2Max
  if (
    !isCostAllowed ||
    others.join() !== `${blockSize},${parallelism}` ||
    header.length < headerBytes
  ) {
    throw new BackupError(`${label} is damaged or incomplete: its header is not valid.`)
  }
  return header
}

/** Reads `length` bytes from the current position. Returns fewer at the end of the file. */
async function readUpToBytes(file: FileHandle, length: number): Promise<Buffer> {
  const bytes = Buffer.alloc(length)
  let filled = 0
  while (filled < length) {
    const { bytesRead } = await file.read(bytes, filled, length - filled)
    if (bytesRead === 0) break
    filled += bytesRead
  }
  return bytes.subarray(0, filled)
}

function deriveKey(passphrase: Uint8Array | undefined, header: Uint8Array): Promise<Buffer> {
  const salt = header.subarray(headerBytes - saltBytes, headerBytes)
  const N = 2 ** (header[magic.length + 1] ?? 0)
  const options = { N, r: blockSize, p: parallelism, maxmem: 256 * N * blockSize }
  return new Promise((resolve, reject) => {
    scrypt(passphrase ?? new Uint8Array(), salt, 32, options, (error, key) => {
      if (error === null) resolve(key)
      else reject(error)
    })
  })
}

interface ChunkPosition {
  readonly number: number
  readonly isLast: boolean
}

/** Returns the 12-byte nonce of a chunk, which encodes its index and whether it is the last. */
function nonceOf({ number, isLast }: ChunkPosition): Buffer {
  const nonce = Buffer.alloc(12)
  nonce.writeUIntBE(number, 5, 6)
  nonce[11] = isLast ? 1 : 0
  return nonce
}

/** Returns the key check value: the GCM tag of an empty plaintext, under a nonce that no chunk uses. */
function computeKeyCheckValue(key: Uint8Array, header: Uint8Array): Buffer {
  const cipher = createCipheriv(cipherName, key, Buffer.alloc(12, 0xff)).setAAD(header)
  cipher.final()
  return cipher.getAuthTag()
}

function encryptChunk(
  key: Uint8Array,
  header: Uint8Array,
  position: ChunkPosition,
  chunk: Uint8Array,
): Buffer {
  const cipher = createCipheriv(cipherName, key, nonceOf(position)).setAAD(header)
  return Buffer.concat([cipher.update(chunk), cipher.final(), cipher.getAuthTag()])
}

function tryDecryptChunk(
  key: Uint8Array,
  header: Uint8Array,
  position: ChunkPosition,
  sealed: Buffer,
): Buffer | undefined {
  if (sealed.length < tagBytes) return undefined
  const decipher = createDecipheriv(cipherName, key, nonceOf(position), { authTagLength: tagBytes })
  decipher.setAAD(header).setAuthTag(sealed.subarray(-tagBytes))
  try {
    return Buffer.concat([decipher.update(sealed.subarray(0, -tagBytes)), decipher.final()])
  } catch {
    return undefined
  }
}
