/** Offers to transfer the chat history to another device, and shows the progress of transfers. */
import { useEffect, useState } from 'preact/hooks'
import type { HistoryProgress, HistorySize } from '../../../library/browser.js'
import { isUnderWay } from '../account/old-messages.js'
import { locale, reasonText, words } from '../i18n/words.js'
import type { Session } from '../page.js'
import { Problem } from './problem.js'
import { useTask } from './use-task.js'

interface BringingProps {
  readonly session: Session
  /** The public key of the other device. */
  readonly device: Uint8Array
}

interface OfferProps extends BringingProps {
  /** Called once the user has answered. */
  readonly onAnswer: () => void
}

export function BringOffer({ session: { account }, device, onAnswer }: OfferProps) {
  const said = words.value.bringing
  const [size, setSize] = useState<HistorySize | undefined>(undefined)
  const task = useTask()
  useEffect(() => {
    void account
      .speaking()
      .then(({ devices }) => devices.toBring())
      // If the Rookery instance closes meanwhile, the offer is dismissed. The next click asks the new instance.
      .then(setSize, onAnswer)
  }, [account])
  if (size === undefined) return null
  if (size.messages === 0) {
    return (
      <p class="hint" role="status">
        {said.none}
      </p>
    )
  }
  const bring = async () => {
    if (await task.run(async () => (await account.online()).devices.bring(device))) onAnswer()
  }
  return (
    <section class="banner" aria-label={said.question}>
      <h3>{said.question}</h3>
      <p>{said.size(countText(size.messages), minutesText(size.aboutMs))}</p>
      <Problem text={task.problem} />
      <p class="buttons">
        <button type="button" class="primary" disabled={task.isRunning} onClick={bring}>
          {said.yes}
        </button>
        <button type="button" onClick={onAnswer}>
          {said.later}
        </button>
      </p>
    </section>
  )
}

interface ProgressProps {
  readonly session: Session
  readonly progress: HistoryProgress
}

export function BringingProgress({ session: { account }, progress }: ProgressProps) {
  const said = words.value.bringing
  const { direction, state, doneMessages, messages, remainingMs, reason, trouble } = progress
  const task = useTask()
  const title = said[direction]
  const why = trouble === undefined ? reason && reasonText(reason) : said.troubles[trouble]
  if (!isUnderWay(progress)) {
    const count = countText(doneMessages)
    return (
      <p class="hint" role="status">
        {state === 'done' ? said.done(count) : said.ended(count)} {why}
      </p>
    )
  }
  return (
    <div class="bringing">
      <p>{title}</p>
      <progress max={Math.max(1, messages)} value={doneMessages} aria-label={title} />
      <p class="hint" role="status">
        {said.far(countText(doneMessages), countText(messages))}
        {remainingMs !== undefined && ` ${said.left(minutesText(remainingMs))}`}
        {why !== undefined && ` ${why}`}
      </p>
      <Problem text={task.problem} />
      <p class="buttons">
        <button
          type="button"
          class="link"
          disabled={task.isRunning}
          onClick={() =>
            task.run(async () => (await account.speaking()).devices.stopBringing(progress.device))
          }
        >
          {said.stop}
        </button>
      </p>
    </div>
  )
}

/** Shows running history transfers above the chat list, on both devices. */
export function BringingBanner({ session }: Pick<BringingProps, 'session'>) {
  const all = session.oldMessages.transfers.value.filter(isUnderWay)
  return (
    <>
      {all.map((progress) => (
        <aside key={`${progress.direction} ${progress.device}`} class="banner">
          <BringingProgress session={session} progress={progress} />
        </aside>
      ))}
    </>
  )
}

function countText(count: number): string {
  return new Intl.NumberFormat(locale.value).format(count)
}

/** Formats a duration in whole minutes, such as `6 minutes`. */
function minutesText(ms: number): string {
  const options = { style: 'unit', unit: 'minute', unitDisplay: 'long' } as const
  return new Intl.NumberFormat(locale.value, options).format(Math.max(1, Math.ceil(ms / 60_000)))
}
