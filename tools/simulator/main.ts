/**
 * `npm run simulate`: plays a range of seeds and reports whether the protocol's promises held. The exit code is 1 if
 * one was broken.
 */

import yargs from 'yargs'
import { hideBin } from 'yargs/helpers'
import { checkpointFaults, isCheckpointFault } from './checkpoints/checkpoint-faults.js'
import { makeCheckpointScenario } from './checkpoints/checkpoint-scenario.js'
import {
  isRecoveryFault,
  orderFaults,
  plantedFaults,
  recoveryFaults,
} from './faults/fault-names.js'
import { loadPlayersFor } from './faults/load-players.js'
import { families, makeScenario, type ScenarioOptions } from './make-scenario.js'
import { makeOldKeyScenario } from './old-keys/old-key-scenario.js'
import { faultsWithOldKeys } from './old-keys/play-old-keys.js'
import { makeOrderScenario } from './orders/order-scenario.js'
import { isOrderFault } from './orders/play-orders.js'
import { runPollScenario } from './polls/play-poll.js'
import { isPollFault, pollFaults } from './polls/poll-faults.js'
import { makePollScenario } from './polls/poll-scenario.js'
import { runPolls, shrinkFailingPollScenario } from './polls/run-polls.js'
import { measureRegistrationCost } from './registration-cost.js'
import { runSeeds } from './run-seeds.js'
import { createSummary } from './summary.js'

const progressMs = 5_000
const failuresShown = 5

const options = await yargs(hideBin(process.argv))
  .scriptName('simulate')
  .usage(
    '$0 [options]\n\nSimulates federations with lying members and other faults, and checks what the protocol promises.',
  )
  .option('seeds', { type: 'number', default: 1_000, describe: 'Number of worlds' })
  .option('from', { type: 'number', default: 1, describe: 'First seed' })
  .option('members', { type: 'number', describe: 'Number of founding members (default: varies)' })
  .option('family', {
    choices: [...families, 'names', 'polls', 'orders', 'checkpoints', 'old-keys'] as const,
    describe:
      'Kind of worlds; "names" is the usual mix without polls, orders, checkpoints and old keys (default: varies)',
  })
  .option('plant', {
    choices: [
      ...plantedFaults,
      ...recoveryFaults,
      ...pollFaults,
      ...orderFaults,
      ...checkpointFaults,
      ...faultsWithOldKeys,
    ],
    describe: 'Break a rule, to see whether the simulator finds it',
  })
  .option('trace', {
    type: 'boolean',
    default: false,
    describe: 'Print the messages of the first world that fails',
  })
  .option('growth', {
    type: 'boolean',
    default: false,
    describe: 'Only print what a registration costs with 4, 16 and 31 members',
  })
  .option('threads', { type: 'number', default: 2, describe: 'Number of threads' })
  .check(({ seeds, from, members, threads }) => {
    for (const [option, given] of Object.entries({ seeds, from, members: members ?? 1, threads })) {
      if (!Number.isSafeInteger(given) || given < 0)
        throw new Error(`--${option} must be a whole number.`)
    }
    if ((members ?? 1) < 1 || (members ?? 1) > 30 || threads < 1 || seeds < 1) {
      throw new Error('--members must be 1 to 30, --threads and --seeds at least 1.')
    }
    return true
  })
  .strict()
  .parse()

