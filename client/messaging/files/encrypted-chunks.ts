/** Splits a file into the encrypted chunks of equal length that nodes store. See docs/protocol/messages.md, "Files". */
import { gcm } from '@noble/ciphers/aes.js'
import { asciiBytes, concatBytes, uint32BigEndianBytes } from '../../../proto/basics/bytes.js'
import type { AttachedFile } from '../content/attached-file.js'

/** The size of an encrypted chunk, which fills 16 packets. */
export const encryptedChunkBytes = 24_576
const tagBytes = 16
export const chunkBytes = encryptedChunkBytes - tagBytes

/** The maximum size of a file, in bytes. A larger file would take too long to cross the mixnet. */
export const fileSizeMax = 10 * 1_024 * 1_024

const label = asciiBytes('rookery piece of a file\n')

type FileSecrets = Pick<AttachedFile, 'id' | 'key'>

/** Returns the number of chunks for a file of this size. An empty file has one chunk. */
export function countChunks(size: number): number {
  return Math.max(1, Math.ceil(size / chunkBytes))
}

/**
 * Encrypts one chunk of a file. The last chunk is padded, so that nodes learn the size only roughly.
 * @param content The whole file.
 */
export function encryptChunk(
  { id, key }: FileSecrets,
  number: number,
  content: Uint8Array,
): Uint8Array {
  const chunk = new Uint8Array(chunkBytes)
  chunk.set(content.subarray(number * chunkBytes, (number + 1) * chunkBytes))
  return gcm(key, nonceOf(number), concatBytes(label, id)).encrypt(chunk)
}

/** Decrypts one chunk. Returns undefined if it has another number, belongs to another file, or was modified. */
export function decryptChunk(
  { id, key, size }: Pick<AttachedFile, 'id' | 'key' | 'size'>,
  number: number,
  sealed: Uint8Array,
): Uint8Array | undefined {
  if (sealed.length !== encryptedChunkBytes) return undefined
  try {
    const chunk = gcm(key, nonceOf(number), concatBytes(label, id)).decrypt(sealed)
    return chunk.subarray(0, Math.max(0, size - number * chunkBytes))
  } catch {
    return undefined
  }
}

/**
 * Returns the nonce of a chunk. It is unique because each file has its own key, which encrypts each chunk number once.
 */
function nonceOf(number: number): Uint8Array {
  return concatBytes(new Uint8Array(8), uint32BigEndianBytes(number))
}
