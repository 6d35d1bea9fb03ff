/** The P-256 key that signs this node's replies to nymCHAT's clients. It is stored in the data directory. */
import { existsSync } from 'node:fs'
import type { Signer } from '../../proto/signatures/signatures.js'
import type { DataPaths } from '../keys/data-directory.js'
import { createKeyFile, openKeyFile } from '../keys/key-file.js'

/**
 * Opens the key, or creates it at the first start.
 * @throws KeyFileError with a message for the operator
 */
export function openReplyKey(
  { nymchatKey: path }: Pick<DataPaths, 'nymchatKey'>,
  passphrase?: Uint8Array,
): Signer {
  if (existsSync(path)) return openKeyFile(path, 'nymchat key', passphrase)
  return createKeyFile(path, 'nymchat key', passphrase)
}
