#!/usr/bin/env node
import yargs, { type Argv } from 'yargs'
import { hideBin } from 'yargs/helpers'
import {
  completionHelpHint,
  createCompletionCommand,
  isCompletionRequest,
} from '../../client/platform/command-line/completion.js'
import { rewriteHelpAndVersion } from '../../client/platform/command-line/help-and-version.js'
import { arrangeHelp } from '../../client/platform/command-line/help-layout.js'
import { keepLastOptionValues } from '../../client/platform/command-line/repeated-option.js'
import { explainUsageError } from '../../client/platform/command-line/suggestions.js'
import { disableHelpCache } from '../../client/platform/command-line/yargs.js'
import { exitOnOutputError } from '../../node/cli/output-errors.js'
import { programVersion } from '../../node/version.js'

exitOnOutputError('rookery-cluster')

const nodeCommands = () => import('./node-commands.js')
const statusCommands = () => import('./status-command.js')

const name = 'rookery-cluster'

const commands = new Map<string, (parser: Argv) => Promise<unknown>>([
  ['up', async (parser) => parser.command((await import('./up-command.js')).upCommand)],
  ['status', async (parser) => parser.command((await statusCommands()).statusCommand)],
  ['down', async (parser) => parser.command((await statusCommands()).downCommand)],
  ['kill', async (parser) => parser.command((await nodeCommands()).killCommand)],
  ['start', async (parser) => parser.command((await nodeCommands()).startCommand)],
  ['stop', async (parser) => parser.command((await nodeCommands()).stopCommand)],
  ['partition', async (parser) => parser.command((await nodeCommands()).partitionCommand)],
  ['heal', async (parser) => parser.command((await nodeCommands()).healCommand)],
  ['load', async (parser) => parser.command((await import('./load-command.js')).loadCommand)],
  [
    'genesis',
    async (parser) => parser.command((await import('./genesis-command.js')).genesisCommand),
  ],
  ['mixnet', async (parser) => parser.command((await import('./mixnet-command.js')).mixnetCommand)],
  [
    'mixnet-fault',
    async (parser) =>
      parser.command((await import('./mixnet-fault-command.js')).mixnetFaultCommand),
  ],
  [
    'nym-client',
    async (parser) => parser.command((await import('./nym-client-command.js')).nymClientCommand),
  ],
  [
    'completion',
    async (parser) =>
      parser.command(
        createCompletionCommand(
          name,
          (script) => void process.stdout.write(script),
          'Print the tab completion script',
        ),
      ),
  ],
])

const argv = rewriteHelpAndVersion(hideBin(process.argv))
/**
 * The loader of the command that the first argument names. Only that command is loaded, so that `status` does not wait
 * for the modules of `up`.
 */
const namedCommand = commands.get((isCompletionRequest(argv) ? argv[2] : argv[0]) ?? '')

/**
 * `rookery-cluster`: runs federations and a simulated mixnet on one machine. Data goes to stdout, and messages for
 * people go to stderr.
 */
const parser = keepLastOptionValues(arrangeHelp(disableHelpCache(yargs([...argv]))), argv, [
  'number',
  'string',
])
  .scriptName(name)
  .usage('$0 <command>\n\nRuns test federations with a mixnet on this machine.')
  .demandCommand(1, 'Missing command. See --help.')
  .strict()
  .detectLocale(false)
  .help()
  .alias('help', 'h')
  .version(programVersion)
  .alias('version', 'v')
  .epilogue(completionHelpHint(name))
  .wrap(Math.min(100, process.stdout.columns ?? 80))
  .fail((message, error, parser) => {
    // Commands report their own failures, so anything that arrives here is a wrong command line or a bug.
    if (error !== undefined && error !== null) throw error
    parser.showHelp((help) => {
      const explanation = explainUsageError(message, argv, help)
      process.stderr.write(`${name}: ${explanation} (see ${name} --help)\n`)
      if (argv.length === 0) process.stderr.write(`\n${help}\n`)
    })
    process.exit(2)
  })

for (const add of namedCommand ? [namedCommand] : commands.values()) await add(parser)
await parser.parseAsync()
