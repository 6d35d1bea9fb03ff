/** Makes a backup of an open home. It works alike for a home on disk, in a browser and in memory. */

import { portableSignatures } from '../../../proto/signatures/portable-signatures.js'
import { loadStoredChain } from '../../core/nodes/verified-answers.js'
import { NothingSavedError } from '../../messaging/store/message-store.js'
import { streamBackupPartsOf } from '../../store/backup.js'
import { type BackupPart, encodeVerifiedBackup } from '../../store/backup-content.js'
import { sealBackupWith } from '../../store/backup-format.js'
import { HomeError } from '../../store/errors.js'
import { migrateReadMarks } from '../messenger/migrate-read-marks.js'
import type { HomeStorage } from './storage-location.js'

/** Yields the content of a backup, reading each part from storage on demand. */
export async function* streamBackupParts(
  storage: HomeStorage,
): AsyncGenerator<BackupPart, void, undefined> {
  storage.checkIntegrity?.()
  // Manifests are not sealed, so only their signatures reveal damage, with which a restored home could never connect.
  const [genesis] = await storage.memory.loadManifests()
  if (genesis)
    await loadStoredChain(storage.memory, genesis.manifest.federationId, portableSignatures)
  for (const { name, publicKey } of await storage.keys.list()) {
    await migrateReadMarks(storage, name, await storage.messages(name, publicKey)).catch(
      ignoreDiskFull,
    )
  }
  yield* streamBackupPartsOf(storage, Date.now())
}

/**
 * Ignores the error of a full disk, which is when a backup is needed most. At worst, some messages count as unread in
 * the restored home.
 */
function ignoreDiskFull(error: unknown): void {
  if (!(error instanceof NothingSavedError)) throw error
}

/**
 * Yields the bytes of the encrypted backup file.
 * @throws HomeError `passphrase` if the passphrase is empty
 */
export async function* streamEncryptedBackup(
  storage: HomeStorage,
  passphrase: string,
): AsyncGenerator<Uint8Array<ArrayBuffer>, void, undefined> {
  if (passphrase === '') throw new HomeError('passphrase', 'The passphrase is empty.')
  const file = sealBackupWith(
    storage.cipher,
    encodeVerifiedBackup(streamBackupParts(storage)),
    passphrase,
  )
  // Copy each chunk, because a Blob accepts only arrays that are backed by a plain ArrayBuffer.
  for await (const chunk of file) yield new Uint8Array(chunk)
}
