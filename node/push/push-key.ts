/** The key by which the makers of browsers know this node, in its data directory. */
import { createECDH } from 'node:crypto'
import { existsSync } from 'node:fs'
import type { DataPaths } from '../keys/data-directory.js'
import { createKeyFile, openKeyFileWithSeed } from '../keys/key-file.js'

export interface PushKey {
  /** P-256, SEC1 uncompressed: 65 bytes. */
  readonly publicKey: Uint8Array
  readonly privateKey: Uint8Array
}

/**
 * Opens the key, or makes it at the first start. Without it no page can be rung that has left its address here, so it is in
 * no backup, as these addresses are in none.
 * @throws KeyFileError, in words for the operator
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
