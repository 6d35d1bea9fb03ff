/** Defines the arguments and options of the `federation` commands, which handle a recovery of the federation. */
import { lastOptionValue } from '../platform/command-line/repeated-option.js'
import type { DefinitionContext } from './definition-context.js'
import { booleanFlagOption, type GlobalArgv } from './global-options.js'

const textOption = (describe: string) =>
  ({
    type: 'string',
    requiresArg: true,
    coerce: lastOptionValue<string | undefined>,
    describe,
  }) as const

export function defineFederationCommand(
  y: GlobalArgv,
  { running, run }: DefinitionContext,
): GlobalArgv {
  const load = () => import('./federation-commands.js')
  const invite = textOption('a new invite from your operators, which names the recovery')
  const name = { type: 'string', demandOption: true, describe: 'the name' } as const
  return y.command('federation', 'review a recovery of your federation', (c) =>
    c
      .command(
        ['show [name]', '$0'],
        'show a recovery, and the names that it has set back',
        (d) =>
          d
            .positional('name', { type: 'string', describe: 'a name to check besides your own' })
            .option('invite', invite),
        (o) => run(load().then((m) => m.showFederationRecovery(running(o), o))),
      )
      .command(
        'accept [fingerprint]',
        'accept a recovery; asks if you give no fingerprint',
        (d) =>
          d
            .positional('fingerprint', {
              type: 'string',
              describe: 'the fingerprint that your operators have published',
            })
            .option(
              'yes',
              booleanFlagOption('do not ask; nothing is accepted without a fingerprint'),
            )
            .option('invite', invite),
        (o) => run(load().then((m) => m.acceptFederationRecovery(running(o), o))),
      )
      .command(
        'accept-name <name>',
        'use what the recovered federation has for a name',
        (d) => d.positional('name', name).option('yes', booleanFlagOption('do not ask')),
        (o) => run(load().then((m) => m.acceptNameChange(running(o), o))),
      )
      .command(
        'repeat <name>',
        'register the lost changes of your name again',
        (d) =>
          d
            .positional('name', name)
            .option('invitation', textOption('an invitation, if the name itself was lost')),
        (o) => run(load().then((m) => m.repeatLostChanges(running(o), o))),
      )
      .example('$0 federation', 'see whether a recovery waits for your decision'),
  )
}