const { seeds, from, members, plant, trace } = options
const family = options.family ?? (isRecoveryFault(plant) ? 'recovery' : undefined)
const players = await loadPlayersFor(plant)
const startedAt = performance.now()
let progressPrintedAt = startedAt
/** Whether only polls are simulated. They have their own worlds and rules. */
const isPollsOnly = family === 'polls' || isPollFault(plant)
const isOrdersOnly = family === 'orders' || isOrderFault(plant)
const isCheckpointsOnly = family === 'checkpoints' || isCheckpointFault(plant)
const isOldKeysOnly = family === 'old-keys' || faultsWithOldKeys.some((one) => one === plant)
const isEveryFamily = family === undefined && plant === undefined
if (options.growth) printCostByFederationSize()
else {
  const isKept = [
    isPollsOnly ||
      isOrdersOnly ||
      isCheckpointsOnly ||
      isOldKeysOnly ||
      (await checkNameWorldsPass()),
    !(isPollsOnly || isEveryFamily) || checkPollWorldsPass(),
    !(isOrdersOnly || isEveryFamily) || checkOrderWorldsPass(),
    !(isCheckpointsOnly || isEveryFamily) || checkCheckpointWorldsPass(),
    !(isOldKeysOnly || isEveryFamily) || checkOldKeyWorldsPass(),
  ]
  process.exitCode = isKept.every(Boolean) ? 0 : 1
}

/**
 * Prints the cost of a registration for several federation sizes, summed over all members and excluding the network
 * stack.
 */
function printCostByFederationSize(): void {
  console.log('members  messages  bytes    processor ms')
  for (const count of [4, 16, 31]) {
    const growth = measureRegistrationCost({ members: count, registrations: 10 })
    const { messages, bytes, processorMs } = growth
    const row = [
      String(count).padEnd(8),
      messages.toFixed(0).padEnd(9),
      bytes.toFixed(0).padEnd(8),
      processorMs.toFixed(0),
    ]
    console.log(row.join(' '))
  }
}

/**
 * Simulates the worlds in which members decide names.
 * @returns whether all promises were kept
 */
async function checkNameWorldsPass(): Promise<boolean> {
  const scenarioOptions: ScenarioOptions = {
    members,
    family: families.find((one) => one === family),
  }
  const planted =
    isPollFault(plant) || isOrderFault(plant) || isCheckpointFault(plant) ? undefined : plant
  const summary = createSummary()
  await runSeeds({
    from,
    seeds,
    wish: scenarioOptions,
    planted,
    threads: Math.min(options.threads, Math.ceil(seeds / 20)),
    onVerdicts(verdicts) {
      summary.add(verdicts)
      printProgress(summary)
      return true
    },
  })
  for (const line of summary.lines((performance.now() - startedAt) / 1_000)) console.log(line)
  const failures = summary.failures.toSorted((a, b) => a.seed - b.seed)
  for (const failure of failures.slice(0, failuresShown)) printFailure(failure)
  const [first] = failures
  if (trace) {
    const scenario = makeScenario(first?.seed ?? from, scenarioOptions)
    const tracedScenario = first?.broken
      ? players.shrinkFailingScenario(scenario, first.broken.promise, planted)
      : scenario
    printScenario(tracedScenario, first)
    players.playScenario(tracedScenario, { planted, trace: (line) => console.log(line) })
  }
  return failures.length === 0
}

/**
 * Simulates the worlds of polls.
 * @returns whether all promises were kept
 */
function checkPollWorldsPass(): boolean {
  const planted = isPollFault(plant) ? plant : undefined
  const { failures, lines } = runPolls(from, seeds, { members, planted })
  for (const line of lines) console.log(line)
  for (const { scenario, broken } of failures.slice(0, failuresShown)) {
    printFailure({ seed: scenario.seed, family: 'polls', members: scenario.members.length, broken })
  }
  const [first] = failures
  if (trace && (isPollsOnly || first !== undefined)) {
    const tracedScenario = first
      ? shrinkFailingPollScenario(first, planted)
      : makePollScenario(from, members)
    printScenario(tracedScenario, first)
    runPollScenario(tracedScenario, { planted, trace: (line) => console.log(line) })
  }
  return failures.length === 0
}

/**
 * Simulates the worlds of orders.
 * @returns whether all promises were kept
 */
