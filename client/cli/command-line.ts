/** What the command lines of `rookery` and `rookery --nymchat` have in common. */

import type { Argv } from 'yargs'
import { explained } from '../platform/command-line/suggestions.js'
import { withoutUnusedHelp } from '../platform/command-line/yargs.js'
import { UsageError } from '../rpc/failures.js'
import { type Environment, everywhere } from './global-options.js'
import { ownNameOption } from './send-options.js'

export interface CommandLine {
  /** What was typed, without a text. */
  readonly words: readonly string[]
  /** What is typed before the command. */
  readonly scriptName: string
  /** Shows all commands. */
  readonly helpCommand: string
  /** Said when there is no command. */
  readonly noCommand: string
  readonly version: string
  /** Of what is said about a command line. */
  readonly plainer?: (message: string) => string
}

/** Runs what was said. @throws UsageError, and what the command throws */
export async function runCommandLine<Options>(
  y: Argv<Options>,
  {
    words,
    scriptName,
    helpCommand,
    noCommand,
    version,
    plainer = (message) => message,
  }: CommandLine,
): Promise<void> {
  await withoutUnusedHelp(y)
    .scriptName(scriptName)
    .demandCommand(1, noCommand)
    .strict()
    .parserConfiguration({ 'parse-positional-numbers': false })
    // Its own sentences are English, as ours are.
    .detectLocale(false)
    .help('help', 'show this help')
    .alias('help', 'h')
    .version('version', 'show the version', version)
    .alias('version', 'v')
    .group(['help', 'version'], everywhere)
    .usageConfiguration({ 'hide-types': true })
    .wrap(helpColumns())
    .exitProcess(false)
    .fail((message, error, parser) => {
      // yargs' own errors are about the command line; all others come from our commands.
      if (error !== undefined && error.name !== 'YError') throw error
      let help = ''
      parser.showHelp((text) => {
        help = text
      })
      const sentence = plainer(explained(error?.message ?? message, words, help))
      const isAdvised = sentence.endsWith('--help')
      throw new UsageError(isAdvised ? sentence : `${sentence} (see ${helpCommand})`)
    })
    .parseAsync()
}

/** Longer lines are hard to read, and shorter ones are torn. */
function helpColumns(): number {
  return Math.max(60, Math.min(100, process.stdout.columns || 80))
}

/** A word that has to be said. */
export function required(describe: string) {
  return { type: 'string', demandOption: true, describe } as const
}

export function named<T>(y: Argv<T>, describe = 'the name') {
  return y.positional('name', required(describe))
}

/** For `login`: the first word, or `--as`. */
export function ownNamed<T>(y: Argv<T>) {
  return y.positional('name', {
    type: 'string',
    describe: 'your name to use (default: the only one)',
  })
}

export function ours<T>(y: Argv<T>, env: Environment) {
  return y.option('as', ownNameOption(env))
}

/** A file, or `-` for stdin or stdout: yargs takes that for a value only where one has to follow. */
export function filed<T>(y: Argv<T>, describe: string) {
  return y.positional('file', required(describe)).requiresArg('file')
}
