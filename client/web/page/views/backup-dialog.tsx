/** Offers a full backup or the recovery phrase. It appears in the settings, and as a dialog that a reminder opens. */

import { translations } from '../i18n/translations.js'
import type { Session } from '../page.js'
import { CreateBackup } from './create-backup.js'
import { Modal } from './modal.js'
import { StorageState } from './storage-state.js'

interface BackupProps {
  readonly session: Session
  /** Opens the dialog that shows the recovery phrase. */
  readonly onShowPhrase: () => void
}

export function BackupSection({ session, onShowPhrase: onWords }: BackupProps) {
  const labels = translations.value.settings
  return (
    <>
      <StorageState />
      <CreateBackup session={session} />
      <p>
        {labels.wordsText}{' '}
        <button type="button" class="link" onClick={onWords}>
          {labels.showWords}
        </button>
      </p>
    </>
  )
}

export function BackupDialog(props: BackupProps & { readonly onClose: () => void }) {
  const { backup } = translations.value.settings
  return (
    <Modal title={backup} onClose={props.onClose}>
      <section aria-label={backup}>
        <BackupSection {...props} />
      </section>
    </Modal>
  )
}
