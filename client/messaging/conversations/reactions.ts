/** Pure functions that merge and list the reactions to a message. */
import type { Reaction } from '../events.js'
import type { Reactions, StoredReaction } from '../store/rows/history-rows.js'

/**
 * Merges in a reaction. The latest reaction of each name wins, regardless of the order of arrival.
 * @returns Undefined if nothing changes.
 */
export function mergeReactionIfNewer(
  before: Reactions | undefined,
  name: string,
  reaction: StoredReaction,
): Reactions | undefined {
  const known = before?.[name]
  const isOlder =
    known !== undefined &&
    (reaction.atMs < known.atMs || (reaction.atMs === known.atMs && reaction.emoji <= known.emoji))
  return isOlder ? undefined : { ...before, [name]: reaction }
}

export function nonEmptyReactionsSorted(reactions: Reactions = {}): readonly Reaction[] {
  return Object.entries(reactions)
    .flatMap(([name, { emoji }]) => (emoji === '' ? [] : [{ name, emoji }]))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
}
