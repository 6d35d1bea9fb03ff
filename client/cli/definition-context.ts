/** The helpers that every yargs command definition receives. */

import type { CommandContext } from './command-context.js'
import type { ExitCode } from './exit-codes.js'
import type { Environment, GlobalArguments } from './global-options.js'

export interface DefinitionContext {
  readonly env: Environment
  readonly running: (options: GlobalArguments) => CommandContext
  /** Awaits a command and records its exit code. */
  readonly run: (work: Promise<ExitCode>) => Promise<void>
  /** The free text of the command, such as the message of `send`. It is split off before yargs parses the arguments. */
  readonly text: readonly string[]
  /** Runs `export -`, which writes the backup to stdout. */
  readonly exportToStdout: () => Promise<ExitCode>
}
