/**
 * Measures the width of text in terminal columns. Terminals disagree about characters that are neither letters nor East
 * Asian wide: © and ❤ take one column or two, and a family emoji takes two, or two per member. The largest width is
 * assumed, so that no terminal cuts off the end of a full line.
 */
import { eastAsianWidth } from 'get-east-asian-width'
import { toShowable } from '../../library/helpers.js'
import { stripTerminalHazards } from '../text/plain-text.js'

const segmenter = new Intl.Segmenter('en', { granularity: 'grapheme' })
/** Matches printable ASCII, in which each character is one grapheme and one column wide. */
const ascii = /^[ -~]*$/
const invisible = /^\p{Default_Ignorable_Code_Point}+$/u

/** Splits text into user-perceived characters. Invisible characters are attached to the preceding one. */
export function graphemesOf(text: string): string[] {
  if (ascii.test(text)) return [...text]
  const found: string[] = []
  for (const { segment } of segmenter.segment(text)) {
    const last = found.at(-1)
    if (last !== undefined && attachesToPreviousGrapheme(last, segment))
      found[found.length - 1] = last + segment
    else found.push(segment)
  }
  return found
}

/** Returns the first grapheme, or an empty string for an empty text. */
export function firstGrapheme(text: string): string {
  let first = ''
  for (const { segment } of segmenter.segment(text)) {
    if (first !== '' && !attachesToPreviousGrapheme(first, segment)) break
    first += segment
  }
  return first
}

function attachesToPreviousGrapheme(last: string, segment: string): boolean {
  return last !== '\n' && invisible.test(segment)
}

/** Matches characters without width: invisible ones, combining marks, and the jamo that complete a Korean syllable. */
const zeroWidthPattern =
  /[\p{Default_Ignorable_Code_Point}\p{Cc}\p{Mn}\p{Me}\u1160-\u11ff\ud7b0-\ud7ff]/u
const pictographPattern = /\p{Extended_Pictographic}/u
/** The combining mark that turns a digit into a keycap, which some terminals show as an emoji. */
const keycap = '\u20e3'

export function textWidthInColumns(text: string): number {
  if (ascii.test(text)) return text.length
  let width = 0
  for (const character of text) width += characterWidthInColumns(character)
  return width
}

function characterWidthInColumns(character: string): number {
  if (character >= ' ' && character <= '~') return 1
  if (character === keycap) return 1
  if (zeroWidthPattern.test(character)) return 0
  if (pictographPattern.test(character)) return 2
  return eastAsianWidth(character.codePointAt(0) ?? 0)
}

/** Sanitises text to one line, without characters that could move the cursor or reverse the writing direction. */
export function toSafeLine(text: string): string {
  return stripTerminalHazards(toShowable(text, 'line'))
}

/** Sanitises text like `toSafeLine`, but keeps its line breaks. */
export function toSafeText(text: string): string {
  return stripTerminalHazards(toShowable(text, 'paragraphs'))
}

/** Truncates text to a number of columns, and marks the cut with an ellipsis. */
export function truncateToWidth(text: string, columns: number): string {
  if (textWidthInColumns(text) <= columns) return text
  let kept = ''
  let width = 1
  for (const grapheme of graphemesOf(text)) {
    width += textWidthInColumns(grapheme)
    if (width > columns) break
    kept += grapheme
  }
  return columns < 1 ? '' : `${kept}…`
}
