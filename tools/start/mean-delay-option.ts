import type { Argv } from 'yargs'

/** Adds the option `--mean-delay-ms` to a program that starts a mixnet. */
export function withMeanDelay<T>(program: Argv<T>, defaultMs: number) {
  return program
    .option('mean-delay-ms', {
      type: 'number',
      requiresArg: true,
      default: defaultMs,
      describe: 'Mean delay at each mix; 15 is what Nym uses',
    })
    .check((argv) => {
      const meanDelayMs = Number(argv['mean-delay-ms'])
      if (meanDelayMs >= 0 && meanDelayMs <= 10_000) return true
      throw new Error('--mean-delay-ms must be a number from 0 to 10000.')
    })
}
