/** Defines the arguments and options of the commands for names and nodes. */

import { assurances } from '../library/helpers.js'
import type { Assurance } from '../library/index.js'
import { lastOptionValue } from '../platform/command-line/repeated-option.js'
import { UsageError } from '../rpc/failures.js'
import { withNameArgument } from './command-line.js'
import type { DefinitionContext } from './definition-context.js'
import { booleanFlagOption, type GlobalArgv } from './global-options.js'
import { paperOptions } from './paper-options.js'
import { publicNameNotice } from './public-name-notice.js'
import { inviteOption } from './records/definitions.js'
import { ownNameOption } from './send-options.js'

export function defineNameCommands(y: GlobalArgv, context: DefinitionContext): GlobalArgv {
  const groups = [
    defineInviteCommands,
    defineRegisterCommand,
    defineLookupCommands,
    defineOwnershipCommands,
    defineStatusCommands,
  ]
  return groups.reduce((defined, define) => define(defined, context), y)
}

function defineInviteCommands(y: GlobalArgv, { env, running, run }: DefinitionContext): GlobalArgv {
  return y
    .command(
      'init [from..]',
      'join a federation with an invite',
      (y) =>
        y
          .positional('from', {
            type: 'string',
            array: true,
            default: [],
            describe: 'an invite, or the website of a community such as community.example',
          })
          .option('invite', {
            type: 'string',
            requiresArg: true,
            coerce: lastOptionValue<string | undefined>,
            describe: 'the invite: rookery:<federation id>@<mixnet address>[,…]',
          })
          .example(
            '$0 init rookery:… --mixnet local --mixnet-api http://127.0.0.1:8000/api',
            'join a federation on a local network',
          ),
      (options) => {
        const input = options.invite ?? options.from.join(' ')
        if (input.trim() !== '')
          return run(importNameCommands().then((m) => m.runInitCommand(running(options), input)))
        throw new UsageError(
          'Missing invite. Use: rookery init INVITE, or rookery init community.example',
        )
      },
    )
    .command(
      'invite',
      'show the invite of your federation, to share with others',
      (y) =>
        y
          .option('friend', booleanFlagOption('create a link that lets one friend register a name'))
          .option('page', {
            type: 'string',
            requiresArg: true,
            coerce: lastOptionValue<string | undefined>,
            describe:
              "with --friend: your community's chat page. The link opens a chat with you there",
          })
          .option('as', ownNameOption(env)),
      ({ friend, page, as: name, ...options }) =>
        run(
          import('./invite.js').then((m) =>
            friend || page !== undefined
              ? m.printFriendInvitationLink(running(options), name, page)
              : m.printCurrentInvite(running(options)),
          ),
        ),
    )
}

function defineRegisterCommand(y: GlobalArgv, { running, run }: DefinitionContext): GlobalArgv {
  return y.command(
    'register <name>',
    'register a name',
    (y) =>
      withNameArgument(y)
        .option('invitation', {
          type: 'string',
          requiresArg: true,
          coerce: lastOptionValue<string | undefined>,
          describe:
            'invitation code or link, if the federation needs one; not needed if you gave it to init',
        })
        .epilogue(publicNameNotice),
    ({ name, invitation, ...options }) =>
      run(
        importNameCommands().then((m) =>
          m.runNameAction(running(options), 'register', name, { invitation }),
        ),
      ),
  )
}

function defineLookupCommands(y: GlobalArgv, { env, running, run }: DefinitionContext): GlobalArgv {
  return y
    .command(
      'lookup <name>',
      'look up a name and verify who has it',
      (y) =>
        withNameArgument(y, 'the name, or NAME@SITE')
          .option('invite', inviteOption)
          .option('assurance', {
            type: 'string',
            requiresArg: true,
            default: env.ROOKERY_ASSURANCE ?? 'one',
            coerce: (value: string | readonly string[]) => parseAssurance(lastOptionValue(value)),
            describe: 'one: ask one node [default]; quorum: ask a majority of the members',
          })
          .option('proof', {
            type: 'string',
            requiresArg: true,
            coerce: lastOptionValue<string | undefined>,
            describe: 'write the answer to this file, which anybody can verify with check-proof',
          })
          .option('force', booleanFlagOption('with --proof: overwrite an existing file')),
      ({ name, assurance, proof, force, invite, ...options }) =>
        run(
          importNameCommands().then((m) =>
            m.lookUpAndPrintName(running(options), name, { assurance, proof, force, invite }),
          ),
        ),
    )
    .command(
      'check-proof <file>',
      'verify a file from lookup --proof, offline',
      (y) =>
        y
          .positional('file', { type: 'string', demandOption: true, describe: 'the proof file' })
          .option('federation', {
            alias: 'invite',
            type: 'string',
            requiresArg: true,
            coerce: lastOptionValue<string | undefined>,
            describe: 'the federation that the file must be from: its id, or an invite',
          }),
      ({ file, federation, ...options }) =>
        run(
          import('./check-proof.js').then((m) => m.checkProof(running(options), file, federation)),
        ),
    )
}

function defineOwnershipCommands(y: GlobalArgv, { running, run }: DefinitionContext): GlobalArgv {
  return y
    .command(
      'rotate <name>',
      'replace the owner key of a name',
      (y) => withNameArgument(y).options(paperOptions),
      (options) =>
        run(
          importNameCommands().then((m) =>
            m.runNameAction(running(options), 'rotate', options.name, options),
          ),
        ),
    )
    .command(
      'retire <name>',
      'give up a name',
      (y) =>
        withNameArgument(y)
          .option('yes', booleanFlagOption('do not ask for confirmation'))
          .epilogue(
            'You will no longer receive messages for this name. You can register it again; others can after a waiting period, usually 30 days.',
          ),
      (options) =>
        run(
          importNameCommands().then((m) =>
            m.retireName(running(options), options.name, options.yes),
          ),
        ),
    )
}

function defineStatusCommands(y: GlobalArgv, { running, run }: DefinitionContext): GlobalArgv {
  return y
    .command(
      'whoami',
      'list your names and keys',
      (y) => y,
      (o) => run(importNameCommands().then((m) => m.whoAmI(running(o)))),
    )
    .command(
      'nodes',
      'list the nodes of the federation',
      (y) => y.option('ask', booleanFlagOption('check whether each node answers')),
      (options) =>
        run(importNameCommands().then((m) => m.listNodes(running(options), options.ask))),
    )
    .command(
      'doctor [invite]',
      'check the connection, step by step',
      (y) =>
        y.positional('invite', {
          type: 'string',
          describe: "an invite or a web site, instead of the home's federation",
        }),
      (options) =>
        run(import('./doctor.js').then((m) => m.runDoctor(running(options), options.invite))),
    )
    .command(
      'report',
      'print a problem report without names',
      (y) => y,
      (options) =>
        run(import('./problem-report.js').then((m) => m.printProblemReport(running(options)))),
    )
}

function parseAssurance(value: string): Assurance {
  const assurance = assurances.find((one) => one === value)
  if (assurance !== undefined) return assurance
  throw new UsageError(`--assurance must be one of ${assurances.join(', ')}, not ${value}.`)
}

/** Imports the implementations lazily, because help and shell completion do not need them. */
function importNameCommands() {
  return import('./name-commands.js')
}
