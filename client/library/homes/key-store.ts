/**
 * A key store that keeps its whole list of encrypted private keys in memory. Homes in a browser and in-memory homes use
 * it.
 */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { p256PrivateKey, p256Signer } from '../../../proto/signatures/portable-signatures.js'
import { createHpkeOpener } from '../../core/hpke.js'
import { type KeyEntry, type KeyLabel, systemRandom } from '../../core/ports.js'
import { HomeError } from '../../store/errors.js'
import type { HomeKeys } from '../../store/portable-home.js'
import type { Vault } from '../../store/vault.js'

export interface SealedKeyEntry extends KeyEntry {
  readonly sealed: Uint8Array
}

/**
 * Creates the key store.
 * @param known The stored keys, oldest first.
 * @param save Stores a new key, and resolves when it is durable.
 */
export function createKeyStore(
  vault: Vault,
  known: readonly SealedKeyEntry[],
  save: (key: SealedKeyEntry) => Promise<void>,
): HomeKeys {
  const keys = [...known]
  const findEntry = (publicKey: Uint8Array) =>
    keys.find((one) => equalBytes(one.publicKey, publicKey))

  /**
   * Decrypts the private key of a public key. Returns undefined if it is not stored.
   * @throws HomeError `damaged`
   */
  function privateKey(publicKey: Uint8Array): Uint8Array | undefined {
    const stored = findEntry(publicKey)
    if (stored === undefined) return undefined
    const key = vault.unseal(stored.sealed, sealingLabelOf(stored))
    if (key !== undefined) return key
    throw new HomeError(
      'damaged',
      `The stored ${stored.purpose} key of '${stored.name}' is damaged.`,
    )
  }

  async function sealAndStoreKey({ purpose, name }: KeyLabel, key: Uint8Array): Promise<void> {
    const { publicKey } = p256Signer(key)
    if (findEntry(publicKey) !== undefined) return
    const entry = { publicKey, purpose, name }
    const stored = { ...entry, sealed: vault.seal(key, sealingLabelOf(entry)) }
    await save(stored)
    keys.push(stored)
  }

  return {
    vault: async () => vault,
    async create(label) {
      const key = p256PrivateKey(systemRandom(48))
      await sealAndStoreKey(label, key)
      return p256Signer(key)
    },
    keep: sealAndStoreKey,
    privateKey: async (publicKey) => privateKey(publicKey),
    async signer(publicKey) {
      const key = privateKey(publicKey)
      return key && p256Signer(key)
    },
    async opener(publicKey) {
      const key = privateKey(publicKey)
      return key && createHpkeOpener(key)
    },
    list: async () => keys.map(({ publicKey, purpose, name }) => ({ publicKey, purpose, name })),
  }
}

function sealingLabelOf({ purpose, name, publicKey }: KeyEntry): string {
  return `rookery key ${purpose} ${name} ${bytesToHex(publicKey)}`
}
