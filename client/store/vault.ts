/**
 * Encrypts the home's secrets other than its private keys, under the key derived from the passphrase, and hashes the
 * names under which they are stored.
 */
import { createHmac } from 'node:crypto'
import { seal, unseal } from './sealing.js'

/** Encrypts data and hides its names under a home's key. */
export interface Vault {
  /**
   * Encrypts content.
   * @param label It is authenticated, so that one encrypted value cannot be substituted for another.
   */
  seal(content: Uint8Array, label: string): Uint8Array
  /** Decrypts content. Returns undefined unless this vault encrypted it with the same label. */
  unseal(sealed: Uint8Array, label: string): Uint8Array | undefined
  /** Returns a deterministic 32-byte keyed hash of a text, which reveals nothing about the text without the key. */
  blind(text: string): Uint8Array
}

export function openVault(sealingKey: Uint8Array): Vault {
  const blindingKey = createHmac('sha256', sealingKey).update('rookery row names').digest()
  return {
    seal: (content, label) => seal(sealingKey, content, label),
    unseal: (sealed, label) => unseal(sealingKey, sealed, label),
    blind: (text) => createHmac('sha256', blindingKey).update(text).digest(),
  }
}
