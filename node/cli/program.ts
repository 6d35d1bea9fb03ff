/** The command line of rookery-node. */
import yargs, { type Argv } from 'yargs'
import {
  completionHelpHint,
  createCompletionCommand,
} from '../../client/platform/command-line/completion.js'
import { rewriteHelpAndVersion } from '../../client/platform/command-line/help-and-version.js'
import { arrangeHelp, type CommandGroups } from '../../client/platform/command-line/help-layout.js'
import { explainUsageError } from '../../client/platform/command-line/suggestions.js'
import { disableHelpCache } from '../../client/platform/command-line/yargs.js'
import { describeDiskError } from '../../client/platform/files/disk-errors.js'
import { BackupError } from '../backup/backup-file.js'
import { dataPaths } from '../keys/data-directory.js'
import { SocketPathError } from '../operator/protocol.js'
import { programVersion } from '../version.js'
import { addCommands, type CommandSelection } from './commands.js'
import { NotRunningError } from './node-directory.js'
import { parseCliOptions, UsageError } from './options.js'
import type { WrapNode } from './start.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

const name = 'rookery-node'

const commandGroups: CommandGroups = {
  'First commands:': ['init', 'start', 'status', 'invite', 'doctor'],
  'Name commands:': ['invitations', 'reserve', 'new-names', 'suspensions', 'export', 'import'],
  'Federation commands:': ['card', 'propose', 'proposals', 'approve', 'join', 'manifest'],
  'Backup and repair commands:': ['backup', 'restore', 'verify', 'repair', 'refill', 'recover'],
}

/**
 * Runs one command, prints any error, and returns the exit code.
 * @param args The arguments, without the program's name.
 * @param wrap Adjusts the options with which the node starts, for a program that observes the node.
 */
export async function runCommandLine(
  args: readonly string[],
  terminal: Terminal,
  wrap?: WrapNode,
): Promise<ExitCode> {
  const selection: CommandSelection = { isHealthCheck: args[0] === 'health' }
  let script: string | undefined
  const described = arrangeHelp(disableHelpCache(yargs()), commandGroups)
    .scriptName(name)
    .usage('$0 COMMAND\n\nRuns a Rookery node, which stores names and messages.')
    .detectLocale(false)
    .version(programVersion)
    .alias('version', 'v')
  const parser = addCommands(described, selection, { terminal, wrap })
    .command(
      createCompletionCommand(
        name,
        (text) => {
          script = text.trimEnd()
        },
        'Print the tab completion script',
      ),
    )
    .demandCommand(1, 'Missing command. See --help.')
    .strict()
    .help()
    .alias('help', 'h')
    // Each option's description already states its allowed values.
    .usageConfiguration({ 'hide-types': true })
    .exitProcess(false)
    // Keep repeated options as arrays, so that `parseCliOptions` can detect them and name them in its error.
    .parserConfiguration({ 'camel-case-expansion': false, 'duplicate-arguments-array': true })
    .epilogue(
      `You can also set each option in the environment as ROOKERY_NODE_…, or in the --config file.
${completionHelpHint(name)}`,
    )
  const code = await withErrorReporting(terminal, async () => {
    const answer = await parseAndCaptureHelpText(parser, rewriteHelpAndVersion(args))
    const outputText = script ?? answer
    if (selection.command === undefined) {
      if (outputText !== '') terminal.data(outputText)
      return exitCodes.done
    }
    const { run: command, flags } = selection.command
    const cliOptions = parseCliOptions(flags, terminal.environment)
    try {
      return await command(cliOptions, flags.json === true)
    } catch (cause) {
      // A BackupError already names its file, which may be on a different disk from the data directory.
      if (cause instanceof BackupError) throw cause
      const { explainWithFindings } = await import('../damage/remedies.js')
      const directory = cliOptions.text('data')
      if (directory !== undefined && explainWithFindings(cause, dataPaths(directory)).length > 0)
        throw cause
      const diskMessage = describeDiskError(cause, cliOptions.text('data') ?? 'the data directory')
      throw diskMessage === undefined ? cause : new Error(diskMessage, { cause })
    }
  })
  // Docker accepts only 0 and 1 from a health check, and reserves the other exit codes.
  return selection.isHealthCheck && code !== exitCodes.done ? exitCodes.failed : code
}

/**
 * Parses the arguments, and returns the help or version text if that was requested.
 * @throws UsageError
 */
function parseAndCaptureHelpText(parser: Argv, args: readonly string[]): Promise<string> {
  return new Promise((resolve, reject) => {
    parser.fail((message, error, command) => {
      let help = ''
      command.showHelp((text) => {
        help = text
      })
      reject(new UsageError(explainUsageError(message ?? error?.message, args, help)))
    })
    parser.parse([...args], {}, (error, _argv, output) => {
      if (error) reject(new UsageError(error.message))
      else resolve(output)
    })
  })
}

/**
 * Runs a command, and maps its error to an exit code. Errors are printed in one line, and only bugs get a stack trace.
 */
async function withErrorReporting(
  terminal: Terminal,
  run: () => Promise<ExitCode>,
): Promise<ExitCode> {
  try {
    return await run()
  } catch (error) {
    if (!(error instanceof Error)) throw error
    terminal.notice(`rookery-node: ${isProgrammingError(error) ? error.stack : error.message}`)
    if (error instanceof NotRunningError) return exitCodes.notRunning
    const misused = error instanceof UsageError || error instanceof SocketPathError
    return misused ? exitCodes.usage : exitCodes.failed
  }
}

function isProgrammingError(error: Error): boolean {
  return error instanceof TypeError || error instanceof RangeError
}
