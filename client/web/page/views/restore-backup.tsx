/**
 * The form that restores a name, its contacts and its messages from a backup made in a browser or on the command line.
 */

import { startupTranslations } from '../i18n/startup-translations.js'
import type { PageController } from '../page.js'
import { BackupFields } from './backup-fields.js'
import { confirmDeviceRemoval } from './confirm-device-removal.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

export function RestoreBackupForm({ page }: { readonly page: PageController }) {
  const { restoring } = startupTranslations.value
  const task = useAsyncTaskState()
  const restore = async (form: HTMLFormElement) => {
    const formData = new FormData(form)
    const file = formData.get('file')
    if (!(file instanceof File) || !(await confirmDeviceRemoval('backedUp'))) return
    await task.run(() => page.restore(file, String(formData.get('passphrase'))))
  }
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault()
        void restore(event.currentTarget)
      }}
    >
      <p>{restoring.text}</p>
      <BackupFields />
      <ErrorAlert text={task.problem} />
      {task.isRunning && <p role="status">{restoring.running}</p>}
      <button type="submit" disabled={task.isRunning}>
        {restoring.open}
      </button>
    </form>
  )
}
