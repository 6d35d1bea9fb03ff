/** Implements `restoreHome` for web pages: creates a new home in this browser from a backup. */
import { text } from '../../../proto/basics/input-validators.js'
import type { ScryptCost } from '../../store/cipher.js'
import { portableCipher } from '../../store/portable-sealing.js'
import type { BackupFile, RestoredHome } from '../homes/read-backup.js'
import { restoreOptionsSchema } from '../option-schemas.js'
import { validateArgument, validateOptions } from '../validate-calls.js'
import { createPageHomeAtomically } from './home.js'

/** Options of `restoreHome` in a browser, which describe the new home. */
export interface RestorePageOptions {
  /** The name of the new home. This browser must not have a home of that name yet. */
  readonly home: string
  /** The passphrase of the new home. */
  readonly passphrase: string
  /** The scrypt parameters of the new home, as in `PageOptions`. */
  readonly scryptCost?: ScryptCost | undefined
}

const optionKinds = restoreOptionsSchema(text)

/**
 * Creates a home in this browser from a backup, such as a file from an `<input type="file">`. If it fails, it leaves no
 * partial home behind. `openRookery` can then open the home without an invite.
 * @throws HomeError `exists` (the home already exists), `passphrase` (the backup's passphrase is wrong, or the new one
 *   is empty), `backup` (the file is not a backup, or is damaged or truncated), `locked` (another page has a home of
 *   this name open)
 */
export async function restoreHome(
  options: RestorePageOptions,
  file: BackupFile,
  backupPassphrase: string,
): Promise<RestoredHome> {
  const { home, passphrase, scryptCost } = validateOptions(optionKinds, options, 'restoreHome()')
  validateArgument(text, home, 'The home that restoreHome() makes')
  validateArgument(text, passphrase, 'The passphrase of the new home')
  validateArgument(text, backupPassphrase, 'The passphrase of the backup')
  // Few visits restore a backup, so a page's first load leaves this code out.
  const [{ restoreFromBackup }, { restoreHomeFromBackup }] = await Promise.all([
    import('../homes/read-backup.js'),
    import('../../store/restore.js'),
  ])
  return restoreFromBackup(portableCipher, file, backupPassphrase, (parts) => {
    const options = { name: home, passphrase, scryptCost }
    return createPageHomeAtomically(options, (storage) => restoreHomeFromBackup(storage, parts))
  })
}
