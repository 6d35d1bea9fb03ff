/** What people think of a message: one chip for each emoji. */
import type { RefObject } from 'preact'
import type { Message, Reaction } from '../../../library/browser.js'
import { words } from '../i18n/words.js'
import { listText } from './titles.js'
import type { MessageActions } from './use-message-actions.js'

export interface ReactionGroup {
  readonly emoji: string
  /** The reader first. */
  readonly names: readonly string[]
  readonly isOurs: boolean
}

/** In an order that stays, so that no chip moves away below a finger. */
export function reactionGroups(
  reactions: readonly Reaction[],
  ownName: string,
): readonly ReactionGroup[] {
  const all = [...new Set(reactions.map(({ emoji }) => emoji))].sort()
  return all.map((emoji) => {
    const names = reactions.filter((one) => one.emoji === emoji).map(({ name }) => name)
    const others = names.filter((name) => name !== ownName)
    const isOurs = others.length < names.length
    return { emoji, names: isOurs ? [ownName, ...others] : others, isOurs }
  })
}

/** Who they are, as a sentence lists them. */
export function namesText({ names, isOurs }: ReactionGroup): string {
  return listText(isOurs ? [words.value.chats.you, ...names.slice(1)] : names)
}

interface ReactionsProps {
  readonly message: Message
  /** Those to show: not all, where some have another meaning. */
  readonly reactions: readonly Reaction[]
  readonly ownName: string
  /** Whether the reader can react, too. */
  readonly isChangeable: boolean
  readonly actions: RefObject<MessageActions>
}

export function Reactions(props: ReactionsProps) {
  const { message, reactions, ownName, isChangeable, actions } = props
  if (reactions.length === 0) return null
  return (
    <ul class="reactions" aria-label={words.value.talk.reactions}>
      {reactionGroups(reactions, ownName).map((group) => {
        const { emoji, names, isOurs } = group
        return (
          <li key={emoji}>
            <button
              type="button"
              aria-pressed={isOurs}
              aria-disabled={!isChangeable}
              title={namesText(group)}
              onClick={() => {
                if (isChangeable) actions.current?.react(message, isOurs ? '' : emoji)
              }}
            >
              {emoji}
              {names.length > 1 && <span>{names.length}</span>}
              <span class="spoken">{namesText(group)}</span>
            </button>
          </li>
        )
      })}
    </ul>
  )
}
