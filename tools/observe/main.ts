/**
 * `npm run observe`: checks what nodes can learn about who talks to whom, from linkable identifiers and from timing.
 */
import { join } from 'node:path'
import process from 'node:process'
import yargs from 'yargs'
import { hideBin } from 'yargs/helpers'
import { tableLines } from '../../node/cli/table.js'
import { interruptedExitCode, interruption } from '../cluster/interruption.js'
import { randomSeed, runOptions } from '../soak/options.js'
import { drawFrom } from '../soak/plan.js'
import { scratchFolder } from '../soak/scratch.js'
import { showFault } from '../soak/verdict.js'
import { narrator } from '../start/narrator.js'
import { openPlace } from '../start/place.js'
import { type PlayFindings, shareInSeconds, tooMany, type VillageFindings } from './coalitions.js'
import { type GatewayFindings, observeGateway } from './curious-gateway.js'
import { chanceMin, type FeatureFindings, leaks } from './gateway-features.js'
import { type NodeFindings, type Observation, observe } from './observe.js'
import { observeTimes, observeVotes } from './times.js'
import type { Guess } from './timing.js'
import { habits } from './villagers.js'
import { tooManyVotes, type VoteFindings, type VotePlay } from './votes.js'

const parts = ['names', 'times', 'votes', 'gateway'] as const

