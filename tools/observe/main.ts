/**
 * `npm run observe`: checks what nodes can learn about who talks to whom, from linkable identifiers and from timing.
 */
import { join } from 'node:path'
import process from 'node:process'
import yargs from 'yargs'
import { hideBin } from 'yargs/helpers'
import { formatTable } from '../../node/cli/table.js'
import { createInterruptSignal, interruptedExitCode } from '../cluster/interruption.js'
import { randomSeed, withRunOptions } from '../soak/options.js'
import { createSeededRandomInt } from '../soak/plan.js'
import { ramDiskOrTempDirectory } from '../soak/scratch.js'
import { formatFault } from '../soak/verdict.js'
import { createNarrator } from '../start/narrator.js'
import { openWorkDirectory } from '../start/work-directory.js'
import {
  type AttackFindings,
  attacksOverLimit,
  secondsAttackShareMax,
  type TimingFindings,
} from './coalitions.js'
import { type GatewayFindings, runGatewayTrafficAnalysis } from './curious-gateway.js'
import {
  type FeatureFindings,
  findUndocumentedLeaks,
  significanceLevel,
} from './gateway-features.js'
import { type NodeFindings, type ObservedSoakResult, runSoakAndAnalyseNodes } from './observe.js'
import { runTimingAttackSimulations, runVoteAttackSimulation } from './run-simulations.js'
import { usagePatterns } from './simulated-users.js'
import type { AttackScore } from './timing-attacks.js'
import { type VoteAttackFindings, type VoteFindings, voteAttacksOverLimit } from './vote-attacks.js'

const checkNames = ['names', 'times', 'votes', 'gateway'] as const

const options = await withRunOptions(
  yargs(hideBin(process.argv))
    .scriptName('npm run observe --')
    .usage(
      '$0 [options]\n\nChecks what nodes can learn about their users. Users write to each other and send files, while each of ' +
        'four nodes records all that it receives and stores. Can a node tell who is in contact (names)? Can one node, or three ' +
        'together, guess contacts (times) and votes (votes) from when things happen? Can a gateway tell in which minutes a user writes (gateway)? Exit code 0 when no contact is known, no more are guessed ' +
        'than expected, and every message has arrived.',
    )
    .option('only', {
      choices: checkNames,
      requiresArg: true,
      describe: 'Check only this',
    })
    .option('careless', {
      type: 'number',
      requiresArg: true,
      default: 0,
      describe: 'Number of users who look up contacts where they log in; the nodes must find them',
    })
    .option('hours', {
      type: 'number',
      requiresArg: true,
      default: 4,
      describe: 'Hours of simulated time, 1 to 48',
    })
    .option('texts', {
      type: 'number',
      requiresArg: true,
      default: 6,
      describe: 'Messages that each user writes in an hour, 1 to 60',
    })
    .option('share', {
      type: 'number',
      requiresArg: true,
      default: secondsAttackShareMax,
      describe:
        'Part of the contacts that three nodes may guess from what happens within seconds, 0 to 1; not for groups',
    })
    .check(({ hours, texts, share }) => {
      const isWithin = (value: number, max: number) =>
        Number.isInteger(value) && value >= 1 && value <= max
      if (!isWithin(hours, 48)) throw new Error('--hours must be a whole number from 1 to 48.')
      if (!isWithin(texts, 60)) throw new Error('--texts must be a whole number from 1 to 60.')
      if (!(share >= 0 && share <= 1)) throw new Error('--share must be a number from 0 to 1.')
      return true
    }),
  { users: 20, messages: 250 },
).parseAsync()

const timeoutMs = 240_000
const faultsShown = 20
/**
 * How long the gateway observes. With two users per mode this gives eight minutes with messages and eight without,
 * which is enough to reach `significanceLevel`.
 */
const watchedMinutes = 8

