/**
 * Defines the arguments and options of the messaging commands. Each implementation is imported only when its command
 * runs, so that a name lookup does not wait for the MLS code to load.
 */

import type { Argv } from 'yargs'
import { last } from '../platform/command-line/repeated-option.js'
import { UsageError } from '../rpc/failures.js'
import { backupPassphraseOption } from './backup-options.js'
import { filed, named, ours, ownNamed } from './command-line.js'
import type { CommandsContext } from './commands-context.js'
import { type Environment, flag, type GlobalArgv, place } from './global-options.js'
import { conversationsCommand } from './messaging/conversations-program.js'
import { devicesCommand } from './messaging/devices-program.js'
import { groupCommand } from './messaging/groups-program.js'
import { homeCommand } from './messaging/home-program.js'
import { profileCommand } from './messaging/profile-program.js'
import { pollCommands } from './polls/polls-program.js'
import {
  fileOption,
  groupOption,
  keepDetailsOption,
  originalOption,
  textRule,
  waitOption,
} from './send-options.js'

export function messagingCommands(y: GlobalArgv, context: CommandsContext): GlobalArgv {
  const withChats = serveCommand(conversationsCommand(talkCommands(y, context), context), context)
  const withContacts = profileCommand(contactsCommand(withChats, context), context)
  const withPeople = groupCommand(withContacts, context)
  const withPolls = pollCommands(withPeople, context)
  const withPlaces = homeCommand(devicesCommand(withPolls, context), context)
  return backupCommands(paperCommands(withPlaces, context), context)
}

function talkCommands(y: GlobalArgv, { env, running, run, text }: CommandsContext): GlobalArgv {
  return y
    .command(
      'login [name]',
      'get new messages and send unsent ones',
      (c) =>
        ownNamed(c)
          .option('stay', flag('stay online and print new messages as they arrive'))
          .example('$0 login --stay --json', 'one JSON object per message'),
      (o) => run(import('./messaging/login.js').then((m) => m.login(running(o), o))),
    )
    .command(
      'send [words..]',
      'send a message or files to a person or group',
      (c) =>
        speaking(c, env)
          .positional('words', {
            type: 'string',
            array: true,
            default: [],
            describe: 'NAME TEXT…, or TEXT… with --group; - reads the text from stdin',
          })
          .option('file', fileOption)
          .option('original', originalOption)
          .option('keep-details', keepDetailsOption)
          .option('wait', waitOption(env))
          .example('$0 send bob hello there', 'send a message')
          .example('$0 send bob --file tea.jpg Our tea', 'send a picture with a caption')
          .example('$0 send bob hello --json', 'options can also go at the end')
          .example('$0 send bob -- use --json', 'send the text "use --json"')
          .example('$0 send --group Friends -', 'send text from stdin')
          .epilogue(textRule),
      (o) =>
        run(
          import('./messaging/send.js').then((m) =>
            m.send(running(o), { ...o, words: [...o.words, ...text] }),
          ),
        ),
    )
    .command(
      'save [words..]',
      'save a file that you received',
      (c) =>
        speaking(c, env)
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
            coerce: place('--to'),
            describe: 'folder or file name to save to (default: the current folder)',
          })
          .option('force', flag('with --to: overwrite an existing file'))
          .example('$0 save bob', 'save the newest file from bob')
          .example('$0 save bob 3f9a2c --to ~/Pictures', 'save the file with this number'),
      (o) => run(import('./messaging/save.js').then((m) => m.save(running(o), { ...o, to: o.to }))),
    )
    .command(
      'inbox [name]',
      'show new messages',
      (c) =>
        speaking(c, env)
          .positional('name', { type: 'string', describe: 'only messages of this conversation' })
          .option('all', flag('include messages that were shown before and your own'))
          .option('limit', {
            type: 'number',
            requiresArg: true,
            ...(env.ROOKERY_LIMIT !== undefined && { default: Number(env.ROOKERY_LIMIT) }),
            coerce: (value: number | readonly number[] | undefined) => checkedLimit(last(value)),
            describe: 'show at most this many messages per conversation (with --all: 50)',
          })
          .option('watch', flag('keep running and print new messages, until Ctrl-C'))
          .example('$0 inbox bob --all', 'show the last 50 messages with bob'),
      (o) =>
        run(
          import('./messaging/inbox.js').then((m) => m.inbox(running(o), { ...o, limit: o.limit })),
        ),
    )
    .command(
      'chat [name]',
      'open a chat',
      (c) =>
        speaking(c, env).positional('name', { type: 'string', describe: 'person to chat with' }),
      (o) => {
        if ((o.name === undefined) === (o.group === undefined)) {
          throw new UsageError(
            'Missing name. Use: rookery chat NAME, or rookery chat --group GROUP',
          )
        }
        return run(import('./messaging/chat.js').then((m) => m.chat(running(o), o)))
      },
    )
}

