/**
 * Defines the arguments and options of the messaging commands. Each implementation is imported only when its command
 * runs, so that a name lookup does not wait for the MLS code to load.
 */

import type { Argv } from 'yargs'
import { lastOptionValue } from '../platform/command-line/repeated-option.js'
import { UsageError } from '../rpc/failures.js'
import { backupPassphraseOption } from './backup-options.js'
import {
  withAsOption,
  withFileArgument,
  withNameArgument,
  withOwnNameArgument,
} from './command-line.js'
import type { DefinitionContext } from './definition-context.js'
import {
  booleanFlagOption,
  createNonEmptyPathCoercer,
  type Environment,
  type GlobalArgv,
} from './global-options.js'
import { defineConversationsCommand } from './messaging/conversations-definitions.js'
import { defineDevicesCommand } from './messaging/devices-definitions.js'
import { defineGroupCommand } from './messaging/groups-definitions.js'
import { defineHomeNodesCommand } from './messaging/home-nodes-definitions.js'
import { defineProfileCommand } from './messaging/profile-definitions.js'
import { paperOptions } from './paper-options.js'
import { definePollAndPassCommands } from './polls/polls-definitions.js'
import {
  defineWaitOption,
  fileOption,
  freeTextHelp,
  groupOption,
  keepDetailsOption,
  lookAlikeYesOption,
  originalOption,
} from './send-options.js'

export function defineMessagingCommands(y: GlobalArgv, context: DefinitionContext): GlobalArgv {
  const withChats = defineServeCommand(
    defineConversationsCommand(defineMessageCommands(y, context), context),
    context,
  )
  const withContacts = defineProfileCommand(defineContactsCommand(withChats, context), context)
  const withPeople = defineGroupCommand(withContacts, context)
  const withPolls = definePollAndPassCommands(withPeople, context)
  const withDevicesAndHomeNodes = defineHomeNodesCommand(
    defineDevicesCommand(withPolls, context),
    context,
  )
  return defineBackupCommands(defineRecoveryCommands(withDevicesAndHomeNodes, context), context)
}

function defineMessageCommands(
  y: GlobalArgv,
  { env, running, run, text }: DefinitionContext,
): GlobalArgv {
  return y
    .command(
      'login [name]',
      'get new messages and send unsent ones',
      (c) =>
        withOwnNameArgument(c)
          .option('stay', booleanFlagOption('stay online and print new messages as they arrive'))
          .example('$0 login --stay --json', 'one JSON object per message'),
      (o) => run(import('./messaging/login.js').then((m) => m.runLoginCommand(running(o), o))),
    )
    .command(
      'send [words..]',
      'send a message or files to a person or group',
      (c) =>
        withAsAndGroupOptions(c, env)
          .positional('words', {
            type: 'string',
            array: true,
            default: [],
            describe: 'NAME TEXT…, or TEXT… with --group; - reads the text from stdin',
          })
          .option('file', fileOption)
          .option('original', originalOption)
          .option('keep-details', keepDetailsOption)
          .option('wait', defineWaitOption(env))
          .option('yes', lookAlikeYesOption)
          .example('$0 send bob hello there', 'send a message')
          .example('$0 send bob --file tea.jpg Our tea', 'send a picture with a caption')
          .example('$0 send bob hello --json', 'options can also go at the end')
          .example('$0 send bob -- use --json', 'send the text "use --json"')
          .example('$0 send --group Friends -', 'send text from stdin')
          .epilogue(freeTextHelp),
      (o) =>
        run(
          import('./messaging/send.js').then((m) =>
            m.runSendCommand(running(o), { ...o, words: [...o.words, ...text] }),
          ),
        ),
    )
    .command(
      'save [words..]',
      'save a file that you received',
      (c) =>
        withAsAndGroupOptions(c, env)
          .positional('words', {
            type: 'string',
            array: true,
            default: [],
            describe:
              'NAME [FILE…], or [FILE…] with --group; FILE is its number or name (default: the newest)',
          })
          .option('to', {
            type: 'string',
            requiresArg: true,
            coerce: createNonEmptyPathCoercer('--to'),
            describe: 'folder or file name to save to (default: the current folder)',
          })
          .option('force', booleanFlagOption('with --to: overwrite an existing file'))
          .example('$0 save bob', 'save the newest file from bob')
          .example('$0 save bob 3f9a2c --to ~/Pictures', 'save the file with this number'),
      (o) =>
        run(
          import('./messaging/save.js').then((m) =>
            m.saveAttachedFiles(running(o), { ...o, to: o.to }),
          ),
        ),
    )
    .command(
      'inbox [name]',
      'show new messages',
      (c) =>
        withAsAndGroupOptions(c, env)
          .positional('name', { type: 'string', describe: 'only messages of this conversation' })
          .option('all', booleanFlagOption('include messages that were shown before and your own'))
          .option('limit', {
            type: 'number',
            requiresArg: true,
            ...(env.ROOKERY_LIMIT !== undefined && { default: Number(env.ROOKERY_LIMIT) }),
            coerce: (value: number | readonly number[] | undefined) =>
              parseLimit(lastOptionValue(value)),
            describe: 'show at most this many messages per conversation (with --all: 50)',
          })
          .option('watch', booleanFlagOption('keep running and print new messages, until Ctrl-C'))
          .example('$0 inbox bob --all', 'show the last 50 messages with bob'),
      (o) =>
        run(
          import('./messaging/inbox.js').then((m) =>
            m.runInboxCommand(running(o), { ...o, limit: o.limit }),
          ),
        ),
    )
    .command(
      'chat [name]',
      'open a chat',
      (c) =>
        withAsAndGroupOptions(c, env).positional('name', {
          type: 'string',
          describe: 'person to chat with',
        }),
      (o) => {
        if ((o.name === undefined) === (o.group === undefined)) {
          throw new UsageError(
            'Missing name. Use: rookery chat NAME, or rookery chat --group GROUP',
          )
        }
        return run(import('./messaging/chat.js').then((m) => m.runInteractiveChat(running(o), o)))
      },
    )
}

