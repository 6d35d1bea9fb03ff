/** The options beside a text, and with them all that are known there: what is none of them belongs to the text. */

import { withQuestions } from '../platform/command-line/questions.js'
import { last } from '../platform/command-line/repeated-option.js'
import { UsageError } from '../rpc/failures.js'
import { type Environment, flag, globalOptionFacts } from './global-options.js'
import { type TypedLine, typedLine } from './typed-text.js'

/** As in `messaging/send.ts`, which is not loaded here. */
const waitWords = ['stored', 'delivered'] as const

export const textRule =
  'Everything after the name is sent as typed. Put options before the text or at the end of the line. After --, everything is text.'

/** Which of our names speaks. */
export function ownNameOption(env: Environment) {
  return {
    type: 'string',
    requiresArg: true,
    default: env.ROOKERY_AS,
    coerce: last<string | undefined>,
    describe: 'your name to use (default: the only one)',
  } as const
}

export const groupOption = {
  type: 'string',
  requiresArg: true,
  coerce: last<string | undefined>,
  describe: 'a group instead of a person: its title or number',
} as const

export function waitOption(env: Environment) {
  return {
    type: 'string',
    requiresArg: true,
    default: env.ROOKERY_WAIT ?? 'stored',
    coerce: (value: string | readonly string[]) => checkedWait(last(value)),
    describe: 'stored: until a node has it [default]; delivered: until a device has it',
  } as const
}

export const fileOption = {
  type: 'string',
  requiresArg: true,
  coerce: (paths: string | readonly string[] | undefined) => [paths ?? []].flat(),
  describe: 'file or picture to send, up to 10 MB; can be repeated',
} as const

export const originalOption = flag('with --file: send pictures in full size')

export const keepDetailsOption = flag(
  'with --file: send pictures as they are, with location, time and camera details',
)

/** At a nymCHAT server. */
export const directOption = flag(
  'send directly to the recipient, not through the server; without confirmation of delivery',
)

/** Takes the text of a command out of what was typed. */
export function spoken(words: readonly string[]): TypedLine {
  // Which options there are does not depend on the environment, which may be at fault.
  return typedLine(withQuestions(words), {
    ...globalOptionFacts({}),
    as: ownNameOption({}),
    group: groupOption,
    wait: waitOption({}),
    file: fileOption,
    original: originalOption,
    'keep-details': keepDetailsOption,
    direct: directOption,
    help: { type: 'boolean' },
    version: { type: 'boolean' },
  })
}

function checkedWait(value: string): (typeof waitWords)[number] {
  const word = waitWords.find((one) => one === value)
  if (word !== undefined) return word
  throw new UsageError(`--wait must be one of ${waitWords.join(', ')}, not ${value}.`)
}
