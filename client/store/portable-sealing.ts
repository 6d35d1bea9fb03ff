/**
 * The cipher in plain JavaScript (noble), for browsers. It is compatible in both directions with the native cipher of
 * Node.js.
 */
import { gcm } from '@noble/ciphers/aes.js'
import { scryptAsync } from '@noble/hashes/scrypt.js'
import { concatBytes } from '../../proto/basics/bytes.js'
import { systemRandom } from '../core/ports.js'
import { type Cipher, nonceBytes, sealingKeyBytes } from './cipher.js'

const utf8 = (text: string) => new TextEncoder().encode(text)

/**
 * The memory limit for scrypt. It exceeds every cost that a backup may specify, so only a real lack of memory makes a
 * derivation fail.
 */
const memoryBytesMax = 2 ** 32

export const portableCipher: Cipher = {
  deriveKey(passphrase, salt, { costLog2, blockSize, parallelism }) {
    const cost = { N: 2 ** costLog2, r: blockSize, p: parallelism, maxmem: memoryBytesMax }
    return scryptAsync(utf8(passphrase.normalize('NFKC')), salt, {
      ...cost,
      dkLen: sealingKeyBytes,
    })
  },
  seal(sealingKey, content, label) {
    const nonce = systemRandom(nonceBytes)
    return concatBytes(nonce, gcm(sealingKey, nonce, utf8(label)).encrypt(content))
  },
  unseal(sealingKey, sealed, label) {
    try {
      const nonce = sealed.subarray(0, nonceBytes)
      return gcm(sealingKey, nonce, utf8(label)).decrypt(sealed.subarray(nonceBytes))
    } catch {
      return undefined
    }
  },
}
