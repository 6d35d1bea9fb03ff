/** Defines the arguments and options of the `poll` and `pass` commands. */

import type { Argv } from 'yargs'
import { lastOptionValue } from '../../platform/command-line/repeated-option.js'
import { requiredPositional, withAsOption } from '../command-line.js'
import type { DefinitionContext } from '../definition-context.js'
import { booleanFlagOption, type GlobalArgv } from '../global-options.js'

export function definePollAndPassCommands(y: GlobalArgv, context: DefinitionContext): GlobalArgv {
  return definePassCommand(definePollCommand(y, context), context)
}

function definePollCommand(y: GlobalArgv, { env, running, run }: DefinitionContext): GlobalArgv {
  const load = () => import('./polls.js')
  const loadCount = () => import('./count.js')
  return y.command('poll', 'create polls with secret votes', (c) =>
    withAsOption(c, env)
      .command(
        'create <question..>',
        'create a poll and print its link',
        (d) =>
          d
            .positional('question', variadicPositional('the question'))
            .option('choice', {
              type: 'string',
              requiresArg: true,
              demandOption: true,
              coerce: (choices: string | readonly string[]) => [choices].flat(),
              describe: 'a choice; repeat for each, up to ten',
            })
            .option('until', {
              ...day,
              describe: 'last day to vote, such as 2027-01-31 (default: in a week)',
            })
            .option('age', age)
            .option('yes', booleanFlagOption('do not ask for confirmation')),
        (o) => run(load().then((m) => m.createPoll(running(o), o))),
      )
      .command(
        'show [link]',
        'show a poll and your vote; without a link, list your polls',
        (d) => d.positional('link', { type: 'string', describe: aboutLink }),
        (o) =>
          run(
            load().then((m) =>
              o.link === undefined
                ? m.listPolls(running(o), o.as)
                : m.showPoll(running(o), o.as, o.link),
            ),
          ),
      )
      .command(
        'vote <link> <choice..>',
        'vote; you cannot change your vote later',
        (d) =>
          withLinkArgument(d)
            .positional('choice', variadicPositional('number or text of the choice'))
            .option(
              'now',
              booleanFlagOption(
                'send the vote at once; members may be able to guess that it is yours',
              ),
            )
            .option('yes', booleanFlagOption('do not ask for confirmation')),
        (o) => run(load().then((m) => m.castVote(running(o), o))),
      )
      .command(
        'count <polls..>',
        'count the votes when a poll is over',
        (d) =>
          d
            .positional('polls', {
              type: 'string',
              array: true,
              demandOption: true,
              describe:
                'link of the poll, or result files from --save, which are combined and counted offline',
            })
            .option('save', {
              type: 'string',
              requiresArg: true,
              coerce: lastOptionValue<string | undefined>,
              describe: 'write a result file that anybody can verify',
            })
            .option('invite', {
              type: 'string',
              requiresArg: true,
              coerce: lastOptionValue<string | undefined>,
              describe: 'with result files: your invite, if the federation has a successor',
            })
            .option('force', booleanFlagOption('with --save: overwrite an existing file')),
        (o) => run(loadCount().then((m) => m.countPollVotes(running(o), { ...o, save: o.save }))),
      )
      .demandCommand(1, 'Missing command. Try: rookery poll show')
      .example(
        '$0 poll create "Where do we meet?" --choice "At the lake" --choice "In the wood"',
        '',
      )
      .example('$0 poll vote rookery-poll:… 2', 'vote for the second choice')
      .example(
        '$0 poll count rookery-poll:… --save result.json',
        'count the votes when the poll is over',
      ),
  )
}

function definePassCommand(y: GlobalArgv, { env, running, run }: DefinitionContext): GlobalArgv {
  const load = () => import('./passes.js')
  return y.command('pass', 'create and check anonymous daily passes for members', (c) =>
    withAsOption(c, env)
      .command(
        ['draw <service>', '$0'],
        'get your pass for a service for today',
        (d) =>
          withServiceArgument(d).option('day', {
            ...day,
            describe: 'get a pass for another day, such as 2027-01-31',
          }),
        (o) => run(load().then((m) => m.obtainPass(running(o), o))),
      )
      .command(
        'create <what..>',
        'create a service and print its file',
        (d) =>
          d
            .positional('what', variadicPositional('what the passes are for'))
            .option('days', {
              type: 'string',
              requiresArg: true,
              coerce: lastOptionValue<string | undefined>,
              describe: 'number of days with passes, from today (default: 31)',
            })
            .option('age', age),
        (o) => run(load().then((m) => m.createAndPrintServiceFile(running(o), o))),
      )
      .command(
        'check <service> <pass>',
        'check a pass, offline and without a home',
        (d) => withServiceArgument(d).positional('pass', requiredPositional('rookery-pass:…')),
        (o) => run(load().then((m) => m.verifyPassOffline(running(o), o))),
      )
      .example('$0 pass create Wifi > wifi.json', 'publish this file')
      .example('$0 pass wifi.json', 'print your pass')
      .example('$0 pass check wifi.json rookery-pass:…', 'check a pass'),
  )
}

const aboutLink = 'the link: rookery-poll:… or a web address that contains it'
const day = {
  type: 'string',
  requiresArg: true,
  coerce: lastOptionValue<string | undefined>,
} as const
const age = {
  type: 'string',
  requiresArg: true,
  coerce: lastOptionValue<string | undefined>,
  describe: 'minimum age of names that can take part, in days (default: 7)',
} as const

function variadicPositional(describe: string) {
  return { type: 'string', array: true, demandOption: true, describe } as const
}

function withLinkArgument<T>(y: Argv<T>) {
  return y.positional('link', requiredPositional(aboutLink))
}

function withServiceArgument<T>(y: Argv<T>) {
  return y.positional('service', requiredPositional('the service file'))
}
