/** Defines the arguments and options of the `conversations` commands. */

import type { Argv } from 'yargs'
import { ours, required } from '../command-line.js'
import type { CommandsContext } from '../commands-context.js'
import { flag, type GlobalArgv } from '../global-options.js'
import { groupOption } from '../send-options.js'

export function conversationsCommand(
  y: GlobalArgv,
  { env, running, run }: CommandsContext,
): GlobalArgv {
  const load = () => import('./conversations-command.js')
  const meant = <T>(c: Argv<T>) =>
    c
      .positional('name', { type: 'string', describe: 'name of the other person' })
      .option('group', groupOption)
  return y.command('conversations', 'list, archive, mute, pin and delete conversations', (c) =>
    ours(c, env)
      .command(
        ['list', '$0'],
        'list conversations',
        (d) => d,
        (o) => run(load().then((m) => m.listConversations(running(o), o.as))),
      )
      .command(
        'archive [name]',
        'archive a conversation until a new message arrives',
        (d) => meant(d).option('stay', flag('keep it archived when new messages arrive')),
        (o) => run(load().then((m) => m.archiveConversation(running(o), o))),
      )
      .command(
        'unarchive [name]',
        'unarchive a conversation',
        (d) => meant(d),
        (o) => run(load().then((m) => m.unarchiveConversation(running(o), o))),
      )
      .command(
        'mute [name]',
        'mute a conversation',
        (d) => meant(d),
        (o) => run(load().then((m) => m.markConversation(running(o), o, { isMuted: true }))),
      )
      .command(
        'unmute [name]',
        'unmute a conversation',
        (d) => meant(d),
        (o) => run(load().then((m) => m.markConversation(running(o), o, { isMuted: false }))),
      )
      .command(
        'pin [name]',
        'pin a conversation to the top of the list',
        (d) => meant(d),
        (o) => run(load().then((m) => m.markConversation(running(o), o, { isPinned: true }))),
      )
      .command(
        'unpin [name]',
        'unpin a conversation',
        (d) => meant(d),
        (o) => run(load().then((m) => m.markConversation(running(o), o, { isPinned: false }))),
      )
      .command(
        'lifetime <time> [name]',
        'set the timer for disappearing messages',
        (d) =>
          meant(d.positional('time', required('off, or a time such as 1h, 1d, 1w, 4w'))).epilogue(
            'Applies to new messages, for everybody in the conversation. The time starts when a message is read. People with an older version of Rookery keep the messages.',
          ),
        (o) => run(load().then((m) => m.setLifetime(running(o), o))),
      )
      .command(
        'delete [name]',
        'delete a conversation with all messages and files; also leaves the group',
        (d) => meant(d).option('yes', flag('do not ask for confirmation')),
        (o) => run(load().then((m) => m.deleteConversation(running(o), o))),
      ),
  )
}
