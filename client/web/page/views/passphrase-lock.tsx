import { useEffect, useRef } from 'preact/hooks'
import { savePlainSecret } from '../account/home-secret.js'
import { words } from '../i18n/words.js'
import type { Page, Session } from '../page.js'
import { NewPassphrase } from './new-passphrase.js'
import { Problem } from './problem.js'
import { useTask } from './use-task.js'

/** The settings section that sets or removes the passphrase that the page asks for when it opens. */
export function PassphraseLock({
  page,
  session: { home, secret, isLocked },
}: {
  readonly page: Page
  readonly session: Session
}) {
  const said = words.value.settings
  const task = useTask()
  const outcome = page.lockOutcome.value
  const part = useRef<HTMLDetailsElement>(null)
  // Setting a passphrase reopens the account, so this section scrolls into view to show the result.
  useEffect(() => {
    if (page.lockOutcome.peek() !== undefined) part.current?.scrollIntoView({ block: 'center' })
  }, [page])
  const failure = outcome?.kind === 'failed' ? said.notLocked(outcome.problem) : undefined
  const unlock = () =>
    task.run(async () => {
      await savePlainSecret(home, secret)
      page.lockOutcome.value = undefined
      isLocked.value = false
    })
  return (
    <details ref={part} open={outcome !== undefined}>
      <summary>{said.lock}</summary>
      <p>{said.lockText}</p>
      <Problem text={task.problem ?? failure} />
      {outcome?.kind === 'gone' && <p role="alert">{said.lockGone}</p>}
      {outcome?.kind === 'set' && (
        <p role="status" class="good">
          {said.locked}
        </p>
      )}
      {isLocked.value ? (
        <button type="button" disabled={task.isRunning} onClick={unlock}>
          {said.unlockNow}
        </button>
      ) : (
        <NewPassphrase
          action={said.lockNow}
          isRunning={false}
          onChosen={(passphrase) => void page.lock(passphrase)}
        />
      )}
    </details>
  )
}
