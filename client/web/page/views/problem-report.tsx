/** Creates a diagnostic report for a person who helps the user. The user sees all of it, and decides who gets it. */
import { useState } from 'preact/hooks'
import { reportTranslations } from '../i18n/report-translations.js'
import type { AccountSession } from '../page.js'
import { ConnectionCheckButton } from './connection-check-button.js'
import { CopyButton } from './copy-button.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

export function ProblemReportSection({ session }: { readonly session: AccountSession }) {
  const labels = reportTranslations.value
  const [text, setText] = useState<string | undefined>(undefined)
  const { run, isRunning, problem } = useAsyncTaskState()
  const createReport = () =>
    run(async () => setText((await (await session.account.rookery()).report()).text))
  return (
    <section aria-label={labels.title}>
      <h3>{labels.title}</h3>
      <p>{labels.text}</p>
      {text !== undefined && (
        <>
          <pre class="code report">{text}</pre>
          {/* The key resets the button's "Copied" state for each new report. */}
          <CopyButton key={text} text={text} />
        </>
      )}
      <div class="buttons">
        <button type="button" disabled={isRunning} onClick={createReport}>
          {labels.show}
        </button>
        <ConnectionCheckButton />
      </div>
      {isRunning && <p role="status">{labels.making}</p>}
      <ErrorAlert text={problem} />
    </section>
  )
}
