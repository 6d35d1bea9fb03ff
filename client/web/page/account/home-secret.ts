/**
 * The passphrase of a home in this browser: 32 random bytes that the page keeps, so that nobody has to type any. Whoever
 * wants that nevertheless has them sealed under a passphrase of his own.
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

/** Of a home that is locked. */
export interface SealedSecret extends PassphraseSealed {
  /** Missing for what earlier versions have locked: the disk may still hold the secret as it was before. */
  readonly wasNeverPlain?: true
}

type SecretFact = { readonly plain: Uint8Array } | SealedSecret

/** Nobody can guess 32 random bytes, however cheap a guess is. */
export const secretScryptCost: ScryptCost = { costLog2: 4, blockSize: 8, parallelism: 1 }

const secretBytes = 32
const label = 'rookery home secret'
export const secretFact = (home: string) => `secret ${home}`

/** @returns undefined: this browser has no such home */
export async function isLocked(home: string): Promise<boolean | undefined> {
  const fact = await loadFact<SecretFact>(secretFact(home))
  return fact && 'sealed' in fact
}

/** Makes one where there is none. */
export async function plainSecret(home: string): Promise<string> {
  const fact = await loadFact<SecretFact>(secretFact(home))
  if (fact !== undefined && 'plain' in fact) return bytesToHex(fact.plain)
  if (fact !== undefined) throw new HomeError('passphrase', 'The home is locked.')
  const plain = crypto.getRandomValues(new Uint8Array(secretBytes))
  await saveFact(secretFact(home), { plain } satisfies SecretFact)
  return bytesToHex(plain)
}

/** @throws HomeError `passphrase` */
export async function unlockedSecret(home: string, passphrase: string): Promise<string> {
  const fact = await loadFact<SecretFact>(secretFact(home))
  if (fact === undefined || 'plain' in fact) return plainSecret(home)
  const secret = await unsealWithPassphrase(passphrase, fact, label)
  if (secret === undefined) throw new HomeError('passphrase', 'Wrong passphrase.')
  return bytesToHex(secret)
}

/** Whether an earlier version has locked the home: what opens it was on the disk once. */
export async function wasPlain(home: string): Promise<boolean> {
  const fact = await loadFact<SecretFact>(secretFact(home))
  return fact !== undefined && 'sealed' in fact && fact.wasNeverPlain !== true
}

/** No passphrase is asked for from now on. */
export async function savePlainSecret(home: string, secret: string): Promise<void> {
  await saveFact(secretFact(home), { plain: hexToBytes(secret) } satisfies SecretFact)
}

export function newSecret(): string {
  return bytesToHex(crypto.getRandomValues(new Uint8Array(secretBytes)))
}

/** @param secret that was never saved in another way */
export async function sealedSecret(
  secret: string,
  passphrase: string,
  cost?: ScryptCost,
): Promise<SealedSecret> {
  const sealed = await sealWithPassphrase(passphrase, hexToBytes(secret), label, cost)
  return { ...sealed, wasNeverPlain: true }
}
