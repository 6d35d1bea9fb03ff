/** Offers to transfer the chat history to another device, and shows the progress of transfers. */

import { useEffect, useState } from 'preact/hooks'
import type { HistoryProgress, HistorySize } from '../../../library/browser.js'
import { isTransferActive } from '../account/history-transfers.js'
import { deviceTranslations } from '../i18n/device-translations.js'
import { locale, translateStateReason } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

interface TransferProps {
  readonly session: AccountSession
  /** The public key of the other device. */
  readonly device: Uint8Array
}

interface OfferProps extends TransferProps {
  /** Called once the user has answered. */
  readonly onAnswer: () => void
}

export function HistoryTransferOffer({ session: { account }, device, onAnswer }: OfferProps) {
  const labels = deviceTranslations.value.bringing
  const [size, setSize] = useState<HistorySize | undefined>(undefined)
  const task = useAsyncTaskState()
  useEffect(() => {
    void account
      .waitForSendableRookery()
      .then(({ devices }) => devices.toBring())
      // If the Rookery instance closes meanwhile, the offer is dismissed. The next click asks the new instance.
      .then(setSize, onAnswer)
  }, [account])
  if (size === undefined) return null
  if (size.messages === 0) {
    return (
      <p class="hint" role="status">
        {labels.none}
      </p>
    )
  }
  const startTransfer = async () => {
    if (await task.run(async () => (await account.waitForOnlineRookery()).devices.bring(device)))
      onAnswer()
  }
  return (
    <section class="banner" aria-label={labels.question}>
      <h3>{labels.question}</h3>
      <p>{labels.size(formatLocalizedCount(size.messages), formatWholeMinutes(size.aboutMs))}</p>
      <ErrorAlert text={task.problem} />
      <p class="buttons">
        <button type="button" class="primary" disabled={task.isRunning} onClick={startTransfer}>
          {labels.yes}
        </button>
        <button type="button" onClick={onAnswer}>
          {labels.later}
        </button>
      </p>
    </section>
  )
}

interface ProgressProps {
  readonly session: AccountSession
  readonly progress: HistoryProgress
}

export function HistoryTransferProgress({ session: { account }, progress }: ProgressProps) {
  const labels = deviceTranslations.value.bringing
  const { direction, state, doneMessages, messages, remainingMs, reason, trouble } = progress
  const task = useAsyncTaskState()
  const title = labels[direction]
  const why =
    trouble === undefined ? reason && translateStateReason(reason) : labels.troubles[trouble]
  if (!isTransferActive(progress)) {
    const count = formatLocalizedCount(doneMessages)
    return (
      <p class="hint" role="status">
        {state === 'done' ? labels.done(count) : labels.ended(count)} {why}
      </p>
    )
  }
  return (
    <div class="bringing">
      <p>{title}</p>
      <progress max={Math.max(1, messages)} value={doneMessages} aria-label={title} />
      <p class="hint" role="status">
        {labels.far(formatLocalizedCount(doneMessages), formatLocalizedCount(messages))}
        {remainingMs !== undefined && ` ${labels.left(formatWholeMinutes(remainingMs))}`}
        {why !== undefined && ` ${why}`}
      </p>
      <ErrorAlert text={task.problem} />
      <p class="buttons">
        <button
          type="button"
          class="link"
          disabled={task.isRunning}
          onClick={() =>
            task.run(async () =>
              account.change((rookery) => rookery.devices.stopBringing(progress.device)),
            )
          }
        >
          {labels.stop}
        </button>
      </p>
    </div>
  )
}

/** Shows running history transfers above the chat list, on both devices. */
export function HistoryTransferBanner({ session }: Pick<TransferProps, 'session'>) {
  const all = session.transfers.transfers.value.filter(isTransferActive)
  return (
    <>
      {all.map((progress) => (
        <aside key={`${progress.direction} ${progress.device}`} class="banner">
          <HistoryTransferProgress session={session} progress={progress} />
        </aside>
      ))}
    </>
  )
}

function formatLocalizedCount(count: number): string {
  return new Intl.NumberFormat(locale.value).format(count)
}

/** Formats a duration in whole minutes, such as `6 minutes`. */
function formatWholeMinutes(ms: number): string {
  const options = { style: 'unit', unit: 'minute', unitDisplay: 'long' } as const
  return new Intl.NumberFormat(locale.value, options).format(Math.max(1, Math.ceil(ms / 60_000)))
}
