/**
 * The vault of a browser home. It encrypts data and blinds row names, as the vault of a home on disk does
 * (client/store/vault.ts).
 */
import { hmac } from '@noble/hashes/hmac.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { concatBytes } from '../../../proto/basics/bytes.js'
import { copyToArrayBuffer } from '../../core/hpke.js'
import { systemRandom } from '../../core/ports.js'
import { nonceBytes } from '../../store/cipher.js'
import { portableCipher } from '../../store/portable-sealing.js'
import type { Vault } from '../../store/vault.js'

const utf8 = (text: string) => new TextEncoder().encode(text)

export interface LabelledCiphertext {
  readonly sealed: Uint8Array
  readonly label: string
}

export interface PageVault extends Vault {
  /**
   * Decrypts many items with Web Crypto. That takes a fifth of the time of `unseal`, and most of the work is done off
   * the main thread.
   */
  unsealEach(all: readonly LabelledCiphertext[]): Promise<readonly (Uint8Array | undefined)[]>
  /** Encrypts like `seal`, but with Web Crypto, which suits large content. */
  sealLong(content: Uint8Array, label: string): Promise<Uint8Array>
}

export function createPageVault(key: Uint8Array): PageVault {
  const blindingKey = hmac(sha256, key, utf8('rookery row names'))
  const { subtle } = crypto
  let imported: Promise<CryptoKey> | undefined
  const importedKey = () => {
    imported ??= subtle.importKey('raw', copyToArrayBuffer(key), 'AES-GCM', false, [
      'encrypt',
      'decrypt',
    ])
    return imported
  }
  const algorithmOf = (nonce: Uint8Array, label: string) => {
    return {
      name: 'AES-GCM',
      iv: copyToArrayBuffer(nonce),
      additionalData: copyToArrayBuffer(utf8(label)),
    }
  }
  return {
    seal: (content, label) => portableCipher.seal(key, content, label),
    unseal: (sealed, label) => portableCipher.unseal(key, sealed, label),
    blind: (text) => hmac(sha256, blindingKey, utf8(text)),
    async unsealEach(all) {
      const nativeKey = await importedKey()
      const unseal = async ({ sealed, label }: LabelledCiphertext) => {
        const algorithm = algorithmOf(sealed.subarray(0, nonceBytes), label)
        const content = copyToArrayBuffer(sealed.subarray(nonceBytes))
        return new Uint8Array(await subtle.decrypt(algorithm, nativeKey, content))
      }
      return Promise.all(all.map((one) => unseal(one).catch(() => undefined)))
    },
    async sealLong(content, label) {
      const nonce = systemRandom(nonceBytes)
      const sealed = subtle.encrypt(
        algorithmOf(nonce, label),
        await importedKey(),
        copyToArrayBuffer(content),
      )
      return concatBytes(nonce, new Uint8Array(await sealed))
    },
  }
}
