/** Message selection in the chat. The selected message is marked, and slash commands apply to it. */

import type { ChatItem } from './chat-port.js'
import type { ChatScreenLine, TextStyle } from './layout.js'
import type { Anchor } from './scrolling.js'
import type { StyledSpan } from './wrap.js'

/**
 * Moves the selection by one message.
 * @param by -1 for up, 1 for down.
 * @returns The key of the selected message, or undefined if the selection moved past the newest.
 */
export function moveSelection(
  items: readonly ChatItem[],
  selected: string | undefined,
  by: -1 | 1,
): string | undefined {
  const texts = items.filter(({ kind }) => kind === 'text')
  const at = texts.findIndex(({ key }) => key === selected)
  const next = at === -1 ? (by === -1 ? texts.length - 1 : texts.length) : at + by
  return texts[Math.max(0, next)]?.key
}

export function belongsToItem(line: ChatScreenLine, item: string): boolean {
  return line.isSaid && line.key.startsWith(`${item}/`)
}

/**
 * Returns a scroll anchor at which an item is visible: the current anchor if it already is, and otherwise one with the
 * item at the bottom.
 */
export function scrollAnchorShowingItem(
  lines: readonly ChatScreenLine[],
  item: string,
  anchor: Anchor,
): Anchor {
  return lines.some((line) => belongsToItem(line, item)) ? anchor : { item, line: '' }
}

/**
 * Marks the lines of the selected message with `>` beside the time, so that the selection is visible without colours.
 */
export function markSelectedLine(
  line: ChatScreenLine,
  selected: string | undefined,
): readonly StyledSpan<TextStyle>[] {
  const [time, ...others] = line.pieces
  if (selected === undefined || time === undefined || !belongsToItem(line, selected))
    return line.pieces
  return [{ text: time.text.replace(/ $/, '>'), look: 'own' }, ...others]
}
