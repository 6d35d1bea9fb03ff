/** Extracts command lines, as a reader would type them, from code blocks and code spans. */
import type { CodeBlock, TextAtLine } from './markdown.js'

export interface Word {
  readonly text: string
  /** Whether the word is quoted. A quoted word is never an option, whatever it begins with. */
  readonly isQuoted: boolean
}

export interface CommandLine {
  /** The words, starting with the program. Leading variable assignments and `npx` are removed. */
  readonly words: readonly Word[]
  readonly line: number
}

const shells: readonly string[] = ['', 'console', 'sh', 'bash', 'shell', 'zsh', 'text']

/**
 * Returns the commands in a code block. If any line has a `$` prompt, only such lines count, because the others are
 * output.
 */
export function commandsIn({ language, lines }: CodeBlock): readonly CommandLine[] {
  if (!shells.includes(language)) return []
  const prompt = /^\s*\$ /
  const hasPrompt = lines.some(({ text }) => prompt.test(text))
  const typed: TextAtLine[] = []
  let isContinued = false
  for (const { text, line } of lines) {
    const before = isContinued ? typed.pop() : undefined
    if (before !== undefined) {
      typed.push({ text: `${before.text.replace(/\\$/, '')} ${text}`, line: before.line })
    } else if (!hasPrompt) typed.push({ text: withoutRemark(text), line })
    else if (prompt.test(text)) typed.push({ text: text.replace(prompt, ''), line })
    isContinued = text.endsWith('\\') && (isContinued || !hasPrompt || prompt.test(text))
  }
  return typed.flatMap(commandsOf)
}

/** Removes the description that follows a command in a help text, after a gap. Options after such a gap are kept. */
function withoutRemark(text: string): string {
  return text.replace(/(\S) {2,}(?![-#\s\\]).*$/, '$1')
}

/** Splits a line into its commands. There are several if one is piped into the next, or follows it. */
export function commandsOf({ text, line }: TextAtLine): readonly CommandLine[] {
  const commands: Word[][] = [[]]
  let isTarget = false
  for (const token of tokensOf(text)) {
    if (token === '#') break
    if (typeof token !== 'string') {
      // The target of a redirection is not an argument of the command.
      if (!isTarget) commands.at(-1)?.push(token)
      isTarget = false
    } else if (/^\d?>|^<$/.test(token)) isTarget = !token.includes('&')
    else commands.push([])
  }
  return commands
    .map((words) => ({ words: withoutPrefix(words), line }))
    .filter(({ words }) => words.length > 0)
}

/** Matches the start of a comment, a redirection, or an operator that ends a command. */
const mark = /#|\d?>{1,2}(?:&\d)?|<(?=\s)|<\(|\|\|?|&&?|;|\$\(|\)/.source
/**
 * Matches a word with its quotes. `<name>` is a placeholder, and a `|` without a space before it separates
 * alternatives.
 */
const word = /(?:'[^']*(?:'|$)|"(?:\\.|[^"])*(?:"|$)|<[^<>\s][^<>]*>|\\.|[^\s;&>'"\\)])+/.source

function* tokensOf(text: string): Generator<Word | string> {
  for (const [, sign, typed = ''] of text.matchAll(new RegExp(`(${mark})|(${word})`, 'g'))) {
    if (sign !== undefined) yield sign
    else yield { text: typed.replace(/['"]/g, ''), isQuoted: /^['"]/.test(typed) }
  }
}

const prefixes: readonly string[] = ['npx', 'sudo', 'exec', 'time', 'nohup']

function withoutPrefix(words: readonly Word[]): readonly Word[] {
  const isPrefix = ({ text }: Word) => /^[A-Z][A-Z0-9_]*=/.test(text) || prefixes.includes(text)
  const first = words.findIndex((one) => !isPrefix(one))
  return first === -1 ? [] : words.slice(first)
}
