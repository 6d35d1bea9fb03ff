/** Encrypts and decrypts backup files (see `backup-format.ts`) with the native cipher of Node.js. */
import { readBackupWith, type SealedBackup, sealBackupWith } from './backup-format.js'
import type { ScryptCost } from './cipher.js'
import { cipherWithAbortableKdf } from './sealing.js'

/**
 * Encrypts a backup like `sealBackupWith`.
 * @throws ClientError `aborted` if the signal aborts during the key derivation
 */
export function encryptBackupStream(
  content: AsyncIterable<Uint8Array>,
  passphrase: string,
  cost?: ScryptCost,
  signal?: AbortSignal,
): AsyncGenerator<Uint8Array, void, undefined> {
  return sealBackupWith(cipherWithAbortableKdf(signal), content, passphrase, cost)
}

/**
 * Reads the header of a backup like `readBackupWith`.
 * @throws ClientError `aborted` if the signal aborts during the key derivation
 */
export function readSealedBackupHeader(
  file: AsyncIterable<Uint8Array>,
  label: string,
  signal?: AbortSignal,
): Promise<SealedBackup> {
  return readBackupWith(cipherWithAbortableKdf(signal), file, label)
}
