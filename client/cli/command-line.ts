/** The yargs setup that `rookery` and `rookery --nymchat` share. */

import type { Argv } from 'yargs'
import { arrangeHelp, type CommandGroups } from '../platform/command-line/help-layout.js'
import { explainUsageError } from '../platform/command-line/suggestions.js'
import { disableHelpCache } from '../platform/command-line/yargs.js'
import { UsageError } from '../rpc/failures.js'
import type { Environment } from './global-options.js'
import { ownNameOption } from './send-options.js'

export interface CommandLine {
  /** The command-line arguments, without the free text of a command such as `send`. */
  readonly words: readonly string[]
  /** The prefix that the help prints before each command, such as `rookery`. */
  readonly scriptName: string
  /** The command that lists all commands. Usage errors refer to it. */
  readonly helpCommand: string
  /** The error message for a command line without a command. */
  readonly noCommand: string
  readonly version: string
  readonly commandGroups?: CommandGroups
  /** Rewrites a usage error of yargs to make it easier to understand. */
  readonly rewordError?: (message: string) => string
}

/**
 * Parses the arguments and runs the command.
 * @throws UsageError, or any error of the command
 */
export async function runCommandLine<Options>(
  y: Argv<Options>,
  {
    words,
    scriptName,
    helpCommand,
    noCommand,
    version,
    commandGroups,
    rewordError: plainer = (message) => message,
  }: CommandLine,
): Promise<void> {
  await arrangeHelp(disableHelpCache(y), commandGroups)
    .scriptName(scriptName)
    .demandCommand(1, noCommand)
    .strict()
    .parserConfiguration({ 'parse-positional-numbers': false })
    // Keep the messages of yargs in English, like the rest of the output.
    .detectLocale(false)
    .help('help', 'show this help')
    .alias('help', 'h')
    .version('version', 'show the version', version)
    .alias('version', 'v')
    .usageConfiguration({ 'hide-types': true })
    .wrap(helpWidthInColumns())
    .exitProcess(false)
    .fail((message, error, parser) => {
      // A YError is a usage error from yargs. Any other error comes from a command and is passed on.
      if (error !== undefined && error.name !== 'YError') throw error
      let help = ''
      parser.showHelp((text) => {
        help = text
      })
      const usageMessage = plainer(explainUsageError(error?.message ?? message, words, help))
      const mentionsHelp = usageMessage.endsWith('--help')
      throw new UsageError(mentionsHelp ? usageMessage : `${usageMessage} (see ${helpCommand})`)
    })
    .parseAsync()
}

/**
 * Returns the width of the help text, from 60 to 100 columns. Longer lines are hard to read, and shorter ones wrap
 * badly.
 */
function helpWidthInColumns(): number {
  return Math.max(60, Math.min(100, process.stdout.columns || 80))
}

/** Defines a required positional argument. */
export function requiredPositional(describe: string) {
  return { type: 'string', demandOption: true, describe } as const
}

export function withNameArgument<T>(y: Argv<T>, describe = 'the name') {
  return y.positional('name', requiredPositional(describe))
}

/**
 * Adds the optional positional argument that selects one of the user's own names, as in `login NAME`. It acts like
 * `--as`.
 */
export function withOwnNameArgument<T>(y: Argv<T>) {
  return y.positional('name', {
    type: 'string',
    describe: 'your name to use (default: the only one)',
  })
}

export function withAsOption<T>(y: Argv<T>, env: Environment) {
  return y.option('as', ownNameOption(env))
}

/**
 * Adds a positional argument for a file, or `-` for stdin or stdout. Without `requiresArg`, yargs would not accept `-`
 * as a value.
 */
export function withFileArgument<T>(y: Argv<T>, describe: string) {
  return y.positional('file', requiredPositional(describe)).requiresArg('file')
}
