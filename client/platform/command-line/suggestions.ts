/** Tells somebody who mistyped a command or an option which one is near. */
import { distance } from 'fastest-levenshtein'
import { optionName } from './option-name.js'

/** So many letters of a word are enough to mean it, when no other begins with them. */
const beginningLengthMin = 3

/** @returns undefined: none of them is near enough to be meant */
export function nearest(typed: string, known: readonly string[]): string | undefined {
  const isLong = typed.length >= beginningLengthMin
  const begun = isLong ? known.filter((one) => one.startsWith(typed)) : []
  if (begun.length === 1) return begun[0]
  const slipsMax = Math.ceil(typed.length / 3)
  const near = known
    .map((word) => ({ word, slips: slipsBetween(typed, word) }))
    .filter(({ slips }) => slips <= slipsMax)
    .sort((a, b) => a.slips - b.slips)
  return near[0]?.word
}

/** Letters that have changed places are one. */
function slipsBetween(typed: string, word: string): number {
  const lettersOf = (text: string) => [...text].sort().join('')
  return lettersOf(typed) === lettersOf(word) ? 1 : distance(typed, word)
}

/**
 * What yargs says about a command line, in one line and with what was meant.
 * @param help as yargs shows it for the command that was typed: it has all that may be said there
 */
export function explained(message: string, words: readonly string[], help: string): string {
  const said = message.replace(/\s*\n\s*/g, ' ')
  const option = unknownOption(words, optionsIn(help))
  if (option !== undefined) {
    const { typed, meant } = option
    const isCounted = /^(Unknown|Not enough|Missing)/.test(said)
    const sentence = isCounted ? `Unknown option: ${typed}` : said
    return meant === undefined ? sentence : `${sentence}. Did you mean --${meant}?`
  }
  const unknown = /^Unknown arguments?: ([^,]*)/.exec(said)?.[1]
  if (unknown === undefined) return said
  const meant = nearest(unknown.toLowerCase(), commandsIn(help))
  const sentence = `Unknown argument: ${unknown}`
  return meant === undefined ? sentence : `${sentence}. Did you mean ${meant}?`
}

function unknownOption(words: readonly string[], known: readonly string[]) {
  const end = words.indexOf('--')
  const typed = (end === -1 ? words : words.slice(0, end)).filter((word) => /^--?[a-z]/i.test(word))
  for (const word of typed) {
    const name = optionName(word).replace(/^no-/, '')
    const isKnown = word.startsWith('--') ? known.includes(name) : /^-[hv]+$/.test(word)
    if (!isKnown) return { typed: word.replace(/=.*$/s, ''), meant: nearest(name, known) }
  }
  return undefined
}

/** `  -h, --help` and `      --home` */
function optionsIn(help: string): string[] {
  return [...help.matchAll(/^ {2,6}(?:-\w, )?--([a-z][a-z-]*)/gm)].map(([, name = '']) => name)
}

/** `  rookery group create <title> <names..>` */
function commandsIn(help: string): string[] {
  const section = /^Commands:\n((?: .*\n)+)/m.exec(`${help}\n`)?.[1] ?? ''
  const lines = section.matchAll(/^ {2}([^\s<[]+(?: [^\s<[]+)*)(?= {2}| ?[<[]|$)/gm)
  return [...lines].map(([, typed = '']) => typed.split(' ').at(-1) ?? '')
}
