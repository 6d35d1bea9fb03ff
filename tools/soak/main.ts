/** `npm run soak`: 50 users exchange 10,000 messages, and each must arrive exactly once. */
import process from 'node:process'
import yargs from 'yargs'
import { hideBin } from 'yargs/helpers'
import { transportNames } from '../../node/mixnet/node-transport.js'
import { createInterruptSignal, interruptedExitCode } from '../cluster/interruption.js'
import { createNarrator } from '../start/narrator.js'
import { openWorkDirectory } from '../start/work-directory.js'
import { randomSeed, withRunOptions } from './options.js'
import { ramDiskOrTempDirectory } from './scratch.js'
import { runSoakTest, type SoakResult } from './soak.js'
import { formatFault } from './verdict.js'

const options = await withRunOptions(
  yargs(hideBin(process.argv))
    .scriptName('npm run soak --')
    .usage(
      '$0 [options]\n\nUsers of four nodes write to each other, in pairs and groups, over a mixnet that loses packets, ' +
        'while a node and some of the users are killed and come back. Exit code 0 when every message arrives exactly ' +
        'once, and every sender knows it.',
    )
    .option('browsers', {
      type: 'number',
      requiresArg: true,
      default: 0,
      describe: 'Number of users who use the chat page, in Chromium',
    })
    .option('transport', {
      choices: transportNames,
      default: 'responder' as const,
      requiresArg: true,
      describe: 'Mixnet client of the nodes',
    })
    .check(({ browsers, users }) => {
      // The first users create and change groups, so two users must run the library rather than the page.
      const most = Number(users) - 2
      if (Number.isInteger(browsers) && browsers >= 0 && browsers <= most) return true
      throw new Error(
        `--browsers must be a whole number up to ${most}: two users need the program.`,
      )
    }),
  { users: 50, messages: 10_000 },
).parseAsync()

const stallTimeoutMs = 240_000
/** The most warnings to print, and the most faults. */
const linesShown = 20
const mebibyte = 2 ** 20

const interrupted = createInterruptSignal()
const log = (text: string): void => {
  process.stderr.write(`${text}\n`)
}
const workDirectory = openWorkDirectory(options.data, ramDiskOrTempDirectory())
process.once('exit', () => workDirectory.leave())
process.exit(await runSoakCommand())

async function runSoakCommand(): Promise<number> {
  const { users, browsers, messages, loss, meanDelayMs, json } = options
  const seed = options.seed ?? randomSeed()
  const progress = createNarrator(log)
  progress.say(
    `${messages} messages among ${users} users, ${100 * loss} % of packets lost, --seed ${seed}`,
  )
  try {
    const result = await runSoakTest({
      directory: workDirectory.path,
      users,
      browsers,
      transport: options.transport,
      messages,
      loss,
      seed,
      meanDelayMs,
      patienceMs: stallTimeoutMs,
      signal: interrupted,
      tell: (line) => progress.tell('', line),
    })
    const { faults, warnings } = result
    for (const lines of [warnings, faults.map(formatFault)]) {
      for (const line of lines.slice(0, linesShown)) log(line)
      if (lines.length > linesShown) log(`and ${lines.length - linesShown} more`)
    }
    const summary = summaryOf(result, seed)
    const lines = Object.entries(summary).map(([key, value]) => `${key.padEnd(20)} ${value}`)
    process.stdout.write(json ? `${JSON.stringify(summary)}\n` : `${lines.join('\n')}\n`)
    return faults.length === 0 ? 0 : 1
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error)
    if (json) process.stdout.write(`${JSON.stringify({ ok: false, seed, error: reason })}\n`)
    log(interrupted.aborted ? 'Interrupted.' : reason)
    return interrupted.aborted ? interruptedExitCode : 1
  }
}

function summaryOf({ faults, due, plan, warnings, figures }: SoakResult, seed: string) {
  const { openedMs, talkedMs, nodeAwayMs, peopleBytesMax, killedUsers } = figures
  const { users, browsers, messages, loss } = options
  const countOf = (kind: string) => faults.filter((fault) => fault.kind === kind).length
  return {
    ok: faults.length === 0,
    seed,
    users,
    browsers,
    messages,
    loss,
    groups: plan.groups.length,
    due,
    missing: countOf('missing'),
    repeated: countOf('repeated'),
    notDelivered: countOf('not delivered'),
    otherFaults:
      faults.length - ['missing', 'repeated', 'not delivered'].reduce((s, k) => s + countOf(k), 0),
    warnings: warnings.length,
    killedUsers,
    nodeAwaySeconds: Math.round(nodeAwayMs / 1_000),
    openedSeconds: Math.round(openedMs / 1_000),
    talkedSeconds: Math.round(talkedMs / 1_000),
    perSecond: Math.round((10 * due * 1_000) / talkedMs) / 10,
    peopleMebibytes: Math.round(peopleBytesMax / mebibyte),
  }
}
