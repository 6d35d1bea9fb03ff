/** `npm run simulate:mutants`: plants each fault in the rules, and searches for a world that detects it. */

import yargs from 'yargs'
import { hideBin } from 'yargs/helpers'
import { checkpointFaults } from './checkpoints/checkpoint-faults.js'
import {
  isRecoveryFault,
  orderFaults,
  plantedFaults,
  recoveryFaults,
} from './faults/fault-names.js'
import { loadPatchedPlayers } from './faults/load-players.js'
import { faultsWithOldKeys } from './old-keys/play-old-keys.js'
import { pollFaults } from './polls/poll-faults.js'
import { findPollFault } from './polls/run-polls.js'
import { runSeeds } from './run-seeds.js'
import {
  breaksProtocolPromise,
  failsWithinFaultAssumption,
  simulateSeed,
  type WorldVerdict,
} from './verdict.js'
import type { WorldFault } from './world.js'

const { from, seeds, threads } = await yargs(hideBin(process.argv))
  .scriptName('simulate:mutants')
  .usage('$0 [options]\n\nBreaks one rule at a time, and searches for a world that notices.')
  .option('from', { type: 'number', default: 1, describe: 'First seed' })
  .option('seeds', { type: 'number', default: 4_000, describe: 'Worlds to try for each rule' })
  .option('threads', { type: 'number', default: 2, describe: 'Number of threads' })
  .strict()
  .parse()

const patched = await loadPatchedPlayers()

console.log(`${'fault'.padEnd(30)} seed   tried  promise         what was seen`)
let missed = 0
for (const planted of [...plantedFaults, ...recoveryFaults]) {
  printResult(planted, await findDetectingWorld(planted))
}
for (const planted of pollFaults) {
  const found = findPollFault(planted, from, seeds)
  printResult(planted, found && { seed: found.scenario.seed, broken: found.broken })
}
for (const planted of orderFaults) {
  const found = patched.findOrderFault(planted, from, seeds)
  printResult(planted, found && { seed: found.scenario.seed, broken: found.broken })
}
for (const planted of checkpointFaults) {
  const found = patched.findCheckpointFault(planted, from, seeds)
  printResult(planted, found && { seed: found.scenario.seed, broken: found.broken })
}
for (const planted of faultsWithOldKeys) {
  const found = patched.findOldKeyFault(planted, from, seeds)
  printResult(planted, found && { seed: found.scenario.seed, broken: found.broken })
}
process.exitCode = missed > 0 ? 1 : 0

/** Returns the failure with the lowest seed. The search is not guided: it uses the same worlds as a normal run. */
async function findDetectingWorld(planted: WorldFault): Promise<WorldVerdict | undefined> {
  const wish = isRecoveryFault(planted) ? ({ family: 'recovery' } as const) : {}
  let lowest: WorldVerdict | undefined
  await runSeeds({
    from,
    seeds,
    threads,
    planted,
    wish,
    onVerdicts(verdicts) {
      for (const one of verdicts.filter(breaksProtocolPromise)) {
        if (lowest !== undefined && one.seed > lowest.seed) continue
        // A world that also fails without the planted fault has not detected it.
        if (!failsWithinFaultAssumption(simulateSeed(one.seed, wish))) lowest = one
      }
      return lowest === undefined
    },
  })
  return lowest
}

interface SeedThatCaughtMutant {
  readonly seed: number
  readonly broken: { readonly promise: string; readonly sentence: string } | undefined
}

function printResult(planted: string, found: SeedThatCaughtMutant | undefined): void {
  if (found?.broken === undefined) {
    missed += 1
    console.log(`${planted.padEnd(30)} none   ${seeds}`)
    return
  }
  const { seed, broken } = found
  const row = [
    planted.padEnd(30),
    String(seed).padEnd(6),
    String(seed - from + 1).padEnd(6),
    broken.promise.padEnd(15),
    broken.sentence.split('\n')[0],
  ]
  console.log(row.join(' '))
}