const interrupted = createInterruptSignal()
const log = (text: string): void => {
  process.stderr.write(`${text}\n`)
}
const workDirectory = openWorkDirectory(options.data, ramDiskOrTempDirectory())
process.once('exit', () => workDirectory.leave())
process.exit(await runPrivacyChecks())

async function runPrivacyChecks(): Promise<number> {
  const { json, only, seed = randomSeed() } = options
  try {
    const isSelected = (part: (typeof checkNames)[number]) => only === undefined || only === part
    const named = isSelected('names') ? await runNamesCheck(seed) : undefined
    const guessed = isSelected('times') ? await runTimingCheck(seed) : undefined
    const votes = isSelected('votes')
      ? await runVoteAttackSimulation(simulationOptions(seed))
      : undefined
    const gateway = isSelected('gateway') ? await runGatewayCheck(seed) : undefined
    const isNamed = named?.nodes.some(
      ({ named, crowdedMarks, exact }) => named.size + crowdedMarks.length + exact.length,
    )
    const isGuessed = guessed?.some(
      (findings) => findings.named > 0 || attacksOverLimit(findings, options.share).length > 0,
    )
    const isVoteKnown = votes !== undefined && votes.named + voteAttacksOverLimit(votes).length > 0
    const ok =
      !gateway?.some(isGatewayFault) &&
      !isNamed &&
      !isGuessed &&
      !isVoteKnown &&
      (named?.run.faults.length ?? 0) === 0
    if (json) {
      const data = {
        ...(named && namesResultToJson(named)),
        ...(guessed && { times: guessed }),
        votes,
        gateway,
      }
      process.stdout.write(`${JSON.stringify({ ok, seed, ...data })}\n`)
    } else {
      const lines = [
        ...(named ? formatNamesResult(named) : []),
        ...(guessed ?? []).flatMap(formatTimingResult),
        ...(votes ? formatVotesResult(votes) : []),
        ...(gateway ?? []).flatMap(formatGatewayResult),
      ]
      process.stdout.write(`${lines.join('\n')}\n`)
    }
    return ok ? 0 : 1
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error)
    if (json) process.stdout.write(`${JSON.stringify({ ok: false, seed, error: reason })}\n`)
    log(interrupted.aborted ? 'Interrupted.' : reason)
    return interrupted.aborted ? interruptedExitCode : 1
  }
}

async function runNamesCheck(seed: string): Promise<ObservedSoakResult> {
  const { users, messages, loss, meanDelayMs, careless } = options
  const progress = createNarrator(log)
  progress.say(`${messages} messages among ${users} users, --seed ${seed}`)
  const seen = await runSoakAndAnalyseNodes({
    directory: workDirectory.path,
    users,
    messages,
    loss,
    seed,
    meanDelayMs,
    patienceMs: timeoutMs,
    careless,
    signal: interrupted,
    tell: (line) => progress.tell('', line),
  })
  for (const fault of seen.run.faults.slice(0, faultsShown)) log(formatFault(fault))
  return seen
}

function runTimingCheck(seed: string): Promise<TimingFindings[]> {
  const { users, hours, texts } = options
  const all = Object.keys(usagePatterns) as (keyof typeof usagePatterns)[]
  log(`${hours} hours of ${users} users, who write ${texts} texts an hour each, --seed ${seed}`)
  return runTimingAttackSimulations({ ...simulationOptions(seed), habits: all })
}

function runGatewayCheck(seed: string): Promise<GatewayFindings[]> {
  log(
    `A gateway watches two users of each traffic mode for ${watchedMinutes} minutes, --seed ${seed}`,
  )
  const directory = join(workDirectory.path, 'gateway')
  return runGatewayTrafficAnalysis({
    directory,
    minutes: watchedMinutes,
    seed: simulationOptions(seed).seed,
    signal: interrupted,
  })
}

/**
 * Whether the result for a traffic mode is wrong. The gateway must not detect the messages, except in Save data mode,
 * which has no cover traffic. If it misses them there, its features prove nothing.
 */
