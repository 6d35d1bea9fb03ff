/** Reads a backup file for `restoreHome`. Node.js and browsers share this code. */

import { iterateStreamChunks } from '../../../proto/basics/stream-chunks.js'
import { type BackupPart, decodeBackup } from '../../store/backup-content.js'
import { readBackupWith } from '../../store/backup-format.js'
import type { Cipher } from '../../store/cipher.js'
import { HomeError } from '../../store/errors.js'
import { type PassphraseReadings, tryEachPassphraseReading } from '../../store/passphrase.js'
import type { NewDevice, RestoreResult } from '../../store/restore.js'

/**
 * The content of a backup file: a Blob (such as a file that the user has chosen in a page), a byte array, or a stream
 * of bytes.
 */
export type BackupFile = Blob | Uint8Array | AsyncIterable<Uint8Array>

/**
 * The result of `restoreHome`. The restored home is a new device for each of its names, and their registrations still
 * list the former devices.
 */
export interface RestoredHome {
  /** When the backup was made, in milliseconds since 1970. */
  readonly madeAtMs: number
  /**
   * The new device for each name. If `isOwned` is true, `replaceDevices` on the opened home registers it in place of
   * the `former` devices. Otherwise the device with the owner key must add it.
   */
  readonly devices: readonly NewDevice[]
  /** The number of restored messages. */
  readonly messages: number
  /** The restored names at nymCHAT servers, which the command line can use. */
  readonly nymchatNames: readonly { readonly name: string; readonly server: string }[]
}

const fileLabel = 'This file'

/**
 * Decrypts a backup, and passes its parts to `createHome`.
 * @param createHome Creates the home. If reading the parts fails, it must leave no partial home behind.
 * @throws HomeError `passphrase` (the passphrase is wrong), `backup` (the file is not a backup, or is damaged or
 *   truncated)
 */
export async function restoreFromBackup(
  cipher: Cipher,
  file: BackupFile,
  passphrase: string,
  createHome: (parts: AsyncIterable<BackupPart>) => Promise<RestoreResult>,
): Promise<RestoredHome> {
  const bytes = streamBackupFileBytes(file)
  try {
    const backup = await readBackupWith(cipher, bytes, fileLabel)
    const content = await backup.open(passphrase)
    const { facts, devices, messages } = await createHome(
      decodeBackup(backup.format, content, fileLabel),
    )
    const nymchatNames = facts.nymchat.map(({ name, server }) => ({ name, server }))
    return { madeAtMs: facts.madeAtMs, devices, messages, nymchatNames }
  } finally {
    await bytes.return()
  }
}

/**
 * Returns the private owner keys that a backup has for a name.
 * @throws The same HomeErrors as `restoreFromBackup`.
 */
export async function readOwnerKeys(
  cipher: Cipher,
  file: BackupFile,
  passphrase: string | PassphraseReadings,
  name: string,
): Promise<readonly Uint8Array[]> {
  const bytes = streamBackupFileBytes(file)
  try {
    const backup = await readBackupWith(cipher, bytes, fileLabel)
    const content = await tryEachPassphraseReading(passphrase, (text) => backup.open(text))
    const parts = decodeBackup(backup.format, content, fileLabel)
    for await (const part of parts) {
      if (!('facts' in part)) break
      const keysOfName = part.facts.ownerKeys.filter((one) => one.name === name)
      return keysOfName.map(({ privateKey }) => privateKey)
    }
    return []
  } finally {
    await bytes.return()
  }
}

/**
 * Yields the bytes of a backup file, and closes the file at the end or when the caller stops early.
 * @throws HomeError `backup`
 */
async function* streamBackupFileBytes(
  file: BackupFile,
): AsyncGenerator<Uint8Array, void, undefined> {
  try {
    if (file instanceof Uint8Array) yield file
    else if (file instanceof Blob) yield* iterateStreamChunks(file.stream())
    else {
      for await (const bytes of file) {
        if (!(bytes instanceof Uint8Array)) throw new TypeError('it does not contain bytes.')
        yield bytes
      }
    }
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause)
    throw new HomeError('backup', `The backup cannot be read: ${reason}`, { cause })
  }
}
