/** The command line of rookery-node. */
import yargs, { type Argv } from 'yargs'
import {
  completionAdvice,
  completionCommand,
} from '../../client/platform/command-line/completion.js'
import { withQuestions } from '../../client/platform/command-line/questions.js'
import { explained } from '../../client/platform/command-line/suggestions.js'
import { withoutUnusedHelp } from '../../client/platform/command-line/yargs.js'
import { diskFault } from '../../client/platform/files/disk.js'
import { BackupError } from '../backup/backup-file.js'
import { SocketPathError } from '../operator/protocol.js'
import { programVersion } from '../version.js'
import { addCommands, type Choice } from './commands.js'
import { NotRunningError } from './node-directory.js'
import { chooseOptions, UsageError } from './options.js'
import type { WrapNode } from './start.js'
import { type ExitCode, exitCodes, type Terminal } from './terminal.js'

const name = 'rookery-node'

/**
 * Runs one command.
 * @param args without the program's own name
 * @param wrap changes how a node is started, for a program that watches one
 * @returns the exit code; every error has been told
 */
export async function run(
  args: readonly string[],
  terminal: Terminal,
  wrap?: WrapNode,
): Promise<ExitCode> {
  const choice: Choice = { isHealthCheck: args[0] === 'health' }
  let script: string | undefined
  const described = withoutUnusedHelp(yargs())
    .scriptName(name)
    .usage('$0 COMMAND\n\nRuns a Rookery node, which stores names and messages.')
    .detectLocale(false)
    .version(programVersion)
    .alias('version', 'v')
  const parser = addCommands(described, choice, { terminal, wrap })
    .command(
      completionCommand(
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
    // What each may be stands in its description.
    .usageConfiguration({ 'hide-types': true })
    .exitProcess(false)
    // An option given twice is seen as such by chooseOptions, and refused by name.
    .parserConfiguration({ 'camel-case-expansion': false, 'duplicate-arguments-array': true })
    .epilogue(
      `You can also set each option in the environment as ROOKERY_NODE_…, or in the --config file.
${completionAdvice(name)}`,
    )
  const code = await told(terminal, async () => {
    const answer = await parse(parser, withQuestions(args))
    const shown = script ?? answer
    if (choice.command === undefined) {
      if (shown !== '') terminal.data(shown)
      return exitCodes.done
    }
    const { run: command, flags } = choice.command
    const chosen = chooseOptions(flags, terminal.environment)
    try {
      return await command(chosen, flags.json === true)
    } catch (cause) {
      // It names the file, which may lie on another disk than the data directory.
      if (cause instanceof BackupError) throw cause
      const sentence = diskFault(cause, chosen.text('data') ?? 'the data directory')
      throw sentence === undefined ? cause : new Error(sentence, { cause })
    }
  })
  // Docker knows a health check that ends with 0, or with 1, and reserves what else there is.
  return choice.isHealthCheck && code !== exitCodes.done ? exitCodes.failed : code
}

/** @returns the help or version text, if that was asked for. @throws UsageError */
function parse(parser: Argv, args: readonly string[]): Promise<string> {
  return new Promise((resolve, reject) => {
    parser.fail((message, error, command) => {
      let help = ''
      command.showHelp((text) => {
        help = text
      })
      reject(new UsageError(explained(message ?? error?.message, args, help)))
    })
    parser.parse([...args], {}, (error, _argv, output) => {
      if (error) reject(new UsageError(error.message))
      else resolve(output)
    })
  })
}

/** Errors in one line; a stack only where the program itself is wrong. */
async function told(terminal: Terminal, run: () => Promise<ExitCode>): Promise<ExitCode> {
  try {
    return await run()
  } catch (error) {
    if (!(error instanceof Error)) throw error
    terminal.notice(`rookery-node: ${isBug(error) ? error.stack : error.message}`)
    if (error instanceof NotRunningError) return exitCodes.notRunning
    const misused = error instanceof UsageError || error instanceof SocketPathError
    return misused ? exitCodes.usage : exitCodes.failed
  }
}

function isBug(error: Error): boolean {
  return error instanceof TypeError || error instanceof RangeError
}
