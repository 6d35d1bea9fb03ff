/** Defines and runs the commands of `rookery --nymchat ADDRESS …`, for an account at a nymCHAT server. */
import { parsePastedAddress } from '../../library/helpers.js'
import { UsageError } from '../../rpc/failures.js'
import {
  type CommandEnvironment,
  createCommandContext,
  type ProgramOptions,
} from '../command-context.js'
import {
  runCommandLine,
  withAsOption,
  withNameArgument,
  withOwnNameArgument,
} from '../command-line.js'
import type { ExitCode } from '../exit-codes.js'
import type { SplitCommandLine } from '../free-text.js'
import {
  booleanFlagOption,
  createGlobalParser,
  type Environment,
  type GlobalArguments,
  parseTimeoutMs,
} from '../global-options.js'
import { directOption, freeTextHelp } from '../send-options.js'
import { findHomeOption } from '../suggested-commands.js'
import * as commands from './commands.js'
import type { NymchatCommandContext } from './with-nymchat.js'

/** The parsed options that all nymCHAT commands share. */
interface NymchatArguments extends GlobalArguments {
  readonly nymchat?: string | undefined
  readonly as?: string | undefined
}

interface NymchatDefinitionContext {
  readonly running: (options: NymchatArguments) => NymchatCommandContext
  readonly run: (work: Promise<ExitCode>) => Promise<void>
  /** The free text of the command, such as the message of `send`. It is split off before yargs parses the arguments. */
  readonly text: readonly string[]
}

type NymchatArgv = ReturnType<typeof createNymchatOptionParser>

function createNymchatOptionParser(words: readonly string[], env: Environment) {
  return withAsOption(createGlobalParser(words, env), env)
}

/** Runs one nymCHAT command line and returns its exit code, like `runProgram`. */
export async function runNymchatProgram(
  { words, text }: SplitCommandLine,
  environment: ProgramOptions & CommandEnvironment,
): Promise<ExitCode> {
  const { env, version } = environment
  let exitCode: ExitCode = 0
  const context: NymchatDefinitionContext = {
    text,
    run: async (work) => {
      exitCode = await work
    },
    running: (options) => ({
      ...createCommandContext(
        {
          ...options,
          typedHome: findHomeOption(words),
          timeoutMs: parseTimeoutMs(options.timeout),
        },
        environment,
      ),
      server: parseServerAddress(options.nymchat),
      as: options.as,
    }),
  }
  const options = createNymchatOptionParser(words, env)
  const all = defineContactCommands(
    defineMessageCommands(defineAccountCommands(options, context), context),
    context,
  )
  await runCommandLine(all, {
    words,
    // Omit `rookery` from the prefix, to leave room in the help for each command's description.
    scriptName: '--nymchat ADDRESS',
    helpCommand: 'rookery --nymchat ADDRESS --help',
    noCommand: 'Missing command. Try: lookup alice',
    version,
  })
  return exitCode
}

function defineAccountCommands(
  y: NymchatArgv,
  { running, run }: NymchatDefinitionContext,
): NymchatArgv {
  return y
    .command(
      'register <name>',
      'register a name at the server',
      (c) => withNameArgument(c),
      (o) => run(commands.registerNymchatName(running(o), o.name)),
    )
    .command(
      'login [name]',
      'connect and get new messages',
      (c) =>
        withOwnNameArgument(c).option(
          'stay',
          booleanFlagOption('stay online and print new messages as they arrive'),
        ),
      (o) => run(commands.runLoginCommand(running({ ...o, as: o.name ?? o.as }), o.stay)),
    )
    .command(
      'lookup <name>',
      'get the key of a name from the server; the answer is not verified',
      (c) => withNameArgument(c),
      (o) => run(commands.lookUpAndPrintOwnerKey(running(o), o.name)),
    )
    .command('server', 'show or accept the key of the server', (c) =>
      c
        .command(
          ['show', '$0'],
          'show the known key of the server',
          (d) => d,
          (o) => run(importServerCommands().then((m) => m.showServerAddressAndKeys(running(o)))),
        )
        .command(
          'accept',
          'accept the new key of the server after a change',
          (d) => d,
          (o) => run(importServerCommands().then((m) => m.trustCurrentServerKey(running(o)))),
        ),
    )
}

function defineMessageCommands(
  y: NymchatArgv,
  { running, run, text }: NymchatDefinitionContext,
): NymchatArgv {
  return y
    .command(
      'send <name> [words..]',
      'send a message',
      (c) =>
        withNameArgument(c, 'recipient')
          .positional('words', { type: 'string', array: true, default: [], describe: 'TEXT…' })
          .option('direct', directOption)
          .epilogue(freeTextHelp),
      (o) => run(commands.runSendCommand(running(o), o.name, text, o.direct)),
    )
    .command(
      'inbox [name]',
      'show new messages',
      (c) =>
        c
          .positional('name', { type: 'string', describe: 'only messages of this contact' })
          .option('all', booleanFlagOption('include messages that were shown before and your own')),
      (o) => run(commands.runInboxCommand(running(o), o.name, o.all)),
    )
    .command(
      'chat <name>',
      'open a chat',
      (c) => withNameArgument(c, 'person to chat with'),
      (o) => run(import('./chat.js').then((m) => m.runInteractiveChat(running(o), o.name))),
    )
}

function defineContactCommands(
  y: NymchatArgv,
  { running, run }: NymchatDefinitionContext,
): NymchatArgv {
  return y
    .command(
      'greet <name>',
      'send your mixnet address to a person, who can then write to you directly',
      (c) => withNameArgument(c, 'recipient'),
      (o) =>
        run(importContactCommands().then((m) => m.shareOwnAddressWithContact(running(o), o.name))),
    )
    .command('contacts', 'list contacts and check their keys', (c) =>
      c
        .command(
          ['list', '$0'],
          'list contacts',
          (d) => d,
          (o) => run(importContactCommands().then((m) => m.listContacts(running(o)))),
        )
        .command(
          'show <name>',
          'show the key you know and the key that the server has now',
          (d) => withNameArgument(d),
          (o) =>
            run(importContactCommands().then((m) => m.showPinnedAndServerKey(running(o), o.name))),
        )
        .command(
          'accept <name>',
          'accept the new key of a contact',
          (d) => withNameArgument(d),
          (o) =>
            run(importContactCommands().then((m) => m.pinCurrentContactKey(running(o), o.name))),
        ),
    )
}

function importContactCommands() {
  return import('./contacts.js')
}

function importServerCommands() {
  return import('./server.js')
}

function parseServerAddress(text: string | undefined): string {
  const address = parsePastedAddress(text ?? '')
  if (address !== undefined) return address
  throw new UsageError(
    '--nymchat must be a complete mixnet address: <identity>.<encryption>@<gateway>',
  )
}
