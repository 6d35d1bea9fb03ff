/** Renders the reactions to a message, with one chip for each emoji. */
import type { RefObject } from 'preact'
import type { Message, Reaction } from '../../../library/browser.js'
import { translations } from '../i18n/translations.js'
import { formatListWithAnd } from './format-text.js'
import type { MessageActions } from './use-message-actions.js'

export interface ReactionGroup {
  readonly emoji: string
  /** The names of those who reacted, with the user first. */
  readonly names: readonly string[]
  readonly isOurs: boolean
}

/** Groups reactions by emoji. The order is stable, so that no chip moves away under the user's finger. */
export function groupReactionsByEmoji(
  reactions: readonly Reaction[],
  ownName: string,
): readonly ReactionGroup[] {
  const all = [...new Set(reactions.map(({ emoji }) => emoji))].sort()
  return all.map((emoji) => {
    const names = reactions.filter((reaction) => reaction.emoji === emoji).map(({ name }) => name)
    const others = names.filter((name) => name !== ownName)
    const isOurs = others.length < names.length
    return { emoji, names: isOurs ? [ownName, ...others] : others, isOurs }
  })
}

/** Formats the names of those who reacted as a list in the active language. */
export function reactorNamesText({ names, isOurs }: ReactionGroup): string {
  return formatListWithAnd(isOurs ? [translations.value.chats.you, ...names.slice(1)] : names)
}

interface ReactionsProps {
  readonly message: Message
  /** The reactions to show. The caller leaves out those that are votes in a poll. */
  readonly reactions: readonly Reaction[]
  readonly ownName: string
  /** Whether the user can react too. */
  readonly isChangeable: boolean
  readonly actions: RefObject<MessageActions>
}

export function ReactionChips(props: ReactionsProps) {
  const { message, reactions, ownName, isChangeable, actions } = props
  if (reactions.length === 0) return null
  return (
    <ul class="reactions" aria-label={translations.value.talk.reactions}>
      {groupReactionsByEmoji(reactions, ownName).map((group) => {
        const { emoji, names, isOurs } = group
        return (
          <li key={emoji}>
            <button
              type="button"
              aria-pressed={isOurs}
              aria-disabled={!isChangeable}
              title={reactorNamesText(group)}
              onClick={() => {
                if (isChangeable) actions.current?.react(message, isOurs ? '' : emoji)
              }}
            >
              {emoji}
              {names.length > 1 && <span>{names.length}</span>}
              <span class="spoken">{reactorNamesText(group)}</span>
            </button>
          </li>
        )
      })}
    </ul>
  )
}
