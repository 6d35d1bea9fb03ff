/**
 * Reads the formatting that people type into a message: `*bold*` or `**bold**`, `_italic_`, `~struck~` or `~~struck~~`, code
 * between one or three backticks, and `@name`. It travels as plain text, so a client that does not know it shows it as typed.
 */
import { unspacedScript } from '../../../proto/basics/unspaced-scripts.js'

/** A part of a message that has one style. The text contains no markers, and is never HTML. */
export interface TextSpan {
  readonly text: string
  readonly isBold?: true
  readonly isItalic?: true
  readonly isStruck?: true
  readonly isCode?: true
  /** Set together with `isCode` for code between three backticks, which can have several lines. */
  readonly isBlock?: true
  /** The name that the text mentions, in lower case and without `@`. Nothing has checked that anybody has this name. */
  readonly mention?: string
}

type Style = 'isBold' | 'isItalic' | 'isStruck'

/** Other runs of these characters are text, such as the underscores of `__init__`. */
const stylesOfMarker: Readonly<Record<string, readonly Style[]>> = {
  '*': ['isBold'],
  '**': ['isBold'],
  '***': ['isBold', 'isItalic'],
  _: ['isItalic'],
  '~': ['isStruck'],
  '~~': ['isStruck'],
}

/** Hebrew and Arabic attach words such as "and" to the next word. */
const prefix = '(?:[ובכלמשה]{1,3}[-־]?|[وفبلك]ـ?)?'
/** A marker opens only at the start of a word, which leaves `snake_case`, `2*3*4` and `/tmp/_a_` alone. */
const afterSpace = String.raw`(?<=(?:^|[\s\p{Ps}\p{Pi}\p{Emoji_Presentation}"'»”¿¡—…、。，：；！？）」』】》،؛؟।፡።\u200b\u200e\u200f])${prefix}[*_~]{0,6})`
/** Without spaces, a word can start anywhere. The exceptions are a single tilde, as in `好的~谢谢~`, and the product `长*宽*高`. */
const withinUnspaced = String.raw`(?<=${unspacedScript}[*_~]{0,6})(?!(?<![*_~])(?:~|\*\p{L}\*\p{L}))`
const wordStart = `(?:${afterSpace}|${withinUnspaced})`
/** A marker closes only at the end of a word, and not within a file name, path or address. */
const wordEnd = String.raw`(?![*_~]{0,6}(?:(?!${unspacedScript})[\p{L}\p{N}/\\@]|\.[\p{L}\p{N}])|(?<=_)[\p{L}\p{M}\p{N}_]{1,40}\.[a-z])`
/** Styled text does not begin like the rest of `*.txt`, `~/notes` or `(*^o^*)`. */
const styledStart = String.raw`(?=[*_~]{0,6}(?:[\p{L}\p{N}\p{Sc}\p{Ps}\p{Pi}\p{Extended_Pictographic}"'»¿¡@#\x60]|[+-]\d))`
const opening = new RegExp(`${wordStart}[*_~]${styledStart}`, 'uy')
const closing = new RegExp(String.raw`(?<=[^\s\\])[*_~]${wordEnd}`, 'uy')

/** An alternative that fails reads no further than to the next place where it could begin, so a search takes linear time. */
const tokenPattern = new RegExp(
  [
    '```(?<block>[^`][^]*?)```',
    `${wordStart}\`(?<code>[^\`\\n]+)\`(?!\`)`,
    // Markers at the very end of a URL can close a style that began before it.
    String.raw`(?:[Hh]ttps?://|[Ww]ww\.|\.[A-Za-z]{2,24}(?=/|\?\w+=))(?:(?!\*{1,3}${unspacedScript})[^\s\x60、。，：；！？（）「」])*[\p{L}\p{N}/]`,
    String.raw`(?<![\p{sc=Latin}\d]_?|[@/.+-])@(?<name>[A-Za-z\d](?:[._-]?[A-Za-z\d]){0,63})(?![\p{sc=Latin}\p{M}\d@]|[._/-][A-Za-z\d])`,
    String.raw`(?<marker>\*+|_+|~+|\n)`,
  ].join('|'),
  'gu',
)

/** The first line of a block is dropped if it is empty or names a common language. Any other word may be content. */
const blockHeading =
  /^(?:bash|c|cpp|css|diff|go|html|java|javascript|js|json|py|python|rust|sh|sql|text|ts|typescript|xml|yaml)?\r?\n/

/** Text, or a marker. A marker that has found its partner begins (1) or ends (-1) its styles. */
interface Token {
  readonly span: TextSpan
  step?: 1 | -1
}

/**
 * Splits a text into spans, in time proportional to its length. Only a code block continues over a line break. A marker without a
 * partner stays in the text.
 */
export function parseFormatting(text: string): readonly TextSpan[] {
  const spans: TextSpan[] = []
  const depths = { isBold: 0, isItalic: 0, isStruck: 0 }
  let canJoin = false
  for (const { span, step } of tokenize(text)) {
    if (step !== undefined) {
      for (const style of stylesOfMarker[span.text] ?? []) depths[style] += step
      canJoin = false
    } else if (span.text !== '') {
      const isText = !span.isCode && span.mention === undefined
      const before = canJoin && isText ? (spans.pop()?.text ?? '') : ''
      spans.push({
        ...span,
        text: before + span.text,
        ...(depths.isBold > 0 && { isBold: true }),
        ...(depths.isItalic > 0 && { isItalic: true }),
        ...(depths.isStruck > 0 && { isStruck: true }),
      })
      canJoin = isText
    }
  }
  return spans
}

function tokenize(text: string): readonly Token[] {
  const tokens: Token[] = []
  /** The markers of this line that wait for a partner, oldest first. It has at most one of each kind. */
  let open: Token[] = []
  let from = 0
  const matchesAt = (pattern: RegExp, index: number) => {
    pattern.lastIndex = index
    return pattern.test(text)
  }
  for (const { 0: found, index, groups = {} } of text.matchAll(tokenPattern)) {
    const token: Token = { span: spanOf(found, groups) }
    tokens.push({ span: { text: text.slice(from, index) } }, token)
    from = index + found.length
    if (found.includes('\n')) open = []
    if (groups.marker === undefined || stylesOfMarker[found] === undefined) continue
    const partner = open.find(({ span }) => span.text === found)
    if (partner !== undefined && matchesAt(closing, from - 1)) {
      partner.step = 1
      token.step = -1
      open = open.slice(0, open.indexOf(partner))
    } else if (matchesAt(opening, from - 1)) {
      open = [...open.filter((other) => other !== partner), token]
    }
  }
  tokens.push({ span: { text: text.slice(from) } })
  return tokens
}

function spanOf(
  found: string,
  { block, code, name }: Readonly<Record<string, string | undefined>>,
): TextSpan {
  const lines = block?.replace(blockHeading, '').replace(/\r?\n$/, '')
  if (lines?.trim()) return { text: lines, isCode: true, isBlock: true }
  if (code?.trim()) return { text: code, isCode: true }
  return { text: found, ...(name !== undefined && { mention: name.toLowerCase() }) }
}

/** Returns a text without its formatting markers, for previews and notifications. */
export function stripFormatting(text: string): string {
  return parseFormatting(text)
    .map((span) => span.text)
    .join('')
}

/** Returns whether a text contains `@name` outside code, URLs and e-mail addresses. */
export function mentionsName(text: string, name: string): boolean {
  return parseFormatting(text).some(({ mention }) => mention === name)
}
