/**
 * Determines which lines of a conversation are visible. New messages do not move the lines that the user is reading.
 * Only the items near the visible area are examined, so the others need no layout.
 */
import type { ChatScreenLine, ConversationLayout } from './layout.js'

/** The scroll position, as the lowest visible line. Undefined means that the view follows the newest message. */
export type Anchor = { readonly item: string; readonly line: string } | undefined

export interface Viewport {
  readonly lines: readonly ChatScreenLine[]
  /** The number of items below the visible area. */
  readonly below: number
  readonly isAtTop: boolean
}

/** The position of a line: the index of its item, and its index within that item. */
interface LinePosition {
  readonly item: number
  readonly line: number
}

export function computeViewport(
  laidOut: ConversationLayout,
  anchor: Anchor,
  height: number,
): Viewport {
  const last = lowestVisibleLine(laidOut, anchor, height)
  const lines: ChatScreenLine[] = []
  let { item, line } = last
  for (; item >= 0 && lines.length < height; item--) {
    const itsLines = laidOut.linesAt(item)
    const end = (item === last.item ? line : itsLines.length - 1) + 1
    const begin = Math.max(0, end - (height - lines.length))
    lines.unshift(...itsLines.slice(begin, end))
    line = begin
  }
  const isDay = lines.at(-1)?.isSaid === false
  const below = laidOut.items.length - 1 - last.item + (isDay ? 1 : 0)
  return { lines, below, isAtTop: item < 0 && line <= 0 }
}

/**
 * Scrolls the view.
 * @param by The number of lines, negative for up.
 * @returns The new anchor.
 */
export function scrollBy(
  laidOut: ConversationLayout,
  anchor: Anchor,
  height: number,
  by: number,
): Anchor {
  const { items, linesAt } = laidOut
  const wanted = movePositionByLines(laidOut, lowestVisibleLine(laidOut, anchor, height), by)
  const { item, line } = clampToFullScreen(laidOut, wanted, height)
  const lines = linesAt(item)
  if (item >= items.length - 1 && line >= lines.length - 1) return undefined
  return { item: items[item]?.key ?? '', line: lines[line]?.key ?? '' }
}

function lowestVisibleLine(
  laidOut: ConversationLayout,
  anchor: Anchor,
  height: number,
): LinePosition {
  const { items, linesAt } = laidOut
  const newest = items.length - 1
  const item = anchor === undefined ? -1 : items.findLastIndex(({ key }) => key === anchor.item)
  if (item === -1) return { item: newest, line: linesAt(newest).length - 1 }
  const lines = linesAt(item)
  const line = lines.findLastIndex(({ key }) => key === anchor?.line)
  // The anchor's line may no longer exist: after a resize, the item can have fewer lines.
  return clampToFullScreen(laidOut, { item, line: line === -1 ? lines.length - 1 : line }, height)
}

/** Moves a position down as far as needed for the screen to be full, if there are enough lines. */
function clampToFullScreen(
  laidOut: ConversationLayout,
  position: LinePosition,
  height: number,
): LinePosition {
  let missing = height - 1 - position.line
  for (let item = position.item - 1; item >= 0 && missing > 0; item--) {
    missing -= laidOut.linesAt(item).length
  }
  return missing > 0 ? movePositionByLines(laidOut, position, missing) : position
}

/** Moves a position by a number of lines, but not beyond the first or last line. */
function movePositionByLines(
  { items, linesAt }: ConversationLayout,
  { item, line }: LinePosition,
  by: number,
): LinePosition {
  let to = line + by
  let at = item
  while (to < 0 && at > 0) {
    at -= 1
    to += linesAt(at).length
  }
  while (at < items.length - 1 && to >= linesAt(at).length) {
    to -= linesAt(at).length
    at += 1
  }
  return { item: at, line: Math.max(0, Math.min(to, linesAt(at).length - 1)) }
}
