/** Offers a full backup or the recovery phrase. It appears in the settings, and as a dialog that a reminder opens. */

import { dialogTranslations } from '../i18n/dialog-translations.js'
import type { AccountSession } from '../page.js'
import { CreateBackupForm } from './create-backup.js'
import { Modal } from './modal.js'
import { PersistentStorageStatus } from './storage-state.js'

interface BackupProps {
  readonly session: AccountSession
  /** Opens the dialog that shows the recovery phrase. */
  readonly onShowPhrase: () => void
}

export function BackupSection({ session, onShowPhrase }: BackupProps) {
  const labels = dialogTranslations.value.settings
  return (
    <>
      <PersistentStorageStatus />
      <CreateBackupForm session={session} />
      <p>
        {labels.wordsText}{' '}
        <button type="button" class="link" onClick={onShowPhrase}>
          {labels.showWords}
        </button>
      </p>
    </>
  )
}

export function BackupDialog(props: BackupProps & { readonly onClose: () => void }) {
  const { backup } = dialogTranslations.value.settings
  return (
    <Modal title={backup} onClose={props.onClose}>
      <section aria-label={backup}>
        <BackupSection {...props} />
      </section>
    </Modal>
  )
}
