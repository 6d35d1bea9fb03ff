import { randomBytes } from 'node:crypto'
import { chmod, mkdir, open, readFile, rm } from 'node:fs/promises'
import { dirname } from 'node:path'
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { fsyncDirectory, renameFile } from '../platform/system/file-system.js'
import { corruptIdentityError } from './checks.js'
import { CarrierError, type IdentityStore } from './transport.js'

/** Only the file's owner may read it, because anyone with the identity can receive our messages. */
const privateMode = 0o600
const privateFolderMode = 0o700

const header = 'rookery mixnet identity 1'
/** The length of the first two lines: the header and the checksum in hexadecimal. */
const headBytes = header.length + 1 + 64 + 1
/** The size above which a file is rejected before it is hashed. A real identity takes about 3 KB. */
const fileBytesMax = 64 * 1024

/**
 * Returns a store that keeps a mixnet identity in one file: a line that names the format, a line with the SHA-256 of
 * the rest, and the opaque identity. `save` replaces the file atomically and resolves when it is durable, so a crash
 * leaves either the old content or the new.
 * @throws CarrierError `identity` if the file is not what `save` wrote, or the identity is too large
 */
export function fileIdentityStore(path: string): IdentityStore {
  return {
    async load() {
      const content = await readIfExists(path)
      if (content === undefined) return undefined
      const identity = verifyAndStripHeader(path, content)
      // A file copied from elsewhere may be world-readable, and must not stay so.
      await chmod(path, privateMode)
      return identity
    },
    async save(identity) {
      const content = addChecksumHeader(identity)
      if (content.length > fileBytesMax)
        throw unusableFileError(path, `${content.length} bytes are too many`)
      await mkdir(dirname(path), { recursive: true, mode: privateFolderMode })
      await replaceAtomically(path, content)
    },
  }
}

async function readIfExists(path: string): Promise<Uint8Array | undefined> {
  try {
    return new Uint8Array(await readFile(path))
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return undefined
    throw error
  }
}

function addChecksumHeader(identity: Uint8Array): Uint8Array {
  const head = `${header}\n${bytesToHex(sha256(identity))}\n`
  return Uint8Array.from([...new TextEncoder().encode(head), ...identity])
}

/**
 * Returns the identity in the content of a file.
 * @throws CarrierError `identity` if it is damaged
 */
export function verifyAndStripHeader(path: string, content: Uint8Array): Uint8Array {
  if (content.length > fileBytesMax)
    throw unusableFileError(path, `${content.length} bytes are too many`)
  const head = new TextDecoder().decode(content.subarray(0, headBytes))
  if (!head.startsWith(`${header}\n`)) {
    throw unusableFileError(path, 'it does not begin as an identity does')
  }
  const identity = content.slice(headBytes)
  if (head !== `${header}\n${bytesToHex(sha256(identity))}\n`) {
    throw unusableFileError(path, 'its checksum is wrong')
  }
  return identity
}

function unusableFileError(path: string, detail: string): CarrierError {
  const cause = corruptIdentityError(detail)
  return new CarrierError('identity', `${path}: ${cause.message}`, { cause })
}

async function replaceAtomically(path: string, content: Uint8Array): Promise<void> {
  const temporary = `${path}.${randomBytes(6).toString('hex')}.tmp`
  try {
    await writeNewFileDurably(temporary, content)
    renameFile(temporary, path)
  } catch (error) {
    await rm(temporary, { force: true })
    throw error
  }
  fsyncDirectory(dirname(path))
}

async function writeNewFileDurably(path: string, content: Uint8Array): Promise<void> {
  const file = await open(path, 'wx', privateMode)
  try {
    await file.writeFile(content)
    await file.sync()
  } finally {
    await file.close()
  }
}
