/** Defines the arguments and options of the `profile` commands, which set the display name and picture. */
import { requiredPositional, withAsOption } from '../command-line.js'
import type { DefinitionContext } from '../definition-context.js'
import type { GlobalArgv } from '../global-options.js'

export function defineProfileCommand(
  y: GlobalArgv,
  { env, running, run }: DefinitionContext,
): GlobalArgv {
  const load = () => import('./profile.js')
  return y.command('profile', 'set your display name and picture', (c) =>
    withAsOption(c, env)
      .command(
        ['show', '$0'],
        'show your profile as others see it',
        (d) => d,
        (o) => run(load().then((m) => m.showProfile(running(o), o.as))),
      )
      .command(
        'name <words..>',
        'set the display name',
        (d) =>
          d.positional('words', {
            type: 'string',
            array: true,
            demandOption: true,
            describe: 'your display name',
          }),
        (o) => run(load().then((m) => m.setDisplayName(running(o), o.as, o.words.join(' ')))),
      )
      .command(
        'picture <file>',
        'set your picture: the middle of a JPEG or PNG, scaled down',
        (d) => d.positional('file', requiredPositional('picture file')),
        (o) => run(load().then((m) => m.setProfilePicture(running(o), o.as, o.file))),
      )
      .command(
        'remove [part]',
        'remove your display name, picture or both',
        (d) =>
          d.positional('part', {
            choices: ['name', 'picture'] as const,
            describe: 'what to remove (default: both)',
          }),
        (o) => run(load().then((m) => m.clearDisplayNameOrPicture(running(o), o.as, o.part))),
      )
      .example('$0 profile name Anna Bell', 'shown beside your registered name'),
  )
}
