/** Offers a full backup or the recovery phrase. It appears in the settings, and as a dialog that a reminder opens. */

import { words } from '../i18n/words.js'
import type { Session } from '../page.js'
import { BackupMaker } from './backup-maker.js'
import { Modal } from './modal.js'
import { StorageState } from './storage-state.js'

interface BackupProps {
  readonly session: Session
  /** Opens the dialog that shows the recovery phrase. */
  readonly onWords: () => void
}

export function Backup({ session, onWords }: BackupProps) {
  const said = words.value.settings
  return (
    <>
      <StorageState />
      <BackupMaker session={session} />
      <p>
        {said.wordsText}{' '}
        <button type="button" class="link" onClick={onWords}>
          {said.showWords}
        </button>
      </p>
    </>
  )
}

export function BackupWindow(props: BackupProps & { readonly onClose: () => void }) {
  const { backup } = words.value.settings
  return (
    <Modal title={backup} onClose={props.onClose}>
      <section aria-label={backup}>
        <Backup {...props} />
      </section>
    </Modal>
  )
}
