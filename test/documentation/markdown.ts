/** Extracts the checkable parts of a Markdown page: headings, links and code, with their line numbers. */

export interface TextAtLine {
  readonly text: string
  /** The line number, starting at 1. */
  readonly line: number
}

export interface CodeBlock {
  /** The language after the opening fence, or an empty string if there is none. */
  readonly language: string
  readonly lines: readonly TextAtLine[]
}

export interface Page {
  /** The headings as written, without the leading `#` signs. */
  readonly headings: readonly string[]
  /** The valid `#…` link targets, as GitHub derives them from the headings. */
  readonly anchors: ReadonlySet<string>
  /** The link targets as written. */
  readonly links: readonly TextAtLine[]
  /** The code spans in backticks. */
  readonly spans: readonly TextAtLine[]
  readonly blocks: readonly CodeBlock[]
}

export function readPage(text: string): Page {
  const { prose, blocks } = withoutBlocks(text.split(/\r?\n/))
  const spans = [...prose.matchAll(codeSpan)].map((found) => ({
    text: (found[2] ?? '').replace(/\s+/g, ' ').replaceAll('\\|', '|').trim(),
    line: lineAt(prose, found.index),
  }))
  // Brackets inside code are not links.
  const rest = prose.replace(codeSpan, (code) => code.replace(/[^\n]/g, ' '))
  const headings = headingsIn(prose)
  return { headings, anchors: anchorsOf(prose, headings), links: linksIn(rest), spans, blocks }
}

/** Matches a code span, which may continue on the next line but not in the next paragraph. */
const codeSpan = /(?<!`)(`+)(?!`)((?:(?!\n\s*\n)[\s\S])*?[^`])\1(?!`)/g

/** Blanks the lines of code blocks, so that the other lines keep their numbers. */
function withoutBlocks(lines: readonly string[]): {
  readonly prose: string
  readonly blocks: readonly CodeBlock[]
} {
  const blocks: { language: string; lines: TextAtLine[] }[] = []
  const prose: string[] = []
  let fence: string | undefined
  let isIndented = false
  let isInList = false
  for (const [i, text] of lines.entries()) {
    const placed = { text, line: i + 1 }
    const [, marks, language = ''] = /^\s*(`{3,}|~{3,})\s*([^\s`]*)/.exec(text) ?? []
    if (fence !== undefined) {
      if (marks?.startsWith(fence) && language === '') fence = undefined
      else blocks.at(-1)?.lines.push(placed)
      prose.push('')
      continue
    }
    if (marks !== undefined) {
      fence = marks
      blocks.push({ language, lines: [] })
      prose.push('')
      continue
    }
    const isBlank = text.trim() === ''
    if (/^ {0,3}\S/.test(text)) isInList = /^\s*([-*+]|\d+[.)])\s/.test(text)
    const mayBegin = !isInList && (lines[i - 1] ?? '').trim() === ''
    const isCode: boolean = /^( {4}|\t)/.test(text) && !isBlank && (isIndented || mayBegin)
    if (isCode && !isIndented) blocks.push({ language: '', lines: [] })
    if (isCode) blocks.at(-1)?.lines.push(placed)
    isIndented = isCode || (isIndented && isBlank)
    prose.push(isCode ? '' : text)
  }
  return { prose: prose.join('\n'), blocks }
}

function linksIn(prose: string): TextAtLine[] {
  const inline = prose.matchAll(/\]\(\s*<?([^\s<>()]+)>?(?:\s+"[^"]*")?\s*\)/g)
  const definitions = prose.matchAll(/^ {0,3}\[[^\]]+\]:\s*<?([^\s<>]+)/gm)
  return [...inline, ...definitions].map((found) => ({
    text: found[1] ?? '',
    line: lineAt(prose, found.index),
  }))
}

function headingsIn(prose: string): string[] {
  const found = prose.matchAll(/^ {0,3}#{1,6}\s+(.+?)(?:\s+#+)?\s*$/gm)
  return [...found].map(([, heading = '']) => heading)
}

function anchorsOf(prose: string, headings: readonly string[]): ReadonlySet<string> {
  const anchors = new Set<string>()
  for (const heading of headings) {
    const plain = heading.replace(/\[([^\]]*)\]\([^)]*\)/g, '$1').toLowerCase()
    const anchor = plain.replace(/[^\p{L}\p{M}\p{N}\p{Pc}\- ]/gu, '').replaceAll(' ', '-')
    let free = anchor
    for (let again = 1; anchors.has(free); again++) free = `${anchor}-${again}`
    anchors.add(free)
  }
  for (const [, id = ''] of prose.matchAll(/<a\s+(?:id|name)="([^"]+)"/g)) anchors.add(id)
  return anchors
}

function lineAt(text: string, index: number): number {
  return text.slice(0, index).split('\n').length
}
