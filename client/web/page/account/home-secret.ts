/**
 * The secret that encrypts a home database in this browser: 32 random bytes that the page stores, so that the user need
 * not type a passphrase. If the user sets a passphrase, the secret is stored encrypted with it.
 */
import { bytesToHex, hexToBytes } from '../../../../proto/basics/bytes.js'
import {
  HomeError,
  type PassphraseSealed,
  type ScryptCost,
  sealWithPassphrase,
  unsealWithPassphrase,
} from '../../../library/browser.js'
import { loadPageValue, savePageValue } from './page-store.js'

/** The secret of a locked home, encrypted with the user's passphrase. */
export interface SealedSecret extends PassphraseSealed {
  /** Absent if an older version set the lock. The disk may then still hold the secret in plain text. */
  readonly wasNeverPlain?: true
}

type StoredSecret = { readonly plain: Uint8Array } | SealedSecret

/** A minimal scrypt cost. It is sufficient because 32 random bytes cannot be guessed, however cheap each attempt is. */
export const secretScryptCost: ScryptCost = { costLog2: 4, blockSize: 8, parallelism: 1 }

const secretBytes = 32
const label = 'rookery home secret'
export const homeSecretKey = (home: string) => `secret ${home}`

/** Returns whether a passphrase protects the home, or undefined if this browser has no such home. */
export async function isPassphraseProtected(home: string): Promise<boolean | undefined> {
  const stored = await loadPageValue<StoredSecret>(homeSecretKey(home))
  return stored && 'sealed' in stored
}

/** Returns the secret of a home that has no passphrase, and creates one if there is none. */
export async function loadOrCreateSecret(home: string): Promise<string> {
  const stored = await loadPageValue<StoredSecret>(homeSecretKey(home))
  if (stored !== undefined && 'plain' in stored) return bytesToHex(stored.plain)
  if (stored !== undefined) throw new HomeError('passphrase', 'The home is locked.')
  const plain = crypto.getRandomValues(new Uint8Array(secretBytes))
  await savePageValue(homeSecretKey(home), { plain } satisfies StoredSecret)
  return bytesToHex(plain)
}

/**
 * Decrypts the home's secret with the passphrase.
 * @throws HomeError `passphrase` if the passphrase is wrong.
 */
export async function decryptHomeSecret(home: string, passphrase: string): Promise<string> {
  const stored = await loadPageValue<StoredSecret>(homeSecretKey(home))
  if (stored === undefined || 'plain' in stored) return loadOrCreateSecret(home)
  const secret = await unsealWithPassphrase(passphrase, stored, label)
  if (secret === undefined) throw new HomeError('passphrase', 'Wrong passphrase.')
  return bytesToHex(secret)
}

/** Returns whether an older version locked the home, in which case its secret was once on disk in plain text. */
export async function wasSecretStoredPlain(home: string): Promise<boolean> {
  const stored = await loadPageValue<StoredSecret>(homeSecretKey(home))
  return stored !== undefined && 'sealed' in stored && stored.wasNeverPlain !== true
}

/** Stores the secret unencrypted, so that the page no longer asks for a passphrase. */
export async function savePlainSecret(home: string, secret: string): Promise<void> {
  await savePageValue(homeSecretKey(home), { plain: hexToBytes(secret) } satisfies StoredSecret)
}

export function generateHomeSecret(): string {
  return bytesToHex(crypto.getRandomValues(new Uint8Array(secretBytes)))
}

/**
 * Encrypts a home's secret with a passphrase.
 * @param secret A secret that has never been stored in any other form.
 */
export async function encryptHomeSecret(
  secret: string,
  passphrase: string,
  cost?: ScryptCost,
): Promise<SealedSecret> {
  const sealed = await sealWithPassphrase(passphrase, hexToBytes(secret), label, cost)
  return { ...sealed, wasNeverPlain: true }
}
