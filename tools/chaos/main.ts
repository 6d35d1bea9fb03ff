/** `npm run chaos`: parses the options and starts a chaos run. The last line of output is `N passed, N failed`. */
import process from 'node:process'
import yargs from 'yargs'
import { hideBin } from 'yargs/helpers'
import { createInterruptSignal, interruptedExitCode } from '../cluster/interruption.js'
import { seededRandom } from '../localnet/network/seeded-random.js'
import { randomSeed } from '../soak/options.js'
import { createNarrator } from '../start/narrator.js'
import { openWorkDirectory } from '../start/work-directory.js'
import { type ChaosResult, runChaos } from './chaos.js'

const options = await yargs(hideBin(process.argv))
  .scriptName('npm run chaos --')
  .usage(
    '$0 [options]\n\nBreaks and heals a cluster of four nodes while people write and names are registered: kills and ' +
      'pauses nodes, cuts the network, loses packets, changes clocks, fills a disk. Exit code 0 when nothing is lost.',
  )
  .option('minutes', {
    type: 'number',
    default: 10,
    requiresArg: true,
    describe: 'How long to cause faults',
  })
  .option('seed', {
    type: 'string',
    requiresArg: true,
    describe: 'Seed of the random choices; the same one repeats them',
    defaultDescription: 'random',
  })
  .option('data', {
    type: 'string',
    requiresArg: true,
    describe: 'New directory for nodes and logs, which is kept',
    defaultDescription: 'a temporary one',
  })
  .check(({ minutes }) => {
    if (minutes > 0 && minutes <= 10_000) return true
    throw new Error('--minutes must be a number above 0.')
  })
  .strict()
  .version(false)
  .parseAsync()

const faultsShownMax = 20
const interrupted = createInterruptSignal()
const printNotice = (text: string): void => void process.stderr.write(`${text}\n`)
const directory = openWorkDirectory(options.data)
process.once('exit', () => directory.leave())
process.exit(await runChaosCommand())

async function runChaosCommand(): Promise<number> {
  const seed = options.seed ?? randomSeed()
  const reporter = createNarrator(printNotice)
  reporter.say(`${options.minutes} minutes of chaos, --seed ${seed}`)
  try {
    const result = await runChaos({
      directory: directory.path,
      minutes: options.minutes,
      random: seededRandom(seed),
      signal: interrupted,
      tell: (what) => reporter.tell('', what),
    })
    return printResultAndGetExitCode(result)
  } catch (error) {
    printNotice(
      interrupted.aborted ? 'Interrupted.' : String(error instanceof Error ? error.message : error),
    )
    return interrupted.aborted ? interruptedExitCode : 1
  }
}

function printResultAndGetExitCode({
  passed,
  faults,
  names,
  texts,
  disturbances,
  healedMs,
}: ChaosResult): number {
  for (const fault of faults.slice(0, faultsShownMax)) printNotice(fault)
  if (faults.length > faultsShownMax) printNotice(`and ${faults.length - faultsShownMax} more`)
  const broke = Object.entries(disturbances).map(([kind, count]) => `${kind} ${count}`)
  const lines = [
    `broke   ${broke.join(', ') || 'nothing'}`,
    `healed  ${(healedMs / 1_000).toFixed(1)} s after the last`,
    `names   ${names} certified, checked at each node`,
    `texts   ${texts} written`,
    `${passed} passed, ${faults.length} failed`,
  ]
  process.stdout.write(`${lines.join('\n')}\n`)
  return faults.length === 0 ? 0 : 1
}