function serveCommand(y: GlobalArgv, { env, running, run }: CommandsContext): GlobalArgv {
  return y.command(
    'serve',
    'run a JSON-RPC server for other programs, until Ctrl-C',
    (c) =>
      ours(c, env)
        .option('socket', {
          type: 'string',
          requiresArg: true,
          coerce: last<string | undefined>,
          describe: 'path of the Unix socket (default: in your home folder)',
        })
        .option('stdio', flag('use stdin and stdout instead of a socket'))
        .option('schema', flag('print the API description (OpenRPC) and exit'))
        .example('$0 serve --json', 'print a JSON object when ready'),
    (o) =>
      run(
        o.schema
          ? import('./print-schema.js').then((m) => m.printSchema(running(o)))
          : import('./serve.js').then((m) => m.serve(running(o), { ...o, socket: o.socket })),
      ),
  )
}

function contactsCommand(y: GlobalArgv, { env, running, run }: CommandsContext): GlobalArgv {
  const load = () => import('./messaging/contacts.js')
  return y.command('contacts', 'list contacts and their keys', (c) =>
    ours(c, env)
      .command(
        ['list', '$0'],
        'list contacts',
        (d) => d,
        (o) => run(load().then((m) => m.listContacts(running(o), o.as))),
      )
      .command(
        'show <name>',
        'show a contact and its safety number',
        (d) => named(d),
        (o) => run(load().then((m) => m.showContact(running(o), o.as, o.name))),
      )
      .command(
        'accept <name>',
        'trust a changed key, or accept a message request',
        (d) => named(d),
        (o) => run(load().then((m) => m.acceptContact(running(o), o.as, o.name))),
      )
      .command(
        'dismiss <name>',
        'delete a message request',
        (d) => named(d),
        (o) => run(load().then((m) => m.dismissContact(running(o), o.as, o.name))),
      )
      .command(
        'block <name>',
        'block a person',
        (d) => named(d),
        (o) =>
          run(load().then((m) => m.blockContact(running(o), o.as, o.name, { isBlocked: true }))),
      )
      .command(
        'unblock <name>',
        'unblock a person and show the messages they sent meanwhile',
        (d) => named(d),
        (o) =>
          run(load().then((m) => m.blockContact(running(o), o.as, o.name, { isBlocked: false }))),
      ),
  )
}

function paperCommands(y: GlobalArgv, { running, run }: CommandsContext): GlobalArgv {
  const load = () => import('./messaging/owner-words.js')
  return y
    .command(
      'words [name]',
      'show the 24 recovery words of a name',
      (c) =>
        ownNamed(c)
          .option('print', flag('print them even if the output is not a terminal'))
          .epilogue(
            'Write them on paper and keep them safe: anybody who has them can take over the name.',
          ),
      (o) => run(load().then((m) => m.showWords(running(o), { ...o, name: o.name }))),
    )
    .command(
      'recover [name]',
      'recover a name with its 24 words; removes all other devices',
      (c) =>
        c
          .positional('name', { type: 'string', describe: 'name to recover' })
          .example('$0 recover alice', 'asks for the words')
          .epilogue(
            'Without a terminal, the words are read from stdin. The name gets a new owner key, and with it new words.',
          ),
      (o) => run(load().then((m) => m.recover(running(o), o.name))),
    )
}

function backupCommands(
  y: GlobalArgv,
  { env, running, run, exportToStdout }: CommandsContext,
): GlobalArgv {
  return y
    .command(
      'export <file>',
      'write an encrypted backup',
      (c) =>
        filed(c, 'file to write; - for stdout')
          .option('force', flag('overwrite an existing file'))
          .option('backup-passphrase-file', backupPassphraseOption(env))
          .option('ask-passphrase', flag('ask for a separate passphrase for the backup')),
      (o) =>
        run(
          o.file === '-'
            ? exportToStdout()
            : import('./messaging/export.js').then((m) =>
                m.exportHome(running(o), { ...o, backupPassphraseFile: o.backupPassphraseFile }),
              ),
        ),
    )
    .command(
      'import <file>',
      'restore a backup as a new device',
      (c) =>
        filed(c, 'backup file from rookery export; - for stdin')
          .option('backup-passphrase-file', backupPassphraseOption(env))
          .option('replace-device', {
            type: 'boolean',
            coerce: last<boolean | undefined>,
            describe: 'replace the lost device with this one without asking',
          }),
      (o) =>
        run(
          import('./messaging/import.js').then((m) =>
            m.importHome(running(o), {
              ...o,
              backupPassphraseFile: o.backupPassphraseFile,
              replaceDevice: o.replaceDevice,
            }),
          ),
        ),
    )
}

function speaking<T>(y: Argv<T>, env: Environment) {
  return ours(y, env).option('group', groupOption)
}

function checkedLimit(value: number | undefined): number | undefined {
  if (value === undefined || (Number.isSafeInteger(value) && value > 0)) return value
  throw new UsageError('--limit must be a whole number, at least 1.')
}
