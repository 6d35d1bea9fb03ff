/** Reads the state of a name's owner key on this device. A page needs this at its start, unlike the code that replaces the key. */
import { bytesToHex, hexToBytes } from '../../../proto/basics/bytes.js'
import type { HomeStorage } from '../homes/storage-location.js'

/**
 * Returns the owner key pair of a name, or undefined if this home knows no registration of the name or lacks the
 * private key.
 */
export async function localOwnerKey(
  { keys, memory }: Pick<HomeStorage, 'keys' | 'memory'>,
  name: string,
): Promise<{ readonly publicKey: Uint8Array; readonly privateKey: Uint8Array } | undefined> {
  const publicKey = (await memory.loadCertificate(name))?.registration.ownerKey
  const privateKey = publicKey && (await keys.privateKey(publicKey))
  return publicKey && privateKey && { publicKey, privateKey }
}

/**
 * The name of the setting that records the owner key to be replaced. It is saved before anything else changes and
 * cleared at the end, so that an interrupted replacement can resume.
 */
const keyToReplaceSetting = (name: string) => `owner key to replace of ${name}`

/** Returns the public owner key whose replacement is unfinished, or undefined if no replacement is in progress. */
export function keyToReplace(
  storage: Pick<HomeStorage, 'setting'>,
  name: string,
): Uint8Array | undefined {
  const key = storage.setting(keyToReplaceSetting(name)) ?? ''
  return key === '' ? undefined : hexToBytes(key)
}

/**
 * Records the owner key that is about to be replaced.
 * @param key The public key. Undefined clears the record, once the key has been replaced or cannot be.
 */
export async function saveKeyToReplace(
  storage: Pick<HomeStorage, 'saveSettings'>,
  name: string,
  key: Uint8Array | undefined,
): Promise<void> {
  await storage.saveSettings({
    [keyToReplaceSetting(name)]: key === undefined ? '' : bytesToHex(key),
  })
}
