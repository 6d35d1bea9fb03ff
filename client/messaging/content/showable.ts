/**
 * Defines which text is accepted from other users. A text is "showable" if it can be displayed anywhere without moving
 * the cursor, forging a line or hiding words.
 */
import { RefusedError } from '../../../proto/errors.js'

export type TextShape = 'line' | 'paragraphs'

/** Matches the line breaks of Windows, classic Mac OS, Word and the web. */
const lineEnds = /\r\n?|[\v\f\u0085\u2028\u2029]/g

/** Matches the forbidden control characters, and lone surrogates, which are not valid text. */
const controls: Record<TextShape, RegExp> = {
  line: /[\p{Cc}\p{Zl}\p{Zp}\p{Cs}]/gu,
  paragraphs: /(?![\n\t])[\p{Cc}\p{Cs}]/gu,
}

/**
 * Matches invisible characters that are removed. Tag characters are kept (group 1) where they spell a flag such as
 * Scotland's (UTS 51, ED-14a); elsewhere they hide words that only programs read. The others have no use: byte-order
 * marks, interlinear annotations and deprecated characters.
 */
const hiddenCharacters =
  /(\u{1f3f4}[\u{e0030}-\u{e0039}\u{e0061}-\u{e007a}]{3,6}\u{e007f})|[\u{e0020}-\u{e007f}\ufeff\ufff9-\ufffb]|(?=\p{Default_Ignorable_Code_Point})\p{Deprecated}/gu

/**
 * Sanitises text that the user has entered or others have sent. It replaces deceptive characters, removes hidden ones,
 * and keeps all that a script or an emoji needs.
 */
export function toShowable(text: string, shape: TextShape): string {
  const lines =
    shape === 'line'
      ? text.replace(/\r\n/g, '\n').replace(/\t/g, ' ')
      : text.replace(lineEnds, '\n')
  return balanceBidiControls(
    lines.replace(controls[shape], '\ufffd').replace(hiddenCharacters, '$1'),
    shape,
  )
}

/**
 * Returns the text if it is short enough and needs no sanitising.
 * @param lengthMax The limit in UTF-16 units, which is what `String.length` counts.
 * @throws RefusedError `malformed` if `toShowable` would change the text, or `oversized`
 */
export function expectShowableText(
  text: string,
  lengthMax: number,
  shape: TextShape,
  what: string,
): string {
  if (text.length > lengthMax) {
    throw new RefusedError('oversized', `${what}: ${text.length} characters, at most ${lengthMax}.`)
  }
  if (toShowable(text, shape) !== text) {
    throw new RefusedError('malformed', `${what}: characters that cannot be shown.`)
  }
  return text
}

/** Matches the bidirectional embeddings, overrides and isolates, and their terminators (UAX 9, section 2). */
const bidiControls = /[\u202a-\u202e\u2066-\u2069]/g
const endOfEmbedding = '\u202c'
const endOfIsolate = '\u2069'
const isOverride = (mark: string) => mark === '\u202d' || mark === '\u202e'
const isIsolate = (mark: string) => mark >= '\u2066' && mark <= '\u2068'

/**
 * Keeps a change of writing direction only if it ends in the same paragraph. Unterminated controls are replaced because
 * they would affect what follows the text, and overrides because they show letters out of their reading order. A single
 * line, such as a title, keeps no controls at all.
 */
function balanceBidiControls(text: string, shape: TextShape): string {
  if (text.search(bidiControls) === -1) return text
  const isKept = shape === 'paragraphs'
  return text
    .split('\n')
    .map((paragraph) => {
      const balanced = findBalancedControls(paragraph)
      return paragraph.replace(bidiControls, (mark, index: number) => {
        if (balanced.has(index)) return isKept ? mark : ''
        return mark === endOfEmbedding || mark === endOfIsolate ? '' : '\ufffd'
      })
    })
    .join('\n')
}

/**
 * Returns the indices of the bidirectional controls that form matched pairs, except for overrides (UAX 9, BD9 and BD11,
 * rules X6a and X7).
 */
function findBalancedControls(paragraph: string): ReadonlySet<number> {
  const balanced = new Set<number>()
  const open: { readonly mark: string; readonly index: number }[] = []
  let isolates = 0
  const close = (index: number) => {
    const begun = open.pop()
    if (begun !== undefined && !isOverride(begun.mark)) balanced.add(begun.index).add(index)
  }
  for (const { 0: mark, index } of paragraph.matchAll(bidiControls)) {
    if (mark === endOfEmbedding) {
      const last = open.at(-1)
      if (last !== undefined && !isIsolate(last.mark)) close(index)
    } else if (mark === endOfIsolate) {
      if (isolates === 0) continue
      // The end of an isolate also closes everything that was opened inside it.
      open.length = open.findLastIndex((one) => isIsolate(one.mark)) + 1
      close(index)
      isolates -= 1
    } else {
      open.push({ mark, index })
      if (isIsolate(mark)) isolates += 1
    }
  }
  return balanced
}
