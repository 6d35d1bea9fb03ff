/** `restoreHome` in a page: a new home in this browser from a backup. */
import { text } from '../../../proto/basics/input-kinds.js'
import type { ScryptCost } from '../../store/cipher.js'
import { portableCipher } from '../../store/portable-sealing.js'
import { takeInput, takeOptions } from '../checked-calls.js'
import type { BackupFile, RestoredHome } from '../homes/restoring.js'
import { restoringOptions } from '../option-kinds.js'
import { makePageHomeWhole } from './home.js'

/** The new home that `restoreHome` makes in this browser. */
export interface RestorePageOptions {
  /** A name under which there is no home in this browser yet. */
  readonly home: string
  /** Of the new home. */
  readonly passphrase: string
  /** As that of `PageOptions`. */
  readonly scryptCost?: ScryptCost | undefined
}

const optionKinds = restoringOptions(text)

/**
 * Makes a home from a backup: whole, or not at all. `openRookery` opens it, without an invite.
 * @param file as an `<input type="file">` gives it
 * @throws HomeError `exists` (there is one), `passphrase` (the backup has another one, or the new one is empty),
 *   `backup` (the file is none, damaged or cut off), `locked` (another page has a home of this name open)
 */
export async function restoreHome(
  options: RestorePageOptions,
  file: BackupFile,
  backupPassphrase: string,
): Promise<RestoredHome> {
  const { home, passphrase, scryptCost } = takeOptions(optionKinds, options, 'restoreHome()')
  takeInput(text, home, 'The home that restoreHome() makes')
  takeInput(text, passphrase, 'The passphrase of the new home')
  takeInput(text, backupPassphrase, 'The passphrase of the backup')
  // Few visits restore a backup, so a page's first load leaves this code out.
  const [{ restoredFrom }, { restore }] = await Promise.all([
    import('../homes/restoring.js'),
    import('../../store/restoring.js'),
  ])
  return restoredFrom(portableCipher, file, backupPassphrase, (parts) => {
    const options = { name: home, passphrase, scryptCost }
    return makePageHomeWhole(options, (place) => restore(place, parts))
  })
}