function checkOrderWorldsPass(): boolean {
  const planted = isOrderFault(plant) ? plant : undefined
  const { failures, lines } = players.runOrderSeeds(from, seeds, { members, planted })
  for (const line of lines) console.log(line)
  for (const { scenario, broken } of failures.slice(0, failuresShown)) {
    printFailure({ seed: scenario.seed, family: 'orders', members: scenario.members, broken })
  }
  if (trace && (isOrdersOnly || failures.length > 0)) {
    const scenario = failures[0]?.scenario ?? makeOrderScenario(from, members)
    printScenario(scenario, undefined)
    players.playOrders(scenario, { planted, trace: (line) => console.log(line) })
  }
  return failures.length === 0
}

/**
 * Simulates the worlds of checkpoints.
 * @returns whether all promises were kept
 */
function checkCheckpointWorldsPass(): boolean {
  const planted = isCheckpointFault(plant) ? plant : undefined
  const { failures, lines } = players.runCheckpointSeeds(from, seeds, {
    members,
    planted,
    onProgress: printProgress,
  })
  for (const line of lines) console.log(line)
  for (const { scenario, broken } of failures.slice(0, failuresShown)) {
    printFailure({ seed: scenario.seed, family: 'checkpoints', members: scenario.members, broken })
  }
  if (trace && (isCheckpointsOnly || failures.length > 0)) {
    const scenario = failures[0]?.scenario ?? makeCheckpointScenario(from, members)
    printScenario(scenario, undefined)
    players.playCheckpoints(scenario, { planted, trace: (line) => console.log(line) })
  }
  return failures.length === 0
}

/**
 * Simulates the worlds with a thief of old keys. They choose their own members.
 * @returns whether all promises were kept
 */
function checkOldKeyWorldsPass(): boolean {
  const { failures, lines } = players.runOldKeySeeds(from, seeds, {
    planted: plant,
    onProgress: printProgress,
  })
  for (const line of lines) console.log(line)
  for (const { scenario, broken } of failures.slice(0, failuresShown)) {
    printFailure({ seed: scenario.seed, family: 'old-keys', members: scenario.members, broken })
  }
  if (trace && (isOldKeysOnly || failures.length > 0)) {
    const scenario = failures[0]?.scenario ?? makeOldKeyScenario(from)
    printScenario(scenario, undefined)
    players.playOldKeys(scenario, { planted: plant, trace: (line) => console.log(line) })
  }
  return failures.length === 0
}

function printProgress({
  worlds,
  failures,
}: {
  worlds: number
  failures: readonly unknown[]
}): void {
  if (performance.now() - progressPrintedAt < progressMs) return
  progressPrintedAt = performance.now()
  const rate = (worlds / (progressPrintedAt - startedAt)) * 1_000
  console.error(
    `${worlds} of ${seeds} worlds, ${rate.toFixed(0)} per second, ${failures.length} failed`,
  )
}

interface FailedSeed {
  readonly seed: number
  readonly family: string
  readonly members: number
  readonly broken: { readonly promise: string; readonly sentence: string } | undefined
}

function printFailure({ seed, family: failed, members: count, broken }: FailedSeed): void {
  const options = [
    `--seeds 1 --from ${seed}`,
    ...(members === undefined ? [] : [`--members ${members}`]),
    ...(['polls', 'orders', 'checkpoints', 'old-keys'].includes(failed)
      ? [`--family ${failed}`]
      : family === undefined
        ? []
        : [`--family ${family}`]),
    ...(plant === undefined ? [] : [`--plant ${plant}`]),
  ]
  console.log(`\nseed ${seed} (${failed}, ${count} members) broke "${broken?.promise}"`)
  console.log(`  ${broken?.sentence}`)
  console.log(`  npm run simulate -- ${options.join(' ')} --trace`)
}

/** Prints a seed's scenario. For a failure, the caller passes the shrunk one. */
function printScenario(scenario: { readonly seed: number }, failure: unknown): void {
  console.log(`\nThe scenario of seed ${scenario.seed}${failure ? ', shrunk' : ''}:`)
  console.log(JSON.stringify(scenario, undefined, 2))
}
