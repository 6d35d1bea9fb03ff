/** The command-line options of `npm run year`. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Argv } from 'yargs'
import { allEvents } from './events.js'
import { scenarioNames, scenarioOptions } from './scenario-options.js'

const daysMax = 3_650
const eventNames = allEvents.map(({ name }) => name)
const widest = Math.max(...eventNames.map(({ length }) => length))
const eventLines = allEvents.map(
  ({ name, describe, everyDays }) =>
    `  ${name.padEnd(widest)}  ${describe}; every ${everyDays} days`,
)

export function defineYearOptions<T>(y: Argv<T>) {
  return y
    .scriptName('npm run year --')
    .usage(
      '$0 [options]\n\nPeople write to each other for months of simulated time, on real nodes and clients in this process, while ' +
        'ordinary things happen and hostile people attack. Exit code 0 when every device has kept the six promises of ' +
        'docs/testing.md, and nobody has read or changed anything without the right.',
    )
    .option('days', { type: 'number', default: 365, requiresArg: true, describe: 'Number of days' })
    .option('seed', {
      type: 'number',
      requiresArg: true,
      describe: 'Seed of the random choices; the same one repeats them',
      defaultDescription: 'random',
    })
    .option('store', {
      choices: ['sqlite', 'page', 'mixed'] as const,
      default: 'mixed' as const,
      requiresArg: true,
      describe:
        'How devices store their data: like the command line (sqlite), like the chat page (page), or some of both (mixed); a ' +
        'scenario runs with each',
    })
    .option('buffer', {
      type: 'boolean',
      default: true,
      describe:
        "Write a device's messages to its store when it closes; --no-buffer writes every transaction",
    })
    .option('people', {
      type: 'number',
      default: 5,
      requiresArg: true,
      describe: 'Number of people at the start',
    })
    .option('texts', { type: 'number', default: 8, requiresArg: true, describe: 'Messages a day' })
    .option('often', {
      type: 'number',
      default: 1,
      requiresArg: true,
      describe: 'Make events this many times as frequent, for short runs',
    })
    .option('delay', {
      type: 'number',
      default: 500,
      requiresArg: true,
      describe: 'Milliseconds between deliveries of the mixnet; 0 delivers at once and in order',
    })
    .option('promises', {
      type: 'string',
      choices: ['strict', '0.3.0'] as const,
      default: 'strict' as const,
      requiresArg: true,
      describe: 'Hold devices to the six promises, or all of them to the weaker ones of 0.3.0',
    })
    .option('released', {
      type: 'string',
      requiresArg: true,
      describe: 'Folder of a built clone of 0.3.0 (cc07c4f), whose client every third person runs',
    })
    .option('without', {
      type: 'string',
      array: true,
      requiresArg: true,
      choices: eventNames,
      default: [] as string[],
      describe: 'Leave out these events',
    })
    .option('only', {
      type: 'string',
      array: true,
      requiresArg: true,
      choices: eventNames,
      describe: 'Leave out all events but these',
    })
    .option('follow', {
      type: 'string',
      array: true,
      requiresArg: true,
      default: [] as string[],
      describe: "Print everything that happens to these messages, such as 'alice 41'",
    })
    .option('journal', {
      type: 'string',
      requiresArg: true,
      describe: 'Write to this file what each device saves, to find the cause of a fault',
    })
    .option('scenario', {
      choices: scenarioNames,
      requiresArg: true,
      describe: 'Play one short story instead of a year',
    })
    .options(scenarioOptions)
    .epilogue(`What happens, on average:\n${eventLines.join('\n')}`)
    .check(({ days, people, texts, often, delay, released, seed = 0 }) => {
      const expect = (name: string, value: number, min: number, max: number) => {
        if (Number.isInteger(value) && value >= min && value <= max) return
        throw new Error(`--${name} must be a whole number from ${min} to ${max}.`)
      }
      expect('days', days, 1, daysMax)
      expect('people', people, 2, 12)
      expect('texts', texts, 0, 1_000)
      expect('often', often, 1, 100)
      expect('seed', seed, 0, 2 ** 32 - 1)
      expect('delay', delay, 0, 5_000)
      if (
        released !== undefined &&
        !existsSync(join(released, 'dist/client/library/homes/open-in-place.js'))
      )
        throw new Error(
          `--released: ${released} has no build of 0.3.0. Check out cc07c4f there, and run 'npm run build'.`,
        )
      return true
    })
    .strict()
    .parserConfiguration({ 'duplicate-arguments-array': false })
    .version(false)
}

export type YearOptions = Awaited<ReturnType<ReturnType<typeof defineYearOptions>['parseAsync']>>
