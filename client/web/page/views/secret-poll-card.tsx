/** Renders a secret vote whose link is in a message: the question, the user's ballot, and finally the result. */

import { useSignal } from '@preact/signals'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { truncateEnd } from '../../../../proto/basics/truncate.js'
import type { BallotWarning, OwnBallot, Poll, PollCount } from '../../../library/browser.js'
import { pollTranslations } from '../i18n/poll-translations.js'
import { translations } from '../i18n/translations.js'
import { saveBlobAsDownload } from '../save-blob.js'
import { dateTimeText, formatListWithAnd } from './format-text.js'
import { CollapsibleMessageText } from './message-text.js'
import type { PollCardProps } from './poll-card-props.js'
import { PollChoiceButton } from './poll-choice.js'
import { ErrorAlert } from './problem.js'
import { useKeepEndInView } from './use-log-scroll.js'
import { type SecretPoll, useSecretPoll } from './use-secret-poll.js'

export function SecretPollCard(props: PollCardProps & { readonly link: string }) {
  const { message, text, link, isChangeable, actions } = props
  const labels = pollTranslations.value
  const card = useRef<HTMLDivElement>(null)
  const isRequested = useSignal(false)
  // Requesting a ballot tells nodes that the user is online, so a link from a stranger loads only after a click.
  const isShown = isChangeable || message.direction === 'out' || isRequested.value
  const secret = useSecretPoll(actions.current?.account, link, isShown)
  const { poll, counted, task } = secret
  useKeepEndInView(card, [poll, counted, task.isRunning])
  const surroundingText = text.replace(link, '').trim()
  return (
    <div class="poll" ref={card}>
      {surroundingText !== '' && surroundingText !== poll?.question && (
        <CollapsibleMessageText text={surroundingText} />
      )}
      {poll !== undefined && <SecretPollBody poll={poll} secret={secret} />}
      {poll === undefined && isShown && task.problem === undefined && (
        <p class="hint" role="status">
          {labels.opening}
        </p>
      )}
      {!isShown && (
        <button
          type="button"
          onClick={() => {
            isRequested.value = true
          }}
        >
          {labels.show}
        </button>
      )}
      <ErrorAlert text={task.problem} />
      {task.problem !== undefined && poll === undefined && (
        <button type="button" class="link" onClick={secret.open}>
          {labels.again}
        </button>
      )}
    </div>
  )
}

function SecretPollBody({ poll, secret }: { readonly poll: Poll; readonly secret: SecretPoll }) {
  const labels = pollTranslations.value
  const { counted, task } = secret
  /** The index of the choice that the user has picked but not confirmed yet. */
  const picked = useSignal<number | undefined>(undefined)
  const { question, choices, organiser, endsAtMs, isOver, own } = poll
  const canVote = own.state === 'drawn' && !isOver && !task.isRunning
  const chosen = 'choice' in own ? own.choice : picked.value
  const all = counted?.count.votes.reduce((sum, votes) => sum + votes, 0) ?? 0
  return (
    <>
      <p class="hint">{labels.secretVote(organiser)}</p>
      <div dir="auto">
        <p class="asked">{question}</p>
        <ul aria-label={question}>
          {choices.map((choice, i) => (
            <li key={choice}>
              <PollChoiceButton
                text={choice}
                isOwn={chosen === i}
                isDisabled={!canVote}
                votes={counted?.count.votes[i]}
                share={(counted?.count.votes[i] ?? 0) / Math.max(all, 1)}
                onPick={() => {
                  picked.value = picked.value === i ? undefined : i
                }}
              />
            </li>
          ))}
        </ul>
      </div>
      {picked.value !== undefined && canVote ? (
        <VoteConfirmation
          choice={choices[picked.value] ?? ''}
          onAnswer={(isSure) => {
            const { value: choice } = picked
            picked.value = undefined
            if (isSure && choice !== undefined) void secret.vote(choice)
          }}
        />
      ) : (
        <p class="hint" role="status">
          {counted === undefined ? ballotAndPollStatusText(poll) : null}
        </p>
      )}
      {own.warning !== undefined && !isOver && (
        <p class="doubtful">{ballotWarningText(own.warning)}</p>
      )}
      {!isOver && canRetryBallot(own) && (
        <button type="button" class="link" disabled={task.isRunning} onClick={secret.open}>
          {labels.again}
        </button>
      )}
      {!isOver && !('choice' in own) && (
        <p class="hint">{`${labels.whoVotes(poll.ageDays)} ${labels.honest}`}</p>
      )}
      {!isOver && <p class="hint">{labels.until(dateTimeText(endsAtMs))}</p>}
      {counted !== undefined && <PollCountResult count={counted.count} file={counted.file} />}
      {isOver && !hasBallotListsOfAllMembers(counted?.count) && (
        <button type="button" disabled={task.isRunning} onClick={secret.count}>
          {task.isRunning && labels.counting}
          {!task.isRunning && (counted === undefined ? labels.count : labels.countAgain)}
        </button>
      )}
    </>
  )
}

