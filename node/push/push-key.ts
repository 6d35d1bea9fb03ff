/** The VAPID key by which push services identify this node. It is stored in the data directory. */
import { createECDH } from 'node:crypto'
import { existsSync } from 'node:fs'
import type { DataPaths } from '../keys/data-directory.js'
import { createKeyFile, openKeyFileWithSeed } from '../keys/key-file.js'

export interface PushKey {
  /** The P-256 public key in uncompressed SEC1 form, 65 bytes. */
  readonly publicKey: Uint8Array
  readonly privateKey: Uint8Array
}

/**
 * Opens the key, or creates it at the first start. The key is useful only with the push addresses registered for it, so
 * it is left out of backups, as they are.
 * @throws KeyFileError with a message for the operator
 */
export function openPushKey(
  { pushKey: path }: Pick<DataPaths, 'pushKey'>,
  passphrase?: Uint8Array,
): PushKey {
  if (!existsSync(path)) createKeyFile(path, 'push key', passphrase)
  const { seed: privateKey } = openKeyFileWithSeed(path, 'push key', passphrase)
  const pair = createECDH('prime256v1')
  pair.setPrivateKey(privateKey)
  return { publicKey: new Uint8Array(pair.getPublicKey()), privateKey }
}