function isGatewayFault({ mode, features }: GatewayFindings): boolean {
  return findUndocumentedLeaks(features).length > 0 !== (mode === 'save-data')
}

function formatGatewayResult({ mode, features }: GatewayFindings): string[] {
  const verdict = ({ chance, isAdmitted }: FeatureFindings): string => {
    if (chance >= significanceLevel) return ''
    return isAdmitted || mode === 'save-data' ? 'tells, as the manual says' : 'tells'
  }
  return [
    '',
    `Traffic mode ${mode}: a minute in use, as its gateway sees it.`,
    ...formatTable<FeatureFindings>(
      [
        ['measure', ({ feature }) => feature],
        ['five messages', ({ meanWith }) => meanWith.toFixed(2)],
        ['none', ({ meanWithout }) => meanWithout.toFixed(2)],
        ['by chance', ({ chance }) => chance.toFixed(4)],
        ['', verdict],
      ],
      features,
    ),
  ]
}

function simulationOptions(seed: string) {
  const { users, hours, texts } = options
  return {
    users,
    hours,
    texts,
    seed: createSeededRandomInt(seed)(2 ** 32),
    directory: join(workDirectory.path, 'times'),
    signal: interrupted,
  }
}

function namesResultToJson({ truth, nodes, run }: ObservedSoakResult) {
  return {
    contacts: truth.size,
    faults: run.faults.length,
    nodes: nodes.map(({ named, nameless, crowdedMarks, ...one }) => ({
      ...one,
      named: [...named],
      nameless: [...nameless],
      crowdedMarks,
    })),
  }
}

function formatNamesResult({ truth, nodes }: ObservedSoakResult): string[] {
  const lines = formatTable<NodeFindings>(
    [
      ['node', ({ node }) => node],
      ['requests', ({ requests }) => requests.recorded],
      ['files taken', ({ filesTaken }) => filesTaken],
      ['contacts named', ({ named }) => named.size],
      ['tags with two names', ({ crowdedMarks }) => crowdedMarks.length],
      ['names asked by one nameless', ({ nameless }) => nameless.size],
    ],
    nodes,
  )
  const exact = new Set(nodes.flatMap((node) => node.exact))
  const diskWarnings = [...exact].map(
    (column) => `On disk, ${column} shows how often or exactly when names were active.`,
  )
  return [`${truth.size} pairs of people are contacts.`, ...lines, ...diskWarnings]
}

function formatScore({ right, wrong }: AttackScore): string {
  return `${right} right, ${wrong} wrong`
}

function formatTimingResult(findings: TimingFindings): string[] {
  const { habit, texts, files, reactions, named, plays } = findings
  const [{ three } = { three: undefined }] = plays
  const bad = attacksOverLimit(findings, options.share)
  return [
    '',
    `${texts} texts, ${files} of them with a file, and ${reactions} reactions; ${usagePatterns[habit]}. ${three?.pairs} pairs are contacts. Nodes know ${named} of them for certain.`,
    ...formatTable<AttackFindings>(
      [
        ['guessed by', ({ play }) => play],
        ['one node', ({ one }) => formatScore(one)],
        ['three nodes', ({ three }) => formatScore(three)],
        ['by chance', ({ three }) => three.chance.toFixed(1)],
        ['', (play) => (bad.includes(play) ? 'too many' : '')],
      ],
      plays,
    ),
  ]
}

function formatVotesResult(votes: VoteFindings): string[] {
  const { named, plays } = votes
  const bad = voteAttacksOverLimit(votes)
  return [
    '',
    `${plays[0]?.three.pairs} people vote in secret. Nodes know ${named} of the votes for certain.`,
    ...formatTable<VoteAttackFindings>(
      [
        ['guessed by', ({ play }) => play],
        ['three nodes', ({ three }) => formatScore(three)],
        ['by chance', ({ three }) => three.chance.toFixed(1)],
        ['', (play) => (bad.includes(play) ? 'too many' : '')],
      ],
      plays,
    ),
  ]
}
