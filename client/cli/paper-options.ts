/** The options of the commands that give a name a new owner key. */
import { lastOptionValue } from '../platform/command-line/repeated-option.js'
import { booleanFlagOption } from './global-options.js'

export interface PaperOptions {
  /** Whether the new key is kept on paper only. If undefined, that depends on the present key. */
  readonly paper?: boolean | undefined
  /** Whether to print words even if the output is not a terminal. */
  readonly print?: boolean
}

export const paperOptions = {
  paper: {
    type: 'boolean',
    describe: 'keep the new owner key on paper only; --no-paper stores it on this device',
    coerce: lastOptionValue<boolean | undefined>,
  },
  yes: booleanFlagOption('do not ask whether to keep the new key on paper; the answer is yes'),
  print: booleanFlagOption('print new words even if the output is not a terminal'),
} as const