/** Asks the user to confirm a vote, because a cast ballot cannot be withdrawn. */
function VoteConfirmation({
  choice,
  onAnswer,
}: {
  readonly choice: string
  readonly onAnswer: (isSure: boolean) => void
}) {
  const labels = pollTranslations.value
  const question = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => question.current?.scrollIntoView({ block: 'nearest' }), [choice])
  const answer = ({ isSure }: { readonly isSure: boolean }) => {
    // The focused button is about to disappear, so focus moves to the picked choice.
    const card = question.current?.closest('.poll')
    card?.querySelector<HTMLElement>('[aria-pressed=true]')?.focus({ preventScroll: true })
    onAnswer(isSure)
  }
  return (
    <div class="confirm" ref={question}>
      <p role="alert">{labels.sure(choice)}</p>
      <p class="buttons">
        <button type="button" onClick={() => answer({ isSure: false })}>
          {translations.value.talk.cancel}
        </button>
        <button type="button" class="primary" onClick={() => answer({ isSure: true })}>
          {labels.vote}
        </button>
      </p>
    </div>
  )
}

/** Returns the status text for the user's ballot and for the vote. */
function ballotAndPollStatusText({ own, isOver }: Poll): string {
  const labels = pollTranslations.value
  if (own.state === 'refused' && (!isOver || own.code === 'too-late'))
    return labels.refused[own.code]
  if (isOver || own.state === 'refused') {
    return own.state === 'leaving' ? `${labels.over} ${labels.late}` : labels.over
  }
  return { none: labels.ballotComes, drawn: labels.canVote, ...labels.states }[own.state]
}

/**
 * Returns whether a refused ballot might be granted on another attempt, for example after the name's devices have
 * changed.
 */
function canRetryBallot(own: OwnBallot): boolean {
  return own.state === 'refused' && (own.code === 'other-device' || own.code === 'refused')
}

function ballotWarningText({ code, members }: BallotWarning): string {
  return pollTranslations.value.warnings[code](formatListWithAnd(members.map(String)))
}

/** Returns whether the count includes the ballot lists of all members. A missing list can only add votes. */
function hasBallotListsOfAllMembers(count: PollCount | undefined): boolean {
  return count !== undefined && count.members.counted === count.members.all
}

function PollCountResult({ count, file }: { readonly count: PollCount; readonly file: string }) {
  const labels = pollTranslations.value
  const { isOwnCounted, members, double, late, question } = count
  const own = { true: labels.counted, false: labels.uncounted, undefined: labels.notVoted }
  return (
    <>
      <p>{own[`${isOwnCounted}`]}</p>
      <p class="hint">
        {labels.byNodes(members.counted, members.all)}
        {!hasBallotListsOfAllMembers(count) && ` ${labels.incomplete}`}
        {double + late > 0 && ` ${labels.dropped(double + late)}`} {labels.saveText}
      </p>
      <button
        type="button"
        onClick={() =>
          saveBlobAsDownload(
            new Blob([file], { type: 'application/json' }),
            resultFileName(question),
          )
        }
      >
        {labels.save}
      </button>
    </>
  )
}

/** Derives a file name from the question, in any script, such as `where-shall-we-walk.json`. */
function resultFileName(question: string): string {
  const letters = question.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? ['poll']
  return `${truncateEnd(letters.join('-'), 60)}.json`
}