function defineServeCommand(y: GlobalArgv, { env, running, run }: DefinitionContext): GlobalArgv {
  return y.command(
    'serve',
    'run a JSON-RPC server for other programs, until Ctrl-C',
    (c) =>
      withAsOption(c, env)
        .option('socket', {
          type: 'string',
          requiresArg: true,
          coerce: lastOptionValue<string | undefined>,
          describe: 'path of the Unix socket (default: in your home folder)',
        })
        .option('stdio', booleanFlagOption('use stdin and stdout instead of a socket'))
        .option('schema', booleanFlagOption('print the API description (OpenRPC) and exit'))
        .example('$0 serve --json', 'print a JSON object when ready'),
    (o) =>
      run(
        o.schema
          ? import('./print-schema.js').then((m) => m.printOpenRpcSchema(running(o)))
          : import('./serve.js').then((m) =>
              m.runServeCommand(running(o), { ...o, socket: o.socket }),
            ),
      ),
  )
}

function defineContactsCommand(
  y: GlobalArgv,
  { env, running, run }: DefinitionContext,
): GlobalArgv {
  const load = () => import('./messaging/contacts.js')
  return y.command('contacts', 'list contacts and their keys', (c) =>
    withAsOption(c, env)
      .command(
        ['list', '$0'],
        'list contacts',
        (d) => d,
        (o) => run(load().then((m) => m.listContacts(running(o), o.as))),
      )
      .command(
        'show <name>',
        'show a contact and its safety number',
        (d) => withNameArgument(d),
        (o) => run(load().then((m) => m.showContactSafetyNumber(running(o), o.as, o.name))),
      )
      .command(
        'accept <name>',
        'trust a changed key, or accept a message request',
        (d) => withNameArgument(d),
        (o) => run(load().then((m) => m.acceptContactKeyAndRequest(running(o), o.as, o.name))),
      )
      .command(
        'dismiss <name>',
        'delete a message request',
        (d) => withNameArgument(d),
        (o) => run(load().then((m) => m.dismissMessageRequest(running(o), o.as, o.name))),
      )
      .command(
        'block <name>',
        'block a person',
        (d) => withNameArgument(d),
        (o) =>
          run(
            load().then((m) => m.setContactBlocked(running(o), o.as, o.name, { isBlocked: true })),
          ),
      )
      .command(
        'unblock <name>',
        'unblock a person and show the messages they sent meanwhile',
        (d) => withNameArgument(d),
        (o) =>
          run(
            load().then((m) => m.setContactBlocked(running(o), o.as, o.name, { isBlocked: false })),
          ),
      )
      .command(
        'report <name>',
        'report a person to the operators',
        (d) => defineReportOptions(d),
        (o) => run(import('./messaging/abuse-report.js').then((m) => m.reportAbuse(running(o), o))),
      ),
  )
}

