/** What is open, as a backup: the same for a home on disk, one in a browser, and one in memory. */
import { NothingSavedError } from '../../messaging/store/message-store.js'
import { backupOf } from '../../store/backup.js'
import { type BackupPart, encodeBackup } from '../../store/backup-content.js'
import { sealBackupBy } from '../../store/backup-format.js'
import { HomeError } from '../../store/errors.js'
import { takeOverMarks } from '../messenger/former-read-marks.js'
import type { Place } from './storage-location.js'

/** All that a backup made now holds, read as it is asked for. */
export async function* backupParts(place: Place): AsyncGenerator<BackupPart, void, undefined> {
  for (const { name, publicKey } of await place.keys.list()) {
    await takeOverMarks(place, name, await place.messages(name, publicKey)).catch(onlyNoRoom)
  }
  yield* backupOf(place, Date.now())
}

/** A full disk is when a backup is needed most: then at worst some messages count as new where it is opened. */
function onlyNoRoom(error: unknown): void {
  if (!(error instanceof NothingSavedError)) throw error
}

/** The backup as a file. @throws HomeError `passphrase`: it is empty */
export async function* backupFile(
  place: Place,
  passphrase: string,
): AsyncGenerator<Uint8Array<ArrayBuffer>, void, undefined> {
  if (passphrase === '') throw new HomeError('passphrase', 'The passphrase is empty.')
  const file = sealBackupBy(place.cipher, encodeBackup(backupParts(place)), passphrase)
  // A Blob takes no others.
  for await (const piece of file) yield new Uint8Array(piece)
}
