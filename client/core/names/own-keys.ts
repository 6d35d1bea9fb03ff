import { equalBytes } from '../../../proto/basics/bytes.js'
import { keysAllowedToLogIn } from '../../../proto/names/registration.js'
import type { KeyEntry, Keys, Memory } from '../ports.js'

/** Whether this client has the private key for a public key. Never prompts for a passphrase. */
export async function hasPrivateKey(keys: Keys, publicKey: Uint8Array): Promise<boolean> {
  return (await keys.list()).some((entry) => equalBytes(entry.publicKey, publicKey))
}

/** Whether a name is ours or may become ours: this client has created a key for it, and knows of no other owner. */
export async function isOwnName(
  { keys, memory }: { readonly keys: Pick<Keys, 'list'>; readonly memory: Memory },
  name: string,
): Promise<boolean> {
  const localKeys = (await keys.list()).filter((entry) => entry.name === name)
  if (localKeys.length === 0) return false
  const registration = (await memory.loadCertificate(name))?.registration
  if (registration === undefined) return true
  const registeredKeys = [registration.ownerKey, ...keysAllowedToLogIn(registration)]
  return localKeys.some(({ publicKey }) => registeredKeys.some((key) => equalBytes(key, publicKey)))
}

/**
 * Returns the local keys with which this data directory acts as a device of a name: its device keys, or the owner key
 * if there are none. A data directory restored from a backup has both kinds, and must not act as the same device as the
 * one that the owner key came from.
 */
export function deviceKeysOrOwnerKey(
  entries: readonly KeyEntry[],
  name: string,
): readonly KeyEntry[] {
  const own = entries.filter((entry) => entry.name === name)
  const devices = own.filter(({ purpose }) => purpose === 'device')
  return devices.length > 0 ? devices : own
}
