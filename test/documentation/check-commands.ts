/** Checks that the programs accept the command lines in the manual. */
import { type ArgumentCount, isProgram, optionsOfAll, syntaxOf } from './programs.js'
import type { CommandLine, Word } from './shell.js'

/**
 * Returns the problem with an npm command that names an unknown script, if any.
 * @param scripts The script names in package.json.
 */
export function scriptFault(
  { words }: CommandLine,
  scripts: ReadonlySet<string>,
): string | undefined {
  const [program, verb = '', name = ''] = words.map(({ text }) => text)
  if (program !== 'npm') return undefined
  const script = verb === 'start' || verb === 'test' ? verb : verb === 'run' ? name : undefined
  if (script === undefined || isPlaceholder(script) || scripts.has(script)) return undefined
  return `package.json has no script '${script}'`
}

/**
 * Returns the problem with a command line for one of the project's programs, if any.
 * @param isWhole Whether the line must be complete as it stands. Otherwise it may only name a command.
 */
export async function commandFault(
  { words }: CommandLine,
  isWhole: boolean,
): Promise<string | undefined> {
  const name = words[0]?.text ?? ''
  if (!isProgram(name)) return undefined
  const typed = untilText(words.slice(1))
  const isNymchat = typed.some(({ text }) => optionIn(text) === 'nymchat')
  const program = name === 'rookery' && isNymchat ? 'rookery --nymchat' : name
  const { path, rest, taken, fault } = await followCommands(program, plainWords(typed))
  if (fault !== undefined) return fault
  const shown = [program, ...path].join(' ')
  const { options, lists } = await syntaxOf(program, path)
  const unknown = typed.find(({ text, isQuoted }) => !isQuoted && !hasOption(options, text))
  if (unknown !== undefined) return `'${shown}' has no option ${unknown.text}`
  if (taken === undefined || rest.some(({ text }) => text.includes('…'))) return undefined
  const surely = rest.filter((one) => !one.mayBeValue && !lists.has(one.option))
  if (surely.length > taken.max) return `'${shown}' does not take '${surely.at(taken.max)?.text}'`
  return isWhole && rest.length < taken.min ? `'${shown}' needs more words` : undefined
}

/**
 * Checks an option that appears on its own, as in a table: some command must have it.
 * @param beside The other command lines on the page.
 */
export async function optionFault(
  { words: [first] }: CommandLine,
  beside: readonly CommandLine[],
): Promise<string | undefined> {
  if (!first?.text.startsWith('--') || first.text === '--') return undefined
  if (hasOption(await optionsOfAll(), first.text) || beside.some(hasOwnOptions)) return undefined
  return `no program has the option ${first.text}`
}

/** Whether the line runs a program whose options this check does not know. */
function hasOwnOptions({ words }: CommandLine): boolean {
  const [program, ...others] = words.map(({ text }) => text)
  if (program === 'npm') return others.includes('--')
  return program === 'docker' || program === 'nym-client'
}

/** Whether `text` is one of the options. Also true if it is not an option at all. */
function hasOption(options: ReadonlySet<string>, text: string): boolean {
  const option = optionIn(text)
  return option === undefined || options.has(option) || options.has(option.replace(/^no-/, ''))
}

/** Returns the arguments before `--`, because those after it are not options. */
function untilText(words: readonly Word[]): readonly Word[] {
  const end = words.findIndex(({ text, isQuoted }) => text === '--' && !isQuoted)
  return end === -1 ? words : words.slice(0, end)
}

/** Returns the option that an argument such as `--json`, `[--out` or `--wait=stored` names. A lone `-` is a file. */
function optionIn(text: string): string | undefined {
  const [, option] = /^\[?--?([a-z][a-z0-9-]*)/i.exec(text) ?? []
  return option
}

interface PlainWord {
  readonly text: string
  /** The last option before this argument, or an empty string if there is none. */
  readonly option: string
  /** Whether the argument follows an option, and so may be its value. */
  readonly mayBeValue: boolean
}

function plainWords(words: readonly Word[]): readonly PlainWord[] {
  const plain: PlainWord[] = []
  let option = ''
  let mayBeValue = false
  for (const { text, isQuoted } of words) {
    const named = isQuoted ? undefined : optionIn(text)
    if (named === undefined) plain.push({ text, option, mayBeValue })
    else option = named
    mayBeValue = named !== undefined && !text.includes('=')
  }
  return plain
}

interface Followed {
  readonly path: readonly string[]
  /** The arguments after the last command. */
  readonly rest: readonly PlainWord[]
  readonly taken?: ArgumentCount | undefined
  readonly fault?: string
}

/** Follows the arguments through nested commands, such as `group` and then `create`. */
async function followCommands(program: string, words: readonly PlainWord[]): Promise<Followed> {
  const path: string[] = []
  let rest = words
  let taken: ArgumentCount | undefined
  for (;;) {
    const { commands, unsaid } = await syntaxOf(program, path)
    if (commands.size === 0) return { path, rest, taken }
    const isCommand = ({ text }: PlainWord) => text.split('|').every((one) => commands.has(one))
    const sure = rest.find(({ mayBeValue }) => !mayBeValue)
    const next = sure !== undefined && isCommand(sure) ? sure : rest.find(isCommand)
    if (next === undefined) {
      if (sure === undefined || isPlaceholder(sure.text)) return { path, rest }
      if (unsaid !== undefined && unsaid.max > 0) return { path, rest, taken: unsaid }
      const fault = `'${[program, ...path].join(' ')}' has no command '${sure.text}'`
      return { path, rest, fault }
    }
    const [command = ''] = next.text.split('|')
    path.push(command)
    taken = commands.get(command)
    rest = rest.slice(rest.indexOf(next) + 1)
  }
}

/** Whether the text is a placeholder such as `COMMAND`, `<command>` or `…`. */
function isPlaceholder(text: string): boolean {
  return /^[A-Z][A-Z0-9_-]*$|[<…]/.test(text)
}
