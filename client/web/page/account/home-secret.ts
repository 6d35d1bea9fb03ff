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
import { loadFact, saveFact } from './page-facts.js'

/** The secret of a locked home, encrypted with the user's passphrase. */
export interface SealedSecret extends PassphraseSealed {
  /** Absent if an older version set the lock. The disk may then still hold the secret in plain text. */
  readonly wasNeverPlain?: true
}

type SecretFact = { readonly plain: Uint8Array } | SealedSecret

/** A minimal scrypt cost. It is sufficient because 32 random bytes cannot be guessed, however cheap each attempt is. */
export const secretScryptCost: ScryptCost = { costLog2: 4, blockSize: 8, parallelism: 1 }

const secretBytes = 32
const label = 'rookery home secret'
export const secretFact = (home: string) => `secret ${home}`

/** Returns whether a passphrase protects the home, or undefined if this browser has no such home. */
export async function isLocked(home: string): Promise<boolean | undefined> {
  const fact = await loadFact<SecretFact>(secretFact(home))
  return fact && 'sealed' in fact
}

/** Returns the secret of a home that has no passphrase, and creates one if there is none. */
export async function plainSecret(home: string): Promise<string> {
  const fact = await loadFact<SecretFact>(secretFact(home))
  if (fact !== undefined && 'plain' in fact) return bytesToHex(fact.plain)
  if (fact !== undefined) throw new HomeError('passphrase', 'The home is locked.')
  const plain = crypto.getRandomValues(new Uint8Array(secretBytes))
  await saveFact(secretFact(home), { plain } satisfies SecretFact)
  return bytesToHex(plain)
}

/**
 * Decrypts the home's secret with the passphrase.
 * @throws HomeError `passphrase` if the passphrase is wrong.
 */
export async function unlockedSecret(home: string, passphrase: string): Promise<string> {
  const fact = await loadFact<SecretFact>(secretFact(home))
  if (fact === undefined || 'plain' in fact) return plainSecret(home)
  const secret = await unsealWithPassphrase(passphrase, fact, label)
  if (secret === undefined) throw new HomeError('passphrase', 'Wrong passphrase.')
  return bytesToHex(secret)
}

/** Returns whether an older version locked the home, in which case its secret was once on disk in plain text. */
export async function wasPlain(home: string): Promise<boolean> {
  const fact = await loadFact<SecretFact>(secretFact(home))
  return fact !== undefined && 'sealed' in fact && fact.wasNeverPlain !== true
}

/** Stores the secret unencrypted, so that the page no longer asks for a passphrase. */
export async function savePlainSecret(home: string, secret: string): Promise<void> {
  await saveFact(secretFact(home), { plain: hexToBytes(secret) } satisfies SecretFact)
}

export function newSecret(): string {
  return bytesToHex(crypto.getRandomValues(new Uint8Array(secretBytes)))
}

/**
 * Encrypts a home's secret with a passphrase.
 * @param secret A secret that has never been stored in any other form.
 */
export async function sealedSecret(
  secret: string,
  passphrase: string,
  cost?: ScryptCost,
): Promise<SealedSecret> {
  const sealed = await sealWithPassphrase(passphrase, hexToBytes(secret), label, cost)
  return { ...sealed, wasNeverPlain: true }
}
