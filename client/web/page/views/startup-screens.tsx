/**
 * The screens that can precede the chat: the invite is missing, another tab is open, a passphrase is needed, the home
 * is being locked, or the browser has deleted the keys.
 */

import { startupTranslations } from '../i18n/startup-translations.js'
import { translations } from '../i18n/translations.js'
import type { PageController } from '../page.js'
import { AboutRookeryIntro } from './about.js'
import { ConfirmButton } from './confirm-button.js'
import { createSubmitHandler } from './form.js'
import { lazyComponent } from './lazy-component.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

const RestoreBackupForm = lazyComponent(
  async () => (await import('./restore-backup.js')).RestoreBackupForm,
)

export function EnterInviteScreen({
  page,
  problem,
}: {
  readonly page: PageController
  readonly problem: string | undefined
}) {
  const { uninvited } = startupTranslations.value
  return (
    <main class="card">
      <AboutRookeryIntro />
      <h1>{uninvited.title}</h1>
      <form onSubmit={createSubmitHandler(({ invite }) => page.join(invite ?? ''))}>
        <label>
          {uninvited.text}
          <textarea
            name="invite"
            rows={4}
            required
            spellcheck={false}
            aria-label={uninvited.invite}
          />
        </label>
        <ErrorAlert text={problem} />
        <button type="submit" class="primary">
          {uninvited.join}
        </button>
      </form>
    </main>
  )
}

export function OtherTabScreen({ page }: { readonly page: PageController }) {
  const { elsewhere } = startupTranslations.value
  return (
    <main class="card">
      <h1>{elsewhere.title}</h1>
      <p>{elsewhere.text}</p>
      <button type="button" class="primary" onClick={() => page.takeOverFromOtherTab()}>
        {elsewhere.here}
      </button>
    </main>
  )
}

export function UnlockScreen({
  page,
  isWrong,
}: {
  readonly page: PageController
  readonly isWrong: boolean
}) {
  const { locked } = startupTranslations.value
  const task = useAsyncTaskState()
  return (
    <main class="card">
      <h1>{locked.title}</h1>
      <form
        onSubmit={createSubmitHandler(({ passphrase }) =>
          task.run(() => page.unlock(passphrase ?? '')),
        )}
      >
        <label>
          {locked.passphrase}
          <input type="password" name="passphrase" required autocomplete="current-password" />
        </label>
        {isWrong && !task.isRunning && <p role="alert">{locked.wrong}</p>}
        {task.isRunning && <p role="status">{translations.value.opening}</p>}
        <button type="submit" class="primary" disabled={task.isRunning}>
          {locked.open}
        </button>
      </form>
      <ConfirmButton
        question={locked.forgotText}
        action={locked.anew}
        isDisabled={task.isRunning}
        onConfirm={() => task.run(() => page.deleteLockedHomeAndRestart())}
      >
        {locked.forgot}
      </ConfirmButton>
    </main>
  )
}

/** The screen shown while the home is re-encrypted. `share` is the progress, from 0 to 1. */
export function ReencryptionProgressScreen({ share }: { readonly share: number }) {
  const { locking } = startupTranslations.value
  return (
    <main class="card">
      <h1>{locking.title}</h1>
      <p>{locking.text}</p>
      <progress aria-label={locking.title} {...(share > 0 && { value: share })} />
    </main>
  )
}

export function DataLostScreen({
  page,
  name,
}: {
  readonly page: PageController
  readonly name: string
}) {
  const { lost } = startupTranslations.value
  return (
    <main class="card">
      <h1>{lost.title(name)}</h1>
      <p>{lost.text}</p>
      <h2>{startupTranslations.value.restoring.title}</h2>
      <RestoreBackupForm page={page} />
      <button type="button" onClick={() => page.restartWithEmptyHome(name)}>
        {lost.words}
      </button>
      <button type="button" onClick={() => page.restartWithEmptyHome()}>
        {lost.anew}
      </button>
    </main>
  )
}
