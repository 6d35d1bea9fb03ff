/** A text that the user has chosen, to do something with it: one is marked, and commands are about that one. */
import type { Line, Look } from './lay-out.js'
import type { Anchor } from './scrolling.js'
import type { ChatItem } from './view.js'
import type { Piece } from './wrap.js'

/** @param by up is negative @returns undefined: none any more, since it went below the newest */
export function nextChoice(
  items: readonly ChatItem[],
  chosen: string | undefined,
  by: -1 | 1,
): string | undefined {
  const texts = items.filter(({ kind }) => kind === 'text')
  const at = texts.findIndex(({ key }) => key === chosen)
  const next = at === -1 ? (by === -1 ? texts.length - 1 : texts.length) : at + by
  return texts[Math.max(0, next)]?.key
}

export function isOf(line: Line, item: string): boolean {
  return line.isSaid && line.key.startsWith(`${item}/`)
}

/** Where one has to be to see an item: there already, or with it as the lowest. */
export function anchorFor(lines: readonly Line[], item: string, anchor: Anchor): Anchor {
  return lines.some((line) => isOf(line, item)) ? anchor : { item, line: '' }
}

/** The mark stands beside its time, so that it is seen without colours, too. */
export function markedPieces(line: Line, chosen: string | undefined): readonly Piece<Look>[] {
  const [time, ...others] = line.pieces
  if (chosen === undefined || time === undefined || !isOf(line, chosen)) return line.pieces
  return [{ text: time.text.replace(/ $/, '>'), look: 'own' }, ...others]
}
