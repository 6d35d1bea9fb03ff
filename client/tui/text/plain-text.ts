/** What others wrote may try to move the cursor, forge lines or turn the reading direction. */
import { showable } from '../../library/helpers.js'

const lineEnds = /[\n\v\f\r\u0085\u2028\u2029]/g

const harmless = /^[\t -~]*$/

/** For one line that a person reads: what would deceive is shown as what it is, strange. */
export function plainLine(text: string): string {
  // Most are, and one text may have thousands.
  if (harmless.test(text)) return text
  return forTerminal(showable(text.replace(lineEnds, '\ufffd'), 'paragraphs'))
}

/** More marks in a row than any language has: UAX 15, section 13. */
const towers =
  /([\p{M}\p{Default_Ignorable_Code_Point}]{30})[\p{M}\p{Default_Ignorable_Code_Point}]+/gu

/** Without soft hyphens, which many terminals draw, and without towers of accents, which slow them down. */
export function forTerminal(text: string): string {
  return text.replaceAll('\u00ad', '').replace(towers, '$1')
}
