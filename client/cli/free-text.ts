/**
 * Separates the free text of a command, such as the message of `send`, from the command line before yargs parses the
 * rest. Words of the text must not be read as options, and yargs would need seconds for a few thousand of them.
 *
 * The text begins with the first word after the name, and is sent as typed. Known options are recognised before it and
 * at the very end of the line. If `--` precedes the text, or a word in it that looks like an option, everything up to
 * the end of the line is text.
 */
import { toKebabCaseOptionName } from '../platform/command-line/option-name.js'
import { freeTextArgumentsMax } from './limits.js'

/** The known options by name. One of type `boolean` needs no value; all others take one. */
export type KnownOptions = Readonly<Record<string, { readonly type?: string }>>

export interface SplitCommandLine {
  /** The arguments for yargs: the command, the name and the options. */
  readonly words: readonly string[]
  /** The words of the free text, as typed. It is empty for a command that takes no text. */
  readonly text: readonly string[]
}

interface TextCommand {
  readonly path: readonly string[]
  /** An option that replaces the positional argument before the text, as `--group` replaces the recipient's name. */
  readonly insteadOf?: string
}

const textCommands: readonly TextCommand[] = [
  { path: ['send'], insteadOf: 'group' },
  { path: ['group', 'rename'] },
  { path: ['group', 'recreate'] },
]

export function splitFreeText(words: readonly string[], options: KnownOptions): SplitCommandLine {
  const found = findTextCommand(words, options)
  if (found === undefined) return { words: capArgumentsKeepingOptions(words, options), text: [] }
  const { command, at } = found
  const [begin, rest] = [words.slice(0, at), words.slice(at)]
  const read = (typed: readonly string[], last: readonly string[]) => {
    const hasNameOption = [...begin, ...last].some((word) =>
      isLongOptionNamed(word, command.insteadOf),
    )
    const { named, given, ...others } = splitNameOptionsAndText(typed, {
      command,
      hasNameOption,
      options,
    })
    return { words: [...begin, ...named, ...given, ...last], ...others }
  }
  const whole = read(rest, [])
  if (whole.isAllText || hasOptionEscape(rest)) return whole
  const end = findTrailingOptions(rest, options)
  return read(rest.slice(0, end), rest.slice(end))
}

/**
 * Reorders the arguments for another process, which may be an older version. All options go before the text, so that an
 * option which that version does not know is refused instead of being sent as text.
 */
export function moveOptionsBeforeText(typed: readonly string[], { words, text }: SplitCommandLine) {
  return text.length === 0 ? typed : [...words, '--', ...text]
}

interface SplitContext {
  readonly command: TextCommand
  /** Whether the option that replaces the name, such as `--group`, was already given. */
  readonly hasNameOption: boolean
  readonly options: KnownOptions
}

/**
 * Splits the arguments after a command into the name, the options and the text. The options at the end of the line are
 * handled by the caller.
 */
function splitNameOptionsAndText(
  words: readonly string[],
  { command, hasNameOption, options }: SplitContext,
) {
  const given: string[] = []
  const named: string[] = []
  let isNamed = hasNameOption
  let i = 0
  while (i < words.length) {
    const word = words[i] ?? ''
    const length = argumentCountOfOptionAt(words, i, options)
    // An unknown option before the text is a typo. Pass it to yargs, which reports it.
    if (length > 0 || looksLikeOption(word)) {
      const end = i + Math.max(length, 1)
      given.push(...words.slice(i, end))
      isNamed ||= isLongOptionNamed(word, command.insteadOf)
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
  const operands = command.insteadOf === undefined ? named : named.map(escapeHelpName)
  return { named: operands, given, text, isAllText }
}

/** Whether the text contains `--` before a word that looks like an option, which keeps that word in the text. */
function hasOptionEscape(words: readonly string[]): boolean {
  return words.some((word, i) => word === '--' && looksLikeOption(words[i + 1] ?? ''))
}

function looksLikeOption(word: string): boolean {
  return /^--?[a-z]/i.test(word)
}

function isLongOptionNamed(word: string, name: string | undefined): boolean {
  return word.startsWith('--') && toKebabCaseOptionName(word) === name
}

function capArgumentsKeepingOptions(
  words: readonly string[],
  options: KnownOptions,
): readonly string[] {
  if (words.length <= freeTextArgumentsMax) return words
  const others = words.slice(freeTextArgumentsMax)
  return [
    ...words.slice(0, freeTextArgumentsMax),
    ...others.slice(findTrailingOptions(others, options)),
  ]
}

/**
 * Escapes the name `help`, which a user may have. yargs would treat it as a request for help if it is the last
 * argument.
 */
function escapeHelpName(name: string): string {
  return name === 'help' ? '@help' : name
}

/**
 * Finds a command that takes free text.
 * @returns The command and the index after it, or undefined for any other command.
 */
function findTextCommand(words: readonly string[], options: KnownOptions) {
  const path: string[] = []
  for (let i = 0; i < words.length;) {
    const word = words[i] ?? ''
    const length = argumentCountOfOptionAt(words, i, options)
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

function findTrailingOptions(words: readonly string[], options: KnownOptions): number {
  let begin = words.length
  for (;;) {
    const length = [1, 2].find((one) => {
      return begin >= one && argumentCountOfOptionAt(words, begin - one, options) === one
    })
    if (length === undefined) return begin
    begin -= length
  }
}

/**
 * Returns the number of arguments that a known option occupies at this index, as yargs would parse it, or 0 if there is
 * none.
 */
function argumentCountOfOptionAt(
  words: readonly string[],
  at: number,
  options: KnownOptions,
): 0 | 1 | 2 {
  const word = words[at] ?? ''
  if (!/^--[a-z]/i.test(word)) return 0
  const name = toKebabCaseOptionName(word)
  const isNegated = name.startsWith('no-') && options[name.slice(3)]?.type === 'boolean'
  if (isNegated) return 1
  const known = Object.hasOwn(options, name) ? options[name] : undefined
  if (known === undefined) return 0
  const next = words[at + 1]
  if (word.includes('=') || next === undefined) return 1
  const isValue = known.type === 'boolean' ? /^(true|false)$/.test(next) : !/^-[^0-9]/.test(next)
  return isValue ? 2 : 1
}
