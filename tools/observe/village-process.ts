/**
 * The child process that runs one simulation (a "village" of users) on a clock that jumps from timer to timer. It
 * prints what the nodes can guess, as JSON.
 */
import process from 'node:process'
import { replaceChance } from '../year/seeded-chance.js'
import { simulateTime } from '../year/simulated-time.js'
import { waitForDisks } from './disk-time.js'
import type { VillageWishes } from './times.js'

const wishes: VillageWishes = JSON.parse(process.argv[2] ?? '')
// This must run before the imports below, which use whatever clock, timers, file functions and randomness they find
// when they load.
const time = simulateTime()
waitForDisks(time)
replaceChance(wishes.seed)
const { rememberSignatures } = await import('../year/known-signatures.js')
const { live } = await import('./village.js')
const { findingsOf } = await import('./coalitions.js')
const { voteInVillage } = await import('./voting-village.js')
const { voteFindings } = await import('./votes.js')
rememberSignatures()
const tell = (line: string) => void process.stderr.write(`${line}\n`)
const { habit, ...others } = wishes
const findings =
  habit === 'votes'
    ? voteFindings(await voteInVillage({ ...others, time, tell }))
    : findingsOf(habit, await live({ ...others, habit, time, tell }))
process.stdout.write(`${JSON.stringify(findings)}\n`)
process.exit(0)
