/** Renders an open poll: its choices, and who has voted for each. A vote is a reaction to the poll's message. */
import { useRef } from 'preact/hooks'
import { type OpenPoll, openPollVotes } from '../../../library/browser.js'
import { pollTranslations } from '../i18n/poll-translations.js'
import { translations } from '../i18n/translations.js'
import { formatListWithAnd } from './format-text.js'
import type { PollCardProps } from './poll-card-props.js'
import { PollChoiceButton } from './poll-choice.js'
import { useKeepEndInView } from './use-log-scroll.js'

export function OpenPollCard(props: PollCardProps & { readonly poll: OpenPoll }) {
  const { poll, message, ownName, isChangeable, actions } = props
  const labels = pollTranslations.value
  const card = useRef<HTMLDivElement>(null)
  useKeepEndInView(card, [])
  const votes = openPollVotes(poll, message.reactions)
  const count = votes.flat().length
  return (
    <div class="poll" ref={card}>
      {/* The whole poll takes the writing direction of its question. */}
      <div dir="auto">
        <p class="asked">{poll.question}</p>
        <ul aria-label={poll.question}>
          {poll.choices.map(({ emoji, text }, i) => {
            const names = votes[i] ?? []
            const isOwn = names.includes(ownName)
            const others = names.filter((name) => name !== ownName)
            const voters = isOwn ? [translations.value.chats.you, ...others] : others
            return (
              <li key={emoji}>
                <PollChoiceButton
                  text={text}
                  isOwn={isOwn}
                  isDisabled={!isChangeable}
                  votes={names.length}
                  share={names.length / Math.max(count, 1)}
                  voters={formatListWithAnd(voters)}
                  onPick={() => actions.current?.react(message, isOwn ? '' : emoji)}
                />
              </li>
            )
          })}
        </ul>
      </div>
      <p class="hint">
        {count === 0 ? labels.none : labels.votes(count)}. {labels.open}
      </p>
    </div>
  )
}
