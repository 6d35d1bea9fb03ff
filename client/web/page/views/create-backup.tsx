import { signal, useSignal } from '@preact/signals'
import { dialogTranslations } from '../i18n/dialog-translations.js'
import type { AccountSession } from '../page.js'
import { saveBlobAsDownload } from '../save-blob.js'
import { NewPassphraseForm } from './new-passphrase.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

/** The number of backups made since the page was opened. */
export const backupsMade = signal(0)

/** The form that saves the whole home as an encrypted backup file. */
export function CreateBackupForm({ session }: { readonly session: AccountSession }) {
  const labels = dialogTranslations.value.settings
  const task = useAsyncTaskState()
  const saved = useSignal<string | undefined>(undefined)
  const createBackup = async (passphrase: string) => {
    saved.value = undefined
    const rookery = await session.account.rookery()
    // The key is read first, because a key that replaces it during the backup is not in the file.
    const key = await session.reminders.ownerKeyFingerprint()
    const parts: BlobPart[] = []
    for await (const part of rookery.backup(passphrase)) parts.push(part)
    // The Swedish locale formats the user's local date as YYYY-MM-DD.
    const day = new Intl.DateTimeFormat('sv').format()
    const file = `${rookery.name}-${day}.rookery-backup`
    saveBlobAsDownload(new Blob(parts), file)
    saved.value = file
    await session.reminders.recordBackupMade(key)
    backupsMade.value += 1
  }
  return (
    <>
      <p>{labels.backupText}</p>
      <ErrorAlert text={task.problem} />
      {/* This element is always rendered, so that screen readers announce its changes. */}
      <p role="status" class={saved.value === undefined ? 'answer' : 'good'}>
        {task.isRunning && labels.backupRunning}
        {saved.value !== undefined && labels.backupMade(saved.value)}
      </p>
      <NewPassphraseForm
        // The changing key clears the form after each backup.
        key={backupsMade.value}
        action={labels.makeBackup}
        isRunning={task.isRunning}
        onChosen={(passphrase) => void task.run(() => createBackup(passphrase))}
      />
    </>
  )
}
