import { useEffect, useRef } from 'preact/hooks'
import { savePlainSecret } from '../account/home-secret.js'
import { dialogTranslations } from '../i18n/dialog-translations.js'
import type { AccountSession, PageController } from '../page.js'
import { NewPassphraseForm } from './new-passphrase.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

/** The settings section that sets or removes the passphrase that the page asks for when it opens. */
export function PassphraseLockSettings({
  page,
  session: { home, secret, isLocked },
}: {
  readonly page: PageController
  readonly session: AccountSession
}) {
  const labels = dialogTranslations.value.settings
  const task = useAsyncTaskState()
  const outcome = page.lockOutcome.value
  const section = useRef<HTMLDetailsElement>(null)
  // Setting a passphrase reopens the account, so this section scrolls into view to show the result.
  useEffect(() => {
    if (page.lockOutcome.peek() !== undefined) section.current?.scrollIntoView({ block: 'center' })
  }, [page])
  const failure = outcome?.kind === 'failed' ? labels.notLocked(outcome.problem) : undefined
  const unlock = () =>
    task.run(async () => {
      await savePlainSecret(home, secret)
      page.lockOutcome.value = undefined
      isLocked.value = false
    })
  return (
    <details ref={section} open={outcome !== undefined}>
      <summary>{labels.lock}</summary>
      <p>{labels.lockText}</p>
      <ErrorAlert text={task.problem ?? failure} />
      {outcome?.kind === 'gone' && <p role="alert">{labels.lockGone}</p>}
      {outcome?.kind === 'set' && (
        <p role="status" class="good">
          {labels.locked}
        </p>
      )}
      {isLocked.value ? (
        <button type="button" disabled={task.isRunning} onClick={unlock}>
          {labels.unlockNow}
        </button>
      ) : (
        <NewPassphraseForm
          action={labels.lockNow}
          isRunning={false}
          onChosen={(passphrase) => void page.lock(passphrase)}
        />
      )}
    </details>
  )
}
