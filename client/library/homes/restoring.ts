/** From the file of a backup to a new home: what `restoreHome` does alike in Node.js and in pages. */

import { chunksOf } from '../../../proto/basics/stream-chunks.js'
import { type BackupPart, decodeBackup } from '../../store/backup-content.js'
import { readBackupBy } from '../../store/backup-format.js'
import type { Cipher } from '../../store/cipher.js'
import { HomeError } from '../../store/errors.js'
import { openedBy, type Passphrase } from '../../store/passphrase.js'
import type { NewDevice, Restored } from '../../store/restoring.js'

/** A backup as a program has it: a file of a page (a Blob), all of its bytes, or bytes as they come. */
export type BackupFile = Blob | Uint8Array | AsyncIterable<Uint8Array>

/**
 * A home that was made from a backup. It is a new device of each of its names, and their registrations list the former ones.
 */
export interface RestoredHome {
  /** When the backup was made, ms since 1970. */
  readonly madeAtMs: number
  /**
   * One for each name. Where `isOwned`, `replaceDevices` of the opened home lets it take the place of the `former` ones;
   * otherwise the device that has the owner key has to add it.
   */
  readonly devices: readonly NewDevice[]
  /** How many are here to be read. */
  readonly messages: number
  /** Names at nymCHAT servers, which the command line can use. */
  readonly nymchatNames: readonly { readonly name: string; readonly server: string }[]
}

const what = 'This file'

/**
 * @param make makes the home whole, or not at all when the parts end with an error
 * @throws HomeError `passphrase` (the backup has another one), `backup` (it is none, damaged or cut off)
 */
export async function restoredFrom(
  cipher: Cipher,
  file: BackupFile,
  passphrase: string,
  make: (parts: AsyncIterable<BackupPart>) => Promise<Restored>,
): Promise<RestoredHome> {
  const bytes = bytesOf(file)
  try {
    const backup = await readBackupBy(cipher, bytes, what)
    const content = await backup.open(passphrase)
    const { facts, devices, messages } = await make(decodeBackup(backup.format, content, what))
    const nymchatNames = facts.nymchat.map(({ name, server }) => ({ name, server }))
    return { madeAtMs: facts.madeAtMs, devices, messages, nymchatNames }
  } finally {
    await bytes.return()
  }
}

/**
 * The private owner keys of a name that a backup has.
 * @throws HomeError as `restoredFrom`
 */
export async function ownerKeysIn(
  cipher: Cipher,
  file: BackupFile,
  passphrase: string | Passphrase,
  name: string,
): Promise<readonly Uint8Array[]> {
  const bytes = bytesOf(file)
  try {
    const backup = await readBackupBy(cipher, bytes, what)
    const content = await openedBy(passphrase, (text) => backup.open(text))
    const parts = decodeBackup(backup.format, content, what)
    for await (const part of parts) {
      if (!('facts' in part)) break
      const ofName = part.facts.ownerKeys.filter((one) => one.name === name)
      return ofName.map(({ privateKey }) => privateKey)
    }
    return []
  } finally {
    await bytes.return()
  }
}

/** Closes the file when it ends, or is ended. @throws HomeError `backup` */
async function* bytesOf(file: BackupFile): AsyncGenerator<Uint8Array, void, undefined> {
  try {
    if (file instanceof Uint8Array) yield file
    else if (file instanceof Blob) yield* chunksOf(file.stream())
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
