/**
 * The child process that runs one simulation (a "village" of users) on a clock that jumps from timer to timer. It
 * prints what the nodes can guess, as JSON.
 */
import process from 'node:process'
import { seedGlobalRandomness } from '../year/seeded-random.js'
import { installSimulatedTime } from '../year/simulated-time.js'
import { pauseClockDuringDiskIo } from './disk-time.js'
import type { SimulationProcessOptions } from './run-simulations.js'

const options: SimulationProcessOptions = JSON.parse(process.argv[2] ?? '')
// This must run before the imports below, which use whatever clock, timers, file functions and randomness they find
// when they load.
const time = installSimulatedTime()
pauseClockDuringDiskIo(time)
seedGlobalRandomness(options.seed)
const { cacheSignatureChecks } = await import('../year/known-signatures.js')
const { simulateMessaging } = await import('./messaging-simulation.js')
const { evaluateTimingAttacks } = await import('./coalitions.js')
const { simulateVoting } = await import('./voting-simulation.js')
const { evaluateVoteAttacks } = await import('./vote-attacks.js')
cacheSignatureChecks()
const log = (line: string) => void process.stderr.write(`${line}\n`)
const { habit, ...others } = options
const findings =
  habit === 'votes'
    ? evaluateVoteAttacks(await simulateVoting({ ...others, time, tell: log }))
    : evaluateTimingAttacks(habit, await simulateMessaging({ ...others, habit, time, tell: log }))
process.stdout.write(`${JSON.stringify(findings)}\n`)
process.exit(0)
