/**
 * The form that restores a name, its contacts and its messages from a backup made in a browser or on the command line.
 */

import { translations } from '../i18n/translations.js'
import type { Page } from '../page.js'
import { Problem } from './problem.js'
import { useTask } from './use-task.js'

export function RestoreBackup({ page }: { readonly page: Page }) {
  const { restoring } = translations.value
  const task = useTask()
  const restore = (form: HTMLFormElement) => {
    const formData = new FormData(form)
    const file = formData.get('file')
    if (!(file instanceof File)) return
    void task.run(() => page.restore(file, String(formData.get('passphrase'))))
  }
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault()
        restore(event.currentTarget)
      }}
    >
      <h2>{restoring.title}</h2>
      <p>{restoring.text}</p>
      <label>
        {restoring.file}
        <input type="file" name="file" required />
      </label>
      <label>
        {restoring.passphrase}
        <input type="password" name="passphrase" required autocomplete="off" />
      </label>
      <Problem text={task.problem} />
      {task.isRunning && <p role="status">{restoring.running}</p>}
      <button type="submit" disabled={task.isRunning}>
        {restoring.open}
      </button>
    </form>
  )
}
