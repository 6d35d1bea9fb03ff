/** Defines the arguments and options of the `group` commands. */

import type { Argv } from 'yargs'
import { lastOptionValue } from '../../platform/command-line/repeated-option.js'
import { requiredPositional, withAsOption, withNameArgument } from '../command-line.js'
import type { DefinitionContext } from '../definition-context.js'
import { booleanFlagOption, type GlobalArgv } from '../global-options.js'
import { lookAlikeYesOption } from '../send-options.js'

const linkRules = ['by-hand', 'known', 'anybody', 'nobody'] as const

export function defineGroupCommand(
  y: GlobalArgv,
  { env, running, run, text: freeText }: DefinitionContext,
): GlobalArgv {
  const load = () => import('./groups.js')
  const links = () => import('./group-links.js')
  return y.command('group', 'create and manage groups', (c) =>
    withAsOption(c, env)
      .command(
        'create <title> <names..>',
        'create a group',
        (d) =>
          withNamesArgument(d.positional('title', requiredPositional('title of the group')))
            .option('admins', booleanFlagOption('give the group admins; you are the first'))
            .option('yes', lookAlikeYesOption),
        (o) => run(load().then((m) => m.createGroup(running(o), o.as, o.title, o))),
      )
      .command(
        'list',
        'list groups',
        (d) => d,
        (o) => run(load().then((m) => m.listGroups(running(o), o.as))),
      )
      .command(
        'show <group>',
        'show a group and its members',
        (d) => withGroupArgument(d),
        (o) => run(load().then((m) => m.showGroup(running(o), o.as, o.group))),
      )
      .command(
        'invite <group> <names..>',
        'add people',
        (d) => withNamesArgument(withGroupArgument(d)).option('yes', lookAlikeYesOption),
        (o) => run(load().then((m) => m.inviteToGroup(running(o), o.as, o.group, o.names))),
      )
      .command(
        'remove <group> <name>',
        'remove a person',
        (d) => withNameArgument(withGroupArgument(d)),
        (o) => run(load().then((m) => m.removeFromGroup(running(o), o.as, o.group, o.name))),
      )
      .command(
        'admins <group>',
        'show or change the admins, and the rights of other members',
        (d) => withRoleOptions(withGroupArgument(d)),
        (o) =>
          run(
            import('./group-admins.js').then((m) =>
              m.showOrChangeGroupAdmins(running(o), o.group, o),
            ),
          ),
      )
      .command(
        'leave <group>',
        'leave a group',
        (d) => withGroupArgument(d),
        (o) => run(load().then((m) => m.leaveGroup(running(o), o.as, o.group))),
      )
      .command(
        'rename <group> [title..]',
        'rename a group',
        (d) => withGroupArgument(d).positional('title', { describe: 'the new title' }),
        (o) =>
          run(load().then((m) => m.renameGroup(running(o), o.as, o.group, freeText.join(' ')))),
      )
      .command(
        'picture <group> [file]',
        'set or remove the picture of a group',
        (d) =>
          withGroupArgument(d)
            .positional('file', {
              type: 'string',
              describe: 'a picture, which is cropped and reduced',
            })
            .option('remove', booleanFlagOption('remove the picture')),
        (o) => run(load().then((m) => m.setGroupPicture(running(o), o.as, o))),
      )
      .command(
        'recreate <group> [reason..]',
        'replace a group that no longer works with a new one',
        (d) =>
          withGroupArgument(d).positional('reason', {
            describe: 'reason to show to the other members',
          }),
        (o) =>
          run(load().then((m) => m.recreateGroup(running(o), o.as, o.group, freeText.join(' ')))),
      )
      .command(
        'accept <group>',
        'accept a group that strangers added you to',
        (d) => withGroupArgument(d),
        (o) => run(load().then((m) => m.acceptGroupInvitation(running(o), o.as, o.group))),
      )
      .command(
        'dismiss <group>',
        'delete a group that strangers added you to',
        (d) => withGroupArgument(d),
        (o) => run(load().then((m) => m.dismissGroupInvitation(running(o), o.as, o.group))),
      )
      .command(
        'link <group>',
        'show the invite link of a group',
        (d) =>
          withGroupArgument(d)
            .option('for', {
              choices: linkRules,
              coerce: lastOptionValue<(typeof linkRules)[number] | undefined>,
              describe:
                'anybody can join; known: contacts of members can join; by-hand: a member approves each request; nobody: disable the link',
            })
            .option('new', booleanFlagOption('create a new link; the old one stops working')),
        (o) => run(links().then((m) => m.showOrChangeGroupLink(running(o), o.as, o.group, o))),
      )
      .command(
        'join <link>',
        'join a group by its link',
        (d) =>
          d.positional(
            'link',
            requiredPositional('the link: rookery-group:… or a web address that contains it'),
          ),
        (o) => run(links().then((m) => m.joinGroup(running(o), o.as, o.link))),
      )
      .command(
        'let-in <group> <name>',
        'approve a request to join',
        (d) => withNameArgument(withGroupArgument(d)).option('yes', lookAlikeYesOption),
        (o) => run(links().then((m) => m.approveJoinRequest(running(o), o.as, o.group, o.name))),
      )
      .command(
        'turn-away <group> <name>',
        'decline a request to join',
        (d) => withNameArgument(withGroupArgument(d)),
        (o) => run(links().then((m) => m.declineJoinRequest(running(o), o.as, o.group, o.name))),
      )
      .demandCommand(1, 'Missing command. Try: rookery group list')
      .example('$0 group create Friends bob carol', 'create a group with two people'),
  )
}

function withRoleOptions<T>(y: Argv<T>) {
  // Each option can be repeated. It takes one value at a time, so that it does not consume the group's title as a
  // further value.
  const repeated = { type: 'string', array: true, nargs: 1, requiresArg: true } as const
  const rights = { ...repeated, choices: ['invite', 'rename', 'timer'] } as const
  return y
    .option('enable', booleanFlagOption('turn admins on for good in a group that you created'))
    .option('add', { ...repeated, describe: 'make this member an admin' })
    .option('remove', { ...repeated, describe: 'make this admin an ordinary member' })
    .option('allow', { ...rights, describe: 'give this right to all members' })
    .option('restrict', { ...rights, describe: 'keep this right for admins' })
}

function withNamesArgument<T>(y: Argv<T>) {
  return y.positional('names', {
    type: 'string',
    array: true,
    demandOption: true,
    describe: 'names of the people',
  })
}

function withGroupArgument<T>(y: Argv<T>) {
  return y.positional(
    'group',
    requiredPositional('title of the group, or the first digits of its number'),
  )
}
