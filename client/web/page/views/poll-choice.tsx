import { pollWords } from '../i18n/poll-words.js'

interface PollChoiceProps {
  readonly text: string
  /** Whether the reader has chosen it. */
  readonly isOwn: boolean
  readonly isDisabled: boolean
  /** Undefined: nobody knows yet. */
  readonly votes: number | undefined
  /** Of all votes: 0 to 1. */
  readonly share: number
  /** Their names, where everybody sees them. */
  readonly voters?: string
  readonly onPick: () => void
}

/** One answer to a question, with what it has got. */
export function PollChoice(props: PollChoiceProps) {
  const { text, isOwn, isDisabled, votes, share, voters = '', onPick } = props
  return (
    <button
      type="button"
      class="choice"
      aria-pressed={isOwn}
      aria-disabled={isDisabled}
      onClick={() => {
        if (!isDisabled) onPick()
      }}
    >
      <span class="mark" />
      <span class="chosen">
        <bdi>{text}</bdi>
      </span>
      {votes !== undefined && (
        <>
          <span class="count" aria-hidden="true">
            {votes}
          </span>
          <span class="spoken">{pollWords.value.votes(votes)}</span>
          <span class="bar" style={{ '--share': `${share * 100}%` }} />
        </>
      )}
      {voters !== '' && (
        <small title={voters}>
          <bdi>{voters}</bdi>
        </small>
      )}
    </button>
  )
}
