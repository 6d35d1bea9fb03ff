/**
 * `npm run fuzz`: sends seeded random frames to a node's nymCHAT server. The exit code is 1 if they affected other
 * users.
 */
import yargs from 'yargs'
import { hideBin } from 'yargs/helpers'
import { formatFuzzSummary, fuzzNymchat } from './nymchat.js'

const progressFrames = 10_000

const { frames, seed } = await yargs(hideBin(process.argv))
  .scriptName('fuzz')
  .usage(
    '$0 [options]\n\nSends random frames to the nymCHAT side of a node, and checks that other users do not notice.',
  )
  .option('frames', { type: 'number', default: 100_000, describe: 'Number of frames' })
  .option('seed', { type: 'number', default: 1, describe: 'Seed of the random frames' })
  .check((given) => {
    if (
      Number.isSafeInteger(given.frames) &&
      given.frames > 0 &&
      Number.isSafeInteger(given.seed)
    ) {
      return true
    }
    throw new Error('--frames must be a whole number above 0, and --seed a whole number.')
  })
  .strict()
  .parse()

try {
  const summary = await fuzzNymchat({
    frames,
    seed,
    onProgress(done) {
      if (done % progressFrames === 0) process.stderr.write(`${done} frames\n`)
    },
  })
  process.stdout.write(`${formatFuzzSummary(summary).join('\n')}\n`)
} catch (error) {
  process.stderr.write(`${(error as Error).message}\n`)
  process.exitCode = 1
}
