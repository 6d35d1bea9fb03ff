/**
 * Computes the safety number that two people compare aloud. It is the same on both sides if each has the other's real
 * owner key.
 */
import { sha512 } from '@noble/hashes/sha2.js'
import { asciiBytes, concatBytes } from '../../../proto/basics/bytes.js'
import { expectLength } from '../../../proto/codec.js'
import { ownerKeyBytes } from '../../../proto/limits.js'
import { expectNormalName } from '../../../proto/names/names.js'

const domain = asciiBytes('rookery safety number 1\n')
/**
 * The number of hash iterations, as in Signal. They make the search for a key with the same digits thousands of times
 * more expensive.
 */
const iterations = 5_200
const groupCount = 6
const bytesPerGroup = 5

/**
 * Returns twelve groups of five digits: six for each person, with the smaller half first, so that both see the same
 * number. It takes about 100 ms.
 *
 * Each half holds about 99 bits of a SHA-512 hash that is iterated 5,200 times: `hash = SHA-512(hash | owner key)`,
 * starting from `domain | owner key | name`. Each group is five bytes (big-endian) modulo 100,000.
 * @throws RefusedError if a name or key is malformed
 */
export function safetyNumber(
  nameA: string,
  ownerKeyA: Uint8Array,
  nameB: string,
  ownerKeyB: Uint8Array,
): string {
  return [safetyNumberHalfOf(nameA, ownerKeyA), safetyNumberHalfOf(nameB, ownerKeyB)]
    .sort()
    .join(' ')
}

function safetyNumberHalfOf(name: string, ownerKey: Uint8Array): string {
  expectLength(ownerKey, ownerKeyBytes, 'Owner key')
  let hash = concatBytes(domain, ownerKey, asciiBytes(expectNormalName(name)))
  for (let i = 0; i < iterations; i++) hash = sha512(concatBytes(hash, ownerKey))
  const digitGroups = Array.from({ length: groupCount }, (_, i) => {
    const bytes = hash.subarray(i * bytesPerGroup, (i + 1) * bytesPerGroup)
    const value = bytes.reduce((sum, byte) => sum * 256 + byte, 0)
    return String(value % 100_000).padStart(5, '0')
  })
  return digitGroups.join(' ')
}
