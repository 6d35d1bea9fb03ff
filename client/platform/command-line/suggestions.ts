/** "Did you mean" suggestions for mistyped commands and options. */
import { distance } from 'fastest-levenshtein'
import { commandLinesInHelp } from './help-layout.js'
import { toKebabCaseOptionName } from './option-name.js'

/** The minimum length at which a prefix counts as a match, provided that only one candidate begins with it. */
const prefixLengthMin = 3

/** Returns the candidate that the user most likely meant, or undefined if none is close enough. */
export function closestMatch(typed: string, known: readonly string[]): string | undefined {
  const isLong = typed.length >= prefixLengthMin
  const prefixMatches = isLong ? known.filter((one) => one.startsWith(typed)) : []
  if (prefixMatches.length === 1) return prefixMatches[0]
  const typosMax = Math.ceil(typed.length / 3)
  const near = known
    .map((word) => ({ word, slips: typoEditDistance(typed, word) }))
    .filter(({ slips }) => slips <= typosMax)
    .sort((a, b) => a.slips - b.slips)
  return near[0]?.word
}

/** Returns the edit distance between two words. A reordering of the same letters counts as one typo. */
function typoEditDistance(typed: string, word: string): number {
  const lettersOf = (text: string) => [...text].sort().join('')
  return lettersOf(typed) === lettersOf(word) ? 1 : distance(typed, word)
}

/**
 * Turns a usage error from yargs into a single line, with a suggestion if an option or command was mistyped.
 * @param help The yargs help text for the typed command, which lists all options and subcommands that are valid there.
 */
export function explainUsageError(message: string, argv: readonly string[], help: string): string {
  const oneLine = message.replace(/\s*\n\s*/g, ' ')
  const option = findUnknownOption(argv, optionNamesInHelp(help))
  if (option !== undefined) {
    const { typed, meant: suggestion } = option
    const isCausedByOption = /^(Unknown|Not enough|Missing)/.test(oneLine)
    const explanation = isCausedByOption ? `Unknown option: ${typed}` : oneLine
    return suggestion === undefined ? explanation : `${explanation}. Did you mean --${suggestion}?`
  }
  const unknown = /^Unknown arguments?: ([^,]*)/.exec(oneLine)?.[1]
  if (unknown === undefined) return oneLine
  const suggestion = closestMatch(unknown.toLowerCase(), commandNamesInHelp(help))
  const explanation = `Unknown argument: ${unknown}`
  return suggestion === undefined ? explanation : `${explanation}. Did you mean ${suggestion}?`
}

function findUnknownOption(argv: readonly string[], known: readonly string[]) {
  const end = argv.indexOf('--')
  const typed = (end === -1 ? argv : argv.slice(0, end)).filter((word) => /^--?[a-z]/i.test(word))
  for (const word of typed) {
    const name = toKebabCaseOptionName(word).replace(/^no-/, '')
    const isKnown = word.startsWith('--') ? known.includes(name) : /^-[hv]+$/.test(word)
    if (!isKnown) return { typed: word.replace(/=.*$/s, ''), meant: closestMatch(name, known) }
  }
  return undefined
}

/** Extracts the option names from help lines such as `  -h, --help` and `      --home`. */
function optionNamesInHelp(help: string): string[] {
  return [...help.matchAll(/^ {2,6}(?:-\w, )?--([a-z][a-z-]*)/gm)].map(([, name = '']) => name)
}

/** Extracts the last word of each command from help lines such as `  rookery group create <title> <names..>`. */
function commandNamesInHelp(help: string): string[] {
  const lines = commandLinesInHelp(help).matchAll(
    /^ {2}([^\s<[]+(?: [^\s<[]+)*)(?= {2}| ?[<[]|$)/gm,
  )
  return [...lines].map(([, typed = '']) => typed.split(' ').at(-1) ?? '')
}
