/** Reads the commands and options of the three programs from their own help. */
import { readdirSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import yargs, { type CommandModule } from 'yargs'
import { runProgram } from '../../client/cli/program.js'
import { createCompletionCommand } from '../../client/platform/command-line/completion.js'
import { commandLinesInHelp } from '../../client/platform/command-line/help-layout.js'
import { runInProcess } from '../node/support/program.js'
import { silentTerminal } from '../support/silent-terminal.js'

/** The number of positional arguments that a command takes. */
export interface ArgumentCount {
  readonly min: number
  readonly max: number
}

export interface CommandSyntax {
  /** The subcommands that may follow. */
  readonly commands: ReadonlyMap<string, ArgumentCount>
  /** The arguments of the default command, if there is one. */
  readonly unsaid: ArgumentCount | undefined
  /** The option names, without the dashes. */
  readonly options: ReadonlySet<string>
  /** The array options, which take all arguments up to the next option. */
  readonly lists: ReadonlySet<string>
}

type ShowHelp = (words: readonly string[]) => Promise<string>

const helps: Readonly<Record<string, ShowHelp>> = {
  rookery: helpOfClient,
  'rookery --nymchat': (words) => helpOfClient(['--nymchat', 'ADDRESS', ...words]),
  'rookery-node': async (words) => (await runInProcess([...words, '--help'])).stdout,
  'rookery-cluster': helpOfCluster,
}

const known = new Map<string, Promise<CommandSyntax>>()
/** The last queued help request. Requests run one at a time, because the output of yargs has to be captured. */
let last: Promise<unknown> = Promise.resolve()

export function isProgram(word: string): boolean {
  return helps[word] !== undefined
}

/**
 * Returns the subcommands and options of a command.
 * @param path The commands typed so far, such as `group` and `create`.
 */
export function syntaxOf(program: string, path: readonly string[]): Promise<CommandSyntax> {
  const key = [program, ...path].join(' ')
  const earlier = known.get(key)
  if (earlier !== undefined) return earlier
  const understood = last.then(() => readHelp(program, path))
  last = understood.catch(() => {})
  known.set(key, understood)
  return understood
}

let everyOption: Promise<ReadonlySet<string>> | undefined

/** Returns the options of all commands of all programs. */
export function optionsOfAll(): Promise<ReadonlySet<string>> {
  everyOption ??= Promise.all(Object.keys(helps).map((program) => optionsBelow(program, []))).then(
    (all) => new Set(all.flat()),
  )
  return everyOption
}

async function optionsBelow(program: string, path: readonly string[]): Promise<string[]> {
  const { commands, options } = await syntaxOf(program, path)
  const below = [...commands.keys()].map((command) => optionsBelow(program, [...path, command]))
  return [...options, ...(await Promise.all(below)).flat()]
}

async function readHelp(program: string, path: readonly string[]): Promise<CommandSyntax> {
  const help = await helps[program]?.(path)
  if (!help?.includes('--help')) throw new Error(`'${program} ${path.join(' ')}' has no help`)
  const [beforeExamples = ''] = help.split(/^Examples:$/m)
  // Matches each option with its description, which may continue on further lines.
  const described = /^ {2,6}(?:-(\w), )?--([a-z][a-z0-9-]*)(.*(?:\n {7,}.*)*)/gm
  const options = [...beforeExamples.matchAll(described)]
  const [unsaid] = commandRows(help, '[default]').map((row) => commandOf(row, path.length))
  return {
    commands: new Map(commandRows(help).map((row) => commandOf(row, path.length))),
    unsaid: unsaid?.[1],
    options: new Set(options.flatMap(([, letter = '', name = '']) => [letter, name])),
    lists: new Set(
      options.flatMap(([, , name = '', about]) => (about?.includes('[array]') ? name : [])),
    ),
  }
}

/**
 * Returns the usage of each command in the help, such as `rookery group create <title> <names..>`. A long one continues
 * on the next line.
 * @param mark Selects only the commands whose entry contains this text.
 */
function commandRows(help: string, mark = ''): string[] {
  const marked = commandLinesInHelp(help)
    .split(/^(?= {2}(?:rookery|--nymchat))/m)
    .filter((one) => one.includes(mark))
  const rows: string[] = []
  for (const [, typed = ''] of marked.join('').matchAll(/^ {2}(\S.*?)(?: {2,}.*)?$/gm)) {
    if (/^(rookery|--nymchat)/.test(typed)) rows.push(typed)
    else rows.push(`${rows.pop()} ${typed}`)
  }
  return rows
}

function commandOf(row: string, depth: number): [command: string, taken: ArgumentCount] {
  const words = row.replace(/^(--nymchat ADDRESS|\S+) /, '').split(' ')
  const places = words.slice(depth + 1).filter((word) => /^[<[]/.test(word))
  const max = places.some((place) => place.includes('..'))
    ? Number.POSITIVE_INFINITY
    : places.length
  return [words[depth] ?? '', { min: places.filter((one) => one.startsWith('<')).length, max }]
}

/** Returns the help of `rookery`, which yargs prints directly to the console. */
async function helpOfClient(words: readonly string[]): Promise<string> {
  const { log } = console
  const said: unknown[] = []
  console.log = (text: unknown) => said.push(text)
  try {
    const { signal } = new AbortController()
    await runProgram([...words, '--help'], {
      signal,
      terminal: silentTerminal,
      version: '',
      env: {},
    })
  } finally {
    console.log = log
  }
  return said.join('\n')
}

let clusterCommands: Promise<readonly CommandModule[]> | undefined

/**
 * Returns the help of `rookery-cluster`. Importing its main module would run the program, so the parser is assembled
 * here from all the commands that its files export.
 */
async function helpOfCluster(words: readonly string[]): Promise<string> {
  clusterCommands ??= loadClusterCommands()
  const parser = yargs().scriptName('rookery-cluster').detectLocale(false).exitProcess(false)
  for (const command of await clusterCommands) parser.command(command)
  parser.help().alias('help', 'h').version('').alias('version', 'v').wrap(200)
  return new Promise((resolve, reject) => {
    parser.parse([...words, '--help'], {}, (error, _, output) => {
      if (error) reject(error)
      else resolve(output)
    })
  })
}

async function loadClusterCommands(): Promise<readonly CommandModule[]> {
  const folder = new URL('../../tools/cluster/', import.meta.url)
  const files = readdirSync(fileURLToPath(folder)).filter((file) => /-commands?\.js$/.test(file))
  const modules = await Promise.all(
    files.map((file): Promise<Record<string, unknown>> => import(new URL(file, folder).href)),
  )
  const found = modules.flatMap((one) => Object.values(one)).filter(isCommand)
  return [...found, createCompletionCommand('rookery-cluster', () => {}) as CommandModule]
}

function isCommand(exported: unknown): exported is CommandModule {
  return typeof exported === 'object' && exported !== null && 'command' in exported
}
