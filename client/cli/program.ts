/** Assembles the commands of `rookery`, and runs a command line. */
import { completionHelpHint, createCompletionCommand } from '../platform/command-line/completion.js'
import type { CommandGroups } from '../platform/command-line/help-layout.js'
import { readPrefixedVariables } from '../platform/files/environment.js'
import { HomeElsewhere } from '../rpc/failures.js'
import {
  type CommandContext,
  type CommandEnvironment,
  createCommandContext,
  type ProgramOptions,
} from './command-context.js'
import { runCommandLine } from './command-line.js'
import type { DefinitionContext } from './definition-context.js'
import type { ExitCode } from './exit-codes.js'
import { defineFederationCommand } from './federation-definitions.js'
import { moveOptionsBeforeText, type SplitCommandLine } from './free-text.js'
import {
  createGlobalParser,
  type GlobalArguments,
  parseReceiptDelayMs,
  parseTimeoutMs,
} from './global-options.js'
import { defineMessagingCommands } from './messaging-definitions.js'
import { defineNameCommands } from './name-definitions.js'
import { defineRecordCommands } from './records/definitions.js'
import { splitCommandLine } from './send-options.js'
import { findHomeOption } from './suggested-commands.js'
import { rewordUsageError } from './usage-errors.js'
import { defineWebCommand } from './web-definitions.js'

const commandGroups: CommandGroups = {
  'First commands:': ['init', 'register', 'send', 'inbox', 'chat'],
  'Message commands:': ['web', 'save', 'conversations', 'login'],
  'People and group commands:': ['contacts', 'group', 'profile', 'invite', 'poll', 'pass'],
  'Device and backup commands:': ['devices', 'words', 'recover', 'export', 'import'],
  'Name commands:': ['whoami', 'lookup', 'check-proof', 'rotate', 'retire'],
  'Record and signature commands:': ['records', 'resolve', 'sign', 'verify'],
  'Network commands:': ['doctor', 'nodes', 'home', 'federation'],
}

const epilogue = `Exit codes: 0 done, 1 refused or failed, 2 wrong usage, 3 name not found,
4 name taken, 5 no answer in time, 6 verification failed, 7 saved and sent
later, 8 a federation recovery needs your decision, 130 Ctrl-C.

You can also set each option in the environment: ROOKERY_HOME, ROOKERY_MIXNET,
ROOKERY_MIXNET_API, ROOKERY_GATEWAY, ROOKERY_TLS, ROOKERY_TRAFFIC,
ROOKERY_NYM_CLIENT, ROOKERY_PASSPHRASE_FILE, ROOKERY_TIMEOUT, ROOKERY_ASSURANCE,
ROOKERY_AS, ROOKERY_WAIT, ROOKERY_LIMIT, ROOKERY_RECEIPT_DELAY,
ROOKERY_BACKUP_PASSPHRASE_FILE.

${completionHelpHint('rookery')}`

/**
 * Runs one command line.
 * @returns The exit code.
 * @throws UsageError, or any error of the command
 */
export async function runProgram(
  argv: readonly string[],
  given: ProgramOptions & CommandEnvironment,
): Promise<ExitCode> {
  const options = { ...given, env: readPrefixedVariables(given.env, 'ROOKERY_') }
  const line = splitCommandLine(argv)
  for (;;) {
    try {
      if (!hasNymchatOption(line.words)) return await runFederationProgram(line, options)
      const { runNymchatProgram } = await import('./nymchat/program.js')
      return await runNymchatProgram(line, options)
    } catch (error) {
      if (!(error instanceof HomeElsewhere)) throw error
      const { runInLegacyProcess } = await import('./whole-commands/legacy-command-client.js')
      const exitCode = await runInLegacyProcess(
        error.socket,
        moveOptionsBeforeText(argv, line),
        options,
      )
      if (exitCode !== undefined) return exitCode
    }
  }
}

async function runFederationProgram(
  { words: argv, text }: SplitCommandLine,
  options: ProgramOptions & CommandEnvironment,
): Promise<ExitCode> {
  const { env, version, terminal } = options
  let exitCode: ExitCode = 0
  const run = async (work: Promise<ExitCode>) => {
    exitCode = await work
  }
  const running = (parsed: GlobalArguments): CommandContext =>
    createCommandContext(
      {
        ...parsed,
        typedHome: findHomeOption(argv),
        timeoutMs: parseTimeoutMs(parsed.timeout),
        receiptDelayMs: parseReceiptDelayMs(parsed.receiptDelay),
      },
      options,
    )
  const exportToStdout = async () => {
    const { backupToStdout } = await import('./piped-backup.js')
    return backupToStdout(terminal, (file, piped) => {
      const named = argv.map((word) => (word === '-' ? file : word))
      return runProgram(named, { ...options, terminal: piped })
    })
  }
  const context: DefinitionContext = { env, running, run, text, exportToStdout }
  const names = defineRecordCommands(
    defineNameCommands(createGlobalParser(argv, env), context),
    context,
  )
  const all = defineWebCommand(
    defineFederationCommand(defineMessagingCommands(names, context), context),
    context,
  )
    .command(createCompletionCommand('rookery', terminal.write))
    .example('$0 init rookery:…', 'join a federation on the public Nym network')
    .example('$0 register alice', 'register a name; asks for a passphrase')
    .example('$0 lookup alice --json', 'print JSON')
    .example('$0 chat bob', 'chat with bob')
    .example('$0 web --open', 'chat in your browser')
    .epilogue(epilogue)
  await runCommandLine(all, {
    words: argv,
    scriptName: 'rookery',
    helpCommand: 'rookery --help',
    noCommand: 'Missing command. Try: rookery lookup alice',
    version,
    commandGroups,
    rewordError: (message) => rewordUsageError(message, argv),
  })
  return exitCode
}

/**
 * Whether `--nymchat` is given. It selects other commands with the same names. Arguments after `--` are text and do not
 * count.
 */
function hasNymchatOption(argv: readonly string[]): boolean {
  const end = argv.indexOf('--')
  const options = end === -1 ? argv : argv.slice(0, end)
  return options.some((word) => word === '--nymchat' || word.startsWith('--nymchat='))
}
