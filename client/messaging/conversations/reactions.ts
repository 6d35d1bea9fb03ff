/** Who has reacted to a text, and how (pure). */
import type { Reaction } from '../events.js'
import type { ReactionPart, Reactions } from '../store/message-store.js'

/** The latest of each name counts, in whichever order they come. @returns undefined: it changes nothing */
export function withReaction(
  before: Reactions | undefined,
  name: string,
  reaction: ReactionPart,
): Reactions | undefined {
  const known = before?.[name]
  const isOlder =
    known !== undefined &&
    (reaction.atMs < known.atMs || (reaction.atMs === known.atMs && reaction.emoji <= known.emoji))
  return isOlder ? undefined : { ...before, [name]: reaction }
}

export function shownReactions(reactions: Reactions = {}): readonly Reaction[] {
  return Object.entries(reactions)
    .flatMap(([name, { emoji }]) => (emoji === '' ? [] : [{ name, emoji }]))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
}
