/**
 * Sanitises output for the terminal. Text from other users could otherwise move the cursor, forge lines or reverse the
 * writing direction.
 */
import { toShowable } from '../../library/helpers.js'

const lineEnds = /[\n\v\f\r\u0085\u2028\u2029]/g

const harmless = /^[\t -~]*$/

/** Sanitises one line for the user. Deceptive characters are replaced with a visible placeholder. */
export function sanitizeLine(text: string): string {
  // A fast path: most lines are plain ASCII, and one message can have thousands.
  if (harmless.test(text)) return text
  return stripTerminalHazards(toShowable(text.replace(lineEnds, '\ufffd'), 'paragraphs'))
}

/** Matches a run of more than 30 combining marks, which no language needs (UAX 15, section 13). */
const towers =
  /([\p{M}\p{Default_Ignorable_Code_Point}]{30})[\p{M}\p{Default_Ignorable_Code_Point}]+/gu

/**
 * Removes soft hyphens, which many terminals display, and shortens long runs of combining marks, which slow terminals
 * down.
 */
export function stripTerminalHazards(text: string): string {
  return text.replaceAll('\u00ad', '').replace(towers, '$1')
}
