/** Implements `restoreHome` for Node.js: creates a new home on disk from a backup, as `rookery import` does. */
import { resolve } from 'node:path'
import { text, textOrCallback } from '../../../proto/basics/input-validators.js'
import type { BackupPart } from '../../store/backup-content.js'
import type { ScryptCost } from '../../store/cipher.js'
import { assertNoHome, createHomeAtomically, openHome } from '../../store/home.js'
import { type RestoreResult, restoreHomeFromBackup } from '../../store/restore.js'
import type { PassphraseSource } from '../../store/sealed-keys.js'
import { nativeCipher } from '../../store/sealing.js'
import { restoreOptionsSchema } from '../option-schemas.js'
import { validateArgument, validateOptions } from '../validate-calls.js'
import { type BackupFile, type RestoredHome, restoreFromBackup } from './read-backup.js'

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

const optionKinds = restoreOptionsSchema(textOrCallback)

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
  const { home, passphrase, scryptCost } = validateOptions(optionKinds, options, 'restoreHome()')
  validateArgument(text, home, 'The home that restoreHome() makes')
  validateArgument(textOrCallback, passphrase, 'The passphrase of the new home')
  validateArgument(text, backupPassphrase, 'The passphrase of the backup')
  const folder = resolve(home)
  assertNoHome(folder)
  return restoreFromBackup(nativeCipher, file, backupPassphrase, (parts) => {
    const getPassphrase = async (isNew: boolean) =>
      typeof passphrase === 'function' ? passphrase(isNew) : passphrase
    return makeRestoredHome({ folder, passphrase: getPassphrase, scryptCost }, parts)
  })
}

export interface NewHomeOptions {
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
  { folder, passphrase, scryptCost, signal }: NewHomeOptions,
  parts: AsyncIterable<BackupPart>,
): Promise<RestoreResult> {
  return createHomeAtomically(folder, async (temporaryFolder) => {
    const home = openHome({
      folder: temporaryFolder,
      create: true,
      passphrase,
      signal,
      ...(scryptCost && { scryptCost }),
    })
    try {
      await home.keys.unlock()
      return await restoreHomeFromBackup(home, parts)
    } finally {
      home.close()
    }
  })
}
