/** The dialogs that show the recovery phrase for writing down, and that ask for three of its words some days later. */
import { useEffect, useState } from 'preact/hooks'
import { ownerWordsCount, typedWords } from '../../../library/browser-words.js'
import { words as said } from '../i18n/words.js'
import type { Session } from '../page.js'
import { submitted } from './form.js'
import { Modal } from './modal.js'
import { listText } from './titles.js'

interface PaperProps {
  readonly session: Session
  readonly onClose: () => void
}

/**
 * Returns the words of the recovery phrase. The result is undefined while they load, and empty if the owner key is on
 * another device.
 */
function useOwnWords({ keeping }: Session): readonly string[] | undefined {
  const [own, setOwn] = useState<readonly string[] | undefined>(undefined)
  useEffect(() => {
    void keeping.words().then((text) => setOwn(text?.split(' ') ?? []))
  }, [keeping])
  return own
}

export function PaperWords({ session, onClose }: PaperProps) {
  const { paper, devices } = said.value
  const own = useOwnWords(session)
  const name = session.account.name.value ?? ''
  if (own?.length === 0) {
    return (
      <Modal title={paper.title} onClose={onClose}>
        <p>{devices.elsewhere}</p>
      </Modal>
    )
  }
  return (
    <Modal title={paper.title} onClose={onClose}>
      <p>{paper.text}</p>
      <p class="paper-name">
        <strong>{name}</strong> {location.host}
        {location.pathname.replace(/\/$/, '')}
      </p>
      <ol class="words" lang="en" translate={false}>
        {own?.map((word, i) => (
          <li key={i}>{word}</li>
        ))}
      </ol>
      <p class="hint">{paper.secret}</p>
      <button
        type="button"
        class="primary"
        disabled={own === undefined}
        onClick={() => session.keeping.written().then(onClose)}
      >
        {paper.written}
      </button>
    </Modal>
  )
}

const askedCount = 3

/** Picks the positions of the words to ask for at random. They count from 1, in ascending order. */
function drawPlaces(count: number): readonly number[] {
  const places = new Set<number>()
  while (places.size < askedCount) places.add(1 + Math.floor(Math.random() * count))
  return [...places].sort((a, b) => a - b)
}

export function WordsCheck({
  session,
  onClose,
  onWords,
}: PaperProps & {
  /** Shows the recovery phrase again, for a user who has lost the paper. */
  readonly onWords: () => void
}) {
  const { paper } = said.value
  const own = useOwnWords(session)
  const [places] = useState(() => drawPlaces(ownerWordsCount))
  const [wrong, setWrong] = useState<readonly number[]>([])
  const check = async (typed: Readonly<Record<string, string | undefined>>) => {
    const isOther = (place: number) => typedWords(typed[place] ?? '')[0] !== own?.[place - 1]
    const others = places.filter(isOther)
    setWrong(others)
    if (others.length > 0) return
    await session.keeping.checked()
    onClose()
  }
  return (
    <Modal title={paper.checkTitle} onClose={onClose}>
      <p>{paper.checkText}</p>
      <form onSubmit={submitted(check)}>
        {places.map((place) => (
          <label key={place}>
            {paper.word(place)}
            <input
              name={`${place}`}
              required
              autocomplete="off"
              autocapitalize="none"
              spellcheck={false}
              aria-invalid={wrong.includes(place)}
            />
          </label>
        ))}
        {wrong.length > 0 && (
          <p role="alert">{paper.otherWords(listText(wrong.map(String)), wrong.length)}</p>
        )}
        <button type="submit" class="primary" disabled={own === undefined}>
          {paper.check}
        </button>
      </form>
      <button type="button" class="link" onClick={onWords}>
        {paper.lost}
      </button>
    </Modal>
  )
}
