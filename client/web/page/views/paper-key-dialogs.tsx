/** The dialogs that a change of the name opens above any screen: one asks for the 24 words, and one has new words written down. */
import { useEffect, useRef, useState } from 'preact/hooks'
import { createRecoveryPhrase } from '../../../library/browser.js'
import { deviceTranslations } from '../i18n/device-translations.js'
import { paperKeyTranslations } from '../i18n/paper-key-translations.js'
import { createSubmitHandler } from './form.js'
import { Modal } from './modal.js'
import { ErrorAlert } from './problem.js'
import { showUntilClosed } from './show-until-closed.js'
import { useAsyncTaskState } from './use-task.js'
import { requireValidWords, WordsField, WordsSheet } from './words-fields.js'

/** Returns a valid phrase, or undefined if the user closes the dialog. */
export function askForWords({
  isRepeated,
}: {
  readonly isRepeated: boolean
}): Promise<string | undefined> {
  return showUntilClosed<string>((close) => <WordsDialog isRepeated={isRepeated} onClose={close} />)
}

function WordsDialog({
  isRepeated,
  onClose,
}: {
  readonly isRepeated: boolean
  readonly onClose: (words?: string) => void
}) {
  const labels = paperKeyTranslations.value
  const task = useAsyncTaskState()
  const submit = createSubmitHandler(({ words }) =>
    task.run(async () => onClose(await requireValidWords(words))),
  )
  return (
    <Modal title={labels.askTitle} onClose={onClose}>
      <p>{labels.ask}</p>
      <form onSubmit={submit}>
        <WordsField label={labels.present} />
        <ErrorAlert text={task.problem ?? (isRepeated ? labels.otherSheet : undefined)} />
        <button type="submit" class="primary">
          {labels.next}
        </button>
      </form>
    </Modal>
  )
}

type KeyChange = (newWords: string) => Promise<unknown>

/**
 * Shows new words, and calls `change` once the user has typed them all back. After a failure the user can try the same words again.
 * @returns False if the user has closed the dialog before any attempt.
 * @throws The error of the last attempt, which may end after the dialog was closed.
 */
export async function createPaperKey(name: string, change: KeyChange): Promise<boolean> {
  const words = await createRecoveryPhrase()
  let attempt: Promise<unknown> | undefined
  const start = () => {
    attempt = change(words)
    return attempt
  }
  await showUntilClosed((close) => (
    <NewWordsDialog name={name} words={words} onTypedBack={start} onClose={close} />
  ))
  await attempt
  return attempt !== undefined
}

interface NewWordsProps {
  readonly name: string
  readonly words: string
  readonly onTypedBack: () => Promise<unknown>
  readonly onClose: () => void
}

function NewWordsDialog({ name, words, onTypedBack, onClose }: NewWordsProps) {
  const labels = paperKeyTranslations.value
  const { paper, recovering } = deviceTranslations.value
  const [step, setStep] = useState<'write' | 'type' | 'done'>('write')
  const task = useAsyncTaskState()
  const form = useRef<HTMLFormElement>(null)
  // Each step removes the button that had the focus.
  useEffect(() => form.current?.querySelector<HTMLElement>('textarea, [tabindex]')?.focus(), [step])
  const submit = createSubmitHandler(({ words: typed }) => {
    if (step === 'write') return setStep('type')
    if (step === 'done') return onClose()
    return task.run(async () => {
      if ((await requireValidWords(typed)) !== words) throw new Error(labels.mismatch)
      await onTypedBack()
      setStep('done')
    })
  })
  return (
    <Modal title={labels.newTitle} onClose={onClose} ignoresOutsideClicks>
      <form key={step} ref={form} onSubmit={submit}>
        {step === 'write' && (
          <>
            <p tabIndex={-1}>{labels.write}</p>
            <WordsSheet name={name} words={words.split(' ')} />
            <p>{labels.cost}</p>
          </>
        )}
        {step === 'type' && (
          <>
            <WordsField label={labels.typeBack} />
            <p>{labels.keepSheets}</p>
            <ErrorAlert text={task.problem} />
            {task.isRunning && <p role="status">{recovering.running}</p>}
          </>
        )}
        {step === 'done' && (
          <p tabIndex={-1} class="good">
            {labels.done}
          </p>
        )}
        <button type="submit" class="primary" disabled={task.isRunning}>
          {{ write: labels.next, type: labels.confirm, done: labels.finish }[step]}
        </button>
        {step === 'type' && (
          <button
            type="button"
            class="link"
            disabled={task.isRunning}
            onClick={() => setStep('write')}
          >
            {paper.lost}
          </button>
        )}
      </form>
    </Modal>
  )
}
