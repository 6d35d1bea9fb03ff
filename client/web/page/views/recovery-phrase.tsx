/** The dialogs that show the recovery phrase for writing down, and that ask for three of its words some days later. */

import { useEffect, useState } from 'preact/hooks'
import { checkRecoveryPhrase, inputLimits } from '../../../library/browser.js'
import { deviceTranslations } from '../i18n/device-translations.js'
import { paperKeyTranslations } from '../i18n/paper-key-translations.js'
import type { AccountSession } from '../page.js'
import { createSubmitHandler } from './form.js'
import { formatListWithAnd } from './format-text.js'
import { Modal } from './modal.js'
import { askForWords, createPaperKey } from './paper-key-dialogs.js'
import { ErrorAlert } from './problem.js'
import { runAsOwner, useOwnerKeyLocation } from './run-as-owner.js'
import { useAsyncTaskState } from './use-task.js'
import { WordsSheet } from './words-fields.js'

interface PhraseDialogProps {
  readonly session: AccountSession
  readonly onClose: () => void
}

/**
 * Returns the words of the recovery phrase. The result is undefined while they load, and empty if the owner key is on
 * another device.
 */
function useRecoveryPhrase({ reminders: keeping }: AccountSession): readonly string[] | undefined {
  const [phrase, setPhrase] = useState<readonly string[] | undefined>(undefined)
  useEffect(() => {
    void keeping.words().then((text) => setPhrase(text?.split(' ') ?? []))
  }, [keeping])
  return phrase
}

export function RecoveryPhraseDialog({ session, onClose }: PhraseDialogProps) {
  const { paper, devices } = deviceTranslations.value
  const labels = paperKeyTranslations.value
  const { account, reminders } = session
  const task = useAsyncTaskState()
  const location = useOwnerKeyLocation(account, task)
  const name = account.name.value ?? ''
  const moveToPaper = async () => {
    const words = location === 'paper' ? await askForWords({ isRepeated: false }) : []
    if (words === undefined) return
    const isDone = await createPaperKey(name, (newWords) =>
      runAsOwner(
        async (options) =>
          (await account.waitForOnlineRookery()).rotate(name, { ...options, newWords }),
        [words].flat(),
      ),
    )
    if (!isDone) return
    await reminders.recordKeyReplaced()
    onClose()
  }
  const texts = {
    device: labels.offer,
    paper: labels.onPaper,
    pending: labels.pending,
    elsewhere: devices.wordsElsewhere,
  }
  return (
    <Modal title={paper.title} onClose={onClose}>
      {location && <p>{texts[location]}</p>}
      <ErrorAlert text={task.problem} />
      {location && location !== 'elsewhere' && (
        <button type="button" disabled={task.isRunning} onClick={() => task.run(moveToPaper)}>
          {location === 'device' ? labels.start : labels.renew}
        </button>
      )}
      {/* The stored words are hidden while new ones are shown, so that the user cannot mix them up. */}
      {location === 'device' && !task.isRunning && (
        <StoredPhrase session={session} onClose={onClose} />
      )}
    </Modal>
  )
}

function StoredPhrase({ session, onClose }: PhraseDialogProps) {
  const { paper } = deviceTranslations.value
  const phrase = useRecoveryPhrase(session)
  return (
    <>
      <h3>{paperKeyTranslations.value.storedTitle}</h3>
      <p>{paper.text}</p>
      <WordsSheet name={session.account.name.value ?? ''} words={phrase ?? []} />
      <button
        type="button"
        class="primary"
        disabled={phrase === undefined}
        onClick={() => session.reminders.recordPhraseWrittenDown().then(onClose)}
      >
        {paper.written}
      </button>
    </>
  )
}

const askedCount = 3

/** Picks the positions of the words to ask for at random. They count from 1, in ascending order. */
function pickRandomWordPositions(count: number): readonly number[] {
  const positions = new Set<number>()
  while (positions.size < askedCount) positions.add(1 + Math.floor(Math.random() * count))
  return [...positions].sort((a, b) => a - b)
}

export function RecoveryPhraseCheck({
  session,
  onClose,
  onWords,
}: PhraseDialogProps & {
  /** Shows the recovery phrase again, for a user who has lost the paper. */
  readonly onWords: () => void
}) {
  const { paper } = deviceTranslations.value
  const phrase = useRecoveryPhrase(session)
  const [positions] = useState(() => pickRandomWordPositions(inputLimits.recoveryPhraseLength))
  const [wrong, setWrong] = useState<readonly number[]>([])
  const check = async (typed: Readonly<Record<string, string | undefined>>) => {
    const mismatches: number[] = []
    for (const position of positions) {
      const { words } = await checkRecoveryPhrase(typed[position] ?? '')
      if (words[0] !== phrase?.[position - 1]) mismatches.push(position)
    }
    setWrong(mismatches)
    if (mismatches.length > 0) return
    await session.reminders.recordPhraseCheckPassed()
    onClose()
  }
  return (
    <Modal title={paper.checkTitle} onClose={onClose}>
      <p>{paper.checkText}</p>
      <form onSubmit={createSubmitHandler(check)}>
        {positions.map((position) => (
          <label key={position}>
            {paper.word(position)}
            <input
              name={`${position}`}
              required
              autocomplete="off"
              autocapitalize="none"
              spellcheck={false}
              aria-invalid={wrong.includes(position)}
            />
          </label>
        ))}
        {wrong.length > 0 && (
          <p role="alert">{paper.otherWords(formatListWithAnd(wrong.map(String)), wrong.length)}</p>
        )}
        <button type="submit" class="primary" disabled={phrase === undefined}>
          {paper.check}
        </button>
      </form>
      <button type="button" class="link" onClick={onWords}>
        {paper.lost}
      </button>
    </Modal>
  )
}
