/** Computes key fingerprints, which two people can compare aloud. */
import { sha512 } from '@noble/hashes/sha2.js'
import { asciiBytes, concatBytes } from '../../proto/basics/bytes.js'

const prefix = asciiBytes('rookery key fingerprint 1\n')
const groups = 6
const bytesPerGroup = 5

/**
 * Returns the fingerprint of a public key: thirty digits that two people can compare aloud.
 *
 * The digits hold about 99 bits of a SHA-512 hash, encoded like a safety number: each of the six groups is five bytes
 * (big-endian) modulo 100,000.
 */
export function fingerprintOf(publicKey: Uint8Array): string {
  const hash = sha512(concatBytes(prefix, publicKey))
  const texts = Array.from({ length: groups }, (_, i) => {
    const bytes = hash.subarray(i * bytesPerGroup, (i + 1) * bytesPerGroup)
    const value = bytes.reduce((sum, byte) => sum * 256 + byte, 0)
    return String(value % 100_000).padStart(5, '0')
  })
  return texts.join(' ')
}
