/**
 * A backup as a file, format 1: `rookery node backup 1\n`, whether it is under a passphrase (a byte), the cost of scrypt
 * (three bytes: log2 of N, r, p), a salt (16), a probe by which a wrong passphrase is told from damage (16), and pieces of
 * 1 MiB, the last one shorter. Each is sealed with AES-256-GCM under what scrypt makes of the passphrase, by a nonce
 * that says which one it is and whether it is the last, and with all bytes before the pieces as associated data: so
 * whatever is changed, left out or cut off is noticed. Without a passphrase it is sealed under an empty one, and shows
 * damage only.
 */
import { createCipheriv, createDecipheriv, randomBytes, scrypt } from 'node:crypto'
import type { FileHandle } from 'node:fs/promises'
import { PlacedError } from '../../client/platform/files/disk.js'

const magic = 'rookery node backup 1\n'
const magicAnyVersion = /^rookery node backup (\d{1,9})\n/
const cipherName = 'aes-256-gcm'
const saltBytes = 16
const tagBytes = 16
const headBytes = magic.length + 1 + 3 + saltBytes
/** The largest piece of content that is sealed at once. */
export const pieceBytes = 2 ** 20

/** 128 MiB and a third of a second for each guess. */
const costLog2Default = 17
/** A changed file could demand any amount of memory and time: these are the limits. */
const costLog2Max = costLog2Default + 1
const blockSize = 8
const parallelism = 1

/** The file cannot be used, or not made; in words for the operator. */
export class BackupError extends PlacedError {
  override readonly name: string = 'BackupError'
}

/** The passphrase is wrong. */
export class WrongPassphraseError extends BackupError {
  override readonly name = 'WrongPassphraseError'
}

/**
 * The bytes of a backup.
 * @param content in pieces of any size
 * @param costLog2 of each guess at the passphrase; less is for tests
 */
export async function* sealBackup(
  content: AsyncIterable<Uint8Array>,
  passphrase: Uint8Array | undefined,
  costLog2 = costLog2Default,
): AsyncGenerator<Uint8Array> {
  const facts = Uint8Array.of(passphrase === undefined ? 0 : 1, costLog2, blockSize, parallelism)
  const head = Buffer.concat([Buffer.from(magic), facts, randomBytes(saltBytes)])
  const key = await deriveKey(passphrase, head)
  yield Buffer.concat([head, probeOf(key, head)])
  let number = 0
  let held = Buffer.alloc(0)
  for await (const part of content) {
    held = Buffer.concat([held, part])
    // These pieces are never the last one, which may be empty.
    while (held.length >= pieceBytes) {
      yield sealPiece(key, head, { number, isLast: false }, held.subarray(0, pieceBytes))
      number += 1
      held = held.subarray(pieceBytes)
    }
  }
  yield sealPiece(key, head, { number, isLast: true }, held)
}

/**
 * The content of a backup, each piece verified.
 * @param what how to call the file in sentences
 * @throws BackupError for what is no backup, of another format, changed or cut off, or under another passphrase
 */
export async function* openBackup(
  file: FileHandle,
  passphrase: Uint8Array | undefined,
  what: string,
): AsyncGenerator<Uint8Array> {
  const head = await readHead(file, what)
  const isUnderPassphrase = head[magic.length] === 1
  if (isUnderPassphrase && passphrase === undefined) {
    throw new BackupError(`${what} is encrypted. Give its passphrase with --passphrase-file.`)
  }
  const key = await deriveKey(isUnderPassphrase ? passphrase : undefined, head)
  const probe = await readBytes(file, tagBytes)
  if (!probe.equals(probeOf(key, head))) {
    if (!isUnderPassphrase) throw new BackupError(`${what} is damaged.`)
    throw new WrongPassphraseError(
      `${what} cannot be opened: wrong passphrase, or the file is damaged.`,
    )
  }
  const { size } = await file.stat()
  let left = size - headBytes - tagBytes
  for (let number = 0; ; number++) {
    const sealed = await readBytes(file, Math.min(left, pieceBytes + tagBytes))
    left -= sealed.length
    const isLast = left === 0
    const piece = openPiece(key, head, { number, isLast }, sealed)
    if (piece === undefined) {
      throw new BackupError(`${what} is damaged or incomplete.`)
    }
    yield piece
    if (isLast) return
  }
}

