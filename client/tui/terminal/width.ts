/**
 * How many columns text takes on a terminal. Terminals disagree about what is neither a letter nor wide in East Asia: © and
 * ❤ have one column or two, a family of emoji two or two for each member. Counted is the most, so that no terminal
 * cuts off what stands at the end of a full line.
 */
import { eastAsianWidth } from 'get-east-asian-width'
import { showable } from '../../library/helpers.js'
import { forTerminal } from '../text/plain-text.js'

const segmenter = new Intl.Segmenter('en', { granularity: 'grapheme' })
/** Each is a character of its own, one column wide. */
const ascii = /^[ -~]*$/
const invisible = /^\p{Default_Ignorable_Code_Point}+$/u

/** What a reader takes for one character, whatever it is made of; what is invisible belongs to what is before it. */
export function graphemesOf(text: string): string[] {
  if (ascii.test(text)) return [...text]
  const found: string[] = []
  for (const { segment } of segmenter.segment(text)) {
    const last = found.at(-1)
    if (last !== undefined && isJoined(last, segment)) found[found.length - 1] = last + segment
    else found.push(segment)
  }
  return found
}

/** @returns nothing of nothing */
export function firstGrapheme(text: string): string {
  let first = ''
  for (const { segment } of segmenter.segment(text)) {
    if (first !== '' && !isJoined(first, segment)) break
    first += segment
  }
  return first
}

function isJoined(last: string, segment: string): boolean {
  return last !== '\n' && invisible.test(segment)
}

/** Marks above and below, and what completes a Korean syllable. */
const withoutWidth =
  /[\p{Default_Ignorable_Code_Point}\p{Cc}\p{Mn}\p{Me}\u1160-\u11ff\ud7b0-\ud7ff]/u
const pictured = /\p{Extended_Pictographic}/u
/** Makes a key of a digit, which some terminals show as an emoji. */
const keycap = '\u20e3'

export function widthOf(text: string): number {
  if (ascii.test(text)) return text.length
  let width = 0
  for (const character of text) width += columnsOf(character)
  return width
}

function columnsOf(character: string): number {
  if (character >= ' ' && character <= '~') return 1
  if (character === keycap) return 1
  if (withoutWidth.test(character)) return 0
  if (pictured.test(character)) return 2
  return eastAsianWidth(character.codePointAt(0) ?? 0)
}

/** One line, nothing in it that could move a cursor or turn the direction of writing. */
export function harmlessLine(text: string): string {
  return forTerminal(showable(text, 'line'))
}

/** The same of a text that may have several lines. */
export function harmlessText(text: string): string {
  return forTerminal(showable(text, 'paragraphs'))
}

/** Cuts to so many columns; an ellipsis says so. */
export function cut(text: string, columns: number): string {
  if (widthOf(text) <= columns) return text
  let kept = ''
  let width = 1
  for (const grapheme of graphemesOf(text)) {
    width += widthOf(grapheme)
    if (width > columns) break
    kept += grapheme
  }
  return columns < 1 ? '' : `${kept}…`
}
