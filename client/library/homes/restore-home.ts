/** Implements `restoreHome` for Node.js: creates a new home on disk from a backup, as `rookery import` does. */
import { resolve } from 'node:path'
import { text, textOrCallback } from '../../../proto/basics/input-kinds.js'
import type { BackupPart } from '../../store/backup-content.js'
import type { ScryptCost } from '../../store/cipher.js'
import { expectNoHome, makeHomeWhole, openHome } from '../../store/home.js'
import { type Restored, restore } from '../../store/restoring.js'
import type { PassphraseSource } from '../../store/sealed-keys.js'
import { nativeCipher } from '../../store/sealing.js'
import { takeInput, takeOptions } from '../checked-calls.js'
import { restoringOptions } from '../option-kinds.js'
import { type BackupFile, type RestoredHome, restoredFrom } from './restoring.js'

/** Options of `restoreHome`, which describe the new home. */
export interface RestoreOptions {
  /** The folder for the new home. It must not contain a home yet. */
  readonly home: string
  /** The passphrase of the new home, or a function that returns it. */
  readonly passphrase: string | PassphraseSource
  /**
   * The scrypt parameters of the new home, which set the cost of guessing its passphrase. A low cost is enough for a
   * passphrase that cannot be guessed, such as 32 random bytes.
   */
  readonly scryptCost?: ScryptCost | undefined
}

const optionKinds = restoringOptions(textOrCallback)

/**
 * Creates a home from a backup. If it fails, it leaves no partial home behind. `openRookery` can then open the home
 * without an invite.
 * @throws HomeError `exists` (the folder already has a home), `passphrase` (the backup's passphrase is wrong, or the
 *   new one is empty), `backup` (the file is not a backup, or is damaged or truncated), `permissions`
 */
export async function restoreHome(
  options: RestoreOptions,
  file: BackupFile,
  backupPassphrase: string,
): Promise<RestoredHome> {
  const { home, passphrase, scryptCost } = takeOptions(optionKinds, options, 'restoreHome()')
  takeInput(text, home, 'The home that restoreHome() makes')
  takeInput(textOrCallback, passphrase, 'The passphrase of the new home')
  takeInput(text, backupPassphrase, 'The passphrase of the backup')
  const folder = resolve(home)
  expectNoHome(folder)
  return restoredFrom(nativeCipher, file, backupPassphrase, (parts) => {
    const given = async (isNew: boolean) =>
      typeof passphrase === 'function' ? passphrase(isNew) : passphrase
    return makeRestoredHome({ folder, passphrase: given, scryptCost }, parts)
  })
}

export interface NewHome {
  readonly folder: string
  readonly passphrase: PassphraseSource
  /** The scrypt parameters of the new home, as in `RestoreOptions`. */
  readonly scryptCost?: ScryptCost | undefined
  readonly signal?: AbortSignal
}

/**
 * Creates a home from the decoded parts of a backup. If it fails, it leaves no partial home behind.
 * @throws The same HomeErrors as `restoreHome`.
 */
export function makeRestoredHome(
  { folder, passphrase, scryptCost, signal }: NewHome,
  parts: AsyncIterable<BackupPart>,
): Promise<Restored> {
  return makeHomeWhole(folder, async (inside) => {
    const made = openHome({
      folder: inside,
      create: true,
      passphrase,
      signal,
      ...(scryptCost && { scryptCost }),
    })
    try {
      await made.keys.unlock()
      return await restore(made, parts)
    } finally {
      made.close()
    }
  })
}