/** @throws BackupError */
async function readHead(file: FileHandle, what: string): Promise<Buffer> {
  const head = await readBytes(file, headBytes)
  const version = magicAnyVersion.exec(head.toString('latin1'))?.[1]
  if (version === undefined) throw new BackupError(`${what} is not a backup of a node.`)
  if (!head.subarray(0, magic.length).equals(Buffer.from(magic))) {
    throw new BackupError(
      `${what} was made with a newer version of Rookery. Update Rookery to read it.`,
    )
  }
  const [, costLog2 = 0, ...others] = head.subarray(magic.length, headBytes - saltBytes)
  const isFair = costLog2 >= 1 && costLog2 <= costLog2Max
  if (!isFair || others.join() !== `${blockSize},${parallelism}` || head.length < headBytes) {
    throw new BackupError(`${what} is damaged or incomplete: its header is not valid.`)
  }
  return head
}

/** Reads on from where the last reading ended. At the end of the file there may be fewer bytes. */
async function readBytes(file: FileHandle, length: number): Promise<Buffer> {
  const bytes = Buffer.alloc(length)
  let filled = 0
  while (filled < length) {
    const { bytesRead } = await file.read(bytes, filled, length - filled)
    if (bytesRead === 0) break
    filled += bytesRead
  }
  return bytes.subarray(0, filled)
}

function deriveKey(passphrase: Uint8Array | undefined, head: Uint8Array): Promise<Buffer> {
  const salt = head.subarray(headBytes - saltBytes, headBytes)
  const N = 2 ** (head[magic.length + 1] ?? 0)
  const options = { N, r: blockSize, p: parallelism, maxmem: 256 * N * blockSize }
  return new Promise((resolve, reject) => {
    scrypt(passphrase ?? new Uint8Array(), salt, 32, options, (error, key) => {
      if (error === null) resolve(key)
      else reject(error)
    })
  })
}

interface Place {
  readonly number: number
  readonly isLast: boolean
}

/** 12 bytes: which piece it is, and whether it is the last. */
function nonceOf({ number, isLast }: Place): Buffer {
  const nonce = Buffer.alloc(12)
  nonce.writeUIntBE(number, 5, 6)
  nonce[11] = isLast ? 1 : 0
  return nonce
}

/** An empty text, sealed with a nonce that no piece has. */
function probeOf(key: Uint8Array, head: Uint8Array): Buffer {
  const cipher = createCipheriv(cipherName, key, Buffer.alloc(12, 0xff)).setAAD(head)
  cipher.final()
  return cipher.getAuthTag()
}

function sealPiece(key: Uint8Array, head: Uint8Array, place: Place, piece: Uint8Array): Buffer {
  const cipher = createCipheriv(cipherName, key, nonceOf(place)).setAAD(head)
  return Buffer.concat([cipher.update(piece), cipher.final(), cipher.getAuthTag()])
}

function openPiece(
  key: Uint8Array,
  head: Uint8Array,
  place: Place,
  sealed: Buffer,
): Buffer | undefined {
  if (sealed.length < tagBytes) return undefined
  const decipher = createDecipheriv(cipherName, key, nonceOf(place), { authTagLength: tagBytes })
  decipher.setAAD(head).setAuthTag(sealed.subarray(-tagBytes))
  try {
    return Buffer.concat([decipher.update(sealed.subarray(0, -tagBytes)), decipher.final()])
  } catch {
    return undefined
  }
}