function defineReportOptions<T>(y: Argv<T>) {
  const text = (describe: string) =>
    ({
      type: 'string',
      requiresArg: true,
      coerce: lastOptionValue<string | undefined>,
      describe,
    }) as const
  return withNameArgument(y)
    .option('group', text('take the messages from this group, not from your chat with the person'))
    .option('last', {
      type: 'number',
      requiresArg: true,
      coerce: lastOptionValue<number | undefined>,
      describe: "include this many of the person's latest messages [default: 5]",
    })
    .option('message', {
      type: 'string',
      requiresArg: true,
      conflicts: 'last',
      coerce: (ids: string | readonly string[] | undefined) =>
        ids === undefined ? undefined : [ids].flat(),
      describe: 'include the message with this id instead; can be repeated',
    })
    .option('comment', text('what happened, in your own words'))
    .option('yes', booleanFlagOption('do not ask for confirmation'))
    .epilogue(
      'Shows the messages with their ids, and the recipient, before it sends anything. A report does not prove who wrote the messages.',
    )
}

function defineRecoveryCommands(y: GlobalArgv, { running, run }: DefinitionContext): GlobalArgv {
  const load = () => import('./messaging/recovery-phrase.js')
  return y
    .command(
      'words [name]',
      'show the 24 recovery words of a name',
      (c) =>
        withOwnNameArgument(c)
          .option(
            'paper',
            booleanFlagOption(
              'create new words that no device stores, so that a thief cannot take the name',
            ),
          )
          .option('print', booleanFlagOption('print them even if the output is not a terminal'))
          .epilogue(
            'Write them on paper and keep them safe: anybody who has them can take over the name.',
          ),
      (o) => run(load().then((m) => m.showRecoveryPhrase(running(o), { ...o, name: o.name }))),
    )
    .command(
      'recover [name]',
      'recover a name with its 24 words; removes all other devices',
      (c) =>
        c
          .positional('name', { type: 'string', describe: 'name to recover' })
          .options(paperOptions)
          .example('$0 recover alice', 'asks for the words')
          .epilogue(
            'Without a terminal, the words are read from stdin. The name gets a new owner key, and with it new words.',
          ),
      (o) => run(load().then((m) => m.recoverNameFromPhrase(running(o), o.name, o))),
    )
}

function defineBackupCommands(
  y: GlobalArgv,
  { env, running, run, exportToStdout }: DefinitionContext,
): GlobalArgv {
  return y
    .command(
      'export <file>',
      'write an encrypted backup',
      (c) =>
        withFileArgument(c, 'file to write; - for stdout')
          .option('force', booleanFlagOption('overwrite an existing file'))
          .option('backup-passphrase-file', backupPassphraseOption(env))
          .option(
            'ask-passphrase',
            booleanFlagOption('ask for a separate passphrase for the backup'),
          ),
      (o) =>
        run(
          o.file === '-'
            ? exportToStdout()
            : import('./messaging/export.js').then((m) =>
                m.exportHomeBackup(running(o), {
                  ...o,
                  backupPassphraseFile: o.backupPassphraseFile,
                }),
              ),
        ),
    )
    .command(
      'import <file>',
      'restore a backup as a new device',
      (c) =>
        withFileArgument(c, 'backup file from rookery export; - for stdin')
          .option('backup-passphrase-file', backupPassphraseOption(env))
          .option('replace-device', {
            type: 'boolean',
            coerce: lastOptionValue<boolean | undefined>,
            describe: 'replace the lost device with this one without asking',
          })
          .option('yes', booleanFlagOption('the same as --replace-device')),
      (o) =>
        run(
          import('./messaging/import.js').then((m) =>
            m.importHomeFromBackup(running(o), {
              ...o,
              backupPassphraseFile: o.backupPassphraseFile,
              replaceDevice: o.replaceDevice,
            }),
          ),
        ),
    )
}

function withAsAndGroupOptions<T>(y: Argv<T>, env: Environment) {
  return withAsOption(y, env).option('group', groupOption)
}

function parseLimit(value: number | undefined): number | undefined {
  if (value === undefined || (Number.isSafeInteger(value) && value > 0)) return value
  throw new UsageError('--limit must be a whole number, at least 1.')
}
