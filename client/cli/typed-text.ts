/**
 * Takes what somebody says out of a command line, before yargs reads the rest: words of a text are no options, and
 * yargs needs seconds for some thousands of them.
 *
 * The text begins with the first word after the name, and everything in it is sent as typed. Known options are options
 * before it, and at the very end of the line. After `--` before the text, or before a word that looks like an option,
 * everything is text.
 */
import { optionName } from '../platform/command-line/option-name.js'

/** By their names: whether they are `boolean` or take a value. */
export type KnownOptions = Readonly<Record<string, { readonly type?: string }>>

export interface TypedLine {
  /** For yargs: the command, the name, and options. */
  readonly words: readonly string[]
  /** As typed; empty for a command that takes none. */
  readonly text: readonly string[]
}

interface TextCommand {
  readonly path: readonly string[]
  /** Instead of this option there is a word before the text: whom or what it is for. */
  readonly insteadOf?: string
}

const textCommands: readonly TextCommand[] = [
  { path: ['send'], insteadOf: 'group' },
  { path: ['group', 'rename'] },
  { path: ['group', 'recreate'] },
]

export function typedLine(words: readonly string[], options: KnownOptions): TypedLine {
  const found = textCommandOf(words, options)
  if (found === undefined) return { words: withoutSurplus(words, options), text: [] }
  const { command, at } = found
  const [begin, rest] = [words.slice(0, at), words.slice(at)]
  const read = (typed: readonly string[], last: readonly string[]) => {
    const hasOther = [...begin, ...last].some((word) => isOption(word, command.insteadOf))
    const { named, given, ...others } = textIn(typed, { command, hasOther, options })
    return { words: [...begin, ...named, ...given, ...last], ...others }
  }
  const whole = read(rest, [])
  if (whole.isAllText || hasGuard(rest)) return whole
  const end = beginOfLastOptions(rest, options)
  return read(rest.slice(0, end), rest.slice(end))
}

/**
 * The same for another process, which may be an earlier version: an option that it does not know stands before the text, and is
 * refused there instead of being sent as words.
 */
export function optionsFirst(typed: readonly string[], { words, text }: TypedLine) {
  return text.length === 0 ? typed : [...words, '--', ...text]
}

interface Reading {
  readonly command: TextCommand
  /** Whether the option that stands instead of a name was given already. */
  readonly hasOther: boolean
  readonly options: KnownOptions
}

/** Splits what follows a command, without the options at its end. */
function textIn(words: readonly string[], { command, hasOther, options }: Reading) {
  const given: string[] = []
  const named: string[] = []
  let isNamed = hasOther
  let i = 0
  while (i < words.length) {
    const word = words[i] ?? ''
    const length = optionLength(words, i, options)
    // An unknown one is a slip, which yargs tells of.
    if (length > 0 || looksLikeOption(word)) {
      const end = i + Math.max(length, 1)
      given.push(...words.slice(i, end))
      isNamed ||= isOption(word, command.insteadOf)
      i = end
    } else if (isNamed || word === '--') {
      break
    } else {
      named.push(word)
      isNamed = true
      i++
    }
  }
  const isAllText = words[i] === '--'
  const text = words.slice(isAllText ? i + 1 : i)
  if (!isNamed) named.push(...text.splice(0, 1))
  const operands = command.insteadOf === undefined ? named : named.map(notAskingForHelp)
  return { named: operands, given, text, isAllText }
}

/** Two dashes may also stand in a text to keep what follows them from being an option. */
function hasGuard(words: readonly string[]): boolean {
  return words.some((word, i) => word === '--' && looksLikeOption(words[i + 1] ?? ''))
}

function looksLikeOption(word: string): boolean {
  return /^--?[a-z]/i.test(word)
}

function isOption(word: string, name: string | undefined): boolean {
  return word.startsWith('--') && optionName(word) === name
}

/** No other command has so many words: this one is mistyped, and yargs can say so without the rest. */
const wordsMax = 500

function withoutSurplus(words: readonly string[], options: KnownOptions): readonly string[] {
  if (words.length <= wordsMax) return words
  const others = words.slice(wordsMax)
  return [...words.slice(0, wordsMax), ...others.slice(beginOfLastOptions(others, options))]
}

/** yargs takes a last word `help` for a question, and somebody may have that name. */
function notAskingForHelp(name: string): string {
  return name === 'help' ? '@help' : name
}

/** @returns which one it is, and the place behind it; undefined: it takes no text */
function textCommandOf(words: readonly string[], options: KnownOptions) {
  const path: string[] = []
  for (let i = 0; i < words.length; ) {
    const word = words[i] ?? ''
    const length = optionLength(words, i, options)
    if (length === 0 && word.startsWith('-')) return undefined
    i += Math.max(length, 1)
    if (length > 0) continue
    path.push(word)
    const possible = textCommands.filter((one) => path.every((part, at) => one.path[at] === part))
    const [command] = possible
    if (command === undefined) return undefined
    if (command.path.length === path.length) return { command, at: i }
  }
  return undefined
}

function beginOfLastOptions(words: readonly string[], options: KnownOptions): number {
  let begin = words.length
  for (;;) {
    const length = [1, 2].find((one) => {
      return begin >= one && optionLength(words, begin - one, options) === one
    })
    if (length === undefined) return begin
    begin -= length
  }
}

/** How many words a known option takes at this place, as yargs reads it; 0: there is none. */
function optionLength(words: readonly string[], at: number, options: KnownOptions): 0 | 1 | 2 {
  const word = words[at] ?? ''
  if (!/^--[a-z]/i.test(word)) return 0
  const name = optionName(word)
  const isDenied = name.startsWith('no-') && options[name.slice(3)]?.type === 'boolean'
  if (isDenied) return 1
  const known = Object.hasOwn(options, name) ? options[name] : undefined
  if (known === undefined) return 0
  const next = words[at + 1]
  if (word.includes('=') || next === undefined) return 1
  const isValue = known.type === 'boolean' ? /^(true|false)$/.test(next) : !/^-[^0-9]/.test(next)
  return isValue ? 2 : 1
}
