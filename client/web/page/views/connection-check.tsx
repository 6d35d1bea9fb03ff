/** The dialog that checks each step of the connection. Closing it stops the check. */
import { useEffect, useState } from 'preact/hooks'
import {
  type ConnectionCheck,
  type Diagnosis,
  diagnoseConnection,
} from '../../../library/browser.js'
import type { Account } from '../account/account.js'
import { connectionCheckTranslations } from '../i18n/connection-check-translations.js'
import { errorDisplayText } from '../i18n/translations.js'
import { CopyButton } from './copy-button.js'
import { Modal } from './modal.js'
import { ErrorAlert } from './problem.js'

interface DialogProps {
  readonly account: Account
  readonly onClose: () => void
}

export function ConnectionCheckDialog({ account, onClose }: DialogProps) {
  const labels = connectionCheckTranslations.value
  const [run, setRun] = useState(0)
  return (
    <Modal title={labels.title} onClose={onClose}>
      <p>{labels.text}</p>
      <CheckRun key={run} account={account} onRepeat={() => setRun(run + 1)} />
    </Modal>
  )
}

function CheckRun({
  account,
  onRepeat,
}: {
  readonly account: Account
  readonly onRepeat: () => void
}) {
  const labels = connectionCheckTranslations.value
  const [checks, setChecks] = useState<readonly ConnectionCheck[]>([])
  const [diagnosis, setDiagnosis] = useState<Diagnosis | undefined>(undefined)
  const [problem, setProblem] = useState<string | undefined>(undefined)
  useEffect(() => {
    const stopping = new AbortController()
    diagnoseConnection({
      ...account.connectionSettings,
      signal: stopping.signal,
      onCheck: (check) => setChecks((earlier) => [...earlier, check]),
    }).then(setDiagnosis, (error: unknown) => setProblem(errorDisplayText(error)))
    return () => stopping.abort()
  }, [account])
  const outcome = diagnosis?.ok ? labels.passed : labels.failed
  return (
    <>
      {problem === undefined && <p role="status">{diagnosis ? outcome : labels.running}</p>}
      <ol class="checks">
        {checks.map((check) => (
          <CheckRow key={labels.label(check)} check={check} />
        ))}
      </ol>
      <ErrorAlert text={problem} />
      {(diagnosis ?? problem) && (
        <div class="buttons">
          {diagnosis && <CopyButton text={diagnosis.text} />}
          <button type="button" onClick={onRepeat}>
            {labels.again}
          </button>
        </div>
      )}
    </>
  )
}

function CheckRow({ check }: { readonly check: ConnectionCheck }) {
  const { label, statuses, advice } = connectionCheckTranslations.value
  const { status, ms, code, detail } = check
  return (
    <li data-status={status}>
      <strong>{label(check)}</strong>
      <span>{ms === undefined ? statuses[status] : `${statuses[status]}, ${ms} ms`}</span>
      {code !== undefined && code !== 'earlier-failure' && <p>{advice(check)}</p>}
      {code !== undefined && detail !== undefined && <small lang="en">{detail}</small>}
    </li>
  )
}
