/** The command-line options that `npm run soak` and `npm run observe` share. */
import type { Argv } from 'yargs'
import { withMeanDelay } from '../start/mean-delay-option.js'

export interface RunDefaults {
  readonly users: number
  readonly messages: number
}

export function withRunOptions<T>(y: Argv<T>, defaults: RunDefaults) {
  const run = y
    .option('users', {
      type: 'number',
      requiresArg: true,
      default: defaults.users,
      describe: 'Number of users, 3 to 500',
    })
    .option('messages', { type: 'number', requiresArg: true, default: defaults.messages })
    .option('loss', {
      type: 'number',
      requiresArg: true,
      default: 0.05,
      describe: 'Part of the packets that the mixnet loses, 0 to 0.3',
    })
    .option('seed', {
      type: 'string',
      requiresArg: true,
      describe: 'Seed of the random choices; the same one repeats them',
      defaultDescription: 'random',
    })
  return withMeanDelay(run, 0)
    .option('data', {
      type: 'string',
      requiresArg: true,
      describe: 'New directory for homes, nodes and logs, which is kept',
      defaultDescription: 'a temporary one',
    })
    .option('json', {
      type: 'boolean',
      default: false,
      describe: 'Print one JSON object at the end',
    })
    .check(({ users, messages, loss }) => {
      if (!(Number.isInteger(users) && users >= 3 && users <= 500)) {
        throw new Error('--users must be a whole number from 3 to 500.')
      }
      if (!(Number.isInteger(messages) && messages >= 1)) {
        throw new Error('--messages must be a whole number, at least 1.')
      }
      if (!(loss >= 0 && loss <= 0.3)) throw new Error('--loss must be a number from 0 to 0.3.')
      return true
    })
    .strict()
    .parserConfiguration({ 'duplicate-arguments-array': false })
    .version(false)
}

export function randomSeed(): string {
  return Math.random().toString(36).slice(2, 10)
}
