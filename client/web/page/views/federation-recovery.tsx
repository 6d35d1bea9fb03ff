/** The banner and the dialogs with which the user decides about a recovery of the federation. */
import { useEffect, useState } from 'preact/hooks'
import type {
  FederationRecoveries,
  FederationRecovery,
  FederationRecoveryStatus,
  NameConflict,
} from '../../../library/browser.js'
import type { Account } from '../account/account.js'
import { federationRecoveryTranslations } from '../i18n/federation-recovery-translations.js'
import { ConfirmButton } from './confirm-button.js'
import { Modal } from './modal.js'
import { ErrorAlert } from './problem.js'
import { runAsOwner } from './run-as-owner.js'
import { useAsyncTaskState } from './use-task.js'

interface BannerProps {
  readonly account: Account
  /** The invite in the URL, if it names a recovery. Anyone can send such a link, so it only raises the question. */
  readonly link: string | undefined
}

type Decision = (recoveries: FederationRecoveries) => Promise<FederationRecoveryStatus>

interface DecisionProps {
  readonly isRunning: boolean
  readonly onDecide: (decision: Decision) => void
}

export function FederationRecoveryBanner({ account, link }: BannerProps) {
  const labels = federationRecoveryTranslations.value
  const [status, setStatus] = useState<FederationRecoveryStatus | undefined>(undefined)
  const [isOpen, setOpen] = useState(false)
  const { run, isRunning, problem } = useAsyncTaskState()
  const recoveries = account.connected.value?.federationRecovery
  // These fail only if the connection is lost, and the next connection runs them again.
  useEffect(() => {
    recoveries?.status().then(setStatus, () => {})
  }, [recoveries, account.recoveryEvents.value, account.turn.value])
  useEffect(() => {
    if (link) recoveries?.check({ invite: link }).then(setStatus, () => {})
  }, [recoveries, link])
  const { pending = [], conflicts = [] } = status ?? {}
  const [first] = pending
  const isDue = first !== undefined || conflicts.length > 0
  useEffect(() => {
    if (!isDue) setOpen(false)
  }, [isDue])
  if (!isDue || recoveries === undefined) return null
  const onDecide = (decision: Decision) =>
    void run(async () => {
      const next = await decision(recoveries)
      setStatus(next)
      account.recoveryEvents.value += 1
      // A messenger that has waited for the decisions starts on a new connection, so none of them may be due any more.
      const isOwnNameDue = next.conflicts.some(({ name }) => name === account.name.value)
      if (next.pending.length === 0 && !isOwnNameDue) account.hurry()
    })
  const names = conflicts.map(({ name }) => name).join(', ')
  return (
    <>
      <aside class="banner">
        <p role="status">{first ? labels.banner[first.kind] : labels.banner.conflict(names)}</p>
        <p class="buttons">
          <button type="button" class="link" onClick={() => setOpen(true)}>
            {labels.review}
          </button>
        </p>
      </aside>
      {isOpen && (
        <Modal
          title={first ? labels.title[first.kind] : labels.conflictsTitle}
          onClose={() => setOpen(false)}
        >
          {pending.map((recovery) => (
            <RecoveryDetails
              key={recovery.fingerprint}
              recovery={recovery}
              isRunning={isRunning}
              onDecide={onDecide}
              onLater={() => setOpen(false)}
            />
          ))}
          {conflicts.map((one) => (
            <ConflictDetails
              isOwn={one.name === account.name.value}
              key={one.name}
              conflict={one}
              isRunning={isRunning}
              onDecide={onDecide}
            />
          ))}
          {isRunning && <p role="status">{labels.working}</p>}
          <ErrorAlert text={problem} />
        </Modal>
      )}
    </>
  )
}

function RecoveryDetails({
  recovery: { kind, fingerprint, formerMembers, members },
  isRunning,
  onDecide,
  onLater,
}: DecisionProps & { readonly recovery: FederationRecovery; readonly onLater: () => void }) {
  const labels = federationRecoveryTranslations.value
  return (
    <>
      {/* The text takes the first focus, so that the dialog opens at its top and Enter accepts nothing. */}
      <p tabIndex={-1} autofocus>
        {labels.kind[kind]}
      </p>
      <section>
        <h3>{labels.fingerprint}</h3>
        <p class="code">{fingerprint}</p>
        <p>{labels.compare}</p>
      </section>
      <section>
        <h3>{labels.formerMembers}</h3>
        <ul>
          {formerMembers.map(({ nodeKey, signed }) => (
            <li key={nodeKey}>
              <code>{nodeKey.slice(0, 16)}</code> {labels.signed[signed]}
            </li>
          ))}
        </ul>
      </section>
      <section>
        <h3>{labels.members}</h3>
        <ul>
          {members.map(({ nodeKey, isNew }) => (
            <li key={nodeKey}>
              <code>{nodeKey.slice(0, 16)}</code> {isNew && labels.isNew}
            </li>
          ))}
        </ul>
      </section>
      <p>
        <strong>{labels.loss}</strong>
      </p>
      <p class="buttons">
        <button type="button" onClick={onLater}>
          {labels.later}
        </button>
        <button
          type="button"
          class="primary"
          disabled={isRunning}
          onClick={() => onDecide((recoveries) => recoveries.accept(fingerprint))}
        >
          {labels.accept}
        </button>
      </p>
    </>
  )
}

function ConflictDetails({
  conflict: { name, kind, extraDevices, canRepeat },
  isOwn,
  isRunning,
  onDecide,
}: DecisionProps & { readonly conflict: NameConflict; readonly isOwn: boolean }) {
  const labels = federationRecoveryTranslations.value
  return (
    <section aria-label={name}>
      <h3 tabIndex={-1} autofocus>
        {name}
      </h3>
      <p>
        {labels.conflictKind[kind]} {extraDevices.length > 0 && labels.extraDevices}
      </p>
      {extraDevices.map((device) => (
        <p key={device} class="code">
          {device}
        </p>
      ))}
      <p>
        {labels.keeps} {!canRepeat && labels.ownerCan}
      </p>
      <div class="buttons">
        {(canRepeat || isOwn) && (
          <button
            type="button"
            class="primary"
            disabled={isRunning}
            onClick={() =>
              onDecide((recoveries) =>
                runAsOwner((options) => recoveries.repeatChanges(name, options)),
              )
            }
          >
            {labels.repeat}
          </button>
        )}
        <ConfirmButton
          question={labels.acceptNameQuestion}
          action={labels.acceptNameAnyway}
          isDisabled={isRunning}
          onConfirm={() => onDecide((recoveries) => recoveries.acceptName(name))}
        >
          {labels.acceptName}
        </ConfirmButton>
      </div>
    </section>
  )
}