const options = await runOptions(
  yargs(hideBin(process.argv))
    .scriptName('npm run observe --')
    .usage(
      '$0 [options]\n\nChecks what nodes can learn about their users. Users write to each other and send files, while each of ' +
        'four nodes records all that it receives and stores. Can a node tell who is in contact (names)? Can one node, or three ' +
        'together, guess contacts (times) and votes (votes) from when things happen? Can a gateway tell in which minutes a user writes (gateway)? Exit code 0 when no contact is known, no more are guessed ' +
        'than expected, and every message has arrived.',
    )
    .option('only', {
      choices: parts,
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
      default: shareInSeconds,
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

const patienceMs = 240_000
const faultsShown = 20
/**
 * How long the gateway observes. With two users per mode this gives eight minutes with messages and eight without,
 * which is enough to reach `significanceLevel`.
 */
const watchedMinutes = 8

const interrupted = interruption()
const talk = (text: string): void => {
  process.stderr.write(`${text}\n`)
}
const place = openPlace(options.data, scratchFolder())
process.once('exit', () => place.leave())
process.exit(await run())

async function run(): Promise<number> {
  const { json, only, seed = randomSeed() } = options
  try {
    const isAsked = (part: (typeof parts)[number]) => only === undefined || only === part
    const named = isAsked('names') ? await observeNames(seed) : undefined
    const guessed = isAsked('times') ? await observeGuesses(seed) : undefined
    const votes = isAsked('votes') ? await observeVotes(villageOf(seed)) : undefined
    const gateway = isAsked('gateway') ? await observeMinutes(seed) : undefined
    const isNamed = named?.nodes.some(
      ({ named, crowdedMarks, exact }) => named.size + crowdedMarks.length + exact.length,
    )
    const isGuessed = guessed?.some(
      (village) => village.named > 0 || tooMany(village, options.share).length > 0,
    )
    const isVoteKnown = votes !== undefined && votes.named + tooManyVotes(votes).length > 0
    const ok =
      !gateway?.some(isGatewayFault) &&
      !isNamed &&
      !isGuessed &&
      !isVoteKnown &&
      (named?.run.faults.length ?? 0) === 0
    if (json) {
      const data = {
        ...(named && dataOf(named)),
        ...(guessed && { times: guessed }),
        votes,
        gateway,
      }
      process.stdout.write(`${JSON.stringify({ ok, seed, ...data })}\n`)
    } else {
      const lines = [
        ...(named ? textOf(named) : []),
        ...(guessed ?? []).flatMap(linesOf),
        ...(votes ? linesOfVotes(votes) : []),
        ...(gateway ?? []).flatMap(linesOfGateway),
      ]
      process.stdout.write(`${lines.join('\n')}\n`)
    }
    return ok ? 0 : 1
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error)
    if (json) process.stdout.write(`${JSON.stringify({ ok: false, seed, error: reason })}\n`)
    talk(interrupted.aborted ? 'Interrupted.' : reason)
    return interrupted.aborted ? interruptedExitCode : 1
  }
}

async function observeNames(seed: string): Promise<Observation> {
  const { users, messages, loss, meanDelayMs, careless } = options
  const tells = narrator(talk)
  tells.say(`${messages} messages among ${users} users, --seed ${seed}`)
  const seen = await observe({
    directory: place.path,
    users,
    messages,
    loss,
    seed,
    meanDelayMs,
    patienceMs,
    careless,
    signal: interrupted,
    tell: (line) => tells.tell('', line),
  })
  for (const fault of seen.run.faults.slice(0, faultsShown)) talk(showFault(fault))
  return seen
}

function observeGuesses(seed: string): Promise<VillageFindings[]> {
  const { users, hours, texts } = options
  const all = Object.keys(habits) as (keyof typeof habits)[]
  talk(`${hours} hours of ${users} users, who write ${texts} texts an hour each, --seed ${seed}`)
  return observeTimes({ ...villageOf(seed), habits: all })
}

function observeMinutes(seed: string): Promise<GatewayFindings[]> {
  talk(
    `A gateway watches two users of each traffic mode for ${watchedMinutes} minutes, --seed ${seed}`,
  )
  const directory = join(place.path, 'gateway')
  return observeGateway({
    directory,
    minutes: watchedMinutes,
    seed: villageOf(seed).seed,
    signal: interrupted,
  })
}

/**
 * Whether the result for a traffic mode is wrong. The gateway must not detect the messages, except in Save data mode,
 * which has no cover traffic. If it misses them there, its features prove nothing.
 */
function isGatewayFault({ mode, features }: GatewayFindings): boolean {
  return leaks(features).length > 0 !== (mode === 'save-data')
}

function linesOfGateway({ mode, features }: GatewayFindings): string[] {
  const verdict = ({ chance, isAdmitted }: FeatureFindings): string => {
    if (chance >= chanceMin) return ''
    return isAdmitted || mode === 'save-data' ? 'tells, as the manual says' : 'tells'
  }
  return [
    '',
    `Traffic mode ${mode}: a minute in use, as its gateway sees it.`,
    ...tableLines<FeatureFindings>(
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

function villageOf(seed: string) {
  const { users, hours, texts } = options
  return {
    users,
    hours,
    texts,
    seed: drawFrom(seed)(2 ** 32),
    directory: join(place.path, 'times'),
    signal: interrupted,
  }
}

function dataOf({ truth, nodes, run }: Observation) {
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

function textOf({ truth, nodes }: Observation): string[] {
  const lines = tableLines<NodeFindings>(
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
  const told = [...exact].map(
    (column) => `On disk, ${column} shows how often or exactly when names were active.`,
  )
  return [`${truth.size} pairs of people are contacts.`, ...lines, ...told]
}

function showGuess({ right, wrong }: Guess): string {
  return `${right} right, ${wrong} wrong`
}

function linesOf(village: VillageFindings): string[] {
  const { habit, texts, files, reactions, named, plays } = village
  const [{ three } = { three: undefined }] = plays
  const bad = tooMany(village, options.share)
  return [
    '',
    `${texts} texts, ${files} of them with a file, and ${reactions} reactions; ${habits[habit]}. ${three?.pairs} pairs are contacts. Nodes know ${named} of them for certain.`,
    ...tableLines<PlayFindings>(
      [
        ['guessed by', ({ play }) => play],
        ['one node', ({ one }) => showGuess(one)],
        ['three nodes', ({ three }) => showGuess(three)],
        ['by chance', ({ three }) => three.chance.toFixed(1)],
        ['', (play) => (bad.includes(play) ? 'too many' : '')],
      ],
      plays,
    ),
  ]
}

function linesOfVotes(votes: VoteFindings): string[] {
  const { named, plays } = votes
  const bad = tooManyVotes(votes)
  return [
    '',
    `${plays[0]?.three.pairs} people vote in secret. Nodes know ${named} of the votes for certain.`,
    ...tableLines<VotePlay>(
      [
        ['guessed by', ({ play }) => play],
        ['three nodes', ({ three }) => showGuess(three)],
        ['by chance', ({ three }) => three.chance.toFixed(1)],
        ['', (play) => (bad.includes(play) ? 'too many' : '')],
      ],
      plays,
    ),
  ]
}
