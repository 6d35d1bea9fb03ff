/**
 * The options of commands that take free text, such as `send`. Any argument in the text that is not one of these or a
 * global option is part of the text.
 */

import { rewriteHelpAndVersion } from '../platform/command-line/help-and-version.js'
import { lastOptionValue } from '../platform/command-line/repeated-option.js'
import { UsageError } from '../rpc/failures.js'
import { type SplitCommandLine, splitFreeText } from './free-text.js'
import { booleanFlagOption, type Environment, globalOptionDefinitions } from './global-options.js'

/** The same values as in `messaging/send.ts`, repeated here so that the messaging code need not be loaded. */
const waitChoices = ['stored', 'delivered'] as const

export const freeTextHelp =
  'Everything after the name is sent as typed. Put options before the text or at the end of the line. After --, everything is text.'

/** Defines `--as`, which selects the active name. */
export function ownNameOption(env: Environment) {
  return {
    type: 'string',
    requiresArg: true,
    default: env.ROOKERY_AS,
    coerce: lastOptionValue<string | undefined>,
    describe: 'your name to use (default: the only one)',
  } as const
}

export const groupOption = {
  type: 'string',
  requiresArg: true,
  coerce: lastOptionValue<string | undefined>,
  describe: 'a group instead of a person: its title or number',
} as const

export function defineWaitOption(env: Environment) {
  return {
    type: 'string',
    requiresArg: true,
    default: env.ROOKERY_WAIT ?? 'stored',
    coerce: (value: string | readonly string[]) => parseWaitOption(lastOptionValue(value)),
    describe: 'stored: until a node has it [default]; delivered: until a device fetches it',
  } as const
}

export const fileOption = {
  type: 'string',
  requiresArg: true,
  coerce: (paths: string | readonly string[] | undefined) => [paths ?? []].flat(),
  describe: 'file or picture to send, up to 10 MB; can be repeated',
} as const

export const originalOption = booleanFlagOption('with --file: send pictures in full size')

export const keepDetailsOption = booleanFlagOption(
  'with --file: send pictures as they are, with location, time and camera details',
)

export const lookAlikeYesOption = booleanFlagOption("do not ask if a name looks like a contact's")

/** Defines `--direct`, which exists only with `--nymchat`. */
export const directOption = booleanFlagOption(
  'send directly to the recipient, not through the server; without confirmation of delivery',
)

/** Separates the free text of a command from the arguments that yargs parses. */
export function splitCommandLine(argv: readonly string[]): SplitCommandLine {
  // Pass an empty environment: the set of options does not depend on it, and its values may be invalid.
  return splitFreeText(rewriteHelpAndVersion(argv), {
    ...globalOptionDefinitions({}),
    as: ownNameOption({}),
    group: groupOption,
    wait: defineWaitOption({}),
    file: fileOption,
    original: originalOption,
    'keep-details': keepDetailsOption,
    yes: lookAlikeYesOption,
    direct: directOption,
    help: { type: 'boolean' },
    version: { type: 'boolean' },
  })
}

function parseWaitOption(value: string): (typeof waitChoices)[number] {
  const word = waitChoices.find((one) => one === value)
  if (word !== undefined) return word
  throw new UsageError(`--wait must be one of ${waitChoices.join(', ')}, not ${value}.`)
}
