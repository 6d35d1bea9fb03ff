/** Defines the arguments and options of the `conversations` commands. */

import type { Argv } from 'yargs'
import { requiredPositional, withAsOption } from '../command-line.js'
import type { DefinitionContext } from '../definition-context.js'
import { booleanFlagOption, type GlobalArgv } from '../global-options.js'
import { groupOption } from '../send-options.js'

export function defineConversationsCommand(
  y: GlobalArgv,
  { env, running, run }: DefinitionContext,
): GlobalArgv {
  const load = () => import('./conversations-command.js')
  const withSelector = <T>(c: Argv<T>) =>
    c
      .positional('name', { type: 'string', describe: 'name of the other person' })
      .option('group', groupOption)
  return y.command('conversations', 'list, archive, mute, pin and delete conversations', (c) =>
    withAsOption(c, env)
      .command(
        ['list', '$0'],
        'list conversations',
        (d) => d,
        (o) => run(load().then((m) => m.listConversations(running(o), o.as))),
      )
      .command(
        'archive [name]',
        'archive a conversation until a new message arrives',
        (d) =>
          withSelector(d).option(
            'stay',
            booleanFlagOption('keep it archived when new messages arrive'),
          ),
        (o) => run(load().then((m) => m.archiveConversation(running(o), o))),
      )
      .command(
        'unarchive [name]',
        'unarchive a conversation',
        (d) => withSelector(d),
        (o) => run(load().then((m) => m.unarchiveConversation(running(o), o))),
      )
      .command(
        'mute [name]',
        'mute a conversation',
        (d) => withSelector(d),
        (o) => run(load().then((m) => m.setMutedOrPinned(running(o), o, { isMuted: true }))),
      )
      .command(
        'unmute [name]',
        'unmute a conversation',
        (d) => withSelector(d),
        (o) => run(load().then((m) => m.setMutedOrPinned(running(o), o, { isMuted: false }))),
      )
      .command(
        'pin [name]',
        'pin a conversation to the top of the list',
        (d) => withSelector(d),
        (o) => run(load().then((m) => m.setMutedOrPinned(running(o), o, { isPinned: true }))),
      )
      .command(
        'unpin [name]',
        'unpin a conversation',
        (d) => withSelector(d),
        (o) => run(load().then((m) => m.setMutedOrPinned(running(o), o, { isPinned: false }))),
      )
      .command(
        'lifetime <time> [name]',
        'set the timer for disappearing messages',
        (d) =>
          withSelector(
            d.positional('time', requiredPositional('off, or a time such as 1h, 1d, 1w, 4w')),
          ).epilogue(
            'Applies to new messages, for everybody in the conversation. The time starts when a message is read. People with an older version of Rookery keep the messages.',
          ),
        (o) => run(load().then((m) => m.setMessageLifetime(running(o), o))),
      )
      .command(
        'delete [name]',
        'delete a conversation with all messages and files; also leaves the group',
        (d) => withSelector(d).option('yes', booleanFlagOption('do not ask for confirmation')),
        (o) => run(load().then((m) => m.deleteConversation(running(o), o))),
      ),
  )
}
