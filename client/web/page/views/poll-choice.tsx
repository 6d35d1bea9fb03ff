import { pollTranslations } from '../i18n/poll-translations.js'

interface PollChoiceProps {
  readonly text: string
  /** Whether the user has picked this choice. */
  readonly isOwn: boolean
  readonly isDisabled: boolean
  /** The number of votes, or undefined if they have not been counted yet. */
  readonly votes: number | undefined
  /** This choice's share of all votes, from 0 to 1. */
  readonly share: number
  /** The names of the voters, in an open poll. */
  readonly voters?: string
  readonly onPick: () => void
}

/** A button for one choice of a poll, with its votes. */
export function PollChoiceButton(props: PollChoiceProps) {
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
          <span class="spoken">{pollTranslations.value.votes(votes)}</span>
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
